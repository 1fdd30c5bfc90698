// Package traffic counts the calls to numbers in a cutover and reports what they show about
// a port.
//
// A [Tracker] receives the proxy's decisions, results, call origins and CDRs. It writes only
// its own counters (packages cutovercalls and ingress) and passes evidence to a [Monitor].
package traffic

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/cutovercalls"
	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/ingress"
	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

// Timeline is the schedule of live cutovers on this edge. *runner.Runner implements it.
type Timeline interface {
	Pair() cutover.Pair
	In(routing.PublicNumber) (cutover.ID, bool)
	Schedule(routing.PublicNumber) (routing.Schedule, bool)
	Carried(n routing.PublicNumber, to routing.RoutingAuthority, call string)
	Failed(n routing.PublicNumber, to routing.RoutingAuthority, call, why string)
}

// Monitor receives evidence of ports and recognizes the fleet's own test calls.
// *office.Office implements it.
type Monitor interface {
	Seen(ctx context.Context, cutover string, s order.Signal) error
	Unplanned(ctx context.Context, n routing.PublicNumber, known bool, networks []string) error
	UnplannedPorts() []office.UnplannedPort
	CountCall(n routing.PublicNumber, at time.Time)

	HasTestCalls() bool
	IsTestCall(call string) bool
	TestCallCame(call string, caller, number routing.PublicNumber, at time.Time) bool
	TestCallBy(call, detour string)
	TestCallEnded(call string, side routing.RoutingAuthority, outcome string, answered time.Time)
	TestCallUnheard(call string)
}

// Options configure a Tracker. All fields are required.
type Options struct {
	Edge     string
	Prefix   string // of Redis keys
	Timeline Timeline
	Clock    *clock.Clock
	Table    *routing.Table
	Loaded   func() bool // reports whether Table is complete
	Log      *slog.Logger
}

// Tracker observes the calls of one edge. It is safe for concurrent use.
type Tracker struct {
	Calls    *cutovercalls.Counter // calls per cutover and second, across the fleet
	Networks *ingress.Watcher      // originating networks per cutover, across the fleet

	opts      Options
	monitor   atomic.Pointer[Monitor]
	arrivals  *ingress.Arrivals
	results   results
	totals    struct{ legacy, speakops, refused atomic.Int64 }
	testCalls struct{ answered, busy, failed atomic.Uint64 }
}

// New returns a Tracker. Counts are shared with other edges once it runs.
func New(rdb redis.Cmdable, o Options) *Tracker {
	t := &Tracker{opts: o}
	t.Calls = cutovercalls.New(rdb, cutovercalls.Options{Edge: o.Edge, Key: o.Prefix + ":records:cutovers", Log: o.Log})
	t.Networks = ingress.New(rdb, ingress.Options{Edge: o.Edge, Key: o.Prefix + ":records:networks", Log: o.Log, Signal: t.reportSignal, Live: t.isLive})
	t.arrivals = ingress.NewArrivals(o.Log, t.reportArrival)
	return t
}

// SetMonitor sets the monitor, which depends on the proxy and is therefore created after the
// Tracker. It must be called before Run and before the proxy takes calls.
func (t *Tracker) SetMonitor(m Monitor) { t.monitor.Store(&m) }

// Run exchanges counts with other edges and reports evidence until ctx ends.
func (t *Tracker) Run(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return t.Calls.Run(ctx) })
	g.Go(func() error { return t.Networks.Run(ctx) })
	g.Go(func() error { return t.arrivals.Run(ctx) })
	return g.Wait()
}

// Totals returns the number of calls routed to each side, and of refused calls.
func (t *Tracker) Totals() map[string]int64 {
	return map[string]int64{"legacy": t.totals.legacy.Load(), "speakops": t.totals.speakops.Load(), "refused": t.totals.refused.Load()}
}

// OnCall counts a routing decision.
func (t *Tracker) OnCall(l sipedge.CallLine) {
	if t.testCallDecided(&l) {
		return
	}
	switch {
	case l.Outcome != "":
		t.totals.refused.Add(1)
	case l.Decision.Authority == routing.SpeakOps:
		t.totals.speakops.Add(1)
		(*t.monitor.Load()).CountCall(l.To, l.At)
	default:
		t.totals.legacy.Add(1)
	}
	id, ok := t.opts.Timeline.In(l.To)
	if !ok || l.Because == routing.TestOverride {
		return
	}
	t.Calls.Came(l.To, l.At)
	if l.Outcome == "" && !routedByTimeline(l.Because) {
		return
	}
	call := cutovercalls.Call{
		Cutover: string(id), Call: l.Call, PublicNumber: l.To.String(), Caller: l.From, Side: l.Decision.Authority.String(), At: l.At,
		Held: l.Held > 0, Outcome: l.Outcome,
	}
	if l.Outcome != "" {
		call.What, call.Side, call.Because = cutovercalls.Refused, routing.AuthorityNone.String(), string(l.Because)
	}
	t.Calls.Add(&call)
}

// OnResult counts the outcome of a call that was sent to a side, and reports it to the
// timeline, which journals the first call after each flip.
func (t *Tracker) OnResult(c sipedge.CallResult) {
	if t.testCallEnded(&c) {
		return
	}
	failed := t.results.add(&c, time.Now())
	t.countResult(&c)
	switch {
	case c.Because != routing.Cut && c.Because != routing.RolledBack:
	case failed:
		t.opts.Timeline.Failed(c.To, c.Authority, c.Call.String(), c.Outcome)
	case c.Outcome == "answered":
		t.opts.Timeline.Carried(c.To, c.Authority, c.Call.String())
	}
}

func (t *Tracker) countResult(c *sipedge.CallResult) {
	id, ok := t.opts.Timeline.In(c.To)
	if !ok || !routedByTimeline(c.Because) {
		return
	}
	call := cutovercalls.Call{Cutover: string(id), Call: c.Call.String(), PublicNumber: c.To.String(), Caller: c.From, Side: c.Authority.String(), At: c.At, Outcome: c.Outcome}
	if c.Because == routing.RescueEarlyDisconnect || c.Because == routing.FallbackAfterCut {
		call.What = cutovercalls.Rescued // OnCall counted it for the other side
		t.Calls.Add(&call)
	}
	if call.What = classify(c); call.What != cutovercalls.Decided {
		t.Calls.Add(&call)
	}
}

// routedByTimeline reports whether a call followed a cutover's timeline or an exception to it.
// Other calls, such as those under an override, are no evidence about a cutover.
func routedByTimeline(b routing.Because) bool {
	switch b {
	case routing.BeforeCut, routing.Cut, routing.RolledBack, routing.RescueEarlyDisconnect, routing.FallbackAfterCut:
		return true
	}
	return false
}
