package replay

import (
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/records"
)

// week is what happened to 200 numbers from a Saturday to a Friday, with the port of half of
// them on Wednesday. It is drawn from a seeded model and not recorded: offices that are called
// in business hours, networks that take over the port up to a day and a half late, test calls,
// emergency services that call back, wrong numbers, and operators' overrides.
type week struct {
	rng   *rand.Rand
	world routing.World
	table *routing.Table
	zone  *time.Location
	port  time.Time
	line  routing.Timeline
	order order.Numbers

	revision uint64
}

const (
	weekNumbers = 200
	blocked     = called + 7 // all week
	held        = called + 8 // at the old side by an operator, all week
	repented    = called + 9 // the same, from the day after the port on
)

func newWeek(t testing.TB, s *Setup, seed uint64) *week {
	zone, err := time.LoadLocation("America/New_York")
	if err != nil {
		t.Fatal(err)
	}
	w := &week{rng: rand.New(rand.NewPCG(seed, 0)), table: new(routing.Table), zone: zone, port: time.Date(2026, 3, 4, 10, 0, 0, 0, zone)}
	if w.line, err = routing.NewTimeline(7, routing.Legacy, routing.Turn{At: w.port, Authority: routing.SpeakOps}); err != nil {
		t.Fatal(err)
	}
	var fresh routing.Freshness
	fresh.Confirm(w.port.AddDate(0, 0, 7))
	w.world = routing.World{Table: w.table, Freshness: &fresh, MaxAge: time.Hour, Routes: s.routes, Legacy: s.legacy, SpeakOps: s.speakops}
	for i := range weekNumbers {
		n := called + routing.PublicNumber(i)
		if i < weekNumbers/2 {
			w.order = append(w.order, n)
		}
		w.put(n, routing.FOCConfirmed, routing.Override{})
	}
	return w
}

func (w *week) put(n routing.PublicNumber, state routing.PortingState, o routing.Override) {
	w.revision++
	r := routing.Number{PublicNumber: n, PortingState: state, RoutingAuthority: routing.Legacy, CustomerAssignment: "acme", Revision: w.revision, Override: o}
	if !w.order.Has(n) && n%3 == 0 {
		r.PortingState, r.RoutingAuthority = routing.Settled, routing.SpeakOps // ported long ago
	}
	w.table.Put(r)
}

// begins is what people do at the beginning of a day.
func (w *week) begins(day time.Time) {
	say := func(kind routing.OverrideKind) routing.Override {
		return routing.Override{Kind: kind, From: day.Add(-time.Hour), Until: day.Add(30 * time.Hour), Reason: "asked for", Author: "anna"}
	}
	w.put(blocked, routing.FOCConfirmed, say(routing.Block))
	w.put(held, routing.FOCConfirmed, say(routing.ForceLegacy))
	if day.After(w.port) {
		w.put(repented, routing.Activating, say(routing.ForceLegacy))
	}
	if armed := w.port.AddDate(0, 0, -2); day.After(armed) {
		w.world.Schedules = func(n routing.PublicNumber) (routing.Schedule, bool) {
			return routing.Schedule{Committed: &w.line}, w.order.Has(n)
		}
	}
}

// busy is how many calls an ordinary number gets within an hour.
func busy(at time.Time) float64 {
	switch hour := at.Hour(); {
	case at.Weekday() == time.Saturday || at.Weekday() == time.Sunday:
		return 0.05
	case hour == 12:
		return 1
	case hour >= 8 && hour < 18:
		return 2.5
	}
	return 0.1
}

// calls draws every call of the week and has it decided as an edge decides it.
func (w *week) calls(yield func(*records.Decision)) {
	from := time.Date(2026, 2, 28, 0, 0, 0, 0, w.zone)
	for hour := from; hour.Before(from.AddDate(0, 0, 7)); hour = hour.Add(time.Hour) {
		if hour.Hour() == 0 {
			w.begins(hour)
		}
		for range int(busy(hour) * weekNumbers) {
			at := hour.Add(time.Duration(w.rng.Int64N(int64(time.Hour))))
			c := routing.Call{Trunk: "twilio", To: called + routing.PublicNumber(w.rng.IntN(weekNumbers)), From: caller + routing.PublicNumber(w.rng.IntN(5000))}
			late := time.Duration(c.From%37) * time.Hour
			if w.order.Has(c.To) && at.Before(w.port.Add(late)) {
				c.Trunk = "north" // the old provider sends it on
			}
			switch kind := w.rng.IntN(1000); {
			case kind < 5:
				c.Trunk, c.Forced = "qa", routing.Legacy+routing.RoutingAuthority(kind%2)
			case kind < 7:
				c.PSAP = true
			case kind < 12:
				c.To += 5000 // nobody has it
			}
			interval := routing.Around(at, time.Millisecond)
			d := routing.Decide(&w.world, interval, c)
			one := records.Decision{At: at, Trunk: c.Trunk, PublicNumber: c.To, Caller: c.From, Forced: c.Forced, PSAP: c.PSAP, Interval: interval, Answer: d}
			if n, ok := w.table.Get(c.To); ok {
				one.CustomerAssignment = n.CustomerAssignment
				if d.Because == routing.OverrideForceLegacy || d.Because == routing.OverrideBlock {
					one.Override = n.Override
				}
			}
			yield(&one)
		}
	}
}

// A replay of the days before a port says of every number where its calls went afterwards,
// but for the one that an operator took back later.
func TestAReplayForetellsAWeek(t *testing.T) {
	s := setup(t, running)
	w, dir := newWeek(t, s, 2026), t.TempDir()
	log, err := records.OpenLog(records.LogOptions{Dir: filepath.Join(dir, "records"), Name: "decisions", Edge: "edge-1", RingBytes: 64 << 20})
	if err != nil {
		t.Fatal(err)
	}
	encoder := records.Encoder{Edge: "edge-1"}
	before, after, went := 0, 0, map[routing.PublicNumber]map[routing.RoutingAuthority]int{}
	w.calls(func(d *records.Decision) {
		if !log.Append(encoder.AppendDecision(nil, d)) {
			t.Fatal("a record found no room")
		}
		switch {
		case d.At.Before(w.port):
			before++
		case d.Forced == routing.AuthorityNone && !d.PSAP && w.order.Has(d.PublicNumber):
			after++
			if went[d.PublicNumber] == nil {
				went[d.PublicNumber] = map[routing.RoutingAuthority]int{}
			}
			went[d.PublicNumber][d.Answer.Authority]++
		}
	})
	if err := log.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	plan := OfPlan(&order.Order{Kind: order.PortIn, Numbers: w.order}, nil)
	got, err := Run(t.Context(), Options{Paths: []string{dir}, Until: w.port, Now: s, Change: plan, Keep: before})
	if err != nil {
		t.Fatal(err)
	}
	if got.Calls != before || got.Unread > 0 || len(got.Today) > 0 || len(got.LeftOut) > 0 || got.Planned.Called != len(w.order) {
		t.Fatalf("of %d calls %d were decided again, %d lines not read, %v left out; %d groups go elsewhere today; %+v", before, got.Calls, got.Unread, got.LeftOut, len(got.Today), got.Planned)
	}
	moves := map[routing.PublicNumber]bool{}
	for _, g := range got.Elsewhere {
		if !g.Planned || g.Now.Side != routing.SpeakOps.String() {
			t.Errorf("%d calls were to go %s instead of %s", g.Calls, g.Now, g.Then)
		}
		for _, c := range g.Latest {
			moves[c.Number] = true
		}
	}
	otherwise, explained := 0, 0
	for n, sides := range went {
		foretold := routing.Legacy
		switch {
		case n == blocked:
			foretold = routing.AuthorityNone
		case moves[n]:
			foretold = routing.SpeakOps
		}
		for side, calls := range sides {
			if side == foretold {
				continue
			}
			if otherwise += calls; n != repented {
				t.Errorf("%d calls to %s went to %s, and were foretold for %s", calls, n, side, foretold)
			}
		}
	}
	// A replay of the days after the port says of each of these calls why it did not go there.
	later, err := Run(t.Context(), Options{Paths: []string{dir}, Since: w.port, Now: s, Change: plan, Keep: after})
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range later.Stay {
		for _, c := range g.Latest {
			if c.Number == repented && g.Now.Because == routing.OverrideForceLegacy {
				explained++
			}
		}
	}
	if explained != otherwise {
		t.Errorf("%d of %d calls that went otherwise are explained", explained, otherwise)
	}
	if otherwise == 0 || len(went) != len(w.order) {
		t.Errorf("%d numbers were called after the port, and nobody took one back", len(went))
	}
	t.Logf("%d drawn calls before the port foretell %d of %d after it", before, after-otherwise, after)
}
