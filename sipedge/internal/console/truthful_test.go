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
	ask.propose(&admin.Proposal{Action: "arm"}, &n.Cutover, &n.Order, n.Read)
	approval := ask.Facts[len(ask.Facts)-1]
	for where, b := range map[string]bit{
		"rehearsal card": tellRehearsal(&admin.Rehearsal{Passed: true, Untested: untested}, true, n.Read).Verdict,
		"approval page":  {Text: approval.Text, Class: approval.Class},
		"cutover page":   append(tell(n, admin.Person{}).Accepted, []bit{{}})[0][0],
	} {
		if b.Class != "warn" || !strings.Contains(b.Text, untested) {
			t.Errorf("%s: %+v", where, b)
		}
	}
}

func TestTheListIsNotGreenWhileSomethingIsOpen(t *testing.T) {
	for want, edit := range map[string]func(*admin.Cutover){
		"Flipped, but E911 is not confirmed":         func(c *admin.Cutover) { c.E911Open = true },
		"Flipped, and no call has been answered yet": func(c *admin.Cutover) { c.FirstCall = &admin.FirstCall{Failed: "gateways_failed"} },
		"Rolling back to north":                      func(c *admin.Cutover) { c.Steps = append(c.Steps, admin.StepOf{At: time.Now(), Authority: "legacy"}) },
	} {
		n := nightOf("flipped", time.Minute)
		edit(&n.Cutover)
		if r := rowOf(&n.Cutover, &n.Order, n.Edges, admin.Person{}, n.Read); r.Light != "warn" || r.Why != want {
			t.Errorf("got %s %q, want warn %q", r.Light, r.Why, want)
		}
	}
}

func TestAHeldCutoverHasNoCountdownAndNeedsAction(t *testing.T) {
	n := nightOf("armed", -time.Minute)
	planned := n.Read.Add(-12 * time.Hour)
	n.Cutover.Steps, n.Cutover.At, n.Cutover.Open, n.Cutover.Held = nil, &planned, planned, &admin.Hold{By: "anna"}
	if p := tell(n, admin.Person{}); p.Clock != nil || p.State.Text != "Held" || strings.Contains(read(p.Sentence), "Safe") {
		t.Errorf("clock %+v, state %+v: %s", p.Clock, p.State, read(p.Sentence))
	}
	list := tellTonight(&evening{Read: n.Read, Cutovers: []admin.Cutover{n.Cutover}, Edges: n.Edges}, admin.Person{})
	if list.Needs != 1 || list.Now[0].Why != "Held by anna" || list.Now[0].Flip != 0 {
		t.Errorf("%+v", list)
	}
}

func TestAMissedCutoverIsNotSaidToBeInProgress(t *testing.T) {
	c := admin.Cutover{Cutover: "c-7", Phase: "planned", Next: []admin.Next{{Command: "cutoverctl reschedule c-7 --at TIME"}}}
	if got := idle(&c); !strings.Contains(got, "cutoverctl reschedule c-7") {
		t.Error(got)
	}
}
