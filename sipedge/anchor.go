package sipedge

import (
	"net/netip"
	"slices"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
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
	target  *plan                 // that callee describes, while the call is being set up
	earlier map[int]media.Attempt // by leg: gateways that were given up and may still answer
	past    []records.Stream      // what came before ports were released for silence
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
	case r != nil && r.bridgesSRTP():
		return true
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
	for _, l := range c.SIP.Listen {
		if l.MediaAddress.IsValid() {
			o.Extra = append(o.Extra, l.MediaAddress)
		}
	}
	o.Bind, o.First, o.Last, o.Inactivity = m.Bind, m.Ports.First, m.Ports.Last, m.Inactivity
	o.Realtime = map[string]media.Realtime{"true": media.Must, "false": media.Never}[m.Realtime] // else if allowed
	return media.Open(o)
}

// mediaAddress is our address for media of whoever has sent a message: of the
// family that its SDP names, or the side's own where it names none.
func (e *Edge) mediaAddress(m *message.Message, side *media.Side) netip.Addr {
	from, to, ok := sdp.Find(m.Value(message.KContentType), m.Body)
	var d sdp.Description
	if !ok || d.Read(m.Body[from:to]) != nil || !d.Addr().IsValid() || d.Addr().IsUnspecified() {
		return side.Addr
	}
	if side.Local.IsValid() && side.Local.Is4() == d.Addr().Is4() {
		return side.Local
	}
	return e.relay.Address(d.Addr())
}

// open makes the media of a call.
func (as *anchors) open(id callID, t *trunk, caller, callee media.Side) (*anchor, error) {
	a := &anchor{id: id, shard: as.shard, trunk: t, caller: caller, callee: callee}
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
	if err := as.reserve(inv); err != nil {
		as.refuseCall(inv, err)
		return call.Event{Kind: call.Refuse}
	}
	return ev
}

// reserve reserves ports toward the caller and the route's first gateway, and checks that
// the offer can be carried to at least one gateway.
func (as *anchors) reserve(inv *invite) (err error) {
	e, plans := as.shard.edge, inv.targets.plans
	plans = plans[max(0, slices.IndexFunc(plans, func(p plan) bool { return p.gateway.route == inv.route })):]
	caller := e.callerSide(inv.topology, inv.trunk, int(inv.flow.Listener), inv.source.Addr())
	if inv.media, err = as.open(inv.id, inv.trunk, caller, e.planSide(inv.topology, &plans[0])); err != nil {
		return err
	}
	inv.media.target = &plans[0]
	_, err = as.offer(inv.media, quality.Caller, inv.request, false)
	for i := 1; i < len(plans) && media.IsRefusal(err); i++ {
		if plans[i].gateway.srtpPolicy() != inv.media.callee.SRTP {
			err = as.retarget(inv, &plans[i])
		}
	}
	if err == nil && inv.media.session.Silent(quality.Caller) {
		err = media.ErrSilent
	}
	return err
}

// changeRoute makes a call's media what its new route wants; towards the gateway itself
// prepareLeg makes it ready.
func (as *anchors) changeRoute(inv *invite) (err error) {
	wants := as.shard.edge.relay != nil && anchored(inv.trunk, inv.route)
	if wants && inv.media != nil {
		return nil
	}
	if wants {
		err = as.reserve(inv)
	}
	if !wants || err != nil {
		as.close(inv.media)
		inv.media = nil
	}
	return err
}

// prepareLeg points a call's media at the target of a new leg. It reports false if the
// offer cannot be carried to that gateway.
func (as *anchors) prepareLeg(l *leg, p *plan) bool {
	a := l.inv.media
	if a == nil || l.n == 0 && a.target == p {
		return true
	}
	if l.n > 0 {
		if a.earlier == nil {
			a.earlier = map[int]media.Attempt{}
		}
		a.earlier[l.n-1] = a.session.Attempt()
	}
	err := as.retarget(l.inv, p)
	if err != nil {
		as.faulty(a, quality.Caller, err)
		l.unsent, l.why = true, err.Error()
		l.told = true // this says nothing about the gateway's health
	}
	return err == nil
}

// resume returns a call's media to the gateway that sent a 2xx, if that was given up.
func (a *anchor) resume(inv *invite, m *message.Message) {
	_, key, _ := rewrite.ParseBranch(m.Via.Branch)
	for n, attempt := range a.earlier {
		if inv.legs[n].key == key {
			a.session.Resume(attempt)
		}
	}
	a.earlier = nil
}

// retarget discards what the last gateway answered, and offers the call's media to another.
func (as *anchors) retarget(inv *invite, p *plan) error {
	a := inv.media
	a.target, a.callee = p, as.shard.edge.planSide(inv.topology, p)
	if err := a.session.Retarget(a.callee); err != nil {
		return err
	}
	_, err := as.offer(a, quality.Caller, inv.request, false)
	return err
}
