package ingress

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

// Expected reports whether, by a number's record, the public network may route its calls here.
// It is false for an unknown number and for one whose port has not happened yet.
func Expected(number routing.Brief, known bool) bool {
	if !known {
		return false
	}
	switch number.PortingState() {
	case routing.Draft, routing.Validating, routing.Submitted, routing.Rejected, routing.FOCConfirmed, routing.Armed, routing.Jeopardy, routing.Conflict,
		routing.CancelPending, routing.Cancelled, routing.LOAReady, routing.ROCSubmitted, routing.ROCDeclined, routing.Released, routing.CPRScheduled:
		return number.RoutingAuthority() != routing.Legacy
	}
	return true
}

// Arrival is a number whose calls have begun to come natively, and no cutover moves it.
type Arrival struct {
	Number   routing.PublicNumber
	Networks []string // that brought them
}

// Bounds of Arrivals.
const (
	maxNumbers    = 4096 // whose networks are remembered
	arrivalWindow = 24 * time.Hour
	minNetworks   = 2 // networks; one may belong to the provider itself
)

// Arrivals detects unplanned ports. It is safe for concurrent use.
type Arrivals struct {
	log    *slog.Logger
	report func(context.Context, Arrival) error

	mu      sync.Mutex
	seen    map[routing.PublicNumber]*arrivalState
	outside map[string]struct{} // networks that have come by way of an old provider
	waiting chan Arrival
}

type arrivalState struct {
	first    time.Time
	networks []string
	reported bool
}

// NewArrivals returns an Arrivals that calls report at most once a day for each number.
func NewArrivals(log *slog.Logger, report func(context.Context, Arrival) error) *Arrivals {
	return &Arrivals{log: log, report: report, seen: map[routing.PublicNumber]*arrivalState{}, outside: map[string]struct{}{}, waiting: make(chan Arrival, 64)}
}

// Add looks at a call to a number that is not expected here. number is its record, if any.
func (a *Arrivals) Add(c *sipedge.CallOrigin, number *routing.Number) {
	if c.Network == "" {
		return
	}
	by := pathOf(c, number)
	a.mu.Lock()
	defer a.mu.Unlock()
	if by == viaOldProvider && len(a.outside) < maxOutside {
		a.outside[c.Network] = struct{}{}
	}
	// As in Watcher.Add, only a certificate or the old provider proves that a network is not
	// the one that brought the call.
	if _, outside := a.outside[c.Network]; by != native || !c.Signed && !outside {
		return
	}
	x := a.seen[c.To]
	switch {
	case x == nil && len(a.seen) >= maxNumbers:
		maps.DeleteFunc(a.seen, func(_ routing.PublicNumber, x *arrivalState) bool { return c.At.Sub(x.first) > arrivalWindow })
		if len(a.seen) >= maxNumbers {
			return
		}
		fallthrough
	case x == nil, c.At.Sub(x.first) > arrivalWindow:
		x = &arrivalState{first: c.At}
		a.seen[c.To] = x
	}
	if x.reported || slices.Contains(x.networks, c.Network) {
		return
	}
	if x.networks = append(x.networks, c.Network); len(x.networks) < minNetworks {
		return
	}
	select {
	case a.waiting <- Arrival{c.To, x.networks}:
		x.reported = true
	default: // Redis is slow; the next network reports it
		x.networks = x.networks[:minNetworks-1]
	}
}

// Run reports arrivals until ctx ends.
func (a *Arrivals) Run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case x := <-a.waiting:
			if err := a.report(ctx, x); err != nil && ctx.Err() == nil {
				a.log.Warn("cannot send alert for a possible unplanned port", "number", x.Number, "networks", x.Networks, "error", err)
				a.mu.Lock()
				delete(a.seen, x.Number) // later calls report it again
				a.mu.Unlock()
			}
		}
	}
}
