package change

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// proposed is a request on its way to the fleet, or a revision that waits for acknowledgements.
type proposed struct {
	orders.Request
	turns []routing.Turn
}

// course is one cutover between its people, its order and the fleet. The rules are those of
// the reconciler and of package order; the fleet is a list of revisions.
type course struct {
	told     []string
	mode     order.Mode
	order    order.Order
	asked    []orders.Request // in the order's document
	waiting  []proposed       // written down, and not proposed yet
	pending  *proposed
	live     bool           // in the schedule
	turns    []routing.Turn // committed
	passed   []cutover.RevisionID
	aborted  []cutover.RevisionID
	lost     []cutover.RevisionID // never proposed, and too old to be
	now      time.Time
	revision int
}

var courseBegins = time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)

func (c *course) plan() order.Plan {
	p := order.Plan{ID: "c-1", Order: "o-1", Purpose: order.Arrive, Mode: c.mode, FOC: "1"}
	if c.mode == order.Scheduled {
		p.At.UTC = courseBegins.Add(time.Hour)
	}
	return p
}

func (c *course) state() *State {
	d := &State{}
	d.OrderDoc.Value = orders.OrderData{Order: c.order, Requests: c.asked}
	d.PlanDoc.Value.Plan = c.plan()
	rev := &cutover.Revision{ID: c.passed[len(c.passed)-1]}
	if c.live {
		rev.Schedule = []cutover.Cutover{{ID: "c-1", First: routing.Legacy, Turns: c.turns}}
	}
	d.Status = ledger.Status{StoreSeen: cutover.StoreSeen{Committed: rev, Aborted: c.aborted, Recovered: true}, Passed: c.passed, Now: c.now}
	if c.pending != nil {
		d.Status.Pending = &cutover.Revision{ID: c.pending.Revision, Schedule: []cutover.Cutover{{ID: "c-1", First: routing.Legacy, Turns: c.pending.turns}}}
	}
	return d
}

func (c *course) behind(at time.Time) bool { return at.Before(c.now) }

// asks writes a request down, as Service.Register does.
func (c *course) asks(a order.Action) orders.Request {
	c.revision++
	q := orders.Request{Cutover: "c-1", Action: a, Revision: cutover.RevisionID(fmt.Sprintf("r-%d", c.revision)), Who: "anna", At: c.now}
	c.asked = append(slices.Clone(c.asked), q)
	c.waiting = append(slices.Clone(c.waiting), proposed{Request: q})
	return q
}

// proposes hands the oldest request to the fleet. One that changes nothing, or cannot be, is
// answered at once.
func (c *course) proposes() {
	next := c.waiting[0]
	c.waiting = c.waiting[1:]
	past := c.turns[:0:0]
	for _, t := range c.turns {
		if c.behind(t.At) {
			past = append(past, t)
		}
	}
	holder := routing.Legacy
	if len(past) > 0 {
		holder = past[len(past)-1].Authority
	}
	to, plan := routing.SpeakOps, c.plan()
	if next.Action == order.RollbackAction {
		to = routing.Legacy
	}
	switch next.turns = past; {
	case next.Action != order.ArmAction && !c.live, next.Action == order.ArmAction && len(past) < len(c.turns):
		c.lost = append(slices.Clone(c.lost), next.Revision)
		return
	case next.Action == order.ArmAction:
		next.turns = append(next.turns, plan.Turns()...)
		if n := len(next.turns); n > len(past) && c.behind(next.turns[n-1].At) {
			c.lost = append(slices.Clone(c.lost), next.Revision)
			return
		}
	case next.Action == Cancel && len(past) == len(c.turns):
		return // there is no step to take back
	case next.Action != Cancel && holder == to:
		c.lost = append(slices.Clone(c.lost), next.Revision)
		return
	case next.Action != Cancel:
		next.turns = append(next.turns, routing.Turn{At: c.now.Add(time.Second), Authority: to})
	}
	c.pending = &next
}

// decides is the fleet's answer.
func (c *course) decides(accepts bool) {
	if accepts {
		c.live, c.turns, c.passed = true, c.pending.turns, append(slices.Clone(c.passed), c.pending.Revision)
	} else {
		c.aborted = append(slices.Clone(c.aborted), c.pending.Revision)
	}
	c.pending = nil
}

// decided is Service.decide without heartbeats: what is committed is in every journal.
func (c *course) decided(q orders.Request) (Decision, string, error) {
	d := c.state()
	switch {
	case c.pending != nil && c.pending.Revision == q.Revision:
		return Undecided, "", nil
	case slices.Contains(c.aborted, q.Revision):
		return Failed, "aborted", nil
	case q.Action == Cancel && d.staysPut() && !d.HasPending():
		return Accepted, "", nil
	case slices.Contains(c.passed, q.Revision):
		return Accepted, "", nil
	case slices.Contains(c.lost, q.Revision):
		return Failed, "never proposed", nil
	}
	return Undecided, "", nil
}

// reconciles writes outcomes until there is none, as Service.Reconcile does.
func (c *course) reconciles(t *testing.T) {
	t.Helper()
	for range 100 {
		o, _ := c.state().outcome(c.decided, c.behind)
		if o == nil {
			return
		}
		if o.cancelFirst {
			if c.pending != nil {
				return // it waits for its turn
			}
			c.turns = slices.DeleteFunc(slices.Clone(c.turns), func(t routing.Turn) bool { return !c.behind(t.At) })
		}
		c.asked = slices.DeleteFunc(slices.Clone(c.asked), func(q orders.Request) bool { return q.Revision == o.closes })
		if o.Event == nil {
			continue
		}
		next, effects, err := c.order.Step(o.Event, c.now)
		if err != nil {
			t.Fatalf("%s: %v", strings.Join(c.told, ", "), err)
		}
		c.order = next
		if _, gone := o.Event.(order.CutoverCancelled); gone && next.Live == nil && len(c.turns) == 0 && c.pending == nil {
			c.live = false // Service.drop
		}
		if cancelReason(effects) != "" {
			c.cancels()
		}
	}
	t.Fatalf("%s: the reconciler does not come to an end", strings.Join(c.told, ", "))
}

// cancels is Service.requestCancel.
func (c *course) cancels() {
	d := c.state()
	live := d.Live()
	if live == nil {
		return
	}
	if c.pending != nil && c.pending.Revision == live.Revision {
		c.decides(false)
	}
	open := slices.ContainsFunc(d.requests(), func(q orders.Request) bool { return q.Revision == live.Revision })
	if slices.Contains(c.aborted, live.Revision) || open && !slices.Contains(c.passed, live.Revision) {
		return
	}
	c.asks(Cancel)
}

// hears takes what the world says to the order; false when it refuses that.
func (c *course) hears(ev order.Event) bool {
	next, effects, err := c.order.Step(ev, c.now)
	if err != nil {
		return false
	}
	if c.order = next; cancelReason(effects) != "" {
		c.cancels()
	}
	return true
}

func (c *course) phase() order.Phase {
	if c.order.Live == nil {
		return Planned
	}
	return c.order.Live.Phase
}

// courseSteps are what may come next; each says whether it could.
var courseSteps = []struct {
	name string
	do   func(t *testing.T, c *course) bool
}{
	{"arm", func(t *testing.T, c *course) bool {
		if c.reconciles(t); c.phase() != Planned && c.phase() != order.RolledBack || c.order.MayArm("c-1", order.Arrive, "1") != nil {
			return false
		}
		return c.hears(order.ArmStarted{Cutover: "c-1", Revision: c.asks(order.ArmAction).Revision, Purpose: order.Arrive, FOC: "1"})
	}},
	{"cancel", func(t *testing.T, c *course) bool {
		if c.reconciles(t); c.phase() != order.Armed && c.phase() != order.Cancelling {
			return false
		}
		c.asks(Cancel)
		return true
	}},
	{"flip", func(t *testing.T, c *course) bool {
		if c.reconciles(t); c.phase() != order.Armed {
			return false
		}
		c.asks(Flip)
		return true
	}},
	{"rollback", func(t *testing.T, c *course) bool {
		if c.reconciles(t); c.phase() != order.Flipped || len(c.turns) > 2 {
			return false
		}
		c.asks(order.RollbackAction)
		return true
	}},
	{"it is proposed", func(_ *testing.T, c *course) bool {
		if len(c.waiting) == 0 || c.pending != nil {
			return false
		}
		c.proposes()
		return true
	}},
	{"the edge crashes before it proposes", func(_ *testing.T, c *course) bool {
		if len(c.waiting) == 0 {
			return false
		}
		c.lost, c.waiting = append(slices.Clone(c.lost), c.waiting[0].Revision), c.waiting[1:]
		return true
	}},
	{"the fleet accepts", func(_ *testing.T, c *course) bool {
		if c.pending == nil {
			return false
		}
		c.decides(true)
		return true
	}},
	{"the fleet refuses", func(_ *testing.T, c *course) bool {
		if c.pending == nil {
			return false
		}
		c.decides(false)
		return true
	}},
	{"the instant passes", func(_ *testing.T, c *course) bool {
		if len(c.turns) == 0 || c.behind(c.turns[len(c.turns)-1].At) || c.pending != nil {
			return false
		}
		c.now = c.turns[len(c.turns)-1].At.Add(time.Second)
		return true
	}},
	{"the sweeper looks", func(t *testing.T, c *course) bool { c.reconciles(t); return true }},
	{"jeopardy", func(_ *testing.T, c *course) bool {
		return c.hears(order.ExceptionRaised{Exception: order.Exception{Kind: "jeopardy", Side: "losing", Reason: "late"}})
	}},
	{"the port is to be cancelled", func(_ *testing.T, c *course) bool { return c.hears(order.CancelAsked{By: "anna", Reason: "a test"}) }},
}

// is names the state of a course, for the steps that lead to the same one.
func (c *course) is() string {
	var b strings.Builder
	fmt.Fprint(&b, c.phase(), c.order.PortingState, len(c.order.Exceptions), c.order.Cancel != nil, c.live)
	for _, t := range c.turns {
		fmt.Fprint(&b, t.Authority, c.behind(t.At))
	}
	for _, q := range c.asked {
		fate, _, _ := c.decided(q)
		fmt.Fprint(&b, q.Action, fate, c.order.Live != nil && c.order.Live.Revision == q.Revision)
	}
	for _, w := range c.waiting {
		fmt.Fprint(&b, " ", w.Action)
	}
	if c.pending != nil {
		fmt.Fprint(&b, " pending ", c.pending.Action, len(c.pending.turns))
	}
	return b.String()
}

// People ask, edges crash, the fleet accepts or refuses, instants pass and carriers raise
// exceptions, in any order. The reconciler never writes what the order refuses, and when
// nothing more happens every request is answered and order and timeline agree.
func TestEveryOrderOfRequestsEnds(t *testing.T) {
	for _, mode := range []order.Mode{order.Manual, order.Scheduled} {
		begin := course{mode: mode, now: courseBegins, order: storyOrder(), passed: []cutover.RevisionID{"r-0"}}
		seen := map[string]bool{begin.is(): true}
		for queue := []course{begin}; len(queue) > 0 && !t.Failed(); queue = queue[1:] {
			queue[0].ends(t)
			for _, step := range courseSteps {
				next := queue[0]
				next.told = append(slices.Clone(next.told), step.name)
				if !step.do(t, &next) || len(next.asked) > 3 || len(next.turns) > 3 || seen[next.is()] {
					continue
				}
				seen[next.is()] = true
				queue = append(queue, next)
			}
		}
		if t.Logf("%s: %d states", mode, len(seen)); len(seen) < 200 {
			t.Errorf("%s: only %d states were reached", mode, len(seen))
		}
	}
}

// ends lets the fleet accept what is open and the sweeper look until nothing changes.
func (c course) ends(t *testing.T) {
	t.Helper()
	for range 20 {
		for c.pending != nil || len(c.waiting) > 0 {
			if c.pending == nil {
				c.proposes()
			} else {
				c.decides(true)
			}
		}
		if c.reconciles(t); c.phase() == order.Cancelling && len(c.waiting) == 0 {
			c.cancels() // as Sweeper.reconcile does
			c.reconciles(t)
		}
		for _, q := range c.asked { // what is left by now is too old to be proposed
			if fate, _, _ := c.decided(q); fate == Undecided && len(c.waiting) == 0 {
				c.lost = append(slices.Clone(c.lost), q.Revision)
			}
		}
	}
	ahead := len(c.turns) > 0 && !c.behind(c.turns[len(c.turns)-1].At)
	wrong := ""
	switch phase := c.phase(); {
	case len(c.asked) > 0:
		wrong = fmt.Sprintf("nobody answers %+v", c.asked)
	case phase == order.Arming || phase == order.Cancelling:
		wrong = "it is " + string(phase) + " for ever"
	case phase == Planned && ahead:
		wrong = "the order has no cutover, and its numbers flip"
	case phase == order.Armed && !c.live:
		wrong = "the order is armed, and no edge knows of it"
	case ahead && phase == order.Armed && (len(c.order.Exceptions) > 0 || c.order.Cancel != nil):
		wrong = "the numbers flip in spite of an exception"
	}
	if wrong != "" {
		t.Errorf("%s: %s (%s)", strings.Join(c.told, ", "), wrong, c.is())
	}
}
