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
	Warnings    []findingRow
	Accepts     []string // the names of the warnings to accept
	Exceptions  []string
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
	"rehearse": {"Rehearse", "A rehearsal checks each number's routing before and after the flip on every edge and places test calls. It changes nothing and takes up to 20 seconds.",
		"Rehearse", "main"},
	"acknowledge": {"Accept warnings", "Your name and reason are recorded in the journal.", "Accept warnings", "main"},
	"approve":     {"Approve", "Your approval applies to exactly this plan. Editing the plan voids the approval.", "Approve", "main"},
	"arm":         {"Arm", "An armed cutover flips automatically, even if Redis is down. You can cancel it until it flips.", "Arm %s", "main"},
	"flip":        {"Flip now", "", "Flip %s now", "danger"},
	"move":        {"Move the flip", "", "Move the flip of %s", "main"},
	"cancel":      {"Cancel the flip", "Call routing does not change.", "Cancel the flip of %s", "danger"},
	"rollback":    {"Roll back", "Calls in progress are not affected.", "Roll back %s", "danger"},
}

// ask shows what an action would change.
func (c *Console) ask(v *visit) error {
	id, action := v.r.PathValue("cutover"), v.r.PathValue("action")
	words, ok := deedWords[action]
	if !ok {
		return missing("There is no such action.")
	}
	x, err := v.api.Cutover(v.ctx(), id)
	if err != nil {
		return err
	}
	o, err := v.api.Order(v.ctx(), x.Order)
	if err != nil {
		return err
	}
	p := &askPage{
		ID: id, Action: action, Who: cmp.Or(o.CustomerAssignment, x.Order), Title: words.title, Lead: words.lead, Class: words.class,
		Key: newKey(), Zone: v.clock.label(v.clock.now), Exceptions: exceptionTexts(&o, v.clock), Reason: action != "rehearse" && action != "approve",
	}
	if p.At, err = v.clock.forAPI(v.value("at")); err != nil {
		return err
	}
	numbers := brief.Counted(x.Count, "number")
	if p.Button = words.button; strings.Contains(p.Button, "%s") {
		p.Button = fmt.Sprintf(p.Button, numbers)
	}
	of := action
	if action == "approve" && v.value("action") == "rollback" {
		of, p.Title = "approve a rollback", "Approve rollback"
	}
	switch {
	case !offered(&x, of):
		p.instead(&x, &o, of, v.by, v.clock)
	case action == "acknowledge":
		lint, err := v.api.Lint(v.ctx(), id)
		if err != nil {
			return err
		}
		for _, f := range lint.Findings {
			if f.Severity == "warning" && f.Acknowledged == "" {
				p.Warnings, p.Accepts = append(p.Warnings, newFindingRow(&f, x.Order, v.clock)), append(p.Accepts, f.Name)
			}
		}
		if p.Warnings == nil {
			p.instead(&x, &o, action, v.by, v.clock)
		}
	case action == "rehearse":
		p.Rehearsal = rehearsalOf(v, id, &x)
	case action == "move" && p.At == "":
		p.AtFirst = suggested(&x, v.clock.zone)
	default:
		if err := c.proposed(v, p, of, &x, &o); err != nil {
			return err
		}
	}
	return c.render(v, 200, "ask.html", frame{Title: p.Title, Nav: "today", Page: p})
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
	p.propose(&proposal, x, o, v.clock)
	if action == "cancel" && armedWithApproval(x) {
		p.Lead += " Arming it again requires a new approval."
	}
	if p.Action != "approve" {
		if len(p.Hinders) > 0 && (action == "rollback" || action == "arm" && x.Rehearsed != nil) && !approved(x, action) {
			p.Ask = whoApproves(c.API.Approvers(), x.Author, v.by.Name)
		}
		return nil
	}
	// What keeps it from being armed now is, among others, this approval.
	if p.Hinders = nil; action == "arm" && x.Rehearsed == nil {
		p.Hinders = []string{"The current plan has not been rehearsed. Rehearse it first."}
	}
	lint, err := v.api.Lint(v.ctx(), p.ID)
	if err != nil {
		return err
	}
	for i := range lint.Findings {
		p.Warnings = append(p.Warnings, newFindingRow(&lint.Findings[i], "", v.clock))
	}
	if len(p.Warnings) > 0 {
		// On a telephone the button is in reach before the warnings are in sight.
		p.Facts = slices.Insert(p.Facts, 0, fact{"Warnings", brief.Thousands(len(p.Warnings)) + " (see below)", "warn"})
	}
	if action == "arm" {
		p.Rehearsal = rehearsalOf(v, p.ID, x)
	}
	for _, a := range x.Approvals {
		if a.Action == action && a.Void == "" {
			p.Facts = append(p.Facts, fact{"Approved", "By " + a.By, "good"})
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
		return "No one else has the approver role on this edge. Add an approver under admin.tokens."
	}
	return "Approvers: " + strings.Join(others, ", ") + "."
}

// suggested is where the form of a move begins: the time it has now.
func suggested(c *admin.Cutover, zone *time.Location) string {
	at := c.Open
	if flip := brief.FlipOf(c); !flip.IsZero() {
		at = flip
	}
	return at.In(zone).Format(inputTime)
}

// keptReady says how long the old side stays ready. That time counts from the flip, so it ends
// sooner than planned when somebody flips now.
func keptReady(c *admin.Cutover, action string, clk clock) string {
	if flip := brief.FlipOf(c); action == "flip" && !flip.IsZero() {
		return "For " + brief.SpanText(c.Return.Sub(flip)) + " after the flip"
	}
	return "Until " + clk.at(*c.Return)
}

// told begins what the API says of a change, and the facts and the lead of the page have said.
var told = []string{"order ", "it flips at 2", "the upcoming flip", "approving also arms it", "calls go back to ", "it has not flipped yet"}

// propose says what would change, in the order in which people ask.
func (p *askPage) propose(x *admin.Proposal, c *admin.Cutover, o *admin.Order, clk clock) {
	sides, now := brief.SidesOf(c, o), clk.now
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
		p.Facts = append(p.Facts, fact{"Stays with", from.Name, from.Word})
	default:
		p.Facts = append(p.Facts, fact{"From", from.Name, from.Word}, fact{"To", to.Name, to.Word})
	}
	switch n := len(x.Steps); {
	case ahead:
		p.Facts = append(p.Facts, fact{"When", "After the flip, when an operator rolls back", ""})
	case n > 0:
		at := x.Steps[n-1].At
		p.Facts = append(p.Facts, fact{"When", clk.both(at, c.Zone) + ", in " + brief.SpanText(at.Sub(now)), ""})
	case x.Earliest != "":
		p.Facts = append(p.Facts, fact{"When", "Immediately: " + x.Earliest, ""})
	}
	if c.Return != nil && (x.Action == "rollback" || x.Action == "arm" || x.Action == "flip") {
		p.Facts = append(p.Facts, fact{"Rollback window", keptReady(c, x.Action, clk), ""})
	}
	if brief.AwaitsApproval(c) && x.Action == "arm" {
		p.Facts = append(p.Facts, fact{"Requested by", c.Requested, ""})
		if p.Action == "approve" {
			p.Button = "Approve and arm"
		}
	}
	if c.Rehearsed != nil && x.Action == "arm" {
		rehearsed := fact{"Rehearsed", "Passed " + brief.SpanText(now.Sub(*c.Rehearsed)) + " ago", "good"}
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
			p.Says = append(p.Says, clk.sentence(text))
		}
	}
	p.Hinders, p.Approved, p.Since = clk.sentences(x.Hinders), x.Approved, clk.sentences(x.Since)
}
