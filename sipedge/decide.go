package sipedge

import (
	"context"
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/origin"
	"github.com/speakops/sipedge/sipedge/profile"
)

// Reasons of the edge's own, beside those of routing.
const (
	becauseNumberLimit   routing.Because = "number_limit"
	becauseCallerLimit   routing.Because = "caller_limit"
	becauseCallerBlocked routing.Because = "caller_blocked"
	becauseEmergency     routing.Because = "emergency_number"
	becauseHeldFull      routing.Because = "held_calls_full"
	becauseLoop          routing.Because = "loop_detected"
	becauseOverload      routing.Because = "overload"
	becauseDialogs       routing.Because = "max_dialogs"
	becauseMalformed     routing.Because = "malformed"      // not what a SIP message may be
	becauseFault         routing.Because = "refused"        // a request that cannot be served as it is
	becauseGatewayInvite routing.Because = "gateway_invite" // an INVITE of a gateway that is no trunk
	becausePanic         routing.Because = "internal_error" // a bug: the log has its stack
)

// decide asks routing.Decide which side the call goes to, and returns the next event of the
// call. It runs again when a call that was held may go on.
func (inv *invite) decide(now call.Instant) call.Event {
	s := inv.shard
	e := s.edge
	if inv.emergency {
		inv.decision = routing.Refuse(routing.NotOurs, becauseEmergency)
		e.alerts.emergency(inv.trunk, inv.id, inv.source)
		return inv.conclude(call.Event{Kind: call.Refuse})
	}
	if s.testlines.named(inv) {
		return inv.conclude(s.testlines.target(inv))
	}
	inv.releaseHold()
	if ev, parked := inv.findReplaced(now); parked {
		return ev
	}
	if ev, parked := inv.lookUpNumber(now); parked {
		return inv.conclude(ev)
	}
	inv.at = e.clock.Now()
	pair := callPair{inv.asked.From, inv.asked.To}
	inv.open = openCall{callPair: pair, chain: e.guard.follow(pair, now), id: inv.id, at: now}
	inv.asked.Depth, inv.asked.Rang = inv.open.depth, inv.open.rang
	inv.decision = routing.Decide(&inv.topology.routing, inv.at, inv.asked)
	inv.pinToReplaced()
	d := &inv.decision
	if d.Looped {
		before := &inv.open.before
		s.ladder.note("loop detected: the network routed calls ", before[0].String(), ", ", before[1].String(), " and ", before[2].String(), " back to this edge")
	}
	switch d.Kind {
	case routing.KindHold:
		if !inv.hold(now) {
			return inv.conclude(call.Event{Kind: call.Refuse})
		}
		s.ladder.note("hold because=", string(d.Because), ", retrying in ", d.Wait(inv.at).String())
		return call.Event{Kind: call.Wait, At: now + call.Instant(d.Wait(inv.at))}
	case routing.KindRefuse:
		return inv.conclude(call.Event{Kind: call.Refuse})
	}
	if !inv.asked.PSAP && inv.topology.blocked.Have(inv.asked.From) {
		inv.outcome, inv.refused = profile.Blocked, becauseCallerBlocked
		return inv.conclude(call.Event{Kind: call.Refuse})
	}
	if why := inv.places.take(s.edge, d.PublicNumber, &inv.asked, s.edge.wall(now)); why != "" {
		inv.outcome, inv.refused = profile.NumberLimit, why
		return inv.conclude(call.Event{Kind: call.Refuse})
	}
	inv.useRoute(inv.topology.routes[d.Route.ID])
	ev := inv.listTargets(now)
	if ev.Kind == call.Carry {
		ev = s.media.begin(inv, ev)
	}
	return inv.conclude(ev)
}

// conclude records the decision, once per INVITE. A call that has to wait is decided again,
// and only that decision is recorded.
func (inv *invite) conclude(ev call.Event) call.Event {
	if ev.Kind == call.Wait {
		return ev
	}
	if ev.Kind == call.Refuse && inv.refused == "" {
		inv.outcome = profile.OfIntent(inv.decision.Intent)
	}
	if ev.Kind == call.Refuse {
		inv.code = inv.final().Code
	}
	inv.record()
	return ev
}

// record reports the decision, once per INVITE.
func (inv *invite) record() {
	if inv.recorded {
		return
	}
	inv.recorded = true
	m, now := inv.request, inv.shard.ladder.at
	inv.sipCallID, inv.branch, inv.callKey = m.CallID, m.Via.Branch, inv.trunk.Profile.MergeValue(m)
	inv.verstat, inv.forwardedFrom = origin.Verstat(m), origin.ForwardedFrom(m, inv.asked.To, inv.trunk.Plan)
	if inv.asked.To == 0 {
		inv.dialled = m.Target.User
	}
	if inv.heldSince != 0 {
		inv.held = time.Duration(now - inv.heldSince)
	}
	if inv.decision.Looped {
		inv.chain = inv.open.before[:]
	}
	inv.known = entryOf(inv.topology.routing.Table, inv.asked.To, &inv.decision)
	inv.carried = inv.route != nil && len(inv.targets.plans) > 0
	inv.shard.reporter.decided(&inv.report, inv.trunk)
	inv.tellOrigin(m)
}

// useRoute sets the route that the call goes by.
func (inv *invite) useRoute(r *route) {
	inv.route, inv.routeID, inv.destination = r, r.ID, ""
	if r.line == nil {
		inv.destination = inv.decision.Destinations.Of(r.Authority)
	}
}

// releaseHold ends a hold.
func (inv *invite) releaseHold() {
	s := inv.shard
	if inv.isHeld {
		inv.isHeld = false
		s.edge.metrics.Held.Add(-1)
	}
}

// listTargets lists the addresses of the chosen route in the order they are tried.
// A gateway whose name is not resolved yet is waited for once, for at most the
// second that a lookup may take; later calls find it in the cache.
func (inv *invite) listTargets(now call.Instant) call.Event {
	s := inv.shard
	inv.targets.cut(0)
	if inv.route.line != nil {
		return s.testlines.target(inv)
	}
	d := &inv.decision
	known := inv.addTargets(inv.route, &d.Order, maxTargets)
	if d.Rescue != nil && d.RescueBecause == routing.PSAP {
		// An emergency service that calls back may reach either side (RFC 7090).
		known = inv.addTargets(inv.topology.routes[d.Rescue.ID], &d.RescueOrder, maxTargets) && known
	} else if d.Rescue != nil {
		inv.resolution(inv.topology.routes[d.Rescue.ID]) // a rescue cannot wait for DNS, so look up now
	}
	if !known && !inv.resolved {
		inv.resolved = true
		inv.resolve()
		s.ladder.note("waiting for a gateway address on route ", string(inv.route.ID))
		return call.Event{Kind: call.Wait, At: now + call.Instant(1100*time.Millisecond)}
	}
	if len(inv.targets.list) == 0 && inv.addressRefused() {
		inv.outcome, inv.refused = profile.RetryElsewhere, routing.DestinationRefused
		return call.Event{Kind: call.Refuse}
	}
	rules := inv.replaces.adjust(&inv.targets, d, inv.rules())
	return call.Event{Kind: call.Carry, Targets: inv.targets.list, Rules: rules, Rescue: d.Rescue != nil && d.RescueBecause != routing.PSAP}
}

// rules are those of the route, with what the trunk's profile has to say.
func (inv *invite) rules() *call.Rules {
	if inv.trunk.Profile.Late == profile.LateAckBye {
		return &inv.route.reaping
	}
	return &inv.route.rules
}

// resolve looks up the names of the call's gateways, then has the call decided again.
func (inv *invite) resolve() {
	top, hops := inv.topology, inv.route.gateways
	if r := inv.decision.Rescue; r != nil {
		hops = slices.Concat(hops, top.routes[r.ID].gateways)
	}
	var pending []*resolution
	if res := inv.resolution(inv.route); res != nil {
		hops, pending = nil, append(pending, res)
	}
	if inv.asked.PSAP {
		pending = inv.resolutions
	}
	inv.decideAfter(time.Second, func(ctx context.Context) {
		for _, res := range pending {
			res.wait(ctx)
		}
		for _, h := range hops {
			top.set.Resolve(ctx, h.index)
		}
	})
}
