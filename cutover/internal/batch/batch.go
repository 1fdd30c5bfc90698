// Package batch applies one action to many cutovers, and runs the steps from a plan to an armed
// cutover as one action.
//
// It writes no documents itself; it calls packages orders and change. Each cutover is checked and
// reported separately, and all changes to timelines travel in one revision.
package batch

import (
	"context"
	"errors"
	"fmt"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Actions in addition to those of packages order and change.
const (
	Rehearse        order.Action = "rehearse"
	Request         order.Action = "request" // lint, rehearse, and arm on approval
	Approve         order.Action = "approve"
	ApproveRollback order.Action = "approve_rollback"
	Reschedule      order.Action = "reschedule" // edit the plan's time, canceling it first if it is armed
)

// Plans is the part of orders.Service that reads and edits plans.
type Plans interface {
	Submit(ctx context.Context, who string, file order.File, dryRun bool) (orders.Order, orders.Plan, error)
	DraftSwitch(ctx context.Context, sw orders.Switch, inCutover func(routing.PublicNumber) (cutover.ID, bool)) (order.File, int, error)
	Plans() docstore.Reader[orders.PlanData]
	Acknowledge(ctx context.Context, who, id string, warnings []string, because string) (orders.Order, orders.Plan, error)
}

// Service runs batches. All fields are required.
type Service struct {
	Changes   *change.Service
	Plans     Plans
	InCutover func(routing.PublicNumber) (cutover.ID, bool)
	Lint      func(context.Context, *order.Order, *order.Plan) (order.Report, error)
	Rehearse  func(ctx context.Context, who string, o *order.Order, p *order.Plan) (orders.Rehearsal, error)
}

// Command is an action on cutovers that an operator has previewed.
type Command struct {
	Action order.Action
	Items  []Item
	At     string // the new time of a Move or a Reschedule
	Reason string
	// AcceptBecause is why the operator accepts the warnings that the items of a Request name.
	AcceptBecause string
}

// Item is one cutover of a Command.
type Item struct {
	Cutover  string
	Digest   string // from its Preview
	Warnings []string
}

// Result is the outcome for one Item.
type Result struct {
	Cutover string
	Done    string // what was done, such as "armed"; it can accompany an error of a later step
	Note    string // a caveat
	Err     error  // if change.Unconfirmed is true of it, the outcome is open
}

// Report is the outcome of a Command.
type Report struct {
	Results  []Result           // in the order of the items
	Revision cutover.RevisionID // that carried the changes to timelines, if there were any
}

// done names the outcome of each action.
var done = map[order.Action]string{
	order.ArmAction: "armed", order.RollbackAction: "rolled back", change.Cancel: "canceled", change.Move: "moved",
	change.Flip: "flipped", change.Hold: "held", change.Resume: "resumed",
}

// step is a change to a timeline that waits to be submitted.
type step struct {
	result  *Result
	by      order.Person
	command change.Command
}

// Run carries out a command. A cutover that fails does not stop the others.
func (s *Service) Run(ctx context.Context, by order.Person, cmd Command) Report {
	report := Report{Results: make([]Result, len(cmd.Items))}
	for i, item := range cmd.Items {
		report.Results[i].Cutover = item.Cutover
	}
	var steps []step
	switch cmd.Action {
	case Rehearse, Request:
		steps = s.prepareAll(ctx, by, &cmd, report.Results)
	case Approve, ApproveRollback:
		steps = s.approveAll(ctx, by, &cmd, report.Results)
	case Reschedule:
		report.Revision = s.rescheduleAll(ctx, by, &cmd, report.Results)
		return report
	default:
		for i, item := range cmd.Items {
			steps = append(steps, step{&report.Results[i], by, change.Command{Cutover: item.Cutover, Action: cmd.Action, At: cmd.At, Digest: item.Digest, Reason: cmd.Reason}})
		}
	}
	report.Revision = s.submit(ctx, by.Name, steps)
	return report
}

// submit puts all steps that pass their checks into one revision. If that is refused and some of
// them no longer pass, such as a flip that has become imminent, it tries again without those.
func (s *Service) submit(ctx context.Context, who string, steps []step) cutover.RevisionID {
	changes, steps := s.authorize(ctx, steps)
	for len(steps) > 0 {
		b := change.NewBatch(who, changes...)
		result, err := s.Changes.Submit(ctx, b)
		err = errors.Join(err, result.Err)
		for _, st := range steps {
			if st.result.Err = err; err == nil {
				st.result.Done = done[st.command.Action]
			}
		}
		if result.Change != nil && err == nil {
			return b.Revision
		}
		tried := len(steps)
		if err == nil || change.Unconfirmed(err) {
			break
		}
		if changes, steps = s.authorize(ctx, steps); len(steps) == tried {
			break
		}
	}
	return ""
}

// authorize returns the steps that may be submitted together, and records why the others may not.
func (s *Service) authorize(ctx context.Context, steps []step) (changes []change.Change, passed []step) {
	claimed := map[routing.PublicNumber]cutover.ID{}
	for _, st := range steps {
		c, err := s.Changes.Authorize(ctx, st.by, st.command)
		if err == nil {
			err = checkFits(&c, claimed)
		}
		if err != nil {
			st.result.Err = err
			continue
		}
		changes, passed = append(changes, c), append(passed, st)
	}
	return changes, passed
}

// checkFits returns why a change would make the whole revision fail. It adds its numbers to claimed.
func checkFits(c *change.Change, claimed map[routing.PublicNumber]cutover.ID) error {
	st := c.State
	if (c.Action == change.Cancel || c.Action == change.Move) && st.Imminent() {
		return fmt.Errorf("cutover %s is about to flip and can no longer be changed", st.ID())
	}
	for _, n := range st.Order().Numbers { // also catches a cutover that is named twice
		if other, ok := claimed[n]; ok {
			return fmt.Errorf("%s is also in cutover %s of this batch", n, other)
		}
	}
	for _, n := range st.Order().Numbers {
		claimed[n] = st.ID()
	}
	return nil
}
