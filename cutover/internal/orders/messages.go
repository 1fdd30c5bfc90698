package orders

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/email"
	"github.com/speakops/sipedge/cutover/internal/webhook"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

// Channels by which messages reach customers.
const (
	ByEmail   = "email"
	ByWebhook = "webhook"
)

// Codes of errors about customer messages.
const (
	NoMessage   Code = "no_message"   // the order's state has no such message
	MessagesOff Code = "messages_off" // no channel can reach the contact
)

const webhookTimeout = 5 * time.Second

// MessageConfig configures a Messenger. The zero value sends nothing.
type MessageConfig struct {
	WebhookURL    string
	WebhookSecret []byte
	SMTP          *email.Config
	Templates     map[string]string // by kind of message; others use the default text
	Company       string
	StatusURL     string // the base of links to the status page; empty for none
}

// Messenger notifies customers about their orders, and owns the links to their status pages.
type Messenger struct {
	channels []*channel
	links    statusLinks
	orders   docstore.Reader[OrderData]
	details  docstore.Reader[order.Details]
	now      func() time.Time
	log      *docstore.Log
	settings atomic.Pointer[settings]
}

// settings is a MessageConfig that is ready for use.
type settings struct {
	transports map[string]func(context.Context, *Delivery) error // by channel
	receiver   *webhook.Receiver                                 // may be nil
	templates  *order.Letters
	company    string
	statusURL  string
}

func newMessenger(store *docstore.Store, orders docstore.Reader[OrderData], details docstore.Reader[order.Details]) *Messenger {
	// Earlier releases rewrite documents of the kind "messages" without the fields that they do not
	// know, so everything newer has a kind of its own.
	m := &Messenger{channels: []*channel{newChannel(store, ByEmail, "customer_emails"), newChannel(store, ByWebhook, "messages")},
		links: newStatusLinks(store), orders: orders, details: details, now: store.Now, log: store.Log()}
	_ = m.Configure(MessageConfig{}) // the zero value is valid
	return m
}

// Configure replaces the configuration. On error, the old one stays.
func (m *Messenger) Configure(c MessageConfig) error {
	own := map[order.MessageKind]string{}
	for kind, text := range c.Templates {
		own[order.MessageKind(kind)] = text
	}
	templates, err := order.NewLetters(own)
	if err != nil {
		return fmt.Errorf("customer message templates: %w", err)
	}
	s := &settings{transports: map[string]func(context.Context, *Delivery) error{}, templates: templates, company: c.Company, statusURL: strings.TrimRight(c.StatusURL, "/")}
	if c.SMTP != nil {
		sender, err := email.New(*c.SMTP)
		if err != nil {
			return fmt.Errorf("customer email: %w", err)
		}
		s.transports[ByEmail] = func(ctx context.Context, d *Delivery) error {
			return sender.Send(ctx, email.Message{ID: d.ID + "/" + d.To, To: d.To, Name: d.Name, Subject: d.Subject, Text: d.Text})
		}
	}
	if c.WebhookURL != "" {
		s.receiver = webhook.New(c.WebhookURL, c.WebhookSecret, webhookTimeout)
		s.transports[ByWebhook] = func(ctx context.Context, d *Delivery) error {
			body, err := json.Marshal(d)
			if err != nil {
				return err
			}
			return s.receiver.Post(ctx, d.ID, body)
		}
	}
	if old := m.settings.Swap(s); old != nil && old.receiver != nil {
		old.receiver.Close()
	}
	return nil
}

// reaches reports whether a channel is configured and can deliver to the contact in d. A webhook's
// receiver may also accept phone numbers.
func (s *settings) reaches(channel string, d *order.Details) bool {
	return s.transports[channel] != nil && d.Contact != nil && d.Contact.Address != "" && (channel != ByEmail || email.ValidAddress(d.Contact.Address))
}

func (s *settings) render(o *order.Order, d *order.Details, msg *order.Message, link string) (body Delivery, err error) {
	// An order that is recreated after its deletion numbers its messages from 1 again. The creation
	// time keeps receivers from dropping those as duplicates.
	body = Delivery{ID: fmt.Sprintf("%s/%d/%d", o.ID, msg.Number, msg.Made.Unix()), Order: string(o.ID), Customer: string(o.CustomerAssignment),
		Message: string(msg.Kind), At: msg.Made, Due: msg.Due.UTC, Until: msg.Until.UTC, Reason: msg.Reason, Link: link}
	if d.Contact != nil {
		body.To, body.Name = d.Contact.Address, d.Contact.Name
	}
	body.Subject, body.Text, err = s.templates.WriteFrom(order.Sender{Company: s.company, Link: link}, msg, o, d)
	return body, err
}

// Enabled reports whether any channel is configured.
func (m *Messenger) Enabled() bool { return len(m.settings.Load().transports) > 0 }

// Channels returns the configured channels that can reach the contact in d.
func (m *Messenger) Channels(d *order.Details) (names []string) {
	for _, c := range m.channels {
		if m.settings.Load().reaches(c.name, d) {
			names = append(names, c.name)
		}
	}
	return names
}

// ChannelMessage is a message on one channel.
type ChannelMessage struct {
	order.Message
	Channel string
}

// History returns the sent and unsent messages of an order on all channels, oldest first.
func (m *Messenger) History(ctx context.Context, id string) (all []ChannelMessage, err error) {
	for _, c := range m.channels {
		box, err := c.outboxes.Get(ctx, id)
		if err != nil {
			return nil, err
		}
		for _, msg := range box.Value.Messages {
			all = append(all, ChannelMessage{msg, c.name})
		}
	}
	slices.SortStableFunc(all, func(a, b ChannelMessage) int { return a.Made.Compare(b.Made) })
	return all, nil
}

// portIn returns an order with its details. Only a port-in has messages and a status page.
func (m *Messenger) portIn(ctx context.Context, id string) (Order, *order.Details, error) {
	o, err := m.orders.Get(ctx, id)
	switch {
	case err != nil:
		return o, nil, err
	case !o.Exists():
		return o, nil, errUnknownOrder(id)
	case o.Value.Order.Kind != order.PortIn:
		return o, nil, Errorf(Refused, "order %s is not a port-in, so it has no customer messages or status page", id)
	}
	d, err := m.details.Get(ctx, id)
	return o, &d.Value, err
}

// Preview is a message that was rendered without being sent.
type Preview struct {
	Delivery
	Current  bool // it can be resent
	Channels []string
}

// Preview renders a kind of message for an order, or the current one if kind is empty.
func (m *Messenger) Preview(ctx context.Context, id string, kind order.MessageKind) (Preview, error) {
	doc, d, err := m.portIn(ctx, id)
	if err != nil {
		return Preview{}, err
	}
	s, o := m.settings.Load(), &doc.Value.Order
	msg := o.CurrentMessage()
	current := kind == "" || kind == msg.Kind
	switch {
	case current && msg.Kind != "":
	case current:
		return Preview{}, Errorf(NoMessage, "order %s has no customer message for its current state", id)
	case kind == order.WasRefused:
		return Preview{}, Errorf(NoMessage, "cannot preview the \"refused\" message: order %s has no open rejection", id)
	case kind == order.DateIs && o.FOC == nil:
		return Preview{}, Errorf(NoMessage, "cannot preview the \"date\" message: order %s has no FOC date", id)
	default:
		if msg = (order.Message{Kind: kind}); kind == order.DateIs {
			msg.Due, msg.Until = o.FOC.Due, o.FOC.Until
		}
	}
	link, err := m.links.get(ctx, o, s.statusURL)
	if err != nil {
		return Preview{}, err
	}
	if link.State == LinkNone {
		link.URL = s.statusURL + linkPlaceholder
	}
	body, err := s.render(o, d, &msg, link.URL)
	return Preview{body, current, m.Channels(d)}, err
}

// Resend queues the current message of an order again, on one channel or, if only is empty, on all
// that reach the contact. kind must name that message, so that the operator sends what they saw.
func (m *Messenger) Resend(ctx context.Context, who, id string, kind order.MessageKind, only string) error {
	doc, d, err := m.portIn(ctx, id)
	if err != nil {
		return err
	}
	o, channels := &doc.Value.Order, m.Channels(d)
	switch current := o.CurrentMessage().Kind; {
	case current == "":
		return Errorf(NoMessage, "order %s has no customer message for its current state", id)
	case current != kind:
		return Errorf(NoMessage, "cannot resend the %q message: the current message for order %s is the %q message", kind, id, current)
	case d.Contact == nil || d.Contact.Address == "":
		return Errorf(MessagesOff, "order %s has no contact; add one with cutoverctl orders contact %s ADDRESS", id, id)
	case len(channels) == 0 || only != "" && !slices.Contains(channels, only):
		return Errorf(MessagesOff, "cannot reach the contact of order %s. To send email, set customers.smtp and give the contact an email address. To use a webhook, set customers.webhook", id)
	}
	for _, c := range m.channels {
		if !slices.Contains(channels, c.name) || only != "" && only != c.name {
			continue
		}
		_, err := c.outboxes.Update(ctx, id, func(box *docstore.Doc[Outbox]) (ledger.Note, error) {
			if box.Value.OrderRevision > uint64(doc.Revision) {
				return ledger.Note{}, Errorf(Conflict, "order %s just changed; preview the message again", id)
			}
			box.Value = Outbox{o.Resend(box.Value.Messages, who, m.now()), uint64(doc.Revision)}
			return ledger.Note{Kind: "customer_message_resent", Who: who, Order: id, Detail: docstore.Detail(docstore.Fields{"message": kind, "channel": c.name})}, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
