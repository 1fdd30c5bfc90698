package origin

import (
	"bytes"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/message"
)

var (
	verstatParam = []byte(";verstat=")
	// verdictHeaders are the carriers' equivalents of the verstat parameter.
	verdictHeaders = message.NewHeaderSet("X-Twilio-VerStat", "X-Plivo-Stir-Verification")
)

// maxVerstat bounds the length of a verdict.
const maxVerstat = 64

// Verstat returns the carrier's STIR/SHAKEN verdict on an INVITE, such as
// TN-Validation-Passed (3GPP TS 24.229), or nil. The result refers to m.
func Verstat(m *message.Message) []byte {
	var inFrom []byte
	for i := range m.Headers {
		switch h := &m.Headers[i]; {
		case h.Kind == message.KFrom:
			inFrom = verstatOf(h.Value)
		case h.Kind == message.KPAI:
			if v := verstatOf(h.Value); v != nil {
				return v
			}
		case h.Kind == message.Other && verdictHeaders.Has(h):
			return h.Value[:min(len(h.Value), maxVerstat)]
		}
	}
	return inFrom
}

// verstatOf finds the parameter wherever the carrier put it: in the user part, the URI or
// the header. The display name is the caller's own text, and is skipped.
func verstatOf(address []byte) []byte {
	if !bytes.Contains(address, verstatParam) {
		return nil
	}
	if a, err := message.ParseNameAddr(address); err == nil {
		address = bytes.TrimPrefix(address, a.Display)
	}
	_, v, _ := bytes.Cut(address, verstatParam)
	if end := bytes.IndexAny(v, ";@>, "); end >= 0 {
		v = v[:end]
	}
	return v[:min(len(v), maxVerstat)]
}

// VerificationFailed reports whether a verdict says that the caller ID may be spoofed.
// Plivo's "Not Verified" does not distinguish a bad signature from a weak attestation, so
// it counts as failed.
func VerificationFailed(verstat []byte) bool {
	v := bytes.ToLower(verstat)
	return bytes.Contains(v, []byte("failed")) || string(v) == "not verified"
}

// ForwardedFrom returns the number that most recently forwarded the call to the called
// number, according to Diversion or else History-Info. It returns 0 if there is none.
func ForwardedFrom(m *message.Message, called e164.Number, plan e164.Plan) (from e164.Number) {
	other := func(value []byte) e164.Number {
		if a, err := message.ParseNameAddr(value); err == nil {
			if n := number(a.URI, plan); n != called {
				return n
			}
		}
		return 0
	}
	for value := range m.Values(message.KDiversion) { // newest first
		if n := other(value); n != 0 {
			return n
		}
	}
	for value := range m.Values(message.KHistoryInfo) { // oldest first
		if n := other(value); n != 0 {
			from = n
		}
	}
	return from
}
