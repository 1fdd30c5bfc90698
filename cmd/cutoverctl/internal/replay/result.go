package replay

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
)

// side is where a call goes: a side by a route, or nobody for a reason.
type side struct {
	Side    string          `json:"side"` // legacy, speakops, none
	Route   routing.RouteID `json:"route,omitempty"`
	Because routing.Because `json:"because"`

	Destination routing.Destination `json:"destination,omitempty"`
}

// same says that a call goes the same way; the reason counts only where it goes nowhere. A
// route is compared where both name one.
func (s *side) same(o *side) bool {
	none := s.Side == routing.AuthorityNone.String()
	return s.Side == o.Side && (!none || s.Because == o.Because) && (s.Route == o.Route || s.Route == "" || o.Route == "")
}

// String is the way in a few words: "legacy by legacy-main (before_cut)".
func (s side) String() string {
	text := s.Side
	switch {
	case s.Side == routing.AuthorityNone.String():
		text = "refused"
	case s.Route != "":
		text += " by " + string(s.Route)
	}
	if s.Destination != "" {
		text += " to " + string(s.Destination)
	}
	return text + " (" + string(s.Because) + ")"
}

func sideOf(d routing.Decision) side {
	s := side{Side: d.Authority.String(), Because: d.Because}
	if d.Route != nil {
		s.Route, s.Destination = d.Route.ID, d.Destination()
	}
	return s
}

func recordedSide(r *record) side { return side{r.Holder.String(), r.Route, r.Because, r.Destination} }

// Result is what a replay has found.
type Result struct {
	Calls int       `json:"calls"` // decided again
	From  time.Time `json:"from,omitzero"`
	Until time.Time `json:"until,omitzero"`
	Edges []string  `json:"edges"`
	// Elsewhere are calls that the change sends elsewhere, Today those that go elsewhere
	// than recorded without any change.
	Elsewhere []*Group `json:"elsewhere"`
	Today     []*Group `json:"today"`
	// Stay are calls to the order's numbers that do not go to its new side, change or no change.
	Stay []*Group `json:"stay,omitempty"`
	// Planned is about the numbers of the order.
	Planned Planned `json:"planned,omitzero"`
	// LeftOut counts decisions that no number led to, by reason, and Unread lines that are
	// no decision records.
	LeftOut map[routing.Because]int `json:"left_out"`
	Unread  int                     `json:"unread_lines"`
}

// Planned is how the numbers of an order were called.
type Planned struct {
	Numbers int `json:"numbers"`
	Called  int `json:"called"` // of them
	Calls   int `json:"calls"`
}

// Group is calls with the same way then and now.
type Group struct {
	Then    side      `json:"then"`
	Now     side      `json:"now"`
	Planned bool      `json:"planned"` // numbers of the order
	Calls   int       `json:"calls"`
	Numbers int       `json:"numbers"`
	Trunks  []string  `json:"trunks"`
	Latest  []Example `json:"latest"`

	numbers map[routing.PublicNumber]struct{}
	trunks  map[routing.TrunkID]struct{}
}

// Example is one call of a group.
type Example struct {
	At     time.Time            `json:"at"`
	Edge   string               `json:"edge"`
	Call   string               `json:"call"`
	Trunk  routing.TrunkID      `json:"trunk"`
	Caller routing.PublicNumber `json:"caller,omitzero"`
	Number routing.PublicNumber `json:"public_number,omitzero"`
}

type groupKey struct {
	then, now side
	planned   bool
}

type groups map[groupKey]*Group

// tally is what one replayer has found.
type tally struct {
	Result
	Elsewhere, Today, Stay groups
	edges                  map[string]struct{}
	called                 map[routing.PublicNumber]struct{}
	keep                   int // examples of each group
}

func newTally(keep int) tally {
	return tally{
		Result: Result{LeftOut: map[routing.Because]int{}}, Elsewhere: groups{}, Today: groups{}, Stay: groups{},
		edges: map[string]struct{}{}, called: map[routing.PublicNumber]struct{}{}, keep: keep,
	}
}

func (t *tally) leave(because routing.Because) { t.LeftOut[because]++ }

func (t *tally) count(r *record, planned bool) {
	t.Calls++
	t.span(r.At, r.At)
	if _, ok := t.edges[r.Edge]; !ok {
		t.edges[r.Edge] = struct{}{}
	}
	if planned {
		t.Planned.Calls++
		t.called[r.Number] = struct{}{}
	}
}

func (t *tally) span(from, until time.Time) {
	if t.From.IsZero() || from.Before(t.From) && !from.IsZero() {
		t.From = from
	}
	if until.After(t.Until) {
		t.Until = until
	}
}

func (t *tally) add(to *groups, then, now side, r *record, planned bool) {
	g := to.get(groupKey{then, now, planned})
	g.Calls++
	g.numbers[r.Number] = struct{}{}
	g.trunks[r.Trunk] = struct{}{}
	if g.Latest = append(g.Latest, Example{r.At, r.Edge, r.Call, r.Trunk, r.Caller, r.Number}); len(g.Latest) > 4*t.keep+64 {
		g.trim(t.keep)
	}
}

func (gs groups) get(key groupKey) *Group {
	g := gs[key]
	if g == nil {
		g = &Group{Then: key.then, Now: key.now, Planned: key.planned, numbers: map[routing.PublicNumber]struct{}{}, trunks: map[routing.TrunkID]struct{}{}}
		gs[key] = g
	}
	return g
}

// trim keeps the latest calls, the last one first.
func (g *Group) trim(keep int) {
	slices.SortFunc(g.Latest, func(a, b Example) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.Call, b.Call)) })
	g.Latest = g.Latest[:min(keep, len(g.Latest))]
}

// merge adds what another replayer has found.
func (t *tally) merge(o *tally) {
	t.Calls += o.Calls
	t.Unread += o.Unread
	t.Planned.Calls += o.Planned.Calls
	t.span(o.From, o.Until)
	for because, n := range o.LeftOut {
		t.LeftOut[because] += n
	}
	maps.Copy(t.edges, o.edges)
	maps.Copy(t.called, o.called)
	t.Elsewhere.merge(o.Elsewhere)
	t.Today.merge(o.Today)
	t.Stay.merge(o.Stay)
}

func (gs groups) merge(o groups) {
	for key, from := range o {
		g := gs.get(key)
		g.Calls += from.Calls
		maps.Copy(g.numbers, from.numbers)
		maps.Copy(g.trunks, from.trunks)
		g.Latest = append(g.Latest, from.Latest...)
	}
}

// result is the whole, the largest groups first.
func (t *tally) result(numbers int) Result {
	r := t.Result
	r.Edges = slices.Sorted(maps.Keys(t.edges))
	r.Planned.Numbers, r.Planned.Called = numbers, len(t.called)
	r.Elsewhere, r.Today, r.Stay = t.Elsewhere.sorted(t.keep), t.Today.sorted(t.keep), t.Stay.sorted(t.keep)
	return r
}

func (gs groups) sorted(keep int) []*Group {
	all := make([]*Group, 0, len(gs))
	for _, g := range gs {
		g.trim(keep)
		g.Numbers = len(g.numbers)
		for id := range g.trunks {
			g.Trunks = append(g.Trunks, string(id))
		}
		slices.Sort(g.Trunks)
		all = append(all, g)
	}
	slices.SortFunc(all, func(a, b *Group) int {
		return cmp.Or(cmp.Compare(b.Calls, a.Calls), cmp.Compare(a.Then.Because, b.Then.Because), cmp.Compare(a.Now.Because, b.Now.Because), cmp.Compare(a.Now.Route, b.Now.Route), cmp.Compare(a.Then.Route, b.Then.Route))
	})
	return all
}
