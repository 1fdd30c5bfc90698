package sipedge

import (
	"net/netip"
	"slices"

	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/media"
	"github.com/speakops/sipedge/sipedge/media/sdp"
	"github.com/speakops/sipedge/sipedge/transport"
)

// side returns what the media of both ends has in common. listener is the index of the
// listener that the peer signals through, or -1 if that is unknown.
func (e *Edge) side(top *topology, listener int, peer netip.Addr) media.Side {
	s := media.Side{Addr: e.relay.Address(peer), Peer: peer.Unmap().WithZone(""), Policy: sdp.Policy{Loopback: peer.IsLoopback(), Own: e.relay.Own}}
	if listener >= 0 {
		l := &top.listeners[listener]
		s.Local, s.TLS = l.media, l.proto == transport.TLS
	}
	if s.Local.IsValid() && s.Local.Is4() == s.Peer.Is4() {
		s.Addr = s.Local
	}
	return s
}

// callerSide describes a caller before it has sent SDP. It may name private addresses
// only if it signals from one or is behind NAT.
func (e *Edge) callerSide(top *topology, t *trunk, listener int, peer netip.Addr) media.Side {
	s := e.side(top, listener, peer)
	s.NAT, s.Hide, s.Asymmetric = t.nat, t.Hide, t.asymmetric
	s.Policy.Private, s.Policy.Names = t.nat || isInternal(peer), t.nat
	return s
}

// calleeSide describes a gateway, whose media may be anywhere on the inside. g is nil if
// the gateway is no longer configured.
func (e *Edge) calleeSide(top *topology, g *gatewayPeer, listener int, peer netip.Addr) media.Side {
	s := e.side(top, listener, peer)
	s.Policy.Private = true
	if g != nil {
		s.SRTP, s.Asymmetric = g.srtpPolicy(), g.asymmetric
	}
	return s
}

// planSide describes the gateway of one target. The media address is that of the target's
// own transport, even if a large INVITE goes over TCP instead.
func (e *Edge) planSide(top *topology, p *plan) media.Side {
	addr := p.target.Addr.Addr()
	return e.calleeSide(top, p.gateway, top.listenerFor(p.gateway.route.listener, p.target.Proto, addr), addr)
}

func (g *gatewayPeer) srtpPolicy() media.SRTPPolicy {
	switch g.srtp {
	case "required":
		return media.SRTPRequired
	case "never":
		return media.SRTPNever
	}
	return media.SRTPPassthrough
}

// keyOverhead is roughly how many bytes the edge's SRTP keys add to an INVITE for the gateway.
func (g *gatewayPeer) keyOverhead() int {
	if g.srtpPolicy() == media.SRTPRequired {
		return 450
	}
	return 0
}

// bridgesSRTP reports whether any of the route's gateways has an SRTP policy.
func (r *route) bridgesSRTP() bool {
	return slices.ContainsFunc(r.gateways, func(g *gatewayPeer) bool { return g.srtpPolicy() != media.SRTPPassthrough })
}

// mediaGateway finds the gateway of a dialog that another edge set up, by its route and
// signaling address. If no address matches, it prefers a gateway that requires SRTP, so
// that a wrong guess fails the offer instead of removing encryption.
func (top *topology) mediaGateway(r *route, at netip.AddrPort) (best *gatewayPeer) {
	if r == nil {
		return nil
	}
	bestScore := -1
	for _, g := range r.gateways {
		targets, _ := top.set.Targets(g.index, nil)
		score := 0
		if slices.ContainsFunc(targets, func(t gateway.Target) bool { return t.Addr == at }) {
			score = 4
		} else if slices.ContainsFunc(targets, func(t gateway.Target) bool { return t.Addr.Addr() == at.Addr() }) {
			score = 2
		}
		if g.srtpPolicy() == media.SRTPRequired {
			score++
		}
		if score > bestScore {
			best, bestScore = g, score
		}
	}
	return best
}
