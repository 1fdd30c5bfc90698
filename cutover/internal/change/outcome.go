package change

import (
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
)

// Decision is the fate of a request's revision.
type Decision int

// The decisions.
const (
	Undecided Decision = iota // it may still be proposed, or it awaits acknowledgments
	Committed                 // but not every live member has journaled it
	Accepted                  // every live member has journaled it
	Failed                    // it will never be in force
)

// Outcome is something that has happened to a cutover and is not recorded in its order yet.
type Outcome struct {
	Event       order.Event // nil if it only closes a request
	who         string
	closes      cutover.RevisionID // the request that it ends, if any
	cancelFirst bool               // a flip that the order no longer wants is still scheduled
}

// requests returns the open requests for this cutover. For an arming by an early release, the
// request is reconstructed from the order's phase.
func (st *State) requests() (all []orders.Request) {
	for _, q := range st.OrderDoc.Value.Requests {
		if q.Cutover == st.ID() {
			all = append(all, q)
		}
	}
	live := st.Live()
	if live == nil || hasRequest(all, live.Revision) {
		return all
	}
	if live.Phase == order.Arming || live.Phase == order.Cancelling && slices.Contains(st.Status.Aborted, live.Revision) {
		all = append(all, orders.Request{Cutover: live.Cutover, Action: order.ArmAction, Revision: live.Revision, Who: docstore.System, At: st.OrderDoc.Written()})
	}
	return all
}

func hasRequest(all []orders.Request, id cutover.RevisionID) bool {
	return slices.ContainsFunc(all, func(q orders.Request) bool { return q.Revision == id })
}

// outcome returns the next thing to record, or nil. Requests come before the timeline. decide
// returns the fate of a request, and passed reports whether a time has passed on every clock.
func (st *State) outcome(decide func(orders.Request) (Decision, string, error), passed func(time.Time) bool) (*Outcome, error) {
	live := st.Live()
	for _, q := range st.requests() {
		decision, why, err := decide(q)
		switch {
		case err != nil:
			return nil, err
		case decision == Undecided && live != nil && live.Revision == q.Revision:
			return nil, nil // the committed timeline predates the arming
		case decision == Undecided, decision == Committed && st.Recorded() != order.Cancelling:
			continue
		}
		ev := st.requestEvent(q, decision, why)
		_, armFailed := ev.(order.ArmFailed)
		cancelFirst := (live == nil && decision == Accepted || armFailed) && st.FlipTime().After(st.Status.Now)
		return &Outcome{ev, q.Who, q.Revision, cancelFirst}, nil
	}
	if live != nil {
		if ev := st.timelineEvent(passed); ev != nil {
			return &Outcome{Event: ev, who: docstore.System}, nil
		}
	}
	return nil, nil
}

// requestEvent returns the event for a decided request, or nil. It goes by the committed timeline,
// which a later revision may have changed again.
func (st *State) requestEvent(q orders.Request, decision Decision, why string) order.Event {
	live := st.Live()
	if live == nil {
		return nil
	}
	open := live.Phase == order.Armed || live.Phase == order.Cancelling
	arming := q.Action == order.ArmAction && q.Revision == live.Revision && live.Phase != order.Armed
	switch {
	case decision == Failed && arming:
		return order.ArmFailed{Revision: q.Revision, Reason: why}
	case decision == Failed && q.Action == Cancel && live.Phase == order.Cancelling:
		return order.CancelFailed{Reason: why}
	case decision == Failed, q.Action == Hold, q.Action == order.RollbackAction: // a rollback is recorded when its time has passed
		return nil
	case q.Action == Cancel && open && st.staysPut():
		revision := q.Revision
		if !slices.Contains(st.Status.Passed, revision) { // there was no step to remove
			revision = st.Status.Committed.ID
		}
		return order.CutoverCancelled{Revision: revision, Cancels: live.Revision}
	case q.Action != Cancel && (open || arming):
		return order.ArmCommitted{Revision: q.Revision}
	}
	return nil
}

// timelineEvent returns the event that the committed timeline shows and the order lacks, or nil.
// The cutover must be live.
func (st *State) timelineEvent(passed func(time.Time) bool) order.Event {
	live, tl, to := st.Live(), st.Timeline(), st.Plan().Purpose.To()
	over := tl != nil && len(tl.Turns) > 0 && passed(tl.Last())
	switch live.Phase {
	case order.Armed, order.Cancelling:
		switch {
		case over && tl.Final() == to:
			return order.CutoverFlipped{Revision: live.Revision, At: tl.Last()}
		case live.Phase == order.Armed && (tl == nil || (over || tl.Turns == nil) && len(st.Plan().Turns()) > 0 && st.OrderDoc.Value.Hold == nil):
			// An armed manual cutover has no future step either, but its plan has none. Nor has a held one.
			return order.CutoverCancelled{Revision: st.Status.Committed.ID, Cancels: live.Revision}
		}
	case order.Flipped:
		switch {
		case tl == nil:
			return order.CutoverSettled{}
		case over && tl.Final() != to:
			return order.CutoverRolledBack{Revision: st.Status.Committed.ID, Replaces: live.Revision, At: tl.Last()}
		}
	case order.RolledBack:
		if tl == nil {
			return order.CutoverSettled{}
		}
	}
	return nil
}

// cancelReason returns why an order wants its cutover canceled, or "".
func cancelReason(effects []order.Effect) string {
	for _, e := range effects {
		if cancel, ok := e.(order.CancelCutover); ok {
			return cancel.Because
		}
	}
	return ""
}
