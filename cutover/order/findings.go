package order

import (
	"fmt"
	"slices"
	"strings"

	"github.com/speakops/sipedge/routing"
)

// Finding is one thing Lint found: what, where, and what to do.
type Finding struct {
	Name     string                 `json:"name"` // stable; what a warning is acknowledged by
	Severity Severity               `json:"severity"`
	Where    string                 `json:"where,omitempty"` // an edge, a route, a key
	Text     string                 `json:"text"`
	Do       string                 `json:"do"`
	Count    int                    `json:"count,omitempty"`   // numbers concerned
	Numbers  []routing.PublicNumber `json:"numbers,omitempty"` // the first of them

	AcceptedBySite bool `json:"accepted_by_site,omitempty"` // cutover.accepted_warnings lists it
}

// String is one line for a terminal.
func (f Finding) String() string {
	var s strings.Builder
	fmt.Fprintf(&s, "%s %s", f.Severity, f.Name)
	if f.Where != "" && !strings.HasPrefix(f.Text, f.Where+": ") {
		fmt.Fprintf(&s, " (%s)", f.Where)
	}
	s.WriteString(": " + capitalize(f.Text))
	if f.Count > 0 {
		fmt.Fprintf(&s, " (%d: ", f.Count)
		for i, n := range f.Numbers {
			if i > 0 {
				s.WriteString(", ")
			}
			s.WriteString(n.String())
		}
		if f.Count > len(f.Numbers) {
			s.WriteString(", ...")
		}
		s.WriteString(")")
	}
	return s.String() + ". " + capitalize(f.Do)
}

// Advice returns the problem and its fix as two sentences. It has no final period, because the fix
// often ends in a command to copy.
func (f Finding) Advice() string { return capitalize(f.Text) + ". " + capitalize(f.Do) }

// Report is everything Lint found, errors first, each kind together.
type Report struct {
	Findings []Finding `json:"findings,omitempty"`
}

// Blocking are the findings that keep a plan from being armed: every error, and
// every warning nobody has acknowledged by its name.
func (r Report) Blocking(acks []Ack) []Finding {
	var left []Finding
	for _, f := range r.Findings {
		named := func(a Ack) bool { return a.Warning == f.Name }
		if f.Severity == Error || !f.AcceptedBySite && !slices.ContainsFunc(acks, named) {
			left = append(left, f)
		}
	}
	return left
}

// Known is one finding Lint can make.
type Known struct {
	Name     string
	Severity Severity
	Means    string
}

// Catalogue is every finding there is. Names are never given a new meaning.
func Catalogue() []Known { return slices.Clone(catalogue) }

var catalogue = []Known{
	// Papers.
	{"document_invalid", Error, "The order or the plan has a missing or invalid field."},
	{"state_not_armable", Error, "The order's porting state does not allow arming."},
	{"exception_open", Error, "The order has an open rejection, jeopardy or conflict."},
	{"account_not_validated", Error, "The losing provider has not validated the account."},
	{"loa_missing", Error, "The order has no LOA."},
	{"loa_old", Warning, "The LOA was signed more than 30 days ago."},
	{"foc_missing", Error, "The order has no FOC date."},
	{"foc_changed", Error, "The FOC changed after the cutover was planned."},
	{"foc_outside_window", Error, "The FOC date is outside the cutover window."},
	{"foc_partly_outside", Warning, "The FOC window extends beyond the cutover window."},
	{"foc_expired", Error, "The FOC date is more than 30 days old, or will be when the window opens. The NPAC purges pending ports after 30 days."},
	{"foc_on_weekend", Warning, "The FOC date is a Saturday or Sunday, when most porting teams are unavailable."},
	{"flip_before_foc", Warning, "The flip is scheduled before the FOC time."},
	{"flip_long_after_foc", Warning, "The flip is more than 30 minutes after the FOC, so the losing provider may already have disconnected the numbers."},
	{"flip_before_leaving", Warning, "A port-out is scheduled to flip before its FOC time, so calls would be rejected while the numbers are still in service."},
	{"flip_soon_after_leaving", Warning, "A port-out is scheduled to flip less than 10 days after its FOC date, when some carriers may still be sending calls to the edge."},
	{"outside_carrier_hours", Warning, "The flip is outside the gaining carrier's activation hours."},
	{"connection_missing", Warning, "The gaining carrier has no SIP connection for some of the numbers."},
	{"connection_unexpected", Warning, "The gaining carrier will deliver calls to a SIP connection that is not configured."},
	{"emergency_open", Warning, "The E911 addresses are not confirmed."},
	{"checklist_open", Warning, "Work on CNAM, messaging, directory listings or call forwarding is not finished."},

	// Times.
	{"wall_time_wrong", Error, "A local time is invalid in its time zone, for example because a daylight saving change skips or repeats it."},
	{"wall_time_moved", Error, "The time zone's rules changed after a time was entered."},
	{"window_over", Error, "The cutover window has closed, or closes too soon to arm."},
	{"flip_too_soon", Error, "The flip time has passed, or does not leave enough time for every edge to acknowledge it."},
	{"window_long", Warning, "The cutover window is longer than 24 hours."},

	// The list.
	{"billing_number_in_partial", Error, "A partial port includes the BTN, but no new BTN is set for the numbers that stay."},
	{"billing_number_left_behind", Warning, "A full port does not include the BTN."},
	{"siblings_left_behind", Error, "A full port omits other numbers that the customer has with the losing provider."},
	{"siblings_stay", Warning, "A partial port leaves some of the customer's numbers with the losing provider."},
	{"block_with_holes", Warning, "The order includes at least 90 numbers from a 100-number block, but not the whole block."},

	// The records.
	{"number_unknown", Error, "A number has no number record."},
	{"number_type_differs", Error, "A number record's number_type differs from the order's."},
	{"number_in_cutover", Error, "A number is already in another active cutover."},
	{"number_in_order", Error, "A number is already in another open order."},
	{"authority_contradicts", Error, "A number record's routing_authority is not the side that the cutover moves numbers from."},
	{"state_contradicts", Error, "A number record's porting_state differs from the order's."},
	{"customer_missing", Error, "A number that is porting in has no customer_assignment."},
	{"customer_differs", Error, "A number is assigned to a customer other than the one on the order."},
	{"losing_provider_differs", Warning, "The provider in a number's record differs from the order's losing provider."},
	{"carriers_mixed", Warning, "The numbers have different underlying carriers."},
	{"override_in_window", Warning, "An override applies to a number during the window, and takes precedence over the cutover."},

	// Number portability data.
	{"lookup_incomplete", Warning, "A portability lookup has failed or has not finished."},
	{"lookup_carrier_differs", Warning, "The portability data shows a carrier other than the losing provider."},
	{"lookup_carriers_mixed", Warning, "The portability data shows the numbers on several networks."},
	{"lookup_recent_port", Warning, "A number was ported less than 30 days ago."},
	{"lookup_lrn_not_pinned", Warning, "An rn_pinned route does not use the number's pre-port LRN."},
	{"lookup_cannot_prove", Warning, "Portability lookups will not be able to show that the numbers have ported."},

	// The way.
	{"route_missing", Error, "A route that the numbers use is not configured, or belongs to the other side."},
	{"no_healthy_gateway", Error, "An edge cannot reach any gateway of a route."},
	{"gateway_dark", Warning, "An edge cannot reach some gateways of a route."},
	{"legacy_target_unsafe", Error, "The plan needs the legacy route after the port, but that route would loop calls back to the edge."},
	{"destination_refused", Error, "A number's destination is not allowed by its route, or a required destination is missing."},
	{"destination_missing", Warning, "A number on a shadow_did or rn_pinned route has no destination, so the route dials the public number."},
	{"no_way_back", Warning, "The legacy route stops working after the port, so rollback is not possible."},
	{"no_rollback_plan", Warning, "The plan does not specify when to roll back or who makes that decision."},
	{"test_number_elsewhere", Error, "A test number is not in the order."},
	{"no_test_carrier", Warning, "The plan requires test calls through a carrier, but no edge has a test carrier."},
	{"no_rescue_route", Warning, "The plan enables rescue (retrying failed calls on the other side), but the route does not allow it."},

	// The fleet.
	{"store_unrecovered", Error, "Redis is recovering, so cutovers cannot be changed."},
	{"revision_pending", Warning, "An earlier change is past its deadline and still pending."},
	{"no_replica", Warning, "Redis has no replica."},
	{"no_edges", Error, "No edge has joined the fleet."},
	{"edge_missing", Error, "An edge has stopped sending heartbeats."},
	{"edge_not_ready", Error, "An edge reports that it is not ready."},
	{"edge_clock_wide", Error, "An edge's clock uncertainty exceeds clock.max_error."},
	{clockUnsynchronized, Warning, "An edge's host has no synchronized clock. You can arm the cutover without accepting this warning."},
	{"edge_table_old", Error, "An edge's number records may be out of date."},
	{"edge_too_old", Error, "An edge runs a release that does not support per-number destinations or cutovers without a port order."},
	{"guard_small", Error, "The fleet's guard time (its safety margin) is too short for the current clock uncertainty."},
}

func finding(name string) (Known, bool) {
	for _, k := range catalogue {
		if k.Name == name {
			return k, true
		}
	}
	return Known{}, false
}
