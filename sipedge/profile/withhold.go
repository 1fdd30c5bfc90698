package profile

import (
	"bytes"
	"slices"
	"strconv"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/message"
)

// Secret is what the far side is not to learn of who has sent a message, or has
// forwarded the call (RFC 3323, RFC 3325 section 7, RFC 7044 section 10.1).
type Secret struct {
	sender  bool // who has sent it
	person  bool // and what else is said of that person
	history bool // who has forwarded the call

	own [][]byte // by what other headers and the body tell the sender: last digits, or user@host
}

// SecretOf reads what the sender of a message wants to be kept from the far side. withheld
// says that it has wanted that since the call began.
func SecretOf(m *message.Message, withheld bool) (s Secret) {
	s.sender = withheld
	open := false
	for i := range m.Headers {
		switch h := &m.Headers[i]; {
		case h.Kind == message.KPrivacy:
			open = s.read(h.Value) || open
		case rpid.Has(h):
			for value := range message.SplitValues(h.Value) {
				s.sender = s.sender || hidesParty(value)
			}
		}
	}
	if open && !withheld {
		return Secret{history: s.history}
	}
	who := message.KFrom
	if !m.Request {
		who = message.KTo
	}
	if s.sender = s.sender || nobody(m.Value(who)); s.sender {
		s.own = identities(m)
	}
	return s
}

// read takes the values of a Privacy header; open says that it asks for none.
func (s *Secret) read(privacy []byte) (open bool) {
	for _, value := range bytes.FieldsFunc(privacy, func(r rune) bool { return r == ';' || r == ',' || r == ' ' || r == '\t' }) {
		switch string(bytes.ToLower(value)) {
		case "none":
			open = true
		case "id":
			s.sender = true
		case "user", "full":
			s.sender, s.person = true, true
		case "header":
			s.sender = true
		case "history":
			s.history = true
		}
	}
	return open
}

var (
	rpid  = message.NewHeaderSet("Remote-Party-ID")
	refer = message.NewHeaderSet("Refer-To") // without it a REFER means nothing
	// asserted are the headers that say who sends a message, whatever From says.
	asserted = message.NewHeaderSet("P-Asserted-Identity", "P-Preferred-Identity", "Remote-Party-ID", "Identity", "Identity-Info", "P-Charge-Info")
	// personal are those that say more of a person (RFC 3323 section 5.3).
	personal = message.NewHeaderSet("Subject", "Call-Info", "Organization", "User-Agent", "Reply-To", "In-Reply-To")
)

// Withheld reports whether the sender asked to remain anonymous.
func (s *Secret) Withheld() bool { return s.sender }

// NamesSender says whether an address of the message's own dialog names a sender who wants
// to stay unknown.
func (s *Secret) NamesSender(address []byte) bool { return s.sender && !nobody(address) }

// Headers is Filter with each replacement as a dropped header and a new line, appended to lines.
//
// Deprecated: New lines lose their place among the others. Use Filter.
func (s *Secret) Headers(m *message.Message, strip *message.HeaderSet, drop []int, lines []byte) ([]int, []byte) {
	drop, replace := s.Filter(m, strip, drop)
	for _, r := range replace {
		drop, lines = append(drop, r.Index), slices.Concat(lines, m.Headers[r.Index].Name, []byte(": "), r.Value, []byte("\r\n"))
	}
	slices.Sort(drop)
	return drop, lines
}

// Filter finds the headers that reveal the secret and appends their indexes to drop. A line of
// Diversion or History-Info that also has entries about others is replaced by those entries.
// Headers in strip are skipped.
func (s *Secret) Filter(m *message.Message, strip *message.HeaderSet, drop []int) (_ []int, replace []message.Replacement) {
	if !s.sender && !s.person && !m.Has(message.KDiversion) && !m.Has(message.KHistoryInfo) {
		return drop, nil // as nearly always
	}
	for i := range m.Headers {
		h := &m.Headers[i]
		switch {
		case strip.Has(h), h.Kind == message.KContact, h.Kind == message.KFrom, refer.Has(h):
		case h.Kind == message.KDiversion || h.Kind == message.KHistoryInfo:
			if others, all := s.others(h); others != nil {
				replace = append(replace, message.Replacement{Index: i, Value: others})
			} else if !all {
				drop = append(drop, i)
			}
		case s.sender && (asserted.Has(h) || s.Tells(h.Value)), s.person && personal.Has(h):
			drop = append(drop, i)
		}
	}
	return drop, replace
}

// others is the list of those entries of Diversion or History-Info that are no secret,
// nil when there are none or no entry is a secret; all says the latter.
func (s *Secret) others(h *message.Header) (list []byte, all bool) {
	var rest [][]byte
	all = true
	for value := range message.SplitValues(h.Value) {
		if s.history && h.Kind == message.KHistoryInfo || hidesParty(value) || s.Tells(value) {
			all = false
		} else {
			rest = append(rest, value)
		}
	}
	if all || len(rest) == 0 {
		return nil, all
	}
	return bytes.Join(rest, []byte(", ")), false
}

// Tells says whether a text names the sender.
func (s *Secret) Tells(text []byte) bool {
	for _, one := range s.own {
		if from, _ := find(text, one); from >= 0 {
			return true
		}
	}
	return false
}

// hidesParty says whether an entry asks by itself not to be shown: by the privacy
// parameter of Remote-Party-ID and Diversion, or the Privacy in a URI of History-Info.
func hidesParty(value []byte) bool {
	a, err := message.ParseNameAddr(value)
	if err != nil {
		return false
	}
	for p := range bytes.SplitSeq(bytes.ToLower(a.Params), []byte(";")) {
		name, v, _ := bytes.Cut(p, []byte("="))
		if string(bytes.TrimSpace(name)) == "privacy" {
			v = bytes.Trim(v, ` "`)
			return bytes.HasPrefix(v, []byte("full")) || bytes.HasPrefix(v, []byte("uri"))
		}
	}
	_, headers, _ := bytes.Cut(bytes.ToLower(a.URI), []byte("?"))
	for one := range bytes.SplitSeq(headers, []byte("&")) {
		if v, ok := bytes.CutPrefix(one, []byte("privacy=")); ok {
			return string(v) != "none"
		}
	}
	return false
}

// nobody says whether an address names no caller on purpose: by its host (RFC 3323
// section 4.1.1.3), by a word, or by what that word is on a keypad.
func nobody(address []byte) bool {
	a, err := message.ParseNameAddr(address)
	if err != nil {
		return false
	}
	u, err := message.ParseURI(a.URI)
	if err != nil {
		return false
	}
	if len(u.Host) > len(invalid) && bytes.EqualFold(u.Host[len(u.Host)-len(invalid):], invalid) {
		return true
	}
	if n, err := strconv.ParseUint(string(bytes.TrimPrefix(u.User, []byte("+"))), 10, 64); err == nil {
		return withheld(e164.Number(n))
	}
	return slices.ContainsFunc(nobodies, func(word []byte) bool { return bytes.EqualFold(u.User, word) })
}

var (
	invalid  = []byte(".invalid")
	nobodies = bytes.Fields([]byte("anonymous restricted private withheld blocked unknown unavailable"))
)
