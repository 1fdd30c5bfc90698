package console

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestATestCallSaysWhoAnsweredAndWhetherThereWasSound(t *testing.T) {
	for want, c := range map[string]admin.TestCall{
		"Test call: SpeakOps (speakops-a) answered. Audio was received.":                                                {Answered: true, Code: 200, Side: "speakops", Gateway: "speakops-a", Heard: true},
		"Test call: the legacy side answered. No audio was received.":                                                   {Answered: true, Code: 200, Side: "legacy"},
		"Test call: answered. To see which side answered, set trust.diagnostics on the test trunk. Audio was received.": {Answered: true, Code: 200, Heard: true},
		"Test call: not answered, 486 from the legacy side.":                                                            {Code: 486, Side: "legacy"},
		"Test call: no answer. Problems: no response came.":                                                             {Problems: []string{"no response came"}},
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
	if c := tellRehearsal(&r, false, now); c.Verdict.Class != "warn" || !strings.Contains(c.Verdict.Text, "is no longer valid") {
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
	e := &evening{Read: now, Facts: now, Orders: []admin.Order{
		{Order: "o-1", Count: 3, GainingProvider: "other", PortOut: ask("open", 20*time.Hour)},
		{Order: "o-2", PortOut: ask("open", time.Hour)},
		{Order: "o-3", PortOut: ask("refused", time.Hour)},
		{Order: "o-4", Due: &now},
	}}
	rows := newBoardPage(e, admin.Person{}, chicago).Groups[0].Rows
	if len(rows) != 2 || rows[0].Order != "o-2" || rows[0].Tone != "bad" || rows[1].Tone != "warn" || rows[1].Detail != "Requested by other" {
		t.Errorf("%+v", rows)
	}
}

func TestTheWayBackCountsFromAnEarlyFlip(t *testing.T) {
	n := nightOf("armed", -time.Hour)
	until := n.Read.Add(5 * time.Hour)
	n.Cutover.Return = &until
	if got := keptReady(&n.Cutover, "flip", clock{n.Read, chicago}); got != "For 4 h after the flip" {
		t.Error(got)
	}
}

func TestWhoCanApproveIsNamed(t *testing.T) {
	if got := whoApproves([]string{"anna", "bo", "cy"}, "anna", "cy"); got != "Approvers: bo." {
		t.Error(got)
	}
	if got := whoApproves([]string{"anna"}, "anna", "vic"); !strings.HasPrefix(got, "No one else has the approver role") {
		t.Error(got)
	}
}
