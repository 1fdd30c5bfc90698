package order

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
)

// take notes the routes a number takes on each side.
func (l *linter) take(n routing.PublicNumber, r *routing.Number) {
	for _, side := range l.p.sides() {
		id := r.SpeakOpsRoute
		if side == routing.Legacy {
			id = r.LegacyRoute
		}
		if id == "" && side == routing.Legacy {
			id = l.f.Legacy
		} else if id == "" {
			id = l.f.SpeakOps
		}
		w := way{id, side, l.destination(r, id, side)}
		if _, seen := l.taken[w]; !seen {
			l.taken[w] = n
		}
	}
}

// ways looks at every route the numbers take, on every edge.
func (l *linter) ways() {
	p := l.p
	if (p.Rollback.When == "" || p.Rollback.By == "") && !p.Purpose.Switches() {
		l.say("no_rollback_plan", "rollback", "plan again with --rollback-when and --rollback-by, or set rollback.when and rollback.by in the plan file",
			"the plan does not specify when to roll back or who makes that decision")
	}
	rescuesChecked, healthChecked := map[*routing.Route]bool{}, map[*routing.Route]bool{}
	for _, w := range slices.SortedFunc(maps.Keys(l.taken), func(a, b way) int {
		return cmp.Or(cmp.Compare(a.side, b.side), cmp.Compare(a.route, b.route), cmp.Compare(a.kind, b.kind))
	}) {
		route := l.f.Routes[w.route]
		switch {
		case route == nil:
			l.each(l.taken[w], "route_missing", cmp.Or(string(w.route), "default route of "+w.side.String()), "configure the route, or correct the number records", "the %s route is not configured", w.side)
			continue
		case route.Authority != w.side:
			l.each(l.taken[w], "route_missing", string(w.route), "correct the number records", "the route belongs to %s, but the number records use it for %s", route.Authority, w.side)
			continue
		case w.side == routing.Legacy && w.kind == toPublicNumber:
			l.legacy(route)
		}
		if !rescuesChecked[route] {
			rescuesChecked[route] = true
			l.rescues(route)
		}
		if healthChecked[route] || w.kind == toURI { // a URI bypasses the gateways; the rehearsal probes it
			continue
		}
		healthChecked[route] = true
		for i := range l.f.Edges {
			l.health(&l.f.Edges[i], w)
		}
	}
}

// legacy is about routes that dial the number itself: once the network brings
// the number to us, that is a circle.
func (l *linter) legacy(route *routing.Route) {
	if route.Target != routing.PSTNSameTN {
		return
	}
	const do = "give each number a legacy_destination (a shadow number or the SIP URI of its PBX), or use a direct_sip legacy route"
	switch p := l.p; {
	case p.Purpose == Return && l.o.PortingState.ComesToUs():
		l.say("legacy_target_unsafe", string(route.ID), do, "a pstn_same_tn route dials the public number, which loops back to the edge while the order's state is %s", l.o.PortingState)
	case p.Purpose == Return, p.Purpose.Switches(): // the rehearsal refuses a switch that would loop
	case p.Rollback.Within > 0 || p.Rollback.Auto != nil || p.Rescue.FallbackAfterCut:
		l.say("legacy_target_unsafe", string(route.ID), "plan without a rollback, or "+do, "the plan needs the legacy side after the flip, but a pstn_same_tn route would loop those calls back to the edge")
	default:
		l.say("no_way_back", string(route.ID), do, "a pstn_same_tn route stops working once the port activates, so rollback and fallback are not possible")
	}
}

func (l *linter) rescues(route *routing.Route) {
	r := l.p.Rescue
	wants := route.Authority == routing.Legacy && r.EarlyDisconnect || route.Authority == routing.SpeakOps && r.FallbackAfterCut
	if wants && !route.Rescue {
		l.say("no_rescue_route", string(route.ID), "enable rescue on the route, or disable it in the plan", "the plan enables rescue (retrying failed calls on the other side), but this route does not allow it")
	}
}

func (l *linter) health(e *EdgeFacts, w way) {
	if !e.Member || e.Off || e.Health == nil || l.silence(e) > l.f.MaxHeartbeat {
		return // what it says of its gateways is yet to come, or old
	}
	h, ok := e.Health[w.route]
	where := fmt.Sprintf("%s, route %s", e.ID, w.route)
	switch {
	case !ok:
		l.say("route_missing", where, "add the route to this edge's configuration", "the %s route is not configured on this edge", w.side)
	case h.Alive == 0:
		l.say("no_healthy_gateway", where, "restore a gateway before arming. If the gateways accept calls but ignore OPTIONS, set probe: { method: none } on the route", "no gateway is responding (0 of %d on the %s side)", h.Of, w.side)
	case h.Alive < h.Of:
		l.say("gateway_dark", where, "check that the remaining gateways can carry the full load: cutoverctl gateways", "only %d of %d gateways on the %s side are responding", h.Alive, h.Of, w.side)
	}
}

func (l *linter) fleet() {
	s := &l.f.Store
	if !s.Recovered {
		l.say("store_unrecovered", "store", "see which edge the recovery is waiting for: cutoverctl store status", "Redis is recovering, so cutovers cannot be changed")
	}
	if s.Pending != "" {
		l.say("revision_pending", string(s.Pending), "wait for it to finish, or see which edge it is waiting for: cutoverctl store status", "an earlier change (%s) is still pending", s.Pending)
	}
	if s.Replicas == 0 {
		l.say("no_replica", "store", "add a replica, or list no_replica in cutover.accepted_warnings", "Redis has no replica")
	}
}

const clockUnsynchronized = "clock_unsynchronized"

// IsAdvisory reports whether a warning never blocks arming, and so does not have to be accepted.
// The edges do not depend on NTP.
func IsAdvisory(warning string) bool { return warning == clockUnsynchronized }

func (l *linter) edges() {
	members, widest := 0, time.Duration(0)
	var unsynchronized []string
	for i := range l.f.Edges {
		if e := &l.f.Edges[i]; e.Member && !e.Off {
			members++
			widest = max(widest, e.Error)
			l.edge(e)
			if e.Unsynchronized {
				unsynchronized = append(unsynchronized, e.ID.Name())
			}
		}
	}
	if len(unsynchronized) > 0 {
		l.say(clockUnsynchronized, "fleet", "run NTP or chrony on every host, including the Redis hosts", "the host clock is not synchronized on %s", strings.Join(unsynchronized, ", "))
	}
	if members == 0 {
		l.say("no_edges", "fleet", "start an edge and wait until it is ready", "no edge has joined the fleet")
	}
	if need := l.f.Store.Error + 2*widest; l.f.Fleet.Guard < need {
		l.say("guard_small", "guard", "synchronize the clocks and check the latency to Redis: cutoverctl edges",
			"the fleet's guard time (its margin for clock uncertainty) is %s, but must be at least %s", l.f.Fleet.Guard, need)
	}
}

// silence is how long ago an edge was last heard of.
func (l *linter) silence(e *EdgeFacts) time.Duration { return l.f.Now.Sub(e.Heartbeat) }

func (l *linter) edge(e *EdgeFacts) {
	where := string(e.ID)
	if age := l.silence(e); age > l.f.MaxHeartbeat {
		l.say("edge_missing", where, "start the edge, or if it is permanently stopped: "+e.ID.OffCommand(), "no heartbeat for %s, since %s", age.Round(time.Millisecond), e.Heartbeat.UTC().Format(time.RFC3339))
		return // everything else it said is old
	}
	if e.NotReady != "" {
		l.say("edge_not_ready", where, "fix the reported problem, then check the edge: cutoverctl edges", "%s", e.NotReady)
	}
	if e.Health == nil {
		return // it has just joined, and has told nothing of itself yet
	}
	if e.IgnoresDestinations && l.hasDestination {
		l.say("edge_too_old", where, "upgrade the edge before arming", "the edge's release ignores legacy_destination and speakops_destination, so it would dial the public number")
	}
	if e.IgnoresDestinations && l.o.Kind == Switch { // both came with the same release
		l.say("edge_too_old", where, "upgrade the edge first", "the edge's release does not support cutovers without a port order")
	}
	if e.Error > l.f.MaxError {
		l.say("edge_clock_wide", where, "check NTP on its host and its latency to Redis", "the edge's clock uncertainty is %s, above the limit of %s", e.Error, l.f.MaxError)
	}
	switch age := l.f.Now.Sub(e.Table); {
	case e.Table.IsZero():
		l.say("edge_table_old", where, "wait for loading to finish, or check the edge's connection to Redis", "the edge has not finished loading number records since it started")
	case age > l.f.MaxTableAge:
		l.say("edge_table_old", where, "check its connection to Redis", "the edge's number records were last in sync %s ago", age.Round(time.Millisecond))
	}
}
