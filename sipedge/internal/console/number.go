package console

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// numberPage is one public number.
type numberPage struct {
	Number     string
	Phone      string
	Path       string
	Customer   string
	Exceptions [][]bit
	Sentence   []bit
	Turns      []string
	Sides      []detailRow // the destination of each side
	Facts      []fact
	Behind     bool // the record still names the side from before a cutover
	Steps      []admin.ExplainStep
	Another    string // what would change the answer
	At         field  // the time to ask about
	Switch     *form
	Past       []pastRow
	Changes    []pastRow // of the record, newest first
	Calls      []callRow
	Orders     []workRow
	Override   string // the one in force
	MayMove    bool
}

var overrideNames = map[string]string{"force_legacy": "Forced to legacy", "force_speakops": "Forced to SpeakOps", "block": "Blocked"}

func (c *Console) number(v *visit) error { return c.showNumber(v, nil) }

// showNumber renders the page of a number. switchErr is why a switch was rejected, or nil.
func (c *Console) showNumber(v *visit, switchErr error) (err error) {
	number, clk, status := v.r.PathValue("number"), v.clock, http.StatusOK
	question := admin.Question{Number: number}
	p := &numberPage{Number: number, Phone: brief.Phone(number), Path: numberPath(number), MayMove: v.may(admin.Operator),
		At: field{Name: "at", Label: "Date and time (" + clk.label(clk.now) + ")", Type: "datetime-local", Value: cmp.Or(v.value("at"), clk.now.In(clk.zone).Format(inputTime)), Required: true}}
	if v.value("at") != "" {
		if question.At, err = clk.parse(v.value("at")); err != nil {
			return err
		}
	}
	x, err := v.api.Explain(v.ctx(), question)
	if err != nil {
		return err
	}
	record, err := v.api.Number(v.ctx(), number, false)
	if problem, ok := errors.AsType[*admin.Problem](err); err != nil && (!ok || problem.Status != http.StatusNotFound) {
		return err
	}
	p.explain(&x, &record, question.At, clk)
	if p.MayMove && record.PublicNumber != "" {
		p.Switch = switchForm(p.Path, record.RoutingAuthority, clk)
	}
	if switchErr != nil {
		messages, code := inputErrors(switchErr, clk)
		if messages == nil || p.Switch == nil {
			return switchErr
		}
		p.Switch.Errors, status = messages, code
		refill(v, p.Switch.Fields)
	}
	p.addHistory(v)
	if l := c.lists.get(v.ctx(), url.Values{"number": {number}}.Encode()); l != nil {
		for i := range l.Calls[:min(10, len(l.Calls))] {
			p.Calls = append(p.Calls, callRowOf(&l.Calls[i], clk))
		}
	}
	return c.render(v, status, "number.html", frame{Title: p.Phone, Nav: "numbers", Page: p})
}

// addHistory adds the orders of the number and the changes to its record. It ignores errors, so
// that the page works without Redis.
func (p *numberPage) addHistory(v *visit) {
	history, _ := v.api.NumberHistory(v.ctx(), p.Number)
	for i := range history.Orders {
		o := &history.Orders[i]
		item := newWorkItem(o, nil, nil, v.by, v.clock.now)
		row := item.row(v.clock)
		if row.Detail = summaryOf(o); o.Kind == "switch" {
			row.Href, row.Status = cutoverPath(o.Order), bit{}
		}
		p.Orders = append(p.Orders, row)
		for _, text := range exceptionTexts(o, v.clock) {
			p.Exceptions = append(p.Exceptions, []bit{brief.Strong("name", "%s ", text), {Text: "Open the order", Href: row.Href}})
		}
	}
	p.Past = timeline(history.Entries, v.clock)
	p.Past = p.Past[:min(len(p.Past), maxRows)]
	changes, _ := v.api.NumberChanges(v.ctx(), p.Number)
	for _, change := range slices.Backward(changes) {
		row := pastRow{At: v.clock.at(change.At), Who: change.Who, Text: v.clock.localize(change.Text)}
		if change.Via != "" {
			row.Text = "(" + change.Via + ") " + row.Text
		}
		p.Changes = append(p.Changes, row)
	}
}

// explain describes where calls go at a time, or now if it is zero, and why.
func (p *numberPage) explain(x *admin.Explanation, r *admin.NumberRecord, at time.Time, clk clock) {
	p.Customer = r.CustomerAssignment
	name, because := namesOf(r), brief.Because(x.Because)
	subject := "Calls "
	if !at.IsZero() {
		subject = "At " + clk.at(at) + ", calls "
	}
	if at.After(clk.now) {
		because = "by then, " + because
	}
	switch x.Kind {
	case "route":
		p.Sentence = []bit{brief.Say("%sgo to ", subject), brief.Strong(x.Authority, "%s", name[x.Authority]), brief.Say(": %s.", because)}
	case "hold":
		p.Sentence = []bit{brief.Say("%sare briefly delayed: %s.", subject, because)}
	default:
		p.Sentence = []bit{brief.Strong("bad", "%sare rejected", subject), brief.Say(": %s.", because)}
	}
	for _, t := range x.Turnings {
		p.Turns = append(p.Turns, "From "+clk.at(t.At)+", calls "+turned(&t, name))
	}
	p.Behind = x.Kind == "route" && at.IsZero() && r.Override == "" && r.RoutingAuthority != "" && r.RoutingAuthority != x.Authority
	p.Another = clk.localize(x.Otherwise)
	for _, s := range x.Steps {
		p.Steps = append(p.Steps, admin.ExplainStep{Rule: s.Rule, Says: clk.localize(s.Says)})
	}
	if override := newNumberRow(r, x, clk).Override; override != "" {
		p.Override = override + " by " + r.OverrideAuthor + ": " + r.OverrideReason
	}
	if r.PublicNumber == "" {
		return
	}
	for _, s := range [][4]string{{"legacy", "Legacy", r.LegacyDestination, r.LegacyRoute}, {"speakops", "SpeakOps", r.SpeakOpsDestination, r.SpeakOpsRoute}} {
		row := detailRow{Name: s[1], Value: []bit{{Text: cmp.Or(brief.Phone(s[2]), "The number itself")}}, Note: "Route " + s[3]}
		if s[3] == "" {
			row.Note = "Default route"
		}
		if x.Kind == "route" && x.Authority == s[0] && at.IsZero() {
			row.Value = append(row.Value, brief.Say(" "), brief.Strong("tag good", "Active"))
		}
		p.Sides = append(p.Sides, row)
	}
	for _, f := range []fact{
		{"Routing authority", r.RoutingAuthority, r.RoutingAuthority}, {"Porting state", r.PortingState, ""}, {"Number type", r.NumberType, ""},
		{"Serving provider", r.CurrentServingProvider, ""}, {"Losing provider", r.LosingProvider, ""}, {"Underlying carrier", r.UnderlyingCarrier, ""},
		{"Original assignee", r.OriginalAssignee, ""}, {"LRN", r.LRN, ""},
	} {
		if f.Text != "" {
			p.Facts = append(p.Facts, f)
		}
	}
}

// namesOf returns the display names of a number's two sides.
func namesOf(r *admin.NumberRecord) map[string]string {
	legacy := cmp.Or(r.LosingProvider, r.CurrentServingProvider)
	if legacy == "" || providerName(legacy) == "SpeakOps" {
		legacy = "the legacy side"
	}
	return map[string]string{"legacy": legacy, "speakops": "SpeakOps"}
}

// turned completes "From TIME, calls ...".
func turned(t *admin.ExplainTurns, name map[string]string) string {
	because := "by then, " + brief.Because(t.Because)
	if routing.Because(t.Because) == routing.Cut {
		because = "the cutover flips at that time"
	}
	switch t.Kind {
	case "route":
		return "go to " + name[t.Authority] + ": " + because + "."
	case "hold":
		return "are briefly delayed: " + because + "."
	}
	return "are rejected: " + because + "."
}

// switchForm returns the form that moves a number to the side that its record does not name.
func switchForm(path, authority string, clk clock) *form {
	to, name := "speakops", "SpeakOps"
	if authority == to {
		to, name = "legacy", "legacy"
	}
	return &form{Action: path + "/switch?to=" + to, Title: "Switch to " + name, Button: "Review switch", Class: "main", Key: newKey(),
		Help: "Switching reroutes this number's calls without a port order. The change is approved, armed and rolled back like any other cutover.",
		Fields: []field{
			{Name: "when", Label: "Switch at (" + clk.label(clk.now) + ")", Type: "datetime-local", Hint: "Leave this empty to switch as soon as the change is approved."},
			required("reason", "Reason", ""),
		}}
}

// switchNumber plans a switch and continues with the request for its approval.
func (c *Console) switchNumber(v *visit) error {
	number := v.r.PathValue("number")
	in := admin.Switch{Numbers: []string{number}, To: v.value("to"), Reason: v.value("reason")}
	if when := v.value("when"); when != "" {
		in.At = when + " " + v.clock.zone.String()
	}
	planned, err := v.api.PlanSwitch(v.once(), in)
	if err != nil {
		return c.showNumber(v, err)
	}
	id := planned.Cutover.Cutover
	c.redirect(v, batchPath("request")+"?"+url.Values{"cutover": {id}, "back": {cutoverPath(id)}}.Encode())
	return nil
}

// override moves or blocks the calls of a number for an hour, or ends that.
func (c *Console) override(v *visit) error {
	number, to := v.r.PathValue("number"), v.value("to")
	fields := map[string]string{"override": "", "override_from": "", "override_until": "", "override_reason": "", "override_author": ""}
	message := "Override ended."
	if to != "" {
		// The store chooses the beginning: it refuses one that is sooner than every edge can know it.
		fields = map[string]string{"override": to, "override_from": "", "override_until": v.clock.now.UTC().Add(time.Hour).Format(time.RFC3339), "override_reason": v.value("reason")}
		message = overrideNames[to] + " for one hour. This takes effect on every edge within seconds."
	}
	if _, err := v.api.SetNumber(v.ctx(), number, admin.NumberChange{Fields: fields}, 0); err != nil {
		return err
	}
	return c.done(v, message, numberPath(number))
}
