package sipedge

import (
	"log/slog"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/observe"
)

// What became of a call whose own side had failed as an exception is for.
const (
	rescueTaken    = "taken"
	rescueOverRate = "over_rate" // the route's rescue.cps is spent
	rescueNotAsked = "not_asked" // a gateway of the own side had no address
	rescueNobody   = "nobody"    // no gateway of the other side has an address, or no test line is free
	rescueNoMedia  = "no_media"  // the other side's media cannot be anchored
)

var rescueResults = []string{rescueTaken, rescueOverRate, rescueNotAsked, rescueNobody, rescueNoMedia}

// rescueWhy says what kept a call off the other side.
var rescueWhy = map[string]string{
	rescueOverRate: "the original route's rescue.cps limit was reached",
	rescueNotAsked: "some gateways on the original route could not be tried",
	rescueNobody:   "the failover route has no gateway with a resolved address, or all test lines are busy",
	rescueNoMedia:  "the media cannot be anchored",
}

// rescue takes a call to the other side after every gateway of its own has
// failed in the way that the decision's exception is for. What the gateways said
// stands where that cannot be.
func (inv *invite) rescue(now call.Instant) call.Event {
	s := inv.shard
	d, own := &inv.decision, inv.route
	other := inv.topology.routes[d.Rescue.ID]
	result := inv.takeOver(own, other, now)
	if d.RescueBecause != becauseReplaces { // a transfer is no sign of trouble
		s.edge.metrics.Rescued(d.RescueBecause, result)
		s.edge.alerts.flood(string(own.ID)+result, sentences[d.RescueBecause],
			slog.String(observe.KeyCall, inv.id.String()), slog.Any(observe.KeyPublicNumber, inv.asked.To), slog.String(observe.KeyRoute, string(own.ID)),
			slog.String(observe.KeyBecause, string(d.RescueBecause)), slog.String(observe.KeyResult, result))
	}
	if result != rescueTaken {
		s.ladder.note("skipped ", string(d.RescueBecause), " via route ", string(other.ID), ": ", rescueWhy[result])
		return call.Event{Kind: call.Forgo}
	}
	return call.Event{Kind: call.Carry, Targets: inv.targets.list, Rules: inv.replaces.adjust(&inv.targets, d, inv.rules())}
}

// takeOver makes the other side's route the call's, its addresses behind those
// that failed; the result is rescueTaken, or why it cannot be.
func (inv *invite) takeOver(own, other *route, now call.Instant) string {
	s := inv.shard
	before := len(inv.targets.list)
	if !inv.everyAsked(own) {
		return rescueNotAsked
	}
	inv.useRoute(other)
	switch {
	case other.line == nil:
		inv.addTargets(other, &inv.decision.RescueOrder, before+maxTargets)
	case s.edge.testLines.Load() < maxTestLines:
		inv.targets.addLine(other)
	}
	result := rescueTaken
	switch {
	case len(inv.targets.list) == before:
		result = rescueNobody
	case inv.decision.RescueBecause != becauseReplaces && !own.rescues.Take(s.edge.wall(now)):
		result = rescueOverRate
	case s.media.changeRoute(inv) != nil:
		result = rescueNoMedia
	}
	if result != rescueTaken {
		inv.useRoute(own)
		inv.targets.cut(before)
	}
	return result
}

// noteCrossing notes that the call's next attempt is at the other side: for its ladder
// that is a decision of its own.
func (inv *invite) noteCrossing() {
	s := inv.shard
	if inv.crossed {
		return
	}
	inv.crossed = true
	if inv.decision.RescueBecause == "" {
		s.edge.alerts.meter.misrouted.Add(1) // watched because it cannot be
		return
	}
	d := inv.decision
	d.Authority, d.Route, d.Order, d.Because = d.Authority.Other(), d.Rescue, d.RescueOrder, d.RescueBecause
	s.reporter.showDecision(inv.id, &d, d.Because, "", 0)
}

// everyAsked says whether each gateway that the decision named was sent the INVITE.
func (inv *invite) everyAsked(r *route) bool {
	o := &inv.decision.Order
	for _, at := range o.At[:o.N] {
		asked := false
		for i := range inv.legs {
			asked = asked || inv.legs[i].gateway == r.gateways[at]
		}
		if !asked {
			return false
		}
	}
	return true
}
