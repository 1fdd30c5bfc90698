package watch

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// What a caller saw of a test call, what came to the edges meanwhile, and what the two say.
func TestReturned(t *testing.T) {
	answered := Placed{Answered: flip.Add(3 * time.Second), Code: 200}
	refused := func(code int, rang bool) Placed { return Placed{Code: code, Rang: rang, Wrong: fmt.Sprint(code)} }
	here := Arrival{ID: "c", Edge: "edge-2", Side: routing.SpeakOps, Outcome: "answered", Answered: flip.Add(2 * time.Second)}
	with := func(a Arrival, change func(*Arrival)) Arrival { change(&a); return a }
	failed := Arrival{ID: "c", Edge: "edge-1", Side: routing.SpeakOps, Outcome: "gateways_failed"}
	silent := answered
	silent.Wrong = "nothing but silence"
	for _, c := range []struct {
		name   string
		placed Placed
		came   []Arrival
		others bool
		want   Result
		says   string
	}{
		{name: "it came here and got through", placed: answered, came: []Arrival{here}, want: Here},
		{name: "customers call the number meanwhile", placed: answered, came: []Arrival{here}, others: true, want: Here},
		{name: "a second edge took it", placed: answered, came: []Arrival{failed, here}, want: Here},
		{name: "SpeakOps did not answer", placed: refused(503, false), came: []Arrival{failed}, want: Failed, says: "reached edge-1 but was not answered: gateways_failed"},
		{name: "SpeakOps says nothing", placed: silent, came: []Arrival{here}, want: Failed, says: "reached edge-2: nothing but silence"},
		{name: "SpeakOps does not hear", placed: answered, came: []Arrival{with(here, func(a *Arrival) { a.Unheard = true })}, want: Failed, says: "one-way audio"},
		{name: "the old side had to answer", placed: answered, came: []Arrival{with(here, func(a *Arrival) { a.Side = routing.Legacy })}, want: Failed, says: "was answered by legacy"},
		{name: "by way of the old provider", placed: answered, came: []Arrival{with(here, func(a *Arrival) { a.Detour = "by way of the old provider, north" })}, want: Elsewhere, says: "edge-2 by way of the old provider, north"},
		{name: "answered by the old side", placed: answered, want: Elsewhere, says: "answered without reaching an edge"},
		{name: "it rang at the old side", placed: refused(487, true), want: Elsewhere, says: "487"},
		{name: "the network knows nobody there", placed: refused(404, false), want: Elsewhere, says: "404"},
		{name: "the carrier shows another caller", placed: answered, others: true, want: Unclear, says: "a different caller ID"},
		{name: "somebody else shows our caller", placed: answered, came: []Arrival{failed}, want: Unclear, says: "may not have been the test call"},
		{name: "somebody else's call was answered before", placed: answered, came: []Arrival{with(here, func(a *Arrival) { a.Answered = flip.Add(-10 * time.Second) })}, want: Unclear, says: "may not have been the test call"},
		{name: "no money", placed: refused(402, false), want: Uncarried, says: "402"},
		{name: "no money, after an announcement", placed: refused(402, true), want: Uncarried, says: "402"},
		{name: "no money, while customers call", placed: refused(402, false), others: true, want: Uncarried},
		{name: "the carrier is down", placed: refused(503, false), want: Uncarried, says: "503"},
		{name: "the carrier is silent", placed: Placed{Wrong: "no final answer came"}, want: Uncarried, says: "no final answer"},
		{name: "nobody rang", placed: refused(487, false), want: Uncarried},
	} {
		if is, says := Returned(&c.placed, c.came, c.others); is != c.want || !strings.Contains(says, c.says) || (says == "") != (is == Here) {
			t.Errorf("%s: %s (%s), want %s", c.name, is, says, c.want)
		}
	}
}

// The caller's number alone makes no test call.
func TestACarrierCallIsOneCall(t *testing.T) {
	c := CarrierCall{ID: "c", Caller: 12025550199, Number: 12025550100, Until: flip}
	before := flip.Add(-time.Second)
	if !c.Is(12025550199, 12025550100, before) {
		t.Error("not recognised")
	}
	if c.Is(12025550199, 12025550101, before) || c.Is(12025550198, 12025550100, before) || c.Is(12025550199, 12025550100, flip) || new(CarrierCall).Is(0, 0, time.Time{}.Add(-1)) {
		t.Error("another call is taken for it")
	}
}

// byCarrier is an edge whose test calls by a carrier came out like this: h here, f failed,
// e elsewhere, u not carried, ? unclear.
func byCarrier(name cutover.MemberID, straight, calls string) Edge {
	e := tested(name, straight)
	e.Carrier = &Carrier{Name: "acme"}
	for i, c := range calls {
		is := map[rune]Result{'h': Here, 'f': Failed, 'e': Elsewhere, 'u': Uncarried, '?': Unclear}[c]
		says := ""
		if is != Here {
			says = "it went " + string(is)
		}
		e.Carrier.Returns(flip.Add(time.Duration(i)*time.Minute), 12025550100, is, says)
	}
	return e
}

// Calls by a carrier tell where the network leads. They never prove that the new side is broken.
func TestJudgeByCarrier(t *testing.T) {
	for _, c := range []struct {
		straight, calls string
		after           time.Duration
		want            Finding
		late            bool
		says            string
	}{
		{straight: "...", calls: "hhh", want: Works, says: "all 6 test calls succeeded"},
		{calls: "hhh", want: Works, says: "all 3 test calls succeeded"},
		{straight: "...", calls: "e", want: Works},
		{straight: "...", calls: "ee", want: NotEverywhere, says: "2 of the last 2 test calls through acme did not arrive directly (+12025550100: it went elsewhere); 3 of 3 test calls from the edges to the new side were answered"},
		{straight: "...", calls: "ee", after: time.Hour, want: NotEverywhere, late: true},
		{calls: "ee", want: NotEverywhere},
		{straight: "...", calls: "eehehe", want: NotEverywhere},
		{straight: "...", calls: "eeeehhh", want: Works},
		{straight: "...", calls: "uuuuuuuuuuuu", want: Works},
		{straight: "...", calls: "????????", want: Works},
		{calls: "uuuuuuuuuuuu", want: TooFew},
		{straight: "...", calls: "ff", want: Works},
		{straight: "...", calls: "fff", want: Worse, says: "3 of the last 3 through acme reached an edge but did not complete"},
		{calls: strings.Repeat("f", 100), want: Worse},
		{straight: dark, calls: "eeee", want: Broken},
		{straight: dark, calls: "hhhh", want: Broken},
		{straight: "...xx", calls: "eeee", want: TooFew},
	} {
		s := Situation{Now: flip.Add(c.after), Flip: flip, Members: []cutover.MemberID{"edge-1"}, Edges: []Edge{byCarrier("edge-1", c.straight, c.calls)}, PageAfter: 30 * time.Minute}
		s.Edges[0].At = s.Now
		if v := Judge(&s); v.Finding != c.want || v.Late != c.late || !strings.Contains(v.Says, c.says) {
			t.Errorf("straight %q, by carrier %q: %s late=%t (%s), want %s", c.straight, c.calls, v.Finding, v.Late, v.Says, c.want)
		}
	}
}

// What edges know of a call under way is no part of a verdict.
func TestAVerdictHasFiguresAlone(t *testing.T) {
	e := byCarrier("edge-1", "...", "h")
	e.Carrier.Call, e.Carrier.Knows, e.Carrier.Came = &CarrierCall{ID: "c"}, []string{"c"}, []Arrival{{ID: "c"}}
	v := Judge(&Situation{Now: flip, Flip: flip, Members: []cutover.MemberID{"edge-1"}, Edges: []Edge{e}})
	if c := v.Edges[0].Carrier; c.Call != nil || c.Knows != nil || c.Came != nil || c.Calls[Here] != 1 {
		t.Errorf("%+v", c)
	}
}

// A heartbeat does not grow with what a carrier answers.
func TestAnswersOfOthersAreShortened(t *testing.T) {
	long := "the final response was 503 " + strings.Repeat("é", 30000)
	e := byCarrier("edge-1", "", "")
	e.Heard(long)
	for _, is := range []Result{Uncarried, Elsewhere} {
		e.Carrier.Returns(flip, 12025550100, is, long)
	}
	for _, said := range []string{e.Last, e.Carrier.Last, e.Carrier.Recent[0].Says} {
		if len(said) > maxSays || !utf8.ValidString(said) || !strings.Contains(said, "was 503") {
			t.Errorf("%d bytes: %.60q", len(said), said)
		}
	}
}

// The fleet places one call in every span, by the edges that have a carrier in turn.
func TestCarrierCallsTakeTurns(t *testing.T) {
	members := []cutover.MemberID{"edge-1", "edge-2", "edge-3"}
	edges := []Edge{byCarrier("edge-1", "", ""), byCarrier("edge-2", "", ""), tested("edge-3", "")}
	var by [2]int
	var last [2]time.Time
	for now := flip; now.Before(flip.Add(10 * time.Minute)); now = now.Add(time.Second) {
		for i := range edges {
			edges[i].At = now
		}
		for i := range by {
			if DueByCarrier(now, last[i], time.Minute, members[i], members, edges) {
				by[i]++
				last[i] = now
			}
		}
	}
	if by != [2]int{5, 5} {
		t.Errorf("%v calls within ten minutes, want one a minute in turn", by)
	}
	never := func(why string) {
		for now := edges[2].At; now.Before(flip.Add(15 * time.Minute)); now = now.Add(time.Second) {
			edges[1].At, edges[2].At = now, now
			for i := range by {
				if DueByCarrier(now, last[i], time.Minute, members[i], members, edges) {
					t.Fatal("a call is placed while " + why)
				}
			}
		}
	}
	edges[1].Carrier.Call = &CarrierCall{ID: "c"}
	never("another is under way")
	edges[1].Carrier.Call = nil
	edges[2].Heard("the final response was 503")
	never("the new side is suspected")
}

// A carrier's general outage spoils every call that it carries, at every edge, while the new side
// answers direct test calls. The finding is never Broken, the only one that rolls numbers back.
func TestACarriersOutageIsNoReasonToRollBack(t *testing.T) {
	for _, c := range []struct {
		name, byCarrier string
		customers       Calls
		want            Finding
	}{
		{"it carries no call", "u", Calls{}, Works},
		{"it finds no number", "e", Calls{}, NotEverywhere},
		{"it carries no sound", "f", Calls{Answered: 500, OneWay: 500}, Worse},
		{"it carries no sound at night", "f", Calls{}, Worse},
		{"it drops calls", "u", Calls{Answered: 250, Short: 250, Failed: 250}, Worse},
	} {
		s := Situation{Now: flip, Flip: flip, Members: []cutover.MemberID{"edge-1", "edge-2", "edge-3"}, Before: Calls{Answered: 500}, After: []Second{{flip, c.customers}}}
		for _, name := range s.Members {
			s.Edges = append(s.Edges, byCarrier(name, "......", strings.Repeat(c.byCarrier, 50)))
		}
		if v := Judge(&s); v.Finding != c.want {
			t.Errorf("%s: %s (%s), want %s", c.name, v.Finding, v.Says, c.want)
		}
	}
}
