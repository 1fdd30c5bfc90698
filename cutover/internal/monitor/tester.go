package monitor

import (
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	mathrand "math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
)

const (
	testInterval  = 500 * time.Millisecond
	maxActive     = 6 // test calls per cutover and edge
	baselineWeeks = 4

	// Phases of a test call through a carrier.
	announceTimeout = 15 * time.Second // every edge must expect it before it is placed
	setupTimeout    = 45 * time.Second // edges recognize it for this long
	reportDelay     = time.Second      // edges know its outcome this soon after it ends
	reportTimeout   = 10 * time.Second // and must report it
)

// CarrierCaller places test calls that leave through a carrier and return to the public number.
type CarrierCaller interface {
	Callers() (carrier string, numbers []routing.PublicNumber)
	CallOut(ctx context.Context, number, caller routing.PublicNumber) watch.Placed
}

// Span is a half-open interval of time.
type Span struct{ From, To time.Time }

// PastCounter counts the calls that one side received for some numbers in the given spans.
type PastCounter func(ctx context.Context, has func(routing.PublicNumber) bool, side routing.RoutingAuthority, spans []Span) (watch.Calls, error)

// TesterConfig configures a Tester. The fields after Clock may be nil, which turns the feature off.
type TesterConfig struct {
	Cutovers Cutovers
	Fleet    Fleet
	Clock    orders.Clock
	// LastCall returns when this edge last routed a call, other than a test call, to a number.
	// Without it, no tests are run.
	LastCall func(routing.PublicNumber) time.Time
	Call     orders.TestCaller
	Carrier  CarrierCaller
	Past     PastCounter
}

// Tester places this edge's test calls to the new side of flipped cutovers. The results reach the
// Judge through heartbeats.
type Tester struct {
	cfg        TesterConfig
	recognizer Recognizer
	log        *docstore.Log

	mu   sync.Mutex
	runs map[cutover.ID]*testRun
}

// testRun holds the tests of one flip.
type testRun struct {
	report            watch.Edge
	numbers           []routing.PublicNumber
	until             time.Time
	last, lastCarrier time.Time // when the last call of each type was placed
	placed, active    int
}

// NewTester returns a Tester.
func NewTester(log *docstore.Log, cfg TesterConfig) *Tester {
	return &Tester{cfg: cfg, log: log, runs: map[cutover.ID]*testRun{}}
}

// Recognizer returns the Recognizer for test calls that return to this edge.
func (t *Tester) Recognizer() *Recognizer { return &t.recognizer }

func (t *Tester) now() time.Time { return t.cfg.Clock.Now().Mid().UTC() }

// Worker returns the job that places test calls on every edge.
func (t *Tester) Worker() docstore.Worker {
	return docstore.Worker{Name: "place test calls", On: liveTopics, Gap: testInterval, Run: t.run}
}

func (t *Tester) run(ctx context.Context, pass *docstore.Pass) error {
	all, err := findWatched(ctx, pass, t.cfg.Cutovers, t.cfg.Fleet)
	if err != nil {
		return err
	}
	t.recognizer.expect(announcedCalls(all), t.now())
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, w := range all {
		if t.cfg.LastCall != nil {
			t.test(ctx, pass, w)
		}
	}
	maps.DeleteFunc(t.runs, func(_ cutover.ID, r *testRun) bool { return r.active == 0 && t.now().After(r.until) })
	if len(all)+len(t.runs) > 0 || t.recognizer.Active() {
		pass.At(t.now())
	}
	return nil
}

// test places a test call if it is this edge's turn. t.mu must be held.
func (t *Tester) test(ctx context.Context, pass *docstore.Pass, w *watched) {
	plan, now, self := w.Plan(), t.now(), t.cfg.Fleet.Self()
	r := t.runs[w.ID()]
	if r == nil || !r.report.Flip.Equal(w.flip) {
		r = &testRun{report: watch.Edge{Name: self, Flip: w.flip}}
		if t.runs[w.ID()] = r; t.cfg.Past != nil {
			pass.Go(func() { t.loadBaseline(ctx, r, w) })
		}
	}
	r.until, r.numbers, r.report.At = w.flip.Add(plan.Watch.Length()), plan.Watch.TestNumbers, now
	if len(r.numbers) == 0 {
		return
	}
	edges := append(slices.DeleteFunc(slices.Clone(w.edges), func(e watch.Edge) bool { return e.Name == self }), r.report)
	if by := plan.Watch.ByCarrier; by != nil && t.cfg.Carrier != nil {
		if r.report.Carrier == nil {
			r.report.Carrier = &watch.Carrier{}
		}
		name, callers := t.cfg.Carrier.Callers()
		if r.report.Carrier.Name = name; len(callers) > 0 && watch.DueByCarrier(now, r.lastCarrier, by.Pace(), self, w.members, edges) {
			call := watch.CarrierCall{ID: rand.Text()[:12], Caller: callers[mathrand.IntN(len(callers))], Number: r.numbers[mathrand.IntN(len(r.numbers))],
				Until: now.Add(announceTimeout + setupTimeout)}
			r.lastCarrier, r.report.Carrier.Call = now, new(call)
			pass.Go(func() { t.callThroughCarrier(ctx, r, w, &call) })
		}
	}
	if t.cfg.Call != nil && r.active < maxActive && watch.Due(now, r.last, self, w.members, edges) {
		number := r.numbers[r.placed%len(r.numbers)]
		r.last, r.placed, r.active = now, r.placed+1, r.active+1
		pass.Go(func() { t.call(ctx, r, number, plan.Purpose.To()) })
	}
}

func (t *Tester) call(ctx context.Context, r *testRun, number routing.PublicNumber, side routing.RoutingAuthority) {
	result, err := t.cfg.Call(ctx, number, side)
	t.mu.Lock()
	defer t.mu.Unlock()
	switch r.active--; {
	case ctx.Err() != nil: // this edge is stopping
	case err != nil:
		r.report.Uncalled = err.Error()
	case result.Good:
		r.report.Heard("")
	default:
		r.report.Heard(number.String() + ": " + result.Detail)
	}
}

// callThroughCarrier waits until every edge expects a call, places it and records the result.
func (t *Tester) callThroughCarrier(ctx context.Context, r *testRun, w *watched, call *watch.CarrierCall) {
	missing := w.awaitReports(ctx, t.cfg.Fleet, announceTimeout, func(e *watch.Edge) bool { return e.Carrier != nil && slices.Contains(e.Carrier.Knows, call.ID) })
	result, text := watch.Unclear, ""
	if len(missing) == 0 {
		began := t.cfg.Clock.Now().Earliest
		placed := t.cfg.Carrier.CallOut(ctx, call.Number, call.Caller)
		result, text = t.evaluate(ctx, w, call, &placed, began)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	c := r.report.Carrier
	switch c.Call, c.Uncalled = nil, ""; {
	case ctx.Err() != nil: // this edge is stopping
	case len(missing) > 0:
		c.Uncalled = fmt.Sprintf("edges %v did not confirm that they are ready for a test call through a carrier", missing)
	default:
		c.Returns(t.now(), call.Number, result, text)
	}
}

// evaluate compares what the caller saw with what the edges received.
func (t *Tester) evaluate(ctx context.Context, w *watched, call *watch.CarrierCall, placed *watch.Placed, began time.Time) (watch.Result, string) {
	ended := t.cfg.Clock.Now().Latest.Add(reportDelay)
	var arrivals []watch.Arrival
	otherCalls := false
	missing := w.awaitReports(ctx, t.cfg.Fleet, reportTimeout, func(e *watch.Edge) bool {
		if !e.At.After(ended) || e.Carrier == nil {
			return false
		}
		otherCalls = otherCalls || !e.Came[call.Number].Before(began)
		for _, a := range e.Carrier.Came {
			if a.Edge = e.Name.Name(); a.ID == call.ID {
				arrivals = append(arrivals, a)
			}
		}
		return true
	})
	if len(missing) > 0 {
		return watch.Unclear, fmt.Sprintf("edges %v did not report whether they received the call", missing)
	}
	return watch.Returned(placed, arrivals, otherCalls)
}

// announcedCalls returns the test calls through a carrier that may reach this edge now.
func announcedCalls(all []*watched) (calls []expectedCall) {
	for _, w := range all {
		for i := range w.edges {
			if c := w.edges[i].Carrier; c != nil && c.Call != nil && slices.Contains(w.members, w.edges[i].Name) {
				calls = append(calls, expectedCall{*c.Call, w.ID()})
			}
		}
	}
	return calls
}

// baselineSpans returns the hours after a flip on the same weekday of earlier weeks. They are wall
// clock hours, so that daylight saving time does not shift them.
func baselineSpans(flip time.Time, length time.Duration, zone *time.Location) (spans []Span) {
	for week := 1; week <= baselineWeeks; week++ {
		from := flip.In(zone).AddDate(0, 0, -7*week)
		spans = append(spans, Span{from, from.Add(length)})
	}
	return spans
}

// loadBaseline counts how calls to the cutover's numbers ended in earlier weeks.
func (t *Tester) loadBaseline(ctx context.Context, r *testRun, w *watched) {
	plan := w.Plan()
	zone, err := time.LoadLocation(plan.WindowOpen.Zone)
	if err != nil {
		zone = time.UTC
	}
	calls, err := t.cfg.Past(ctx, w.Order().Numbers.Has, plan.Purpose.From(), baselineSpans(w.flip, plan.Watch.Length(), zone))
	t.log.Failure("cannot read call history from before the flip", err)
	t.mu.Lock()
	defer t.mu.Unlock()
	r.report.Usual = calls
}

// Report adds this edge's test results to its heartbeat.
func (t *Tester) Report(b *runner.Beat) {
	if t.cfg.Carrier != nil {
		b.TestCarrier, _ = t.cfg.Carrier.Callers()
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for id, r := range t.runs {
		if b.Tests == nil {
			b.Tests = map[cutover.ID]watch.Edge{}
		}
		report := r.report
		report.Came = map[routing.PublicNumber]time.Time{}
		for _, n := range r.numbers {
			if at := t.cfg.LastCall(n); !at.IsZero() {
				report.Came[n] = at.UTC()
			}
		}
		if report.Carrier != nil {
			report.Carrier = new(*report.Carrier)
			report.Carrier.Knows, report.Carrier.Came = t.recognizer.report(id, t.now())
		}
		b.Tests[id] = report
	}
}
