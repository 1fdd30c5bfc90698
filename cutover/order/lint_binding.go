package order

// Binding describes where the gaining carrier will deliver the calls of an order's numbers.
type Binding struct {
	Connections []string `json:"connections,omitempty"` // IDs of SIP connections, trunks or locations
	Unbound     int      `json:"unbound,omitempty"`     // numbers without a SIP connection
}
