package runner

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// operations are the changes that people and their edges ask the fleet for. Each makes the
// revision that follows the one in force, and has it proposed.
type operations struct{ *proposer }

// Edit is one change to the schedule. Apply combines any number of them into one revision.
type Edit struct {
	note string
	list *cutover.List // of a cutover that may begin
	// apply changes next, which it owns except for the Turns. Steps up to now may have passed.
	apply func(next *cutover.Revision, now time.Time) error
}

// Apply proposes one revision with the given ID that carries all edits, and waits for the outcome.
// Either all of them take effect or none. A caller that stores the ID first can find the outcome
// after a crash. Concurrent calls, on any edge, wait for their turn until ctx is done.
func (o *operations) Apply(ctx context.Context, id cutover.RevisionID, who string, edits ...Edit) (*Change, error) {
	notes := make([]string, len(edits))
	var lists []cutover.List
	for i, e := range edits {
		if notes[i] = e.note; e.list != nil {
			lists = append(lists, *e.list)
		}
	}
	return o.change(ctx, id, who, strings.Join(slices.Compact(notes), ", "), func(prev *cutover.Revision) (*cutover.Revision, []cutover.List, error) {
		next, now := after(prev), o.opts.Clock.Now().Latest
		for _, e := range edits {
			if err := e.apply(next, now); err != nil {
				return nil, nil, err
			}
		}
		return next, slices.Clip(lists), nil
	})
}

// ArmEdit adds a cutover to the schedule. If it is already live and has no step ahead, the given
// steps are appended to its own. A cutover without steps changes no routing until TurnEdit adds one.
func ArmEdit(c cutover.Cutover, list cutover.List) Edit {
	return Edit{"arm " + string(c.ID), &list, func(next *cutover.Revision, now time.Time) error {
		was := next.Cutover(c.ID)
		switch {
		case was == nil:
			next.Schedule = append(next.Schedule, c)
			slices.SortFunc(next.Schedule, byID)
		case was.List != c.List || maybePassed(was, now) < len(was.Turns):
			return fmt.Errorf("cutover %s is already active; reschedule it, or cancel it first", c.ID)
		default:
			was.Turns = append(slices.Clone(was.Turns), c.Turns...)
		}
		return nil
	}}
}

// TurnEdit replaces the future step of a live cutover with one to the given authority. The zero
// time means as soon as the fleet can. what names the action in the journal.
func TurnEdit(what string, id cutover.ID, to routing.RoutingAuthority, at time.Time) Edit {
	return liveEdit(what, id, func(c *cutover.Cutover, now time.Time) error {
		if c.Turns = c.Turns[:maybePassed(c, now)]; c.Final() == to {
			return fmt.Errorf("cutover %s: the numbers are already routed to %s", id, to)
		}
		c.Turns = append(c.Turns, routing.Turn{At: at, Authority: to})
		return nil
	})
}

// CancelEdit removes the future steps of a live cutover, so that authority stays where it is.
func CancelEdit(id cutover.ID) Edit {
	return liveEdit("cancel", id, func(c *cutover.Cutover, now time.Time) error {
		passed := maybePassed(c, now)
		if passed == len(c.Turns) {
			return fmt.Errorf("cutover %s has no upcoming flip to cancel; to undo a flip, roll it back", id)
		}
		c.Turns = c.Turns[:passed]
		return nil
	})
}

// SettleEdit drops live cutovers whose authority is in the number records.
func SettleEdit(ids ...cutover.ID) Edit {
	return Edit{note: "settle", apply: func(next *cutover.Revision, _ time.Time) error {
		live := len(next.Schedule)
		if next.Schedule = slices.DeleteFunc(next.Schedule, func(c cutover.Cutover) bool { return slices.Contains(ids, c.ID) }); len(next.Schedule) == live {
			return fmt.Errorf("none of these cutovers is active: %v", ids)
		}
		return nil
	}}
}

// liveEdit changes one live cutover, whose Turns edit may modify.
func liveEdit(what string, id cutover.ID, edit func(*cutover.Cutover, time.Time) error) Edit {
	return Edit{note: what + " " + string(id), apply: func(next *cutover.Revision, now time.Time) error {
		c := next.Cutover(id)
		if c == nil {
			return fmt.Errorf("cutover %s is not active; to list cutovers: cutoverctl cutovers", id)
		}
		c.Turns = slices.Clone(c.Turns)
		return edit(c, now)
	}}
}

// Begins applies ArmEdit.
func (o *operations) Begins(ctx context.Context, who string, c cutover.Cutover, list cutover.List) (*Change, error) {
	return o.Apply(ctx, namedIn(ctx), who, ArmEdit(c, list))
}

// Turn applies TurnEdit.
func (o *operations) Turn(ctx context.Context, who, what string, id cutover.ID, to routing.RoutingAuthority, at time.Time) (*Change, error) {
	return o.Apply(ctx, namedIn(ctx), who, TurnEdit(what, id, to, at))
}

// Cancel applies CancelEdit.
func (o *operations) Cancel(ctx context.Context, who string, id cutover.ID) (*Change, error) {
	return o.Apply(ctx, namedIn(ctx), who, CancelEdit(id))
}

// Settle applies SettleEdit.
func (o *operations) Settle(ctx context.Context, who string, ids ...cutover.ID) (*Change, error) {
	return o.Apply(ctx, namedIn(ctx), who, SettleEdit(ids...))
}

// edit applies liveEdit.
func (o *operations) edit(ctx context.Context, who, what string, id cutover.ID, edit func(*cutover.Cutover, time.Time) error) (*Change, error) {
	return o.Apply(ctx, namedIn(ctx), who, liveEdit(what, id, edit))
}

// maybePassed counts the steps whose instant may have come already; these are never changed.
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
		o.log.Info("cutover: Redis initialized by an operator", "who", who, "generation", g.String())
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
	return o.change(ctx, namedIn(ctx), who, "remove", func(prev *cutover.Revision) (*cutover.Revision, []cutover.List, error) {
		next := after(prev)
		next.Members = slices.DeleteFunc(slices.Clone(prev.Members), gone)
		return next, nil, nil
	})
}
