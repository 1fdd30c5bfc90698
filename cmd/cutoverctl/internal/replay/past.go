package replay

import (
	"time"

	"github.com/speakops/sipedge/routing"
)

// ownRoutes are those that a number's record names instead of the defaults, and its destinations.
type ownRoutes struct {
	legacy, speakops routing.RouteID
	destinations     routing.Destinations
}

// past is what was known of one number when a call to it was decided. It implements
// routing.View.
type past struct {
	setup    *Setup
	table    routing.Table // of the number that is asked about, and those before it
	revision uint64
	number   routing.Number
	known    bool
	schedule routing.Schedule
	live     bool
	guessed  bool // the record does not say who held the number
}

// Brief implements routing.View.
func (p *past) Brief(n routing.PublicNumber) (routing.Brief, bool) {
	if !p.known {
		return routing.Brief{}, false
	}
	return p.table.Brief(n)
}

// Schedule implements routing.View.
func (p *past) Schedule(routing.PublicNumber) (routing.Schedule, bool) { return p.schedule, p.live }

// Route implements routing.View.
func (p *past) Route(id routing.RouteID, a routing.RoutingAuthority) *routing.Route {
	return p.setup.route(id, a)
}

// Stale implements routing.View: what a table had not heard of yet is left out of a replay.
func (p *past) Stale(routing.Interval) bool { return false }

// Alive implements routing.View.
func (p *past) Alive(int) bool { return true }

// MaxHold implements routing.View.
func (p *past) MaxHold() time.Duration { return 0 }

// recall makes of a record the call, and of what led to its decision the view. It is false
// for a decision that no number led to: a limit, the state of the edge or of its clock.
func (p *past) recall(r *record, own ownRoutes) (c routing.Call, ok bool) {
	c = routing.Call{Trunk: r.Trunk, To: r.Number, From: r.Caller, PSAP: r.PSAP, Looped: r.Looped}
	p.schedule, p.live, p.known, p.guessed = routing.Schedule{}, false, true, false
	p.number = routing.Number{
		PublicNumber: r.Number, NumberType: r.Type, PortingState: r.State, RoutingAuthority: r.Holder, CustomerAssignment: r.Customer,
		LegacyRoute: own.legacy, SpeakOpsRoute: own.speakops,
		LegacyDestination: own.destinations.Legacy, SpeakOpsDestination: own.destinations.SpeakOps,
	}
	before := r.interval().Earliest.Add(-time.Second)
	switch r.Because {
	case routing.NotANumber:
		c.To, p.known = 0, false
	case routing.NumberUnknown:
		p.known = false
	case routing.BeforeCut:
		p.follow(r.Holder)
	case routing.Cut:
		p.follow(routing.Legacy, routing.Turn{At: before, Authority: routing.SpeakOps})
	case routing.RolledBack:
		p.follow(routing.Legacy, routing.Turn{At: before.Add(-time.Second), Authority: routing.SpeakOps}, routing.Turn{At: before, Authority: routing.Legacy})
	case routing.SettledOverRecord:
		p.number.RoutingAuthority = r.Holder.Other()
		p.schedule, p.live = routing.Schedule{Floor: routing.Floor{Settled: true, Authority: r.Holder}}, true
	case routing.OverrideBlock, routing.OverrideForceLegacy, routing.OverrideForceSpeakOps:
		p.number.Override = overrideOf(r)
		p.number.RoutingAuthority = usual(r.State)
	case routing.PSAP:
		p.number.Override = overrideOf(r) // the block that it passed
	case routing.LoopGuard:
		p.number.RoutingAuthority, c.Forced = routing.Legacy, r.Forced
	case routing.TestOverride, routing.NoRoute, routing.WrongRoute, routing.PSTNComesBack, routing.DestinationRefused, routing.DestinationLoop:
		p.number.RoutingAuthority, c.Forced, p.guessed = usual(r.State), r.Forced, true
	case routing.Record, routing.PortPending, routing.PortActive, routing.PortSuspended, routing.PortCancelled, routing.PortOut,
		routing.SnapbackWaits, routing.SnappedBackTo, routing.RecordOverState, routing.NoAuthority:
	default:
		return c, false
	}
	return c, true
}

// believe puts the number into the table.
func (p *past) believe() {
	if !p.known {
		return
	}
	p.revision++
	p.number.Revision = p.revision
	p.table.Put(p.number)
}

// follow gives the number a timeline.
func (p *past) follow(first routing.RoutingAuthority, turns ...routing.Turn) {
	line, err := routing.NewTimeline(1, first, turns...)
	if err != nil {
		panic(err) // the turns are written above, in order
	}
	p.schedule, p.live = routing.Schedule{Committed: &line}, true
}

// usual is who holds a number in that state, as a rule.
func usual(s routing.PortingState) routing.RoutingAuthority {
	if s.ComesToUs() {
		return routing.SpeakOps
	}
	return routing.Legacy
}

// overrideOf is the operator's word by which a call was decided.
func overrideOf(r *record) routing.Override {
	o := routing.Override{Kind: routing.Block, From: r.From, Until: r.Until, Author: r.Author, Reason: "recorded"}
	switch r.Because {
	case routing.OverrideForceLegacy:
		o.Kind = routing.ForceLegacy
	case routing.OverrideForceSpeakOps:
		o.Kind = routing.ForceSpeakOps
	}
	if at := r.interval(); !o.From.Before(o.Until) { // records of blocked calls need not have the span
		o.From, o.Until = at.Earliest.Add(-time.Second), at.Latest.Add(time.Second)
	}
	return o
}
