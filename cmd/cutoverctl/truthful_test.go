package main

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

func TestOutputDoesNotReassureFalsely(t *testing.T) {
	flip := admin.StepOf{At: began, Authority: "speakops"}
	status := func(x admin.Cutover) func(*paper) {
		x.Purpose = "port_in"
		return func(p *paper) { drawCutover(p, &x) }
	}
	onBoard := func(k brief.Known) func(*paper) {
		k.Cutover.Purpose = "port_in"
		return func(p *paper) { drawBoarded(p, &k, began.Add(time.Minute), 200, map[string]bool{}) }
	}
	const untested = "no test call was placed: cutover.test_trunk is not set"
	for name, c := range map[string]struct {
		draw      func(*paper)
		want, not string
	}{
		"a rollback in progress": {status(admin.Cutover{Phase: "flipped", Holder: "speakops", Steps: []admin.StepOf{flip, {At: began.Add(time.Minute), Authority: "legacy"}}}),
			"legacy from 2026-03-01 10:01:00Z (speakops until then)", "routed to  speakops"},
		"a first call before a rollback": {status(admin.Cutover{Phase: "rolled_back", FirstCall: &admin.FirstCall{}}), "rolled_back", "first call answered"},
		"a failing new side":             {status(admin.Cutover{Phase: "flipped", Watch: &admin.Watch{Finding: "worse", Says: "calls fail"}}), "flipped (worse)", "Last result"},
		"open E911":                      {status(admin.Cutover{Phase: "armed", E911Open: true}), "E911 is not confirmed", "rehearsal"},
		"an untested cutover":            {status(admin.Cutover{Phase: "planned", Rehearsed: &began, Untested: untested}), untested, "E911"},
		"an untested rehearsal":          {func(p *paper) { drawRehearsal(p, "c-7", &admin.Rehearsal{Passed: true, Untested: untested}) }, "passed, but " + untested, "passed for"},
		"a canceled cutover": {func(p *paper) {
			drawOrder(p, &admin.Order{Notices: []admin.Notice{{Text: "this canceled c-7", Next: []admin.Next{{Command: "cutoverctl reschedule c-7"}}}}})
		}, "warning: this canceled c-7\nnext  cutoverctl reschedule c-7", "armed"},
		"the board with open E911": {onBoard(brief.Known{Cutover: admin.Cutover{Phase: "armed", E911Open: true}, Edges: []admin.FleetEdge{{Member: true, Ready: true}},
			Lint: admin.Lint{Findings: []admin.Finding{{Severity: "warning", Text: "E911 is open", Acknowledged: "anna"}}}}), "anna accepted this warning: E911 is open", "Ready to flip"},
		"an armed cutover":              {status(admin.Cutover{Phase: "arming", Revision: &admin.RevisionRef{Number: 7}, Pending: &admin.Pending{Waiting: []string{"edge-2"}}}), "waiting for edge-2", "revision"},
		"a held cutover":                {status(admin.Cutover{Phase: "armed", At: &began, Held: &admin.Hold{By: "anna"}}), "held by anna", "2026-03-01 10:00"},
		"the board with a hold":         {onBoard(brief.Known{Cutover: admin.Cutover{Phase: "armed", At: &began, Held: &admin.Hold{By: "anna"}}}), "Held by anna.", "the flip at"},
		"the board after a missed time": {onBoard(brief.Known{Cutover: admin.Cutover{Phase: "planned", At: &began}}), "since the planned time", "since the flip"},
	} {
		var out strings.Builder
		c.draw(&paper{out: &out})
		if !strings.Contains(out.String(), c.want) || strings.Contains(out.String(), c.not) {
			t.Errorf("%s: want %q and not %q in:\n%s", name, c.want, c.not, out.String())
		}
	}
}

// An order file writes done where the API writes confirmed.
func TestAServiceCanBeMarkedDone(t *testing.T) {
	f := newFleet()
	if at(t, f)("anna", exitOK, "orders service o-1007 e911 done"); !strings.Contains(f.told, `"confirmed"`) {
		t.Errorf("the edge received %s", f.told)
	}
}
