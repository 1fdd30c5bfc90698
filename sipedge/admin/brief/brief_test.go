package brief

import (
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestNetworksThatAreLateAreNamed(t *testing.T) {
	north := Side{"legacy", "north"}
	flip := time.Date(2026, 3, 1, 10, 0, 0, 0, time.UTC)
	after := flip.Add(time.Minute)
	all := []admin.Network{{Network: "a.example", Way: "old_provider", Last: after}, {Network: "a.example", Way: "forwarded", Last: after}, {Network: "b.example", Way: "native", Last: after},
		{Network: "knows.example", Way: "old_provider", Last: flip.Add(-time.Second)}}
	if got, want := late(all, flip, north), "1 network still sends calls through north: a.example."; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if got := late(all[2:], flip, north) + late(all, time.Time{}, north); got != "" {
		t.Errorf("nobody is late, and it says %s", got)
	}
	for _, name := range []string{"c", "d", "e", "f", "g"} {
		all = append(all, admin.Network{Network: name, Way: "old_provider", Last: after})
	}
	if got, want := late(all, flip, north), "6 networks still send calls through north: a.example, c, d, e, f and 1 more."; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// Before a flip every call comes through the old provider, and after a rollback again.
func TestFromWhenOnANetworkIsLate(t *testing.T) {
	open, planned, flip := time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC), time.Date(2026, 3, 1, 10, 0, 0, 0, time.UTC), time.Date(2026, 3, 1, 9, 30, 0, 0, time.UTC)
	for _, c := range []struct {
		phase string
		at    *time.Time
		steps []admin.StepOf
		want  time.Time
	}{
		{phase: "armed", at: &planned, steps: []admin.StepOf{{At: planned}}},
		{phase: "flipped", at: &planned, steps: []admin.StepOf{{At: flip}}, want: flip},
		{phase: "rolled_back", at: &planned, steps: []admin.StepOf{{At: flip}, {At: planned}}},
		{phase: "settled", at: &flip, want: flip},
		{phase: "settled", want: open},
	} {
		if got := LateFrom(&admin.Cutover{Phase: c.phase, Open: open, At: c.at, Steps: c.steps}); !got.Equal(c.want) {
			t.Errorf("%s: %s, want %s", c.phase, got, c.want)
		}
	}
}

func TestAcceptedWarningsAreNamedWithWhoAcceptedThem(t *testing.T) {
	k := Known{Cutover: admin.Cutover{Phase: "armed"}, Lint: admin.Lint{Findings: []admin.Finding{
		{Severity: "warning", Text: "the window is open for 26h0m0s", Do: "narrow the window", Acknowledged: "anna"},
		{Severity: "warning", Text: "2 numbers have an override", Do: "end it"},
	}}}
	told := func() (all []string) {
		for _, line := range accepted(&k) {
			text := ""
			for _, b := range line {
				text += b.Text
			}
			all = append(all, text)
		}
		return all
	}
	if got, want := told(), []string{"anna accepted this warning: the window is open for 26h0m0s.", "New since arming: 2 numbers have an override. End it."}; !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	k.Cutover.Phase = "flipped"
	if got := told(); got != nil {
		t.Errorf("after the flip it says %q", got)
	}
}

// The page says the same of the new side as the journal. Only the journal has the figures of
// then: a page counts on.
func TestAFindingIsTheSameSentenceEverywhere(t *testing.T) {
	const says = "the new side works: none of 24 calls went wrong since the flip"
	const want = "The new side works: none of 24 calls went wrong since the flip"
	page := ""
	for _, b := range watched(&admin.Cutover{Phase: "flipped", Watch: &admin.Watch{Finding: "works", Says: says}}, false) {
		page += b.Text
	}
	if page != "The new side works." {
		t.Errorf("the page says %s", page)
	}
	h, ok := HappenedIn(&admin.JournalEntry{Kind: "watched", Who: "watch", Fields: []admin.JournalField{{Name: "detail", Value: `{"finding":"works","text":"` + says + `"}`}}})
	if !ok || h.Text != want || h.Who != "" || h.Class != "good" {
		t.Errorf("the journal says %+v", h)
	}
}

func TestChangesAreMergedIntoWhatIsKnown(t *testing.T) {
	at := time.Date(2026, 12, 18, 16, 0, 0, 0, time.UTC)
	second := func(s int, edge string, calls int) admin.CallSecond {
		return admin.CallSecond{At: at.Add(time.Duration(s) * time.Second), Edge: edge, Side: "legacy", Calls: calls}
	}
	was := merged(&admin.CutoverCalls{}, admin.CutoverCalls{Seconds: []admin.CallSecond{second(2, "b", 1), second(1, "a", 1), second(2, "a", 1)}, Notable: []admin.NotableCall{{Call: "x"}}})
	later := second(2, "a", 5)
	later.At = later.At.Add(900 * time.Millisecond) // of a later call of the same second
	now := merged(&was, admin.CutoverCalls{Changes: true, Seconds: []admin.CallSecond{later, second(3, "a", 7), second(0, "b", 2)}})
	var calls []int
	for _, s := range now.Seconds {
		calls = append(calls, s.Calls)
	}
	if !slices.Equal(calls, []int{2, 1, 5, 1, 7}) || len(now.Notable) != 1 {
		t.Errorf("calls by second %v, %d to look at", calls, len(now.Notable))
	}
	if was.Seconds[1].Calls != 1 {
		t.Error("what a screen may be showing was changed")
	}
	if now = merged(&now, admin.CutoverCalls{Changes: true, Seconds: []admin.CallSecond{second(8000, "a", 1)}}); len(now.Seconds) != 1 {
		t.Errorf("two hours later %d seconds are kept", len(now.Seconds))
	}
}
