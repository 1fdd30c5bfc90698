package media

import (
	"net/netip"
	"time"

	"github.com/speakops/sipedge/sipedge/media/sdp"
)

// latch decides which source a port accepts packets from and where it sends them
// (symmetric RTP, RFC 4961). The first acceptable packet locks it to its source. After
// that, another source takes over only if it has a higher rank, or if it is the same
// stream behind a NAT that has changed its mapping.
type latch struct {
	// Fields that every packet needs come first.
	source     netip.AddrPort // what it is, or last was, locked to
	locked     bool
	nat        bool
	asymmetric bool // send to the port in the SDP, wherever packets come from
	mute       bool // on hold in the style of RFC 2543: nothing is sent there

	ssrc  uint32        // of the last packet from source
	heard time.Duration // when that packet arrived; 0 if none has since a restart

	signalled netip.AddrPort // from SDP; zero for none
	peer      netip.Addr     // another address that an end behind NAT is expected to send from

	agreed time.Duration // when the last offer and answer completed, or the call was answered
	until  time.Duration // end of the window in which any address may lock it; NAT only

	// The end's addresses before its SDP last changed. Late packets from them must not lock the port.
	oldSource, oldSignalled netip.AddrPort
	oldPackets              int // from them, too long after the change to be late
	// displaced is the source that lost the lock to a new NAT mapping. It regains it by sending.
	displaced netip.AddrPort
}

const (
	// rebindSilence is how long a source must be silent before a new NAT mapping replaces it.
	rebindSilence = 200 * time.Millisecond
	// moveGrace is how long after a change of address the old source's packets count as late.
	moveGrace = time.Second
	// sustained is the number of packets that distinguishes a stream from stragglers.
	sustained = 10
)

// Ranks of a packet's source.
const (
	rankUnknown   = iota
	rankKnownHost // a host that is named in the SDP or known from signaling
	rankSignalled // the address and port in the SDP
)

// set applies an offer or answer of this end. Only a new address unlocks the port.
func (l *latch) set(to netip.AddrPort, held bool, now, window time.Duration) {
	if l.mute = held; held {
		return
	}
	l.openWindow(now, window)
	if to == l.signalled {
		return
	}
	l.oldPackets = 0
	if l.locked {
		l.oldSource = l.source
	}
	l.oldSignalled, l.signalled, l.locked, l.displaced = l.signalled, to, false, netip.AddrPort{}
	if !l.nat || l.routable() {
		l.source = netip.AddrPort{}
	}
}

// openWindow starts the period in which an end behind NAT may appear at an unknown address.
func (l *latch) openWindow(now, window time.Duration) {
	if l.agreed = now; l.nat {
		l.until = now + window
	}
}

func (l *latch) rank(from netip.AddrPort) int {
	switch a := from.Addr(); {
	case from == l.signalled:
		return rankSignalled
	case a == l.signalled.Addr(), l.nat && (a == l.peer || a == l.oldSource.Addr()):
		return rankKnownHost
	}
	return rankUnknown
}

// steady is the fast path of admit: the packet is from the locked source, and nothing needs
// to be remembered about it because the source cannot rebind.
func (l *latch) steady(from netip.AddrPort) bool {
	return l.locked && from == l.source && !l.nat && !l.asymmetric
}

// admit reports whether a packet belongs to this end, and whether it has just locked the port.
func (l *latch) admit(from netip.AddrPort, ssrc uint32, at time.Duration) (ok, fresh bool) {
	if l.locked && from == l.source {
		l.ssrc, l.heard = ssrc, at
		return true, false
	}
	rank := l.rank(from)
	switch {
	case rank != rankSignalled && (from == l.oldSource || from == l.oldSignalled):
		return l.admitOld(from, rank, ssrc, at)
	case !l.locked && rank == rankUnknown && at >= l.until:
		return false, false
	case !l.locked, from == l.displaced, rank > l.rank(l.source):
		l.displaced = netip.AddrPort{}
	case l.rebound(from, ssrc, at):
		l.displaced = l.source
	default:
		return false, false
	}
	l.lock(from, ssrc, at)
	return true, true
}

func (l *latch) lock(from netip.AddrPort, ssrc uint32, at time.Duration) {
	l.locked, l.source, l.ssrc, l.heard = true, from, ssrc, at
}

// admitOld handles a packet from the end's previous address, which is relayed until a new
// source appears. If the previous SDP was accurate, the new one is trusted too. Otherwise
// the source may not have moved at all, and it regains the lock by continuing to send:
// from no source after moveGrace, and from an unknown address after the window.
func (l *latch) admitOld(from netip.AddrPort, rank int, ssrc uint32, at time.Duration) (ok, fresh bool) {
	switch {
	case rank == rankUnknown && !l.nat:
		return false, false
	case l.locked && (l.rank(l.source) != rankUnknown || at < l.until):
		return false, false
	case from == l.oldSignalled && l.routable():
		return !l.locked, false
	case at >= l.agreed+moveGrace:
		l.oldPackets++
	}
	if l.oldPackets >= sustained && at >= l.until {
		l.oldSource, l.oldSignalled = netip.AddrPort{}, netip.AddrPort{}
		l.lock(from, ssrc, at)
		return true, true
	}
	if !l.locked && (l.oldPackets >= sustained || !l.routable()) {
		l.source = from
	}
	return !l.locked, false
}

// rebound reports whether a packet from a new source continues the locked stream.
func (l *latch) rebound(from netip.AddrPort, ssrc uint32, at time.Duration) bool {
	if !l.nat && !l.asymmetric {
		return false
	}
	sameHost := from.Addr() == l.source.Addr()
	renegotiated := at < l.until && l.heard <= l.agreed // silent since a recent offer and answer
	if sameHost && renegotiated && l.source != l.signalled {
		return true
	}
	continues := ssrc == l.ssrc || l.heard == 0
	return (sameHost || renegotiated) && continues && at-max(l.heard, l.agreed) >= rebindSilence
}

// final reports whether no other source can take the lock before the next offer, so
// that the socket can be connected.
func (l *latch) final() bool {
	return l.locked && l.source == l.signalled && !l.nat && !l.asymmetric
}

// target is where packets for this end go, invalid for nowhere.
func (l *latch) target() netip.AddrPort {
	if l.locked && !l.mute && !l.asymmetric {
		return l.source
	}
	return l.fallback()
}

// fallback is the slow path of target.
func (l *latch) fallback() netip.AddrPort {
	switch {
	case l.mute:
		return netip.AddrPort{}
	case l.source.IsValid() && !l.asymmetric:
		return l.source
	case l.routable():
		return l.signalled
	case l.source.IsValid(): // asymmetric behind NAT: the port is forwarded
		if to := netip.AddrPortFrom(l.source.Addr(), l.signalled.Port()); sdp.Reachable(to) {
			return to
		}
	}
	return netip.AddrPort{} // behind NAT: it will be known by its first packet
}

// routable reports whether packets can be sent to the address in the SDP. The policy
// accepts loopback addresses only from peers on this host.
func (l *latch) routable() bool {
	a := l.signalled.Addr()
	return sdp.Reachable(l.signalled) && (!l.nat || a == l.peer || a.IsLoopback() || a.IsGlobalUnicast() && !a.IsPrivate())
}
