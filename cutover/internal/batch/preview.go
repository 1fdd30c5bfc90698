package batch

import (
	"cmp"
	"context"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/order"
)

// Preview is what an action would do to one cutover.
type Preview struct {
	State    *change.State
	Review   change.Review
	Proposal order.Proposal
	Blockers []string
	Warnings []order.Finding // that a Request must accept
	Arms     bool            // a Request or an Approve arms the cutover
}

// Digest identifies the proposal. For a new plan without a fixed time it identifies the current
// plan, because the new window starts when the command runs.
func (p *Preview) Digest() string {
	if p.Proposal.Action == order.ArmAction && p.Proposal.Plan.Mode == order.Immediate {
		return string(order.ToArm(p.State.Order(), p.State.Plan()).Digest())
	}
	return string(p.Proposal.Digest())
}

// Select returns the unfinished cutovers that an action applies to and that match. due is the time
// of the flip, or else of the FOC or the start of the window.
func (s *Service) Select(ctx context.Context, action order.Action, match func(o *order.Order, due time.Time, zone string) bool) (ids []string, err error) {
	plans, err := s.Plans.Plans().Open(ctx)
	if err != nil {
		return nil, err
	}
	for i := range plans {
		st, err := s.Changes.State(ctx, plans[i].ID)
		var review change.Review
		if err == nil {
			review, err = s.Changes.Review(ctx, st)
		}
		switch {
		case change.Unconfirmed(err):
			return nil, err
		case err != nil: // deleted meanwhile, or unreadable: it must not keep the others from being held
		case s.applies(st, review, action) && match(st.Order(), dueTime(st), st.Plan().WindowOpen.Zone):
			ids = append(ids, plans[i].ID)
		}
	}
	return ids, nil
}

func dueTime(st *change.State) time.Time {
	var foc time.Time
	if o := st.Order(); o.FOC != nil {
		foc = o.FOC.Due.UTC
	}
	return cmp.Or(st.FlipTime(), st.Plan().At.UTC, foc, st.Plan().WindowOpen.UTC)
}

// applies leaves out cutovers that are in the wrong phase or need no such action.
func (s *Service) applies(st *change.State, r change.Review, action order.Action) bool {
	approved := func(a order.Action) bool { return st.Approved(r, a) }
	switch pending := st.Phase() == change.Planned; action {
	case Rehearse:
		return pending
	case Request:
		return pending && r.Request == nil
	case Approve:
		return r.Request != nil || pending && st.Rehearsed(r) && !approved(order.ArmAction)
	case order.ArmAction:
		return st.Allows(action) && approved(action) || pending && !s.Changes.Rules().SecondPerson
	case ApproveRollback:
		return (st.Phase() == order.Flipped || st.Phase() == order.Armed) && !approved(order.RollbackAction)
	case Reschedule:
		return pending || st.Phase() == order.Armed
	case change.Hold:
		return st.Allows(action) && st.Held() == nil
	case change.Resume:
		return st.Held() != nil
	}
	return st.Allows(action)
}

// Preview returns what an action would do now. at is the new time of a Move or a Reschedule.
func (s *Service) Preview(ctx context.Context, by order.Person, id string, action order.Action, at string) (p Preview, err error) {
	if p.State, err = s.Changes.Reconcile(ctx, id); err != nil {
		return p, err
	}
	st := p.State
	review, err := s.Changes.Review(ctx, st)
	if err != nil {
		return p, err
	}
	block := func(err error) {
		if err != nil {
			p.Blockers = append(p.Blockers, err.Error())
		}
	}
	p.Review, p.Proposal = review, order.ToArm(st.Order(), st.Plan())
	switch action {
	case Rehearse:
	case Request:
		p.Arms = !s.Changes.Rules().SecondPerson
		return p, s.lint(ctx, &p)
	case Approve:
		_, err := s.Changes.DraftApproval(ctx, st, by, order.ArmAction)
		block(err)
		p.Arms = review.Request != nil
	case ApproveRollback:
		_, err := s.Changes.DraftApproval(ctx, st, by, order.RollbackAction)
		block(err)
		p.Proposal, _ = st.Proposal(order.RollbackAction, "") // it fails only for a move
	case Reschedule:
		plan, err := rescheduled(st, at)
		block(err)
		if p.Proposal = order.ToArm(st.Order(), &plan); st.Phase() != order.Armed && !st.Allows(order.ArmAction) {
			p.Blockers = append(p.Blockers, s.Changes.Refusal(st, review, order.ArmAction))
		}
	default:
		if p.Proposal, err = st.Proposal(action, at); err != nil {
			block(err)
			return p, nil
		}
		p.Blockers, err = s.Changes.Blockers(ctx, st, &p.Proposal, by)
	}
	return p, err
}

// lint adds what keeps a cutover from being armed, apart from its approval.
func (s *Service) lint(ctx context.Context, p *Preview) error {
	st := p.State
	if refusal := s.Changes.Refusal(st, p.Review, order.ArmAction); refusal != "" {
		p.Blockers = []string{refusal}
		return nil
	}
	report, err := s.Lint(ctx, st.Order(), st.Plan())
	for _, f := range report.Blocking(st.Plan().Acknowledged) {
		if f.Severity == order.Warning {
			p.Warnings = append(p.Warnings, f)
		} else {
			p.Blockers = append(p.Blockers, f.String())
		}
	}
	if err := st.Order().MayArm(st.ID(), st.Plan().Purpose, st.Plan().FOC); err != nil && p.Blockers == nil {
		p.Blockers = []string{err.Error()}
	}
	return err
}

// rescheduled returns the plan of st with a new time.
func rescheduled(st *change.State, at string) (order.Plan, error) {
	var when order.Wall
	if at != "" {
		var err error
		if when, err = order.ParseUpcoming(at, st.Plan().WindowOpen.Zone, st.Status.Now, time.LoadLocation); err != nil {
			return *st.Plan(), err
		}
	}
	return st.Plan().Schedule(st.Order(), when, st.Status.Now, time.LoadLocation)
}
