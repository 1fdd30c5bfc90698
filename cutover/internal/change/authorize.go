package change

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
)

// Command is an operator's request for an action.
type Command struct {
	Cutover string
	Action  order.Action
	At      string // the new time of a Move
	Digest  string // of the proposal that the operator reviewed
	Reason  string
}

// Authorize checks that a command still means what the operator reviewed and that nothing blocks
// it. It returns the Change to submit.
func (s *Service) Authorize(ctx context.Context, by order.Person, cmd Command) (Change, error) {
	st, err := s.Reconcile(ctx, cmd.Cutover)
	if err != nil {
		return Change{}, err
	}
	p, err := st.Proposal(cmd.Action, cmd.At)
	if err == nil {
		err = checkDigest(&p, cmd.Digest)
	}
	if err != nil {
		return Change{}, err
	}
	blockers, err := s.Blockers(ctx, st, &p, by)
	if err != nil {
		return Change{}, err
	}
	if len(blockers) > 0 {
		details := make([]error, len(blockers))
		for i := range blockers {
			details[i] = errors.New(blockers[i])
		}
		return Change{}, &orders.Error{Code: Blocked, Message: fmt.Sprintf("%s: %s", cmd.Action, blockers[0]), Details: errors.Join(details...)}
	}
	c := Change{State: st, Action: p.Action, Reason: cmd.Reason, Who: by.Name, Audit: docstore.Fields{"digest": p.Digest(), "reason": cmd.Reason}}
	if p.Action == Move {
		c.At = p.Turns[0].At
	}
	return c, nil
}

func checkDigest(p *order.Proposal, reviewed string) error {
	if string(p.Digest()) != reviewed {
		return orders.Errorf(orders.Conflict, "the proposal has changed since you reviewed it (its digest is now %s); review it again", p.Digest())
	}
	return nil
}

// Blockers returns every reason why a person cannot carry out a proposal now.
func (s *Service) Blockers(ctx context.Context, st *State, p *order.Proposal, by order.Person) (blockers []string, err error) {
	add := func(err error) {
		if err != nil {
			blockers = append(blockers, err.Error())
		}
	}
	review, err := s.Review(ctx, st)
	if err != nil {
		return nil, err
	}
	if refusal := s.progress(st, review).refusal(p.Action); refusal != "" {
		return []string{refusal}, nil
	}
	switch plan := st.Plan(); p.Action {
	case order.ArmAction:
		add(st.Order().MayArm(plan.ID, plan.Purpose, plan.FOC))
		report, err := s.cfg.Lint(ctx, st.Order(), plan)
		if err != nil {
			return nil, err
		}
		for _, finding := range report.Blocking(plan.Acknowledged) {
			blockers = append(blockers, fmt.Sprint(finding))
		}
		add(st.checkApproved(p, by, review.Approvals, s.Rules().Policy))
		return blockers, nil // lint has checked the fleet
	case order.RollbackAction:
		if st.Recorded() != order.Flipped {
			add(fmt.Errorf("cutover %s is flipping right now; try again in a second", plan.ID))
		}
		add(st.checkApproved(p, by, review.Approvals, s.Rules().Policy))
	case Hold:
		add(st.CheckHold())
	case Resume:
		add(st.CheckResume())
	case Flip:
		if st.Status.Committed != nil {
			_, err := plan.FlipAt(st.Status.Now.Add(st.Status.Committed.Fleet.Lead))
			add(err)
		}
	}
	if !st.Status.Recovered || st.Status.Committed == nil {
		return append(blockers, "Redis is not initialized or is still recovering; check: cutoverctl store status"), nil
	}
	beats, err := s.cfg.Fleet.Fleet(ctx)
	if err != nil {
		return nil, err
	}
	for _, m := range orders.MissingMembers(&st.Status, beats) {
		add(fmt.Errorf("edge %s has not responded since %s. Start it, or if it is permanently stopped: %s", m.Edge, m.Last.UTC().Format(time.RFC3339), m.Edge.OffCommand()))
	}
	return blockers, nil
}

// Describe explains a proposal to the operator who is asked to confirm it. The console recognizes
// these lines by their first words.
func (st *State) Describe(p *order.Proposal) []string {
	o, plan := st.Order(), st.Plan()
	lines := []string{fmt.Sprintf("order %s: port from %s to %s", o.ID, o.LosingProvider, o.GainingProvider)}
	if o.Kind == order.Switch {
		lines[0] = fmt.Sprintf("routing change by %s, without a port order: %s", plan.Author, o.Note)
	}
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	switch p.Action {
	case order.ArmAction:
		switch plan := p.Plan; plan.Mode {
		case order.Immediate:
			add("it flips as soon as it is armed")
		case order.Scheduled:
			add("it flips at %s", plan.At)
		}
		lines = append(lines, Caveats(p.Plan)...)
	case Cancel:
		add("the upcoming flip is canceled")
	case Hold:
		add("it stays armed, and does not flip until it is resumed or the carrier activates the port")
	case order.RollbackAction:
		add("calls go back to %s; calls in progress stay where they are", p.Turns[0].Authority)
		if p.Replace == "" {
			limit := ""
			if until := st.rollbackDeadline(); !until.IsZero() {
				limit = ", until " + until.Format(time.RFC3339) + " at the latest"
			}
			add("this approves the rollback in advance: after the flip, one operator can roll back alone%s", limit)
		}
	}
	return lines
}

// Caveats returns what an approver must know about a plan besides its numbers and its time.
func Caveats(plan *order.Plan) (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	switch {
	case len(plan.Turns()) == 0:
		trigger := map[order.Mode]string{order.Manual: "on an operator's command", order.OnEvidence: "on evidence of the port"}[plan.Mode]
		add("it flips %s, between %s and %s", trigger, plan.WindowOpen, plan.WindowClose)
	case plan.OnClose == order.FlipOnClose:
		add("it flips no later than the end of its window, %s", plan.WindowClose)
	}
	if auto := plan.Rollback.Auto; auto != nil {
		add("for %s after the flip, it can automatically roll back to %s if test calls fail on the new side but succeed on the old side. "+
			"An automatic rollback can happen only once", auto.Within, plan.Purpose.From())
	}
	var accepted []string
	for _, a := range plan.Acknowledged {
		accepted = append(accepted, a.Warning)
	}
	if accepted != nil {
		add("accepted warnings: %s", strings.Join(accepted, ", "))
	}
	return lines
}
