package order

import (
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// A switch changes routing_authority without a port. It is stored as an order without providers,
// papers or a porting state, so that it is approved, armed, rolled back and settled like a port.

// immediateWindow is how long a switch without a time may wait for its approval.
const immediateWindow = 24 * time.Hour

// Switches reports whether p is the purpose of a switch.
func (p Purpose) Switches() bool { return p == SwitchToSpeakOps || p == SwitchToLegacy }

// NewSwitch returns the order and the plan that move numbers to a side. The plan has no time yet;
// see Plan.Schedule.
func NewSwitch(id ID, numbers Numbers, to routing.RoutingAuthority, customer routing.CustomerID, reason string) (Order, Plan) {
	p := Plan{ID: cutover.ID(id), Order: id, Purpose: SwitchToSpeakOps}
	if to == routing.Legacy {
		p.Purpose = SwitchToLegacy
	}
	return Order{ID: id, Kind: Switch, Numbers: Sorted(numbers), Scope: Partial, CustomerAssignment: customer, Note: reason}, p
}

func (o *Order) checkSwitch(r report) {
	needText(r, "note", o.Note)
	if n := len(o.Numbers); n == 0 || n > MaxNumbers {
		r.addf("numbers", "split a longer list across several cutovers", "got %d numbers, but a switch must have 1 to %d", n, MaxNumbers)
	}
	if !slices.IsSorted(o.Numbers) || slices.ContainsFunc(o.Numbers, func(n routing.PublicNumber) bool { return !n.Valid() }) {
		r.add("numbers", "not a sorted list of E.164 numbers", "plan the switch again")
	}
	if o.PortingState != routing.NoPort {
		r.add("porting_state", "not allowed in a cutover without a port order", "plan the switch again")
	}
	o.Standing.check(r)
}

// Schedule returns the plan with a new time, a window around it and the order's current FOC. The
// zero time means the FOC date for a port, and as soon as it is armed for a switch.
func (p Plan) Schedule(o *Order, at Wall, now time.Time, zones Zones) (Plan, error) {
	if o.FOC != nil && p.Purpose != Return {
		if p.FOC = o.FOC.Version; at.IsZero() {
			at = o.FOC.Due
		}
	}
	switch {
	case at.IsZero() && o.Kind == Switch:
		p.Mode, p.At = Immediate, Wall{}
		p.WindowOpen, p.WindowClose = wallAt(now, "UTC", zones), wallAt(now.Add(immediateWindow), "UTC", zones)
		return p, nil
	case at.IsZero():
		return p, &WallError{Problem: "order " + string(o.ID) + " has no FOC date", Remedy: "set the new time with --at"}
	case at.UTC.Before(now):
		return p, &WallError{Problem: at.String() + " has passed", Remedy: "choose a later time with --at"}
	case o.Kind == Switch || p.Mode == Scheduled:
		p.Mode, p.At = Scheduled, at
	}
	foc := o.FOC
	if p.Purpose != Arrive {
		foc = nil // such a flip is not tied to the FOC date
	}
	p.WindowOpen, p.WindowClose = DefaultWindow(at, foc, zones)
	return p, nil
}
