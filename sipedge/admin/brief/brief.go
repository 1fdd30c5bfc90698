// Package brief answers: what do people need to know first of a cutover?
//
// It makes sentences and counts of what the admin API says. The console and the board of
// `cutoverctl status --watch` show the same ones.
package brief

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// Known is what the admin API says of one cutover.
type Known struct {
	Cutover  admin.Cutover
	Order    admin.Order
	Lint     admin.Lint // only read before its flip
	Edges    []admin.FleetEdge
	Calls    admin.CutoverCalls
	Networks []admin.Network // only read after its flip
	Skew     time.Duration   // store time ahead of this machine's

	slow, linted time.Time // when what seldom changes was read, and the lint
}

// Brief is what is said of it first.
type Brief struct {
	Sides    [2]Side // the one that holds the numbers before the flip, and the one after
	Flip     time.Time
	Zone     *time.Location
	Alarms   [][]Bit // what somebody must look at now, the worst first
	Calls    []SideRow
	Todo     []Todo
	Sentence []Bit
	Accepted [][]Bit  // accepted warnings and later findings, while the cutover is armed
	Caveats  []string // see Caveats
	Late     string   // which networks still send calls by way of the old provider
	Watched  []Bit    // health of the new side since the flip; nil if it is not watched
}

// Of makes the brief of a cutover.
func Of(k *Known) Brief {
	c := &k.Cutover
	b := Brief{Sides: SidesOf(c, &k.Order), Flip: FlipOf(c), Zone: ZoneOf(c.Zone)}
	b.Calls = compare(&k.Calls, c, b.Sides, b.Flip)
	b.Alarms = alarms(k, b.Sides, b.Flip)
	b.Todo = todos(k)
	b.Sentence = sentence(k, &b)
	b.Watched = watched(c, DarkOf(k.Edges, b.Sides[1].Word) != "")
	b.Accepted, b.Caveats = accepted(k), Caveats(c)
	b.Late = late(k.Networks, LateFrom(c), b.Sides[0])
	return b
}

// OnSchedule says that a flip lies ahead or has happened.
func OnSchedule(phase string) bool {
	return slices.Contains([]string{"arming", "armed", "cancelling", "flipped", "settled"}, phase)
}

// Side is one of the two places that calls go to.
type Side struct{ Word, Name string }

// SidesOf are the side that holds the numbers before the flip, and the one behind it.
func SidesOf(c *admin.Cutover, o *admin.Order) [2]Side {
	other := o.LosingProvider
	if o.Kind == "port_out" {
		other = o.GainingProvider
	}
	if IsSwitch(c) {
		other = "the legacy side"
	}
	legacy, ours := Side{"legacy", cmp.Or(other, "the losing provider")}, Side{"speakops", "SpeakOps"}
	if origin(c) == legacy.Word {
		return [2]Side{legacy, ours}
	}
	return [2]Side{ours, legacy}
}

// alarms are what somebody must look at now, the worst first.
func alarms(k *Known, sides [2]Side, flip time.Time) (all [][]Bit) {
	holder := sides[0]
	if flipped := k.Cutover.Holder == sides[1].Word; flipped {
		holder = sides[1]
	}
	for _, s := range []Side{sides[1], sides[0]} {
		why := DarkOf(k.Edges, s.Word)
		if why == "" {
			continue
		}
		text := " No calls are getting through."
		switch {
		case s != holder && s == sides[1]:
			text = " Calls will fail if the cutover flips now."
		case s != holder:
			text = " Do not roll back until that side recovers."
		}
		all = append(all, []Bit{Strong("name", "%s is down:", s.Name), Say(" %s.%s", why, text)})
	}
	if late := lateCalls(&k.Calls, sides[0], flip); late > 0 && k.Cutover.Phase == "flipped" && !RollingBack(&k.Cutover) {
		all = append(all, []Bit{Say("%s went to %s after the flip.", Counted(late, "call"), sides[0].Name)})
	}
	return all
}

// watched is what was found of the new side since the flip, and whether the numbers go back
// by themselves. While that side is dark, the alarm that says so is the only finding.
func watched(c *admin.Cutover, dark bool) (all []Bit) {
	w := c.Watch
	if w == nil {
		return nil
	}
	if !dark {
		all = found(c)
	}
	switch {
	case w.Because != "":
		all = append(all, Say(" Automatic rollback did not run: %s.", strings.TrimSuffix(w.Because, ".")))
	case w.Rollback == "acts":
		all = append(all, Strong("warn", " Automatic rollback is in progress."))
	case w.Rollback == "acted":
		all = append(all, Say(" The numbers were rolled back automatically."))
	}
	return all
}

// Verdict is what the watch has found of the new side, without its figures. Its class is good,
// soft, warn or bad. It is zero unless the cutover is flipped and was judged.
func Verdict(c *admin.Cutover) Bit {
	if c.Phase != "flipped" || c.Watch == nil {
		return Bit{}
	}
	return found(c)[0]
}

// found is the verdict on the new side. Its count of customers' calls since the flip is left
// out: it ends with the watch, and the sentence of the brief has the one of now.
func found(c *admin.Cutover) []Bit {
	w := c.Watch
	means, figures, _ := strings.Cut(strings.TrimSuffix(w.Says, "."), ": ")
	all := []Bit{WatchBit(c, means)}
	_, before, counted := strings.Cut(figures, "since the flip")
	before = strings.TrimSuffix(strings.TrimPrefix(before, ", "), " before it")
	switch {
	case counted && before != "":
		return append(all, Say(". Before the flip, %s calls had problems.", before))
	case figures != "" && !counted:
		all = append(all, Say(": %s", figures))
	}
	return append(all, Say("."))
}

// accepted names the warnings with which a cutover was armed, with who accepted them, and what
// nobody has: that was found since.
func accepted(k *Known) (all [][]Bit) {
	if k.Cutover.Phase != "arming" && k.Cutover.Phase != "armed" {
		return nil
	}
	for _, f := range k.Lint.Findings {
		text := FindingText(&f)
		if f.Acknowledged != "" {
			all = append(all, []Bit{Strong("", "%s", f.Acknowledged), Say(" accepted this warning: %s.", text)})
		} else {
			all = append(all, []Bit{Strong("warn", "New since arming:"), Say(" %s. %s.", text, Upper(strings.TrimSuffix(f.Do, ".")))})
		}
	}
	return all
}

// LateFrom is from when on a network is late that calls by way of the old provider: from the
// flip. It is zero while all of them do, before it and after a rollback.
func LateFrom(c *admin.Cutover) time.Time {
	if c.Phase != "flipped" && c.Phase != "settled" || settledBack(c) || IsSwitch(c) {
		return time.Time{}
	}
	if flip := FlipOf(c); !flip.IsZero() {
		return flip
	}
	return c.Open
}

// CallsLate says that a network does not know of a port that LateFrom dates.
func CallsLate(n *admin.Network, from time.Time) bool {
	return (n.Way == "old_provider" || n.Way == "forwarded") && !from.IsZero() && n.Last.After(from)
}

// maxLate is how many networks are named.
const maxLate = 5

// late names the networks that have not taken over yet that the numbers were ported.
func late(networks []admin.Network, from time.Time, old Side) string {
	var names []string
	for i := range networks {
		n := &networks[i]
		if name := cmp.Or(n.Network, "an unknown network on "+n.Trunk); CallsLate(n, from) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	text := Counted(len(names), "network") + " still " + map[bool]string{true: "sends", false: "send"}[len(names) == 1] + " calls through " + old.Name + ": " + strings.Join(names[:min(len(names), maxLate)], ", ")
	if more := len(names) - maxLate; more > 0 {
		text += " and " + Thousands(more) + " more"
	}
	return text + "."
}

// DarkOf says why no call gets through to a side, and at which edges.
func DarkOf(edges []admin.FleetEdge, word string) string {
	var at []string
	why := ""
	for _, e := range edges {
		for _, s := range e.Calls {
			if s.Side == word && s.Dark != "" && !e.Off {
				why = s.Dark
				at = append(at, NameOf(e.Edge))
			}
		}
	}
	switch {
	case why == "":
		return ""
	case len(at) == len(edges):
		return why + " (seen on every edge)"
	}
	return why + " (seen on " + strings.Join(at, " and ") + ")"
}

// NameOf is the name of an edge without the nonce of its data folder.
func NameOf(edge string) string { name, _, _ := strings.Cut(edge, "~"); return name }

// lateCalls were decided for the old side after the flip; exceptions are not among them.
func lateCalls(calls *admin.CutoverCalls, old Side, flip time.Time) (late int) {
	for _, s := range calls.Seconds {
		if s.Side == old.Word && s.At.After(flip) {
			late += s.Calls - s.Rescued
		}
	}
	return late
}

// Todo is one thing that a flip needs.
type Todo struct {
	Done bool
	Text string
	Do   string
	Warn bool // somebody may take it upon themselves
}

// todos is what a flip needs, in the order in which it is done.
func todos(k *Known) []Todo {
	c := &k.Cutover
	if OnSchedule(c.Phase) {
		return nil
	}
	var all []Todo
	for _, f := range k.Lint.Findings {
		if f.Acknowledged == "" {
			all = append(all, Todo{Text: FindingText(&f), Do: f.Do, Warn: f.Severity == "warning"})
		}
	}
	if len(all) == 0 {
		all = append(all, Todo{Done: true, Text: "No open errors or warnings"})
	}
	rehearsed := Todo{Text: "Rehearsed on every edge", Done: c.Rehearsed != nil}
	if c.Untested != "" {
		rehearsed.Text += ", but " + c.Untested
	}
	approved, armed := Todo{Text: "Approved by a second person"}, Todo{Text: "Armed"}
	for _, a := range c.Approvals {
		if a.Action == "arm" && a.Void == "" {
			approved = Todo{Done: true, Text: "Approved by " + a.By}
		}
	}
	if AwaitsApproval(c) {
		approved.Do, armed.Do = "Requested by "+c.Requested+".", "Approval also arms the cutover."
	}
	all = append(all, rehearsed, approved, armed)
	if len(c.Next) > 0 && strings.HasPrefix(c.Next[0].Command, "cutoverctl arm ") { // this site needs neither
		all = slices.DeleteFunc(all, func(t Todo) bool { return !t.Done && (t == rehearsed || t == approved) })
	}
	return all
}

// sentence answers first what people open the page for.
func sentence(k *Known, b *Brief) []Bit {
	c, sides := &k.Cutover, b.Sides
	numbers, numbersAre := Counted(c.Count, "number"), Are(c.Count, "number")
	edges := Ready(k.Edges)
	if AwaitsApproval(c) && k.Lint.Blocking == 0 {
		return awaitingApproval(c, sides)
	}
	switch c.Phase {
	case "armed":
		if h := c.Held; h != nil {
			return []Bit{Strong("warn", "Held by %s.", strings.TrimSuffix(h.By+": "+strings.TrimSuffix(h.Reason, "."), ": ")), Say(" %s on ", numbersAre),
				Strong(sides[0].Word, "%s", sides[0].Name), Say(" until you resume the cutover: cutoverctl resume %s", c.Cutover)}
		}
		s := []Bit{readiness(k, b)}
		when := " when an operator flips the cutover"
		switch {
		case !b.Flip.IsZero():
			when = " at the scheduled time"
		case c.Mode == "on_evidence":
			when = " once the port is detected"
		}
		s = append(s, Say(" %s will move to ", numbers), Strong(sides[1].Word, "%s", sides[1].Name), Say("%s, on %s.", when, Counted(len(Live(k.Edges)), "edge")))
		if missing := len(Live(k.Edges)) - edges; missing > 0 {
			s = append(s, Strong("bad", " %s not ready.", Are(missing, "edge")))
		}
		return s
	case "flipped":
		if RollingBack(c) {
			return []Bit{Strong("warn", "Rolling back."), Say(" %s will return to ", numbers), Strong(sides[0].Word, "%s", sides[0].Name), Say(" at %s.", ClockText(RollbackOf(c), b.Zone))}
		}
		since, old := sinceOn(b.Calls, sides[1]), sinceOn(b.Calls, sides[0])
		s := append([]Bit{Strong("", "%s", Counted(since.Calls, "call")), Say(" since the flip: ")}, outcomesOf(&since)...)
		switch {
		case since.Calls == 0 && old.Calls == 0:
			return []Bit{Say("%s on ", numbersAre), Strong(sides[1].Word, "%s", sides[1].Name), Say(". No calls since the flip.")}
		case old.Rescued > 0:
			s = append(s, Strong("warn", " %s handled %s that failed on %s.", Upper(sides[0].Name), Counted(old.Rescued, "call"), sides[1].Name))
		case old.Calls == 0 && k.Calls.Alone == "":
			s = append(s, Say(" No calls went to %s.", sides[0].Name))
		}
		return s
	case "arming", "cancelling":
		s := []Bit{Say("The edges are confirming the change.")}
		if c.Phase == "cancelling" {
			s = append(s, Strong("warn", " The cutover can still flip until they confirm the cancellation."))
		}
		if c.Pending != nil && len(c.Pending.Waiting) > 0 {
			var names []string
			for _, e := range c.Pending.Waiting {
				names = append(names, NameOf(e))
			}
			s = append(s, Say(" Waiting for "), Strong("", "%s", strings.Join(names, ", ")), Say("."))
		}
		return s
	case "rolled_back":
		return []Bit{Say("%s back on ", numbersAre), Strong(sides[0].Word, "%s", sides[0].Name), Say(". To retry, arm the cutover again.")}
	case "cancelled":
		return []Bit{Say("%s on ", numbersAre), Strong(sides[0].Word, "%s", sides[0].Name), Say(". The cutover was canceled.")}
	case "settled":
		if settledBack(c) {
			return []Bit{Say("%s on ", numbersAre), Strong(sides[0].Word, "%s", sides[0].Name), Say(". This cutover is closed.")}
		}
		return []Bit{Say("%s now on ", numbersAre), Strong(sides[1].Word, "%s", sides[1].Name), Say(". The cutover is complete.")}
	}
	s := []Bit{Strong("warn", "Not armed yet.")}
	for _, t := range b.Todo {
		if !t.Done {
			return append(s, Say(" %s.", strings.TrimSuffix(missingText(t.Text), ".")))
		}
	}
	return s
}

// missingText turns what is done into what is to be done.
func missingText(done string) string {
	return cmp.Or(map[string]string{
		"Rehearsed on every edge": "Next, rehearse the cutover", "Approved by a second person": "Next, get approval from a second person", "Armed": "Next, arm the cutover",
	}[done], "Resolve this first: "+done)
}

// Are is "1 edge is", or "3 edges are".
func Are(n int, of string) string {
	if n == 1 {
		return "1 " + of + " is"
	}
	return Counted(n, of) + " are"
}

// Live are the edges that were not declared off.
func Live(edges []admin.FleetEdge) []admin.FleetEdge {
	return slices.DeleteFunc(slices.Clone(edges), func(e admin.FleetEdge) bool { return e.Off || !e.Member })
}

// Ready counts the live edges that are ready.
func Ready(edges []admin.FleetEdge) (n int) {
	for _, e := range Live(edges) {
		if e.Ready {
			n++
		}
	}
	return n
}
