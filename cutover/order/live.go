package order

import (
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// fleet takes the events of the cutover.
func (s *stepping) fleet(ev Event) string {
	if started, ok := ev.(ArmStarted); ok {
		return s.arming(started)
	}
	live := s.o.Live
	if live == nil {
		return "the order has no active cutover"
	}
	switch ev := ev.(type) {
	case ArmFailed:
		return s.armFailed(ev)
	case ArmCommitted:
		return s.armed(ev.Revision)
	case CutoverCancelled:
		return s.disarmed(ev.Cancels)
	case CancelFailed:
		if live.Phase != Cancelling {
			return "no cancellation of the cutover is in progress"
		}
		s.page("cutover.cancel_failed", "cutover %s could not be canceled and will still flip: %s", live.Cutover, ev.Reason)
		return ""
	case CutoverFlipped:
		return s.flipped(ev)
	case CutoverRolledBack:
		return s.rolledBack(ev)
	case CutoverSettled:
		return s.settled()
	}
	return "this event does not apply to the order"
}

// MayArm says what keeps a cutover of that purpose, planned for that version of
// the commitment, from being armed; nil when nothing does. It is asked again by
// Step. What the fleet knows is Lint's question, not this one's.
func (o Order) MayArm(id cutover.ID, p Purpose, foc string) error {
	if reason := o.mayArm(id, p, foc); reason != "" {
		return &Refused{o.ID, EventName(ArmStarted{}), reason}
	}
	return nil
}

func (o *Order) mayArm(id cutover.ID, p Purpose, foc string) string {
	again := o.Live != nil && (o.Live.Phase == Flipped || o.Live.Phase == RolledBack)
	switch {
	case o.Live.flips() && o.Live.Phase == Cancelling:
		return fmt.Sprintf("cutover %s is being canceled; try again when that has finished", o.Live.Cutover)
	case o.Live.flips():
		return fmt.Sprintf("cutover %s is already %s; move it to another time, or cancel it", o.Live.Cutover, o.Live.Phase)
	case again && o.Live.Cutover != id:
		return fmt.Sprintf("the numbers are still in cutover %s; reuse that cutover ID, or wait until the cutover settles", o.Live.Cutover)
	case (p == Depart) != (o.Kind == PortOut), p.Switches() != (o.Kind == Switch):
		return fmt.Sprintf("the cutover's purpose (%s) does not match the order's kind (%s)", p, o.Kind)
	case o.Kind == Switch:
		return ""
	case !slices.Contains(o.armStates(p, again), o.PortingState):
		problem, fix := o.stateAdvice(p, again)
		return problem + "; " + fix
	case p == Return || again:
		return ""
	}
	switch {
	case len(o.Exceptions) > 0:
		return fmt.Sprintf("the order has an open exception (%s): %s", o.Exceptions[0].Kind, o.Exceptions[0].Reason)
	case o.Cancel != nil:
		return "cancellation of the order was requested: " + o.Cancel.Reason
	case o.FOC != nil && o.FOC.Version != "" && o.FOC.Version != foc:
		return fmt.Sprintf("the cutover was planned for FOC %s, but the current FOC is %s; to update the cutover: cutoverctl reschedule %s", quote(foc), quote(o.FOC.Version), id)
	}
	return o.lacks(
		prerequisite{p == Arrive && o.LOA == nil, "a signed LOA", "loa %s"},
		prerequisite{p == Arrive && o.Validation.State != Validated, "a validated account", "account %s validated"},
		prerequisite{o.FOC == nil || o.FOC.Version == "", "an FOC date", "foc %s TIME"},
	)
}

// armStates are the states in which a purpose may be armed; again means that
// the numbers have flipped before, in the same cutover.
func (o *Order) armStates(p Purpose, again bool) []routing.PortingState {
	tollFree := o.NumberType == routing.TollFree
	switch {
	case p == Depart:
		return []routing.PortingState{routing.PortOutPending, routing.PortedOut}
	case p == Return && tollFree:
		return []routing.PortingState{routing.ROCReversed}
	case p == Return:
		return []routing.PortingState{routing.SnapbackPending}
	case again && tollFree:
		return []routing.PortingState{routing.CPRActive}
	case again:
		return []routing.PortingState{routing.Activating, routing.PartiallyActive, routing.Ported}
	case tollFree:
		return []routing.PortingState{routing.CPRScheduled}
	}
	return []routing.PortingState{routing.FOCConfirmed}
}

func spellings(all []routing.PortingState) []string {
	words := make([]string, len(all))
	for i, st := range all {
		words[i] = st.String()
	}
	return words
}

func (s *stepping) arming(ev ArmStarted) string {
	o := &s.o
	if reason := o.mayArm(ev.Cutover, ev.Purpose, ev.FOC); reason != "" {
		return reason
	}
	live := Live{Cutover: ev.Cutover, Purpose: ev.Purpose, FOC: ev.FOC, Revision: ev.Revision, Phase: Arming, Before: o.Live}
	r := newReport()
	name(r, "revision", string(ev.Revision))
	live.check(r)
	if !r.none() {
		return r.err().Error()
	}
	o.Live = &live
	return ""
}

func (s *stepping) armFailed(ev ArmFailed) string {
	live := s.o.Live
	if live.Revision != ev.Revision || live.Phase != Arming && live.Phase != Cancelling || s.o.PortingState == routing.Armed {
		return fmt.Sprintf("revision %s is not being armed", ev.Revision)
	}
	s.o.Live = live.Before
	s.tell("cutover.arm_failed", "cutover %s was not armed: %s", live.Cutover, ev.Reason)
	return ""
}

func (s *stepping) armed(revision cutover.RevisionID) string {
	live := s.o.Live
	switch live.Phase {
	case Arming:
		if live.Revision != revision {
			return fmt.Sprintf("revision %s is not being armed; the active revision is %s", revision, live.Revision)
		}
		live.Phase = Armed
		if s.o.PortingState == routing.FOCConfirmed {
			s.must(routing.Armed)
		}
		s.tell("cutover.armed", "cutover %s is armed", live.Cutover)
	case Armed:
		live.Revision = revision // a move
	case Cancelling: // it was committed before it could be aborted: cancel what is armed now
		live.Revision = revision
		s.effects = append(s.effects, CancelCutover{live.Cutover, "arming completed after cancellation was requested"})
	default:
		return fmt.Sprintf("cutover %s is %s", live.Cutover, live.Phase)
	}
	return ""
}

func (s *stepping) disarmed(revision cutover.RevisionID) string {
	live := s.o.Live
	switch {
	case !live.flips():
		return fmt.Sprintf("cutover %s is %s; there is nothing to cancel", live.Cutover, live.Phase)
	case live.Revision != revision:
		return fmt.Sprintf("revision %s was canceled, but the active revision is %s", revision, live.Revision)
	}
	if s.o.PortingState == routing.Armed {
		s.must(routing.FOCConfirmed)
	}
	s.o.Live = live.Before
	s.tell("cutover.cancelled", "cutover %s is canceled", live.Cutover)
	return ""
}

// flipped is the instant behind for certain. Whatever was to stop it came too
// late, and somebody must know.
func (s *stepping) flipped(ev CutoverFlipped) string {
	o := &s.o
	live := o.Live
	at := ev.At.UTC().Format(time.RFC3339Nano)
	switch {
	case !live.flips():
		return fmt.Sprintf("cutover %s is already %s", live.Cutover, live.Phase)
	case ev.At.IsZero():
		return "the flip time (the \"at\" field) is missing"
	case live.Revision != ev.Revision:
		return fmt.Sprintf("revision %s flipped, but the active revision is %s", ev.Revision, live.Revision)
	}
	if why := s.broken(); why != "" {
		s.page("cutover.flipped_despite", "cutover %s flipped at %s before it could be canceled (%s); decide whether to roll back",
			live.Cutover, at, why)
	}
	switch {
	case live.Purpose == Return && o.PortingState == routing.SnapbackPending:
		s.must(routing.SnappedBack)
	case live.Purpose == Arrive && o.PortingState == routing.CPRScheduled:
		s.must(routing.CPRActive)
	case live.Purpose == Arrive && o.PortingState == routing.FOCConfirmed:
		s.must(routing.Armed)
		s.must(routing.Activating)
	case live.Purpose == Arrive && o.PortingState == routing.Armed:
		s.must(routing.Activating)
	}
	live.Phase, live.Before = Flipped, nil
	o.Exceptions, o.Cancel = nil, nil
	s.tell("cutover.flipped", "cutover %s flipped at %s: calls go to %s (numbers: %d)", live.Cutover, at, live.Purpose.To(), len(o.Numbers))
	return ""
}

func (s *stepping) rolledBack(ev CutoverRolledBack) string {
	live := s.o.Live
	if live.Phase != Flipped || live.Revision != ev.Replaces {
		return fmt.Sprintf("cutover %s is %s (revision %s); only a flipped cutover can be rolled back", live.Cutover, live.Phase, live.Revision)
	}
	live.Phase, live.Revision = RolledBack, ev.Revision
	s.tell("cutover.rolled_back", "cutover %s was rolled back at %s", live.Cutover, ev.At.UTC().Format(time.RFC3339Nano))
	return ""
}

func (s *stepping) settled() string {
	o := &s.o
	switch live := o.Live; {
	case live.flips():
		return fmt.Sprintf("cutover %s is %s", live.Cutover, live.Phase)
	case live.Phase == Flipped && live.Purpose == Arrive && o.PortingState != routing.Ported && o.PortingState != routing.CPRActive:
		return fmt.Sprintf("the order's state is still %s; the order settles after all numbers are activated", o.PortingState)
	case live.Phase == Flipped && live.Purpose == Arrive && o.emergencyOpen():
		s.page("order.e911_open", "order %s is not settled: %s", o.ID, o.noEmergency())
	case live.Phase == Flipped && live.Purpose == Arrive:
		s.must(routing.Settled)
	}
	o.Live = nil
	s.tell("order.settled", "order %s: the new routing_authority was saved to the number records", o.ID)
	return ""
}
