package portout

import "context"

// Carriers bring answers to the carriers that were asked.
type Carriers interface {
	// Reaches says whether this program can tell a carrier anything.
	Reaches(carrier string) bool
	// Tell brings the answer of a request to its carrier, which may have it already. The error
	// is a *NotTakenError when the carrier will never take it; any other is worth another try.
	Tell(ctx context.Context, r *Request) error
}

// NotTakenError is a carrier's final word against an answer.
type NotTakenError struct {
	Carrier, Why string
}

func (e *NotTakenError) Error() string { return e.Carrier + " rejected the response: " + e.Why }
