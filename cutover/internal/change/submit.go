package change

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
)

// Change is one action on one cutover.
type Change struct {
	State  *State
	Action order.Action
	At     time.Time       // the new time of a Move
	Reason string          // of a Hold
	Who    string          // requested it, if not the author of the batch
	Audit  docstore.Fields // added to the journal entry of the request; nil writes no entry
}

// Batch is a set of changes to different cutovers that one revision carries. Either all of them
// take effect or none.
type Batch struct {
	Revision cutover.RevisionID
	Who      string
	Changes  []Change
}

// NewBatch returns a Batch with a new revision ID.
func NewBatch(who string, changes ...Change) Batch {
	return Batch{runner.NewRevisionID(), who, changes}
}

// Result is the fleet's answer to a Batch.
type Result struct {
	// Change is the committed revision. It is nil if there is none, or if no timeline had to change.
	Change *runner.Change
	// Err is why the revision is not armed. If Unconfirmed is true of it, the outcome is open.
	Err error
}

// Submit registers a batch, proposes it, and waits until its outcome is recorded in the orders. It
// returns an error if the batch could not be registered and was therefore not proposed. Concurrent
// batches queue, also across edges. Submitting the same batch again has no further effect.
func (s *Service) Submit(ctx context.Context, b Batch) (r Result, err error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	var known failure
	if err = s.Register(ctx, b); err == nil {
		r.Change, r.Err = s.Propose(ctx, b)
		known = failureOf(b.Revision, r.Err)
	} else {
		known = failure{b.Revision, fmt.Sprintf("%.900s", err)}
	}
	cause := cmp.Or(err, r.Err)
	if cause != nil {
		s.abandon(b, known)
	}
	if !Unconfirmed(cause) {
		for _, c := range b.Changes { // the sweeper records what this does not
			s.log.Failure("cannot record the outcome of a change yet", s.await(ctx, c.State.ID(), b.Revision, known), "cutover", c.State.ID())
		}
	}
	return r, err
}

// Register is the first step of Submit: it stores the requests of a batch in their orders.
func (s *Service) Register(ctx context.Context, b Batch) error {
	for _, c := range b.Changes {
		st, who := c.State, cmp.Or(c.Who, b.Who)
		if hasRequest(st.OrderDoc.Value.Requests, b.Revision) {
			continue
		}
		var note ledger.Note
		if c.Audit != nil {
			fields := docstore.Fields{"action": c.Action, "revision": b.Revision}
			maps.Copy(fields, c.Audit)
			note = st.Note("asked", who, docstore.Detail(fields))
		}
		if c.Action == Hold || c.Action == Resume {
			if done, err := s.registerHold(ctx, &c, who, note); err != nil {
				return err
			} else if done {
				continue
			}
		}
		q := orders.Request{Cutover: st.ID(), Action: c.Action, Revision: b.Revision, Who: who, At: st.Status.Now}
		err := s.cfg.Orders.AddRequest(ctx, st.OrderDoc.ID, q, note)
		if err == nil && c.Action == order.ArmAction {
			err = s.startArming(ctx, st, q)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) startArming(ctx context.Context, st *State, q orders.Request) error {
	if st.Recorded() == order.RolledBack && s.onRearm != nil {
		if err := s.onRearm(ctx, string(st.ID())); err != nil {
			return err
		}
	}
	if err := s.cfg.Orders.SetEnded(ctx, st.PlanDoc, ""); err != nil {
		return err
	}
	_, _, err := s.cfg.Orders.Record(ctx, q.Who, st.OrderDoc.ID, order.ArmStarted{Cutover: q.Cutover, Revision: q.Revision, Purpose: st.Plan().Purpose, FOC: st.Plan().FOC})
	return err
}

// Propose is the second step of Submit: it puts the revision of a registered batch before the
// fleet and waits for the answer.
func (s *Service) Propose(ctx context.Context, b Batch) (*runner.Change, error) {
	var edits []runner.Edit
	for _, c := range b.Changes {
		switch st, plan := c.State, c.State.Plan(); c.Action {
		case order.ArmAction:
			list, err := cutover.NewList(st.Order().Numbers)
			if err == nil {
				_, _, err = s.cfg.Orders.GetCutover(ctx, string(plan.ID)) // it may have been deleted
			}
			if Unconfirmed(err) {
				err = &runner.NotAcceptedError{ID: b.Revision, Why: "it could not be sent to the edges: " + err.Error(), Interrupted: true}
			}
			if err != nil {
				return nil, err
			}
			edits = append(edits, runner.ArmEdit(plan.Cutover(list.ID(), list.Len()), list))
		case Resume:
			if c.movesStep() {
				edits = append(edits, runner.TurnEdit(string(c.Action), plan.ID, plan.Purpose.To(), st.resumeTime()))
			}
		case Cancel, Hold:
			if !st.staysPut() {
				edits = append(edits, runner.CancelEdit(plan.ID))
			}
		case order.RollbackAction:
			edits = append(edits, runner.TurnEdit(string(c.Action), plan.ID, plan.Purpose.From(), time.Time{}))
		default:
			edits = append(edits, runner.TurnEdit(string(c.Action), plan.ID, plan.Purpose.To(), c.At))
		}
	}
	if len(edits) == 0 {
		return nil, nil
	}
	return s.cfg.Fleet.Apply(ctx, b.Revision, b.Who, edits...)
}

// await reconciles a cutover until the request for a revision is closed. The fleet has decided, so
// it continues after ctx is canceled.
func (s *Service) await(ctx context.Context, id cutover.ID, revision cutover.RevisionID, known failure) (err error) {
	closed := docstore.Poll(context.WithoutCancel(ctx), Timeout/2, 20*time.Millisecond, func(ctx context.Context) bool {
		var st *State
		st, err = s.reconcile(ctx, string(id), known)
		return err != nil || !hasRequest(st.requests(), revision)
	})
	if !closed {
		return errors.New("not every edge has confirmed that it saved the change")
	}
	return err
}
