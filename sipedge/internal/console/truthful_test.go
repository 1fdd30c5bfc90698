package console

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestAnUntestedRehearsalIsNeverPlainlyPassed(t *testing.T) {
	const untested = "no test call was placed: cutover.test_trunk is not set"
	n := nightOf("planned", -time.Minute)
	n.Cutover.Rehearsed, n.Cutover.Untested = &n.Read, untested
	var ask askPage
	ask.propose(&admin.Proposal{Action: "arm"}, &n.Cutover, &n.Order, clock{n.Read, chicago})
	approval := ask.Facts[len(ask.Facts)-1]
	for where, b := range map[string]bit{
		"rehearsal card": tellRehearsal(&admin.Rehearsal{Passed: true, Untested: untested}, true, n.Read).Verdict,
		"approval page":  {Text: approval.Text, Class: approval.Class},
		"cutover page":   append(tell(n, admin.Person{}, chicago).Accepted, []bit{{}})[0][0],
	} {
		if b.Class != "warn" || !strings.Contains(b.Text, untested) {
			t.Errorf("%s: %+v", where, b)
		}
	}
}

func TestTheListIsNotGreenWhileSomethingIsOpen(t *testing.T) {
	for want, edit := range map[string]func(*admin.Cutover){
		"E911 not confirmed":   func(c *admin.Cutover) { c.E911Open = true },
		"No call answered yet": func(c *admin.Cutover) { c.FirstCall = &admin.FirstCall{Failed: "gateways_failed"} },
		"Returning to north":   func(c *admin.Cutover) { c.Steps = append(c.Steps, admin.StepOf{At: time.Now(), Authority: "legacy"}) },
	} {
		n := nightOf("flipped", time.Minute)
		edit(&n.Cutover)
		if r := itemOf(n); r.Tone != "warn" || r.Detail != want {
			t.Errorf("got %s %q, want warn %q", r.Tone, r.Detail, want)
		}
	}
}

func TestAHeldCutoverHasNoCountdownAndNeedsAction(t *testing.T) {
	n := nightOf("armed", -time.Minute)
	planned := n.Read.Add(-12 * time.Hour)
	n.Cutover.Steps, n.Cutover.At, n.Cutover.Open, n.Cutover.Held = nil, &planned, planned, &admin.Hold{By: "anna"}
	if p := tell(n, admin.Person{}, chicago); p.Clock != nil || p.State.Text != "Held" || strings.Contains(read(p.Sentence), "Ready to flip") {
		t.Errorf("clock %+v, state %+v: %s", p.Clock, p.State, read(p.Sentence))
	}
	n.Cutover.Next = []admin.Next{{Command: "cutoverctl resume c-7"}}
	list := newBoardPage(&evening{Read: n.Read, Cutovers: []admin.Cutover{n.Cutover}, Orders: []admin.Order{n.Order}, Edges: n.Edges}, admin.Person{}, chicago)
	if r := list.Groups[0].Rows[0]; list.Needs != 1 || r.Detail != "Held by anna" || r.Flip != 0 {
		t.Errorf("%+v", list)
	}
}

func TestAMissedCutoverIsNotSaidToBeInProgress(t *testing.T) {
	c := admin.Cutover{Cutover: "c-7", Phase: "planned", Next: []admin.Next{{Command: "cutoverctl reschedule c-7 --at TIME"}}}
	if got := deeds(&c, [2]side{}, admin.Person{Role: admin.Operator}, clock{}); len(got) != 1 || got[0].Href != "/console/batch/reschedule?cutover=c-7" || !strings.Contains(idle(&c), "has passed") {
		t.Error(got, idle(&c))
	}
}
