package change

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

const maxApprovals = 64 // kept per cutover

// Approvals are the stored approvals of one cutover.
type Approvals struct {
	Given   []order.Approval         `json:"given"`
	Last    map[order.Action]summary `json:"last,omitempty"`
	Request *ArmRequest              `json:"requested,omitempty"`
}

// Review is what operators have done to prepare a cutover.
type Review struct {
	Approvals []order.Approval
	Rehearsal docstore.Doc[orders.Rehearsal]
	Request   *ArmRequest // nil unless it is still valid
}

// Approvals returns read access to the approvals, by cutover.
func (s *Service) Approvals() docstore.Reader[Approvals] { return s.approvals.Reader() }

// Review reads the approvals and the last rehearsal of a cutover.
func (s *Service) Review(ctx context.Context, st *State) (Review, error) {
	approvals, err := s.approvals.Get(ctx, string(st.ID()))
	if err != nil {
		return Review{}, err
	}
	rehearsal, err := s.cfg.Rehearsals.Get(ctx, string(st.ID()))
	return s.ReviewOf(st, approvals.Value, rehearsal), err
}

// ReviewOf is Review for documents that were already read.
func (s *Service) ReviewOf(st *State, a Approvals, rehearsal docstore.Doc[orders.Rehearsal]) Review {
	return Review{s.Recheck(st, a.Given), rehearsal, s.validRequest(st, a.Request)}
}

// Rehearsed reports whether the current plan passed its last rehearsal.
func (st *State) Rehearsed(r Review) bool {
	return r.Rehearsal.Exists() && len(r.Rehearsal.Value.Failed) == 0 && r.Rehearsal.Value.Digest == order.ToArm(st.Order(), st.Plan()).Digest()
}

// Approved reports whether an action has a valid approval.
func (st *State) Approved(r Review, action order.Action) bool {
	return slices.ContainsFunc(r.Approvals, func(a order.Approval) bool { return a.Action == action && st.Void(a) == "" })
}

// Approve stores a second person's approval of the proposal with the given digest.
func (s *Service) Approve(ctx context.Context, by order.Person, id string, action order.Action, digest string) error {
	st, err := s.Reconcile(ctx, id)
	if err != nil {
		return err
	}
	p := st.approvable(action)
	if err := checkDigest(&p, digest); err != nil {
		return err
	}
	approval, err := s.DraftApproval(ctx, st, by, action)
	if err != nil {
		return err
	}
	if deadline := st.rollbackDeadline(); p.Action == order.RollbackAction && p.Replace == "" && !deadline.IsZero() {
		approval.Expires = deadline
	}
	if p.Action == order.ArmAction {
		approval.Paths = s.paths(st.Order().Numbers)
	}
	approved := st.summarize(&p)
	approved.By, approved.At = by.Name, approval.At
	_, err = s.approvals.Update(ctx, id, func(doc *docstore.Doc[Approvals]) (ledger.Note, error) {
		given, last := append(slices.Clone(doc.Value.Given), approval), map[order.Action]summary{}
		maps.Copy(last, doc.Value.Last)
		last[p.Action] = approved
		doc.Value.Given, doc.Value.Last = given[max(0, len(given)-maxApprovals):], last
		return st.Note("approved", by.Name, docstore.Detail(docstore.Fields{"action": action, "digest": digest, "expires": approval.Expires})), nil
	})
	return err
}

// DraftApproval returns the approval that a person could give now, or why they cannot.
func (s *Service) DraftApproval(ctx context.Context, st *State, by order.Person, action order.Action) (order.Approval, error) {
	if ended := st.PlanDoc.Value.Ended; action == order.RollbackAction && st.Live() == nil && ended != "" {
		return order.Approval{}, orders.Errorf(orders.Refused, "cutover %s is %s, so there is nothing to roll back", st.ID(), ended)
	}
	review, err := s.Review(ctx, st)
	if err != nil {
		return order.Approval{}, err
	}
	policy := s.Rules().Policy
	if q := review.Request; q != nil && action == order.ArmAction && policy.SecondPerson && by.Is(q.By.Name) {
		return order.Approval{}, &order.Disapproved{Action: action, Reason: by.Name + " requested this approval, so a second person must approve"}
	}
	var rehearsal *order.Rehearsal
	if review.Rehearsal.Exists() {
		rehearsal = &review.Rehearsal.Value.Rehearsal
	}
	return order.Approve(st.approvable(action), by, rehearsal, st.Status.Now, policy)
}

// rollbackDeadline returns until when the plan keeps the old side ready, or the zero time. Before
// the flip it counts from the end of the window, because the flip can be moved there.
func (st *State) rollbackDeadline() time.Time {
	plan := st.Plan()
	if plan.Rollback.Within == 0 {
		return time.Time{}
	}
	flip := plan.WindowClose.UTC
	if tl := st.Timeline(); tl != nil && len(tl.Turns) > 0 && tl.At(st.Status.Now) == plan.Purpose.To() {
		flip = tl.Last()
	}
	return flip.Add(plan.Rollback.Within.Duration()).UTC()
}

// inAdvance reports whether a is the approval of a rollback that was given before the flip.
func (st *State) inAdvance(a order.Approval) bool {
	return a.Action == order.RollbackAction && a.Digest == st.advanceRollback().Digest()
}

// covered returns the proposal that a must match.
func (st *State) covered(a order.Approval) order.Proposal {
	if st.inAdvance(a) {
		return st.advanceRollback()
	}
	return st.approvable(a.Action)
}

// Expires returns when an approval ends. One given in advance ends with the rollback deadline.
func (st *State) Expires(a order.Approval) time.Time {
	if until := st.rollbackDeadline(); !until.IsZero() && until.Before(a.Expires) && st.inAdvance(a) {
		return until
	}
	return a.Expires
}

// Void returns why an approval is no longer valid, or "". The console recognizes a used approval by
// the first words.
func (st *State) Void(a order.Approval) string {
	used, what := st.OrderDoc.Value.Armed[st.ID()], "arm command"
	if a.Action == order.RollbackAction {
		used, what = st.OrderDoc.Value.RolledBack[st.ID()], "rollback"
	}
	if !used.IsZero() && !a.At.After(used) {
		return fmt.Sprintf("it was used by the %s at %s; an approval can be used only once", what, used.Format(time.RFC3339))
	}
	a.Expires = st.Expires(a)
	return a.Void(st.covered(a), st.Status.Now)
}

// checkApproved returns why a person may not carry out a proposal that needs a second person.
func (st *State) checkApproved(p *order.Proposal, by order.Person, approvals []order.Approval, policy order.Policy) error {
	err := order.MayAct(*p, by, nil, st.Status.Now, policy)
	for _, a := range approvals {
		if err == nil || a.Action != p.Action {
			continue
		}
		if why := st.Void(a); why != "" {
			err = &order.Disapproved{Action: p.Action, Reason: fmt.Sprintf("the approval by %s is no longer valid: %s", a.By.Name, why)}
		} else {
			err = order.MayAct(st.covered(a), by, []order.Approval{a}, st.Status.Now, policy)
		}
	}
	return err
}

// summary is the gist of an approved proposal, kept so that the next approver sees what changed.
type summary struct {
	Digest   order.Digest `json:"digest"`
	By       string       `json:"by"`
	At       time.Time    `json:"at"`
	Count    int          `json:"count"`
	Numbers  string       `json:"numbers"` // a hash
	Losing   string       `json:"losing"`
	Gaining  string       `json:"gaining"`
	When     string       `json:"when"`
	Rollback string       `json:"rollback,omitempty"` // stored and compared, so its wording is fixed
}

func (st *State) summarize(p *order.Proposal) summary {
	o, plan, hash := st.Order(), st.Plan(), sha256.New()
	for _, n := range o.Numbers {
		_, _ = fmt.Fprintln(hash, n) // a hash never fails
	}
	s := summary{Digest: p.Digest(), Count: len(o.Numbers), Numbers: hex.EncodeToString(hash.Sum(nil)[:16]),
		Losing: string(o.LosingProvider), Gaining: string(o.GainingProvider), When: plan.At.String(), Rollback: "by people"}
	if plan.At.IsZero() {
		s.When = string(plan.Mode) + ", between " + plan.WindowOpen.String() + " and " + plan.WindowClose.String()
	}
	if within := plan.Rollback.Within; within != 0 {
		s.Rollback += " within " + within.String()
	}
	if auto := plan.Rollback.Auto; auto != nil {
		s.Rollback += " or by itself within " + auto.Within.String()
	}
	return s
}

var rollbackWords = strings.NewReplacer("by people", "manual", "by itself", "automatic")

// SinceApproval returns how a proposal differs from the last approved one, and who approved that.
func (s *Service) SinceApproval(ctx context.Context, st *State, p *order.Proposal) (differences []string, approver string, err error) {
	doc, err := s.approvals.Get(ctx, string(st.ID()))
	old := doc.Value.Last[p.Action]
	if err != nil || old.Digest == "" || old.Digest == p.Digest() {
		return nil, "", err
	}
	now := st.summarize(p)
	compare := func(what, is, was string) {
		if is != was {
			differences = append(differences, what+" "+is+" instead of "+was)
		}
	}
	compare("it flips at", now.When, old.When)
	compare("the losing provider is", now.Losing, old.Losing)
	compare("the gaining provider is", now.Gaining, old.Gaining)
	if old.Rollback != "" {
		compare("rollback is", rollbackWords.Replace(now.Rollback), rollbackWords.Replace(old.Rollback))
	}
	switch {
	case now.Count != old.Count:
		differences = append(differences, fmt.Sprintf("it moves %d numbers instead of %d", now.Count, old.Count))
	case now.Numbers != old.Numbers:
		differences = append(differences, "some of the numbers are different")
	case differences == nil:
		differences = []string{"the numbers, time and carriers are the same, but something else changed: a document, a warning, another plan setting or the fleet's state"}
	}
	return differences, old.By, nil
}
