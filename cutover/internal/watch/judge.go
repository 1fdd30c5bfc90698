package watch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// Edge is what one edge knows from its test calls to the new side.
type Edge struct {
	Name     cutover.MemberID `json:"edge"`
	At       time.Time        `json:"at"`   // store time, when it said so
	Flip     time.Time        `json:"flip"` // after which it called
	Placed   int              `json:"calls"`
	Failed   int              `json:"failed,omitempty"`
	Evidence Evidence         `json:"evidence"`           // that the new side is broken
	Last     string           `json:"last,omitempty"`     // what was wrong with the last call that failed
	Uncalled string           `json:"uncalled,omitempty"` // why it places none

	// Usual are customers' calls of the same hours of the week on earlier days, as this edge
	// has them in its records.
	Usual Calls `json:"usual,omitzero"`

	// Came says when a call of a customer last came here for each number that is tested.
	Came map[routing.PublicNumber]time.Time `json:"came,omitempty"`

	Carrier *Carrier `json:"carrier,omitempty"` // nil where the plan asks for no test calls by a carrier
}

// Heard counts a test call that has ended; wrong is "" for one that was answered and heard.
func (e *Edge) Heard(wrong string) {
	e.Placed++
	if wrong != "" {
		e.Failed, e.Last = e.Failed+1, clip(wrong)
	}
	e.Evidence = TestCalls.After(e.Evidence, wrong != "")
}

// maxSays bounds what a heartbeat repeats of another network's words, in bytes.
const maxSays = 300

func clip(s string) string {
	if len(s) <= maxSays {
		return s
	}
	return strings.ToValidUTF8(s[:maxSays-3], "") + "..."
}

// Situation is everything that a verdict rests on.
type Situation struct {
	Now     time.Time // store time
	Flip    time.Time
	Members []cutover.MemberID // edges that are in the fleet and not declared off
	Edges   []Edge
	Before  Calls    // of customers, on the old side
	After   []Second // of customers, on the new side, in the order of time

	// PageAfter is how long after the flip the port must have reached the carrier by which test
	// calls are placed; 0 pages nobody about it.
	PageAfter time.Duration
}

// Finding is the one word for how the new side does.
type Finding string

const (
	TooFew  Finding = "too_few_calls" // to say anything
	Works   Finding = "works"
	Worse   Finding = "worse"    // customers' calls fail more often than before
	OneEdge Finding = "one_edge" // test calls of a minority of the edges fail
	Broken  Finding = "broken"   // test calls of most edges fail

	NotEverywhere Finding = "not_everywhere" // test calls by a carrier do not come here
)

// Verdict is a finding and the figures it rests on.
type Verdict struct {
	Finding Finding `json:"finding"`
	Says    string  `json:"says"`
	Unsure  bool    `json:"unsure,omitempty"` // calls went wrong lately, and that may be chance
	Late    bool    `json:"late,omitempty"`   // NotEverywhere for longer than the plan waits
	Before  Calls   `json:"before"`           // of customers, on the old side
	After   Calls   `json:"after"`            // of customers, on the new side
	// Evidence from customers' calls; that from test calls is each edge's.
	Evidence Evidence `json:"evidence"`
	Edges    []Edge   `json:"edges,omitempty"`
}

// lately is how old an edge's word may be.
const lately = 20 * time.Second

// Judge says how the new side does.
func Judge(s *Situation) Verdict {
	v := Verdict{Before: s.Before, Evidence: worse(s.Before, s.After)}
	for i := range s.After {
		v.After.Add(s.After[i].Calls)
	}
	var broken []string
	placed, undecided, certain := 0, false, false
	for _, e := range s.Edges {
		if !slices.Contains(s.Members, e.Name) || s.Now.Sub(e.At) > lately || !e.Flip.Equal(s.Flip) {
			continue
		}
		e.Carrier = e.Carrier.figures()
		v.Edges = append(v.Edges, e)
		placed += e.Placed
		switch {
		case e.Evidence >= proven:
			broken, certain = append(broken, e.Name.Name()+": "+e.Last), certain || e.Evidence >= most
		case e.Evidence >= suspected:
			undecided = true
		}
	}
	slices.SortFunc(v.Edges, func(a, b Edge) int { return cmp.Compare(a.Name, b.Name) })
	slices.Sort(broken)
	by := outsideOf(v.Edges)
	placed += by.here
	calls, run := v.After.well()+v.After.poor(), streakOf(s.Flip, s.After)
	switch {
	case len(broken) >= majority(len(s.Members)):
		v.Finding, v.Says = Broken, fmt.Sprintf("the new side is broken: test calls fail from %d of %d edges (%s)", len(broken), len(s.Members), strings.Join(broken, "; "))
	case len(broken) > 0 && !undecided && (certain || len(broken) == len(v.Edges)):
		// Any one edge can reach the limit by chance. While others succeed, it takes two more failed calls.
		v.Finding, v.Says = OneEdge, fmt.Sprintf("check %s: test calls to the new side fail from there, but not from the other edges (%s)", failing(v.Edges), strings.Join(broken, "; "))
	case v.Evidence >= proven:
		v.Finding, v.Says = Worse, "calls fail more often than they did on the old side: "+compared(&v)
	case run.alarming(s.Now):
		v.Finding, v.Says = Worse, "a caller keeps redialing and cannot get through: "+run.String()
	case by.fails >= mostFailed:
		v.Finding, v.Says = Worse, fmt.Sprintf("external test calls fail on the new side: %d of the last %d through %s reached an edge but did not complete (%s)", by.fails, by.tried, by.carriers(), by.says)
	case by.elsewhere >= mostAstray && len(broken) == 0 && !undecided && v.Evidence < suspected:
		v.Finding, v.Says = NotEverywhere, by.notEverywhere(placed, failedTests(v.Edges))
		v.Late = s.PageAfter > 0 && s.Now.Sub(s.Flip) >= s.PageAfter
	case run.calls >= doubtfulStreak:
		v.Finding, v.Says, v.Unsure = TooFew, "calls are failing: "+run.String(), true
	case len(broken) == 0 && !undecided && v.Evidence < suspected && (placed >= fewest || calls >= fewest):
		v.Finding, v.Says = Works, "the new side works: "+wellSince(&v, placed)
	case placed >= fewest || calls >= fewest:
		v.Finding, v.Unsure = TooFew, true
		if v.Says = "some recent calls failed, possibly by chance: " + compared(&v); v.Evidence < suspected {
			v.Says = fmt.Sprintf("some recent test calls failed, possibly by chance: %d of %d", failedTests(v.Edges), placed)
		}
	default:
		v.Finding, v.Says = TooFew, fmt.Sprintf("too few calls to assess the new side: %d so far", placed+calls)
	}
	return v
}

// Following returns v as the successor of last. An inconclusive verdict keeps the last finding, so
// that an isolated failure causes no journal entry and an alarm does not clear without evidence.
func (v Verdict) Following(last *Verdict) Verdict {
	if v.Finding == TooFew && last.Finding != "" {
		if v.Finding = last.Finding; v.Finding.Pages() || !v.Unsure {
			v.Says, v.Unsure = last.Says, last.Unsure
		}
	}
	return v
}

// Reported returns the finding to show. It is never Works while recent calls have failed.
func (v *Verdict) Reported() Finding {
	if v.Unsure && v.Finding == Works {
		return TooFew
	}
	return v.Finding
}

// fewest calls are needed to say that a side works.
const fewest = 3

// majority of the edges: both of two, and the only one.
func majority(edges int) int { return edges/2 + 1 }

// failing names the edges whose test calls prove that they reach nobody.
func failing(edges []Edge) string {
	var names []string
	for _, e := range edges {
		if e.Evidence >= proven {
			names = append(names, e.Name.Name())
		}
	}
	return strings.Join(names, " and ")
}

// wellSince tells of customers' calls where there are any, and else of test calls. The share
// from before the flip is of use only beside calls that went wrong.
func wellSince(v *Verdict, placed int) string {
	failed, customers := failedTests(v.Edges), "no customer call has ended yet"
	if v.After.Busy > 0 {
		customers = fmt.Sprintf("all %d customer calls were busy or unanswered", v.After.Busy)
	}
	switch calls := v.After.well() + v.After.poor(); {
	case calls == 0 && failed == 0:
		return fmt.Sprintf("all %d test calls succeeded, and %s", placed, customers)
	case calls == 0:
		return fmt.Sprintf("%d of %d test calls succeeded, and %s", placed-failed, placed, customers)
	case v.After.poor() == 0:
		return fmt.Sprintf("none of the %d calls since the flip failed", calls)
	}
	return "the failure rate has not increased (" + compared(v) + ")"
}

func failedTests(edges []Edge) (n int) {
	for _, e := range edges {
		n += e.Failed
	}
	return n
}

// compared is how many callers got nowhere, and how many did before.
func compared(v *Verdict) string {
	text := fmt.Sprintf("%d of %d since the flip", v.After.poor(), v.After.poor()+v.After.well())
	if all := v.Before.poor() + v.Before.well(); all > 0 {
		text += fmt.Sprintf(", %d of %d before it", v.Before.poor(), all)
	}
	return text
}

// Pages says whether somebody is to be called because of a finding.
func (f Finding) Pages() bool { return f == Worse || f == OneEdge || f == Broken }
