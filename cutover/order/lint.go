package order

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// Facts is what the fleet knows, at one instant. The functions are asked once
// for each number, and must not change their minds meanwhile.
type Facts struct {
	Now   time.Time // store time
	Zones Zones
	Fleet cutover.Fleet

	MaxError     time.Duration // clock.max_error: half the width of an interval
	MaxTableAge  time.Duration
	MaxHeartbeat time.Duration // how old the last sign of life of a member may be

	Record    func(routing.PublicNumber) (routing.Number, bool)
	InCutover func(routing.PublicNumber) (cutover.ID, bool) // live ones
	InOrder   func(routing.PublicNumber) (ID, bool)         // orders that are not over
	Order     func(ID) *Order                               // one of them; nil when it is not known
	// Customer is every record assigned to the order's customer, in any order.
	Customer []routing.Number

	Routes   map[routing.RouteID]*routing.Route
	Legacy   routing.RouteID // defaults
	SpeakOps routing.RouteID

	Binding *Binding // as the gaining carrier reports it; nil if it does not
	Lookups *Lookups // nil without a lookup source

	AcceptedWarnings []string // for every cutover of the site

	Edges []EdgeFacts
	Store StoreFacts
}

// EdgeFacts is one edge by its last heartbeat.
type EdgeFacts struct {
	ID          cutover.MemberID
	Member      bool                            // of the committed revision
	Off         bool                            // declared off
	Heartbeat   time.Time                       // or another sign of life, when it has sent none yet
	Error       time.Duration                   // of its clock: half the width of its interval
	Table       time.Time                       // when its table was last known to hold all the store held; zero: never
	NotReady    string                          // why, "" when it is ready
	Health      map[routing.RouteID]RouteHealth // nil: it has told nothing yet
	TestCarrier string                          // by which it can place test calls; "" for none

	Unsynchronized      bool // its host has no synchronized clock
	IgnoresDestinations bool // its release is older than legacy_destination and speakops_destination
}

// RouteHealth is how many gateways of a route are alive on an edge. A builtin
// route has one of one.
type RouteHealth struct{ Alive, Of int }

// StoreFacts is the store as it answers for itself.
type StoreFacts struct {
	Recovered bool
	Error     time.Duration // of its own clock against the fleet's, as far as known
	Pending   cutover.RevisionID
	Replicas  int
}

// Lint holds an order and its plan against the facts, and tells everything a
// porting desk would rather hear before than after. It never stops at the first.
func Lint(o *Order, p *Plan, f *Facts) Report {
	l := &linter{o: o, p: p, f: f, at: map[string]int{}, taken: map[way]routing.PublicNumber{}}
	l.form()
	l.times()
	if o.Kind != Switch {
		l.papers()
		l.commitment()
	}
	l.carrierWindow()
	l.binding()
	l.billing()
	l.numbers()
	l.lookups()
	l.siblings()
	l.blocks()
	l.ways()
	l.watch()
	l.fleet()
	l.edges()
	for i := range l.found {
		l.found[i].AcceptedBySite = IsAdvisory(l.found[i].Name) || l.found[i].Severity == Warning && slices.Contains(f.AcceptedWarnings, l.found[i].Name)
	}
	slices.SortStableFunc(l.found, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.Severity, b.Severity), cmp.Compare(rank(a.Name), rank(b.Name)))
	})
	return Report{l.found}
}

func rank(name string) int {
	return slices.IndexFunc(catalogue, func(k Known) bool { return k.Name == name })
}

type linter struct {
	o     *Order
	p     *Plan
	f     *Facts
	found []Finding
	at    map[string]int // name and where -> place in found

	taken map[way]routing.PublicNumber // the routes these numbers take, each with one of them

	hasDestination bool // one of the numbers does
}

// way is how the numbers of one record shape go on a side.
type way struct {
	route routing.RouteID
	side  routing.RoutingAuthority
	kind  destinationKind
}

func (l *linter) say(name, where, do, text string, args ...any) *Finding {
	k, ok := finding(name)
	if !ok {
		panic("order: no finding " + name)
	}
	l.found = append(l.found, Finding{Name: name, Severity: k.Severity, Where: where, Text: fmt.Sprintf(text, args...), Do: do})
	return &l.found[len(l.found)-1]
}

// examples is how many numbers a finding lists.
const examples = 5

// each is say for one of many numbers: the text stands once, numbers are counted.
func (l *linter) each(n routing.PublicNumber, name, where, do, text string, args ...any) {
	key := name + "\x00" + where
	i, ok := l.at[key]
	if !ok {
		l.say(name, where, do, text, args...)
		i = len(l.found) - 1
		l.at[key] = i
	}
	f := &l.found[i]
	if f.Count++; len(f.Numbers) < examples {
		f.Numbers = append(f.Numbers, n)
	}
}

func (l *linter) form() {
	for _, err := range []error{l.o.Check(), l.p.Check()} {
		if all, ok := err.(Mistakes); ok {
			for _, m := range all {
				l.say("document_invalid", m.Path, m.Remedy, "%s: %s", m.Path, m.Problem)
			}
		}
	}
	if l.p.Order != l.o.ID {
		l.say("document_invalid", "order", "plan a cutover for this order", "the plan is for order %s, not %s", l.p.Order, l.o.ID)
	}
}

// papers says one by one what MayArm would refuse at the first.
func (l *linter) papers() {
	o, p := l.o, l.p
	again := o.Live != nil && (o.Live.Phase == Flipped || o.Live.Phase == RolledBack)
	if o.Live.flips() && o.Live.Cutover == p.ID {
		// It is armed already. Warnings that were accepted for that still apply.
		if p.Purpose == Arrive && o.Live.Before == nil {
			l.authorisation()
		}
		l.checklist()
		return
	}
	if !slices.Contains(o.armStates(p.Purpose, again), o.PortingState) || (p.Purpose == Depart) != (o.Kind == PortOut) {
		problem, fix := o.stateAdvice(p.Purpose, again)
		l.say("state_not_armable", "porting_state", fix, "%s", problem)
	}
	for _, e := range o.Exceptions {
		l.say("exception_open", string(e.Kind), o.exceptionFix(e.Kind), "the order has had an open exception (%s) since %s: %s", e.Kind, e.Since.UTC().Format(time.RFC3339), e.Reason)
	}
	if p.Purpose == Arrive {
		l.authorisation()
	}
	l.checklist()
	if o.Live == nil || !again {
		return
	}
	if o.Live.Cutover != p.ID {
		l.say("number_in_cutover", string(o.Live.Cutover), "reuse that cutover's ID, or wait until it settles", "the order's numbers are still in cutover %s", o.Live.Cutover)
	}
}

// checklist reports the services of a port-in that are still open.
func (l *linter) checklist() {
	p, c := l.p, &l.o.Checklist
	if p.Purpose == Arrive && c.Emergency != Done && c.Emergency != NotNeeded {
		l.say("emergency_open", "checklist.e911", fmt.Sprintf("register the addresses, then run: cutoverctl orders service %s e911 confirmed", l.o.ID), "the E911 addresses are not confirmed, so emergency calls may still use the losing provider's records")
	}
	var open []string
	for _, task := range []struct {
		name  string
		state TaskState
	}{{"cnam", c.CallerName}, {"messaging", c.Messaging}, {"directory", c.Directory}, {"forwarding", c.Forwarding}} {
		if task.state != Done && task.state != NotNeeded {
			open = append(open, task.name)
		}
	}
	if len(open) > 0 && p.Purpose == Arrive {
		l.say("checklist_open", "checklist", fmt.Sprintf("set each service to \"confirmed\" or \"not_needed\": cutoverctl orders service %s SERVICE confirmed", l.o.ID),
			"these services are not finished: %s", list(open))
	}
}

// loaLife is how long providers commonly take a letter for a fresh one.
const loaLife = 30 * 24 * time.Hour

func (l *linter) authorisation() {
	o := l.o
	if o.Validation.State != Validated {
		l.say("account_not_validated", "account_validation", o.accountFix(), "the account is not validated (status: %s)", cmp.Or(o.Validation.State, NotStarted))
	}
	switch {
	case o.LOA == nil:
		l.say("loa_missing", "loa", o.loaFix(), "no LOA on file")
	case l.f.Now.Sub(o.LOA.Signed) > loaLife:
		l.say("loa_old", "loa", "get a new LOA, or confirm that the losing provider accepts this one", "the LOA was signed on %s, more than 30 days ago", o.LOA.Signed.UTC().Format(time.DateOnly))
	}
}
