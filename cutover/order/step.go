package order

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
)

// Step takes one event at an instant of store time. Facts are taken down at
// once; the porting state follows them as soon as it may: while edges may still
// be going to flip, nothing that suspends a flip is written, and the effects ask
// for the cancelling revision instead. The error is a *Refused, and nothing has
// changed then.
func (o Order) Step(ev Event, now time.Time) (Order, []Effect, error) {
	s := &stepping{o: o, now: now, path: []routing.PortingState{o.PortingState}}
	s.o.Exceptions = slices.Clone(o.Exceptions)
	if o.Live != nil {
		live := *o.Live
		s.o.Live = &live
	}
	reason := s.take(ev)
	if reason == "" {
		s.follow()
		reason = s.stuck
	}
	if reason != "" {
		return o, nil, &Refused{o.ID, EventName(ev), reason}
	}
	if len(s.path) > 1 {
		s.effects = append(s.effects, SetState{Path: s.path})
	}
	return s.o, append(s.effects, s.words...), nil
}

// stepping is one Step on its way.
type stepping struct {
	o       Order
	now     time.Time
	path    []routing.PortingState
	effects []Effect
	words   []Effect // told last
	stuck   string
}

func (s *stepping) take(ev Event) string {
	if s.o.Kind == Switch {
		return s.fleet(ev) // it is no port, so no carrier has a say
	}
	switch ev := ev.(type) {
	case Advanced:
		return s.advance(ev.To)
	case AccountChecked:
		return s.account(ev)
	case LOASigned:
		return s.loa(ev.LOA)
	case FOCReceived:
		return s.foc(ev.FOC)
	case ExceptionRaised:
		return s.raise(ev.Exception)
	case ExceptionCleared:
		return s.lift(ev)
	case CancelAsked:
		return s.cancel(ev)
	case CancelWithdrawn:
		return s.withdraw()
	case CancelConfirmed:
		return s.cancelled()
	case ActivationSeen:
		return s.activation(ev.Numbers)
	case SnapbackAsked:
		return s.snapback(ev)
	case ServiceChanged:
		return s.service(ev)
	}
	return s.fleet(ev)
}

// move takes one legal step of the porting state.
func (s *stepping) move(to routing.PortingState) string {
	m := routing.Move{NumberType: s.o.NumberType, From: s.o.PortingState, To: to, FOC: s.version(), Previous: s.o.Previous}
	if err := m.Check(); err != nil {
		return err.Error()
	}
	if m.From == routing.CancelPending {
		s.o.Previous = routing.NoPort
	}
	s.o.PortingState = to
	s.path = append(s.path, to)
	return ""
}

// must is a move this package knows to be legal; a refusal would be its own
// fault, and comes out as the refusal of the event.
func (s *stepping) must(to routing.PortingState) {
	if reason := s.move(to); reason != "" {
		s.stuck = reason
	}
}

// version is the commitment the armed state rests on.
func (s *stepping) version() string {
	switch {
	case s.o.Live != nil:
		return s.o.Live.FOC
	case s.o.FOC != nil:
		return s.o.FOC.Version
	}
	return ""
}

func (s *stepping) tell(what, text string, args ...any) {
	s.words = append(s.words, Tell{what, fmt.Sprintf(text, args...)})
}

func (s *stepping) page(what, text string, args ...any) {
	s.words = append(s.words, Page{what, fmt.Sprintf(text, args...)})
}

// elsewhere names the event that a state rests on, where it has one of its own.
var elsewhere = map[routing.PortingState]string{
	routing.FOCConfirmed:    "record the FOC date with cutoverctl orders foc, or clear the exception with cutoverctl orders clear ORDER KIND --reason TEXT",
	routing.Armed:           "arm the cutover with cutoverctl arm",
	routing.Activating:      "the state changes automatically when the cutover flips",
	routing.CPRActive:       "the state changes automatically when the cutover flips",
	routing.PartiallyActive: "record the active numbers with cutoverctl orders activated",
	routing.Ported:          "use cutoverctl orders activated",
	routing.Rejected:        "use cutoverctl orders reject ORDER --reason TEXT",
	routing.ROCDeclined:     "use cutoverctl orders reject ORDER --reason TEXT",
	routing.Jeopardy:        "use cutoverctl orders jeopardy ORDER --reason TEXT",
	routing.Conflict:        "use cutoverctl orders conflict ORDER --reason TEXT",
	routing.CancelPending:   "use cutoverctl orders cancel ORDER --reason TEXT",
	routing.Cancelled:       "use cutoverctl orders cancelled",
	routing.SnapbackPending: "use cutoverctl orders snapback ORDER --reason TEXT",
}

// unsaid are the states that a new order passes on its way to being submitted.
var unsaid = map[routing.PortingState][]routing.PortingState{
	routing.Submitted:    {routing.Draft, routing.Validating},
	routing.ROCSubmitted: {routing.Draft, routing.LOAReady},
}

func (s *stepping) advance(to routing.PortingState) string {
	o := &s.o
	switch {
	case elsewhere[to] != "":
		return fmt.Sprintf("the \"%s\" state cannot be set directly; %s", to, elsewhere[to])
	case o.alreadyPassed(to):
		return ""
	case o.Live.flips() && to != routing.PortedOut:
		return fmt.Sprintf("cutover %s is %s; cancel it first. Recording a rejection, jeopardy or conflict also cancels it", o.Live.Cutover, o.Live.Phase)
	case to == routing.Settled && o.Live != nil, to == routing.SnappedBack && o.Live != nil && o.Live.Phase != RolledBack:
		return fmt.Sprintf("the \"%s\" state is set automatically by cutover %s, which is still %s", to, o.Live.Cutover, o.Live.Phase)
	case to == routing.Settled && o.PortingState == routing.Ported && o.emergencyOpen():
		return o.noEmergency()
	case to == routing.Draft && o.Kind == PortOut:
		return "a port-out cannot be restarted; to bring the numbers back, create a port_in order"
	case to == routing.PortOutPending && o.Kind != PortOut:
		return "this order is a port-in; to port numbers out, create a port_out order"
	}
	paper := to == routing.Submitted || to == routing.LOAReady || to == routing.ROCSubmitted
	failed := to == routing.Submitted && o.Validation.State == Failed // most carriers validate after the submission; arming waits for it
	if reason := o.lacks(
		prerequisite{paper && o.LOA == nil, "a signed LOA", "loa %s"},
		prerequisite{failed, "corrected account details (the last validation failed)", "account %s pending"},
	); reason != "" {
		return reason
	}
	// The first submission of an order that was planned with its FOC does not ask for a new one.
	confirmed := o.Confirmed()
	for _, before := range unsaid[to] { // carriers and people seldom say these
		if o.Kind == PortIn && (o.PortingState == routing.NoPort || o.PortingState == routing.Draft) && o.PortingState != before {
			s.must(before)
		}
	}
	if reason := s.move(to); reason != "" {
		return reason
	}
	switch to {
	case routing.Submitted, routing.ROCSubmitted: // a supplement answers a rejection, and asks for a new commitment
		s.drop(Rejection)
		if !confirmed {
			o.FOC = nil
		}
	case routing.Draft: // another try; what the last one was promised means nothing
		o.FOC, o.Exceptions, o.Activated, o.Waiting, o.Validation = nil, nil, time.Time{}, nil, Validation{}
	}
	s.tell("order."+to.String(), "order %s is %s", o.ID, to)
	if confirmed && to == routing.Submitted {
		s.must(routing.FOCConfirmed)
	}
	return ""
}

func (s *stepping) drop(k ExceptionKind) {
	s.o.Exceptions = slices.DeleteFunc(s.o.Exceptions, func(e Exception) bool { return e.Kind == k })
}

func (s *stepping) account(ev AccountChecked) string {
	r := newReport()
	word(r, "state", ev.State)
	texts(r, "detail", ev.Detail)
	if err := r.err(); err != nil {
		return err.Error()
	}
	s.o.Validation = Validation{ev.State, s.now.UTC(), ev.Detail}
	s.tell("order.account_"+string(ev.State), "order %s: account validation is %s", s.o.ID, strings.TrimSpace(string(ev.State)+" "+ev.Detail))
	return ""
}

// signedOn is the default version of an LOA: the date or time of its signature.
func (l *LOA) signedOn() string {
	if l.Signed.IsZero() {
		return ""
	}
	return strings.TrimSuffix(l.Signed.UTC().Format(time.RFC3339), "T00:00:00Z")
}

func (s *stepping) loa(l LOA) string {
	if l.Version == "" {
		l.Version = l.signedOn()
	}
	r := newReport()
	l.check(r)
	switch old := s.o.LOA; {
	case !r.none():
		return r.err().Error()
	case l.Signed.After(s.now):
		return fmt.Sprintf("the signature date %s is in the future", l.Signed.UTC().Format(time.RFC3339))
	case old != nil && old.Version == l.Version && *old != l:
		return fmt.Sprintf("a different LOA with version %s is already on file; give the new one its own --version", l.Version)
	}
	s.o.LOA = &l
	return ""
}

// takesFOC are the states in which a commitment means something.
func takesFOC(st routing.PortingState) bool {
	switch st {
	case routing.Submitted, routing.FOCConfirmed, routing.Armed, routing.Jeopardy, routing.Conflict,
		routing.ROCSubmitted, routing.Released, routing.CPRScheduled, routing.PortOutPending:
		return true
	}
	return false
}

func (s *stepping) foc(f FOC) string {
	old := s.o.FOC
	if f.Version == "" {
		f.Version = f.times()
		if old != nil && old.Due.Same(f.Due) && old.Until.Same(f.Until) {
			f.Version = old.Version // the same date under no name is the same commitment
		}
	}
	r := newReport()
	f.check(r)
	switch {
	case !r.none():
		return r.err().Error()
	case f.Due.UTC.IsZero() || !f.Until.IsZero() && f.Until.UTC.IsZero():
		return "cannot convert the FOC time to UTC; include a time zone"
	case !takesFOC(s.o.PortingState):
		return fmt.Sprintf("the order is in state %s, and only a submitted order can have an FOC date (see cutoverctl orders submit)", orNone(s.o.PortingState))
	case old != nil && old.Version == f.Version && old.Due.Same(f.Due) && old.Until.Same(f.Until):
		return "" // the provider said it twice
	case old != nil && old.Version == f.Version:
		return fmt.Sprintf("FOC version %s is already recorded for %s; give the new FOC its own --version", f.Version, old.Due)
	}
	if f.Received.IsZero() {
		f.Received = s.now.UTC()
	}
	s.o.FOC = &f
	if s.o.PortingState == routing.Submitted {
		s.must(routing.FOCConfirmed)
	}
	s.tell("order.foc", "order %s: FOC %s received for %s", s.o.ID, f.Version, f.Due)
	return ""
}

// activation is the world's word; the porting state follows once the numbers
// have flipped, and not before.
func (s *stepping) activation(numbers Numbers) string {
	o := &s.o
	switch {
	case o.Kind != PortIn:
		return "this order is a port-out; to mark it complete, use cutoverctl orders advance ORDER ported_out"
	case o.PortingState == routing.Ported || o.PortingState == routing.Settled || o.PortingState == routing.CPRActive:
		return "" // said twice
	case !takesFOC(o.PortingState) && !o.PortingState.ComesToUs() || o.PortingState == routing.SnapbackPending:
		return fmt.Sprintf("numbers cannot be activated while the order is in state %s", orNone(o.PortingState))
	}
	for _, n := range numbers {
		if !o.Numbers.Has(n) {
			return fmt.Sprintf("%s is not in this order", n)
		}
	}
	waiting := o.Waiting
	if o.Activated.IsZero() {
		waiting, o.Activated = o.Numbers, s.now.UTC()
	}
	switch sorted := Sorted(numbers); len(numbers) {
	case 0:
		o.Waiting = nil
	default:
		var left Numbers
		for _, n := range waiting {
			if !sorted.Has(n) {
				left = append(left, n)
			}
		}
		o.Waiting = left
	}
	if !o.PortingState.ComesToUs() {
		s.page("order.activated_early", "order %s: %d of %d numbers are already active, but the cutover has not flipped; flip it now",
			o.ID, len(o.Numbers)-len(o.Waiting), len(o.Numbers))
	}
	return ""
}

func (s *stepping) snapback(ev SnapbackAsked) string {
	to := routing.SnapbackPending
	if s.o.NumberType == routing.TollFree {
		to = routing.ROCReversed
	}
	request := Request{By: ev.By, Reason: ev.Reason}
	r := newReport()
	request.check(r)
	switch {
	case !r.none():
		return r.err().Error()
	case s.o.Kind != PortIn:
		return "this order is a port-out; to bring the numbers back, create a port_in order"
	case !s.o.PortingState.ComesToUs():
		return "no numbers have been activated; to stop the port, use cutoverctl orders cancel ORDER --reason TEXT"
	}
	if reason := s.move(to); reason != "" {
		return reason
	}
	s.page("order.snapback", "order %s is snapping back to %s: %s (%s)", s.o.ID, s.o.LosingProvider, ev.Reason, ev.By)
	return ""
}

func orNone(st routing.PortingState) string {
	if st == routing.NoPort {
		return "(none)"
	}
	return st.String()
}

// Sorted is a list in the order this package wants, each number once.
func Sorted(l Numbers) Numbers {
	l = slices.Clone(l)
	slices.Sort(l)
	return slices.Compact(l)
}

func list[T ~string](words []T) string {
	s := make([]string, len(words))
	for i, w := range words {
		s[i] = string(w)
	}
	return strings.Join(s, ", ")
}
