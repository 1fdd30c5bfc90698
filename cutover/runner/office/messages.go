package office

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/speakops/sipedge/cutover/internal/email"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/statuspage"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// SetMessages replaces Options.Messages. On error, the old ones stay.
func (f Office) SetMessages(next Messages) error {
	return f.orders.Messenger().Configure(orders.MessageConfig{WebhookURL: next.URL, WebhookSecret: next.Secret, SMTP: (*email.Config)(next.SMTP),
		Templates: next.Letters, Company: next.Company, StatusURL: next.StatusURL})
}

// StatusPages returns a handler of customers' status pages, for a public listener.
func (f Office) StatusPages() http.Handler { return statuspage.New(f.orders.Messenger(), time.Now) }

// PreviewMessage implements admin.CustomerMessenger.
func (f Office) PreviewMessage(ctx context.Context, id, message string) (admin.MessagePreview, error) {
	p, err := f.orders.Messenger().Preview(ctx, id, order.MessageKind(message))
	return admin.MessagePreview{Message: p.Message, Current: p.Current, To: p.To, Name: p.Name, Channels: p.Channels, Subject: p.Subject, Text: p.Text}, problem(err)
}

// ResendMessage implements admin.CustomerMessenger.
func (f Office) ResendMessage(ctx context.Context, by admin.Person, id string, in admin.MessageResend) (admin.Order, error) {
	if err := f.orders.Messenger().Resend(ctx, by.Name, id, order.MessageKind(in.Message), in.Channel); err != nil {
		return admin.Order{}, problem(err)
	}
	return f.Order(ctx, id)
}

// StatusLink implements admin.CustomerMessenger.
func (f Office) StatusLink(ctx context.Context, id string) (admin.StatusLink, error) {
	return statusLinkView(f.orders.Messenger().StatusLink(ctx, id))
}

// ReplaceStatusLink implements admin.CustomerMessenger.
func (f Office) ReplaceStatusLink(ctx context.Context, by admin.Person, id string) (admin.StatusLink, error) {
	return statusLinkView(f.orders.Messenger().ReplaceStatusLink(ctx, by.Name, id))
}

// RevokeStatusLink implements admin.CustomerMessenger.
func (f Office) RevokeStatusLink(ctx context.Context, by admin.Person, id string) (admin.StatusLink, error) {
	return statusLinkView(f.orders.Messenger().RevokeStatusLink(ctx, by.Name, id))
}

func statusLinkView(l orders.StatusLink, err error) (admin.StatusLink, error) {
	return admin.StatusLink{State: l.State, URL: l.URL, By: l.By, At: optional(l.At)}, problem(err)
}

func messageView(m *orders.ChannelMessage) admin.OrderMessage {
	view := admin.OrderMessage{Message: string(m.Kind), Channel: m.Channel, By: m.By, Made: m.Made, To: m.To, State: "waiting",
		Tries: m.Tries, Problem: m.Problem, Taken: optional(m.Taken), Due: optional(m.Due.UTC)}
	switch {
	case view.Taken != nil:
		view.State = "taken"
	case m.Failed:
		view.State = "failed"
	case m.Dropped:
		view.State = "dropped"
	}
	return view
}

// undeliverable returns a notice if an order has a contact who is not receiving its messages.
func (f Office) undeliverable(id string, d *order.Details, history []orders.ChannelMessage) []admin.Notice {
	var lastEmail order.Message
	for i := range history {
		if history[i].Channel == orders.ByEmail {
			lastEmail = history[i].Message
		}
	}
	switch m := f.orders.Messenger(); {
	case d.Contact == nil || d.Contact.Address == "":
	case !m.Enabled():
		return []admin.Notice{{Name: "messages_off", Text: "this contact will not receive messages until customers.smtp or customers.webhook is set in the edge's configuration"}}
	case len(m.Channels(d)) == 0:
		return []admin.Notice{{Name: "messages_off", Text: "this contact will not receive messages because it has no email address and customers.webhook is not set"}}
	case lastEmail.Failed:
		return []admin.Notice{{Name: "message_failed", Text: fmt.Sprintf("the mail server rejected the last email to %s: %s", lastEmail.To, lastEmail.Problem), Next: []admin.Next{
			{Command: "cutoverctl orders contact " + id + " ADDRESS", For: "correct the address"},
			{Command: "cutoverctl orders message " + id + " --resend", For: "send the message again"}}}}
	}
	return nil
}
