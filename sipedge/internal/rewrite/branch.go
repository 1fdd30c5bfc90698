package rewrite

import (
	"bytes"
	"encoding/binary"
	"net/netip"

	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
)

// A branch of ours is the cookie and 24 bytes in base64url:
//
//	attempt 1 | listener 1 | connection 4 | loop 6 | mac 12
//
// listener and connection say where the response goes upstream; loop is what
// RFC 5393 section 4.2 wants compared; mac is a keyed hash of all of these and
// of the received branch, sent-by, source address, Call-ID and method class. A restarted edge
// makes the same branch of a retransmitted request, so a gateway sees a
// retransmission; and a response that finds no transaction is sent on only if
// the next Via proves that this edge has sent the request (section 16.11).
const (
	branchRaw  = 24
	branchLen  = len(Cookie) + branchRaw*8/6
	branchMAC  = 12
	loopLen    = 6
	branchHead = branchRaw - branchMAC
)

// Cookie begins every branch of RFC 3261 (section 8.1.1.7).
const Cookie = "z9hG4bK"

// Branch is the branch of one client transaction of ours.
type Branch [branchLen]byte

// BranchData is what a branch of ours says.
type BranchData [branchRaw]byte

// Loop is a hash of what decides where a request goes.
type Loop [loopLen]byte

// Class tells INVITEs, with their ACK and CANCEL, from all other requests.
type Class byte

// The classes of requests.
const (
	ClassInvite Class = 1
	ClassOther  Class = 2
)

// Origin is what a branch is made of: the request as it was received.
type Origin struct {
	Via      *message.Via
	Source   netip.AddrPort
	Listener uint8
	Conn     uint32
	CallID   []byte
	Class    Class
	Loop     Loop
}

// Branch makes the branch of the given attempt, and the key by which its response is found.
func (w *Writer) Branch(b *Border, o *Origin, attempt int) (Branch, uint64) {
	var raw BranchData
	raw[0] = byte(attempt)
	raw[1] = o.Listener
	binary.BigEndian.PutUint32(raw[2:], o.Conn)
	copy(raw[6:], o.Loop[:])
	mac := b.Ring.Sum(w.branchText(raw[:branchHead], o.Via, o.CallID, o.Source, o.Class))
	copy(raw[branchHead:], mac[:branchMAC])
	return raw.Branch()
}

// Branch is the branch that says d, and the key by which its response is found.
func (d *BranchData) Branch() (b Branch, key uint64) {
	copy(b[:], Cookie)
	token.Text.Encode(b[len(Cookie):], d[:])
	return b, binary.LittleEndian.Uint64(d[branchHead:])
}

// Made says whether a branch was made, under any key we still hold, of the request of
// that Call-ID that was received with the Via below.
func (w *Writer) Made(b *Border, d *BranchData, below *message.Via, callID []byte, source netip.AddrPort, class Class) bool {
	return b.Ring.Made(d[branchHead:], w.branchText(d[:branchHead], below, callID, source, class))
}

func (w *Writer) branchText(head []byte, received *message.Via, callID []byte, source netip.AddrPort, class Class) []byte {
	b := append(w.hash[:0], head...)
	b = append(b, byte(class))
	ip := source.Addr().As16()
	b = append(b, ip[:]...)
	b = append(append(b, received.Branch...), 0)
	b = append(append(b, received.SentBy...), 0)
	b = append(b, callID...)
	w.hash = b[:0]
	return b
}

// ParseBranch reads a branch of ours; ok says only that it has the form.
func ParseBranch(text []byte) (d BranchData, key uint64, ok bool) {
	if len(text) != branchLen || string(text[:len(Cookie)]) != Cookie {
		return d, 0, false
	}
	if _, err := token.Text.Decode(d[:], text[len(Cookie):]); err != nil {
		return d, 0, false
	}
	return d, binary.LittleEndian.Uint64(d[branchHead:]), true
}

// Way is where the response to a request goes: the listener and connection that the
// request came by.
func (d *BranchData) Way() (listener uint8, conn uint32) { return d[1], binary.BigEndian.Uint32(d[2:]) }

// Via is our Via value of a request that leaves by a listener.
func (w *Writer) Via(b *Border, out int, branch *Branch) []byte {
	w.vias = append(append(w.vias[:0], b.Listeners[out].via...), branch[:]...)
	return w.vias
}

// Tag is the To tag of a response of our own.
type Tag [12]byte

// Tag makes the To tag of a response of our own: a keyed hash of branch and
// Call-ID, by which the ACK of a stateless refusal is recognised and absorbed.
func (w *Writer) Tag(b *Border, m *message.Message) (tag Tag) {
	text := append(w.hash[:0], "to-tag\x00"...)
	text = append(append(text, m.Via.Branch...), 0)
	text = append(text, m.CallID...)
	w.hash = text[:0]
	sum := b.Ring.Sum(text)
	token.Text.Encode(tag[:], sum[:len(tag)*6/8])
	return tag
}

// Loop hashes what decides where a request goes (section 16.6 step 8, RFC 5393): a
// request that comes back with the same hash is a loop, with another one a spiral.
func (w *Writer) Loop(b *Border, m *message.Message) (l Loop) {
	text := m.AppendLoopKey(append(w.hash[:0], "loop\x00"...))
	w.hash = text[:0]
	sum := b.Ring.Sum(text)
	copy(l[:], sum[:])
	return l
}

// Looped says whether a Via of ours in the request carries the same loop hash.
func (b *Border) Looped(m *message.Message, l Loop) bool {
	return b.ownBranch(m, func(d *BranchData) bool { return string(d[6:6+loopLen]) == string(l[:]) })
}

// Spiral says whether a request that is no loop has been here before: it has
// gone round on purpose and is nobody's second copy (section 16.3 step 4).
func (b *Border) Spiral(m *message.Message) bool {
	return b.ownBranch(m, func(*BranchData) bool { return true })
}

// ownBranch says whether a Via of ours in a request has a branch that is wanted.
func (b *Border) ownBranch(m *message.Message, wanted func(*BranchData) bool) bool {
	for value := range m.Values(message.KVia) {
		if bytes.Equal(value, m.Via.Value) && !b.OwnVia(&m.Via) {
			continue // the topmost one is parsed already
		}
		v, err := message.ParseVia(value)
		if err != nil || !b.OwnVia(&v) {
			continue
		}
		if d, _, ok := ParseBranch(v.Branch); ok && wanted(&d) {
			return true
		}
	}
	return false
}
