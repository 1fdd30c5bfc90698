package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// cutoverPage is what the page of one cutover shows.
type cutoverPage struct {
	ID, Order  string
	OrderPage  string
	Who        string
	What       string
	State      bit
	Clock      *countdown
	Alarms     [][]bit
	Sentence   []bit
	Watched    []bit
	Accepted   [][]bit
	Late       string
	Networks   []lateRow
	LateMore   int // that are not listed
	Stale      string
	Todo       []findingRow
	Exceptions []string // of its order
	Acts       []deed
	Idle       string // where there is none of those
	Sides      []brief.SideRow
	Picture    picture
	Past       []pastRow
	Edges      []edgeRow
	Lag        []bit
	Agreed     []agreement
	Numbers    []string // of its order
	More       int
	Last       []lastCall
	Alone      string
	Writes     bool // notes
	Links      []linkRow
	now        time.Time
	drawn      *drawn
}

func (p *cutoverPage) storeTime() time.Time { return p.now }

// common implements alike: the buttons are a person's own.
func (p *cutoverPage) common(template string) *drawn {
	if template == "cutover-acts" {
		return nil
	}
	return p.drawn
}

type linkRow struct{ ID, By, Until string }

// countdown runs in the browser, from what is written here.
type countdown struct {
	Flip   int64 // Unix milliseconds of store time
	Text   string
	When   string
	Beside string // in the order's zone
}

// deed is something that can be done now.
type deed struct {
	ID, Label, Href string
	Class           string
	Says            string
	Not             string // why this person cannot
	Post            bool   // the button acts at once, without a confirmation page
}

type edgeRow struct {
	Name, State, Class  string
	Clock, Plan         string
	Dialogs             int
	Legacy, Ours, Stray string
}

// tell makes the page of a cutover for one person. What everybody sees of it is made once:
// only the buttons are a person's own.
func tell(n *night, by admin.Person, zone *time.Location) *cutoverPage {
	p := *n.cached(pageKey{zone: zone.String()}, func() *cutoverPage { return tellAll(n, zone) })
	c := &n.Cutover
	sides := brief.SidesOf(c, &n.Order)
	p.Writes = by.Role >= admin.Operator
	p.Idle, p.Acts = idle(c), deeds(c, sides, by, clock{n.now(), zone})
	for i := range p.Acts {
		if p.Acts[i].ID == "rollback" {
			p.Acts[i].Says += " " + wayBack(n, sides[0])
		}
	}
	return &p
}

// tellAll makes what everybody sees. Nothing that it returns is changed afterwards.
func tellAll(n *night, zone *time.Location) *cutoverPage {
	c, o, now := &n.Cutover, &n.Order, n.now()
	known, clk := n.Known, clock{now, zone}
	known.Cutover.Zone = zone.String()
	b := brief.Of(&known)
	sides, flip := b.Sides, b.Flip
	p := &cutoverPage{
		ID: c.Cutover, Order: c.Order, OrderPage: orderPath(c.Order), Who: cmp.Or(o.CustomerAssignment, c.Order),
		What:  brief.Counted(c.Count, "number") + " from " + sides[0].Name + " to " + sides[1].Name,
		State: stateOf(c), Alone: n.Calls.Alone, now: now, drawn: &drawn{},
		Sides: b.Calls, Alarms: b.Alarms, Todo: checklist(n, b.Todo, clk), Exceptions: exceptionTexts(o, clk), Sentence: b.Sentence, Watched: b.Watched, Accepted: b.Accepted, Late: b.Late,
	}
	for _, bits := range append([][]bit{p.Sentence}, p.Accepted...) { // they quote lint findings
		for i := range bits {
			bits[i].Text = clk.localize(bits[i].Text)
		}
	}
	for _, text := range b.Caveats {
		p.Accepted = append(p.Accepted, []bit{brief.Strong("warn", "%s", text)})
	}
	if brief.Verdict(c).Class == "bad" && brief.DarkOf(n.Edges, sides[1].Word) == "" {
		// A side that answers and does not work is as urgent as a dark one.
		p.Alarms, p.Watched = append([][]bit{b.Watched}, b.Alarms...), nil
	}
	p.Networks, p.LateMore = lateRows(n.Networks, brief.LateFrom(c), clk)
	if !flip.IsZero() && c.Phase != "cancelled" {
		p.Clock = &countdown{Flip: flip.UnixMilli(), Text: brief.Signed(now.Sub(flip)), When: clk.scheduled(flip), Beside: clk.inOrderZone(flip, c.Zone)}
	}
	if n.Err != nil {
		p.Stale = staleText(n.Read.Sub(n.Facts))
	}
	p.Edges, p.Lag = edgeRows(n.Edges, c), lagging(n.Edges, c, now)
	p.Agreed, p.Last = agreements(n, &b, clk), lastCalls(&n.Calls, sides, flip, clk)
	p.Numbers, p.More = numbersOf(o)
	if p.Late == "" && !brief.LateFrom(c).IsZero() {
		p.Late = nobodyLate(n.Networks, sides[0])
	}
	var names []string
	for _, e := range p.Edges {
		names = append(names, e.Name)
	}
	p.Picture = draw(&n.Calls, names, sides, flip, clk)
	p.Past = timeline(n.Past, clk)
	p.Past = p.Past[:min(len(p.Past), maxRows)]
	if brief.IsSwitch(c) {
		p.OrderPage = ""
	}
	return p
}

// checklist returns what a cutover needs before it is armed: its open findings, then the steps.
func checklist(n *night, todo []brief.Todo, clk clock) []findingRow {
	if len(todo) == 0 {
		return nil
	}
	rows := openFindings(&n.Lint, n.Cutover.Order, clk)
	for _, t := range todo[min(len(rows), len(todo)):] { // it starts with the same findings
		r := findingRow{Text: t.Text, Do: t.Do}
		if t.Done {
			r.Class = "good"
		}
		rows = append(rows, r)
	}
	return rows
}

// HasWarnings reports whether the cutover has warnings that can be accepted.
func (p *cutoverPage) HasWarnings() bool {
	return slices.ContainsFunc(p.Todo, func(r findingRow) bool { return r.Class == "warn" })
}

// lastCall is the last one that a side got.
type lastCall struct {
	Side       side
	When, Href string
	Who        string
}

func lastCalls(calls *admin.CutoverCalls, sides [2]side, flip time.Time, clk clock) (all []lastCall) {
	for _, s := range sides {
		for _, x := range calls.Last {
			if x.Side != s.Word {
				continue
			}
			l := lastCall{Side: s, When: clk.at(x.At), Href: callPath(x.Edge, x.Call), Who: brief.Phone(cmp.Or(x.Caller, "an unknown caller")) + " called " + brief.Phone(x.PublicNumber) + " on " + x.Edge}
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

func lateRows(networks []admin.Network, from time.Time, clk clock) (rows []lateRow, more int) {
	for i := range networks {
		n := &networks[i]
		switch {
		case !brief.CallsLate(n, from):
		case len(rows) == maxLateRows:
			more++
		default:
			rows = append(rows, lateRow{cmp.Or(n.Network, "Unknown"), brief.Plain(n.Way), n.Trunk, clk.at(n.First), clk.at(n.Last), n.Calls})
		}
	}
	return rows, more
}

// nobodyLate says what it rests on that no network is named that calls the old way.
func nobodyLate(networks []admin.Network, old side) string {
	if len(networks) == 0 {
		return "There is not enough data yet to show whether any network still routes calls through " + old.Name + ". Calls on trunks with trust.test_override are not counted."
	}
	return "No network routes calls through " + old.Name + " anymore."
}

func stateOf(c *admin.Cutover) bit {
	switch {
	case brief.RollingBack(c):
		return bit{Text: "Rolling back", Class: "warn"}
	case c.Held != nil:
		return bit{Text: "Held", Class: "warn"}
	case brief.AwaitsApproval(c):
		return bit{Text: "Awaiting approval", Class: "warn"}
	}
	return map[string]bit{
		"planned": {Text: "Not armed", Class: "warn"}, "arming": {Text: "Arming", Class: "warn"}, "armed": {Text: "Armed", Class: "info"},
		"cancelling": {Text: "Canceling", Class: "warn"}, "cancelled": {Text: "Canceled"}, "flipped": {Text: "Flipped", Class: "good"},
		"rolled_back": {Text: "Rolled back", Class: "warn"}, "settled": {Text: "Settled", Class: "good"},
	}[c.Phase]
}

// deeds are what leads on from here. Which they are, the API says.
func deeds(c *admin.Cutover, sides [2]side, by admin.Person, clk clock) (all []deed) {
	for i := range c.Next {
		d, ok := deedOf(commandOf(&c.Next[i]).verb, c, sides, clk)
		if !ok {
			continue
		}
		need := admin.Operator
		if strings.HasPrefix(d.ID, "approve") {
			if need = admin.Approver; by.Name == c.Author {
				d.Not = "You planned this cutover, so another approver must approve it."
			}
		}
		if by.Role < need {
			d.Not = "Requires the " + need.String() + " role."
		}
		all = append(all, d)
	}
	return all
}

// deedOf returns the button for a command, or false if the page has none.
func deedOf(verb string, c *admin.Cutover, sides [2]side, clk clock) (deed, bool) {
	numbers, flip := brief.Counted(c.Count, "number"), brief.FlipOf(c)
	d := deed{ID: verb, Href: cutoverPath(c.Cutover) + "/" + verb}
	batch := func(label, class, says string) {
		d.Label, d.Class, d.Says, d.Href = label, class, says, batchStep(verb, c.Cutover, label).Href
	}
	immediately := "Moves " + numbers + " to " + sides[1].Name + " on every edge within seconds."
	switch verb {
	case "request":
		batch("Request approval", "main", "Checks and rehearses the plan. The cutover is armed when a second person approves it.")
	case "hold":
		batch("Hold", "", "Postpones the flip and keeps the approval.")
	case "resume":
		batch("Resume", "main", "Puts the flip back on the schedule.")
	case "reschedule":
		batch("Reschedule", "main", "This cutover's scheduled time has passed.")
	case "activated":
		d.Label, d.Href, d.Says = "Record activation", orderPath(c.Order)+"/activated", "The cutover settles once the carrier has activated the port."
	case "rehearse":
		d.Label, d.Post, d.Says = "Rehearse", true, "Checks routing on every edge and places test calls. Changes nothing."
	case "approve_rollback":
		d.Label, d.Href = "Approve rollback", cutoverPath(c.Cutover)+"/approve?action=rollback"
		d.Says = "Approves a rollback in advance, so that one operator can roll back immediately if needed."
	case "approve":
		d.Label, d.Class, d.Says = "Review and approve", "main", "An approver other than "+c.Author+" must approve this plan."
		if brief.AwaitsApproval(c) {
			d.Says += " Approving also arms the cutover."
		}
	case "arm":
		d.Label, d.Class, d.Says = "Arm", "main", "Schedules the flip to "+sides[1].Name+"."
		if c.Mode == "immediate" {
			d.Says = immediately
		} else if !flip.IsZero() {
			d.Says = "Moves " + numbers + " to " + sides[1].Name + " automatically at " + clk.at(flip) + "."
		}
	case "flip":
		if d.Label, d.Says = "Flip now", immediately; clk.now.Before(c.Open) {
			d.Not = "Available when the window opens at " + clk.at(c.Open) + "."
		}
	case "move":
		if d.Label, d.Says = "Move", "Moves the flip to another time between "+clk.at(c.Open)+" and "+clk.at(c.Close)+"."; clk.now.After(c.Open) {
			d.Says = "Moves the flip to another time before " + clk.at(c.Close) + "."
		}
	case "cancel":
		d.Label, d.Says = "Cancel", "Leaves "+numbers+" with "+sides[0].Name+". You can arm the cutover again later."
	case "rollback":
		d.Label, d.Class, d.Says = "Roll back", "back", "Returns "+numbers+" to "+sides[0].Name+" on every edge within seconds."
		if c.Return != nil {
			d.Says += " The rollback window ends at " + clk.at(*c.Return) + "."
		}
	}
	return d, d.Label != ""
}

// wayBack describes whether a rollback would work now.
func wayBack(n *night, old side) string {
	text := brief.Upper(old.Name) + " is responding."
	if why := brief.DarkOf(n.Edges, old.Word); why != "" {
		text = brief.Upper(old.Name) + " is down: " + why + "."
	}
	for _, a := range n.Cutover.Approvals {
		if a.Action == "rollback" && a.Void == "" {
			return text + " A rollback has been approved by " + a.By + "."
		}
	}
	if allows(&n.Cutover, "approve_rollback") {
		return text + " A rollback must be approved first."
	}
	return text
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
				r.State, r.Class = r.State+", "+s.Side+" down", "bad"
			}
		}
		switch {
		case c.Revision == nil:
			r.Plan = "Not armed"
		case e.Committed >= c.Revision.Number:
			r.Plan = "On disk"
		default:
			r.Plan = "Not yet"
		}
		rows = append(rows, r)
	}
	return rows
}

func milliseconds(s float64) string { return fmt.Sprintf("%.1f ms", 1000*s) }

func perSecond(f float64) string { return fmt.Sprintf("%.1f", f) }
