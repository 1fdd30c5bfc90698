package console

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// askPage is the second look at a change, before it is made.
type askPage struct {
	ID, Action  string
	For         string // what an approval is for
	Who         string
	Title       string
	Lead        string
	Facts       []fact
	Numbers     []string
	More        int
	Says        []string
	Hinders     []string
	Ask         string // who can approve it
	Warnings    []admin.Finding
	Approved    string   // who approved it last, when it was another one
	Since       []string // what is different since then
	Rehearsal   *rehearsalCard
	Button      string
	Class       string
	Digest, Key string
	At          string // of a move
	AtFirst     string // the form of a move has no time yet
	Zone        string
	Reason      bool
	None        string // why there is nothing to do; the rest is empty then
	Acts        []deed // what there is instead
	Idle        string // where there is none of those
}

// fact is one line of what changes.
type fact struct{ Name, Text, Class string }

// deedWords are the words of each action.
var deedWords = map[string]struct{ title, lead, button, class string }{
	"rehearse":    {"Rehearse", "Every edge is asked where calls to all numbers would go around the flip, and places test calls. Nothing is changed. It takes up to 20 seconds.", "Rehearse", "main"},
	"acknowledge": {"Go on all the same", "You take these warnings upon yourself, with your name in the journal.", "I take them upon myself", "main"},
	"approve":     {"Approve", "You agree to exactly this. An edit of the plan voids it.", "Approve", "main"},
	"arm":         {"Arm", "From now on it happens by itself, even without Redis. Until the flip it can be cancelled.", "Arm %s", "main"},
	"flip":        {"Flip now", "", "Flip %s now", "danger"},
	"move":        {"Move to another time", "", "Move the flip of %s", "main"},
	"cancel":      {"Cancel", "The flip that lies ahead does not happen.", "Cancel the flip of %s", "danger"},
	"rollback":    {"Roll back", "Calls that are up stay where they are.", "Return %s", "danger"},
}

// ask shows what an action would change.
func (c *Console) ask(v *visit) error {
	id, action := v.r.PathValue("cutover"), v.r.PathValue("action")
	words, ok := deedWords[action]
	if !ok {
		return missing("there is no such action")
	}
	x, err := v.api.Cutover(v.ctx(), id)
	if err != nil {
		return err
	}
	o, err := v.api.Order(v.ctx(), x.Order)
	if err != nil {
		return err
	}
	query := v.r.URL.Query()
	p := &askPage{
		ID: id, Action: action, Who: cmp.Or(o.CustomerAssignment, x.Order), Title: words.title, Lead: words.lead, Class: words.class,
		Key: rand.Text(), Zone: x.Zone, At: strings.TrimSpace(query.Get("at")), Reason: action != "rehearse" && action != "approve",
	}
	numbers := brief.Counted(x.Count, "number")
	if p.Button = words.button; strings.Contains(p.Button, "%s") {
		p.Button = fmt.Sprintf(p.Button, numbers)
	}
	of := action
	if action == "approve" && query.Get("action") == "rollback" {
		of, p.Title = "approve a rollback", "Approve a rollback"
	}
	switch {
	case !offered(&x, of):
		p.instead(&x, &o, of, v.by, time.Now())
	case action == "acknowledge":
		lint, err := v.api.Lint(v.ctx(), id)
		if err != nil {
			return err
		}
		for _, f := range lint.Findings {
			if f.Severity == "warning" && f.Acknowledged == "" {
				p.Warnings = append(p.Warnings, f)
			}
		}
		if p.Warnings == nil {
			p.instead(&x, &o, action, v.by, time.Now())
		}
	case action == "rehearse":
		p.Rehearsal = rehearsalOf(v, id, &x)
	case action == "move" && p.At == "":
		p.AtFirst = suggested(&x)
	default:
		if err := c.proposed(v, p, of, &x, &o); err != nil {
			return err
		}
	}
	return c.render(v, 200, "ask.html", frame{Title: p.Title, Nav: "tonight", Page: p})
}

// proposed asks what exactly would change, and what is in its way.
func (c *Console) proposed(v *visit, p *askPage, action string, x *admin.Cutover, o *admin.Order) error {
	if p.Action == "approve" {
		p.For = map[string]string{"approve": "arm", "approve a rollback": "rollback"}[action]
		action = p.For
	}
	proposal, err := v.api.Proposal(v.ctx(), p.ID, action, p.At)
	if err != nil {
		return err
	}
	p.propose(&proposal, x, o, time.Now())
	if action == "cancel" && armedWithApproval(x) {
		p.Lead += " Arming it again needs a new approval."
	}
	if p.Action != "approve" {
		if len(p.Hinders) > 0 && (action == "rollback" || action == "arm" && x.Rehearsed != nil) && !approved(x, action) {
			p.Ask = whoApproves(c.API.Approvers(), x.Author, v.by.Name)
		}
		return nil
	}
	// What keeps it from being armed now is, among others, this approval.
	if p.Hinders = nil; action == "arm" && x.Rehearsed == nil {
		p.Hinders = []string{"it has not been rehearsed as it is now; rehearse it first"}
	}
	lint, err := v.api.Lint(v.ctx(), p.ID)
	if err != nil {
		return err
	}
	if p.Warnings = lint.Findings; len(p.Warnings) > 0 {
		// On a telephone the button is in reach before the warnings are in sight.
		p.Facts = slices.Insert(p.Facts, 0, fact{"Warnings", brief.Thousands(len(p.Warnings)) + ", see below", "warn"})
	}
	if action == "arm" {
		p.Rehearsal = rehearsalOf(v, p.ID, x)
	}
	for _, a := range x.Approvals {
		if a.Action == action && a.Void == "" {
			p.Facts = append(p.Facts, fact{"Approved", "by " + a.By + " already", "good"})
		}
	}
	return nil
}

// approved says that an approval for an action is in force.
func approved(c *admin.Cutover, action string) bool {
	return slices.ContainsFunc(c.Approvals, func(a admin.Approval) bool { return a.Action == action && a.Void == "" })
}

// whoApproves names those who may: neither the author of the plan nor the one who asks.
func whoApproves(approvers []string, author, by string) string {
	others := slices.DeleteFunc(slices.Clone(approvers), func(name string) bool { return name == author || name == by })
	if len(others) == 0 {
		return "Nobody else has the role approver on this edge: see admin.tokens in its configuration."
	}
	return "Who can approve it: " + strings.Join(others, ", ") + "."
}

// suggested is where the form of a move begins: the time it has now.
func suggested(c *admin.Cutover) string {
	at := c.Open
	if flip := brief.FlipOf(c); !flip.IsZero() {
		at = flip
	}
	return at.In(brief.ZoneOf(c.Zone)).Format("2006-01-02T15:04")
}

// keptReady says how long the old side stays ready. That time counts from the flip, so it ends
// sooner than planned when somebody flips now.
func keptReady(c *admin.Cutover, action string, now time.Time) string {
	if flip := brief.FlipOf(c); action == "flip" && !flip.IsZero() {
		return "kept ready for " + brief.SpanText(c.Return.Sub(flip)) + " after the flip"
	}
	return "kept ready until " + brief.Both(*c.Return, now, brief.ZoneOf(c.Zone))
}

// told begins what the API says of a change, and the facts and the lead of the page have said.
var told = []string{"order ", "it flips at 2", "the flip that lies ahead", "calls go back to ", "it has not flipped yet"}

// propose says what would change, in the order in which people ask.
func (p *askPage) propose(x *admin.Proposal, c *admin.Cutover, o *admin.Order, now time.Time) {
	sides, zone := brief.SidesOf(c, o), brief.ZoneOf(c.Zone)
	name := map[string]side{sides[0].Word: sides[0], sides[1].Word: sides[1]}
	from, to := name[x.From], name[x.To]
	p.Digest = x.Digest
	if o.CustomerAssignment != "" {
		p.Facts = append(p.Facts, fact{"Customer", o.CustomerAssignment, ""})
	}
	p.Facts = append(p.Facts, fact{"Numbers", brief.Thousands(x.Count), ""})
	ahead := x.Action == "rollback" && c.Holder == to.Word // of a flip that is yet to come
	switch {
	case ahead:
		p.Facts = append(p.Facts, fact{"Back to", to.Name, to.Word})
	case from == to:
		p.Facts = append(p.Facts, fact{"Stay with", from.Name, from.Word})
	default:
		p.Facts = append(p.Facts, fact{"From", from.Name, from.Word}, fact{"To", to.Name, to.Word})
	}
	switch n := len(x.Steps); {
	case ahead:
		p.Facts = append(p.Facts, fact{"When", "after the flip, once somebody rolls it back", ""})
	case n > 0:
		at := x.Steps[n-1].At
		p.Facts = append(p.Facts, fact{"When", brief.Both(at, now, zone), ""}, fact{"That is", "in " + brief.SpanText(at.Sub(now)), ""})
	case x.Earliest != "":
		p.Facts = append(p.Facts, fact{"When", "at once: " + x.Earliest, ""})
	}
	if c.Return != nil && (x.Action == "rollback" || x.Action == "arm" || x.Action == "flip") {
		p.Facts = append(p.Facts, fact{"Way back", keptReady(c, x.Action, now), ""})
	}
	if brief.AwaitsApproval(c) && x.Action == "arm" {
		p.Facts = append(p.Facts, fact{"Requested by", c.Requested + "; the approval also arms it", "warn"})
	}
	if c.Rehearsed != nil && x.Action == "arm" {
		rehearsed := fact{"Rehearsed", "passed " + brief.SpanText(now.Sub(*c.Rehearsed)) + " ago", "good"}
		if c.Untested != "" {
			rehearsed.Text, rehearsed.Class = rehearsed.Text+", but "+c.Untested, "warn"
		}
		p.Facts = append(p.Facts, rehearsed)
	}
	for _, n := range x.Numbers {
		p.Numbers = append(p.Numbers, brief.Phone(n))
	}
	p.More = x.Count - len(x.Numbers)
	for _, text := range x.Says {
		if !slices.ContainsFunc(told, func(said string) bool { return strings.HasPrefix(text, said) }) {
			p.Says = append(p.Says, brief.Upper(text)+".")
		}
	}
	p.Hinders, p.Approved, p.Since = x.Hinders, x.Approved, x.Since
}
