package console

import (
	"cmp"
	"net/http"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// messageKinds are the messages to a customer, in the order of a port.
var messageKinds = []string{"sign", "submitted", "refused", "date", "done"}

var messageNames = map[string]string{"sign": "Signature request", "submitted": "Order submitted", "refused": "Correction needed", "date": "Port date", "done": "Port complete"}

// messageRow returns the timeline row of a message to the customer.
func messageRow(id string, m *admin.OrderMessage, v *visit) pastRow {
	at := *cmp.Or(m.Taken, &m.Made)
	r := pastRow{At: v.clock.at(at), time: at, Text: "“" + cmp.Or(messageNames[m.Message], m.Message) + "” "}
	switch m.State {
	case "taken":
		r.Text += cmp.Or(map[string]string{"email": "emailed", "webhook": "sent by webhook"}[m.Channel], "sent")
	case "dropped":
		r.Text, r.Class = r.Text+"was superseded and not sent", "soft"
	case "failed":
		r.Text += "could not be delivered"
	default:
		r.Text += "is waiting to be sent"
	}
	if m.To != "" {
		r.Text += " to " + m.To
	}
	if m.Problem != "" {
		r.Text, r.Class = r.Text+": "+m.Problem, "bad"
	}
	if v.may(admin.Operator) {
		r.Href = orderPath(id) + "/messages?message=" + m.Message
	}
	return r
}

// customerCard is how the customer of a port-in is kept informed.
type customerCard struct {
	Contact order.Contact
	Notices []string
	Link    admin.StatusLink // zero for viewers
}

// newCustomerCard returns nil unless o is a port-in.
func newCustomerCard(v *visit, o *admin.Order) *customerCard {
	if o.Kind != string(order.PortIn) {
		return nil
	}
	card := &customerCard{Contact: *cmp.Or(o.Details.Contact, &order.Contact{})}
	for _, n := range o.Notices {
		card.Notices = append(card.Notices, v.clock.sentence(n.Text))
	}
	if v.may(admin.Operator) {
		card.Link, _ = v.api.StatusLink(v.ctx(), o.Order) // the order is useful without it
	}
	return card
}

// messagesPage previews one message to the customer.
type messagesPage struct {
	Who, Href string
	Tabs      []tab
	Preview   admin.MessagePreview
	Channels  string
	Problem   []string // why there is no such message now
	Key       string
}

func (c *Console) messages(v *visit) error {
	o, err := readOrder(v)
	if err != nil {
		return err
	}
	id := o.view.Order
	p := &messagesPage{Who: cmp.Or(o.view.CustomerAssignment, id), Href: orderPath(id), Key: newKey()}
	if p.Preview, err = v.api.PreviewMessage(v.ctx(), id, v.value("message")); err != nil {
		if p.Problem, _ = inputErrors(err, v.clock); p.Problem == nil {
			return err
		}
	}
	p.Channels = strings.Join(p.Preview.Channels, " and ")
	for _, kind := range messageKinds {
		p.Tabs = append(p.Tabs, tab{Label: messageNames[kind], Href: p.Href + "/messages?message=" + kind, Current: kind == cmp.Or(p.Preview.Message, v.value("message"))})
	}
	return c.render(v, http.StatusOK, "messages.html", frame{Title: "Customer messages", Nav: "orders", Page: p})
}

func (c *Console) resendMessage(v *visit) error {
	id := v.r.PathValue("order")
	if _, err := v.api.ResendMessage(v.once(), id, admin.MessageResend{Message: v.value("message")}); err != nil {
		return err
	}
	return c.done(v, "The message is queued for delivery.", orderPath(id))
}

// changeStatusLink revokes the link to the customer's status page, or creates a new one.
func (c *Console) changeStatusLink(v *visit) error {
	id := v.r.PathValue("order")
	change, message := v.api.ReplaceStatusLink, "Status link created. It is included in the next message."
	if v.value("revoke") == "true" {
		change, message = v.api.RevokeStatusLink, "Status link revoked."
	}
	if _, err := change(v.once(), id); err != nil {
		return err
	}
	return c.done(v, message, orderPath(id))
}
