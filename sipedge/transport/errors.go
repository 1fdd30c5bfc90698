package transport

import (
	"errors"
	"fmt"
	"syscall"
)

var (
	ErrGone      = errors.New("transport: connection lost")
	ErrFull      = errors.New("transport: send queue is full")
	ErrWithdrawn = errors.New("transport: connection timed out")
	ErrNotMade   = errors.New("transport: connection failed")
	ErrClosed    = errors.New("transport: closed")
	ErrLimit     = errors.New("transport: too many connections; raise limits.conns")
	ErrIdle      = errors.New("transport: connection closed after idle timeout")
	ErrSlow      = errors.New("transport: timed out reading a message")
	ErrGarbage   = errors.New("transport: stream contains non-SIP data")
)

// errAnswered is ErrGarbage of which the peer was told.
var errAnswered = fmt.Errorf("%w; an error response was sent", ErrGarbage)

// dialError is a connection that could not be made: ErrNotMade to errors.Is.
type dialError struct {
	to  Flow
	err error
}

func (e *dialError) Error() string {
	return fmt.Sprintf("transport: connect to %s over %s: %v", e.to.Peer, e.to.Proto, e.err)
}
func (e *dialError) Unwrap() error        { return e.err }
func (e *dialError) Is(target error) bool { return target == ErrNotMade }

// bindError says in one sentence which listener could not be had and what to do.
func bindError(l Listener, err error) error {
	why := err.Error()
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		why = "the port is in use; stop the program that is using it, or choose another port"
	case errors.Is(err, syscall.EACCES):
		why = "permission denied; ports below 1024 need CAP_NET_BIND_SERVICE"
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		why = "this host does not have that address; use one of its addresses or 0.0.0.0"
	}
	return &BindError{Listener: l, Err: err, text: fmt.Sprintf("listener %s (%s %s): %s", l.Name, l.Proto, l.Address, why)}
}

// BindError is what Open returns when a listener cannot be bound.
type BindError struct {
	Listener Listener
	Err      error
	text     string
}

func (e *BindError) Error() string { return e.text }
func (e *BindError) Unwrap() error { return e.Err }
