package console

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

var chicago = brief.ZoneOf("America/Chicago")

// itemOf returns the row of a cutover as an operator sees it.
func itemOf(n *night) workItem {
	return newWorkItem(&n.Order, &n.Cutover, n.Edges, admin.Person{Role: admin.Operator}, n.Read)
}

// nightOf is a cutover of ten numbers whose flip is so far behind.
func nightOf(phase string, behind time.Duration) *night {
	now := time.Date(2026, 12, 18, 16, 1, 0, 0, time.UTC)
	n := &night{Read: now, Facts: now}
	n.Cutover = admin.Cutover{Cutover: "c-7", Order: "o-7", Count: 10, Purpose: "port_in", Phase: phase, Zone: "America/Chicago", Holder: "legacy",
		Steps: []admin.StepOf{{At: now.Add(-behind), Authority: "speakops"}}}
	if behind > 0 {
		n.Cutover.Holder = "speakops"
	}
	n.Order = admin.Order{Order: "o-7", Kind: "port_in", LosingProvider: "north"}
	n.Edges = []admin.FleetEdge{{Edge: "edge-1~x", Member: true, Ready: true}, {Edge: "edge-2~y", Member: true, Ready: true}}
	return n
}

func (n *night) had(at time.Duration, side string, s admin.CallSecond) {
	s.At, s.Edge, s.Side = n.Read.Add(at), "edge-1", side
	n.Calls.Seconds = append(n.Calls.Seconds, s)
}

func read(bits []bit) string {
	var s strings.Builder
	for _, b := range bits {
		s.WriteString(b.Text)
	}
	return s.String()
}

func TestTheSentenceAnswersFirst(t *testing.T) {
	ahead, behind := nightOf("armed", -time.Minute), nightOf("flipped", time.Minute)
	behind.had(-30*time.Second, "speakops", admin.CallSecond{Calls: 12, Answered: 9, Busy: 1, Failed: 1})
	missing := nightOf("armed", -time.Minute)
	missing.Edges[1].Ready = false
	for want, n := range map[string]*night{
		"Ready to flip. 10 numbers will move to SpeakOps at the scheduled time, on 2 edges.":                           ahead,
		"Not safe to flip. 10 numbers will move to SpeakOps at the scheduled time, on 2 edges. 1 edge is not ready.":   missing,
		"12 calls since the flip: 1 failed, 9 answered, 1 busy or unanswered, 1 being set up. No calls went to north.": behind,
		"10 numbers are on SpeakOps. No calls since the flip.":                                                         nightOf("flipped", time.Minute),
		"10 numbers are back on north. To retry, arm the cutover again.":                                               nightOf("rolled_back", time.Minute),
	} {
		if got := read(tell(n, admin.Person{}, chicago).Sentence); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestWhatIsDarkIsSaidAboveAll(t *testing.T) {
	n := nightOf("armed", -time.Minute)
	n.Edges[1].Calls = []admin.SideCalls{{Side: "speakops", Dark: "none of its gateways answers"}}
	p := tell(n, admin.Person{}, chicago)
	if len(p.Alarms) != 1 || read(p.Alarms[0]) != "SpeakOps is down: none of its gateways answers (seen on edge-2). Calls will fail if the cutover flips now." {
		t.Errorf("alarms %v", p.Alarms)
	}
	if got := read(p.Sentence); !strings.HasPrefix(got, "Not safe to flip.") {
		t.Errorf("it says %s", got)
	}
}

func TestACallOfTheOldSideAfterTheFlipIsAnAlarm(t *testing.T) {
	n := nightOf("flipped", time.Minute)
	n.had(-70*time.Second, "legacy", admin.CallSecond{Calls: 3, Answered: 3})
	if p := tell(n, admin.Person{}, chicago); len(p.Alarms) != 0 {
		t.Errorf("calls before the flip give %v", p.Alarms)
	}
	n.had(-50*time.Second, "legacy", admin.CallSecond{Calls: 1, Rescued: 1}) // an exception that the plan allows
	if p := tell(n, admin.Person{}, chicago); len(p.Alarms) != 0 {
		t.Errorf("a rescued call gives %v", p.Alarms)
	}
	n.had(-40*time.Second, "legacy", admin.CallSecond{Calls: 2})
	if p := tell(n, admin.Person{}, chicago); len(p.Alarms) != 1 || read(p.Alarms[0]) != "2 calls went to north after the flip." {
		t.Errorf("alarms %v", p.Alarms)
	}
}

// However many calls there are, the picture is a few kilobytes.
func TestThePictureStaysSmall(t *testing.T) {
	n := nightOf("flipped", time.Hour)
	for s := -90 * time.Minute; s < 0; s += time.Second {
		side := "legacy"
		if s >= -time.Hour {
			side = "speakops"
		}
		n.had(s, side, admin.CallSecond{Calls: 170, Answered: 160, Failed: 10})
		n.Calls.Notable = append(n.Calls.Notable, admin.NotableCall{Call: "abcdef", Edge: "edge-1", At: n.Read.Add(s), Side: side, What: "failed"})
	}
	p := tell(n, admin.Person{}, chicago).Picture
	size := 0
	for _, d := range p.Dots {
		size += len(d.Path)
	}
	if size == 0 || size > 16<<10 || len(p.Marks) > 100 || len(p.Ticks) > 9 {
		t.Errorf("%d bytes of dots, %d marks, %d ticks", size, len(p.Marks), len(p.Ticks))
	}
}

func TestWhenTheOldSideHadItsLastCall(t *testing.T) {
	n := nightOf("flipped", time.Minute)
	n.had(-70*time.Second, "legacy", admin.CallSecond{Calls: 3})
	n.had(-62*time.Second, "legacy", admin.CallSecond{Calls: 1})
	n.had(-30*time.Second, "legacy", admin.CallSecond{Calls: 1, Rescued: 1}) // an exception
	n.had(-20*time.Second, "speakops", admin.CallSecond{Calls: 2})
	rows := tell(n, admin.Person{}, chicago).Sides
	if len(rows) != 3 || rows[0].Last != "09:59:58" || rows[1].Last != "10:00:40" || rows[2].Last != "10:00:30" {
		t.Errorf("%+v", rows)
	}
}

func TestWhatIsFoundOfTheNewSideIsSaid(t *testing.T) {
	n := nightOf("flipped", time.Minute)
	for finding, want := range map[string]string{
		"works":         "All is well: 24 calls.",
		"broken":        "All is well: 24 calls. Automatic rollback is in progress.",
		"too_few_calls": "All is well: 24 calls.",
	} {
		n.Cutover.Watch = &admin.Watch{Finding: finding, Says: "all is well: 24 calls"}
		if finding == "broken" {
			n.Cutover.Watch.Rollback = "acts"
		}
		p := tell(n, admin.Person{}, chicago)
		if got := read(slices.Concat(p.Alarms...)) + read(p.Watched); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

// The count of a verdict ends with the watch, and the sentence above goes on counting.
func TestAPageHasOneCountSinceTheFlip(t *testing.T) {
	n := nightOf("flipped", 10*time.Minute)
	n.Cutover.Watch = &admin.Watch{Finding: "works", Unsure: true, Says: "calls went wrong lately, which may be chance: 30 of 130 since the flip, 1 of 60 before it"}
	w := tell(n, admin.Person{}, chicago).Watched
	if got := read(w); got != "Calls went wrong lately, which may be chance. Before the flip, 1 of 60 calls had problems." || w[0].Class != "warn" {
		t.Errorf("%q as %q", got, w[0].Class)
	}
	n.Cutover.Watch = &admin.Watch{Finding: "works", Says: "the new side works: none of 24 calls went wrong since the flip"}
	if got := read(tell(n, admin.Person{}, chicago).Watched); got != "The new side works." {
		t.Error(got)
	}
}

func TestOfADarkSideNothingElseIsFound(t *testing.T) {
	n := nightOf("flipped", time.Minute)
	n.Cutover.Watch = &admin.Watch{Finding: "works", Unsure: true, Says: "calls went wrong lately, which may be chance: 30 of 130 since the flip"}
	n.Edges[0].Calls = []admin.SideCalls{{Side: "speakops", Dark: "its calls fail"}}
	p := tell(n, admin.Person{}, chicago)
	if len(p.Alarms) != 1 || len(p.Watched) != 0 {
		t.Errorf("alarms %v, and beside them %q", p.Alarms, read(p.Watched))
	}
	n.Cutover.Watch.Rollback = "acts"
	if got := read(tell(n, admin.Person{}, chicago).Watched); got != " Automatic rollback is in progress." {
		t.Errorf("%q", got)
	}
}

func TestTimesAreTheViewersWithTheOrdersBeside(t *testing.T) {
	n := nightOf("flipped", time.Minute).shown()
	for zone, want := range map[string]string{"America/Chicago": "Today 10:00 AM CST|", "America/New_York": "Today 11:00 AM EST|10:00 AM CST", "Asia/Tokyo": "Today 1:00 AM JST|Fri 10:00 AM CST"} {
		if c := tell(n, admin.Person{}, brief.ZoneOf(zone)).Clock; c.When+"|"+c.Beside != want || c.Text != "+1:00" {
			t.Errorf("%s: %+v, want +1:00 %s", zone, c, want)
		}
	}
}

func TestBesideRollBackStandsWhetherItWouldWork(t *testing.T) {
	n := nightOf("flipped", time.Minute)
	n.Cutover.Next = []admin.Next{{Command: "cutoverctl rollback c-7"}}
	says := func() string {
		t.Helper()
		p := tell(n, admin.Person{Name: "anna", Role: admin.Operator}, chicago)
		if len(p.Acts) != 1 {
			t.Fatalf("%+v", p.Acts)
		}
		return p.Acts[0].Says
	}
	if got := says(); !strings.HasSuffix(got, " North is responding.") {
		t.Error(got)
	}
	n.Cutover.Approvals = []admin.Approval{{Action: "arm", By: "cat"}, {Action: "rollback", By: "bo"}}
	if got := says(); !strings.HasSuffix(got, " North is responding. A rollback has been approved by bo.") {
		t.Error(got)
	}
	n.Edges[0].Calls = []admin.SideCalls{{Side: "legacy", Dark: "its calls fail"}}
	if got := says(); !strings.Contains(got, "North is down: its calls fail (seen on edge-1)") {
		t.Error(got)
	}
}
