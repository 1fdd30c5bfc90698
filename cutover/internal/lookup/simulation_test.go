package lookup

import (
	"errors"
	"flag"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
)

var seed = flag.Uint64("seed", 1, "of TestSimulatedPorts")

const (
	simWindow = 4 * time.Hour
	simLength = 45 * day
)

// simSource is a vendor whose copy of the portability database misbehaves.
type simSource struct {
	name     string
	lrnOnly  bool
	lag      time.Duration // for which it serves the previous answer after a change
	flapping bool          // during the lag, it serves either answer
	failures float64       // the share of requests that fail
	down     [2]time.Time  // an outage
	blank    [2]time.Time  // it reports every number as not ported
}

// simChange is one change in the database.
type simChange struct {
	at     time.Time
	answer Answer
}

// simWorld is the truth about one order, and the sources that report it.
type simWorld struct {
	rng     *rand.Rand
	now     time.Time
	changes []simChange // ascending; the first is the state before the order
	sources []simSource
	noise   float64                       // the share of answers that are wrong
	wrong   map[routing.PublicNumber]bool // the last answer was; a wrong answer is never repeated
	lookups int
}

func (w *simWorld) truth(at time.Time) Answer {
	i := slices.IndexFunc(w.changes, func(c simChange) bool { return c.at.After(at) })
	if i < 0 {
		i = len(w.changes)
	}
	return w.changes[i-1].answer
}

func (w *simWorld) within(from time.Time, d time.Duration) time.Time {
	return from.Add(time.Duration(w.rng.Int64N(int64(d))))
}

func (w *simWorld) ask(n routing.PublicNumber, avoid string) (Answer, error) {
	sources := slices.Clone(w.sources)
	if sources[0].name == avoid {
		slices.Reverse(sources)
	}
	during := func(span [2]time.Time) bool { return w.now.After(span[0]) && w.now.Before(span[1]) }
	for i := range sources {
		s := &sources[i]
		if w.lookups++; during(s.down) || w.rng.Float64() < s.failures {
			continue
		}
		a := w.truth(w.now.Add(-s.lag))
		if s.flapping && w.rng.IntN(2) == 0 {
			a = w.truth(w.now)
		}
		if w.wrong[n] = !w.wrong[n] && w.rng.Float64() < w.noise; w.wrong[n] {
			if a = answers[rune("SW0"[w.rng.IntN(3)])]; a.LRN != 0 {
				a.PortedAt = w.now
			}
		}
		if during(s.blank) {
			a = Answer{}
		}
		if s.lrnOnly {
			a = Answer{LRN: a.LRN}
		}
		a.Source, a.At = s.name, w.now
		return a, nil
	}
	return Answer{}, errors.New("down")
}

// newSimWorld draws the sources. Those of a healthy world report the truth at once.
func newSimWorld(rng *rand.Rand, healthy bool) *simWorld {
	w := &simWorld{rng: rng, now: start.Add(-3 * day), wrong: map[routing.PublicNumber]bool{}}
	for _, name := range []string{"first", "second"}[:1+rng.IntN(2)] {
		s := simSource{name: name, lrnOnly: rng.IntN(2) == 0}
		if !healthy {
			w.noise, s.flapping, s.failures = 0.02, rng.IntN(2) == 0, rng.Float64()*0.3
			s.lag = time.Duration(rng.Int64N(int64([]time.Duration{time.Minute, time.Hour, 3 * day}[rng.IntN(3)])))
			s.down[0], s.blank[0] = w.within(start, simWindow), w.within(start, simLength)
			s.down[1], s.blank[1] = w.within(s.down[0], time.Hour), w.within(s.blank[0], 12*time.Hour)
		}
		w.sources = append(w.sources, s)
	}
	return w
}

func (w *simWorld) change(at time.Time, to rune) {
	a := answers[to]
	a.PortedAt = at.Truncate(day)
	w.changes = append(w.changes, simChange{at, a})
}

// prove surveys an order three days ahead and polls through its window. It returns when the port was
// proven, or the zero time, and the surveyed answer for the first number.
func (w *simWorld) prove(gaining *Provider) (time.Time, Answer) {
	o := portIn(1 + w.rng.IntN(8))
	var s survey
	for ; w.now.Before(start.Add(-day)); w.now = s.Next {
		s = s.update(o, &settings, w.now, w.ask)
	}
	probes := s.probes(o, gaining)
	var p proof
	for w.now = start; len(probes) > 0 && w.now.Before(start.Add(simWindow)); w.now = p.next {
		if _ = p.round(probes, gaining, w.now, settings.Poll, w.ask); p.proven {
			return w.now, s.find(number).Answer
		}
	}
	return time.Time{}, s.find(number).Answer
}

// recheck checks one number daily, with follow-ups, and returns the times of alerts.
func (w *simWorld) recheck(h *history) (alerts []time.Time) {
	var t track
	for w.now = w.within(start.Add(simWindow), day); w.now.Before(start.Add(simLength)); {
		a, err := w.ask(number, t.Candidate.Source)
		if err != nil {
			w.now = w.now.Add(day / 4)
			continue
		}
		if t.observe(&a) && t.resolve(h) {
			alerts = append(alerts, w.now)
		}
		if w.now = t.followUp(settings.Poll); w.now.IsZero() {
			w.now = a.At.Add(day)
		}
	}
	return alerts
}

// TestSimulatedPorts runs 1,000 ports and the 45 days after each through the rules.
func TestSimulatedPorts(t *testing.T) {
	gaining := Provider{Name: "south", SPIDs: south.SPIDs, LRNs: []routing.PublicNumber{southLRN, southLRN + 1}}
	var ports, proven, falseFlips, thefts, detected, falseAlarms, lookups int
	var slowest time.Duration
	for i := range uint64(1000) {
		healthy := i%5 == 0
		w := newSimWorld(rand.New(rand.NewPCG(*seed, i)), healthy)
		before := []Answer{answers['N'], answers['N'], {Carrier: "North"}, {LRN: northLRN, SPID: "1111", Pooled: true}, answers['R']}[w.rng.IntN(5)]
		w.changes = []simChange{{answer: before}}
		// A move between resellers changes nothing in the database, and one port in ten does not happen.
		portedAt, visible, happens := w.within(start, simWindow-time.Hour), before.SPID != "2222", w.rng.IntN(10) > 0
		if visible && happens {
			ports++
			w.change(portedAt, 'S')
		}
		provenAt, surveyed := w.prove(&gaining)
		switch due := visible && happens; {
		case provenAt.IsZero():
			if due && healthy {
				t.Errorf("port %d: healthy sources did not prove it", i)
			}
		case !due || provenAt.Before(portedAt):
			falseFlips++
			t.Errorf("port %d: false flip at %s", i, provenAt)
		default:
			if proven++; healthy {
				slowest = max(slowest, provenAt.Sub(portedAt))
			}
		}
		if !happens {
			continue
		}
		h, stolenAt := history{portedIn: portedAt}, start.Add(simLength)
		if w.rng.IntN(2) == 0 { // otherwise the number was not in the survey's sample
			h.before = surveyed
		}
		if w.rng.IntN(2) == 0 { // otherwise lookups.providers does not name our carrier
			h.ours = gaining
		}
		later := w.within(start.Add(10*day), 20*day)
		switch event := w.rng.IntN(10); {
		case event < 2:
			thefts, stolenAt = thefts+1, later
			w.change(later, 'W')
		case event == 2:
			h.released = true
			w.change(later, 'W')
		case event == 3 && h.ours.Name != "":
			w.change(later, 'T')
		}
		alerts := w.recheck(&h)
		if len(alerts) == 0 && stolenAt.Equal(later) {
			t.Errorf("port %d: the port-out at %s was not detected", i, stolenAt)
		}
		for j, at := range alerts {
			if at.Before(stolenAt) {
				falseAlarms++
				t.Errorf("port %d: false alarm at %s", i, at)
			} else if j == 0 {
				detected++
			}
		}
		lookups += w.lookups
	}
	t.Logf("%d visible ports, %d proven in their window, %d false flips; slowest proof with healthy sources: %.2f polls", ports, proven, falseFlips, float64(slowest)/float64(settings.Poll))
	t.Logf("%d unauthorized port-outs, %d detected, %d false alarms; %d lookups", thefts, detected, falseAlarms, lookups)
	if slowest > settings.Poll*3/2 || proven < ports/2 {
		t.Error("proofs are late or missing")
	}
}
