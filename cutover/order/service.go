package order

import (
	"slices"

	"github.com/speakops/sipedge/routing"
)

// noEmergency is why an order does not settle.
func (o *Order) noEmergency() string {
	return "the E911 address is not confirmed, so emergency calls may be dispatched to the wrong location; " +
		"set E911 to \"confirmed\", \"not_needed\" or \"waived\": cutoverctl orders service " + string(o.ID) + " e911 confirmed"
}

// emergencyOpen says that nobody has confirmed where help is sent for numbers that came to us.
// Only the countries of code 1 have 911, and nobody makes emergency calls from a toll-free number.
func (o *Order) emergencyOpen() bool {
	e := o.Checklist.Emergency
	return o.Kind == PortIn && o.NumberType != routing.TollFree && e != Done && e != NotNeeded &&
		slices.ContainsFunc(o.Numbers, func(n routing.PublicNumber) bool { return n.CountryCode() == 1 })
}

// finished says that the cutover of a port is over, and that nothing but its 911 address may
// keep it from being settled.
func (o *Order) finished() bool {
	return o.Kind == PortIn && o.Live == nil && o.PortingState == routing.Ported && !o.Activated.IsZero()
}

// service notes how a thing of the checklist stands. An order whose cutover is over waits for
// nothing but the 911 address.
func (s *stepping) service(ev ServiceChanged) string {
	r := newReport()
	word(r, "service", ev.Service)
	word(r, "state", ev.State)
	if err := r.err(); err != nil {
		return err.Error()
	}
	o := &s.o
	*o.Checklist.task(ev.Service) = ev.State
	if o.finished() && !o.emergencyOpen() {
		s.must(routing.Settled)
		s.tell("order.settled", "order %s is settled now that E911 is resolved", o.ID)
	}
	return ""
}
