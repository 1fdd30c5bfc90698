package replay

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/records"
)

const (
	called = routing.PublicNumber(12025550143)
	caller = routing.PublicNumber(13055550100)
)

var at = time.Date(2026, 3, 1, 10, 0, 0, 0, time.UTC)

const running = `
edge: { id: edge-1, data_dir: /tmp, token_keys: [ "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef" ] }
redis: { addresses: [ "127.0.0.1:6379" ] }
sip: { listen: [ { name: udp, address: "127.0.0.1:5060", transport: udp } ] }
trunks:
  - { id: twilio, profile: generic, sources: [ "192.0.2.0/28" ], trust: { test_override: true, psap_callback: true } }
routes:
  - { id: old, authority: legacy, rescue: { cps: 5 }, gateways: [ { id: a, uri: "sip:192.0.2.20" }, { id: b, uri: "sip:192.0.2.21", priority: 2 } ] }
  - { id: old-too, authority: legacy, target: pstn_same_tn, gateways: [ { id: c, uri: "sip:192.0.2.22", weight: 7 } ] }
  - { id: new, authority: speakops, gateways: [ { id: d, uri: "sip:192.0.2.23" } ] }
  - { id: lines, authority: speakops, builtin: testline }
defaults: { legacy: old, speakops: new }
media: { address: 127.0.0.1 }
`

func parse(t testing.TB, text string) *configs.Edge {
	t.Helper()
	cfg, _, err := configs.Parse("edge.yaml", []byte(text), func(string) (string, bool) { return "", false }, os.ReadFile)
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

func setup(t testing.TB, text string) *Setup {
	t.Helper()
	s, err := SetupOf(parse(t, text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// A replay routes by what an edge makes of the same configuration.
func TestRoutesAreThoseOfAnEdge(t *testing.T) {
	cfg := parse(t, running)
	edge, err := sipedge.New(sipedge.Parts{Config: cfg, Table: new(routing.Table), Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	want, got := edge.World(), setup(t, running)
	if !reflect.DeepEqual(got.routes, want.Routes) || got.legacy.ID != want.Legacy.ID || got.speakops.ID != want.SpeakOps.ID {
		t.Errorf("%+v\nnot %+v", got.routes, want.Routes)
	}
}

// world is what an edge may know when it decides a call.
type world struct {
	routing.World
	schedule *routing.Schedule
}

func (w *world) Schedule(routing.PublicNumber) (routing.Schedule, bool) {
	if w.schedule == nil {
		return routing.Schedule{}, false
	}
	return *w.schedule, true
}

func timeline(first routing.RoutingAuthority, turns ...routing.Turn) *routing.Schedule {
	line, err := routing.NewTimeline(7, first, turns...)
	if err != nil {
		panic(err)
	}
	return &routing.Schedule{Committed: &line}
}

// decided writes the record of every call that worlds of all kinds decide.
func decided(s *Setup, yield func(*records.Decision, ownRoutes)) {
	interval := routing.Around(at, time.Millisecond)
	schedules := []*routing.Schedule{
		nil,
		timeline(routing.Legacy, routing.Turn{At: at.Add(time.Hour), Authority: routing.SpeakOps}),
		timeline(routing.Legacy, routing.Turn{At: at.Add(-time.Hour), Authority: routing.SpeakOps}),
		timeline(routing.Legacy, routing.Turn{At: at.Add(-time.Hour), Authority: routing.SpeakOps}, routing.Turn{At: at.Add(-time.Minute), Authority: routing.Legacy}),
		{Floor: routing.Floor{Settled: true, Authority: routing.SpeakOps}},
	}
	revision := uint64(0)
	w := &world{World: routing.World{Table: new(routing.Table), Routes: s.routes, Legacy: s.legacy, SpeakOps: s.speakops}}
	var fresh routing.Freshness
	fresh.Confirm(at)
	w.Freshness, w.MaxAge = &fresh, time.Hour
	for state := routing.NoPort; state <= routing.ROCReversed; state++ {
		for _, holder := range []routing.RoutingAuthority{routing.Legacy, routing.SpeakOps, routing.AuthorityNone} {
			for override := routing.OverrideNone; override <= routing.Block; override++ {
				for asked := range 12 {
					for _, own := range []routing.RouteID{"", "old-too", "new"} {
						n := routing.Number{PublicNumber: called, PortingState: state, RoutingAuthority: holder, LegacyRoute: own, CustomerAssignment: "acme"}
						if override != routing.OverrideNone {
							n.Override = routing.Override{Kind: override, From: at.Add(-time.Hour), Until: at.Add(time.Hour), Reason: "test", Author: "anna"}
						}
						revision++
						n.Revision = revision
						w.Table.Put(n)
						for _, w.schedule = range schedules {
							call := routing.Call{Trunk: "twilio", To: called, From: caller, Forced: routing.RoutingAuthority(asked % 3), PSAP: asked/3%2 == 1, Looped: asked/6 == 1}
							d := routing.Decide(w, interval, call)
							one := records.Decision{At: at, Trunk: "twilio", PublicNumber: called, Caller: caller, Forced: call.Forced, PSAP: call.PSAP, Looped: d.Looped,
								CustomerAssignment: n.CustomerAssignment, Interval: interval, Answer: d}
							if d.Because == routing.OverrideForceLegacy || d.Because == routing.OverrideForceSpeakOps {
								one.Override = n.Override
							}
							yield(&one, ownRoutes{legacy: own})
						}
					}
				}
			}
		}
	}
}

func replayerOf(now *Setup, c Change) *replayer {
	return &replayer{now: now, change: &c, tally: newTally(3)}
}

// What was known when a call was decided leads to the same decision again, whatever it was.
func TestEveryDecisionIsTakenAgain(t *testing.T) {
	s := setup(t, running)
	r, encoder := replayerOf(s, Change{}), records.Encoder{Edge: "edge-1"}
	seen := map[routing.Because]int{}
	var line []byte
	decided(s, func(d *records.Decision, own ownRoutes) {
		r.own = map[routing.PublicNumber]ownRoutes{called: own}
		line = encoder.AppendDecision(line[:0], d)
		seen[d.Answer.Because]++
		r.line(line)
	})
	result := r.tally.result(0)
	for _, g := range result.Today {
		t.Errorf("%d calls went %s, and go %s", g.Calls, g.Then, g.Now)
	}
	// Of a call that no route took, the record does not say whose route that was.
	left := 0
	for because, n := range result.LeftOut {
		if left += n; because != routing.PSTNComesBack && because != routing.WrongRoute {
			t.Errorf("%d calls were left out: %s", n, because)
		}
	}
	if result.Unread > 0 || left*20 > result.Calls || len(seen) < 20 {
		t.Errorf("%d lines were not read; of %d calls with %d reasons %d were left out", result.Unread, result.Calls, len(seen), left)
	}
}

func lines(all ...string) string {
	var b strings.Builder
	for i, l := range all {
		fmt.Fprintf(&b, `{"schema":1,"kind":"decision","at":"2026-03-01T10:00:%02dZ","edge":"edge-1","call":"%d","trunk":"twilio","source":"192.0.2.1:5060",%s}`+"\n", i, i, l)
	}
	return b.String()
}

func elsewhere(t *testing.T, now *Setup, c Change, text string) string {
	t.Helper()
	r := replayerOf(now, c)
	for line := range bytes.Lines([]byte(text)) {
		r.line(line)
	}
	result, out := r.tally.result(len(c.Numbers)), ""
	for _, g := range result.Elsewhere {
		out += fmt.Sprintf("%d %s -> %s\n", g.Calls, g.Then, g.Now)
	}
	return out
}

func TestAPlanMovesItsNumbersAndNoOthers(t *testing.T) {
	c := OfPlan(&order.Order{Kind: order.PortIn, Numbers: order.Numbers{called}}, nil)
	got := elsewhere(t, setup(t, running), c, lines(
		`"public_number":"+12025550143","routing_authority":"legacy","porting_state":"armed","because":"before_cut","route":"old"`,
		`"public_number":"+12025550144","routing_authority":"legacy","because":"record","route":"old"`, // not in the order
		`"public_number":"+12025550143","routing_authority":"legacy","because":"test_override","forced":"legacy","route":"old"`,
		`"public_number":"+12025550143","routing_authority":"legacy","because":"override_force_legacy","override_from":"2026-03-01T09:00:00Z","override_until":"2026-03-01T11:00:00Z","route":"old"`,
		`"public_number":"+12025550143","routing_authority":"none","because":"number_unknown"`,
		`"public_number":"+12025550143","routing_authority":"speakops","porting_state":"activating","because":"cut","route":"new"`,
		`"public_number":"+12025550143","routing_authority":"none","because":"number_limit"`,
	))
	want := "1 legacy by old (before_cut) -> speakops by new (cut)\n1 refused (number_unknown) -> speakops by new (cut)\n"
	if got != want {
		t.Errorf("%swant\n%s", got, want)
	}
}

func TestAnotherConfiguration(t *testing.T) {
	change := func(old, new string) *Setup { return setup(t, strings.Replace(running, old, new, 1)) }
	calls := lines(
		`"public_number":"+12025550143","routing_authority":"legacy","because":"record","route":"old"`,
		`"public_number":"+12025550144","routing_authority":"legacy","because":"record","route":"old-too"`, // its record names that route
		`"public_number":"+12025550145","routing_authority":"speakops","because":"test_override","forced":"speakops","route":"new"`,
	)
	for _, c := range []struct {
		next *Setup
		want string
	}{
		{change("", ""), ""},
		{change("legacy: old", "legacy: old-too"), "1 legacy by old (record) -> legacy by old-too (record)\n"},
		{change("test_override: true", "test_override: false"), "1 speakops by new (test_override) -> legacy by old (record)\n"},
		{change("192.0.2.0/28", "198.51.100.0/28"), "1 legacy by old (record) -> refused (unknown_source)\n1 legacy by old-too (record) -> refused (unknown_source)\n1 speakops by new (test_override) -> refused (unknown_source)\n"},
	} {
		if got := elsewhere(t, setup(t, running), Change{Setup: c.next}, calls); got != c.want {
			t.Errorf("%swant\n%s", got, c.want)
		}
	}
}

// Files are read in blocks by all cores; no line is lost or read twice.
func TestFilesAreReadWhole(t *testing.T) {
	dir := t.TempDir()
	if err := os.MkdirAll(filepath.Join(dir, "records"), 0o700); err != nil {
		t.Fatal(err)
	}
	one := lines(`"public_number":"+12025550143","routing_authority":"legacy","porting_state":"armed","because":"before_cut"`)
	const calls = 20_000
	for _, name := range []string{"decisions-000001.jsonl", "decisions.jsonl", "cdr.jsonl"} {
		if err := os.WriteFile(filepath.Join(dir, "records", name), []byte(strings.Repeat(one, calls)+one[:20]), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c := OfPlan(&order.Order{Kind: order.PortIn, Numbers: order.Numbers{called}}, nil)
	got, err := Run(t.Context(), Options{Paths: []string{dir}, Now: Bare(), Change: c, Keep: 2})
	if err != nil {
		t.Fatal(err)
	}
	if got.Calls != 2*calls || got.Unread != 2 || len(got.Elsewhere) != 1 || got.Elsewhere[0].Calls != 2*calls || len(got.Elsewhere[0].Latest) != 2 {
		t.Errorf("%+v", got)
	}
	if _, err := Run(t.Context(), Options{Paths: []string{t.TempDir()}, Now: Bare()}); err == nil || !strings.Contains(err.Error(), "data_dir") {
		t.Error(err)
	}
}
