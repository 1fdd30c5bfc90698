package watch

import (
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
)

// tested is an edge whose last test calls came out like this, the oldest first: x failed.
func tested(name cutover.MemberID, calls string) Edge {
	e := Edge{Name: name, At: flip, Flip: flip}
	for _, c := range calls {
		wrong := ""
		if c == 'x' {
			wrong = "the final response was 503"
		}
		e.Heard(wrong)
	}
	return e
}

const dark = "xxxxxxxxxxxx" // of a side that is broken

func TestJudge(t *testing.T) {
	old := tested("edge-2", dark)
	old.At = flip.Add(-time.Minute)
	off := tested("edge-3", dark)
	calls := func(n int, c Calls) []Second { return slices.Repeat([]Second{{flip, c}}, n) }
	failed, answered := Calls{Failed: 1}, Calls{Answered: 1}
	for _, c := range []struct {
		name   string
		fleet  int
		edges  []Edge
		before Calls
		after  []Second
		want   Finding
	}{
		{name: "nothing is known", fleet: 2, want: TooFew},
		{name: "both edges find it broken", fleet: 2, edges: []Edge{tested("edge-1", "..."+dark), tested("edge-2", dark)}, want: Broken},
		{name: "a lone edge finds it broken", fleet: 1, edges: []Edge{tested("edge-1", dark)}, want: Broken},
		{name: "one failing edge", fleet: 2, edges: []Edge{tested("edge-1", "....."), tested("edge-2", dark+dark)}, want: OneEdge},
		{name: "the other edge is silent", fleet: 2, edges: []Edge{tested("edge-1", dark)}, want: OneEdge},
		{name: "the other edge's word is old", fleet: 2, edges: []Edge{tested("edge-1", dark), old}, want: OneEdge},
		{name: "an edge that is declared off has no say", fleet: 2, edges: []Edge{tested("edge-1", dark), off}, want: OneEdge},
		{name: "eleven calls are not enough", fleet: 1, edges: []Edge{tested("edge-1", dark[1:])}, want: TooFew},
		{name: "one in three fails", fleet: 1, edges: []Edge{tested("edge-1", "x..x..x..x..x..x..x..x..x..")}, want: Works},
		{name: "a side that has recovered", fleet: 1, edges: []Edge{tested("edge-1", dark+dark+"........")}, want: Works},
		{name: "many calls of customers fail, and test calls do not", fleet: 1, edges: []Edge{tested("edge-1", "...")}, before: Calls{Answered: 100}, after: calls(500, failed), want: Worse},
		{name: "one caller who tries again and again", fleet: 1, edges: []Edge{tested("edge-1", "...")}, after: calls(1, Calls{Failed: 500, Repeated: 499}), want: Worse},
		{name: "as many fail as before", fleet: 1, before: Calls{Answered: 40, Failed: 60}, after: slices.Concat(calls(30, failed), calls(20, answered)), want: Works},
		{name: "nobody answers at night", fleet: 1, edges: []Edge{tested("edge-1", "...")}, after: calls(500, Calls{Busy: 1}), want: Works},
		{name: "calls that nobody hears", fleet: 1, before: Calls{Answered: 100}, after: calls(50, Calls{Answered: 1, OneWay: 1}), want: Worse},
	} {
		s := Situation{Now: flip, Flip: flip, Members: []cutover.MemberID{"edge-1", "edge-2"}[:c.fleet], Edges: c.edges, Before: c.before, After: c.after}
		if v := Judge(&s); v.Finding != c.want || v.Says == "" {
			t.Errorf("%s: %s (%s), want %s", c.name, v.Finding, v.Says, c.want)
		}
	}
}

// People read this sentence at night: first what it means, then as few figures as prove it.
func TestSentences(t *testing.T) {
	answered := func(n int) []Second { return []Second{{flip, Calls{Answered: n}}} }
	for _, c := range []struct {
		edges  []Edge
		before Calls
		after  []Second
		want   string
	}{
		{want: "too few calls to assess the new side: 0 so far"},
		{before: Calls{Answered: 60}, after: append(answered(24), Second{flip, Calls{Failed: 2}}), want: "some recent calls failed, possibly by chance: 2 of 26 since the flip, 0 of 60 before it"},
		{edges: []Edge{tested("edge-1", "...xx")}, want: "some recent test calls failed, possibly by chance: 2 of 5"},
		{edges: []Edge{tested("edge-1", "...")}, want: "the new side works: all 3 test calls succeeded, and no customer call has ended yet"},
		{edges: []Edge{tested("edge-1", "x....")}, want: "the new side works: 4 of 5 test calls succeeded, and no customer call has ended yet"},
		{edges: []Edge{tested("edge-1", "...")}, before: Calls{Answered: 60, Failed: 1}, after: answered(24), want: "the new side works: none of the 24 calls since the flip failed"},
		{before: Calls{Answered: 55, Failed: 5}, after: append([]Second{{flip, Calls{Failed: 1}}}, answered(24)...), want: "the new side works: the failure rate has not increased (1 of 25 since the flip, 5 of 60 before it)"},
		{before: Calls{Answered: 100}, after: []Second{{flip, Calls{Failed: 50}}}, want: "calls fail more often than they did on the old side: 50 of 50 since the flip, 0 of 100 before it"},
		{edges: []Edge{tested("edge-1", "....."), tested("edge-2", dark+"xx")}, want: "check edge-2: test calls to the new side fail from there, but not from the other edges (edge-2: the final response was 503)"},
		{edges: []Edge{tested("edge-1", dark), tested("edge-2", dark)}, want: "the new side is broken: test calls fail from 2 of 2 edges (edge-1: the final response was 503; edge-2: the final response was 503)"},
	} {
		s := Situation{Now: flip, Flip: flip, Members: []cutover.MemberID{"edge-1", "edge-2"}, Edges: c.edges, Before: c.before, After: c.after}
		if v := Judge(&s); v.Says != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s", v.Finding, v.Says, c.want)
		}
	}
}

// Edges take turns while the side works, and all call it once one of them suspects it.
func TestEdgesTakeTurns(t *testing.T) {
	members := []cutover.MemberID{"edge-2", "edge-1"}
	place := func(edges ...Edge) (by [2]int) {
		var last [2]time.Time
		for now := flip; now.Before(flip.Add(time.Minute)); now = now.Add(time.Second) {
			for i, self := range members {
				for j := range edges {
					edges[j].At = now
				}
				if Due(now, last[i], self, members, edges) {
					by[i]++
					last[i] = now
				}
			}
		}
		return by
	}
	if by := place(tested("edge-1", "...")); by != [2]int{3, 3} {
		t.Errorf("%v calls within a minute, want one every ten seconds in turn", by)
	}
	if by := place(tested("edge-1", "..x")); by != [2]int{30, 30} {
		t.Errorf("%v calls within a minute after a failed one, want one every two seconds from each edge", by)
	}
}

// Few calls of earlier days are no measure by themselves.
func TestTheBaselineIsOfTheSameHours(t *testing.T) {
	usual, shortly := Calls{Answered: 90, Failed: 10}, Calls{Answered: 1, Failed: 9}
	if b := Baseline(usual, shortly); b != usual {
		t.Errorf("%+v", b)
	}
	if b := Baseline(Calls{Answered: 18, Failed: 1}, shortly); b != (Calls{Answered: 19, Failed: 10}) {
		t.Errorf("%+v", b)
	}
	if limit := atMost(0, enough); limit > leastOrdinary {
		t.Errorf("%d calls that went well leave a share of %.2f open", enough, limit)
	}
}
