// Package rewrite answers: how does a message leave this edge?
//
// A Writer takes a parsed message, what the edge knows of its call and the Border
// of the configuration, and writes the message for the other side: Via, Max-Forwards,
// Route and Record-Route with their tokens, Contact, session timer, and a trunk's view
// of a topology that is hidden from it (RFC 3261 sections 16.6 and 16.7). It decides
// nothing and sends nothing.
package rewrite

import (
	"cmp"
	"net/netip"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/profile"
)

// Border is what of a configuration decides how messages leave. It is immutable.
type Border struct {
	Listeners []Listener
	Ring      *token.Ring
	// Internal says whether an address belongs to the called side, or is only reached
	// from networks of one's own. Trunks with Hide never see such an address.
	Internal func(netip.Addr) bool
	// InternalName is Internal for a host name in lower case. It may be nil.
	InternalName func(string) bool
}

// Trunk is what of a trunk decides how messages from and to it are written.
type Trunk struct {
	Profile       *profile.Profile
	Plan          e164.Plan
	Hide          bool // it sees no address of the called side
	SessionTimer  bool // a session timer is inserted where there is none (RFC 4028)
	RoutingNumber bool // its rn, npdi and cic are passed on

	StripIn  *message.HeaderSet // headers that do not pass to a gateway
	StripOut *message.HeaderSet // headers that do not pass to the trunk

	// Instead of StripOut, if not nil: for BYE and REFER, and for responses that offer redress.
	StripByeRefer, StripRedress *message.HeaderSet

	// Owns reports whether an address is the trunk's own, and so is not hidden from it. It may be nil.
	Owns func(netip.Addr) bool
}

// strip returns the headers of m that do not pass to the trunk.
func (t *Trunk) strip(m *message.Message) *message.HeaderSet {
	switch {
	case m.Request && (m.Method == message.BYE || m.Method == message.REFER):
		return cmp.Or(t.StripByeRefer, t.StripOut)
	case offersRedress(m):
		return cmp.Or(t.StripRedress, t.StripOut)
	}
	return t.StripOut
}

// offersRedress reports whether m rejects a call as unwanted. Its Reason or Call-Info tells the
// caller where to dispute that (603+ of ATIS-1000099, RFC 8688).
func offersRedress(m *message.Message) bool {
	return m.Status == 603 || m.Status == 607 || m.Status == 608
}

// Writer writes messages. It keeps buffers from one message to the next: what a
// method returns is valid until the next call.
type Writer struct {
	hash    []byte // text that is hashed
	uri     []byte
	vias    []byte
	record  []byte
	token   []byte
	contact []byte
	plain   []byte
	lines   []byte
	drops   []int
	earlier message.Message // a request that is read again for its response
}

// Invite is what of a call decides how its INVITE looks to one gateway.
type Invite struct {
	Trunk  *Trunk
	To     e164.Number
	Sips   bool // the caller has called a sips: URI
	Source netip.AddrPort
	In     int // the listener it came in by

	Out     int // the listener it leaves by
	Branch  *Branch
	Token   []byte // of the Record-Route: by it the callee's requests find the caller
	Gateway []byte // host, port and parameters of the Request-URI; nil leaves that as it was dialled
	Format  e164.Format
	Strip   *message.HeaderSet // in the place of the trunk's, where the gateway has one of its own
	Add     []byte             // header lines
	Trusted bool               // the gateway may know a caller who withholds its number
	Body    []byte             // nil leaves it
}

// ToGateway is the INVITE that begins a call, as a gateway gets it.
func (w *Writer) ToGateway(b *Border, m *message.Message, inv *Invite, dst []byte) []byte {
	e := message.Edit{
		URI:             w.requestURI(m, inv),
		PushVia:         w.Via(b, inv.Out, inv.Branch),
		Received:        inv.Source,
		MaxForwards:     maxForwards(m),
		DropAllRoutes:   true, // only ours were let in
		PushRecordRoute: w.recordRoute(b, inv),
		Strip:           inv.Trunk.StripIn,
		Body:            inv.Body,
	}
	if inv.Strip != nil {
		e.Strip = inv.Strip
	}
	w.lines = append(w.lines[:0], inv.Add...)
	if !m.Has(message.KMaxBreadth) {
		w.lines = append(w.lines, "Max-Breadth: 60\r\n"...) // RFC 5393 section 5.3.3
	}
	w.lines = appendTimer(w.lines, inv.Trunk, m)
	e.Add = w.lines
	w.withhold(b, inv.Trusted, false, m, &e)
	return m.Append(dst, &e)
}

// requestURI addresses the number at the gateway. User parameters do not pass,
// but for rn, npdi and cic of a trunk trusted for them, in the strict form of RFC 4694.
func (w *Writer) requestURI(m *message.Message, inv *Invite) []byte {
	if inv.Gateway == nil {
		return m.URI
	}
	b := append(w.uri[:0], "sip:"...)
	if inv.Sips {
		b = append(w.uri[:0], "sips:"...)
	}
	b = inv.Trunk.Plan.AppendAs(b, inv.To, inv.Format)
	if inv.Trunk.RoutingNumber {
		b = appendHints(b, inv.Trunk, m)
	}
	b = append(append(b, '@'), inv.Gateway...)
	if v, ok := m.Target.Param("user"); ok && string(v) == "phone" {
		b = append(b, ";user=phone"...)
	}
	w.uri = b
	return b
}

// appendHints appends what the trunk knows of the number's routing.
func appendHints(b []byte, t *Trunk, m *message.Message) []byte {
	d, err := t.Profile.Called(m, t.Plan)
	if err != nil {
		return b
	}
	if d.NPDI || d.RN != 0 {
		b = append(b, ";npdi"...)
	}
	if d.RN != 0 {
		b = d.RN.Append(append(b, ";rn="...))
	}
	if len(d.CIC) > 0 {
		b = append(append(b, ";cic="...), d.CIC...)
	}
	return b
}

// maxForwards is Max-Forwards as it leaves: one less, or 70 where there was none
// (section 16.6 step 3).
func maxForwards(m *message.Message) int {
	if m.MaxForwards < 0 {
		return 70
	}
	return max(m.MaxForwards-1, 0)
}
