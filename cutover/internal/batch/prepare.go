package batch

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
)

// prepareAll rehearses the items. For a Request it then asks for their approval, or returns their
// armings if the site needs none.
func (s *Service) prepareAll(ctx context.Context, by order.Person, cmd *Command, results []Result) (steps []step) {
	states := make([]*change.State, len(cmd.Items))
	var g errgroup.Group
	g.SetLimit(orders.MaxRehearsals)
	for i, item := range cmd.Items {
		g.Go(func() error {
			states[i], results[i].Err = s.rehearse(ctx, by, cmd, item, &results[i])
			return nil
		})
	}
	_ = g.Wait() // failures are in the results
	for i, st := range states {
		switch r := &results[i]; {
		case r.Err != nil || cmd.Action != Request:
		case s.Changes.Rules().SecondPerson:
			if r.Err = s.Changes.RequestApproval(ctx, by, st, cmd.Reason); r.Err == nil {
				r.Done = "waiting for approval"
			}
		default:
			steps = append(steps, arming(r, by, st, cmd.Reason))
		}
	}
	return steps
}

func arming(r *Result, by order.Person, st *change.State, reason string) step {
	return step{r, by, change.Command{Cutover: r.Cutover, Action: order.ArmAction, Digest: string(order.ToArm(st.Order(), st.Plan()).Digest()), Reason: reason}}
}

// rehearse accepts the item's warnings and rehearses it. It returns the state that was rehearsed.
func (s *Service) rehearse(ctx context.Context, by order.Person, cmd *Command, item Item, r *Result) (*change.State, error) {
	p, err := s.confirm(ctx, by, cmd, item)
	if err != nil {
		return nil, err
	}
	st := p.State
	var names []string
	for _, w := range p.Warnings {
		if !slices.Contains(item.Warnings, w.Name) {
			return nil, fmt.Errorf("%s. To accept this warning: cutoverctl request %s --accept-warnings REASON", w, st.ID())
		}
		names = append(names, w.Name)
	}
	if len(names) > 0 {
		if st.OrderDoc, st.PlanDoc, err = s.Plans.Acknowledge(ctx, by.Name, item.Cutover, slices.Compact(names), cmd.AcceptBecause); err != nil {
			return nil, err
		}
	}
	rehearsal, err := s.Rehearse(ctx, by.Name, st.Order(), st.Plan())
	if err != nil {
		return nil, err
	}
	if len(rehearsal.Failed) > 0 {
		return nil, errors.New("the rehearsal failed: " + strings.Join(rehearsal.Failed, "; "))
	}
	if i := slices.IndexFunc(rehearsal.Edges, func(e order.Stage) bool { return e.Uncalled != "" }); i >= 0 {
		r.Note = "no test call was placed: " + rehearsal.Edges[i].Uncalled
	}
	r.Done = "rehearsed"
	return st, nil
}

// confirm previews an item again, and fails if it is blocked or differs from what the operator saw.
func (s *Service) confirm(ctx context.Context, by order.Person, cmd *Command, item Item) (Preview, error) {
	p, err := s.Preview(ctx, by, item.Cutover, cmd.Action, cmd.At)
	switch {
	case err != nil:
		return p, err
	case len(p.Blockers) > 0:
		return p, errors.New(strings.Join(p.Blockers, "; "))
	case p.Digest() != item.Digest:
		return p, errors.New("the cutover has changed since you reviewed it; review it again")
	}
	return p, nil
}

// approveAll approves the items, and returns the armings of those whose approval was requested.
func (s *Service) approveAll(ctx context.Context, by order.Person, cmd *Command, results []Result) (steps []step) {
	action := order.ArmAction
	if cmd.Action == ApproveRollback {
		action = order.RollbackAction
	}
	for i, item := range cmd.Items {
		r := &results[i]
		if r.Err = s.Changes.Approve(ctx, by, item.Cutover, action, item.Digest); r.Err != nil {
			continue
		}
		if r.Done = "approved"; action == order.ArmAction {
			steps = append(steps, s.requestedArming(ctx, r)...)
		}
	}
	return steps
}

// requestedArming returns the arming that an operator has requested for a cutover, if any.
func (s *Service) requestedArming(ctx context.Context, r *Result) []step {
	st, err := s.Changes.State(ctx, r.Cutover)
	var review change.Review
	if err == nil {
		review, err = s.Changes.Review(ctx, st)
	}
	if r.Err = err; err != nil || review.Request == nil {
		return nil
	}
	return []step{arming(r, review.Request.By, st, review.Request.Reason)}
}

// ArmRequested arms a cutover that was just approved, if an operator has requested that.
func (s *Service) ArmRequested(ctx context.Context, approver, id string) error {
	r := Result{Cutover: id}
	s.submit(ctx, approver, s.requestedArming(ctx, &r))
	return r.Err
}

// rescheduleAll cancels the items that are armed, in one revision, and gives their plans the new time.
func (s *Service) rescheduleAll(ctx context.Context, by order.Person, cmd *Command, results []Result) cutover.RevisionID {
	previews := make([]Preview, len(cmd.Items))
	var cancels []step
	for i, item := range cmd.Items {
		previews[i], results[i].Err = s.confirm(ctx, by, cmd, item)
		if st := previews[i].State; results[i].Err == nil && st.Phase() == order.Armed {
			cancel, _ := st.Proposal(change.Cancel, "") // it fails only for a move
			cancels = append(cancels, step{&results[i], by, change.Command{Cutover: item.Cutover, Action: change.Cancel, Digest: string(cancel.Digest()), Reason: cmd.Reason}})
		}
	}
	revision := s.submit(ctx, by.Name, cancels)
	for i := range results {
		if r := &results[i]; r.Err == nil {
			if _, _, r.Err = s.Plans.Submit(ctx, by.Name, order.File{Cutover: previews[i].Proposal.Plan}, false); r.Err == nil {
				r.Done = "rescheduled"
			}
		}
	}
	return revision
}
