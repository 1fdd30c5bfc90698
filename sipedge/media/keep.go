package media

import (
	"bytes"
	"encoding/binary"
	"errors"
	"net/netip"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/media/sdp"
)

// What a session needs to go on after a planned restart: its ports, and whom
// they are locked to. Offers under way are not kept, and meters begin anew.
const (
	keepVersion = 1
	// keepVersionSealed adds SRTP keys. It is written only for sessions that need it,
	// because earlier releases cannot read it.
	keepVersionSealed = 2
)

// Layout of a kept session's flags. Earlier releases read only keptUp.
const (
	keptUp          = 1
	keptPolicyShift = 1 // 2 bits
	keptModeShift   = 3 // 3 bits: the caller's srtpMode
)

// Bounds of what is kept: a dialog record has 2 KB for everything.
const (
	maxKept        = 4 // m-lines; further ones end with the process
	maxKeptFormats = 8 // payload types per m-line and end
)

// Bits of a kept stream.
const (
	keptSecure = 1 << iota
	keptAudio
	keptBoth
	keptOpen
	keptCaller // the caller's ports are of the other family than its session's address
	keptCallee // and the callee's
)

// Bits of a kept latch.
const (
	keptLocked = 1 << iota
	keptNAT
	keptMute
	keptAsymmetric
)

// ErrNotKept means that bytes are no session of a known version.
var ErrNotKept = errors.New("media: invalid saved session")

// Append appends what Restore needs. SRTP keys are encrypted by Options.Sealer.
func (s *Session) Append(dst []byte) []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	sealed := s.relay.o.Sealer != nil && (s.side[0].version.Offset > 0 || s.side[1].version.Offset > 0 ||
		slices.ContainsFunc(s.lines, func(st *stream) bool { return st != nil && st.keyed() }))
	version, room := byte(keepVersion), 0
	if sealed {
		version, room = keepVersionSealed, maxKeptKeyed
	}
	dst = append(dst, version, flag(s.up, keptUp)|byte(s.policy())<<keptPolicyShift|byte(s.side[quality.Caller].mode)<<keptModeShift)
	for end := range s.side {
		dst = appendAddr(dst, netip.AddrPortFrom(s.side[end].Addr, 0))
	}
	head := len(dst)
	var keys []byte
	for i, st := range s.lines[:min(len(s.lines), maxKept)] {
		if st == nil || st.keyed() && room == 0 {
			continue
		}
		if st.keyed() {
			room--
		}
		st.mu.Lock()
		if st.agreed {
			dst = st.append(append(dst, byte(i)), [2]netip.Addr{s.side[0].Addr, s.side[1].Addr})
			if sealed {
				keys = st.appendKeys(keys)
			}
		}
		st.mu.Unlock()
	}
	if sealed {
		dst = slices.Insert(dst, head, s.appendSealed(nil, keys)...)
	}
	return dst
}

func flag(b bool, bit byte) byte {
	if b {
		return bit
	}
	return 0
}

func (st *stream) append(dst []byte, session [2]netip.Addr) []byte {
	bits := flag(st.secure, keptSecure) | flag(st.audio, keptAudio) | flag(st.both, keptBoth) | flag(st.open, keptOpen)
	bits |= flag(st.side[quality.Caller].addr != session[quality.Caller], keptCaller) | flag(st.side[quality.Callee].addr != session[quality.Callee], keptCallee)
	dst = append(dst, byte(st.carriage), bits)
	for end := range st.side {
		sd := &st.side[end]
		dst = binary.BigEndian.AppendUint16(dst, sd.even)
		for _, l := range [...]*latch{&sd.rtp.latch, &sd.rtcp.latch} {
			dst = append(dst, flag(l.locked, keptLocked)|flag(l.nat, keptNAT)|flag(l.mute, keptMute)|flag(l.asymmetric, keptAsymmetric))
			dst = appendAddr(dst, l.signalled)
			dst = appendAddr(dst, l.source)
		}
		formats := st.formats[end][:min(len(st.formats[end]), maxKeptFormats)]
		dst = append(dst, byte(len(formats)))
		for _, f := range formats {
			dst = append(dst, f.Type, kindOf(f.Name))
			dst = binary.BigEndian.AppendUint32(dst, f.Clock)
		}
	}
	return dst
}

// names are the encodings whose name matters, by their number in a record.
var names = [...]string{"", "telephone-event", "CN"}

func kindOf(name string) byte {
	for i, n := range names[1:] {
		if strings.EqualFold(n, name) {
			return byte(i + 1)
		}
	}
	return 0
}

func appendAddr(dst []byte, a netip.AddrPort) []byte {
	if !a.Addr().IsValid() {
		return append(dst, 0)
	}
	var room [32]byte
	b, _ := a.AppendBinary(room[:0])
	return append(append(dst, byte(len(b))), b...)
}

// Restore makes the session that Append has kept, on the very ports it had. A
// stream whose ports are gone is left out, and err says so.
func (r *Relay) Restore(owner any, caller, callee Side, kept []byte) (s *Session, err error) {
	k := keptBytes{rest: kept}
	version, flags := k.byte(), k.byte()
	if version != keepVersion && version != keepVersionSealed {
		return nil, ErrNotKept
	}
	up := flags&keptUp != 0
	callee.SRTP, caller.mode = SRTPPolicy(flags>>keptPolicyShift&3), srtpMode(flags>>keptModeShift&7)
	caller.version.Sent, callee.version.Sent = true, true
	caller.Addr, callee.Addr = k.addr().Addr(), k.addr().Addr()
	if k.bad || !r.has(caller.Addr) || !r.has(callee.Addr) {
		return nil, ErrNotKept
	}
	var keys *bytes.Reader
	if version == keepVersionSealed {
		if keys, err = r.openSealed(&k, &caller, &callee); err != nil {
			return nil, err
		}
	}
	if s, err = r.Session(owner, caller, callee); err != nil {
		return nil, err
	}
	s.mu.Lock()
	s.up = up
	var failed error
	for len(k.rest) > 0 && !k.bad {
		i := int(k.byte())
		st, err := r.restoreStream(&k, keys, &s.side, up)
		if i >= maxKept || k.bad {
			failed = ErrNotKept
			if st != nil {
				st.close()
			}
			break
		}
		if err != nil {
			failed = err
			continue
		}
		for len(s.lines) <= i {
			s.lines = append(s.lines, nil)
		}
		s.lines[i] = st
	}
	s.mu.Unlock()
	if k.bad {
		failed = ErrNotKept
	}
	return s, failed
}

// other is the address for an end's m-lines that are not of its session's family.
func (r *Relay) other(end *Side) netip.Addr {
	family := netip.IPv4Unspecified()
	if end.Addr.Is4() {
		family = netip.IPv6Unspecified()
	}
	addr, _ := r.reaching(family, end.Local) // rebind rejects the zero address
	return addr
}

func (r *Relay) restoreStream(k *keptBytes, keys *bytes.Reader, sides *[2]Side, up bool) (*stream, error) {
	st := &stream{relay: r, up: up, agreed: true}
	st.face()
	st.carriage = sdp.Carriage(k.byte())
	if st.readKeys(keys) != nil {
		k.bad = true
	}
	st.bridged = st.carriage == sdp.RTP && st.keyed()
	addrs := [2]netip.Addr{sides[0].Addr, sides[1].Addr}
	bits := k.byte()
	st.secure, st.audio, st.both = bits&keptSecure != 0, bits&keptAudio != 0, bits&keptBoth != 0
	for end, other := range [...]byte{quality.Caller: keptCaller, quality.Callee: keptCallee} {
		if bits&other != 0 {
			addrs[end] = r.other(&sides[end])
		}
	}
	var failed error
	for end := range st.side {
		even := k.uint16()
		var latches [2]latch
		for i := range latches {
			b := k.byte()
			latches[i] = latch{locked: b&keptLocked != 0, nat: b&keptNAT != 0, mute: b&keptMute != 0, signalled: k.addr(), source: k.addr()}
			l := &latches[i]
			l.asymmetric, l.peer, l.agreed = b&keptAsymmetric != 0, sides[end].Peer, r.now()
			if !l.locked {
				l.openWindow(r.now(), r.o.Window) // it was still to be heard of
			}
		}
		if latches[0].locked {
			latches[1].peer = latches[0].source.Addr()
		}
		st.protect[end].remote = latches[0].signalled
		st.formats[end] = k.formats()
		if k.bad || failed != nil {
			continue
		}
		if failed = st.rebind(quality.End(end), addrs[end], even); failed == nil {
			st.side[end].rtp.restore(latches[0])
			st.side[end].rtcp.restore(latches[1])
			st.watch.End[end].Describe(st.formats[end])
		}
	}
	if k.bad || failed != nil {
		st.close()
		return nil, failed
	}
	st.mu.Lock()
	defer st.mu.Unlock()
	st.open, st.last = bits&keptOpen != 0, r.now()
	st.listen(st.last)
	return st, nil
}

// rebind takes a certain pair again.
func (st *stream) rebind(end quality.End, addr netip.Addr, even uint16) error {
	if !addr.IsValid() || !st.relay.pool.claim(even) {
		return errors.New("media: cannot reopen the call's RTP port after the restart; the port is in use or outside media.ports")
	}
	if err := st.bind(end, addr, even); err != nil {
		st.relay.pool.give(even)
		return err
	}
	return nil
}

func (p *port) restore(l latch) {
	p.stream.mu.Lock()
	defer p.stream.mu.Unlock()
	p.latch = l
	p.aim()
}

// keptBytes reads what append wrote; after the first mistake it yields zeros.
type keptBytes struct {
	rest []byte
	bad  bool
}

func (k *keptBytes) take(n int) []byte {
	if k.bad || n > len(k.rest) {
		k.bad = true
		return make([]byte, n)
	}
	b := k.rest[:n]
	k.rest = k.rest[n:]
	return b
}

func (k *keptBytes) byte() byte     { return k.take(1)[0] }
func (k *keptBytes) uint16() uint16 { return binary.BigEndian.Uint16(k.take(2)) }

func (k *keptBytes) addr() (a netip.AddrPort) {
	n := int(k.byte())
	if n == 0 {
		return a
	}
	if a.UnmarshalBinary(k.take(n)) != nil {
		k.bad = true
	}
	return a
}

func (k *keptBytes) formats() (list []quality.Format) {
	for range k.byte() {
		if k.bad {
			return nil
		}
		f := quality.Format{Type: k.byte()}
		if n := k.byte(); int(n) < len(names) {
			f.Name = names[n]
		}
		f.Clock = binary.BigEndian.Uint32(k.take(4))
		list = append(list, f)
	}
	return list
}
