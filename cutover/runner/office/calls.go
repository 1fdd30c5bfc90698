package office

import (
	"cmp"
	"context"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/monitor"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Signal implements admin.EvidenceDesk.
func (f Office) Signal(ctx context.Context, by admin.Person, id string, in admin.Signal) (_ admin.Evidence, err error) {
	const invalid = "%s: use a number in E.164 format, such as +12025550143"
	s := order.Signal{Kind: order.SignalKind(in.Kind), Originator: in.Originator, Forwarded: in.Forwarded, OnNet: in.OnNet, At: in.At, CallID: in.Call, Source: cmp.Or(in.Source, by.Name)}
	if s.PublicNumber, err = e164.Parse(in.PublicNumber); err != nil {
		return admin.Evidence{}, problem(orders.Errorf(orders.Invalid, invalid, "public_number"))
	}
	if in.LRN != "" {
		if s.LRN, err = e164.Parse(in.LRN); err != nil {
			return admin.Evidence{}, problem(orders.Errorf(orders.Invalid, invalid, "lrn"))
		}
	}
	verdict, err := f.evidence.Count(ctx, by.Name, id, s)
	return admin.Evidence{Counts: verdict.Counts, Met: verdict.Met, Why: verdict.Why}, problem(err)
}

// Seen counts a call that this edge has observed as evidence for a cutover.
func (f Office) Seen(ctx context.Context, id string, s order.Signal) error {
	s.Seen, s.Source = true, ""
	_, err := f.evidence.Count(ctx, docstore.System, id, s)
	return problem(err)
}

// Unplanned reports a number without a cutover whose calls have begun to arrive natively from the
// given networks. known reports that it has a record.
func (f Office) Unplanned(ctx context.Context, n routing.PublicNumber, known bool, networks []string) error {
	return f.unplanned.Report(ctx, n, known, networks)
}

// TellTests adds the results of this edge's test calls, and its view of the other edges, to its heartbeat.
func (f Office) TellTests(b *runner.Beat) {
	f.tester.Report(b)
	f.members.FillHeartbeat(b)
}

// HasTestCalls reports whether a test call through a carrier arrived recently. It takes no lock.
func (f Office) HasTestCalls() bool { return f.tester.Recognizer().Active() }

// TestCallCame reports whether an incoming call is an edge's test call. If so, the methods below
// know it by the given call ID.
func (f Office) TestCallCame(call string, caller, number routing.PublicNumber, at time.Time) bool {
	return f.tester.Recognizer().Match(call, caller, number, at)
}

// IsTestCall reports whether TestCallCame recognized a call.
func (f Office) IsTestCall(call string) bool { return f.tester.Recognizer().Update(call, nil) }

// TestCallBy records that a test call took a detour, such as through the old provider.
func (f Office) TestCallBy(call, detour string) {
	f.tester.Recognizer().Update(call, func(a *watch.Arrival) { a.Detour = detour })
}

// TestCallEnded records the outcome of a test call at the last side that received it. answered is
// the store time of the answer, or zero.
func (f Office) TestCallEnded(call string, side routing.RoutingAuthority, outcome string, answered time.Time) {
	f.tester.Recognizer().Update(call, func(a *watch.Arrival) { a.Side, a.Outcome, a.Answered = side, outcome, answered })
}

// TestCallUnheard records that a test call had one-way audio.
func (f Office) TestCallUnheard(call string) {
	f.tester.Recognizer().Update(call, func(a *watch.Arrival) { a.Unheard = true })
}

// lastCall, callSeconds and pastCalls adapt optional Options to package monitor.

func lastCall(c CallCounter) func(routing.PublicNumber) time.Time {
	if c == nil {
		return nil
	}
	return c.LastCall
}

func callSeconds(c CallCounter) func(cutover.ID) []monitor.CallSecond {
	if c == nil {
		return nil
	}
	return func(id cutover.ID) (seconds []monitor.CallSecond) {
		for _, s := range c.CutoverCalls(string(id), time.Time{}).Seconds {
			calls := watch.Calls{Answered: s.Answered, Busy: s.Busy, Failed: s.Failed, OneWay: s.OneWay, Short: s.Short, Repeated: s.Repeated}
			seconds = append(seconds, monitor.CallSecond{Second: watch.Second{At: s.At, Calls: calls}, Side: s.Side})
		}
		return seconds
	}
}

func pastCalls(count func(context.Context, PastCalls) (admin.WatchedCalls, error)) monitor.PastCounter {
	if count == nil {
		return nil
	}
	return func(ctx context.Context, has func(routing.PublicNumber) bool, side routing.RoutingAuthority, spans []monitor.Span) (watch.Calls, error) {
		query := PastCalls{Has: has, Side: side}
		for _, s := range spans {
			query.Spans = append(query.Spans, Span(s))
		}
		c, err := count(ctx, query)
		return watch.Calls{Answered: c.Answered, Busy: c.Busy, Failed: c.Failed, Short: c.Short, OneWay: c.OneWay}, err
	}
}

// watchView returns nil if there is no verdict yet.
func watchView(p *order.Plan, w *monitor.Watch) *admin.Watch {
	if w.Flip.IsZero() {
		return nil
	}
	v := &w.Verdict
	view := &admin.Watch{Finding: string(v.Reported()), Says: v.Says, Unsure: v.Unsure, Over: w.Over, Since: w.Since.UTC(), Judged: w.Judged.UTC(), Until: w.Flip.Add(p.Watch.Length()).UTC(),
		Before: callsView(v.Before), After: callsView(v.After), Rollback: string(w.Rollback.State), Because: w.Rollback.Blocked}
	if view.Rollback == "" && p.Rollback.Auto != nil {
		view.Rollback = "allowed"
	}
	for _, e := range v.Edges {
		if e.Placed == 0 && e.Uncalled == "" && e.Carrier == nil {
			continue // it has no numbers to test
		}
		tests := admin.WatchTests{Edge: e.Name.Name(), Calls: e.Placed, Failed: e.Failed, Last: e.Last, Uncalled: e.Uncalled}
		if c := e.Carrier; c != nil && c.Name != "" {
			tests.ByCarrier = &admin.CarrierTests{Carrier: c.Name, Here: c.Calls[watch.Here], Failed: c.Calls[watch.Failed], Elsewhere: c.Calls[watch.Elsewhere],
				Uncarried: c.Calls[watch.Uncarried], Unclear: c.Calls[watch.Unclear], Last: c.Last, Uncalled: c.Uncalled}
		}
		view.Tests = append(view.Tests, tests)
	}
	return view
}

func callsView(c watch.Calls) admin.WatchedCalls {
	return admin.WatchedCalls{Answered: c.Answered, Busy: c.Busy, Failed: c.Failed, Short: c.Short, OneWay: c.OneWay}
}
