package office

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/monitor"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// sides are what test calls meet, and what came from customers meanwhile.
type sidesUnderTest struct {
	mu   sync.Mutex
	dark map[routing.RoutingAuthority]string // why a side does not answer
	back bool                                // the network brings calls to the old side back
	came map[routing.PublicNumber]time.Time
	asks int // test calls to the old side

	carrier *carrierUnderTest
}

func (s *sidesUnderTest) set(side routing.RoutingAuthority, why string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.dark[side] = why
}

func (s *sidesUnderTest) bringsBack(does bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.back = does
}

func (s *sidesUnderTest) listen(_ context.Context, n routing.PublicNumber, side routing.RoutingAuthority) (order.TestCall, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if side == routing.Legacy {
		if s.asks++; s.back {
			s.came[n] = time.Now()
		}
	}
	return order.TestCall{Side: side, Good: s.dark[side] == "", Detail: s.dark[side]}, nil
}

func (s *sidesUnderTest) LastCall(n routing.PublicNumber) time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.came[n]
}

func (s *sidesUnderTest) ChangedCalls(id, _ string) admin.CutoverCalls {
	return s.CutoverCalls(id, time.Time{})
}

// usually is how customers' calls fared on earlier days.
var usually = admin.WatchedCalls{Answered: 95, Failed: 5}

func (s *sidesUnderTest) past(_ context.Context, want PastCalls) (admin.WatchedCalls, error) {
	if !want.Has(12025550003) || want.Has(12025550010) || want.Side != routing.Legacy || len(want.Spans) != 4 {
		return admin.WatchedCalls{}, fmt.Errorf("asked for %+v", want)
	}
	return usually, nil
}

func (s *sidesUnderTest) CutoverCalls(string, time.Time) admin.CutoverCalls {
	return admin.CutoverCalls{}
}

// watched is a fixture whose plan may take its numbers back by itself.
func newWatched(t *testing.T) (*fixture, *sidesUnderTest) {
	h, s := newFixture(t), &sidesUnderTest{dark: map[routing.RoutingAuthority]string{}, came: map[routing.PublicNumber]time.Time{}}
	s.carrier = &carrierUnderTest{h: h}
	h.o.Listen, h.o.Calls, h.o.Past, h.o.Carrier = s.listen, s, s.past, s.carrier
	h.more = `,"watch":{"test_numbers":["+12025550000"]},"rollback":{"auto":{"within":"30m"}}`
	h.reopen()
	h.reports(func(*watch.Edge) {})
	h.goes(h.Run)
	return h, s
}

// flips arms the cutover and waits until its numbers have changed hands.
func (h *fixture) flips() {
	h.t.Helper()
	h.plans(time.Now().Add(8 * time.Second).Truncate(time.Second).Add(time.Second))
	h.acknowledges()
	h.must(h.acts("arm"))
	h.until("flipped", func() bool { l := h.order().Live; return l != nil && l.Phase == order.Flipped })
}

func (h *fixture) watch() admin.Watch {
	h.t.Helper()
	c, err := h.Cutover(h.t.Context(), "c-1")
	if err != nil {
		h.t.Fatal(err)
	}
	if c.Watch == nil {
		return admin.Watch{}
	}
	return *c.Watch
}

// watchWrote are the kinds of entries that the watch has written.
func (h *fixture) watchWrote() (kinds []string) {
	h.t.Helper()
	all, err := h.o.Chain.Entries(h.t.Context(), "", 500)
	if err != nil {
		h.t.Fatal(err)
	}
	for i := range all {
		if all[i].Get("who") == monitor.Author {
			kinds = append(kinds, all[i].Kind())
		}
	}
	return kinds
}

// The new side is broken, and the old one answers: the numbers go back without a person, once.
func TestNumbersGoBackByTheirRule(t *testing.T) {
	t.Parallel()
	h, s := newWatched(t)
	s.set(routing.SpeakOps, "503")
	h.flips()
	h.proves()
	h.until("rolled back", func() bool { return h.order().Live.Phase == order.RolledBack })
	h.until("written down", func() bool { return h.watch().Rollback == "acted" })
	if before := h.watch().Before; before != usually {
		t.Errorf("calls of earlier days: %+v", before)
	}
	if kinds := h.watchWrote(); !slices.Contains(kinds, "auto_rollback") || !slices.Contains(kinds, "watched") {
		t.Errorf("the journal has %v", kinds)
	}

	// Somebody tries again, and the new side is still broken: the rule has acted.
	for _, n := range h.order().Numbers { // as an edge that may write number records does
		r, _ := h.table.Get(n)
		r.PortingState, r.Revision = h.order().PortingState, r.Revision+1
		h.table.Put(r)
	}
	h.flips()
	h.proves()
	h.until("why the numbers stay", func() bool { return strings.Contains(h.watch().Because, "runs only once") })
	if l := h.order().Live; l.Phase != order.Flipped {
		t.Errorf("it acted twice: %+v", l)
	}
}

// While the old side does not answer, or the network brings its calls back to us, the numbers
// stay and somebody is paged; afterwards they may still go back.
func TestTheOldSideMustAnswer(t *testing.T) {
	t.Parallel()
	h, s := newWatched(t)
	s.set(routing.SpeakOps, "nothing was heard")
	s.set(routing.Legacy, "404 Not Found")
	h.flips()
	h.proves()
	h.until("why the numbers stay", func() bool { return strings.Contains(h.watch().Because, "404 Not Found") })
	s.set(routing.Legacy, "")
	s.bringsBack(true)
	h.until("the call to come back", func() bool { return strings.Contains(h.watch().Because, "may have looped back") })
	if l := h.order().Live; l.Phase != order.Flipped {
		t.Errorf("rolled back to a side that does not answer: %+v", l)
	}
	s.bringsBack(false)
	h.until("rolled back", func() bool { return h.order().Live.Phase == order.RolledBack })
	pages := 0
	for _, k := range h.watchWrote() {
		if k == "auto_rollback_refused" {
			pages++
		}
	}
	if pages != 1 {
		t.Errorf("people were called %d times for one reason", pages)
	}
}

// An outage of the carrier that leads to both sides makes the new side look broken. A rollback
// would help nobody: the numbers stay, and somebody is paged.
func TestAnOutageOfBothSidesRollsNothingBack(t *testing.T) {
	t.Parallel()
	h, s := newWatched(t)
	s.set(routing.SpeakOps, "503 Service Unavailable")
	s.set(routing.Legacy, "503 Service Unavailable")
	h.flips()
	h.proves()
	h.until("the rule to decide", func() bool {
		return slices.ContainsFunc(h.pages(), func(kind string) bool { return strings.HasPrefix(kind, "auto_rollback") })
	})
	if all := h.pages(); slices.Contains(all, "auto_rollback") || !strings.Contains(h.watch().Because, "old side did not answer") || h.order().Live.Phase != order.Flipped {
		t.Errorf("%+v, the cutover is %s, people heard %v", h.watch(), h.order().Live.Phase, all)
	}
}

// A rollback that nobody could ask for in time is not made later: the new side may work by then.
func TestALateRollbackIsNotMade(t *testing.T) {
	t.Parallel()
	h, _ := newWatched(t)
	h.flips()
	h.until("the rollback to be under way for long", func() bool {
		p, err := h.db.watches.read(t.Context(), "c-1")
		h.must(err)
		if p.Value.Flip.IsZero() {
			return false
		}
		next := p.Value
		next.Rollback = monitor.AutoRollback{State: monitor.RollbackRunning, At: time.Now().Add(-20 * time.Minute)}
		_, err = h.db.watches.write(t.Context(), p, next, ledger.Note{})
		h.must(docstore.IgnoreConflict(err))
		return err == nil
	})
	h.until("an end of it", func() bool { return h.watch().Rollback != string(monitor.RollbackRunning) })
	if is := h.watch(); is.Rollback != string(monitor.RollbackFailed) || !slices.Contains(h.pages(), "auto_rollback_failed") || h.order().Live.Phase != order.Flipped {
		t.Errorf("%+v, the cutover is %s, people heard %v", is, h.order().Live.Phase, h.pages())
	}
}

// reports lets edit change the test results in each heartbeat from now on.
func (h *fixture) reports(edit func(*watch.Edge)) {
	office := h.Office
	h.tells.Store(new(func(b *runner.Beat) {
		office.TellTests(b)
		if e, ok := b.Tests["c-1"]; ok {
			edit(&e)
			b.Tests["c-1"] = e
		}
	}))
}

// proves reports a failed test call as if a dozen more had failed too.
func (h *fixture) proves() {
	h.reports(func(e *watch.Edge) {
		for i := 0; i < 12 && e.Failed > 0; i++ {
			e.Heard(e.Last)
		}
	})
}
