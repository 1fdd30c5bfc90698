package console

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// orderDetails is what people and carriers keep beside an order, as `cutoverctl orders show` has it.
type orderDetails struct {
	Facts     []detailRow
	Services  []detailRow
	Failed    []brief.Todo // services that somebody has to correct
	Documents []order.Link
	Comments  []pastRow // the latest first
	Messages  []pastRow // to the customer, the latest first
}

// detailRow is a name and a value that may have links and colours.
type detailRow struct {
	Name  string
	Value []bit
}

// Words and colours for the values of the API.
var (
	serviceNames = map[order.ServiceName]string{"e911": "911 address", "cnam": "Caller name (CNAM)"}
	serviceClass = map[order.ServiceState]string{"confirmed": "good", "open": "warn", "waived": "warn", "failed": "bad"}
	messageNames = map[string]string{
		"sign": "Request to sign", "submitted": "Order submitted", "date": "Date of the port", "refused": "Order refused", "done": "Port done",
	}
	messageStates = map[string]string{"waiting": "not sent yet", "taken": "handed over for delivery", "dropped": "outdated before it was sent"}
)

func detailsOf(o *admin.Order, now time.Time) orderDetails {
	d := cmp.Or(o.Details, &order.Details{})
	p := orderDetails{Facts: detailFacts(o, d), Documents: d.Documents}
	for _, s := range d.Services {
		value := []bit{{Text: brief.Plain(string(s.State)), Class: serviceClass[s.State]}}
		if s.By != "" {
			value = append(value, brief.Say(" (%s)", s.By))
		}
		if s.Detail != "" {
			value = append(value, brief.Say(": %s", s.Detail))
		}
		name := cmp.Or(serviceNames[s.Service], brief.Upper(string(s.Service)))
		p.Services = append(p.Services, detailRow{name, value})
		if s.State == "failed" {
			p.Failed = append(p.Failed, brief.Todo{Text: name + " failed", Do: s.Detail})
		}
	}
	for _, c := range slices.Backward(d.Comments) {
		p.Comments = append(p.Comments, pastRow{At: brief.Dayed(c.At, now, time.UTC), Who: c.By, Text: c.Text})
	}
	for _, m := range slices.Backward(o.Messages) {
		r := pastRow{At: brief.Dayed(*cmp.Or(m.Taken, &m.Made), now, time.UTC), Text: cmp.Or(messageNames[m.Message], m.Message)}
		if m.To != "" {
			r.Text += ", to " + m.To
		}
		r.Text += ": " + cmp.Or(messageStates[m.State], m.State)
		if m.Problem != "" {
			r.Text, r.Class = r.Text+" ("+m.Problem+")", "bad"
		}
		p.Messages = append(p.Messages, r)
	}
	return p
}

// detailFacts say where an order is found at its carrier, whom it concerns, and how it was split.
func detailFacts(o *admin.Order, d *order.Details) (rows []detailRow) {
	add := func(name, text, href string) {
		if text = strings.TrimSpace(text); text != "" {
			rows = append(rows, detailRow{name, []bit{{Text: text, Href: href}}})
		}
	}
	link, followed := cmp.Or(d.AtCarrier, &order.CarrierLink{}), cmp.Or(o.CarrierOrder, &admin.CarrierOrder{})
	name := strings.TrimSpace(cmp.Or(link.Carrier, followed.Carrier) + " " + cmp.Or(link.ID, followed.ID))
	add("At the carrier", cmp.Or(name, link.URL), link.URL)
	add("Status there", strings.ReplaceAll(followed.Status, "-", " "), "")
	add("Support key", cmp.Or(link.SupportKey, followed.SupportKey), "")
	if c := d.Contact; c != nil {
		add("Contact", c.Name+" "+c.Address, "")
	}
	for _, n := range o.Notices {
		rows = append(rows, detailRow{"Warning", []bit{brief.Strong("warn", "%s", brief.Upper(n.Text))}})
	}
	add("Part of", string(d.PartOf), orderPath(string(d.PartOf)))
	var parts []bit
	for _, id := range o.Parts {
		parts = append(parts, brief.Say(", "), bit{Text: id, Href: orderPath(id)})
	}
	if parts != nil {
		rows = append(rows, detailRow{"Parts", parts[1:]})
	}
	add("Parts not taken over", strings.Join(followed.Others, ", "), "")
	return rows
}
