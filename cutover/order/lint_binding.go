package order

import "slices"

// Binding describes where the gaining carrier will deliver the calls of an order's numbers.
type Binding struct {
	Connections []string `json:"connections,omitempty"` // IDs of SIP connections, trunks or locations
	Unbound     int      `json:"unbound,omitempty"`     // numbers without a SIP connection
	Expected    []string `json:"expected,omitempty"`    // the connections that lead to the edges, if configured
}

// binding checks that calls will reach the edges after the port.
func (l *linter) binding() {
	b := l.f.Binding
	if b == nil || l.p.Purpose != Arrive {
		return
	}
	if b.Unbound > 0 {
		l.say("connection_missing", "carrier_order", "assign a SIP connection in the carrier's portal",
			"the carrier's order has no SIP connection for %d of the numbers, so their calls will not reach the edge after the port", b.Unbound)
	}
	for _, id := range b.Connections {
		if len(b.Expected) > 0 && !slices.Contains(b.Expected, id) {
			l.say("connection_unexpected", id, "change the connection in the carrier's portal, or add it to the connections list in carriers.accounts",
				"the carrier will deliver calls to this SIP connection, but the edges are configured for %s", list(b.Expected))
		}
	}
}
