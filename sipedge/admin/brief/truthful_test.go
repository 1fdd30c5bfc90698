package brief

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

var flipTime = time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)

// portIn returns a port from north whose steps alternate between the sides, a minute apart from
// flipTime on.
func portIn(phase, holder string, steps int) *Known {
	k := &Known{
		Cutover: admin.Cutover{Count: 10, Purpose: "port_in", Mode: "scheduled", Phase: phase, Holder: holder, At: &flipTime},
		Order:   admin.Order{Kind: "port_in", LosingProvider: "north"},
		Edges:   []admin.FleetEdge{{Edge: "edge-1", Member: true, Ready: true}},
	}
	for i := range steps {
		k.Cutover.Steps = append(k.Cutover.Steps, admin.StepOf{At: flipTime.Add(time.Duration(i) * time.Minute), Authority: []string{"speakops", "legacy"}[i%2]})
	}
	return k
}

// received adds calls to a side, some seconds after flipTime.
func (k *Known) received(seconds int, side string, s admin.CallSecond) *Known {
	s.At, s.Side = flipTime.Add(time.Duration(seconds)*time.Second), side
	k.Calls.Seconds = append(k.Calls.Seconds, s)
	return k
}

func (k *Known) with(edit func(*Known)) *Known {
	edit(k)
	return k
}

func textOf(bits []Bit) string {
	var s strings.Builder
	for _, b := range bits {
		s.WriteString(b.Text)
	}
	return s.String()
}

func answered(n int) admin.CallSecond { return admin.CallSecond{Calls: n, Answered: n} }
func failed(n int) admin.CallSecond   { return admin.CallSecond{Calls: n, Failed: n} }

func TestCallsAreCreditedToTheSideThatReceivedThem(t *testing.T) {
	evening := func(k *Known) *Known {
		return k.received(-10, "legacy", answered(5)).received(10, "speakops", failed(7)).received(70, "legacy", answered(20)).received(80, "none", failed(1))
	}
	for name, c := range map[string]struct {
		k    *Known
		want []string // answered/failed
	}{
		"rolled back":   {evening(portIn("rolled_back", "legacy", 2)), []string{"Before flip north 5/0", "Since flip SpeakOps 0/7", "Since flip north 20/1"}},
		"flipped again": {evening(portIn("flipped", "speakops", 3)), []string{"Before flip north 25/1", "Since flip SpeakOps 0/0", "Before flip SpeakOps 0/7"}},
		"rolled back twice": {portIn("rolled_back", "legacy", 4).received(10, "speakops", answered(9)).received(130, "speakops", failed(2)),
			[]string{"Before flip north 0/0", "Since flip SpeakOps 0/2", "Before flip SpeakOps 9/0"}},
		"never armed": {portIn("planned", "legacy", 0).received(10, "legacy", answered(3)), []string{"Before flip north 3/0"}},
	} {
		var got []string
		for _, r := range Of(c.k).Calls {
			got = append(got, fmt.Sprintf("%s %s %d/%d", r.When, r.Side.Name, r.Answered, r.Failed))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s:\ngot  %q\nwant %q", name, got, c.want)
		}
	}
}

func TestTheSentenceDoesNotReassureFalsely(t *testing.T) {
	armed := func(edit func(*Known)) *Known { return portIn("armed", "legacy", 1).with(edit) }
	lint := func(f admin.Finding) *Known { return armed(func(k *Known) { k.Lint.Findings = []admin.Finding{f} }) }
	for _, c := range []struct {
		name string
		k    *Known
		want string
	}{
		{"an accepted warning", lint(admin.Finding{Severity: "warning", Acknowledged: "anna"}), "Ready to flip. 10 numbers will move to SpeakOps at the scheduled time"},
		{"E911 open", armed(func(k *Known) { k.Cutover.E911Open = true }), "Armed, but E911 is not confirmed. 10 numbers"},
		{"a warning since arming", lint(admin.Finding{Severity: "warning"}), "Armed, with 1 new warning. 10 numbers"},
		{"an error since arming", lint(admin.Finding{Severity: "error"}), "Not safe to flip."},
		{"no live edge", armed(func(k *Known) { k.Edges = nil }), "Not safe to flip."},
		{"armed again, on evidence", portIn("armed", "legacy", 2).with(func(k *Known) { k.Cutover.Mode, k.Cutover.At = "on_evidence", nil }),
			"Ready to flip. 10 numbers will move to SpeakOps once the port is detected"},
		{"held", armed(func(k *Known) { k.Cutover.Steps, k.Cutover.Held = nil, &admin.Hold{By: "anna", Reason: "outage"} }), "Held by anna: outage. 10 numbers are on north until you resume"},
		{"a switch to SpeakOps", armed(func(k *Known) { k.Cutover.Purpose, k.Order = "switch_to_speakops", admin.Order{Kind: "switch"} }), "Ready to flip. 10 numbers will move to SpeakOps at the scheduled time"},
		{"a requested switch to legacy", portIn("planned", "speakops", 0).with(func(k *Known) {
			k.Order, k.Cutover = admin.Order{Kind: "switch"}, admin.Cutover{Cutover: "sw-1", Count: 2, Phase: "planned", Purpose: "switch_to_legacy", Mode: "immediate",
				Requested: "anna", Next: []admin.Next{{Command: "cutoverctl approve sw-1"}}}
		}), "Waiting for approval. Requested by anna. Approval by a second person will move 2 numbers to the legacy side within seconds."},
		{"no two-person rule", portIn("planned", "legacy", 0).with(func(k *Known) { k.Cutover.Next = []admin.Next{{Command: "cutoverctl arm c-1"}} }), "Not armed yet. Next, arm the cutover."},
		{"canceling", portIn("cancelling", "legacy", 1), "The edges are confirming the change. The cutover can still flip"},
		{"rescued calls", portIn("flipped", "speakops", 1).received(5, "speakops", failed(4)).received(5, "legacy", admin.CallSecond{Calls: 4, Rescued: 4, Answered: 4}),
			"4 calls since the flip: 4 failed, 0 answered. North handled 4 calls that failed on SpeakOps."},
		{"one-way audio", portIn("flipped", "speakops", 1).received(5, "speakops", admin.CallSecond{Calls: 4, Answered: 4, OneWay: 4}),
			"4 calls since the flip: 4 answered (4 with one-way audio)."},
		{"a rollback in progress", portIn("flipped", "speakops", 2), "Rolling back. 10 numbers will return to north at 16:01:00."},
		{"settled after a rollback", portIn("settled", "legacy", 0), "10 numbers are on north. This cutover is closed."},
		{"settled", portIn("settled", "speakops", 0), "10 numbers are now on SpeakOps. The cutover is complete."},
	} {
		if got := textOf(Of(c.k).Sentence); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s:\ngot  %s\nwant %s", c.name, got, c.want)
		}
	}
}

func TestAnOldFindingIsNotPresentedAsCurrent(t *testing.T) {
	for name, k := range map[string]*Known{"the watch is over": portIn("flipped", "speakops", 1), "rolled back": portIn("rolled_back", "legacy", 2)} {
		k.Cutover.Watch = &admin.Watch{Finding: "works", Says: "the new side works", Over: k.Cutover.Phase == "flipped"}
		if got := Of(k).Watched; textOf(got) != "Last result before monitoring ended: the new side works." || got[0].Class == "good" {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestAFailedRehearsalReadsAsFailedInTheJournal(t *testing.T) {
	h, _ := HappenedIn(&admin.JournalEntry{Kind: "rehearsed", Who: "anna", Fields: []admin.JournalField{{Name: "detail", Value: `{"failures":2}`}}})
	if h.Class != "bad" || !strings.Contains(h.Text, "failed") {
		t.Errorf("%+v", h)
	}
}
