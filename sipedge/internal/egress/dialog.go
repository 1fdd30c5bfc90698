package egress

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"slices"

	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
)

// Dialog describes a call as the other side of the edge knows it. It is sealed into a
// parameter in two places:
//
//   - In this edge's Record-Route, where each party holds the other party's view. The party
//     returns it in the Route of its requests, and Request translates them.
//   - In this edge's Via of a translated request, where it holds the values before the
//     translation. The response returns it, and Response restores them.
type Dialog struct {
	Caller, Callee []byte // addresses without their tags; nil if both sides use the same
	Gateway        uint32 // Gateway.ID
	Host           string // host of the SIP URI destination, if the call went to one
	Authenticates  bool   // the gateway has credentials, so CSeq is mapped (see GatewayCSeq)
	// CSeq is the caller's: in a Record-Route that of the initial INVITE, and in a Via that
	// of the request itself.
	CSeq    uint32
	Retries uint8 // challenges to the initial INVITE that were answered
	reverse bool  // in a Via: the request is from the gateway
}

// MaxRetries is the number of challenges that one request may answer: a proxy's, a
// server's, and one stale nonce.
const MaxRetries = 3

// GatewayCSeq maps a CSeq of the caller to the gateway's.
//
// Every answered challenge uses up a number. A running offset would be lost in a restart and
// unknown to other edges, so the mapping leaves room instead: each request of the caller
// owns MaxRetries+1 numbers. RFC 3261 section 12.2.2 requires a server to accept the gaps.
func (d *Dialog) GatewayCSeq(cseq uint32) uint32 {
	switch {
	case !d.Authenticates || cseq < d.CSeq:
		return cseq
	case cseq == d.CSeq:
		return cseq + uint32(d.Retries)
	}
	return uint32(min(uint64(d.CSeq)+uint64(cseq-d.CSeq)*(MaxRetries+1), math.MaxUint32-MaxRetries))
}

// Request describes an in-dialog request to translate.
type Request struct {
	Received    *message.Message // as it reached the edge
	FromGateway bool
	// Invite returns the authentication state of the caller's INVITE with that CSeq, or nil.
	// ACK and PRACK refer to it.
	Invite func(cseq uint32) *Authenticator
}

// Request appends the in-dialog request m, translated for the other side.
func (d *Dialog) Request(dst []byte, b *rewrite.Border, m *message.Message, r Request) []byte {
	e := message.Edit{MaxForwards: -1}
	original := Dialog{CSeq: m.CSeq, Authenticates: d.Authenticates && !r.FromGateway, reverse: r.FromGateway}
	caller, callee := parties(r.Received, r.FromGateway)
	if d.Caller != nil {
		original.Caller = withoutParams(caller)
	}
	if d.Callee != nil {
		original.Callee = withoutParams(callee)
	}
	d.rename(m, r.FromGateway, &e)
	if original.Authenticates {
		d.renumber(m, r, &e)
	}
	if m.Method != message.ACK {
		markVia(m, original.seal(b, m.CallID), &e)
	}
	return m.Append(dst, &e)
}

func (d *Dialog) renumber(m *message.Message, r Request, e *message.Edit) {
	// inviteCSeq is the number under which the gateway finally received an INVITE.
	inviteCSeq := func(cseq uint32) uint32 {
		if cseq == d.CSeq {
			return d.GatewayCSeq(cseq)
		}
		return d.GatewayCSeq(cseq) + uint32(r.Invite(cseq).Retries())
	}
	if m.Method == message.ACK {
		// It repeats the INVITE's credentials (RFC 3261 section 13.2.2.4).
		e.CSeq, e.Add = cseqValue(inviteCSeq(m.CSeq), m), r.Invite(m.CSeq).Headers()
		return
	}
	e.CSeq = cseqValue(d.GatewayCSeq(m.CSeq), m)
	for i := range m.Headers {
		var rseq, cseq uint32
		if h := &m.Headers[i]; h.Kind == message.KRAck {
			if _, err := fmt.Sscanf(string(h.Value), "%d %d INVITE", &rseq, &cseq); err == nil {
				e.Drop, e.Add = append(e.Drop, i), fmt.Appendf(e.Add, "RAck: %d %d INVITE\r\n", rseq, inviteCSeq(cseq))
			}
		}
	}
}

// Response appends the response m with the From, To and CSeq of the original request, and
// returns the Dialog in its Via. A response to the initial INVITE also gets the gateway's
// view in its Record-Route. ok is false if the request was not translated.
func Response(dst []byte, b *rewrite.Border, m *message.Message) (out []byte, original Dialog, ok bool) {
	if original, ok = open(b, m.Via.Value, m.CallID); !ok {
		return dst, original, false
	}
	e := message.Edit{MaxForwards: -1}
	original.rename(m, original.reverse, &e)
	if original.Authenticates {
		e.CSeq = cseqValue(original.CSeq, m)
	}
	if original.Gateway != 0 && m.Method == message.INVITE { // only the initial INVITE's Via names the gateway
		theirs := original
		if theirs.Authenticates {
			theirs.Retries = uint8(min(m.CSeq-original.CSeq, MaxRetries))
		}
		if theirs.Caller != nil {
			theirs.Caller = withoutParams(m.Value(message.KFrom))
		}
		if theirs.Callee != nil {
			theirs.Callee = withoutParams(m.Value(message.KTo))
		}
		markRecordRoute(b, m, theirs.seal(b, m.CallID), &e)
	}
	return m.Append(dst, &e), original, true
}

// rename replaces the addresses of m with those of d, keeping their tags.
func (d *Dialog) rename(m *message.Message, fromGateway bool, e *message.Edit) {
	caller, callee := parties(m, fromGateway)
	if d.Caller != nil {
		e.From = slices.Concat(d.Caller, paramsOf(caller))
	}
	if d.Callee != nil {
		e.To = slices.Concat(d.Callee, paramsOf(callee))
	}
	if fromGateway {
		e.From, e.To = e.To, e.From
	}
}

// parties returns the caller's and the callee's address in a request or its response.
func parties(m *message.Message, fromGateway bool) (caller, callee []byte) {
	if fromGateway {
		return m.Value(message.KTo), m.Value(message.KFrom)
	}
	return m.Value(message.KFrom), m.Value(message.KTo)
}

func paramsOf(address []byte) []byte {
	a, _ := message.ParseNameAddr(address)
	return a.Params
}

func withoutParams(address []byte) []byte {
	return bytes.TrimSpace(address[:len(address)-len(paramsOf(address))])
}

func cseqValue(n uint32, m *message.Message) []byte {
	return fmt.Appendf(nil, "%d %s", n, m.MethodName)
}

// IsTranslated reports whether a request was translated, given its top Via or its response's.
func IsTranslated(via *message.Via) bool { return bytes.Contains(via.Value, rewrite.DialogParam) }

// FromRoute returns the Dialog that an in-dialog request carries.
func FromRoute(b *rewrite.Border, m *message.Message) (Dialog, bool) {
	if d, ok := find(b, m, message.KRoute); ok {
		return d, true
	}
	return open(b, m.URI, m.CallID) // behind a strict router
}

// FromRecordRoute returns the gateway's view from a response that Response has restored.
func FromRecordRoute(b *rewrite.Border, m *message.Message) (Dialog, bool) {
	return find(b, m, message.KRecordRoute)
}

// find reads this edge's first entry only: if a call spirals through the edge, the others
// belong to other passes.
func find(b *rewrite.Border, m *message.Message, kind message.Kind) (Dialog, bool) {
	if !bytes.Contains(m.Raw, rewrite.DialogParam) {
		return Dialog{}, false
	}
	return open(b, b.TokenURI(m, kind), m.CallID)
}

func markVia(m *message.Message, sealed []byte, e *message.Edit) {
	e.PopVia, e.PushVia = true, slices.Concat(m.Via.Value, rewrite.DialogParam, sealed)
}

func markRecordRoute(b *rewrite.Border, m *message.Message, sealed []byte, e *message.Edit) {
	if uri := b.TokenURI(m, message.KRecordRoute); uri != nil {
		before, _, after := rewrite.CutDialogParam(uri)
		e.SwapOld, e.SwapNew = uri, slices.Concat(before, after, rewrite.DialogParam, sealed)
	}
}

func (d *Dialog) seal(b *rewrite.Border, callID []byte) []byte {
	return b.Ring.SealText(nil, d.Append(nil), callID)
}

func open(b *rewrite.Border, text, callID []byte) (Dialog, bool) {
	_, sealed, _ := rewrite.CutDialogParam(text)
	if sealed == nil {
		return Dialog{}, false
	}
	plain, err := b.Ring.OpenText(nil, sealed, callID)
	if err != nil {
		return Dialog{}, false
	}
	return Decode(plain)
}

// An encoded Dialog is a NUL, flags, Gateway and CSeq, then Caller, Callee and Host separated
// by NULs. No header contains a NUL, so no other text sealed with the same key can pass for one.
const (
	headerLen         = 10
	flagAuthenticates = 1 << 2 // the two bits below it hold Retries
	flagReverse       = 1 << 3
)

// Append appends the encoding of d.
func (d *Dialog) Append(dst []byte) []byte {
	flags := d.Retries & MaxRetries
	if d.Authenticates {
		flags |= flagAuthenticates
	}
	if d.reverse {
		flags |= flagReverse
	}
	dst = binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(append(dst, 0, flags), d.Gateway), d.CSeq)
	dst = append(append(dst, d.Caller...), 0)
	dst = append(append(dst, d.Callee...), 0)
	return append(dst, d.Host...)
}

// Decode reverses Append. The result refers to b.
func Decode(b []byte) (d Dialog, ok bool) {
	if len(b) < headerLen || b[0] != 0 {
		return d, false
	}
	texts := bytes.Split(b[headerLen:], []byte{0})
	if len(texts) != 3 {
		return d, false
	}
	d = Dialog{
		Retries: b[1] & MaxRetries, Authenticates: b[1]&flagAuthenticates != 0, reverse: b[1]&flagReverse != 0,
		Gateway: binary.BigEndian.Uint32(b[2:]), CSeq: binary.BigEndian.Uint32(b[6:]), Host: string(texts[2]),
	}
	if len(texts[0]) > 0 {
		d.Caller = texts[0]
	}
	if len(texts[1]) > 0 {
		d.Callee = texts[1]
	}
	return d, true
}
