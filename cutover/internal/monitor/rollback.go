package monitor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
)

const (
	retryInterval = 5 * time.Second // before a blocked rollback is checked again
	maxProbes     = 3               // test numbers at which the old side is called
	// submitWindow is how long a rollback is submitted again. After that, the test calls that
	// justified it are too old.
	submitWindow = time.Minute
	submitSlack  = 5 * time.Second // how much later the last attempt may still show up in Redis
)

// AutoRollback is the state of a plan's rollback.auto. It runs once per cutover, however often the
// cutover flips.
type AutoRollback struct {
	State     RollbackState      `json:"state,omitempty"`
	At        time.Time          `json:"at,omitzero"` // when it began
	Revision  cutover.RevisionID `json:"revision,omitempty"`
	Rejection string             `json:"trouble,omitempty"` // the fleet's last refusal
	Blocked   string             `json:"because,omitempty"` // why the numbers stay, since this flip
	Checked   time.Time          `json:"tried,omitzero"`    // when Blocked was last determined
}

// RollbackState is the progress of an AutoRollback.
type RollbackState string

// The states after the initial, empty one.
const (
	RollbackRunning RollbackState = "acts"
	RollbackDone    RollbackState = "acted"
	RollbackFailed  RollbackState = "failed" // the fleet did not accept it in time, or an operator came first
)

func (r AutoRollback) forNextFlip() AutoRollback { return AutoRollback{State: r.State, At: r.At} }

// considerRollback starts the rollback if the new side is broken, the plan allows it and the old
// side answers a test call.
func (j *Judge) considerRollback(ctx context.Context, w *watched, doc docstore.Doc[Watch], finding watch.Finding) error {
	r := &doc.Value.Rollback
	if r.State == RollbackRunning {
		return j.continueRollback(ctx, doc) // the edge that started it may be down
	}
	if finding != watch.Broken || w.Plan().Rollback.Auto == nil || w.Status.Now.Sub(r.Checked) < retryInterval || w.Recorded() != order.Flipped {
		return nil
	}
	review, err := j.cfg.Rollbacks.Review(ctx, w.State)
	if err != nil {
		return err
	}
	blocked := w.forbids(r, review.Approvals, j.cfg.Rollbacks.Rules().SecondPerson)
	if blocked == "" {
		blocked = j.probeOldSide(ctx, w)
	}
	if ctx.Err() != nil {
		return nil
	}
	if blocked != "" {
		first := r.Blocked == ""
		if r.Blocked, r.Checked = blocked, w.Status.Now; !first {
			_, err := j.watches.Put(ctx, doc, ledger.Note{})
			return docstore.IgnoreConflict(err)
		}
		_, err := j.record(ctx, w.State, doc, "auto_rollback_refused", docstore.Fields{"page": true},
			fmt.Sprintf("the new side of cutover %s is broken, and the cutover will not roll back automatically: %s. Decide whether to roll back manually", w.ID(), blocked))
		return docstore.IgnoreConflict(err)
	}
	*r = AutoRollback{State: RollbackRunning, At: w.Status.Now, Revision: runner.NewRevisionID()}
	doc, err = j.record(ctx, w.State, doc, "auto_rollback", docstore.Fields{"page": true, "verdict": doc.Value.Verdict},
		fmt.Sprintf("cutover %s is rolling back to %s automatically: the new side is broken, and the old side answers test calls", w.ID(), w.Plan().Purpose.From()))
	if err != nil {
		return docstore.IgnoreConflict(err) // another edge has started it
	}
	return j.continueRollback(ctx, doc)
}

// record writes doc with a journal entry, and pages an operator if fields say so.
func (j *Judge) record(ctx context.Context, st *change.State, doc docstore.Doc[Watch], kind string, fields docstore.Fields, text string) (docstore.Doc[Watch], error) {
	fields["text"] = text
	doc, err := j.watches.Put(ctx, doc, st.Note(kind, Author, docstore.Detail(fields)))
	if err == nil && fields["page"] == true {
		j.page(ctx, st, kind, text)
	}
	return doc, err
}

// forbids returns why the plan does not allow an automatic rollback now, or "".
func (w *watched) forbids(r *AutoRollback, approvals []order.Approval, secondPerson bool) string {
	armed, within := w.OrderDoc.Value.Armed[w.ID()], w.Plan().Rollback.Auto.Within
	approved := !w.PlanDoc.Written().After(armed)
	if secondPerson {
		digest := order.ToArm(w.Order(), w.Plan()).Digest()
		approved = slices.ContainsFunc(approvals, func(a order.Approval) bool {
			return a.Action == order.ArmAction && a.Digest == digest && !a.At.After(armed)
		})
	}
	switch {
	case !approved:
		return "the plan was edited after it was armed, so its rollback.auto setting is not approved"
	case r.State != "":
		return "automatic rollback already ran at " + r.At.UTC().Format(time.RFC3339) + ", and runs only once per cutover"
	case w.Status.Now.Sub(w.flip) > within.Duration():
		return fmt.Sprintf("more than %s (rollback.auto.within) has passed since the flip", within)
	}
	return ""
}

// probeOldSide calls the old side and returns why it is not proven to answer, or "".
func (j *Judge) probeOldSide(ctx context.Context, w *watched) (problem string) {
	numbers := w.Plan().Watch.TestNumbers
	for _, n := range numbers[:min(maxProbes, len(numbers))] {
		began := j.cfg.Clock.Now().Earliest
		call, err := j.cfg.Call(ctx, n, w.Plan().Purpose.From())
		if err != nil {
			return "cannot place a test call to the old side: " + err.Error()
		}
		if !call.Good {
			problem = "the old side did not answer a test call to " + n.String() + ": " + call.Detail
			continue
		}
		// The answer counts only if no edge received a call to that number in the meantime.
		ended := j.cfg.Clock.Now().Latest
		problem = ""
		missing := w.awaitReports(ctx, j.cfg.Fleet, 3*time.Second, func(e *watch.Edge) bool {
			if !e.Came[n].Before(began) {
				problem = fmt.Sprintf("edge %s received a call to %s while the old side was being tested, so the test call may have looped back", e.Name.Name(), n)
			}
			return e.At.After(ended)
		})
		if problem == "" && len(missing) > 0 {
			problem = fmt.Sprintf("edges %v did not report whether the test call to the old side looped back", missing)
		}
		if problem == "" {
			return ""
		}
	}
	return problem
}

// progress is where a running rollback stands.
type progress int

const (
	unsubmitted progress = iota // as far as Redis knows; submitting the same revision again is harmless
	rejected                    // its revision was aborted
	waiting                     // for the fleet, or for its time
	completed                   // it has returned the numbers
	overtaken                   // someone else changed the cutover
	expired                     // submitWindow has passed
)

// progress compares the rollback of flip with the committed timeline. passed reports whether a time
// has passed on every clock.
func (r *AutoRollback) progress(st *change.State, flip time.Time, decision change.Decision, passed func(time.Time) bool) progress {
	current, tl, age := st.FlipTime(), st.Timeline(), st.Status.Now.Sub(r.At)
	switch {
	case decision == change.Committed || decision == change.Accepted:
		switch {
		case current.Equal(flip):
			return overtaken // the rollback was canceled before its time
		case current.IsZero() && tl != nil && !passed(tl.Last()):
			return waiting
		}
		return completed
	case r.Revision != "" && st.Status.Pending != nil && st.Status.Pending.ID == r.Revision:
		return waiting
	case !current.Equal(flip):
		return overtaken
	case age >= submitWindow+submitSlack:
		return expired
	case age >= submitWindow:
		return waiting
	case decision == change.Failed || r.Revision == "":
		return rejected
	}
	return unsubmitted
}

// continueRollback takes the next step of a running rollback. Any edge may call it at any time: the
// revision ID is stored before it is submitted, so the numbers go back once.
func (j *Judge) continueRollback(ctx context.Context, doc docstore.Doc[Watch]) error {
	r := doc.Value.Rollback
	st, err := j.cfg.Cutovers.State(ctx, doc.ID, r.Revision)
	if err != nil || !st.Status.Recovered || st.Status.Committed == nil {
		return err
	}
	decision, why, err := j.cfg.Rollbacks.Decide(ctx, st, orders.Request{Cutover: st.ID(), Action: order.RollbackAction, Revision: r.Revision, Who: Author, At: r.At})
	if err != nil {
		return err
	}
	switch r.progress(st, doc.Value.Flip, decision, j.cfg.Cutovers.Passed) {
	case waiting:
		return nil
	case completed:
		return j.finishRollback(ctx, st, doc, "")
	case overtaken:
		return j.finishRollback(ctx, st, doc, "the cutover was changed in the meantime")
	case expired:
		return j.finishRollback(ctx, st, doc, fmt.Sprintf("the fleet did not accept the rollback within %s: %s", submitWindow, cmp.Or(r.Rejection, why, "no response")))
	case rejected:
		doc.Value.Rollback.Revision = runner.NewRevisionID()
		if doc, err = j.watches.Put(ctx, doc, ledger.Note{}); err != nil {
			return docstore.IgnoreConflict(err)
		}
	}
	bounded, cancel := context.WithTimeout(ctx, submitWindow-st.Status.Now.Sub(r.At))
	defer cancel()
	result, err := j.cfg.Rollbacks.Submit(bounded, change.Batch{Revision: doc.Value.Rollback.Revision, Who: Author,
		Changes: []change.Change{{State: st, Action: order.RollbackAction, Audit: docstore.Fields{"reason": "rollback.auto"}}}})
	if err = cmp.Or(err, result.Err); err == nil || change.Unconfirmed(err) {
		return err
	}
	doc.Value.Rollback.Rejection = fmt.Sprintf("%.900s", err)
	_, putErr := j.watches.Put(ctx, doc, ledger.Note{})
	return errors.Join(err, docstore.IgnoreConflict(putErr))
}

// finishRollback records the end of a rollback. failure is empty if it succeeded.
func (j *Judge) finishRollback(ctx context.Context, st *change.State, doc docstore.Doc[Watch], failure string) error {
	r := &doc.Value.Rollback
	kind, text := "auto_rollback_done", fmt.Sprintf("the numbers of cutover %s are routed to %s again", st.ID(), st.Plan().Purpose.From())
	if r.State, r.Blocked = RollbackDone, failure; failure != "" {
		r.State, kind = RollbackFailed, "auto_rollback_failed"
		text = fmt.Sprintf("the automatic rollback of cutover %s failed: %s. Check the routing of its numbers and the health of the new side, then decide whether to roll back", st.ID(), failure)
	}
	_, err := j.record(ctx, st, doc, kind, docstore.Fields{"page": failure != ""}, text)
	return docstore.IgnoreConflict(err)
}
