package console

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// detailRow is a name and a value that may have links and colors.
type detailRow struct {
	Name  string
	Value []bit
	Note  string
}

var (
	serviceNames  = map[order.ServiceName]string{"e911": "E911 address", "cnam": "CNAM", "messaging": "Messaging", "directory": "Directory listing", "forwarding": "Call forwarding"}
	serviceClass  = map[order.ServiceState]string{"confirmed": "good", "open": "warn", "waived": "warn", "failed": "bad"}
	serviceStates = []option{{"open", "Not confirmed"}, {"ordered", "Ordered"}, {"confirmed", "Confirmed"}, {"not_needed", "Not needed"}, {"failed", "Failed"}, {"waived", "Waived"}}
)

func serviceLabel(state order.ServiceState) string {
	if i := slices.IndexFunc(serviceStates, func(o option) bool { return o.Value == string(state) }); i >= 0 {
		return serviceStates[i].Label
	}
	return string(state)
}

func serviceRows(d *order.Details) (rows []detailRow) {
	for _, s := range d.Services {
		rows = append(rows, detailRow{serviceNames[s.Service], []bit{{Text: serviceLabel(s.State), Class: "tag " + serviceClass[s.State]}}, s.Detail})
	}
	return rows
}

// detailRows describe the account, the order at its carrier, and how it was split.
func detailRows(o *orderData, clk clock) (rows []detailRow) {
	add := func(name, text, href string) {
		if text = strings.TrimSpace(text); text != "" {
			rows = append(rows, detailRow{Name: name, Value: []bit{{Text: text, Href: href}}})
		}
	}
	view, d := &o.view, o.view.Details
	add("Order ID", view.Order, "")
	if view.Due != nil {
		rows = append(rows, detailRow{"FOC date", []bit{{Text: clk.at(*view.Due)}}, clk.inOrderZone(*view.Due, view.Zone)})
	}
	if loa := o.doc.LOA; loa != nil {
		rows = append(rows, detailRow{"LOA", []bit{{Text: "Signed " + loa.Signed.UTC().Format("Jan 2, 2006")}}, loa.Signer})
	}
	add("Validation", strings.TrimSuffix(brief.Upper(brief.Plain(view.Validation))+": "+o.doc.Validation.Detail, ": "), "")
	add("BTN", phoneOf(o.doc.BillingNumber), "")
	add("New BTN", phoneOf(o.doc.NewBillingNumber), "")
	link, synced := cmp.Or(d.AtCarrier, &order.CarrierLink{}), cmp.Or(view.CarrierOrder, &admin.CarrierOrder{})
	add("Carrier order", cmp.Or(strings.TrimSpace(cmp.Or(link.Carrier, synced.Carrier)+" "+cmp.Or(link.ID, synced.ID)), link.URL), link.URL)
	add("Carrier status", brief.Upper(strings.ReplaceAll(synced.Status, "-", " ")), "")
	add("Support key", cmp.Or(link.SupportKey, synced.SupportKey), "")
	add("Part of", string(d.PartOf), orderPath(string(d.PartOf)))
	var parts []bit
	for _, id := range view.Parts {
		parts = append(parts, brief.Say(", "), bit{Text: id, Href: orderPath(id)})
	}
	if parts != nil {
		rows = append(rows, detailRow{Name: "Parts", Value: parts[1:]})
	}
	add("Not imported", strings.Join(synced.Others, ", "), "")
	add("Note", o.doc.Note, "")
	return rows
}

func phoneOf(n routing.PublicNumber) string {
	if n == 0 {
		return ""
	}
	return brief.Phone(n.String())
}

// adding returns the submit function of a form that adds details to an order.
func adding(confirmation string, details func(*visit, *orderData) order.Details) func(*visit, *orderData) (string, error) {
	return func(v *visit, o *orderData) (string, error) {
		_, err := v.api.AddOrderDetails(v.once(), o.view.Order, details(v, o))
		return confirmation, err
	}
}

var scopeOptions = []option{{string(order.Full), "Full: the account closes"}, {string(order.Partial), "Partial: some numbers stay"}}

// detailForms edit an order and the information that is kept with it.
var detailForms = []orderForm{{
	name: "service", title: "Update services", button: "Save services", help: "An order cannot settle until its E911 address is marked as confirmed, waived or not needed.",
	applies: func(o *orderData) bool { return len(o.view.Details.Services) > 0 },
	fields: func(o *orderData, _ clock) (fields []field) {
		for _, s := range o.view.Details.Services {
			fields = append(fields, choice(string(s.Service), serviceNames[s.Service], string(s.State), serviceStates...))
		}
		return append(fields, field{Name: "detail", Label: "Note", Type: "text", Hint: "A note is required if you waive a service."})
	},
	submit: func(v *visit, o *orderData) (string, error) {
		var changed order.Details
		for _, s := range o.view.Details.Services {
			if state := order.ServiceState(v.value(string(s.Service))); state != "" && state != s.State {
				changed.Services = append(changed.Services, order.Service{Service: s.Service, State: state, Detail: v.value("detail")})
			}
		}
		if changed.Services == nil {
			return "", invalid("Change the status of at least one service.")
		}
		_, err := v.api.AddOrderDetails(v.once(), o.view.Order, changed)
		return "Services updated.", err
	},
}, {
	name: "contact", title: "Edit contact", button: "Save contact", help: "Messages about this port go to this address.",
	fields: func(o *orderData, _ clock) []field {
		c := cmp.Or(o.view.Details.Contact, &order.Contact{})
		return []field{optional("name", "Name", c.Name), optional("address", "Email address", c.Address)}
	},
	submit: adding("Contact saved.", func(v *visit, _ *orderData) order.Details {
		return order.Details{Contact: &order.Contact{Name: v.value("name"), Address: v.value("address")}}
	}),
}, {
	name: "document", title: "Add document", button: "Add document", help: "sipedge stores a link, not the file. A document with the same name is replaced.",
	fields: fixedFields(required("name", "Name", "For example, “invoice” or “csr”. If you name the document “loa”, its link is sent to the customer for signing."),
		field{Name: "url", Label: "Link", Type: "url", Required: true}),
	submit: adding("Document added.", func(v *visit, _ *orderData) order.Details {
		return order.Details{Documents: []order.Link{{Name: v.value("name"), URL: v.value("url")}}}
	}),
}, {
	name: "comment", title: "Add comment", button: "Comment", fields: fixedFields(required("text", "Comment", "")),
	submit: adding("Comment added.", func(v *visit, _ *orderData) order.Details {
		return order.Details{Comments: []order.Comment{{Text: v.value("text")}}}
	}),
}, {
	name: "edit", title: "Edit order", button: "Save order", help: "Editing an order voids its approvals.",
	applies: func(o *orderData) bool { return o.inIntake() && o.doc.Live == nil },
	fields: func(o *orderData, _ clock) []field {
		return []field{
			{Name: "numbers", Label: "Numbers", Type: "textarea", Value: strings.Join(spansOf(o.doc.Numbers), "\n"), Required: true, Hint: "One number or range per line."},
			{Name: "customer", Label: "Customer", Type: "text", Value: o.view.CustomerAssignment, Required: true},
			{Name: "losing", Label: "Losing provider", Type: "text", Value: o.view.LosingProvider, Required: true},
			choice("scope", "Port type", o.view.Scope, scopeOptions...),
			optional("btn", "BTN", phoneOf(o.doc.BillingNumber)), optional("new_btn", "New BTN", phoneOf(o.doc.NewBillingNumber)),
		}
	},
	submit: editOrder,
}}

// spansOf returns sorted numbers as text, with long runs as ranges.
func spansOf(numbers order.Numbers) (spans []string) {
	const minRange = 4
	for len(numbers) > 0 {
		run := 1
		for run < len(numbers) && numbers[run] == numbers[run-1]+1 {
			run++
		}
		if run < minRange {
			spans, numbers = append(spans, numbers[0].String()), numbers[1:]
		} else {
			spans, numbers = append(spans, numbers[0].String()+" - "+numbers[run-1].String()), numbers[run:]
		}
	}
	return spans
}

func editOrder(v *visit, o *orderData) (string, error) {
	numbers, numbersErr := v.phoneNumbers("numbers")
	btn, btnErr := v.phoneNumber("btn")
	newBTN, newBTNErr := v.phoneNumber("new_btn")
	if err := cmp.Or(numbersErr, btnErr, newBTNErr); err != nil {
		return "", err
	}
	type edited struct {
		ID       string   `json:"id"`
		Numbers  []string `json:"numbers"`
		Scope    string   `json:"scope"`
		Customer string   `json:"customer_assignment"`
		Losing   string   `json:"losing_provider"`
		BTN      string   `json:"billing_number,omitempty"`
		NewBTN   string   `json:"new_billing_number,omitempty"`
		Note     string   `json:"note,omitempty"`
	}
	text, err := json.Marshal(map[string]edited{"order": {o.view.Order, numbers, v.value("scope"), v.value("customer"), v.value("losing"), btn, newBTN, o.doc.Note}})
	if err == nil {
		_, err = v.api.Plan(v.once(), admin.PlanFile{Text: string(text), CreateRecords: true})
	}
	return "Order saved.", err
}
