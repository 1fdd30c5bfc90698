package office

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/sipedge/admin"
)

// sampleNumbers is how many numbers a proposal lists.
const sampleNumbers = 5

// Proposal implements admin.CutoverReader.
func (f Office) Proposal(ctx context.Context, id, action, at string) (admin.Proposal, error) {
	st, err := f.changes.Reconcile(ctx, id)
	if err != nil {
		return admin.Proposal{}, problem(err)
	}
	p, err := st.Proposal(order.Action(action), at)
	if err != nil {
		return admin.Proposal{}, problem(err)
	}
	view, err := f.proposalView(ctx, st, &p)
	if err == nil {
		view.Hinders, err = f.changes.Blockers(ctx, st, &p, person(admin.Asker(ctx)))
	}
	return view, problem(err)
}

func (f Office) proposalView(ctx context.Context, st *change.State, p *order.Proposal) (view admin.Proposal, err error) {
	numbers := st.Order().Numbers
	view = admin.Proposal{Cutover: string(st.ID()), Action: string(p.Action), Digest: string(p.Digest()), Count: len(numbers), From: f.holder(st).String(),
		To: st.Plan().Purpose.To().String(), Zone: p.Plan.WindowOpen.Zone, Steps: []admin.StepOf{}, Says: st.Describe(p)}
	for _, n := range numbers[:min(sampleNumbers, len(numbers))] {
		view.Numbers = append(view.Numbers, n.String())
	}
	if last := len(p.Turns) - 1; last >= 0 {
		if view.To = p.Turns[last].Authority.String(); !p.Turns[last].At.IsZero() {
			view.Steps = stepViews(p.Turns)
		} else if st.Status.Committed != nil {
			view.Earliest = st.Status.Committed.Fleet.Lead.String() + " after it is accepted"
		}
	}
	if p.Action == change.Cancel || p.Action == change.Hold {
		view.To = view.From
	}
	review, err := f.changes.Review(ctx, st)
	if q := review.Request; q != nil && p.Action == order.ArmAction {
		view.Says = append(view.Says, strings.TrimSuffix(fmt.Sprintf("approving also arms it, as requested by %s: %s", q.By.Name, q.Reason), ": "))
	}
	if err == nil {
		view.Since, view.Approved, err = f.changes.SinceApproval(ctx, st, p)
	}
	return view, err
}

// Approve implements admin.CutoverDesk.
func (f Office) Approve(ctx context.Context, by admin.Person, id string, a admin.Approving) (admin.Cutover, error) {
	if err := f.changes.Approve(ctx, person(by), id, order.Action(a.Action), a.Digest); err != nil {
		return admin.Cutover{}, problem(err)
	}
	if order.Action(a.Action) == order.ArmAction {
		if err := f.batches.ArmRequested(ctx, by.Name, id); err != nil {
			return admin.Cutover{}, admin.NewProblem(http.StatusConflict, "not_armed", "cutover %s is approved, but arming it did not complete: %s. Check it: cutoverctl cutovers %[1]s", id, err)
		}
	}
	return f.Cutover(ctx, id)
}

// Arm implements admin.CutoverDesk.
func (f Office) Arm(ctx context.Context, by admin.Person, id string, a admin.Acting) (admin.Changed, error) {
	return f.act(ctx, by, id, order.ArmAction, a, "")
}

// Cancel implements admin.CutoverDesk.
func (f Office) Cancel(ctx context.Context, by admin.Person, id string, a admin.Acting) (admin.Changed, error) {
	return f.act(ctx, by, id, change.Cancel, a, "")
}

// Move implements admin.CutoverDesk.
func (f Office) Move(ctx context.Context, by admin.Person, id string, m admin.Moving) (admin.Changed, error) {
	return f.act(ctx, by, id, change.Move, m.Acting, m.At)
}

// Flip implements admin.CutoverDesk.
func (f Office) Flip(ctx context.Context, by admin.Person, id string, a admin.Acting) (admin.Changed, error) {
	return f.act(ctx, by, id, change.Flip, a, "")
}

// Rollback implements admin.CutoverDesk.
func (f Office) Rollback(ctx context.Context, by admin.Person, id string, a admin.Acting) (admin.Changed, error) {
	return f.act(ctx, by, id, order.RollbackAction, a, "")
}

func (f Office) act(ctx context.Context, by admin.Person, id string, action order.Action, a admin.Acting, at string) (admin.Changed, error) {
	bounded, cancel := context.WithTimeout(ctx, change.Timeout)
	defer cancel()
	c, err := f.changes.Authorize(bounded, person(by), change.Command{Cutover: id, Action: action, At: at, Digest: a.Digest, Reason: a.Reason})
	if err != nil {
		return admin.Changed{}, problem(err)
	}
	batch := change.NewBatch(by.Name, c)
	result, err := f.changes.Submit(bounded, batch)
	if err != nil {
		return admin.Changed{}, problem(err)
	}
	view := admin.Changed{State: "committed", Revision: admin.RevisionRef{ID: string(batch.Revision)}, Says: "every edge has saved the change and no longer needs Redis to apply it"}
	if made := result.Change; made != nil {
		outlook := "no flip is scheduled"
		if tl := made.Revision.Cutover(c.State.ID()); tl != nil && tl.Last().After(f.store.Now()) {
			outlook = fmt.Sprintf("calls go to %s starting %s", tl.Final(), tl.Last().UTC().Format("2006-01-02T15:04:05.000Z07:00"))
		}
		if view.Revision.Number, view.Says = made.Revision.Number, view.Says+"; "+outlook; made.Spread != nil {
			view.Replicas = made.Spread.String()
		}
		for _, m := range made.Missing {
			view.Missing = append(view.Missing, admin.Missing{Edge: string(m)})
		}
	} else if result.Err == nil { // no timeline had to change
		view.Revision.ID = string(c.State.Status.Committed.ID)
	}
	switch rejected, aborted := errors.AsType[*runner.NotAcceptedError](result.Err); {
	case aborted:
		view.State, view.Says = "aborted", rejected.Error()
		view.Retry = rejected.Interrupted || len(rejected.Silent) > 0 && f.members.Removes()
		for _, edge := range rejected.Silent {
			view.Missing = append(view.Missing, admin.Missing{Edge: string(edge.Edge), Because: edge.Why, Heartbeat: optional(edge.Last)})
		}
	case change.Unconfirmed(result.Err):
		view.State, view.Says = "waiting", result.Err.Error()
	case result.Err != nil:
		return view, refusal(result.Err)
	}
	// The outcome stands even if Redis fails now.
	reading, cancel := context.WithTimeout(context.WithoutCancel(ctx), change.Timeout/4)
	defer cancel()
	if view.Cutover, err = f.Cutover(reading, id); err != nil {
		view.Cutover = admin.Cutover{Cutover: id, Order: c.State.OrderDoc.ID}
	}
	return view, nil
}
