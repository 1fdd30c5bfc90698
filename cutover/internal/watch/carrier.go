package watch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
)

// CarrierCall is a test call that an edge places by a carrier, as every edge must know it before
// the carrier brings it to one of them. No header survives a carrier for certain. The caller's
// number mostly does, but anybody can send it, so it counts for one number only, and only while
// the call is being set up.
type CarrierCall struct {
	ID     string               `json:"id"`
	Caller routing.PublicNumber `json:"caller"`
	Number routing.PublicNumber `json:"number"`
	Until  time.Time            `json:"until"` // store time
}

// Is says whether a call that is decided now may be this one.
func (c *CarrierCall) Is(caller, number routing.PublicNumber, at time.Time) bool {
	return caller != 0 && caller == c.Caller && number == c.Number && at.Before(c.Until)
}

// Arrival is a call that an edge took for a CarrierCall.
type Arrival struct {
	ID       string                   `json:"id"`             // of the CarrierCall
	Call     string                   `json:"call"`           // as the edge names it
	Edge     string                   `json:"edge,omitempty"` // which got it
	Side     routing.RoutingAuthority `json:"side"`
	Detour   string                   `json:"detour,omitempty"`  // it came by way of another provider, or for another number first
	Outcome  string                   `json:"outcome,omitempty"` // answered, or why not; "" while that is open
	Answered time.Time                `json:"answered,omitzero"` // store time
	Unheard  bool                     `json:"unheard,omitempty"` // one end of it was not heard
}

// Placed is how a test call by a carrier went for its caller.
type Placed struct {
	Answered time.Time // store time; zero when nobody has
	Rang     bool
	Code     int    // of the final response, 0 when none came
	Wrong    string // with the call or its sound; "" when somebody has answered and was heard
}

// Result is the one word for what a test call by a carrier says.
type Result string

const (
	Here      Result = "here"      // the network brought it to an edge, and the new side answered and was heard
	Failed    Result = "failed"    // it came to an edge, and the new side did not answer, or was not heard
	Elsewhere Result = "elsewhere" // the network brought it to somebody else, or knows nobody at the number
	Uncarried Result = "uncarried" // the carrier did not carry it, which says nothing about the number
	Unclear   Result = "unclear"   // it cannot be told
)

// together is how far apart caller and edge may see the same answer.
const together = 5 * time.Second

// Returned holds what the caller of a test call saw against what came to the edges meanwhile.
// others says that calls of other callers came for the number: a carrier may show another caller
// than it was told to.
func Returned(p *Placed, came []Arrival, others bool) (is Result, says string) {
	i := slices.IndexFunc(came, func(a Arrival) bool { return !a.Answered.IsZero() })
	if i < 0 && len(came) > 0 {
		i = len(came) - 1 // a carrier tries another edge when one refuses
	}
	switch answered := !p.Answered.IsZero(); {
	case i >= 0:
		return arrived(p, &came[i])
	case !answered && !p.reached():
		return Uncarried, p.Wrong
	case others:
		return Unclear, "a call with a different caller ID arrived at the same time; check that the carrier passes the caller ID through"
	case answered:
		return Elsewhere, "it was answered without reaching an edge"
	}
	return Elsewhere, "it did not reach an edge: " + p.Wrong
}

// reached says whether a call without an answer reached somebody, or a network that knows nobody
// at the number. All other refusals are about the caller's account or the carrier itself.
func (p *Placed) reached() bool {
	switch p.Code {
	case 404, 410, 486, 600, 604:
		return true
	case 408, 480, 487:
		return p.Rang
	}
	return false
}

func arrived(p *Placed, a *Arrival) (Result, string) {
	answered := !a.Answered.IsZero()
	switch {
	case answered != !p.Answered.IsZero(), answered && p.Answered.Sub(a.Answered).Abs() > together:
		return Unclear, "a call with the same caller ID reached " + a.Edge + ", but may not have been the test call"
	case a.Detour != "":
		return Elsewhere, "it reached " + a.Edge + " " + a.Detour
	case !answered:
		return Failed, fmt.Sprintf("it reached %s but was not answered: %s", a.Edge, cmp.Or(a.Outcome, p.Wrong))
	case a.Side != routing.SpeakOps:
		return Failed, fmt.Sprintf("it reached %s but was answered by %s", a.Edge, a.Side)
	case p.Wrong != "":
		return Failed, fmt.Sprintf("it reached %s: %s", a.Edge, p.Wrong)
	case a.Unheard:
		return Failed, fmt.Sprintf("it reached %s but had one-way audio", a.Edge)
	}
	return Here, ""
}

// Tried is one test call by a carrier that is over.
type Tried struct {
	At     time.Time `json:"at"`
	Result Result    `json:"result"`
	Says   string    `json:"says,omitempty"` // "" for one that went well
}

// Carrier is what one edge knows from the test calls that it places by a carrier, and what the
// others need to know of them.
type Carrier struct {
	Name     string         `json:"name,omitempty"` // "" when none is configured on this edge
	Calls    map[Result]int `json:"calls,omitempty"`
	Recent   []Tried        `json:"recent,omitempty"`   // those that say something about the number, the latest last
	Last     string         `json:"last,omitempty"`     // what was wrong with the last call that did not come here and get through
	Uncalled string         `json:"uncalled,omitempty"` // why it places none

	Call  *CarrierCall `json:"call,omitempty"`  // about to be placed, or being set up
	Knows []string     `json:"knows,omitempty"` // calls of any edge that this one would recognise
	Came  []Arrival    `json:"came,omitempty"`
}

// recently is how many of the last calls a finding rests on.
const recently = 4

// Returns counts a call that is over.
func (c *Carrier) Returns(at time.Time, number routing.PublicNumber, is Result, says string) {
	calls := map[Result]int{is: 1} // a new map, for the last one may be being written out
	for was, n := range c.Calls {
		calls[was] += n
	}
	c.Calls = calls
	if says != "" {
		says = clip(number.String() + ": " + says)
		c.Last = says
	}
	if is == Uncarried || is == Unclear {
		return
	}
	c.Recent = append(slices.Clone(c.Recent), Tried{at, is, says})
	c.Recent = c.Recent[max(0, len(c.Recent)-recently):]
}

// figures are what a verdict keeps.
func (c *Carrier) figures() *Carrier {
	if c == nil {
		return nil
	}
	return &Carrier{Name: c.Name, Calls: c.Calls, Recent: c.Recent, Last: c.Last, Uncalled: c.Uncalled}
}

// outside is what the last test calls by carriers say, those of all edges together.
type outside struct {
	by                      []string // carriers
	here                    int      // calls that came here and got through, all of them
	tried, elsewhere, fails int      // of the last few
	says                    string   // what was wrong with the last of these that went wrong
}

func outsideOf(edges []Edge) (o outside) {
	var all []Tried
	for i := range edges {
		c := edges[i].Carrier
		if c == nil {
			continue
		}
		o.here += c.Calls[Here]
		all = append(all, c.Recent...)
		if len(c.Recent) > 0 && !slices.Contains(o.by, c.Name) {
			o.by = append(o.by, c.Name)
		}
	}
	slices.SortStableFunc(all, func(a, b Tried) int { return a.At.Compare(b.At) })
	for _, t := range all[max(0, len(all)-recently):] {
		o.tried++
		switch t.Result {
		case Elsewhere:
			o.elsewhere++
		case Failed:
			o.fails++
		default:
			continue
		}
		o.says = t.Says
	}
	return o
}

// One call may go astray by chance. That calls come here and fail also pages, so it takes one more.
const (
	mostAstray = 2
	mostFailed = 3
)

func (o *outside) carriers() string { return strings.Join(o.by, " and ") }

// notEverywhere says that the port has not reached the carrier's network, and that this is not
// the new side's fault where it answers.
func (o *outside) notEverywhere(placed, failed int) string {
	text := fmt.Sprintf("the port has not reached every network: %d of the last %d test calls through %s did not arrive directly (%s)", o.elsewhere, o.tried, o.carriers(), o.says)
	if straight := placed - o.here; straight > failed {
		text += fmt.Sprintf("; %d of %d test calls from the edges to the new side were answered", straight-failed, straight)
	}
	return text
}
