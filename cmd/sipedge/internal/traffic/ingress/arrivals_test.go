package ingress

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

// A number has arrived when two networks bring its calls that are neither the provider's own
// nor come by way of the old one. It is told once a day, however many calls there are.
func TestNumbersArrive(t *testing.T) {
	number := routing.Number{PublicNumber: 12025550000, LosingProvider: "north", PortingState: routing.FOCConfirmed, RoutingAuthority: routing.Legacy}
	at := time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)
	signed := func(network string) sipedge.CallOrigin {
		return sipedge.CallOrigin{To: number.PublicNumber, Trunk: "main", Provider: "telnyx", Network: network, Signed: true}
	}
	unsigned := func(trunk, network string) sipedge.CallOrigin {
		return sipedge.CallOrigin{To: number.PublicNumber, Trunk: routing.TrunkID(trunk), Provider: "telnyx", Network: network}
	}
	diverted := signed("b.example")
	diverted.Forwarded = true
	for name, c := range map[string]struct {
		calls []sipedge.CallOrigin
		every time.Duration
		want  int
	}{
		"two networks":                         {calls: []sipedge.CallOrigin{signed("a.example"), signed("b.example"), signed("c.example"), signed("a.example")}, want: 1},
		"one network":                          {calls: []sipedge.CallOrigin{signed("a.example"), signed("a.example")}},
		"the provider itself and another":      {calls: []sipedge.CallOrigin{signed("telnyx.com"), signed("a.example")}},
		"the second was forwarded":             {calls: []sipedge.CallOrigin{signed("a.example"), diverted}},
		"hosts that customers may have too":    {calls: []sipedge.CallOrigin{unsigned("main", "a.example"), unsigned("main", "b.example")}},
		"hosts that came by the old way first": {calls: []sipedge.CallOrigin{unsigned("north", "a.example"), unsigned("north", "b.example"), unsigned("main", "a.example"), unsigned("main", "b.example")}, want: 1},
		"days apart":                           {calls: []sipedge.CallOrigin{signed("a.example"), signed("b.example")}, every: 25 * time.Hour},
	} {
		a := NewArrivals(slog.New(slog.DiscardHandler), nil)
		for i, call := range c.calls {
			call.At = at.Add(time.Duration(i) * c.every)
			a.Add(&call, &number)
		}
		if len(a.waiting) != c.want {
			t.Errorf("%s: told %d times, want %d", name, len(a.waiting), c.want)
		}
	}
}

// However many numbers somebody calls, memory is bounded; what nobody could be told is told
// again at the next call.
func TestArrivalsAreBoundedAndRepeated(t *testing.T) {
	tries := make(chan Arrival, 4)
	a := NewArrivals(slog.New(slog.DiscardHandler), func(_ context.Context, x Arrival) error {
		tries <- x
		return errors.New("the store is away")
	})
	call := func(n int, network string) {
		a.Add(&sipedge.CallOrigin{To: routing.PublicNumber(12025550000 + n), Trunk: "main", Network: network, Signed: true, At: time.Unix(0, 0)}, &routing.Number{})
	}
	done := make(chan error, 1)
	ctx, stop := context.WithCancel(t.Context())
	go func() { done <- a.Run(ctx) }()
	for range 2 {
		call(0, "a.example")
		call(0, "b.example")
		<-tries
		for left := 1; left > 0; { // until it is forgotten, the number counts as told
			a.mu.Lock()
			left = len(a.seen)
			a.mu.Unlock()
		}
	}
	stop()
	if err := <-done; err != nil {
		t.Error(err)
	}
	for n := range 2 * maxNumbers {
		call(n, fmt.Sprintf("n%d.example", n))
	}
	if len(a.seen) > maxNumbers {
		t.Errorf("%d numbers are remembered", len(a.seen))
	}
}

// Calls are expected for numbers that have arrived, or never were in a port.
func TestWhichNumbersAreExpected(t *testing.T) {
	for state, want := range map[routing.PortingState]bool{routing.NoPort: true, routing.Submitted: false, routing.FOCConfirmed: false, routing.Cancelled: false,
		routing.Activating: true, routing.Ported: true, routing.Settled: true, routing.SnappedBack: true, routing.CPRScheduled: false, routing.CPRActive: true} {
		table := new(routing.Table)
		table.Put(routing.Number{PublicNumber: 12025550000, PortingState: state, RoutingAuthority: routing.Legacy, Revision: 1})
		if got := Expected(table.Brief(12025550000)); got != want {
			t.Errorf("%s: %v", state, got)
		}
		if Expected(table.Brief(12025550001)) {
			t.Error("a number without a record is expected")
		}
	}
}
