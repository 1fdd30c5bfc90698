package console

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// A new side that answers is not dark, so only the watch knows that its calls are silent.
func TestTheBoardAndTheWallShowTheVerdictOfTheWatch(t *testing.T) {
	c, err := New(Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []struct {
		watch      *admin.Watch
		light, why string
	}{
		{nil, "", "Calls go to SpeakOps"},
		{&admin.Watch{Finding: "works", Says: "the new side works: 24 calls"}, "", "Calls go to SpeakOps"},
		{&admin.Watch{Finding: "too_few_calls", Says: "too few calls: 2 so far"}, "", "Calls go to SpeakOps"},
		{&admin.Watch{Finding: "broken", Says: "the new side is broken: no sound"}, "bad", "The new side is broken"},
		{&admin.Watch{Finding: "worse", Says: "calls go wrong more often: 9 of 20"}, "bad", "Calls go wrong more often"},
		{&admin.Watch{Finding: "one_edge", Says: "look at edge-2: no sound"}, "bad", "Look at edge-2"},
		{&admin.Watch{Finding: "not_everywhere", Says: "not ported everywhere: 1 of 3"}, "warn", "Not ported everywhere"},
		{&admin.Watch{Finding: "works", Unsure: true, Says: "calls went wrong lately: 2 of 9"}, "warn", "Calls went wrong lately"},
	} {
		n := nightOf("flipped", time.Minute)
		n.Cutover.Watch = want.watch
		red := want.light == "bad"
		if r := itemOf(n); r.Tone != want.light || r.Detail != want.why || (r.urgency == problem) != red || r.Status.Text != "Flipped" {
			t.Errorf("the board shows %+v, want %s (%s)", r, want.light, want.why)
		}
		var wall strings.Builder
		if err := c.pages.ExecuteTemplate(&wall, "cutover-top", spectator(n, chicago)); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(wall.String(), "card alarm") != red || strings.Contains(wall.String(), `role="alert"`) != red || want.light != "" && !strings.Contains(wall.String(), want.why) {
			t.Errorf("%s: the wall should be %s:\n%.300s", want.why, want.light, &wall)
		}
	}
}

func TestTheVerdictOnAnEarlierFlipDoesNotColourTheNext(t *testing.T) {
	n := nightOf("armed", -time.Minute)
	n.Cutover.Watch = &admin.Watch{Finding: "broken", Says: "the new side is broken: no sound"}
	if r := itemOf(n); r.Tone != "" {
		t.Errorf("%+v", r)
	}
}

func TestBoardGroupsByTimeWithProblemsFirst(t *testing.T) {
	now := time.Date(2026, 12, 18, 16, 0, 0, 0, time.UTC)
	e := &evening{Read: now, Edges: []admin.FleetEdge{{Edge: "edge-1", Member: true, Ready: true}}}
	add := func(id, phase, next string, in time.Duration) *admin.Order {
		e.Cutovers = append(e.Cutovers, admin.Cutover{Cutover: id, Order: id, Purpose: "port_in", Phase: phase, At: new(now.Add(in)), Next: []admin.Next{{Command: "cutoverctl " + next + " " + id}}})
		e.Orders = append(e.Orders, admin.Order{Order: id, PortingState: "foc_confirmed"})
		return &e.Orders[len(e.Orders)-1]
	}
	add("a", "armed", "hold", time.Hour)
	add("b", "planned", "request", time.Hour)
	add("c", "flipped", "rollback", -time.Hour)
	add("d", "cancelled", "request", 2*time.Hour).Exceptions = []admin.OrderException{{Kind: "jeopardy", Reason: "late"}}
	add("e", "planned", "request", 72*time.Hour)
	board := func() string {
		p := newBoardPage(e, admin.Person{Role: admin.Operator}, chicago)
		var lines []string
		for _, g := range append(p.Groups, p.Later) {
			for _, r := range g.Rows {
				lines = append(lines, g.Title+": "+r.Order+" "+r.Status.Text+", "+r.Detail+", "+r.Step.Href)
			}
		}
		return strings.Join(append(lines, p.Actions[0].Label+" "+p.Actions[0].Rows[0].Cutover), "\n")
	}
	if got, want := board(), `Problems: d Jeopardy, Late, /console/batch/request?cutover=d
Today 9:00 AM CST: c Flipped, Calls go to SpeakOps, 
Today 11:00 AM CST: b FOC confirmed, Not armed, /console/batch/request?cutover=b
Today 11:00 AM CST: a Armed, Armed on every edge, 
Upcoming: e FOC confirmed, Not armed, /console/batch/request?cutover=e
Hold all a`; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	e.Edges[0].Calls = []admin.SideCalls{{Side: "speakops", Dark: "its calls fail"}}
	for _, want := range []string{
		"Problems: c Flipped, Calls are failing: SpeakOps is down, /console/cutovers/c/rollback",
		"Problems: a Armed, Calls will fail after the flip: SpeakOps is down, /console/batch/hold?cutover=a",
	} {
		if got := board(); !strings.Contains(got, want) {
			t.Errorf("during an outage, the board lacks %q:\n%s", want, got)
		}
	}
}
