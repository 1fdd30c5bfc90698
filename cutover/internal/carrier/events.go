package carrier

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// mostEvents is more than any port has steps.
const mostEvents = 32

// Events are what an order has to be told, in this sequence, so that it stands as its
// carrier says; none when it does. was is the carrier's state at the time before, "" the
// first time. The error says what the order does not take; the events before it still hold.
func Events(p *Port, was State, o order.Order, now time.Time) ([]order.Event, error) {
	var all []order.Event
	for len(all) < mostEvents {
		c := comparison{p, was, &o, now}
		ev := c.next()
		if ev == nil {
			if p.State == Unknown {
				return all, p.Unrecognized()
			}
			return all, c.withheld()
		}
		next, _, err := o.Step(ev, now)
		if err != nil {
			return all, err
		}
		all, o = append(all, ev), next
	}
	return all, errors.New("cannot sync the order with the carrier's status")
}

// comparison is a carrier's order beside ours.
type comparison struct {
	p   *Port
	was State
	o   *order.Order
	now time.Time
}

// next is the one event that brings our order nearer to the carrier's, nil when none does.
func (c *comparison) next() order.Event {
	switch o := c.o; {
	case o.Kind != order.PortIn || over(o.PortingState):
		return nil
	case o.PortingState == routing.NoPort:
		return order.Advanced{To: routing.Draft}
	case c.p.State == Unknown:
		if o.FOC == nil {
			return nil
		}
		return c.activation() // an active number is a fact, whatever the status means
	case c.p.State == Cancelling || c.p.State == Cancelled:
		return c.cancellation()
	case o.Cancel != nil || o.PortingState == routing.CancelPending:
		if c.was == Cancelling {
			return order.CancelWithdrawn{}
		}
		return nil // people here cancel it, and the carrier has not followed yet
	}
	for _, step := range []func() order.Event{c.letter, c.submission, c.account, c.date, c.raised, c.lifted, c.release, c.activation} {
		if ev := step(); ev != nil {
			return ev
		}
	}
	return nil
}

// over says that a carrier's word changes nothing any more.
func over(st routing.PortingState) bool {
	switch st {
	case routing.Ported, routing.CPRActive, routing.Settled, routing.Cancelled,
		routing.SnapbackPending, routing.SnappedBack, routing.ROCReversed, routing.PortOutPending, routing.PortedOut:
		return true
	}
	return false
}

// begun says that numbers are with the new carrier already. What it holds against the others
// stops nothing then: without the cutover, calls for the active ones stay on the old side.
func (c *comparison) begun() bool {
	return c.o.FOC != nil && (!c.o.Activated.IsZero() || slices.ContainsFunc(c.p.Activated(), c.o.Numbers.Has))
}

// withheld is what the carrier holds against the port and the order is not told.
func (c *comparison) withheld() error {
	all := c.exceptions()
	if len(all) == 0 || over(c.o.PortingState) || !c.begun() {
		return nil
	}
	var reasons []string
	for _, e := range all {
		reasons = append(reasons, e.Reason)
	}
	return fmt.Errorf("%s; the cutover continues because other numbers are already active", strings.Join(reasons, "; "))
}

// says is the carrier's status as the reason of something.
func (c *comparison) says() string {
	if c.p.reason != "" {
		return c.by() + "the order is " + c.p.Status + ": " + c.p.reason
	}
	return c.by() + "the order is " + c.p.Status
}

// by begins every reason that came from this carrier. What people have written themselves
// is theirs to take back.
func (c *comparison) by() string { return c.p.Carrier + ": " }

func (c *comparison) cancellation() order.Event {
	switch o := c.o; {
	case o.Cancel == nil && o.PortingState != routing.CancelPending:
		return order.CancelAsked{By: c.p.Carrier, Reason: c.says()}
	case o.PortingState == routing.CancelPending && c.p.State == Cancelled:
		return order.CancelConfirmed{}
	}
	return nil // an armed cutover is cancelled first
}

// sent says that the losing provider has had the order.
func (c *comparison) sent() bool {
	return slices.Contains([]State{Submitted, Exception, Confirmed, Ported}, c.p.State)
}

// letter brings the letter of authorisation. An order that was submitted has one, whether
// the carrier names it or not; it is as old as the order at most.
func (c *comparison) letter() order.Event {
	version := c.by()[:len(c.by())-1] + c.p.Letter
	if len(version) > 64 {
		version = version[:64]
	}
	old := c.o.LOA
	switch {
	case c.p.Letter == "" && !c.sent(), old != nil && !strings.HasPrefix(old.Version, c.p.Carrier+":"), old != nil && old.Version == version:
		return nil
	case old != nil && c.p.Letter == "":
		return nil
	}
	signed := c.p.Created
	if signed.IsZero() || signed.After(c.now) {
		signed = c.now
	}
	return order.LOASigned{LOA: order.LOA{Version: version, Signed: signed.UTC().Truncate(time.Second)}}
}

// submission takes the order to the losing provider: for the first time, or again after
// what it had refused was corrected.
func (c *comparison) submission() order.Event {
	var to routing.PortingState
	switch st := c.o.PortingState; {
	case st == routing.Draft && c.o.NumberType == routing.TollFree:
		to = routing.LOAReady
	case st == routing.Draft:
		to = routing.Validating
	case st == routing.LOAReady:
		to = routing.ROCSubmitted
	case st == routing.Validating:
		to = routing.Submitted
	case !c.refusedBefore():
		return nil
	case st == routing.ROCDeclined:
		to = routing.ROCSubmitted
	case st == routing.Rejected:
		to = routing.Submitted
	default:
		return nil // an armed cutover is cancelled first
	}
	switch {
	case !c.sent() && (c.p.State != Checking || to != routing.Validating):
		return nil
	case to == routing.LOAReady && c.o.LOA == nil:
		return nil
	case to == routing.Submitted && c.o.Validation.State == order.Failed:
		return order.AccountChecked{State: order.Pending}
	}
	return order.Advanced{To: to}
}

// refusedBefore says that this carrier had told of a rejection, and does not any more.
func (c *comparison) refusedBefore() bool {
	return c.p.State != Exception && slices.ContainsFunc(c.o.Exceptions, func(e order.Exception) bool {
		return e.Kind == order.Rejection && strings.HasPrefix(e.Reason, c.by())
	})
}

// account is the losing provider's check of name, address, account number and PIN.
func (c *comparison) account() order.Event {
	is := order.AccountChecked{State: order.Pending}
	was := &c.o.Validation
	i := slices.IndexFunc(c.p.Faults, func(f Fault) bool { return f.Account })
	switch {
	case i >= 0 && c.begun():
		return nil
	case i >= 0:
		is = order.AccountChecked{State: order.Failed, Detail: c.mismatches()}
	case c.p.State == Confirmed || c.p.State == Ported:
		is.State = order.Validated
	case c.p.State == Draft && (was.State != order.Failed || !strings.HasPrefix(was.Detail, c.by())), was.State == order.Validated:
		return nil
	}
	if was.State == is.State && (i < 0 || sameReason(was.Detail, is.Detail)) {
		return nil
	}
	return is
}

// mismatches lists the faults that fail account validation.
func (c *comparison) mismatches() string {
	var all []string
	for i := range c.p.Faults {
		if f := &c.p.Faults[i]; f.Account {
			all = append(all, f.String())
		}
	}
	return cleanTo(c.by()+strings.Join(all, ", "), maxReason)
}

// date brings the firm order commitment. Its version is what it says, so that nothing else
// that changes about the carrier's order disarms a cutover.
func (c *comparison) date() order.Event {
	due, until, old := c.p.Due, c.p.Until, c.o.FOC
	switch {
	case c.p.State != Confirmed && c.p.State != Ported, c.o.PortingState.ComesToUs(), c.o.Live != nil && c.begun():
		return nil
	case due.IsZero() && c.p.State == Ported && old == nil: // it was done before anybody here knew of a date
		due, until = wallAt(c.now, time.UTC), order.Wall{}
	case due.IsZero(), old != nil && old.Due.Same(due) && old.Until.Same(until):
		return nil
	}
	return order.FOCReceived{FOC: order.FOC{Version: version(due, until), Due: due, Until: until}}
}

func version(due, until order.Wall) string {
	v := due.UTC.UTC().Format(time.RFC3339)
	if !until.IsZero() {
		v += "/" + until.UTC.UTC().Format(time.RFC3339)
	}
	return v
}

// maxReason is what an order takes as the reason of an exception, in bytes.
const maxReason = 1000

// exceptions are what the carrier holds against the port now, at most one of each kind.
func (c *comparison) exceptions() []order.Exception {
	var all []order.Exception
	add := func(kind order.ExceptionKind, text string) {
		if st := c.o.PortingState; kind == order.Rejection && (st == routing.Released || st == routing.CPRScheduled) {
			kind = order.JeopardyOf // what is released is no longer the other side's to reject
		}
		i := slices.IndexFunc(all, func(e order.Exception) bool { return e.Kind == kind })
		if i < 0 {
			all = append(all, order.Exception{Kind: kind, Side: order.Losing, Reason: c.by() + text})
		} else if len(all[i].Reason)+len(text)+2 <= maxReason {
			all[i].Reason += ", " + text
		}
	}
	for i := range c.p.Faults {
		if f := &c.p.Faults[i]; f.Kind != "" {
			add(f.Kind, f.String())
		}
	}
	if c.p.State == Exception && len(all) == 0 {
		add(order.Rejection, "the order is "+c.p.Status+"; ask the carrier's porting team what to correct")
	}
	if c.was == Confirmed && (c.p.State == Submitted || c.p.State == Checking) && c.o.FOC != nil {
		add(order.JeopardyOf, "the order is "+c.p.Status+" again, so its FOC date is no longer valid")
	}
	return all
}

func (c *comparison) raised() order.Event {
	if c.begun() {
		return nil
	}
	for _, e := range c.exceptions() {
		open := func(was order.Exception) bool {
			peoples := e.Kind != order.Rejection && !strings.HasPrefix(was.Reason, c.by()) // theirs to lift, so it stays theirs
			return was.Kind == e.Kind && (sameReason(was.Reason, e.Reason) || peoples)
		}
		if !slices.ContainsFunc(c.o.Exceptions, open) {
			return order.ExceptionRaised{Exception: e}
		}
	}
	return nil
}

// lifted takes back what the carrier had against the port. After a date that no longer
// counts, only another one lifts jeopardy.
func (c *comparison) lifted() order.Event {
	now := c.exceptions()
	for _, e := range c.o.Exceptions {
		again := slices.ContainsFunc(now, func(x order.Exception) bool { return x.Kind == e.Kind })
		dated := c.p.State == Confirmed || c.p.State == Ported || c.o.FOC == nil
		if e.Kind == order.Rejection || again || !dated || !strings.HasPrefix(e.Reason, c.by()) {
			continue
		}
		return order.ExceptionCleared{Kind: e.Kind, Side: order.Losing, Reason: c.says()}
	}
	return nil
}

// release is the way of a toll-free number from its commitment to where a cutover is armed.
func (c *comparison) release() order.Event {
	switch st := c.o.PortingState; {
	case c.o.FOC == nil || c.p.State != Confirmed && c.p.State != Ported:
	case st == routing.ROCSubmitted:
		return order.Advanced{To: routing.Released}
	case st == routing.Released:
		return order.Advanced{To: routing.CPRScheduled}
	}
	return nil
}

// activation tells of numbers that are with the new carrier, each once.
func (c *comparison) activation() order.Event {
	var fresh order.Numbers
	active := c.p.Activated()
	for _, n := range active {
		if c.o.Numbers.Has(n) && (c.o.Activated.IsZero() || c.o.Waiting.Has(n)) {
			fresh = append(fresh, n)
		}
	}
	switch {
	case len(fresh) == 0:
		return nil
	case len(fresh) == len(c.o.Numbers):
		return order.ActivationSeen{}
	}
	return order.ActivationSeen{Numbers: fresh}
}
