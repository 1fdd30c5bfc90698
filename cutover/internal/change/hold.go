package change

import (
	"context"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

// A held cutover stays armed, but its flip is taken off the timeline. The order remembers the time,
// and resuming puts it back, so neither step needs an approval. The hold is stored before its
// revision is proposed; otherwise the missing flip would be recorded as a cancellation.

// proposalMargin is the time allowed for proposing a revision, on top of the fleet's lead.
const proposalMargin = time.Second

// Held returns the hold that is in force, or nil.
func (st *State) Held() *orders.Hold {
	if st.Recorded() != order.Armed || !st.staysPut() {
		return nil
	}
	return st.OrderDoc.Value.Hold
}

// Activated reports that the carrier has activated the port, and that its first flip is still ahead.
func (st *State) Activated() bool {
	return st.Recorded() == order.Armed && st.Live().Before == nil && st.Plan().Purpose == order.Arrive && !st.Order().Activated.IsZero()
}

// earliest returns the first time at which a new revision can take effect.
func (st *State) earliest() time.Time {
	return st.Status.Now.Add(st.Status.Committed.Fleet.Lead + proposalMargin)
}

// Imminent reports that the flip is too near for a revision to change it.
func (st *State) Imminent() bool {
	return !st.FlipTime().IsZero() && st.FlipTime().Before(st.earliest())
}

// resumeTime returns the time of a held flip, or the zero time if that is too near or has passed.
func (st *State) resumeTime() time.Time {
	if flip := st.Held().Flip; flip.After(st.earliest()) {
		return flip
	}
	return time.Time{}
}

// CheckHold returns why an armed cutover cannot be held.
func (st *State) CheckHold() error {
	switch {
	case st.Held() != nil:
		return fmt.Errorf("cutover %s was already put on hold by %s", st.ID(), st.Held().By)
	case st.Activated():
		return fmt.Errorf("the carrier has activated order %s, so the losing provider may no longer answer calls; let the cutover flip, or cancel it", st.Order().ID)
	case st.Imminent():
		return fmt.Errorf("cutover %s is about to flip and can no longer be put on hold; if needed, roll it back after the flip", st.ID())
	}
	return nil
}

// CheckResume returns why an armed cutover cannot be resumed.
func (st *State) CheckResume() error {
	switch {
	case st.Held() == nil:
		return fmt.Errorf("cutover %s is not on hold", st.ID())
	case st.earliest().After(st.Plan().WindowClose.UTC):
		return fmt.Errorf("the window of cutover %s closed at %s; set a new time: cutoverctl reschedule %[1]s --at TIME", st.ID(), st.Plan().WindowClose)
	}
	return nil
}

// movesStep reports whether a hold or resumption changes the timeline. A cutover that waits for an
// operator or for evidence has no step.
func (c *Change) movesStep() bool {
	if c.Action == Hold {
		return !c.State.staysPut()
	}
	return c.State.Held() != nil && !c.State.Held().Flip.IsZero()
}

// registerHold stores a hold, or removes one that has no step to put back. It reports whether that
// completes the change, in which case it also writes note.
func (s *Service) registerHold(ctx context.Context, c *Change, who string, note ledger.Note) (done bool, err error) {
	st := c.State
	if done = !c.movesStep(); !done {
		note = ledger.Note{}
	}
	switch {
	case c.Action == Hold:
		err = s.cfg.Orders.SetHold(ctx, st.OrderDoc.ID, &orders.Hold{By: who, Reason: c.Reason, At: st.Status.Now, Flip: st.FlipTime()}, note)
	case done:
		err = s.cfg.Orders.SetHold(ctx, st.OrderDoc.ID, nil, note)
	}
	return done, err
}
