package gate

import (
	"bytes"
	"strings"
)

// kind numbers the headers of which the gate knows more than their shape.
type kind uint8

const (
	other kind = iota
	via
	from
	to
	callID
	cseq
	timestamp
	contentLength
	maxForwards
	maxBreadth
	contentType
	event
	expires
	minSE
	rack
	referTo
	referredBy
	replaces
	rseq
	sessionExpires
)

const (
	mandatory = 1<<via | 1<<from | 1<<to | 1<<callID | 1<<cseq
	// copied are the headers a response takes from its request (RFC 3261 8.2.6).
	copied = mandatory | 1<<timestamp
	// once are the headers of which two would let two readers see two messages.
	once = 1<<from | 1<<to | 1<<callID | 1<<cseq | 1<<maxForwards | 1<<maxBreadth | 1<<contentType |
		1<<event | 1<<expires | 1<<minSE | 1<<rack | 1<<referTo | 1<<referredBy | 1<<replaces | 1<<rseq | 1<<sessionExpires
)

// header judges the field between at and end.
func (s *scan) header(at, end int) {
	if s.headers++; s.headers > MaxHeaders {
		s.broke(TooManyHeaders)
		return
	}
	line := s.b[at:end]
	if len(line) > MaxLine {
		s.note(LineTooLong)
	}
	name, value, ok := cut(line)
	if !ok {
		s.note(BadHeader)
		return
	}
	k := identify(name)
	if k == other && !tokens(name) {
		s.note(BadHeader)
	}
	if s.control {
		s.note(Control)
		// A reply would carry the control character back, and a peer may read
		// a line end into it.
		s.mute = s.mute || copied&(1<<k) != 0
	}
	if crowded(line) {
		s.note(TooManyParams)
	}
	s.known(k, value)
}

// known looks into the few values on which framing and matching depend.
func (s *scan) known(k kind, value []byte) {
	bit := uint32(1) << k
	if s.seen&bit&once != 0 {
		s.note(Duplicate)
	}
	s.seen |= bit
	switch k {
	case cseq:
		s.checkCSeq(value)
	case contentLength:
		n, ok := number(trim(value), 999_999_999)
		// Equal ones occur in the wild; of different ones nobody knows which
		// the next reader believes (RFC 4475 3.3.9).
		if !ok || s.length >= 0 && s.length != n {
			s.broke(BadLength)
			return
		}
		s.length = n
	}
}

// checkCSeq wants a number below 2^31 and the method of the request
// (RFC 3261 8.1.1.5, 20.16).
func (s *scan) checkCSeq(value []byte) {
	v := trim(value)
	i := 0
	for i < len(v) && v[i] >= '0' && v[i] <= '9' {
		i++
	}
	method := trim(v[i:])
	_, ok := number(v[:i], 1<<31-1)
	switch {
	case !ok || len(method)+i == len(v) || !tokens(method):
		s.note(BadCSeq)
	case s.method != nil && string(method) != string(s.method):
		s.note(CSeqMethod)
	}
}

// number reads decimal digits and nothing else, at most max.
func number(b []byte, max int) (int, bool) {
	if len(b) == 0 {
		return 0, false
	}
	n := 0
	for _, c := range b {
		if c < '0' || c > '9' {
			return 0, false
		}
		if n = n*10 + int(c-'0'); n > max {
			return 0, false
		}
	}
	return n, true
}

// cut splits a line at its colon. Blanks before the colon are part of neither
// side (RFC 3261 7.3.1 allows them; the name is compared without).
func cut(line []byte) (name, value []byte, ok bool) {
	colon := bytes.IndexByte(line, ':')
	n := max(colon, 0)
	for n > 0 && (line[n-1] == ' ' || line[n-1] == '\t') {
		n--
	}
	return line[:n], line[colon+1:], n > 0
}

// trim takes linear white space off both ends, folds included.
func trim(b []byte) []byte {
	for len(b) > 0 && lws(b[0]) {
		b = b[1:]
	}
	for len(b) > 0 && lws(b[len(b)-1]) {
		b = b[:len(b)-1]
	}
	return b
}

func lws(c byte) bool { return c == ' ' || c == '\t' || c == '\r' || c == '\n' }

// names are the long forms, spelled as in the standards.
var names = [...]string{
	via: "Via", from: "From", to: "To", callID: "Call-ID", cseq: "CSeq", timestamp: "Timestamp", contentLength: "Content-Length",
	maxForwards: "Max-Forwards", maxBreadth: "Max-Breadth", contentType: "Content-Type", event: "Event", expires: "Expires", minSE: "Min-SE",
	rack: "RAck", referTo: "Refer-To", referredBy: "Referred-By", replaces: "Replaces", rseq: "RSeq", sessionExpires: "Session-Expires",
}

// compact forms: RFC 3261 7.3.3, and the RFCs of their headers.
var compact = [256]kind{'v': via, 'f': from, 't': to, 'i': callID, 'l': contentLength, 'c': contentType,
	'o': event, 'x': sessionExpires, 'r': referTo, 'b': referredBy}

// byEnds finds the only long name that can have this first and last letter. No two names may have both in common.
var byEnds = func() (t [32][32]kind) {
	for k := via; int(k) < len(names); k++ {
		name := names[k]
		t[name[0]%32][name[len(name)-1]%32] = k
	}
	return t
}()

// identify knows a name in its long or compact form, without case.
func identify(name []byte) kind {
	if len(name) == 1 {
		return compact[name[0]|0x20]
	}
	k := byEnds[name[0]%32][name[len(name)-1]%32]
	if len(name) == len(names[k]) && (string(name) == names[k] || strings.EqualFold(string(name), names[k])) {
		return k
	}
	return other
}
