package console

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// numberPage is one public number.
type numberPage struct {
	Number   string
	Phone    string
	Path     string
	Customer string
	Sentence []bit
	Turns    []string
	Facts    []fact
	Behind   bool // the record still names the side from before a cutover
	Steps    []admin.ExplainStep
	Another  string // what would change the answer
	At       string // the instant that was asked about, else now, by the clock of Zone
	Zone     string
	Past     []pastRow
	Changes  []pastRow // of the record, newest first
	Calls    []callRow
	Orders   []orderRow
	Override string // the one in force
	MayMove  bool
}

func (c *Console) number(v *visit) error {
	number := v.r.PathValue("number")
	question := admin.Question{Number: number}
	p := &numberPage{Number: number, Phone: brief.Phone(number), Path: Prefix + "numbers/" + url.PathEscape(number), At: v.r.URL.Query().Get("at"), MayMove: v.may(admin.Operator)}
	now, zone := time.Now(), time.UTC
	history, past := v.api.NumberHistory(v.ctx(), number)
	if past == nil && len(history.Orders) > 0 {
		zone = brief.ZoneOf(history.Orders[len(history.Orders)-1].Zone)
	}
	if p.Zone = brief.PlaceOf(zone); p.At != "" {
		at, err := instantIn(p.At, zone)
		if err != nil {
			return err
		}
		question.At = at
	}
	x, err := v.api.Explain(v.ctx(), question)
	if err != nil {
		return err
	}
	record, err := v.api.Number(v.ctx(), number, false)
	var none *admin.Problem
	if known := errors.As(err, &none) && none.Status == http.StatusNotFound; err != nil && !known {
		return err
	}
	p.explain(&x, &record, question.At, now, zone)
	if p.At == "" {
		p.At = now.In(zone).Format("2006-01-02T15:04")
	}
	for i := range history.Orders {
		p.Orders = append(p.Orders, orderRowOf(&history.Orders[i], now))
	}
	for i := len(history.Entries) - 1; i >= 0 && len(p.Past) < maxRows; i-- {
		if r, ok := pastRowOf(&history.Entries[i], now, zone); ok {
			p.Past = append(p.Past, r)
		}
	}
	changes, _ := v.api.NumberChanges(v.ctx(), number) // the page works without Redis
	for _, change := range slices.Backward(changes) {
		row := pastRow{At: brief.Dayed(change.At.Truncate(time.Second), now, zone), Who: change.Who, Text: change.Text}
		if change.Via != "" {
			row.Text = "(" + change.Via + ") " + row.Text
		}
		p.Changes = append(p.Changes, row)
	}
	if l := c.lists.get(v.ctx(), url.Values{"number": {number}}.Encode()); l != nil {
		for i := range l.Calls[:min(20, len(l.Calls))] {
			p.Calls = append(p.Calls, callRowOf(&l.Calls[i], now))
		}
	}
	return c.render(v, http.StatusOK, "number.html", frame{Title: p.Phone, Nav: "numbers", Page: p})
}

// explain says where calls go, and why.
func (p *numberPage) explain(x *admin.Explanation, r *admin.NumberRecord, at, now time.Time, zone *time.Location) {
	p.Customer = r.CustomerAssignment
	name := namesOf(r)
	when, because := "Calls go to ", brief.Because(x.Because)
	if !at.IsZero() {
		when = "At " + brief.Both(at, now, zone) + " a call would go to "
	}
	if at.After(now) {
		because = "by then " + because
	}
	switch x.Kind {
	case "route":
		p.Sentence = []bit{brief.Say("%s", when), brief.Strong(x.Authority, "%s", name[x.Authority]), brief.Say(": %s.", because)}
	case "hold":
		p.Sentence = []bit{brief.Say("Calls wait for a moment: %s.", because)}
	default:
		p.Sentence = []bit{brief.Strong("bad", "Calls are refused"), brief.Say(": %s.", because)}
	}
	for _, t := range x.Turnings {
		p.Turns = append(p.Turns, "From "+brief.Both(t.At, now, zone)+" on "+turned(&t, name))
	}
	p.Behind = x.Kind == "route" && at.IsZero() && r.Override == "" && r.RoutingAuthority != "" && r.RoutingAuthority != x.Authority
	p.Steps, p.Another = x.Steps, x.Otherwise
	if r.Override != "" && r.OverrideUntil != nil && now.Before(*r.OverrideUntil) {
		p.Override = brief.Plain(r.Override) + " until " + brief.Both(*r.OverrideUntil, now, zone) + ", by " + r.OverrideAuthor + ": " + r.OverrideReason
	}
	for _, f := range []fact{
		{"routing_authority", r.RoutingAuthority, r.RoutingAuthority}, {"porting_state", r.PortingState, ""}, {"number_type", r.NumberType, ""},
		{"current_serving_provider", r.CurrentServingProvider, ""}, {"losing_provider", r.LosingProvider, ""}, {"underlying_carrier", r.UnderlyingCarrier, ""},
		{"original_assignee", r.OriginalAssignee, ""}, {"customer_assignment", r.CustomerAssignment, ""}, {"lrn", r.LRN, ""},
		{"legacy_destination", r.LegacyDestination, ""}, {"speakops_destination", r.SpeakOpsDestination, ""},
	} {
		if f.Text != "" {
			p.Facts = append(p.Facts, f)
		}
	}
}

// namesOf is what the two sides of a number are called.
func namesOf(r *admin.NumberRecord) map[string]string {
	return map[string]string{"legacy": cmp.Or(r.LosingProvider, r.CurrentServingProvider, "the legacy side"), "speakops": "SpeakOps"}
}

// turned says where calls go from an instant on.
func turned(t *admin.ExplainTurns, name map[string]string) string {
	because := "by then " + brief.Because(t.Because)
	if routing.Because(t.Because) == routing.Cut {
		because = "that is the time of its cutover"
	}
	switch t.Kind {
	case "route":
		return "they go to " + name[t.Authority] + ": " + because + "."
	case "hold":
		return "they wait for a moment: " + because + "."
	}
	return "they are refused: " + because + "."
}

// instantIn reads what a form says of a time.
func instantIn(text string, zone *time.Location) (time.Time, error) {
	w, err := order.ParseWall(text)
	if err == nil {
		w.Zone = cmp.Or(w.Zone, zone.String())
		w, err = w.Resolve(time.LoadLocation)
	}
	if err != nil {
		return time.Time{}, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "%s", err)
	}
	return w.UTC, nil
}

// override moves or blocks the calls of a number for an hour, or ends that.
func (c *Console) override(v *visit) error {
	if err := v.r.ParseForm(); err != nil {
		return admin.NewProblem(http.StatusBadRequest, "bad_request", "the form did not arrive whole; send it again")
	}
	number, to, now := v.r.PathValue("number"), v.r.PostForm.Get("to"), time.Now().UTC()
	fields := map[string]string{"override": "", "override_from": "", "override_until": "", "override_reason": "", "override_author": ""}
	told := "The override has ended."
	if to != "" {
		// The store chooses the beginning: it refuses one that is sooner than every edge can know it.
		fields = map[string]string{
			"override": to, "override_from": "", "override_until": now.Add(time.Hour).Format(time.RFC3339),
			"override_reason": strings.TrimSpace(v.r.PostForm.Get("reason")),
		}
		told = "For an hour: " + brief.Plain(to) + ". It begins within seconds, on every edge at once."
	}
	if _, err := v.api.SetNumber(v.ctx(), number, admin.NumberChange{Fields: fields}, 0); err != nil {
		return err
	}
	if v.session != nil {
		v.session.tell(told)
	}
	c.redirect(v, Prefix+"numbers/"+url.PathEscape(number))
	return nil
}
