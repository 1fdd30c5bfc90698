package sipedge

import (
	"net/netip"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/media"
	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/media/sdp"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/records"
)

// anchor is a call whose media runs through this edge. It belongs to the INVITE
// until that is answered, then to the dialog; where the dialog was answered by
// another edge, it stands alone.
type anchor struct {
	txHead  // of one that stands alone: until its token expires
	id      callID
	shard   *shard
	trunk   *trunk
	session *media.Session
	caller  media.Side
	callee  media.Side
	past    []records.Stream // what came before ports were released for silence
	alone   bool
	line    bool           // the edge is the other end
	invited [2]invited     // by quality.End
	reports []media.Report // as the session ended
}

// anchors are the calls of a shard whose media runs through this edge.
type anchors struct {
	shard *shard
	calls map[callID]*anchor
	body  []byte // of the message in hand
}

// anchored says whether calls of a trunk over a route have their media relayed,
// as configs.Anchors does.
func anchored(t *trunk, r *route) bool {
	switch {
	case t == nil || r != nil && r.line != nil:
		return false // a test line has media of its own
	case t.Hide || r == nil || r.media == "":
		return t.anchor
	}
	return r.media == "anchor"
}

// openRelay opens the relay where the configuration has one.
func openRelay(c *configs.Edge, o media.Options) (*media.Relay, error) {
	m := c.Media
	if !c.HasMedia() || !m.Address.IsValid() && !m.Address6.IsValid() {
		return nil, nil
	}
	for _, a := range [...]netip.Addr{m.Address, m.Address6} {
		switch {
		case a.Is4():
			o.V4 = a
		case a.Is6():
			o.V6 = a
		}
	}
	o.Bind, o.First, o.Last, o.Inactivity = m.Bind, m.Ports.First, m.Ports.Last, m.Inactivity
	o.Realtime = map[string]media.Realtime{"true": media.Must, "false": media.Never}[m.Realtime] // else if allowed
	return media.Open(o)
}

// sides are both ends of a call as its media sees them before they have sent SDP. A
// peer may name addresses of the kind it has itself: who signals from a private network
// has its media there too. Gateways are ours, and may stand anywhere inside.
func (e *Edge) sides(t *trunk, caller, callee netip.Addr) (a, b media.Side) {
	a = media.Side{
		Addr: e.relay.Address(caller), NAT: t.nat, Hide: t.Hide,
		Policy: sdp.Policy{Private: t.nat || isInternal(caller), Loopback: caller.IsLoopback(), Names: t.nat, Own: e.relay.Own},
	}
	b = media.Side{
		Addr:   e.relay.Address(callee),
		Policy: sdp.Policy{Private: true, Loopback: callee.IsLoopback(), Own: e.relay.Own},
	}
	return a, b
}

// mediaAddress is our address for media of whoever has sent a message: of the
// family that its SDP names, or the one given where it names none.
func (e *Edge) mediaAddress(m *message.Message, otherwise netip.Addr) netip.Addr {
	from, to, ok := sdp.Find(m.Value(message.KContentType), m.Body)
	var d sdp.Description
	if !ok || d.Read(m.Body[from:to]) != nil || !d.Addr().IsValid() || d.Addr().IsUnspecified() {
		return otherwise
	}
	return e.relay.Address(d.Addr())
}

// open makes the media of a call.
func (as *anchors) open(id callID, t *trunk, caller, callee netip.Addr) (*anchor, error) {
	a := &anchor{id: id, shard: as.shard, trunk: t}
	a.caller, a.callee = as.shard.edge.sides(t, caller, callee)
	var err error
	if a.session, err = as.shard.edge.relay.Session(a, a.caller, a.callee); err != nil {
		return nil, err
	}
	as.calls[id] = a
	return a, nil
}

// close releases a call's ports; its reports stay.
func (as *anchors) close(a *anchor) {
	if a == nil {
		return
	}
	if as.calls[a.id] == a {
		delete(as.calls, a.id)
	}
	if a.session != nil {
		a.reports = a.session.Reports()
		a.session.Close()
		a.session = nil
	}
}

// live is the session of a call, made anew when its ports were released.
func (a *anchor) live() (*media.Session, error) {
	if a.session == nil {
		var err error
		if a.session, err = a.shard.edge.relay.Session(a, a.caller, a.callee); err != nil {
			return nil, err
		}
	}
	return a.session, nil
}

// rest releases the ports of a call that goes on: its next offer brings new ones.
func (a *anchor) rest() {
	a.past = append(a.past, streams(a.session)...)
	a.caller, a.callee = a.session.Side(quality.Caller), a.session.Side(quality.Callee)
	a.session.Close()
	a.session = nil
}

// begin reserves ports for a call that is about to be carried; the event is a refusal
// when it cannot be.
func (as *anchors) begin(inv *invite, ev call.Event) call.Event {
	if as.shard.edge.relay == nil || !anchored(inv.trunk, inv.route) || inv.media != nil || len(inv.targets.plans) == 0 {
		return ev
	}
	if err := as.reserve(inv, inv.targets.plans[0].target.Addr.Addr()); err != nil {
		as.refuseCall(inv, err)
		return call.Event{Kind: call.Refuse}
	}
	return ev
}

// reserve reserves ports towards the caller and the gateway, and sees whether the offer
// can be carried.
func (as *anchors) reserve(inv *invite, callee netip.Addr) (err error) {
	if inv.media, err = as.open(inv.id, inv.trunk, inv.source.Addr(), callee); err == nil {
		_, err = as.offer(inv.media, quality.Caller, inv.request, false)
	}
	if err == nil && inv.media.session.Silent(quality.Caller) {
		err = media.ErrSilent
	}
	return err
}

// changeRoute makes a call's media what its new route wants; towards the gateway itself
// nextGateway makes it ready.
func (as *anchors) changeRoute(inv *invite, callee netip.Addr) (err error) {
	wants := as.shard.edge.relay != nil && anchored(inv.trunk, inv.route)
	if wants && inv.media != nil {
		return nil
	}
	if wants {
		err = as.reserve(inv, callee)
	}
	if !wants || err != nil {
		as.close(inv.media)
		inv.media = nil
	}
	return err
}

// nextGateway prepares a call's media for the next gateway: what the last one has
// answered counts no more. One of another address family needs other ports.
func (as *anchors) nextGateway(inv *invite, to netip.Addr) {
	a := inv.media
	if a == nil {
		return
	}
	if as.shard.edge.relay.Address(to) == a.callee.Addr {
		a.session.Retry()
		return
	}
	as.close(a)
	inv.media, _ = as.open(inv.id, inv.trunk, inv.source.Addr(), to)
}
