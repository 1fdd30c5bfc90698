package runner

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// operations are the changes that people and their edges ask the fleet for. Each makes the
// revision that follows the one in force, and has it proposed.
type operations struct{ *proposer }

// Begins adds a cutover to the schedule as it is given. One that is live already and has
// no step ahead takes the given steps behind its own. None given is a revision that
// changes no answer: every edge agrees to wait for somebody's word.
func (o *operations) Begins(ctx context.Context, who string, c cutover.Cutover, list cutover.List) (*Change, error) {
	return o.change(ctx, who, "arm "+string(c.ID), func(prev *cutover.Revision) (*cutover.Revision, []cutover.List, error) {
		next := after(prev)
		if was := next.Cutover(c.ID); was != nil {
			if was.List != c.List || o.maybePassed(was, o.opts.Clock.Now().Latest) < len(was.Turns) {
				return nil, nil, fmt.Errorf("cutover %s is live already; move it, or cancel it first", c.ID)
			}
			was.Turns = append(slices.Clone(was.Turns), c.Turns...)
			return next, nil, nil
		}
		next.Schedule = append(next.Schedule, c)
		slices.SortFunc(next.Schedule, byID)
		return next, []cutover.List{list}, nil
	})
}

// Turn gives a live cutover another step ahead, in place of the one that is
// there: to that authority at that instant, the zero time being as soon as the
// fleet can.
func (o *operations) Turn(ctx context.Context, who, what string, id cutover.ID, to routing.RoutingAuthority, at time.Time) (*Change, error) {
	return o.edit(ctx, who, what, id, func(c *cutover.Cutover, now time.Time) error {
		behind := c.Turns[:o.maybePassed(c, now)]
		holder := c.First
		if n := len(behind); n > 0 {
			holder = behind[n-1].Authority
		}
		if holder == to {
			return fmt.Errorf("cutover %s: %s holds the numbers already", id, to)
		}
		c.Turns = append(slices.Clone(behind), routing.Turn{At: at, Authority: to})
		return nil
	})
}

// Cancel takes back every step that still lies ahead: authority stays with
// whoever has it.
func (o *operations) Cancel(ctx context.Context, who string, id cutover.ID) (*Change, error) {
	return o.edit(ctx, who, "cancel", id, func(c *cutover.Cutover, now time.Time) error {
		ahead := c.Turns[o.maybePassed(c, now):]
		if len(ahead) == 0 {
			return fmt.Errorf("cutover %s has no step ahead; to take back one that has happened, roll it back", id)
		}
		c.Turns = c.Turns[:len(c.Turns)-len(ahead)]
		return nil
	})
}

// edit changes one live cutover.
func (o *operations) edit(ctx context.Context, who, what string, id cutover.ID, edit func(*cutover.Cutover, time.Time) error) (*Change, error) {
	return o.change(ctx, who, what+" "+string(id), func(prev *cutover.Revision) (*cutover.Revision, []cutover.List, error) {
		next := after(prev)
		c := next.Cutover(id)
		if c == nil {
			return nil, nil, fmt.Errorf("there is no live cutover %s; cutoverctl cutovers lists them", id)
		}
		c.Turns = slices.Clone(c.Turns)
		if err := edit(c, o.opts.Clock.Now().Latest); err != nil {
			return nil, nil, err
		}
		return next, nil, nil
	})
}

// maybePassed counts the steps whose instant may have come already; these are never changed.
func (o *operations) maybePassed(c *cutover.Cutover, now time.Time) int { return maybePassed(c, now) }

func maybePassed(c *cutover.Cutover, now time.Time) int {
	n := 0
	for n < len(c.Turns) && !c.Turns[n].At.After(now) {
		n++
	}
	return n
}

// after is a revision that follows prev and changes nothing yet.
func after(prev *cutover.Revision) *cutover.Revision {
	next := *prev
	next.ID, next.Previous, next.Number = NewRevisionID(), prev.ID, prev.Number+1
	next.Schedule = slices.Clone(prev.Schedule)
	return &next
}

func byID(a, b cutover.Cutover) int {
	switch {
	case a.ID < b.ID:
		return -1
	case a.ID > b.ID:
		return 1
	}
	return 0
}

// Begin is the operator's word that the store has all there ever was: no chain, or one
// of which no member is left.
func (o *operations) Begin(ctx context.Context, who string) error {
	v := o.View()
	g, _, err := o.opts.Chain.Init(ctx, max(v.Generation.Number, o.promised.Load().Number)+1, who)
	if exists := (*ledger.ExistsError)(nil); errors.As(err, &exists) && exists.Committed != "" && o.goOn(ctx, g, who) == nil {
		err = nil
	}
	if err == nil {
		o.log.Info("cutover: a chain begins by an operator's word", "who", who, "generation", g.String())
		o.poke()
	}
	return err
}

// goOn lets a joiner go on from the chain that the store has, if all its members are off.
func (o *operations) goOn(ctx context.Context, g cutover.Generation, who string) error {
	s, err := o.opts.Chain.Status(ctx)
	if err != nil {
		return err
	}
	if !s.Recovered {
		_, err = o.opts.Chain.Recover(ctx, g, who)
		return err
	}
	_, err = o.opts.Chain.Adopt(ctx, who)
	return err
}

// DeclareOff is the operator's word that an edge is really stopped, since
// stopped when that is known. It is never taken back. The edge is removed from
// the fleet by the next revision.
func (o *operations) DeclareOff(ctx context.Context, who string, edge cutover.MemberID, reason string, stopped time.Time) error {
	defer o.poke()
	_, err := o.opts.Chain.DeclareOff(ctx, edge, who, reason, stopped)
	return err
}

// Remove takes the edges that were declared off out of the fleet, so that no
// revision has to be covered without them. nil when there are none.
func (o *operations) Remove(ctx context.Context, who string) (*Change, error) {
	s, err := o.opts.Chain.Status(ctx)
	if err != nil {
		return nil, err
	}
	gone := func(m cutover.MemberID) bool { return slices.Contains(s.Off, m) }
	if s.Committed == nil || !slices.ContainsFunc(s.Committed.Members, gone) {
		return nil, nil
	}
	return o.change(ctx, who, "remove", func(prev *cutover.Revision) (*cutover.Revision, []cutover.List, error) {
		next := after(prev)
		next.Members = slices.DeleteFunc(slices.Clone(prev.Members), gone)
		return next, nil, nil
	})
}

// Settle drops live cutovers whose authority is in the number records.
func (o *operations) Settle(ctx context.Context, who string, ids ...cutover.ID) (*Change, error) {
	return o.change(ctx, who, "settle", func(prev *cutover.Revision) (*cutover.Revision, []cutover.List, error) {
		next := after(prev)
		next.Schedule = slices.DeleteFunc(next.Schedule, func(c cutover.Cutover) bool { return slices.Contains(ids, c.ID) })
		if len(next.Schedule) == len(prev.Schedule) {
			return nil, nil, fmt.Errorf("none of the cutovers %v is live", ids)
		}
		return next, nil, nil
	})
}
