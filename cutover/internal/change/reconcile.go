package change

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
)

// RequestTTL is the age at which a request's revision can no longer be proposed. It is far above
// Timeout, after which the requesting edge gives up.
const RequestTTL = 2 * time.Minute

// failure is the proposing edge's knowledge that a revision will never be in force.
type failure struct {
	revision cutover.RevisionID
	reason   string
}

// failureOf returns the failure that err proves, if any.
func failureOf(id cutover.RevisionID, err error) failure {
	if err == nil || Unconfirmed(err) {
		return failure{}
	}
	return failure{id, fmt.Sprintf("%.900s", err)}
}

// Reconcile records everything that has happened to a cutover and returns its state afterward.
func (s *Service) Reconcile(ctx context.Context, id string) (*State, error) {
	return s.reconcile(ctx, id, failure{})
}

func (s *Service) reconcile(ctx context.Context, id string, known failure) (*State, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	for {
		st, err := s.State(ctx, id)
		if err != nil {
			return nil, err
		}
		o, err := s.nextOutcome(ctx, st, known)
		if err != nil || o == nil {
			return st, err
		}
		if o.cancelFirst {
			if _, err := s.cfg.Fleet.Apply(ctx, runner.NewRevisionID(), docstore.System, runner.CancelEdit(st.ID())); err != nil {
				return st, err
			}
		}
		if err := s.markEnded(ctx, st, o.Event); err != nil {
			return st, err
		}
		next, effects, err := s.cfg.Orders.Apply(ctx, st.OrderDoc, o.who, o.Event, o.closes)
		if docstore.IsConflict(err) {
			continue
		}
		if err != nil {
			return st, err
		}
		if _, canceled := o.Event.(order.CutoverCancelled); canceled && next.Value.Order.Live == nil {
			s.drop(ctx, o.who, st.ID())
		}
		if why := cancelReason(effects); why != "" {
			if _, known, err = s.requestCancel(ctx, o.who, id, why); err != nil {
				return st, err
			}
		}
	}
}

// NextOutcome returns what Reconcile would record next, or nil.
func (s *Service) NextOutcome(ctx context.Context, st *State) (*Outcome, error) {
	return s.nextOutcome(ctx, st, failure{})
}

func (s *Service) nextOutcome(ctx context.Context, st *State, known failure) (*Outcome, error) {
	if !st.Status.Recovered || st.Status.Committed == nil {
		return nil, nil // the revisions in such a Redis prove nothing
	}
	return st.outcome(func(q orders.Request) (Decision, string, error) { return s.decide(ctx, st, q, known) }, s.Passed)
}

// Decide returns the fate of a request's revision, and the reason if it failed. st must have been
// read with that revision.
func (s *Service) Decide(ctx context.Context, st *State, q orders.Request) (Decision, string, error) {
	return s.decide(ctx, st, q, failure{})
}

// decide treats a revision that Redis does not know as undecided until its proposer reports a
// failure or RequestTTL has passed, because it may be about to be proposed.
func (s *Service) decide(ctx context.Context, st *State, q orders.Request, known failure) (_ Decision, why string, err error) {
	status, prepared := &st.Status, s.cfg.Fleet.Pair().Prepared
	if known.revision == q.Revision {
		why = known.reason
	} else {
		why = s.abandoned.reason(q.Revision, status)
	}
	switch aborted := slices.Contains(status.Aborted, q.Revision); {
	case status.Pending != nil && status.Pending.ID == q.Revision:
		return Undecided, "", nil
	case aborted && prepared != nil && prepared.ID == q.Revision:
		return Undecided, "", nil // a failover can lose the abort until this edge has journaled it
	case aborted:
		return Failed, cmp.Or(why, "the change was aborted; for details: cutoverctl journal"), nil
	case q.Action == Cancel && st.staysPut() && !st.HasPending():
		return Accepted, "", nil // by its own revision or by another
	case slices.Contains(status.Passed, q.Revision):
	case why != "":
		return Failed, why, nil
	case status.Now.Sub(q.At) <= RequestTTL:
		return Undecided, "", nil
	default: // Status remembers only the latest revisions
		if committed, err := s.journalHasCommit(ctx, q); err != nil || !committed {
			return Failed, "the change was requested but never sent to the edges", err
		}
	}
	beats, err := s.cfg.Fleet.Fleet(ctx)
	for _, m := range orders.LiveMembers(status) {
		if !slices.ContainsFunc(beats, func(b runner.Beat) bool { return b.Edge == m && b.Number >= status.Committed.Number }) {
			return Committed, "", err
		}
	}
	return Accepted, "", err
}

// journalHasCommit searches the journal since a request for the commit of its revision.
func (s *Service) journalHasCommit(ctx context.Context, q orders.Request) (bool, error) {
	for before := ""; ; {
		page, err := s.cfg.Chain.EntriesBefore(ctx, before, 500)
		if slices.ContainsFunc(page, func(e ledger.Entry) bool { return e.Kind() == "committed" && e.Get("revision") == string(q.Revision) }) {
			return true, nil
		}
		if err != nil || len(page) == 0 || page[len(page)-1].At().Before(q.At.Add(-time.Hour)) { // the margin covers a clock step
			return false, err
		}
		before = page[len(page)-1].ID
	}
}

// markEnded records in the plan how its cutover ended. It precedes the event, because after a crash
// nothing revisits an order that is no longer live.
func (s *Service) markEnded(ctx context.Context, st *State, ev order.Event) error {
	var ended order.Phase
	switch ev.(type) {
	case order.CutoverSettled:
		ended = Settled
	case order.CutoverCancelled:
		if st.Live().Before != nil {
			return nil // its earlier steps stand
		}
		ended = Cancelled
	default:
		return nil
	}
	return docstore.IgnoreConflict(s.cfg.Orders.SetEnded(ctx, st.PlanDoc, string(ended))) // an edit reopens a plan
}

// drop removes a cutover without steps from the schedule, which frees its numbers. The sweeper
// retries if this fails.
func (s *Service) drop(ctx context.Context, who string, id cutover.ID) {
	status, err := s.cfg.Chain.Status(ctx)
	if tl := status.Committed.Cutover(id); err == nil && tl != nil && len(tl.Turns) == 0 {
		_, err := s.cfg.Fleet.Apply(ctx, runner.NewRevisionID(), who, runner.SettleEdit(id))
		s.log.Failure("cannot remove cutover from the schedule", err, "cutover", id)
	}
}

// Tell applies an event from outside the fleet to an order, and cancels its cutover if the event
// rules out the flip. It returns the order as it is afterward.
func (s *Service) Tell(ctx context.Context, who, id string, ev order.Event) (orders.Order, error) {
	// Record a flip that has just passed first, or an activation would look premature.
	o, err := s.cfg.Orders.Orders().Get(ctx, id)
	if live := o.Value.Order.Live; err == nil && live != nil {
		_, err = s.Reconcile(ctx, string(live.Cutover))
	}
	s.log.Failure("cannot reconcile order", err, "order", id)
	o, effects, err := s.cfg.Orders.Record(ctx, who, id, ev)
	why := cancelReason(effects)
	if err != nil || why == "" {
		return o, err
	}
	live := o.Value.Order.Live.Cutover
	revision, known, err := s.requestCancel(ctx, who, string(live), why)
	if err == nil && revision != "" {
		err = s.await(ctx, live, revision, known)
	}
	s.log.Failure("cannot cancel cutover", err, "cutover", live) // the sweeper retries
	if next, err := s.cfg.Orders.Orders().Get(context.WithoutCancel(ctx), id); err == nil && next.Exists() {
		o = next
	}
	return o, nil
}

// requestCancel cancels a cutover whose order must not flip. Repeating it is harmless. It returns
// the revision of the request that this decides, or "" if none is decided yet.
func (s *Service) requestCancel(ctx context.Context, who, id, reason string) (cutover.RevisionID, failure, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	st, err := s.State(ctx, id)
	if err != nil || st.Live() == nil {
		return "", failure{}, err
	}
	arming, status := st.Live().Revision, &st.Status
	aborted := slices.Contains(status.Aborted, arming)
	if status.Pending != nil && status.Pending.ID == arming {
		_, err := s.cfg.Chain.Abort(ctx, status.Generation, arming, who, ledger.ByOperator, reason)
		aborted = err == nil
	}
	switch {
	case aborted:
		return arming, failure{arming, reason}, nil
	case hasRequest(st.requests(), arming) && !slices.Contains(status.Passed, arming):
		return "", failure{}, nil // it may still be proposed, and is canceled then
	}
	b := NewBatch(who, Change{State: st, Action: Cancel})
	if err := s.Register(ctx, b); err != nil {
		return "", failure{}, err
	}
	if _, err = s.Propose(ctx, b); Unconfirmed(err) {
		return "", failure{}, nil
	}
	return b.Revision, failureOf(b.Revision, err), nil
}

// DeletePlan deletes a plan that is not live and never moved a number.
func (s *Service) DeletePlan(ctx context.Context, who, id, reason string) error {
	st, err := s.Reconcile(ctx, id)
	if err != nil {
		return err
	}
	review, err := s.Review(ctx, st)
	if err != nil {
		return err
	}
	if refusal := s.progress(st, review).refusal(Delete); refusal != "" {
		return orders.Errorf(orders.Refused, "%s", refusal)
	}
	if st.Timeline() != nil {
		s.drop(ctx, who, st.ID())
	}
	return s.cfg.Orders.DeletePlan(ctx, who, st.PlanDoc, reason)
}
