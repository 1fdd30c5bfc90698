package change

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Step is a command that an operator can run next.
type Step struct {
	Command string
	Purpose string
}

// allowed lists the actions of each phase. It does not depend on the mode, which only decides the
// time of the flip.
var allowed = map[order.Phase][]order.Action{
	Planned:          {order.ArmAction, Delete},
	Cancelled:        {order.ArmAction, Delete},
	order.Armed:      {Flip, Move, Cancel, Hold, Resume},
	order.Cancelling: {Cancel},
	order.Flipped:    {order.RollbackAction},
	order.RolledBack: {order.ArmAction},
}

var requirements = map[order.Action]string{
	order.ArmAction:      "only a planned, canceled or rolled-back cutover can be armed",
	Flip:                 "only an armed cutover can flip",
	Move:                 "only an armed cutover can be moved to another time",
	Hold:                 "only an armed cutover can be put on hold",
	Resume:               "only a cutover that is on hold can be resumed",
	Cancel:               "there is no upcoming flip to cancel",
	order.RollbackAction: "only a flipped cutover can be rolled back",
	Delete:               "only an inactive cutover that never moved a number can be deleted",
}

// progress holds the facts that decide the next steps for a cutover.
type progress struct {
	cutover, order   string
	phase            order.Phase
	purpose          order.Purpose
	state            routing.PortingState // of the order
	beforeWindow     bool
	windowClose      time.Time
	expired          bool // its time or window has passed, so it cannot be armed
	held             bool
	requested        bool // its approval arms it
	rollingBack      bool // a rollback is committed and has not taken effect
	secondPerson     bool
	rehearsed        bool
	armApproved      bool
	rollbackApproved bool
}

// NextSteps returns the commands that an operator can run next, the usual one first.
func (s *Service) NextSteps(st *State, r Review) []Step { return s.progress(st, r).steps() }

func (s *Service) progress(st *State, r Review) *progress {
	plan, now, policy := st.Plan(), st.Status.Now, s.Rules().Policy
	return &progress{
		cutover: string(plan.ID), order: string(plan.Order), phase: st.Phase(), purpose: plan.Purpose, state: st.Order().PortingState,
		beforeWindow: now.Before(plan.WindowOpen.UTC), windowClose: plan.WindowClose.UTC,
		expired:      now.After(plan.WindowClose.UTC) || plan.Mode == order.Scheduled && now.After(plan.At.UTC),
		rollingBack:  st.Timeline() != nil && st.FlipTime().IsZero(),
		secondPerson: policy.SecondPerson, rehearsed: !policy.WantsRehearsal || st.Rehearsed(r),
		held: st.Held() != nil, requested: r.Request != nil,
		armApproved: st.Approved(r, order.ArmAction), rollbackApproved: st.Approved(r, order.RollbackAction),
	}
}

// Allows reports whether the phase of the cutover allows an action.
func (st *State) Allows(a order.Action) bool { return slices.Contains(allowed[st.Phase()], a) }

// Refusal returns why the phase of a cutover does not allow an action, with the next steps, or "".
func (s *Service) Refusal(st *State, r Review, a order.Action) string {
	return s.progress(st, r).refusal(a)
}

// refusal returns why the phase does not allow an action, with the next steps, or "".
func (p *progress) refusal(a order.Action) string {
	if slices.Contains(allowed[p.phase], a) {
		return ""
	}
	var next []string
	for _, step := range p.steps() {
		next = append(next, step.Command+" ("+step.Purpose+")")
	}
	return fmt.Sprintf("cutover %s is %s; %s. Next: %s", p.cutover, p.phase, requirements[a], strings.Join(next, ", or "))
}

func (p *progress) steps() (steps []Step) {
	add := func(when bool, purpose, command string, args ...any) {
		if when {
			steps = append(steps, Step{"cutoverctl " + fmt.Sprintf(command, args...), purpose})
		}
	}
	approveRollback := func() {
		add(p.secondPerson && !p.rollbackApproved, "have a second person approve a rollback", "approve %s --action rollback", p.cutover)
	}
	switch p.phase {
	case Planned, Cancelled, order.RolledBack:
		switch {
		case p.expired:
			add(true, "choose a new time, because the planned time or window has passed", "reschedule %s --at TIME", p.cutover)
		case p.secondPerson && p.requested && p.rehearsed && !p.armApproved:
			add(true, "have a second person approve it, which also arms it", "approve %s", p.cutover)
		case p.secondPerson && !p.rehearsed:
			add(true, "lint, rehearse, and request approval to arm", "request %s", p.cutover)
			add(true, "see what blocks arming", "lint %s", p.cutover)
			add(true, "run the rehearsal required for approval", "rehearse %s", p.cutover)
		case p.secondPerson && !p.armApproved:
			add(true, "have a second person approve it", "approve %s", p.cutover)
		default:
			add(true, "arm it so that it flips as planned", "arm %s", p.cutover)
		}
		add(p.phase != order.RolledBack, "if it was planned by mistake", `cutovers delete %s --reason "planned by mistake"`, p.cutover)
		add(p.phase == order.RolledBack && p.purpose == order.Arrive, "also reverse the port at the carriers (routing does not change)",
			`orders snapback %s --reason "rolled back permanently"`, p.order)
	case order.Arming:
		add(true, "see which edges have not confirmed yet", "status %s", p.cutover)
	case order.Armed:
		add(p.held, "put the flip back on the schedule", "resume %s", p.cutover)
		add(!p.beforeWindow, "flip now", "flip %s", p.cutover)
		add(true, "flip at another time in the window (the latest allowed time is shown)", "move %s --at %s", p.cutover, p.windowClose.UTC().Format(time.RFC3339))
		add(!p.held, "postpone the flip and keep the approval", "hold %s", p.cutover)
		add(true, "cancel the flip", "cancel %s", p.cutover)
		approveRollback()
	case order.Cancelling:
		add(true, "retry the cancellation", "cancel %s", p.cutover)
	case order.Flipped:
		if p.rollingBack {
			add(true, "watch the rollback, which takes effect within seconds", "status %s", p.cutover)
			break
		}
		approveRollback()
		add(true, "return the numbers to the old side", "rollback %s", p.cutover)
		add(p.purpose == order.Arrive && (p.state == routing.Activating || p.state == routing.PartiallyActive),
			"once the port is active; the cutover then settles automatically", "orders activated %s", p.order)
	case Settled:
		add(true, "this cutover is complete; to move the numbers again, create a new plan", "plan FILE")
	}
	return steps
}
