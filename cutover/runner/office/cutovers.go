package office

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/monitor"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// phaseOrder sorts the list of cutovers.
var phaseOrder = []order.Phase{order.Flipped, order.Arming, order.Armed, order.Cancelling, order.RolledBack, change.Planned, change.Cancelled, change.Settled}

// Cutovers implements admin.CutoverReader.
func (f Office) Cutovers(ctx context.Context) ([]admin.Cutover, error) {
	return f.CutoversSince(ctx, time.Time{})
}

// CutoversSince is like Cutovers, but leaves out those that ended before t.
func (f Office) CutoversSince(ctx context.Context, t time.Time) ([]admin.Cutover, error) {
	plans, err := f.orders.Plans().Since(ctx, t)
	if err != nil {
		return nil, problem(err)
	}
	ids, orderIDs := docstore.IDs(plans), make([]string, len(plans))
	for i := range plans {
		orderIDs[i] = string(plans[i].Value.Plan.Order)
	}
	owners, ordersErr := f.orders.Orders().Lookup(ctx, orderIDs)
	approvals, approvalsErr := f.changes.Approvals().Lookup(ctx, ids)
	rehearsals, rehearsalsErr := f.rehearser.Rehearsals().Lookup(ctx, ids)
	watches, watchesErr := f.judge.Watches().Lookup(ctx, ids)
	status, err := f.opts.Chain.Status(ctx)
	if err = cmp.Or(ordersErr, approvalsErr, rehearsalsErr, watchesErr, err); err != nil {
		return nil, problem(err)
	}
	byPhase, st := map[order.Phase][]admin.Cutover{}, &change.State{Status: status}
	for i := range plans {
		if st.PlanDoc, st.OrderDoc = plans[i], owners[i]; st.OrderDoc.Exists() {
			view := f.cutoverView(st, f.changes.ReviewOf(st, approvals[i].Value, rehearsals[i]), watches[i].Value)
			byPhase[order.Phase(view.Phase)] = append(byPhase[order.Phase(view.Phase)], view)
		}
	}
	views := make([]admin.Cutover, 0, len(plans))
	for _, phase := range phaseOrder {
		views = append(views, byPhase[phase]...)
	}
	f.journal.addFirstCalls(ctx, views)
	return views, nil
}

// Cutover implements admin.CutoverReader.
func (f Office) Cutover(ctx context.Context, id string) (admin.Cutover, error) {
	st, err := f.changes.State(ctx, id)
	if err != nil {
		return admin.Cutover{}, problem(err)
	}
	view, err := f.readCutoverView(ctx, st)
	return view, problem(err)
}

func (f Office) readCutoverView(ctx context.Context, st *change.State) (admin.Cutover, error) {
	review, err := f.changes.Review(ctx, st)
	w, watchErr := f.judge.Watches().Get(ctx, string(st.ID()))
	views := []admin.Cutover{f.cutoverView(st, review, w.Value)}
	f.journal.addFirstCalls(ctx, views)
	return views[0], cmp.Or(err, watchErr)
}

// addCutover adds the view and the lint of a plan, which may not be stored yet, to planned. ignore
// selects findings to leave out and may be nil.
func (f Office) addCutover(ctx context.Context, planned *admin.Planned, o orders.Order, p orders.Plan, ignore func(order.Finding) bool) (err error) {
	st := &change.State{OrderDoc: o, PlanDoc: p}
	if st.Status, err = f.opts.Chain.Status(ctx); err != nil {
		return err
	}
	view, err := f.readCutoverView(ctx, st)
	if err != nil {
		return err
	}
	report, err := f.linter.Lint(ctx, st.Order(), st.Plan())
	if ignore != nil {
		report.Findings = slices.DeleteFunc(report.Findings, ignore)
	}
	planned.Cutover, planned.Lint = &view, lintView(report, st.Plan())
	return err
}

func (f Office) cutoverView(st *change.State, review change.Review, w monitor.Watch) admin.Cutover {
	p, phase := st.Plan(), st.Phase()
	view := admin.Cutover{
		Cutover: string(p.ID), Order: string(p.Order), Count: len(st.Order().Numbers), Purpose: string(p.Purpose), Mode: string(p.Mode),
		Phase: string(phase), Open: p.WindowOpen.UTC, Close: p.WindowClose.UTC, Zone: p.WindowOpen.Zone, Holder: f.holder(st).String(), Plan: p.Revision, Author: p.Author,
		Steps: []admin.StepOf{}, Watch: watchView(p, &w), E911Open: e911Open(st),
	}
	flip := st.FlipTime()
	if phase == change.Settled { // its timeline is gone
		flip = w.Flip.UTC()
	}
	if !flip.IsZero() && !flip.Equal(p.At.UTC) {
		view.At = &flip
	} else if !p.At.IsZero() {
		view.At, view.AtSaid = new(p.At.UTC), fmt.Sprintf("%s %s (%s)", p.At.Local, p.At.Zone, p.At.UTC.UTC().Format(time.RFC3339)) // clients parse this format
	}
	if within := p.Rollback.Within; within > 0 && view.At != nil {
		view.Return = new(view.At.Add(within.Duration()))
	}
	if tl := st.Timeline(); tl != nil {
		view.Steps = stepViews(tl.Turns)
		view.Revision = &admin.RevisionRef{ID: string(st.Status.Committed.ID), Number: st.Status.Committed.Number, Since: st.Status.Since}
	}
	if hold := st.Held(); hold != nil {
		view.Held = &admin.Hold{By: hold.By, Reason: hold.Reason, Since: hold.At}
	}
	if review.Request != nil {
		view.Requested = review.Request.By.Name
	}
	if st.HasPending() {
		view.Pending = pendingView(&st.Status)
	}
	for _, a := range review.Approvals {
		view.Approvals = append(view.Approvals, admin.Approval{Action: string(a.Action), By: a.By.Name, At: a.At, Expires: st.Expires(a), Void: st.Void(a)})
	}
	if st.Rehearsed(review) {
		view.Rehearsed, view.Untested = new(review.Rehearsal.Value.At), untested(&review.Rehearsal.Value.Rehearsal)
	}
	for _, step := range f.changes.NextSteps(st, review) {
		view.Next = append(view.Next, admin.Next{Command: step.Command, For: step.Purpose})
	}
	return view
}

func stepViews(turns []routing.Turn) []admin.StepOf {
	views := make([]admin.StepOf, len(turns))
	for i, t := range turns {
		views[i] = admin.StepOf{At: t.At.UTC(), Authority: t.Authority.String()}
	}
	return views
}

// holder returns the side that has the numbers now.
func (f Office) holder(st *change.State) routing.RoutingAuthority {
	if tl := st.Timeline(); tl != nil {
		return tl.At(st.Status.Now)
	}
	if numbers := st.Order().Numbers; len(numbers) > 0 {
		if r, ok := f.opts.Table.Get(numbers[0]); ok {
			return r.RoutingAuthority
		}
	}
	return st.Plan().Purpose.From()
}

// Lint implements admin.CutoverReader.
func (f Office) Lint(ctx context.Context, id string) (admin.Lint, error) {
	o, p, err := f.orders.GetCutover(ctx, id)
	return f.lintAfter(ctx, o, p, err)
}

// Acknowledge implements admin.CutoverDesk.
func (f Office) Acknowledge(ctx context.Context, by admin.Person, id string, a admin.Acknowledgement) (admin.Lint, error) {
	o, p, err := f.orders.Acknowledge(ctx, by.Name, id, a.Warnings, a.Because)
	return f.lintAfter(ctx, o, p, err)
}

func (f Office) lintAfter(ctx context.Context, o orders.Order, p orders.Plan, err error) (admin.Lint, error) {
	if err != nil {
		return admin.Lint{}, problem(err)
	}
	report, err := f.linter.Lint(ctx, &o.Value.Order, &p.Value.Plan)
	return lintView(report, &p.Value.Plan), problem(err)
}

func lintView(r order.Report, p *order.Plan) admin.Lint {
	view := admin.Lint{Zone: p.WindowOpen.Zone, Findings: make([]admin.Finding, 0, len(r.Findings)), Blocking: len(r.Blocking(p.Acknowledged))}
	for _, x := range r.Findings {
		finding := admin.Finding{Name: x.Name, Severity: string(x.Severity), Where: x.Where, Text: x.Text, Do: x.Do, Count: x.Count}
		for _, n := range x.Numbers {
			finding.Numbers = append(finding.Numbers, n.String())
		}
		if x.AcceptedBySite {
			finding.Acknowledged = "cutover.accepted_warnings"
		}
		for _, a := range p.Acknowledged {
			if x.Severity == order.Warning && a.Warning == x.Name {
				finding.Acknowledged = a.By
			}
		}
		view.Findings = append(view.Findings, finding)
	}
	return view
}

// Rehearse implements admin.CutoverDesk.
func (f Office) Rehearse(ctx context.Context, by admin.Person, id string) (admin.Rehearsal, error) {
	o, p, err := f.orders.GetCutover(ctx, id)
	if err != nil {
		return admin.Rehearsal{}, problem(err)
	}
	r, err := f.rehearser.Rehearse(ctx, by.Name, &o.Value.Order, &p.Value.Plan)
	return rehearsalView(&r, &p.Value.Plan), problem(err)
}

// LastRehearsal implements admin.RehearsalReader.
func (f Office) LastRehearsal(ctx context.Context, id string) (admin.Rehearsal, error) {
	_, p, err := f.orders.GetCutover(ctx, id)
	if err != nil {
		return admin.Rehearsal{}, problem(err)
	}
	r, err := f.rehearser.Rehearsals().Get(ctx, id)
	if err == nil && !r.Exists() {
		err = admin.NewProblem(http.StatusNotFound, "not_rehearsed", "cutover %s has not been rehearsed; run: cutoverctl rehearse %s", id, id)
	}
	return rehearsalView(&r.Value, &p.Value.Plan), problem(err)
}

func rehearsalView(r *orders.Rehearsal, p *order.Plan) admin.Rehearsal {
	view := admin.Rehearsal{Digest: string(r.Digest), At: r.At, By: r.By, Passed: len(r.Failed) == 0, Untested: untested(&r.Rehearsal), Failures: r.Failed, Lint: lintView(r.Lint, p)}
	for _, e := range r.Edges {
		stage := admin.RehearsalStage{Edge: e.Edge}
		for _, a := range e.Asked {
			stage.Right, stage.Wrong = stage.Right+a.Right, stage.Wrong+a.Count
		}
		for _, probe := range e.Probes {
			if !probe.Alive {
				stage.Probes = append(stage.Probes, string(probe.Route)+"/"+string(probe.Gateway))
			}
		}
		for _, c := range e.Calls {
			result := "ok"
			if !c.Good {
				result = c.Detail
			}
			stage.Calls = append(stage.Calls, c.Side.String()+": "+result)
		}
		if e.Uncalled != "" {
			stage.Calls = append(stage.Calls, "none: "+e.Uncalled)
		}
		view.Edges = append(view.Edges, stage)
	}
	return view
}
