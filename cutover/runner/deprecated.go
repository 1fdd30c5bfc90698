package runner

import (
	"context"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// Arm makes a cutover live. At is when authority goes to the other side; the
// zero time arms it without an instant, for Flip to name one later.
//
// Deprecated: use [Runner.Begins], which takes every step of a plan.
func (o *operations) Arm(ctx context.Context, who string, id cutover.ID, list cutover.List, first routing.RoutingAuthority, at time.Time) (*Change, error) {
	c := cutover.Cutover{ID: id, List: list.ID(), Count: list.Len(), First: first}
	if !at.IsZero() {
		c.Turns = []routing.Turn{{At: at, Authority: first.Other()}}
	}
	return o.Begins(ctx, who, c, list)
}

// Move gives the step that lies ahead another instant.
//
// Deprecated: use [Runner.Turn], which also names the side that gets the numbers.
func (o *operations) Move(ctx context.Context, who string, id cutover.ID, at time.Time) (*Change, error) {
	return o.edit(ctx, who, "move", id, func(c *cutover.Cutover, now time.Time) error {
		i := maybePassed(c, now)
		switch {
		case i == len(c.Turns) && i > 0:
			return fmt.Errorf("cutover %s already flipped at %s; it can only be rolled back", id, c.Last().UTC().Format(time.RFC3339Nano))
		case i == len(c.Turns):
			c.Turns = append(c.Turns, routing.Turn{At: at, Authority: c.First.Other()})
		default:
			c.Turns[i].At = at
		}
		return nil
	})
}

// Flip makes the step that lies ahead happen as soon as the fleet can: the
// instant is the store's now + lead.
//
// Deprecated: use [Runner.Turn] with the zero time.
func (o *operations) Flip(ctx context.Context, who string, id cutover.ID) (*Change, error) {
	return o.Move(ctx, who, id, time.Time{})
}

// Rollback gives authority back to whoever had it before the last step, as soon
// as the fleet can. A step that is still ahead is cancelled instead.
//
// Deprecated: use [Runner.Turn] with the side that had the numbers before.
func (o *operations) Rollback(ctx context.Context, who string, id cutover.ID) (*Change, error) {
	return o.edit(ctx, who, "rollback", id, func(c *cutover.Cutover, now time.Time) error {
		i := maybePassed(c, now)
		if i == 0 {
			return fmt.Errorf("cutover %s has not flipped yet; cancel it instead", id)
		}
		c.Turns = append(c.Turns[:i], routing.Turn{Authority: c.Turns[i-1].Authority.Other()})
		return nil
	})
}

// Abort takes back what is pending, by an operator's word.
//
// Deprecated: use [ledger.Ledger.Abort], which names the revision.
func (o *operations) Abort(ctx context.Context, who, reason string) error {
	s, err := o.opts.Chain.Status(ctx)
	if err != nil {
		return err
	}
	if s.Pending == nil {
		return fmt.Errorf("no change is pending")
	}
	defer o.poke()
	_, err = o.opts.Chain.Abort(ctx, s.Generation, s.Pending.ID, who, ledger.ByOperator, reason)
	return err
}
