package order

import (
	"strings"
	"testing"

	"github.com/speakops/sipedge/routing"
)

// portedOrder is a port whose cutover has flipped, and whose 911 address nobody has confirmed.
func portedOrder(n routing.PublicNumber) Order {
	o := goodOrder()
	o.Numbers, o.BillingNumber, o.Checklist.Emergency = Numbers{n}, n, Open
	o.PortingState, o.Activated = routing.Ported, at("2026-03-03T17:00:00Z")
	o.Live = &Live{Cutover: "c-1", Purpose: Arrive, FOC: "v1", Revision: "r1", Phase: Flipped}
	return o
}

// Only numbers of country code 1 wait for a 911 address.
func TestWhichPortsWaitForA911Address(t *testing.T) {
	for n, want := range map[routing.PublicNumber]routing.PortingState{12025550100: routing.Ported, 442079460000: routing.Settled} {
		o := portedOrder(n)
		next, _, err := o.Step(CutoverSettled{}, at("2026-03-04T17:00:00Z"))
		if err != nil || next.PortingState != want || next.Live != nil {
			t.Errorf("%s: %s, not %s; %v", n, next.PortingState, want, err)
		}
	}
	o := portedOrder(442079460000) // an earlier release let it wait
	o.Live = nil
	if next, _, err := o.Step(ServiceChanged{Service: "cnam", State: Done}, at("2026-03-04T17:00:00Z")); err != nil || next.PortingState != routing.Settled {
		t.Errorf("%s %v", next.PortingState, err)
	}
}

// Whoever plans numbers that another order holds for its 911 address alone reads how to settle it.
func TestLintNamesTheCommandThatSettlesAnotherOrder(t *testing.T) {
	for state, want := range map[TaskState]string{Open: "cutoverctl orders service o-9 e911 confirmed", Done: "Remove the number from one of the two orders"} {
		s := newStory()
		other := portedOrder(12025550102)
		other.ID, other.Live, other.Checklist.Emergency = "o-9", nil, state
		s.orders[12025550102] = other.ID
		s.f.Order = func(ID) *Order { return &other }
		if found := strings.Join(s.lint(), "\n"); !strings.Contains(found, "Already in order o-9") || !strings.Contains(found, want) {
			t.Errorf("911 %s: %s", state, found)
		}
	}
}
