package console

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

func TestWhichEdgeLags(t *testing.T) {
	n := nightOf("armed", -time.Minute)
	n.Cutover.Revision = &admin.RevisionRef{Number: 4}
	news := n.now().Add(-time.Second)
	for i := range n.Edges {
		n.Edges[i].Committed, n.Edges[i].Heartbeat = 4, &news
	}
	want := func(text string) {
		t.Helper()
		if got := strings.TrimSpace(read(lagging(n.Edges, &n.Cutover, n.now()))); got != text {
			t.Errorf("got  %s\nwant %s", got, text)
		}
	}
	want("All edges are in sync. Each is ready and has this plan on disk.")
	n.Edges[1].Committed, n.Edges[1].TableAge = 3, 40
	want("edge-2 is behind: its number records were last synced with Redis 40 s ago, it does not have this plan yet.")
	old := n.now().Add(-time.Minute)
	n.Edges[0].Heartbeat, n.Edges[0].Ready, n.Edges[0].Because = &old, false, "clock_unsure"
	n.Edges = n.Edges[:1]
	want("edge-1 is behind: it is not ready (clock unsure), its last heartbeat was 1 min ago.")
}

func TestWhoHasAgreedAndToWhat(t *testing.T) {
	n := nightOf("armed", -time.Minute)
	at := n.now().Add(time.Minute)
	n.Cutover.At = &at
	n.Cutover.Approvals = []admin.Approval{
		{Action: "arm", By: "cy", At: n.now().Add(-time.Hour), Void: "numbers, steps or commitment were edited since"},
		{Action: "arm", By: "bo", At: n.now().Add(-time.Minute), Void: "it was used by 2026-12-18T16:00:30Z; an approval is good for one arming"},
		{Action: "rollback", By: "bo", At: n.now()},
	}
	b := brief.Of(&n.Known)
	var got []string
	for _, a := range agreements(n, &b, clock{n.now(), chicago}) {
		got = append(got, a.By+" "+a.At+" "+a.What+"|"+a.Since)
	}
	want := []string{
		"bo 10:01 AM CST a rollback of 10 numbers to north|",
		"bo 10:00 AM CST moving 10 numbers from north to SpeakOps at 10:02 AM CST|This approval was used to arm the cutover.",
		"cy 9:01 AM CST an earlier version of this plan|No longer valid: numbers, steps or commitment were edited since.",
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestWhoWasLastOnTheOldSide(t *testing.T) {
	n := nightOf("flipped", time.Minute)
	n.Calls.Last = []admin.SideCall{
		{Side: "speakops", At: n.now(), Edge: "edge-2", Call: "b", PublicNumber: "+12025550144"},
		{Side: "legacy", At: n.now().Add(-60100 * time.Millisecond), Edge: "edge-1", Call: "a", PublicNumber: "+12025550143", Caller: "+12025550198"},
	}
	last := tell(n, admin.Person{}, chicago).Last
	if len(last) != 2 || last[0].Who != "+1 202 555 0198 called +1 202 555 0143 on edge-1, 0.1 s before the flip" || last[0].Href != "/console/calls/a?edge=edge-1" || last[1].Who != "an unknown caller called +1 202 555 0144 on edge-2" {
		t.Errorf("%+v", last)
	}
	if p := spectator(n, chicago); p.Last != nil || p.Agreed != nil {
		t.Error("who has only a link sees callers")
	}
}

func TestWhatWillChangeForANumberIsASentence(t *testing.T) {
	now := time.Date(2026, 12, 18, 16, 0, 0, 0, time.UTC)
	x := admin.Explanation{Kind: "route", Authority: "legacy", Because: "before_cut", Turnings: []admin.ExplainTurns{{At: now.Add(time.Hour), Kind: "route", Authority: "speakops", Because: "cut"}}}
	p := &numberPage{}
	p.explain(&x, &admin.NumberRecord{LosingProvider: "north"}, time.Time{}, clock{now, chicago})
	if got := read(p.Sentence); got != "Calls go to north: "+brief.Because("before_cut")+"." {
		t.Error(got)
	}
	if len(p.Turns) != 1 || p.Turns[0] != "From 11:00 AM CST, calls go to SpeakOps: the cutover flips at that time." {
		t.Errorf("%q", p.Turns)
	}
	x.Authority, x.Because, p = "speakops", "cut", &numberPage{}
	p.explain(&x, &admin.NumberRecord{}, now.Add(2*time.Hour), clock{now, time.UTC})
	if got := read(p.Sentence); got != "At 6:00 PM UTC, calls go to SpeakOps: by then, "+brief.Because("cut")+"." {
		t.Error(got)
	}
}

// The record of a number keeps its old side until the cutover is settled.
func TestDigitsMayNameAnOrder(t *testing.T) {
	one := []admin.NumberRecord{{PublicNumber: "+12025551007"}}
	if page := onlyNumber("1007", one, 0); page != "/console/numbers/+12025551007" {
		t.Errorf("1007, no order: %q", page)
	}
	if page := onlyNumber("1007", one, 1); page != "" {
		t.Errorf("1007, which order o-1007 has too, leads to %s", page)
	}
	if page := onlyNumber("globex", one, 0); page != "" {
		t.Errorf("a customer with one number leads to %s", page)
	}
}

func TestAFoundNumberIsWhereItsCallsGo(t *testing.T) {
	n := admin.NumberRecord{PublicNumber: "+12025550160", RoutingAuthority: "legacy", LosingProvider: "northern"}
	for want, x := range map[string]admin.Explanation{
		"SpeakOps": {Kind: "route", Authority: "speakops"}, "Northern": {Kind: "route", Authority: "legacy"},
		"Briefly held": {Kind: "hold"}, "Rejected": {Kind: "refuse"},
	} {
		if got := newNumberRow(&n, &x, clock{}); got.Side.Text != want {
			t.Errorf("%+v: %q, want %q", x, got.Side.Text, want)
		}
	}
}

func TestAnOutageStandsOnEveryPage(t *testing.T) {
	d := newDesk()
	d.edges[0].Calls = []admin.SideCalls{{Side: "speakops", Dark: "none of its gateways answers"}}
	open, tokens, _, _ := served(t, d)
	b := open()
	if _, body, _ := b.get("/console/login"); strings.Contains(body, "SpeakOps is down:") {
		t.Error("a stranger is told of an outage")
	}
	b.login(tokens["anna"])
	for _, path := range []string{"/console/", "/console/cutovers/c-7", "/console/cutovers/c-7/flip", "/console/orders", "/console/journal"} {
		if _, body, _ := b.get(path); strings.Count(body, `role="alert"><b class="name">SpeakOps is down:`) != 1 {
			t.Errorf("%s does not say once above all that SpeakOps is down: %.1500s", path, body)
		}
	}
}

func TestDarkGatewaysAreNamedOnce(t *testing.T) {
	dark := []admin.Gateway{{Gateway: "a", State: "up"}, {Gateway: "b", State: "dark"}}
	if got := read(darkGateways([]wholeEdge{{Name: "edge-1", Gateways: dark}, {Name: "edge-2", Gateways: dark}})); got != "Gateway b is down on edge-1, edge-2. " {
		t.Errorf("%q", got)
	}
}
