package watch

import (
	"iter"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/integration/testenv"
)

// simulated is a cutover as it may go: how many calls come, and what becomes of them.
type simulated struct {
	rng      *rand.Rand
	edges    int
	perHour  float64       // calls of customers, 0 to 50
	ordinary float64       // share of calls that fail on a working side, 5 to 30 %
	breaks   time.Duration // after the flip; 0: the new side works
	takes    time.Duration // how long a test call lasts, whatever becomes of it
}

const watched = time.Hour

func simulate(seed uint64) *simulated {
	rng := rand.New(rand.NewPCG(seed, 20260303))
	return &simulated{rng: rng, edges: 1 + rng.IntN(3), perHour: 50 * rng.Float64(), ordinary: 0.05 + 0.25*rng.Float64(),
		takes: 2*time.Second + time.Duration(rng.Int64N(int64(3*time.Second)))}
}

func (c *simulated) fails(after time.Duration) bool {
	return c.breaks > 0 && after >= c.breaks || c.rng.Float64() < c.ordinary
}

// call is one caller's attempt to reach somebody. One who fails tries again up to five times.
func (c *simulated) call(after time.Duration) (got Calls) {
	if !c.fails(after) {
		return Calls{Answered: 1}
	}
	again := c.rng.IntN(6)
	switch c.rng.IntN(3) {
	case 0:
		return Calls{Failed: 1 + again, Repeated: again}
	case 1:
		return Calls{Answered: 1 + again, Short: 1 + again, Repeated: again}
	}
	return Calls{Answered: 1 + again, OneWay: 1 + again, Repeated: again}
}

// customers are calls at random instants.
func (c *simulated) customers(from, to time.Duration) (all []Second) {
	if c.perHour < 1 {
		return nil
	}
	for at := from; ; {
		at += time.Duration(c.rng.ExpFloat64() / c.perHour * float64(time.Hour))
		if at >= to {
			return all
		}
		all = append(all, Second{flip.Add(at), c.call(at)})
	}
}

var flip = time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)

// run goes through the hour after a flip, and returns when each finding was first made.
func (c *simulated) run() map[Finding]time.Duration {
	type ending struct {
		at     time.Duration
		edge   int
		failed bool
	}
	s := Situation{Flip: flip}
	for i := range c.edges {
		name := cutover.MemberID("edge-" + strconv.Itoa(i+1))
		s.Members, s.Edges = append(s.Members, name), append(s.Edges, Edge{Name: name, Flip: flip})
	}
	for _, x := range c.customers(-2*time.Hour, 0) {
		s.Before.Add(x.Calls)
	}
	calls := c.customers(0, watched)
	first, last, up := map[Finding]time.Duration{}, make([]time.Time, c.edges), []ending(nil)
	for now := time.Duration(0); now < watched; now += time.Second / 2 {
		s.Now = flip.Add(now)
		waiting := len(up) + len(calls)
		up = slices.DeleteFunc(up, func(e ending) bool {
			if e.at > now {
				return false
			}
			wrong := ""
			if e.failed {
				wrong = "nothing was heard"
			}
			s.Edges[e.edge].Heard(wrong)
			return true
		})
		news := len(up)+len(calls) < waiting
		for i := range s.Edges {
			if s.Edges[i].At = s.Now; Due(s.Now, last[i], s.Edges[i].Name, s.Members, s.Edges) {
				up, last[i] = append(up, ending{now + c.takes, i, c.fails(now)}), s.Now
			}
		}
		for len(calls) > 0 && calls[0].At.Before(flip.Add(now)) {
			s.After, calls, news = append(s.After, calls[0]), calls[1:], true
		}
		if !news {
			continue
		}
		v := Judge(&s)
		if _, ok := first[v.Finding]; !ok {
			first[v.Finding] = now
		}
		if _, ok := first[Broken]; ok {
			break
		}
	}
	return first
}

// firstSeed is fixed because the false alarm rate is small but not zero; see the package comment.
const firstSeed = 2_000_000

// seeds returns the seeds of the simulated cutovers.
func seeds(t *testing.T) iter.Seq[uint64] {
	from, n := uint64(testenv.Count(t, "WATCH_SEED", firstSeed, firstSeed)), uint64(testenv.Count(t, "WATCH_CUTOVERS", 1000, 100_000))
	return func(yield func(uint64) bool) {
		for seed := from; seed < from+n && yield(seed); seed++ {
		}
	}
}

// A side that works as well as others do is never suspected, by whatever few calls.
func TestNoFalseAlarm(t *testing.T) {
	t.Parallel()
	works, alarms := 0, 0
	for seed := range seeds(t) {
		c := simulate(seed)
		got := c.run()
		for _, f := range []Finding{Broken, OneEdge, Worse} {
			if at, ok := got[f]; ok {
				alarms++
				t.Errorf("seed %d: %s %s after the flip of a side that works (%d edges, %.0f calls an hour, %.0f %% fail)", seed, f, at, c.edges, c.perHour, 100*c.ordinary)
			}
		}
		if _, ok := got[Works]; ok {
			works++
		}
	}
	t.Logf("%d false alarms; of %d was it said that they work", alarms, works)
	if works == 0 {
		t.Error("of no side was it said that it works")
	}
}

// With these seeds, one edge's test calls reach the limit for Broken by chance.
func TestChanceFailuresOnOneEdgeDoNotPage(t *testing.T) {
	for _, seed := range []uint64{2035261, 2060199, 2097803} {
		if at, ok := simulate(seed).run()[OneEdge]; ok {
			t.Errorf("seed %d: %s after %s", seed, OneEdge, at)
		}
	}
}

// found is within how long a broken side must be known: the old side's test call and the
// fleet's agreement then have a quarter of a minute until a minute is over.
const found = 45 * time.Second

// Whatever breaks is known in time, at the flip and later.
func TestABrokenSideIsFoundInTime(t *testing.T) {
	t.Parallel()
	longest := time.Duration(0)
	for seed := range seeds(t) {
		c := simulate(seed)
		c.breaks = time.Nanosecond
		if seed%2 == 1 {
			c.breaks = time.Duration(c.rng.Int64N(int64(watched - time.Minute)))
		}
		at, ok := c.run()[Broken]
		if took := at - c.breaks; !ok || took > found {
			t.Errorf("seed %d: found %t, %s after it broke (%d edges, a test call takes %s, %.0f %% fail ordinarily)", seed, ok, took, c.edges, c.takes, 100*c.ordinary)
		} else {
			longest = max(longest, took)
		}
	}
	t.Log("found at the latest after", longest)
}
