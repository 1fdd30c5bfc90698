package routing

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

// Step is one rule that was asked on the way to a decision, and what it said.
type Step struct {
	Rule string // one stable word: call, number, table, override, ...
	Says string // for people
}

// Explain walks the code of Decide and tells what each rule said. The last step
// is the decision itself, as Decide would have made it.
func Explain(view View, at Interval, call Call) []Step {
	t := &trace{}
	decide(view, at, &call, t)
	return t.steps
}

// trace collects steps; a nil trace collects nothing and costs a comparison.
type trace struct {
	steps []Step
	edges []time.Time // for Outlook
}

func (t *trace) say(rule, format string, args ...any) {
	t.steps = append(t.steps, Step{rule, fmt.Sprintf(format, args...)})
}

func (t *trace) call(c *Call, at Interval) {
	if t == nil {
		return
	}
	s := fmt.Sprintf("%s on trunk %q at %s", orElse(c.To.String(), "no number"), string(c.Trunk), spell(at))
	if c.Forced != AuthorityNone {
		s += ", forced to " + c.Forced.String() + " by a trusted test trunk"
	}
	if c.PSAP {
		s += ", emergency callback"
	}
	if c.Looped {
		s += ", looped back from the legacy side"
	}
	t.say("call", "%s", s)
}

func (t *trace) number(b Brief, known bool) {
	if t == nil {
		return
	}
	if !known {
		t.say("number", "not in the number table")
		return
	}
	n := b.Number()
	t.say("number", "found: routing_authority=%s porting_state=%s customer_assignment=%s revision=%d", n.RoutingAuthority,
		orElse(n.PortingState.String(), "-"), orElse(string(n.CustomerAssignment), "-"), n.Revision)
}

func (t *trace) stale(stale bool) {
	if t == nil {
		return
	}
	if stale {
		t.say("table", "too stale to be sure that the number has no record")
		return
	}
	t.say("table", "fresh")
}

func (t *trace) override(o *Override, kind OverrideKind, sure bool) {
	if t == nil {
		return
	}
	t.edge(o.From, o.Until)
	switch {
	case o.Kind == OverrideNone:
		t.say("override", "none")
	case !sure:
		t.say("override", "%s, but the override (%s) starts or ends too close to the call, given this edge's clock uncertainty", kind, o.span())
	case kind == OverrideNone:
		t.say("override", "%s is not active; it applies during %s", o.Kind, o.span())
	default:
		t.say("override", "%s by %s (%s) during %s", kind, o.Author, o.Reason, o.span())
	}
}

func (o *Override) span() string {
	return "[" + clock(o.From) + ", " + clock(o.Until) + ")"
}

func (t *trace) emergency(side RoutingAuthority) {
	if t != nil {
		t.say("emergency", "an emergency switch routes the number to %s", side)
	}
}

func (t *trace) standby() {
	if t != nil {
		t.say("standby", "this edge left the fleet and cannot reach any edge that is still in it, so it may have missed a cutover of this number")
	}
}

func (t *trace) psap() {
	if t != nil {
		t.say("psap", "the number is blocked, but emergency callbacks are exempt")
	}
}

func (t *trace) timeline(line *Timeline, at Interval, authority RoutingAuthority, sure bool) {
	if t == nil {
		return
	}
	if sure {
		t.say("timeline", "revision %d: %s; now %s", line.revision, line, authority)
		return
	}
	t.say("timeline", "revision %d: %s; the call is too close to a flip, given the clock uncertainty of %s", line.revision, line, at.Width()/2)
}

// String is the whole timeline: "legacy until 2026-03-01T10:00:00Z then speakops".
func (t *Timeline) String() string {
	var s strings.Builder
	s.WriteString(t.first.String())
	for _, turn := range t.turns {
		fmt.Fprintf(&s, " until %s then %s", clock(turn.At), turn.Authority)
	}
	return s.String()
}

func (t *trace) prepared(s Schedule, disputed bool) {
	if t == nil || !s.Open {
		return
	}
	line := "the number record applies"
	if s.Prepared != nil {
		t.edgesOf(s.Prepared)
		line = fmt.Sprintf("revision %d: %s", s.Prepared.revision, s.Prepared)
	}
	if disputed {
		t.say("prepared", "%s; that change is not yet confirmed on this edge and would route this call differently", line)
		return
	}
	t.say("prepared", "%s; that change is not yet confirmed on this edge but would not affect this call", line)
}

func (t *trace) record(holder RoutingAuthority, because Because) {
	if t != nil {
		t.say("record", "assigned to %s (%s)", holder, because)
	}
}

// chain tells how a row of waiting calls was judged; back says that calls for the
// number may come back to us.
func (t *trace) chain(c *Call, back bool) {
	if t == nil {
		return
	}
	verdict := "This is a loop: the network is routing the call back to this edge"
	switch {
	case c.Rang:
		verdict = "This is not a loop: a call to this number has rung on the legacy side since the first of these calls began"
	case !back:
		verdict = "This is not a loop: the network does not route this number to the edge yet"
	}
	t.say("loop_guard", "%d consecutive calls from this caller have not started ringing. %s", c.Depth, verdict)
}

func (t *trace) loop(b Brief) {
	if t == nil {
		return
	}
	n := b.Number()
	if n.CustomerAssignment == "" {
		t.say("loop_guard", "sending the call to legacy would loop again, and speakops cannot accept it because the number has no customer_assignment")
		return
	}
	t.say("loop_guard", "sending the call to legacy would loop again; routing to customer %s on speakops instead", n.CustomerAssignment)
}

func (t *trace) route(id RouteID, a RoutingAuthority, r *Route, why Because) {
	if t == nil {
		return
	}
	name := orElse(string(id), "default for "+a.String())
	if why != "" {
		t.say("route", "%s cannot be used: %s", name, why)
		return
	}
	t.say("route", "%s is %s", name, r.ID)
}

func (t *trace) destination(r *Route, d Destination, err error) {
	switch {
	case t == nil:
	case err != nil:
		t.say("destination", "%s_destination %s %s", r.Authority, orElse(string(d), "(none)"), err)
	case d != "":
		t.say("destination", "%s_destination %s is allowed on route %s", r.Authority, d, r.ID)
	}
}

func (t *trace) rescue(d *Decision, word Because) {
	if t == nil {
		return
	}
	if d.Rescue == nil {
		t.say("rescue", "%s is enabled, but the other side has no usable route", word)
		return
	}
	t.say("rescue", "%s if %s fails: %s", word, d.Route.ID, d.Rescue.ID)
}

func (t *trace) verdict(d *Decision) {
	if t != nil {
		t.say("decision", "%s", d.String())
	}
}

// String is the decision in one line, the form of stories and ladders.
func (d Decision) String() string {
	var s strings.Builder
	s.WriteString(d.Kind.String())
	switch d.Kind {
	case KindRoute:
		fmt.Fprintf(&s, " %s via=%s", d.Authority, cmp.Or(d.Route.names(d.Order), "-"))
		if to := d.Destination(); to != "" {
			fmt.Fprintf(&s, " destination=%s", to)
		}
	case KindRefuse:
		fmt.Fprintf(&s, " %s", d.Intent)
	case KindHold:
		fmt.Fprintf(&s, " until=%s", clock(d.Until))
	}
	fmt.Fprintf(&s, " because=%s", d.Because)
	if d.Rescue != nil {
		fmt.Fprintf(&s, " rescue=%s:%s", d.RescueBecause, d.Rescue.names(d.RescueOrder))
	}
	return s.String()
}

// names lists the gateways of an order, or names the builtin.
func (r *Route) names(o Order) string {
	if r == nil {
		return "-"
	}
	if r.Builtin != "" {
		return r.Builtin
	}
	names := make([]string, o.N)
	for i := range names {
		names[i] = string(r.Gateways[o.At[i]].ID)
	}
	return strings.Join(names, ",")
}

func spell(at Interval) string {
	return fmt.Sprintf("%s +-%s", clock(at.Mid()), at.Width()/2)
}

// clock is an instant in UTC, to the nanosecond where it matters.
func clock(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.999999999Z") }

func orElse(s, otherwise string) string {
	if s == "" {
		return otherwise
	}
	return s
}
