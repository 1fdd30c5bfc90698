package change

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// story is one ported number: its order, its timeline and its record, after some steps.
// The decisions are those of the reconciler and the finalizer; the store is left out.
type story struct {
	told     []string
	order    order.Order
	turns    []routing.Turn // committed
	ended    bool           // the timeline is dropped
	record   routing.RoutingAuthority
	folded   Settlement
	late     *Settlement // what a finalizer was about to write when its edge was halted
	now      time.Time
	revision int
}

// storyBegins is a number whose cutover is armed.
func storyBegins(t *testing.T) story {
	s := story{record: routing.Legacy, now: time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC), order: storyOrder()}
	return s.arms(t)
}

// storyOrder is a port of one number that can be armed.
func storyOrder() order.Order {
	return order.Order{
		ID: "o-1", Kind: order.PortIn, NumberType: routing.Local, Numbers: order.Numbers{routing.PublicNumber(12025550100)}, Revision: 1, Checklist: order.Checklist{Emergency: order.Done},
		Standing: order.Standing{PortingState: routing.FOCConfirmed, Validation: order.Validation{State: order.Validated}, LOA: &order.LOA{Version: "1"}, FOC: &order.FOC{Version: "1"}},
	}
}

func (s *story) id() cutover.RevisionID { return cutover.RevisionID(fmt.Sprintf("r-%d", s.revision)) }

// state is what the service reads.
func (s *story) state() *State {
	d := &State{}
	d.OrderDoc.Value.Order = s.order
	d.PlanDoc.Value.Plan = order.Plan{ID: "c-1", Order: "o-1", Purpose: order.Arrive, Mode: order.Manual, FOC: "1"}
	rev := &cutover.Revision{ID: s.id()}
	if !s.ended {
		rev.Schedule = []cutover.Cutover{{ID: "c-1", First: routing.Legacy, Turns: s.turns}}
	}
	d.Status = ledger.Status{StoreSeen: cutover.StoreSeen{Committed: rev, Recovered: true}, Now: s.now}
	return d
}

// happens takes an event to the order.
func (s *story) happens(t *testing.T, ev order.Event) {
	t.Helper()
	next, _, err := s.order.Step(ev, s.now)
	if err != nil {
		t.Fatalf("%s: %v", strings.Join(s.told, ", "), err)
	}
	s.order = next
}

// turn commits a step, and lets its instant pass.
func (s *story) turn(to routing.RoutingAuthority) {
	s.revision++
	s.turns = append(slices.Clone(s.turns), routing.Turn{At: s.now.Add(time.Second), Authority: to})
	s.now = s.now.Add(time.Minute)
}

// arms arms the cutover and flips it.
func (s story) arms(t *testing.T) story {
	s.revision++
	s.happens(t, order.ArmStarted{Cutover: "c-1", Revision: s.id(), Purpose: order.Arrive, FOC: "1"})
	s.happens(t, order.ArmCommitted{Revision: s.id()})
	s.turn(routing.SpeakOps)
	s.happens(t, order.ArmCommitted{Revision: s.id()}) // by the flip's revision
	return s
}

// sweeps writes into the order what the timeline shows.
func (s *story) sweeps(t *testing.T) {
	t.Helper()
	for s.order.Live != nil {
		ev := s.state().timelineEvent(func(at time.Time) bool { return at.Before(s.now) })
		if ev == nil {
			return
		}
		s.happens(t, ev)
	}
}

// finalizes takes one step of the finalizer. One that is halted writes later.
func (s *story) finalizes(graceOver, halted bool) {
	d := s.state()
	cc := d.Timeline()
	if cc == nil {
		return
	}
	switch d.settleStep(&s.folded, cc.Last().Before(s.now), s.record == cc.Final(), graceOver) {
	case writeRecords:
		if done := (Settlement{Last: cc.Last(), Authority: cc.Final()}); halted {
			s.late = &done
		} else {
			s.record, s.folded = cc.Final(), done
		}
	case checkRecords, endCutover:
		if s.record != cc.Final() {
			s.folded = Settlement{}
		} else if graceOver {
			s.ended = true
		}
	}
}

// storySteps are what may come next, where it may.
var storySteps = []struct {
	name string
	may  func(s *story) bool
	do   func(t *testing.T, s *story)
}{
	{"the port is activated", func(s *story) bool { return s.order.Activated.IsZero() },
		func(t *testing.T, s *story) { s.happens(t, order.ActivationSeen{}) }},
	{"the sweeper looks", func(*story) bool { return true }, func(t *testing.T, s *story) { s.sweeps(t) }},
	{"the finalizer looks", func(*story) bool { return true }, func(_ *testing.T, s *story) { s.finalizes(false, false) }},
	{"the finalizer looks after the grace", func(*story) bool { return true }, func(_ *testing.T, s *story) { s.finalizes(true, false) }},
	{"the finalizer's edge is halted", func(s *story) bool { return s.late == nil }, func(_ *testing.T, s *story) { s.finalizes(false, true) }},
	{"it goes on", func(s *story) bool { return s.late != nil && !s.ended }, func(_ *testing.T, s *story) {
		s.record, s.late = s.late.Authority, nil // its document is refused: somebody else has written one since
	}},
	{"the cutover is rolled back", func(s *story) bool {
		l := s.order.Live
		return !s.ended && l != nil && l.Phase == order.Flipped && s.turns[len(s.turns)-1].Authority == routing.SpeakOps
	}, func(_ *testing.T, s *story) { s.turn(routing.Legacy) }},
	{"it is armed again and flips", func(s *story) bool { return s.armable() && len(s.turns) < 3 }, func(t *testing.T, s *story) { *s = s.arms(t) }},
	{"the port goes back", func(s *story) bool { return s.order.PortingState == routing.Ported }, func(t *testing.T, s *story) {
		if s.sweeps(t); s.order.PortingState == routing.Ported { // as Service.Tell does
			s.happens(t, order.SnapbackAsked{By: "anna", Reason: "a test"})
		}
	}},
}

// armable says that the cutover can be armed again: lint wants the records to name the
// side that the numbers come from.
func (s *story) armable() bool {
	l := s.order.Live
	return !s.ended && l != nil && l.Phase == order.RolledBack && s.order.MayArm("c-1", order.Arrive, "1") == nil && s.record == routing.Legacy
}

// is names the state of a story, for the steps that lead to the same one.
func (s *story) is() string {
	phase := order.Phase("none")
	if s.order.Live != nil {
		phase = s.order.Live.Phase
	}
	step := slices.IndexFunc(s.turns, func(t routing.Turn) bool { return t.At.Equal(s.folded.Last) })
	return fmt.Sprint(phase, s.order.PortingState, s.order.Activated.IsZero(), len(s.turns), s.ended, s.record, step, s.late)
}

// Activation, flip, rollback and the records' following them come in any order, and edges
// are halted in between. When nothing more happens, the records name the holder, and
// nothing waits for ever: a port that stands is settled, or can be armed again, and one
// that goes back ends.
func TestEveryOrderOfActivationAndRollbackEnds(t *testing.T) {
	begin := storyBegins(t)
	seen := map[string]bool{begin.is(): true}
	for queue := []story{begin}; len(queue) > 0; queue = queue[1:] {
		queue[0].ends(t)
		for _, step := range storySteps {
			next := queue[0]
			if !step.may(&next) {
				continue
			}
			next.told = append(slices.Clone(next.told), step.name)
			if step.do(t, &next); !seen[next.is()] {
				seen[next.is()] = true
				queue = append(queue, next)
			}
		}
	}
	if len(seen) < 50 {
		t.Errorf("only %d states were reached", len(seen))
	}
}

// ends lets the sweeper and the finalizer work until nothing changes, and checks what is
// left.
func (s story) ends(t *testing.T) {
	t.Helper()
	s.late = nil
	for was := ""; was != s.is(); {
		was = s.is()
		s.sweeps(t)
		s.finalizes(true, false)
	}
	holder, live := s.turns[len(s.turns)-1].Authority, s.order.Live
	wrong := ""
	switch {
	case s.order.Activated.IsZero(), s.order.PortingState == routing.SnapbackPending && holder == routing.SpeakOps:
		return // nothing is final before the activation, or before the rollback that a snapback needs
	case s.record != holder:
		wrong = fmt.Sprintf("%s holds the number, and its record names %s", holder, s.record)
	case s.order.PortingState == routing.Settled && holder != routing.SpeakOps:
		wrong = "the port is settled, and the losing side holds its number"
	case s.order.PortingState == routing.Ported && !s.armable():
		wrong = "the port stands, and is neither settled nor can be armed again"
	case s.order.PortingState == routing.SnapbackPending && holder == routing.Legacy && live != nil:
		wrong = "the port goes back, and its cutover does not end"
	}
	if wrong != "" {
		t.Errorf("%s: %s (%s)", strings.Join(s.told, ", "), wrong, s.is())
	}
}

// People see that a step has happened when its instant has passed, and not only after the
// reconciler has written it.
func TestThePhaseFollowsTheTimeline(t *testing.T) {
	s := storyBegins(t)
	shows := func(want order.Phase) {
		t.Helper()
		if got := s.state().Phase(); got != want {
			t.Errorf("it is shown as %s, want %s", got, want)
		}
	}
	if written := s.order.Live.Phase; written != order.Armed {
		t.Fatalf("the order is %s", written)
	}
	shows(order.Flipped)
	s.sweeps(t)
	shows(order.Flipped)
	s.turn(routing.Legacy)
	shows(order.RolledBack)
	s.sweeps(t)
	shows(order.RolledBack)
}
