package change

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Actions in addition to the two in package order, which need approval.
const (
	Cancel order.Action = "cancel"
	Move   order.Action = "move"
	Flip   order.Action = "flip"
	Delete order.Action = "delete"
	Hold   order.Action = "hold"
	Resume order.Action = "resume"
)

// Phases in addition to those in package order, of cutovers that are not live.
const (
	Planned   order.Phase = "planned"
	Cancelled order.Phase = "cancelled"
	Settled   order.Phase = "settled"
)

// State is a snapshot of one cutover: its order, its plan and the chain. Its methods are pure.
type State struct {
	OrderDoc orders.Order
	PlanDoc  orders.Plan
	Status   ledger.Status
}

// ID returns the ID of the cutover.
func (st *State) ID() cutover.ID { return st.Plan().ID }

// Order returns the port order.
func (st *State) Order() *order.Order { return &st.OrderDoc.Value.Order }

// Plan returns the plan.
func (st *State) Plan() *order.Plan { return &st.PlanDoc.Value.Plan }

// Live returns the order's live cutover if it is this one, or nil.
func (st *State) Live() *order.Live {
	if live := st.Order().Live; live != nil && live.Cutover == st.ID() {
		return live
	}
	return nil
}

// Recorded returns the phase that is stored in the order, or "" if the cutover is not live.
func (st *State) Recorded() order.Phase {
	if live := st.Live(); live != nil {
		return live.Phase
	}
	return ""
}

// Phase returns the phase to show to operators. It includes a step that has passed but is not
// recorded yet.
func (st *State) Phase() order.Phase {
	if st.Live() == nil {
		return cmp.Or(order.Phase(st.PlanDoc.Value.Ended), Planned)
	}
	switch st.timelineEvent(func(at time.Time) bool { return !at.After(st.Status.Now) }).(type) {
	case order.CutoverFlipped:
		return order.Flipped
	case order.CutoverRolledBack:
		return order.RolledBack
	}
	return st.Recorded()
}

// Timeline returns the committed timeline, or nil.
func (st *State) Timeline() *cutover.Cutover { return st.Status.Committed.Cutover(st.ID()) }

// FlipTime returns when the committed timeline gives the numbers to the new side for good, or the
// zero time.
func (st *State) FlipTime() time.Time {
	if tl := st.Timeline(); tl != nil && tl.Final() == st.Plan().Purpose.To() {
		return tl.Last().UTC()
	}
	return time.Time{}
}

// HasPending reports whether the pending revision changes this cutover.
func (st *State) HasPending() bool {
	if st.Status.Pending == nil {
		return false
	}
	current, next := st.Timeline(), st.Status.Pending.Cutover(st.ID())
	return (current == nil) != (next == nil) || current != nil && !slices.Equal(current.Turns, next.Turns)
}

// Note returns a journal entry about this cutover.
func (st *State) Note(kind, who, detail string) ledger.Note {
	return ledger.Note{Kind: kind, Who: who, Cutover: st.ID(), Order: string(st.Order().ID), Detail: detail}
}

// staysPut reports that the numbers are on their original side and that no step moves them.
func (st *State) staysPut() bool {
	tl, from := st.Timeline(), st.Plan().Purpose.From()
	return tl == nil || tl.Final() == from && tl.At(st.Status.Now) == from
}

// Proposal returns what an action would do now. at is the new time of a Move.
func (st *State) Proposal(action order.Action, at string) (order.Proposal, error) {
	p := order.Proposal{Action: action, Order: st.Order(), Plan: st.Plan()}
	if live := st.Live(); live != nil {
		p.Replace = live.Revision
	}
	switch action {
	case order.ArmAction, order.RollbackAction:
		return st.approvable(action), nil
	case Cancel, Hold:
	case Resume:
		if hold := st.Held(); hold != nil && !hold.Flip.IsZero() {
			p.Turns = []routing.Turn{{At: st.resumeTime(), Authority: st.Plan().Purpose.To()}}
		}
	case Flip:
		p.Turns = []routing.Turn{{Authority: st.Plan().Purpose.To()}}
	case Move:
		when, err := st.ParseTime(at)
		if err != nil {
			return p, err
		}
		turn, err := st.Plan().FlipAt(when)
		p.Turns = []routing.Turn{turn}
		return p, err
	default:
		return p, orders.Errorf(orders.Invalid, "%.40q is not a valid action", action)
	}
	return p, nil
}

// approvable returns the proposal that an approval of action would cover now.
func (st *State) approvable(action order.Action) order.Proposal {
	switch {
	case action != order.RollbackAction:
		return order.ToArm(st.Order(), st.Plan())
	case st.Recorded() == order.Flipped:
		return order.ToRollBack(st.Order(), st.Plan(), st.Live().Revision)
	}
	return st.advanceRollback()
}

// advanceRollback returns the rollback of a flip that has not happened yet. It names no revision,
// because the cutover may still be moved.
func (st *State) advanceRollback() order.Proposal { return order.ToRollBack(st.Order(), st.Plan(), "") }

// ParseTime parses an RFC 3339 time, a wall time or a time of day. The zone defaults to the plan's.
func (st *State) ParseTime(text string) (time.Time, error) {
	if at, err := time.Parse(time.RFC3339Nano, strings.TrimSpace(text)); err == nil {
		return at.UTC(), nil
	}
	w, err := order.ParseUpcoming(text, st.Plan().WindowOpen.Zone, st.Status.Now, time.LoadLocation)
	return w.UTC, err
}
