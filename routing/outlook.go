package routing

import "time"

// Turning is an instant at which the answer to a call becomes another by itself.
type Turning struct {
	At       time.Time // from here on for certain, with the clock as uncertain as it was
	Decision Decision
}

// maxTurnings bounds an Outlook; a number has an override and a handful of steps.
const maxTurnings = 64

// Outlook lists when Decide would answer the same call otherwise, after at, if
// nothing but time goes on. A call that meets the instant itself may be held
// for as long as the clock is uncertain.
func Outlook(view View, at Interval, call Call) []Turning {
	var all []Turning
	t := &trace{}
	now := decide(view, at, &call, t)
	for range maxTurnings {
		next, ok := t.next(at)
		if !ok {
			break
		}
		at = Interval{next, next.Add(at.Width())}
		t = &trace{edges: t.edges}
		then := decide(view, at, &call, t)
		if then.String() != now.String() {
			all = append(all, Turning{at.certainFrom(next), then})
			now = then
		}
	}
	return all
}

// edge remembers an instant at which a rule that was asked begins to answer
// otherwise.
func (t *trace) edge(at ...time.Time) {
	for _, e := range at {
		if !e.IsZero() {
			t.edges = append(t.edges, e)
		}
	}
}

func (t *trace) edgesOf(line *Timeline) {
	if t == nil {
		return
	}
	for _, turn := range line.turns {
		t.edge(turn.At)
	}
}

// next is the first edge that is not behind for certain.
func (t *trace) next(at Interval) (next time.Time, ok bool) {
	for _, e := range t.edges {
		if !at.After(e) && (!ok || e.Before(next)) {
			next, ok = e, true
		}
	}
	return next, ok
}

// Otherwise says what somebody could do for another answer, and where; "" when
// there is nothing to be done about it.
func (b Because) Otherwise() string { return otherwise[b] }

const byCutover = "plan a cutover (cutoverctl plan) or set an override"

var otherwise = map[Because]string{
	NotANumber:            "dial the number in E.164 format, or check the trunk's default_country and the \"called\" setting in the trunk's profile",
	NumberUnknown:         "create a record for the number (sipedge numbers import or cutoverctl numbers set)",
	TableStale:            "check that the edge can reach Redis, so that it can refresh its number table",
	Record:                byCutover,
	PortPending:           byCutover,
	PortActive:            "set an override; the port has not settled yet",
	PortSuspended:         "resolve the exception on the order (jeopardy or conflict), then " + byCutover,
	PortCancelled:         "create a new order or set an override",
	PortOut:               "set an override; the customer is porting out",
	SnapbackWaits:         "confirm that the snapback has completed, or set an override",
	SnappedBackTo:         "create a new order or set an override",
	RecordOverState:       "make porting_state and routing_authority agree; until then, routing_authority takes precedence",
	NoAuthority:           byCutover + "; the number is not assigned to either side",
	BeforeCut:             "reschedule, flip or cancel the cutover",
	Cut:                   "roll back the cutover",
	RolledBack:            "plan a new cutover",
	ClockUncertain:        "wait a moment; the call is routed as soon as the edge is certain that the flip time has passed",
	ClockTooWide:          "fix this edge's clock (check it with cutoverctl edges)",
	RevisionUnresolved:    "wait until the pending cutover change is confirmed (see cutoverctl store), or use an edge that has confirmed it",
	SettledOverRecord:     "correct the record to match the settled cutover; the record came from outdated Redis data",
	OverrideBlock:         "remove the override",
	OverrideForceLegacy:   "remove the override",
	OverrideForceSpeakOps: "remove the override",
	Emergency:             "turn off the emergency switch (cutoverctl emergency CUTOVER --end --reason REASON)",
	TestOverride:          "place the call without the X-SpeakOps-Route header",
	LoopGuard:             "set a customer_assignment so that SpeakOps can accept looped calls, and use a legacy target that does not loop back",
	PSAP:                  "place a regular call instead of an emergency callback",
	RescueEarlyDisconnect: "turn off the route's rescue setting",
	FallbackAfterCut:      "turn off the route's rescue setting",
	NoRoute:               "configure a route for the number's side in the routes or defaults section",
	WrongRoute:            "change the record to use a route that matches its routing_authority",
	PSTNComesBack:         "use a legacy route with a target other than pstn_same_tn, because the PSTN now routes this number to the edge",
	DestinationRefused:    "change the record's destination, or add it to the route's destinations.allow",
	DestinationLoop:       "use a destination that does not loop calls back to the same number",
}
