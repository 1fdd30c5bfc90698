package office

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/batch"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// PreviewBatch implements admin.BatchDesk.
func (f Office) PreviewBatch(ctx context.Context, by admin.Person, q admin.BatchQuery) (view admin.BatchPreview, err error) {
	action, ids := order.Action(q.Action), slices.Compact(slices.Sorted(slices.Values(q.Cutovers)))
	if err := mayRun(by, action); err != nil {
		return view, err
	}
	if err := q.Select.Check(); err != nil {
		return view, problem(orders.Errorf(orders.Invalid, "%s", err))
	}
	switch selects := q.Select != (admin.Selector{}); {
	case selects == (len(ids) > 0):
		return view, problem(orders.Errorf(orders.Invalid, "specify either cutover IDs or selection filters, but not both"))
	case selects:
		ids, err = f.batches.Select(ctx, action, func(o *order.Order, due time.Time, zone string) bool {
			return q.Select.Matches(string(o.CustomerAssignment), string(o.LosingProvider), due, zone, f.store.Now())
		})
	}
	if err != nil {
		return view, problem(err)
	}
	if len(ids) > admin.MaxBatch {
		return view, problem(orders.Errorf(orders.Invalid, "%d cutovers exceed the batch limit of %d; narrow the selection by due date, customer or losing provider", len(ids), admin.MaxBatch))
	}
	for _, id := range ids {
		p, err := f.batches.Preview(ctx, person(by), id, action, q.At)
		if err != nil {
			return view, problem(err)
		}
		item := admin.PreviewItem{Customer: string(p.State.Order().CustomerAssignment), Arms: p.Arms, Warnings: lintView(order.Report{Findings: p.Warnings}, p.State.Plan()).Findings}
		if item.Proposal, err = f.proposalView(ctx, p.State, &p.Proposal); err != nil {
			return view, problem(err)
		}
		item.Action, item.Digest, item.Hinders = q.Action, p.Digest(), p.Blockers
		if p.Proposal.Action == order.ArmAction {
			item.Details = change.Caveats(p.Proposal.Plan)
			if why := untested(&p.Review.Rehearsal.Value.Rehearsal); why != "" && p.State.Rehearsed(p.Review) {
				item.Details = append(item.Details, "in its rehearsal, "+why)
			}
		}
		view.Items = append(view.Items, item)
	}
	return view, nil
}

func mayRun(by admin.Person, action order.Action) error {
	if (action == batch.Approve || action == batch.ApproveRollback) && by.Role < admin.Approver {
		return admin.NewProblem(http.StatusForbidden, "forbidden", "approving requires the approver role, but %s has the %s role", orders.Author(by.Name), by.Role)
	}
	return nil
}

// RunBatch implements admin.BatchDesk.
func (f Office) RunBatch(ctx context.Context, by admin.Person, b admin.Batch) (admin.BatchReport, error) {
	cmd := batch.Command{Action: order.Action(b.Action), At: b.At, Reason: b.Reason, AcceptBecause: b.AcceptWarnings}
	if err := mayRun(by, cmd.Action); err != nil {
		return admin.BatchReport{}, err
	}
	for _, item := range b.Items {
		cmd.Items = append(cmd.Items, batch.Item(item))
	}
	report := f.batches.Run(ctx, person(by), cmd)
	view := admin.BatchReport{Revision: string(report.Revision)}
	for _, r := range report.Results {
		result := admin.BatchResult{Cutover: r.Cutover, Status: "ok", Done: r.Done, Detail: r.Note}
		if r.Err != nil {
			result.Status, result.Detail = "failed", r.Err.Error()
		}
		if change.Unconfirmed(r.Err) {
			result.Status = "unknown"
		}
		view.Results = append(view.Results, result)
	}
	return view, nil
}

// PlanSwitch implements admin.BatchDesk.
func (f Office) PlanSwitch(ctx context.Context, by admin.Person, in admin.Switch) (view admin.PlannedSwitch, err error) {
	sw := orders.Switch{Customer: routing.CustomerID(in.Customer), Reason: in.Reason}
	if err = sw.To.UnmarshalText([]byte(in.To)); err == nil && len(in.Numbers) > 0 {
		sw.Numbers, err = orders.ParseNumbers(in.Numbers)
	}
	if err == nil && in.At != "" {
		sw.At, err = order.ParseUpcoming(in.At, "", f.store.Now(), time.LoadLocation)
	}
	if err == nil {
		err = f.records.RequireWriter(ctx) // to settle it
	}
	var id string
	if err == nil {
		id, view.Skipped, err = f.batches.PlanSwitch(ctx, by.Name, sw)
	}
	if err == nil {
		view.Cutover, err = f.Cutover(ctx, id)
	}
	return view, problem(err)
}

// SetSite replaces the settings cutover.accepted_warnings and cutover.preflight.
func (f Office) SetSite(acceptedWarnings []string, preflightHolds bool) {
	f.site.Store(&site{acceptedWarnings, preflightHolds})
}

type site struct {
	acceptedWarnings []string
	preflightHolds   bool
}
