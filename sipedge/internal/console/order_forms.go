package console

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// orderData is an order as the API shows it, and its document.
type orderData struct {
	view admin.Order
	doc  order.Order
	now  time.Time
}

func newOrderData(o admin.Order, now time.Time) (*orderData, error) {
	d := &orderData{view: o, now: now}
	d.view.Details = cmp.Or(o.Details, &order.Details{})
	if len(o.Document) == 0 {
		return d, nil
	}
	return d, json.Unmarshal(o.Document, &d.doc)
}

func readOrder(v *visit) (*orderData, error) {
	o, err := v.api.Order(v.ctx(), v.r.PathValue("order"))
	if err != nil {
		return nil, err
	}
	return newOrderData(o, v.clock.now)
}

// accepts reports whether the order's state machine would take an event.
func (o *orderData) accepts(ev order.Event) bool {
	_, _, err := o.doc.Step(ev, o.now)
	return err == nil
}

// changedBy reports whether an event would change the order's porting_state.
func (o *orderData) changedBy(ev order.Event) bool {
	next, _, err := o.doc.Step(ev, o.now)
	return err == nil && next.PortingState != o.doc.PortingState
}

// inIntake reports whether o is a port-in whose paperwork can still change.
func (o *orderData) inIntake() bool {
	return o.doc.Kind == order.PortIn && !isClosed(&o.view) && !o.doc.PortingState.ComesToUs()
}

// orderForm is one thing that an operator can record on an order. Forms that stand for an event
// have the name of its cutoverctl command.
type orderForm struct {
	name, title, help string
	button, class     string
	applies           func(*orderData) bool // nil: always
	fields            func(*orderData, clock) []field
	// submit makes the change and returns the confirmation.
	submit func(*visit, *orderData) (string, error)
}

// sample fills the text fields of the events with which the state machine is probed.
const sample = "x"

func accepting(ev order.Event) func(*orderData) bool {
	return func(o *orderData) bool { return o.accepts(ev) }
}

// recording returns the submit function of a form that sends one event.
func recording(confirmation string, event func(*visit, *orderData) (order.Event, error)) func(*visit, *orderData) (string, error) {
	return func(v *visit, o *orderData) (string, error) {
		ev, err := event(v, o)
		if err != nil {
			return "", err
		}
		text, err := order.EncodeEvent(ev)
		if err != nil {
			return "", err
		}
		after, err := v.api.TellOrder(v.once(), o.view.Order, text)
		if err != nil {
			return "", err
		}
		message := confirmation
		for _, n := range after.Notices {
			if strings.HasPrefix(n.Name, "cutover_") {
				message += " " + v.clock.sentence(n.Text)
			}
		}
		if commandOf(after.Next).verb == "port" {
			if _, err := planCutover(v, after.Order); err != nil {
				return message + " Its cutover could not be planned: " + err.Error(), nil
			}
			message += " The cutover is planned for the FOC date."
		}
		return message, nil
	}
}

func always(ev order.Event) func(*visit, *orderData) (order.Event, error) {
	return func(*visit, *orderData) (order.Event, error) { return ev, nil }
}

func submitEvent(o *orderData) order.Advanced {
	if o.doc.NumberType == routing.TollFree {
		return order.Advanced{To: routing.ROCSubmitted}
	}
	return order.Advanced{To: routing.Submitted}
}

func sideField(label string) field {
	return choice("side", label, string(order.Losing), option{string(order.Losing), "Losing provider"}, option{string(order.Gaining), "Gaining provider"})
}

func exceptionForm(name, noun string, kind order.ExceptionKind, help string) orderForm {
	return orderForm{
		name: name, title: "Record " + noun, button: "Record " + noun, class: "danger", help: help,
		applies: func(o *orderData) bool {
			return o.doc.Kind == order.PortIn && o.accepts(order.ExceptionRaised{Exception: order.Exception{Kind: kind, Reason: sample}})
		},
		fields: fixedFields(required("reason", "Reason", ""), sideField("Reported by")),
		submit: recording(brief.Upper(noun)+" recorded.", func(v *visit, _ *orderData) (order.Event, error) {
			return order.ExceptionRaised{Exception: order.Exception{Kind: kind, Reason: v.value("reason"), Side: order.Side(v.value("side"))}}, nil
		}),
	}
}

// clearable returns the open exceptions that end by being cleared rather than by a resubmission.
func clearable(o *orderData) (kinds []option) {
	for _, e := range o.view.Exceptions {
		if e.Kind != string(order.Rejection) {
			kinds = append(kinds, option{e.Kind, stateLabel(e.Kind).Text})
		}
	}
	return kinds
}

// otherStates returns the states that may follow and have no form of their own.
func otherStates(o *orderData) (states []option) {
	for _, to := range routing.NextStates(o.doc.NumberType, o.doc.PortingState) {
		if to != submitEvent(o).To && o.changedBy(order.Advanced{To: to}) {
			states = append(states, option{to.String(), stateLabel(to.String()).Text})
		}
	}
	return states
}

var requestFields = fixedFields(required("reason", "Reason", ""), field{Name: "by", Label: "Requested by", Type: "text", Hint: "For example, the customer. Defaults to you."})

// eventForms record what the customer and the carriers report.
var eventForms = []orderForm{{
	name: "loa", title: "Record LOA", button: "Record LOA", help: "Record the signed letter of authorization.", applies: (*orderData).inIntake,
	fields: func(o *orderData, clk clock) []field {
		return []field{{Name: "signed", Label: "Signed on", Type: "date", Value: clk.now.In(clk.zone).Format(time.DateOnly), Required: true},
			optional("signer", "Signed by", cmp.Or(o.view.Details.Contact, &order.Contact{}).Name)}
	},
	submit: recording("LOA recorded.", loaEvent),
}, {
	name: "account", title: "Record account validation", button: "Record validation", applies: (*orderData).inIntake,
	help: "The losing provider compares the name, address, account number and PIN with its CSR.",
	fields: fixedFields(choice("state", "Result", string(order.Validated), option{"validated", "Validated"}, option{"pending", "Pending"}, option{"failed", "Failed"}),
		optional("detail", "Details", "")),
	submit: recording("Account validation recorded.", func(v *visit, _ *orderData) (order.Event, error) {
		return order.AccountChecked{State: order.ValidationState(v.value("state")), Detail: v.value("detail")}, nil
	}),
}, {
	name: "submit", title: "Mark submitted", button: "Mark submitted", help: "Send the order to the carrier, then record the submission here.",
	applies: func(o *orderData) bool { return o.changedBy(submitEvent(o)) }, fields: fixedFields(),
	submit: recording("Order marked as submitted.", func(_ *visit, o *orderData) (order.Event, error) { return submitEvent(o), nil }),
}, {
	name: "foc", title: "Record FOC date", button: "Record FOC", help: "Enter the date that the losing provider confirmed. If the cutover is armed, changing the date cancels it.",
	applies: func(o *orderData) bool {
		due, err := order.ParseUpcoming("12:00", "UTC", o.now, time.LoadLocation)
		return err == nil && o.accepts(order.FOCReceived{FOC: order.FOC{Version: sample, Due: due}})
	},
	fields: func(o *orderData, clk clock) []field {
		return []field{{Name: "due", Label: "FOC date and time", Type: "datetime-local", Required: true},
			choice("zone", "Time zone", cmp.Or(o.view.Zone, clk.zone.String()), zoneOptions(o.view.Zone, clk.zone.String())...),
			{Name: "until", Label: "End of the FOC window", Type: "datetime-local"}}
	},
	submit: recording("FOC date recorded.", focEvent),
},
	exceptionForm("reject", "rejection", order.Rejection, "The reason is included in the message to the customer, so describe what to correct."),
	exceptionForm("jeopardy", "jeopardy", order.JeopardyOf, "The FOC date is at risk. If the cutover is armed, recording a jeopardy cancels it."),
	exceptionForm("conflict", "conflict", order.ConflictOf, "The port is disputed at the NPAC. If the cutover is armed, recording a conflict cancels it."),
	{
		name: "clear", title: "Resolve exception", button: "Resolve", help: "Record how the problem was resolved. The cutover then needs to be armed again.",
		applies: func(o *orderData) bool { return clearable(o) != nil },
		fields: func(o *orderData, _ clock) []field {
			return []field{required("reason", "Resolution", ""), choice("kind", "Exception", "", clearable(o)...), sideField("Cleared by")}
		},
		submit: recording("Exception resolved.", func(v *visit, _ *orderData) (order.Event, error) {
			return order.ExceptionCleared{Kind: order.ExceptionKind(v.value("kind")), Side: order.Side(v.value("side")), Reason: v.value("reason")}, nil
		}),
	}, {
		name: "activated", title: "Record activation", button: "Record activation", help: "Record that the carrier has activated the port. The cutover then settles automatically.",
		applies: func(o *orderData) bool {
			return o.doc.FOC != nil && (o.doc.Activated.IsZero() || len(o.doc.Waiting) > 0) && o.accepts(order.ActivationSeen{})
		},
		fields: fixedFields(field{Name: "numbers", Label: "Active numbers", Type: "text", Hint: "Leave this empty if all numbers are active."}),
		submit: recording("Activation recorded.", activationEvent),
	}, {
		name: "advance", title: "Update status", button: "Update status", help: "Record a status that the carrier or RespOrg reported.",
		applies: func(o *orderData) bool { return otherStates(o) != nil },
		fields: func(o *orderData, _ clock) []field {
			return []field{choice("to", "New status", commandOf(o.view.Next).argument, otherStates(o)...)}
		},
		submit: recording("Status updated.", func(v *visit, _ *orderData) (order.Event, error) {
			var ev order.Advanced
			if err := ev.To.UnmarshalText([]byte(v.value("to"))); err != nil {
				return nil, invalid("%s", err)
			}
			return ev, nil
		}),
	}, {
		name: "cancel", title: "Cancel port", button: "Cancel port", class: "danger", help: "If the cutover is armed, it is canceled. The order stays open until the carrier confirms the cancellation.",
		applies: accepting(order.CancelAsked{By: sample, Reason: sample}), fields: requestFields,
		submit: recording("Cancellation requested.", func(v *visit, _ *orderData) (order.Event, error) {
			return order.CancelAsked{By: cmp.Or(v.value("by"), v.by.Name), Reason: v.value("reason")}, nil
		}),
	}, {
		name: "uncancel", title: "Withdraw cancellation", button: "Withdraw cancellation", help: "The port continues from its previous status.",
		applies: accepting(order.CancelWithdrawn{}), fields: fixedFields(), submit: recording("Cancellation withdrawn.", always(order.CancelWithdrawn{})),
	}, {
		name: "cancelled", title: "Mark canceled", button: "Mark canceled", class: "danger", help: "Record that the carrier has canceled the port. This closes the order.",
		applies: accepting(order.CancelConfirmed{}), fields: fixedFields(), submit: recording("Order canceled.", always(order.CancelConfirmed{})),
	}, {
		name: "snapback", title: "Record snapback", button: "Record snapback", class: "danger",
		help:    "A snapback reverses the port itself. To change only the call routing, roll back the cutover instead.",
		applies: accepting(order.SnapbackAsked{By: sample, Reason: sample}), fields: requestFields,
		submit: recording("Snapback recorded.", func(v *visit, _ *orderData) (order.Event, error) {
			return order.SnapbackAsked{By: cmp.Or(v.value("by"), v.by.Name), Reason: v.value("reason")}, nil
		}),
	}}

func loaEvent(v *visit, o *orderData) (order.Event, error) {
	signed, err := time.Parse(time.DateOnly, v.value("signed"))
	if err != nil {
		return nil, invalid("Enter the date on which the LOA was signed.")
	}
	loa := order.LOA{Signed: signed, Signer: v.value("signer")}
	if signed.After(o.now) && v.value("signed") == o.now.In(v.clock.zone).Format(time.DateOnly) { // that day has not begun in UTC
		loa.Signed = o.now.UTC().Truncate(time.Minute)
	}
	return order.LOASigned{LOA: loa}, nil
}

func focEvent(v *visit, o *orderData) (order.Event, error) {
	var foc order.FOC
	var err error
	if foc.Due, err = order.ParseUpcoming(v.value("due"), v.value("zone"), o.now, time.LoadLocation); err == nil && v.value("until") != "" {
		foc.Until, err = order.ParseUpcoming(v.value("until"), v.value("zone"), o.now, time.LoadLocation)
	}
	if err != nil {
		return nil, invalid("%s", err)
	}
	return order.FOCReceived{FOC: foc}, nil
}

func activationEvent(v *visit, _ *orderData) (order.Event, error) {
	spans, err := v.phoneNumbers("numbers")
	var ev order.ActivationSeen
	for _, text := range spans {
		span, _ := e164.Plan{}.ReadText(text) // it is in E.164
		for n := span.First; n <= span.Last && len(ev.Numbers) <= order.MaxNumbers; n++ {
			ev.Numbers = append(ev.Numbers, n)
		}
	}
	return ev, err
}

// orderForms are all forms of the order page.
var orderForms = slices.Concat(eventForms, detailForms, portOutForms)

func findForm(name string) *orderForm {
	if i := slices.IndexFunc(orderForms, func(f orderForm) bool { return f.name == name }); i >= 0 {
		return &orderForms[i]
	}
	return nil
}

func (f *orderForm) appliesTo(o *orderData) bool { return f.applies == nil || f.applies(o) }

// blank returns the form with its initial values.
func (f *orderForm) blank(o *orderData, clk clock) *form {
	shown := &form{Action: orderPath(o.view.Order) + "/" + f.name, Title: f.title, Help: f.help, Fields: f.fields(o, clk), Button: f.button, Class: cmp.Or(f.class, "main"), Key: newKey()}
	if f.name == "submit" && len(o.view.Exceptions) > 0 {
		shown.Title, shown.Button, shown.Help = "Mark resubmitted", "Mark resubmitted", "Correct the order and resubmit it to the carrier, then record the submission here."
	}
	return shown
}

// orderFormPage is one form of an order on its own page.
type orderFormPage struct {
	workRow
	Exceptions []string
	Form       *form
}

// orderForm shows or submits a form. It is shown again, filled in, if the API rejects the input.
func (c *Console) orderForm(v *visit) error {
	f := findForm(v.r.PathValue("form"))
	if f == nil {
		return missing("There is no such form.")
	}
	o, err := readOrder(v)
	if err != nil {
		return err
	}
	item, status := newWorkItem(&o.view, nil, nil, v.by, o.now), http.StatusOK
	p := &orderFormPage{item.row(v.clock), exceptionTexts(&o.view, v.clock), f.blank(o, v.clock)}
	if v.r.Method == http.MethodPost {
		c.patient(v)
		confirmation, err := f.submit(v, o)
		if err == nil {
			return c.done(v, v.clock.sentence(confirmation), orderPath(o.view.Order))
		}
		if p.Form.Errors, status = inputErrors(err, v.clock); p.Form.Errors == nil {
			return err
		}
		refill(v, p.Form.Fields)
	} else if !f.appliesTo(o) {
		return c.done(v, "“"+f.title+"” is not available in this order's current status.", orderPath(o.view.Order))
	}
	return c.render(v, status, "order-form.html", frame{Title: p.Form.Title, Nav: "orders", Page: p})
}
