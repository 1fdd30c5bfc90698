package console

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestATestCallSaysWhoAnsweredAndWhetherThereWasSound(t *testing.T) {
	for want, c := range map[string]admin.TestCall{
		"Test call: SpeakOps (speakops-a) answered. There was sound.":                                                       {Answered: true, Code: 200, Side: "speakops", Gateway: "speakops-a", Heard: true},
		"Test call: the legacy side answered. Nothing was heard.":                                                           {Answered: true, Code: 200, Side: "legacy"},
		"Test call: answered. The edge does not say by which side; give the test trunk trust.diagnostics. There was sound.": {Answered: true, Code: 200, Heard: true},
		"Test call: not answered, 486 from the legacy side.":                                                                {Code: 486, Side: "legacy"},
		"Test call: no answer. To look at: No response came.":                                                               {Problems: []string{"no response came"}},
	} {
		if got := tellTestCall(&c); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestAnOldRehearsalDoesNotLookAsIfItCounted(t *testing.T) {
	now := time.Now()
	r := admin.Rehearsal{At: now.Add(-time.Minute), By: "anna", Passed: true, Edges: []admin.RehearsalStage{{Edge: "edge-1~x", Right: 30, Calls: []string{"legacy: ok", "speakops: no answer within 5s"}}}}
	if c := tellRehearsal(&r, true, now); c.Verdict.Class != "good" || c.Edges[0].Calls[0].Text != "legacy answered" || c.Edges[0].Calls[1].Class != "bad" {
		t.Errorf("%+v", c)
	}
	if c := tellRehearsal(&r, false, now); c.Verdict.Class != "warn" || !strings.Contains(c.Verdict.Text, "does not count any more") {
		t.Errorf("%+v", c.Verdict)
	}
	r.Passed = false
	if c := tellRehearsal(&r, true, now); c.Verdict.Class != "bad" {
		t.Errorf("%+v", c.Verdict)
	}
}

func TestNumbersThatSomebodyElseWantsComeFirst(t *testing.T) {
	now := time.Now()
	ask := func(state string, left time.Duration) *admin.PortOut {
		return &admin.PortOut{State: state, Until: now.Add(left), Says: state}
	}
	e := &evening{Read: now, Facts: now, Orders: map[string]admin.Order{
		"o-1": {Order: "o-1", Count: 3, GainingProvider: "other", PortOut: ask("open", 20*time.Hour)},
		"o-2": {Order: "o-2", PortOut: ask("open", time.Hour)},
		"o-3": {Order: "o-3", PortOut: ask("refused", time.Hour)},
		"o-4": {Order: "o-4"},
	}}
	p := tellTonight(e, admin.Person{})
	if len(p.Wanted) != 2 || p.Wanted[0].ID != "o-2" || p.Wanted[0].Class != "bad" || p.Wanted[1].Class != "warn" || p.Wanted[1].What != "3 numbers wanted by other" {
		t.Errorf("%+v", p.Wanted)
	}
}

func TestTheWayBackCountsFromAnEarlyFlip(t *testing.T) {
	n := nightOf("armed", -time.Hour)
	until := n.Read.Add(5 * time.Hour)
	n.Cutover.Return = &until
	if got := keptReady(&n.Cutover, "flip", n.Read); got != "kept ready for 4 h after the flip" {
		t.Error(got)
	}
}

func TestWhoCanApproveIsNamed(t *testing.T) {
	if got := whoApproves([]string{"anna", "bo", "cy"}, "anna", "cy"); got != "Who can approve it: bo." {
		t.Error(got)
	}
	if got := whoApproves([]string{"anna"}, "anna", "vic"); !strings.HasPrefix(got, "Nobody else has the role approver") {
		t.Error(got)
	}
}
