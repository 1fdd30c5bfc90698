package traffic

import (
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/cutovercalls"
	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/ingress"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

// A test call that an edge places through a carrier arrives like a customer's call, but must
// not count as traffic or as evidence of a port. Each testCall method reports whether an event
// belongs to such a call and, if so, passes it to the monitor.

// TestCalls yields the number of test calls that reached this edge, by result.
func (t *Tracker) TestCalls(yield func(result string, n uint64)) {
	yield("answered", t.testCalls.answered.Load())
	yield("busy", t.testCalls.busy.Load())
	yield("failed", t.testCalls.failed.Load())
}

// activeMonitor returns the monitor if it has recently received a test call, and otherwise nil.
// It takes no lock.
func (t *Tracker) activeMonitor() Monitor {
	if m := t.monitor.Load(); m != nil && (*m).HasTestCalls() {
		return *m
	}
	return nil
}

func (t *Tracker) testCallDecided(l *sipedge.CallLine) bool {
	m := *t.monitor.Load()
	if l.Because == routing.TestOverride || !m.TestCallCame(l.Call, l.From, l.To, l.At) {
		return false
	}
	t.Calls.Came(l.To, l.At) // an automatic rollback checks for any call, test calls included
	if l.Outcome != "" {
		m.TestCallEnded(l.Call, routing.AuthorityNone, l.Outcome, time.Time{})
		t.testCalls.failed.Add(1)
	}
	return true
}

func (t *Tracker) testCallEnded(c *sipedge.CallResult) bool {
	m := t.activeMonitor()
	if m == nil || !m.IsTestCall(c.Call.String()) {
		return false
	}
	var answered time.Time
	counter := &t.testCalls.busy
	switch classify(c) {
	case cutovercalls.Answered:
		answered, counter = t.opts.Clock.Now().Mid(), &t.testCalls.answered
	case cutovercalls.Failed:
		counter = &t.testCalls.failed
	}
	m.TestCallEnded(c.Call.String(), c.Authority, c.Outcome, answered)
	counter.Add(1)
	return true
}

func (t *Tracker) testCallOrigin(c *sipedge.CallOrigin, number *routing.Number) bool {
	m := t.activeMonitor()
	if m == nil || !m.IsTestCall(c.Call.String()) {
		return false
	}
	if detour := ingress.Detour(c, number); detour != "" {
		m.TestCallBy(c.Call.String(), detour)
	}
	return true
}

func (t *Tracker) testCallPoor(c *cutovercalls.Call) bool {
	m := t.activeMonitor()
	if m == nil || !m.IsTestCall(c.Call) {
		return false
	}
	if c.What == cutovercalls.OneWay {
		m.TestCallUnheard(c.Call)
	}
	return true
}
