package console

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// cutoverPage is what the page of one cutover shows.
type cutoverPage struct {
	ID, Order string
	OrderPage string
	Who       string
	What      string
	State     bit
	Clock     *countdown
	Alarms    [][]bit
	Sentence  []bit
	Watched   []bit
	Accepted  [][]bit
	Late      string
	Networks  []lateRow
	LateMore  int // that are not listed
	Place     string
	Stale     string
	Todo      []brief.Todo
	Acts      []deed
	Idle      string // where there is none of those
	Sides     []brief.SideRow
	Picture   picture
	Past      []pastRow
	Edges     []edgeRow
	Lag       []bit
	Agreed    []agreement
	Numbers   []string // of its order
	More      int
	Last      []lastCall
	Alone     string
	Writes    bool // notes
	Links     []admin.ViewLink
	now       time.Time
	drawn     *drawn
}

func (p *cutoverPage) storeTime() time.Time { return p.now }

// common implements alike: the buttons are a person's own.
func (p *cutoverPage) common(template string) *drawn {
	if template == "cutover-acts" {
		return nil
	}
	return p.drawn
}

// countdown runs in the browser, from what is written here.
type countdown struct {
	Flip int64 // Unix milliseconds of store time
	Text string
	When string
}

// deed is something that can be done now.
type deed struct {
	ID, Label, Href string
	Class           string
	Says            string
	Not             string // why this person cannot
}

type pastRow struct {
	At, Who, Text string
	Class, Href   string
}

type edgeRow struct {
	Name, State, Class  string
	Clock, Plan         string
	Dialogs             int
	Legacy, Ours, Stray string
}

// tell makes the page of a cutover for one person. What everybody sees of it is made once:
// only the buttons are a person's own.
func tell(n *night, by admin.Person) *cutoverPage {
	var p cutoverPage
	if n.page != nil {
		p = *n.page()
	} else {
		p = *tellAll(n)
	}
	c := &n.Cutover
	sides := brief.SidesOf(c, &n.Order)
	p.Writes = by.Role >= admin.Operator
	p.Idle, p.Acts = idle(c), deeds(c, sides, by, brief.FlipOf(c), n.now(), brief.ZoneOf(c.Zone))
	for i := range p.Acts {
		if p.Acts[i].ID == "rollback" {
			p.Acts[i].Says += " " + wayBack(n, sides[0])
		}
	}
	return &p
}

// tellAll makes what everybody sees. Nothing that it returns is changed afterwards.
func tellAll(n *night) *cutoverPage {
	c, o, now := &n.Cutover, &n.Order, n.now()
	b := brief.Of(&n.Known)
	zone, sides, flip := b.Zone, b.Sides, b.Flip
	p := &cutoverPage{
		ID: c.Cutover, Order: c.Order, OrderPage: orderPath(c.Order), Who: cmp.Or(o.CustomerAssignment, c.Order),
		What:  brief.Counted(c.Count, "number") + " from " + sides[0].Name + " to " + sides[1].Name,
		State: stateOf(c), Alone: n.Calls.Alone, now: now, drawn: &drawn{},
		Sides: b.Calls, Alarms: b.Alarms, Todo: b.Todo, Sentence: b.Sentence, Watched: b.Watched, Accepted: b.Accepted, Late: b.Late, Place: brief.PlaceOf(zone),
	}
	for _, text := range b.Caveats {
		p.Accepted = append(p.Accepted, []bit{brief.Strong("warn", "%s", text)})
	}
	if brief.Verdict(c).Class == "bad" && brief.DarkOf(n.Edges, sides[1].Word) == "" {
		// A side that answers and does not work is as urgent as a dark one.
		p.Alarms, p.Watched = append([][]bit{b.Watched}, b.Alarms...), nil
	}
	p.Networks, p.LateMore = lateRows(n.Networks, brief.LateFrom(c), now, zone)
	if !flip.IsZero() && c.Phase != "cancelled" {
		p.Clock = &countdown{Flip: flip.UnixMilli(), Text: brief.Signed(now.Sub(flip)), When: brief.Both(flip, now, zone)}
	}
	if n.Err != nil {
		p.Stale = "The store gives no answer, so this is as it was " + brief.SpanText(n.Read.Sub(n.Facts)) + " ago. Calls go on, and what is armed flips."
	}
	p.Edges, p.Lag = edgeRows(n.Edges, c), lagging(n.Edges, c, now)
	p.Agreed, p.Last = agreements(n, &b), lastCalls(&n.Calls, sides, flip, zone)
	p.Numbers, p.More = numbersOf(o)
	if p.Late == "" && !brief.LateFrom(c).IsZero() {
		p.Late = nobodyLate(n.Networks, sides[0])
	}
	var names []string
	for _, e := range p.Edges {
		names = append(names, e.Name)
	}
	p.Picture = draw(&n.Calls, names, sides, flip, now, zone)
	p.Past = pastRows(n, zone)
	return p
}

// lastCall is the last one that a side got.
type lastCall struct {
	Side       side
	When, Href string
	Who        string
}

func lastCalls(calls *admin.CutoverCalls, sides [2]side, flip time.Time, zone *time.Location) (all []lastCall) {
	for _, s := range sides {
		for _, x := range calls.Last {
			if x.Side != s.Word {
				continue
			}
			l := lastCall{Side: s, When: brief.ClockText(x.At, zone), Href: callPath(x.Edge, x.Call), Who: brief.Phone(cmp.Or(x.Caller, "an unknown caller")) + " called " + brief.Phone(x.PublicNumber) + " at " + x.Edge}
			if away := x.At.Sub(flip); !flip.IsZero() && away < 0 && -away < time.Minute {
				l.Who += fmt.Sprintf(", %.1f s before the flip", -away.Seconds())
			}
			all = append(all, l)
		}
	}
	return all
}

// lateRow is the calls of a network that still come by way of the old provider, as
// `cutoverctl evidence` has them.
type lateRow struct {
	Network, Way, Trunk, Since, Last string
	Calls                            int
}

// maxLateRows is how many networks a page lists.
const maxLateRows = 12

func lateRows(networks []admin.Network, from, now time.Time, zone *time.Location) (rows []lateRow, more int) {
	clock := func(t time.Time) string { return brief.Dayed(t.Truncate(time.Second), now, zone) }
	for i := range networks {
		n := &networks[i]
		switch {
		case !brief.CallsLate(n, from):
		case len(rows) == maxLateRows:
			more++
		default:
			rows = append(rows, lateRow{cmp.Or(n.Network, "not said"), brief.Plain(n.Way), n.Trunk, clock(n.First), clock(n.Last), n.Calls})
		}
	}
	return rows, more
}

// nobodyLate says what it rests on that no network is named that calls the old way.
func nobodyLate(networks []admin.Network, old side) string {
	if len(networks) == 0 {
		return "Who still calls by way of " + old.Name + " is not known: no call that tells has come since it was armed. Calls on trunks with trust.test_override are left out."
	}
	return "No network is seen to call by way of " + old.Name + " any more."
}

func stateOf(c *admin.Cutover) bit {
	switch {
	case brief.RollingBack(c):
		return bit{Text: "Rolling back", Class: "warn"}
	case c.Held != nil:
		return bit{Text: "Held", Class: "warn"}
	case brief.AwaitsApproval(c):
		return bit{Text: "Needs approval", Class: "warn"}
	}
	return map[string]bit{
		"planned": {Text: "Not armed", Class: "warn"}, "arming": {Text: "Being armed", Class: "warn"}, "armed": {Text: "Armed", Class: "good"},
		"cancelling": {Text: "Being cancelled", Class: "warn"}, "cancelled": {Text: "Cancelled", Class: "soft"}, "flipped": {Text: "Flipped", Class: "good"},
		"rolled_back": {Text: "Rolled back", Class: "legacy"}, "settled": {Text: "Done", Class: "good"},
	}[c.Phase]
}

// deeds are what leads on from here. Which they are, the API says.
func deeds(c *admin.Cutover, sides [2]side, by admin.Person, flip, now time.Time, zone *time.Location) (all []deed) {
	numbers := brief.Counted(c.Count, "number")
	at := func(t time.Time) string { return brief.Dayed(t, now, zone) + " " + brief.PlaceOf(zone) }
	for _, next := range c.Next {
		words := strings.Fields(next.Command)
		if len(words) < 2 {
			continue
		}
		d := deed{ID: words[1], Href: cutoverPath(c.Cutover) + "/" + words[1]}
		need := admin.Operator
		switch d.ID {
		case "rehearse":
			d.Label, d.Class = "Rehearse", "main"
			d.Says = "Asks every edge where calls to all " + numbers + " would go around the flip, and places test calls. It changes nothing."
		case "approve":
			need = admin.Approver
			if strings.Contains(next.Command, "rollback") {
				d.Label, d.Href = "Approve a rollback", d.Href+"?action=rollback"
				d.Says = "A second person agrees beforehand, so that one person alone can roll back at once."
			} else {
				d.Label, d.Class = "Review and approve", "main"
				d.Says = "Somebody other than " + c.Author + ", with the role approver, agrees to exactly this plan."
				if brief.AwaitsApproval(c) {
					d.Says += " The approval also arms it."
				}
			}
			if by.Name == c.Author {
				d.Not = "You wrote this plan. Send this page to somebody who may approve it."
			}
		case "arm":
			d.Label, d.Class = "Arm", "main"
			d.Says = numbers + " then go to " + sides[1].Name + " by themselves"
			if !flip.IsZero() {
				d.Says += " at " + at(flip)
			}
			d.Says += ". Until then it can be cancelled."
			if c.Mode == "immediate" {
				d.Says = numbers + " go to " + sides[1].Name + " within seconds, on every edge."
			}
		case "flip":
			d.Label = "Flip now"
			d.Says = numbers + " go to " + sides[1].Name + " within seconds, on every edge."
			if now.Before(c.Open) {
				d.Not = "Possible from " + at(c.Open) + " on, when its window opens."
			}
		case "move":
			d.Label = "Move"
			d.Says = "To another time between " + at(c.Open) + " and " + at(c.Close) + "."
			if now.After(c.Open) {
				d.Says = "To another time until " + at(c.Close) + "."
			}
		case "cancel":
			d.Label = "Cancel"
			d.Says = numbers + " stay with " + sides[0].Name + ". It can be armed again."
		case "rollback":
			d.Label, d.Class = "Roll back", "back"
			d.Says = numbers + " return to " + sides[0].Name + " within seconds, on every edge."
			if c.Return != nil {
				d.Says += " That side is kept ready until " + at(*c.Return) + "."
			}
		default:
			continue
		}
		if by.Role < need {
			d.Not = "This needs the role " + need.String() + "."
		}
		all = append(all, d)
	}
	return all
}

// wayBack says whether a rollback would work now.
func wayBack(n *night, old side) string {
	text := brief.Upper(old.Name) + " answers now"
	if why := brief.DarkOf(n.Edges, old.Word); why != "" {
		text = brief.Upper(old.Name) + " does not answer now: " + why
	}
	for _, a := range n.Cutover.Approvals {
		if a.Action == "rollback" && a.Void == "" {
			return text + ", and " + a.By + " has agreed."
		}
	}
	for _, next := range n.Cutover.Next {
		if strings.Contains(next.Command, " approve ") && strings.Contains(next.Command, "rollback") {
			return text + ". First somebody with the role approver has to agree: nobody has yet."
		}
	}
	return text + "."
}

func edgeRows(edges []admin.FleetEdge, c *admin.Cutover) (rows []edgeRow) {
	for _, e := range edges {
		if e.Off {
			continue
		}
		r := edgeRow{Name: brief.NameOf(e.Edge), State: "ready", Class: "good", Clock: milliseconds(e.ClockError), Dialogs: e.Dialogs,
			Legacy: perSecond(e.Legacy), Ours: perSecond(e.SpeakOps), Stray: perSecond(e.Refused)}
		if !e.Ready {
			r.State, r.Class = cmp.Or(e.Because, "not ready"), "bad"
		}
		for _, s := range e.Calls {
			if s.Dark != "" {
				r.State, r.Class = r.State+", "+s.Side+" dark", "bad"
			}
		}
		switch {
		case c.Revision == nil:
			r.Plan = "not armed"
		case e.Committed >= c.Revision.Number:
			r.Plan = "yes, on disk"
		default:
			r.Plan = "not yet"
		}
		rows = append(rows, r)
	}
	return rows
}

func milliseconds(s float64) string { return fmt.Sprintf("%.1f ms", 1000*s) }

func perSecond(f float64) string { return fmt.Sprintf("%.1f", f) }
