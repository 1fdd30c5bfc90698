package order

import (
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
)

// Watch is how the side that got the numbers is looked at after the flip.
type Watch struct {
	For Span `json:"for,omitzero"` // after the flip (1h)
	// TestNumbers are called by the edges all that time, and must be answered and heard.
	TestNumbers Numbers `json:"test_numbers,omitempty"`
	// ByCarrier has them called by a carrier as well, as customers call them; nil: straight alone.
	ByCarrier *ByCarrier `json:"by_carrier,omitempty"`
}

// ByCarrier is how test calls are looked at that go out by the carrier of cutover.test_carrier,
// and come back by the public number.
type ByCarrier struct {
	Every Span `json:"every,omitzero"` // the fleet places one (1m); carriers charge for calls
	// PageAfter is how long after the flip somebody is called when they still do not come here.
	PageAfter Span `json:"page_after,omitzero"` // never
}

// Auto allows one rollback without a person, once test calls have proven that the new side is
// broken, and the old side has answered one. An approval of the plan is one of this rule.
type Auto struct {
	Within Span `json:"within"` // after the flip
}

// Bounds of a Watch.
const (
	MostWatch      = 24 * time.Hour
	defaultWatch   = time.Hour
	leastEvery     = 10 * time.Second
	defaultEvery   = time.Minute
	mostTestNumber = 10
)

// Length is how long after the flip the new side is watched.
func (w *Watch) Length() time.Duration {
	if w.For == 0 {
		return defaultWatch
	}
	return w.For.Duration()
}

// Pace is how often the fleet places a test call by a carrier.
func (b *ByCarrier) Pace() time.Duration {
	if b.Every == 0 {
		return defaultEvery
	}
	return b.Every.Duration()
}

func (p *Plan) checkWatch(r report) {
	at, auto := r.under("watch"), p.Rollback.Auto
	if p.Watch.For < 0 || p.Watch.For.Duration() > MostWatch {
		at.addf("for", "use a duration between 1m and 24h", "%s is out of range", p.Watch.For)
	}
	if len(p.Watch.TestNumbers) > mostTestNumber {
		at.addf("test_numbers", "choose a few numbers that always answer", "%d numbers exceed the limit of %d", len(p.Watch.TestNumbers), mostTestNumber)
	}
	p.checkByCarrier(at.under("by_carrier"))
	if auto == nil {
		return
	}
	at = r.under("rollback.auto")
	switch {
	case p.Purpose.To() == routing.AuthorityNone:
		at.add("", "not allowed for a port-out", "remove it")
	case len(p.Watch.TestNumbers) == 0:
		at.add("", "automatic rollback requires test numbers", "set watch.test_numbers")
	}
	switch within := auto.Within; {
	case within < Span(time.Minute) || within.Duration() > p.Watch.Length():
		at.addf("within", "use a duration between 1m and the value of watch.for", "%s is out of range; monitoring after the flip lasts %s", within, p.Watch.Length())
	case p.Rollback.Within > 0 && within > p.Rollback.Within:
		at.addf("within", "shorten it, or increase rollback.within", "%s is longer than rollback.within (%s)", within, p.Rollback.Within)
	}
}

func (p *Plan) checkByCarrier(r report) {
	by := p.Watch.ByCarrier
	switch {
	case by == nil:
		return
	case p.Purpose.To() != routing.SpeakOps:
		r.add("", "only allowed when numbers move to SpeakOps", "remove it")
	case len(p.Watch.TestNumbers) == 0:
		r.add("", "test calls through a carrier require test numbers", "set watch.test_numbers")
	}
	if by.Pace() < leastEvery || by.Pace() > p.Watch.Length() {
		r.addf("every", "use a duration between 10s and the value of watch.for", "%s is out of range", by.Every)
	}
	if by.PageAfter < 0 || by.PageAfter.Duration() > p.Watch.Length() {
		r.addf("page_after", "use a duration no longer than the value of watch.for", "%s is out of range; monitoring after the flip lasts %s", by.PageAfter, p.Watch.Length())
	}
}

// watch looks whether the numbers to be tested are ones that flip, and whether there is a
// carrier to call them by.
func (l *linter) watch() {
	if l.p.Watch.ByCarrier != nil && !slices.ContainsFunc(l.f.Edges, func(e EdgeFacts) bool { return e.Member && !e.Off && e.TestCarrier != "" }) {
		l.say("no_test_carrier", "watch.by_carrier", "configure cutover.test_carrier on at least one edge, or remove by_carrier", "the plan requires test calls through a carrier, but no edge has a test carrier")
	}
	for _, n := range l.p.Watch.TestNumbers {
		if !l.o.Numbers.Has(n) {
			l.each(n, "test_number_elsewhere", "watch.test_numbers", "choose test numbers from this order", "a test number is not in the order, so it will not flip")
		}
	}
}
