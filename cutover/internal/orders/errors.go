package orders

import (
	"errors"
	"fmt"
)

// Code classifies an Error. Codes are stable: API clients see them.
type Code string

// Codes of this package. The packages that build on it add their own.
const (
	Invalid        Code = "invalid"          // the request is malformed
	Refused        Code = "refused"          // the current state does not allow it
	Conflict       Code = "conflict"         // a concurrent change came first
	UnknownOrder   Code = "order_unknown"    // the order does not exist
	UnknownCutover Code = "cutover_unknown"  // the plan does not exist
	NeedsEvent     Code = "told_not_planned" // a file changes what only an event may change
	NoWriter       Code = "no_writer"        // number records cannot be written
	NoChain        Code = "no_chain"         // the fleet has no usable chain
)

// Error is a request that the porting service turns down, with a message for the operator.
type Error struct {
	Code    Code
	Message string
	Details error // individual problems, joined; may be nil
}

// Errorf returns an *Error with a formatted message.
func Errorf(code Code, format string, args ...any) error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...)}
}

func (e *Error) Error() string { return e.Message }

// Unwrap returns the details.
func (e *Error) Unwrap() error { return e.Details }

// HasCode reports whether err is an *Error with the given code.
func HasCode(err error, code Code) bool {
	var e *Error
	return errors.As(err, &e) && e.Code == code
}

func errUnknownOrder(id string) error {
	return Errorf(UnknownOrder, "order %.80s not found; to list orders: cutoverctl orders", id)
}
