package watch

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
)

// line is a flipped cutover whose test calls all succeed, judged after every customer call.
type line struct {
	Situation
	redialing bool
	verdict   Verdict
}

func newLine() *line {
	return &line{Situation: Situation{Now: flip, Flip: flip, Members: []cutover.MemberID{"edge-1"}, Edges: []Edge{tested("edge-1", ".....")}, Before: Calls{Answered: 100}}}
}

func (l *line) receive(after time.Duration, c Calls) {
	l.Now = l.Now.Add(after)
	l.Edges[0].At, l.After = l.Now, append(l.After, Second{l.Now, c})
	l.verdict = Judge(&l.Situation).Following(&l.verdict)
}

// redial adds an unsuccessful call from the one caller who keeps trying.
func (l *line) redial(after time.Duration, c Calls) {
	if l.redialing {
		c.Repeated = 1
	}
	l.redialing = true
	l.receive(after, c)
}

func TestARedialingCallerEndsWorksAndPages(t *testing.T) {
	for name, c := range map[string]struct {
		answered int
		interval time.Duration
		failure  Calls
		pagesAt  int // the call
	}{
		"after 42 answered calls": {42, time.Second, Calls{Failed: 1}, 10},
		"as the only caller":      {0, 0, Calls{Failed: 1}, 10},
		"with one-way audio":      {42, time.Second, Calls{Answered: 1, OneWay: 1}, 10},
		"on a quiet line":         {3, 10 * time.Minute, Calls{Failed: 1}, 61}, // maxPatience
	} {
		t.Run(name, func(t *testing.T) {
			l := newLine()
			for range c.answered {
				l.receive(c.interval, Calls{Answered: 1})
			}
			for call := 1; call <= 201; call++ {
				l.redial(5*time.Second, c.failure)
				if got := l.verdict.Reported(); got == Works || got == Broken || got.Pages() != (call >= c.pagesAt) {
					t.Fatalf("after %d failures: %s (%s); want a page from failure %d on", call, got, l.verdict.Says, c.pagesAt)
				}
			}
			if !strings.Contains(l.verdict.Says, "the last 201 calls all failed") {
				t.Errorf("the verdict hides the redials: %s", l.verdict.Says)
			}
			for range 5 {
				l.receive(time.Second, Calls{Answered: 1})
			}
			if got := l.verdict.Reported(); got != Works {
				t.Errorf("after calls got through again: %s (%s)", got, l.verdict.Says)
			}
		})
	}
}

// The statistic ignores redials, so it does not notice a caller whose first failure was followed by
// answered calls.
func TestRedialsAloneRuleOutWorks(t *testing.T) {
	l := newLine()
	l.redial(time.Second, Calls{Failed: 1})
	for range 10 {
		l.receive(time.Second, Calls{Answered: 1})
	}
	for range doubtfulStreak {
		l.redial(time.Second, Calls{Failed: 1})
	}
	if got := l.verdict.Reported(); got != TooFew || !strings.Contains(l.verdict.Says, "the last 3 calls all failed") {
		t.Errorf("%s: %s", got, l.verdict.Says)
	}
}

func TestARobocallerAmongHealthyCallsIsNoAlarm(t *testing.T) {
	for _, interval := range []int{2, 10, 30} { // average seconds between healthy calls
		l, rng := newLine(), rand.New(rand.NewPCG(uint64(interval), 0))
		for range 5 {
			l.receive(time.Duration(interval)*time.Second, Calls{Answered: 1})
		}
		for second := range 1800 {
			if l.redial(time.Second, Calls{Failed: 1}); rng.IntN(interval) == 0 {
				l.receive(0, Calls{Answered: 1})
			}
			if l.verdict.Finding.Pages() {
				t.Fatalf("a healthy call every %d s, after %d s: %s", interval, second, l.verdict.Says)
			}
		}
	}
}

// A tester who hangs up as soon as the greeting starts has not found a problem.
func TestShortTestCallsDoNotPage(t *testing.T) {
	l := newLine()
	for range 50 {
		if l.redial(time.Minute, Calls{Answered: 1, Short: 1}); l.verdict.Finding.Pages() {
			t.Fatal(l.verdict.Says)
		}
	}
}

func TestUnansweredCallsAreNotCalledAbsent(t *testing.T) {
	l := newLine()
	l.receive(time.Second, Calls{Busy: 200})
	if want := "all 200 customer calls were busy or unanswered"; !strings.HasSuffix(l.verdict.Says, want) {
		t.Errorf("got %q, want it to end in %q", l.verdict.Says, want)
	}
}
