package order

import (
	"slices"

	"github.com/speakops/sipedge/routing"
)

// IntakePath returns the porting states of a port-in, from none to the state in which it is armed.
func IntakePath(t routing.NumberType) []routing.PortingState {
	if t == routing.TollFree {
		return []routing.PortingState{routing.NoPort, routing.Draft, routing.LOAReady, routing.ROCSubmitted, routing.Released, routing.CPRScheduled}
	}
	return []routing.PortingState{routing.NoPort, routing.Draft, routing.Validating, routing.Submitted, routing.FOCConfirmed}
}

// InIntake reports that o is a port-in on its IntakePath, without a live cutover, an exception or
// a cancellation request.
func (o *Order) InIntake() bool {
	return o.Kind == PortIn && o.Live == nil && o.Cancel == nil && len(o.Exceptions) == 0 && slices.Contains(IntakePath(o.NumberType), o.PortingState)
}

// Confirmed reports that o is in intake and has its LOA, account validation and FOC. Such an order
// belongs at the end of its IntakePath.
func (o *Order) Confirmed() bool {
	return o.InIntake() && o.LOA != nil && o.FOC != nil && o.Validation.State == Validated
}

// alreadyPassed reports that o is confirmed and has passed a state to which it cannot return.
// Scripts record these states after planning, so they must not fail.
func (o *Order) alreadyPassed(st routing.PortingState) bool {
	path := IntakePath(o.NumberType)
	return o.Confirmed() && o.PortingState == path[len(path)-1] && slices.Contains(path[1:], st) &&
		!slices.Contains(routing.NextStates(o.NumberType, o.PortingState), st)
}
