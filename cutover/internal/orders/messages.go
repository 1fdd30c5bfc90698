package orders

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/webhook"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

const (
	messagesKind   = "messages"
	deliverTimeout = 5 * time.Second // shorter than a lease
	firstBackoff   = 2 * time.Second
	maxBackoff     = 10 * time.Minute
)

// Outbox holds the sent and unsent messages to the customer of one order.
type Outbox struct {
	Messages []order.Message `json:"messages"`
	// OrderRevision is the document revision of the order that they were last derived from. It
	// keeps an edge with an older read from undoing that.
	OrderRevision uint64 `json:"order"`
}

// pending returns the index of the next message to send, or -1.
func (b *Outbox) pending() int {
	return slices.IndexFunc(b.Messages, func(m order.Message) bool { return m.Waits() })
}

// finished reports that the last message of a port was handled. Until then the outbox stays open,
// so that the final message is queued even if the edge that closed the order crashed.
func (b *Outbox) finished() bool {
	last := len(b.Messages) - 1
	return last < 0 || b.pending() < 0 && (b.Messages[last].Past || b.Messages[last].Kind == order.PortIsDone)
}

// Delivery is the body of the webhook that carries a message.
type Delivery struct {
	ID       string    `json:"id"` // the same for each attempt
	Order    string    `json:"order"`
	Customer string    `json:"customer_assignment"`
	Message  string    `json:"message"` // sign, submitted, date, refused, done
	At       time.Time `json:"at"`
	To       string    `json:"to"`
	Name     string    `json:"name,omitempty"`
	Subject  string    `json:"subject"`
	Text     string    `json:"text"`
	Due      time.Time `json:"due,omitzero"`
	Until    time.Time `json:"until,omitzero"`
	Reason   string    `json:"reason,omitempty"`
}

// Messenger notifies customers about their orders through a webhook.
type Messenger struct {
	messages *docstore.Collection[Outbox]
	orders   docstore.Reader[OrderData]
	details  docstore.Reader[order.Details]
	now      func() time.Time
	endpoint atomic.Pointer[endpoint] // nil if none is configured
}

type endpoint struct {
	receiver  *webhook.Receiver
	templates *order.Letters
}

func newMessenger(store *docstore.Store, orders docstore.Reader[OrderData], details docstore.Reader[order.Details]) *Messenger {
	return &Messenger{messages: docstore.Claim(store, messagesKind, (*Outbox).finished).PartOf(OrderKind), orders: orders, details: details, now: store.Now}
}

// Outboxes returns read access to the messages, by order.
func (m *Messenger) Outboxes() docstore.Reader[Outbox] { return m.messages.Reader() }

// Configure replaces the webhook; an empty url turns messages off. templates override the default
// text by kind of message. On error, the old configuration stays.
func (m *Messenger) Configure(url string, secret []byte, templates map[string]string) error {
	var next *endpoint
	if url != "" {
		own := map[order.MessageKind]string{}
		for kind, text := range templates {
			own[order.MessageKind(kind)] = text
		}
		letters, err := order.NewLetters(own)
		if err != nil {
			return fmt.Errorf("messages to customers: %w", err)
		}
		next = &endpoint{webhook.New(url, secret, deliverTimeout), letters}
	}
	if old := m.endpoint.Swap(next); old != nil {
		old.receiver.Close()
	}
	return nil
}

// Enabled reports whether a webhook is configured.
func (m *Messenger) Enabled() bool { return m.endpoint.Load() != nil }

// Worker returns the job that delivers messages.
func (m *Messenger) Worker() docstore.Worker {
	return docstore.Worker{Name: "send customer messages", Lease: "messages", On: []string{OrderKind, detailsKind, messagesKind},
		Enabled: m.Enabled, Run: m.Deliver}
}

func hasContact(d *order.Details) bool { return d.Contact != nil && d.Contact.Address != "" }

// queue derives the messages that o calls for. It runs after each event, so that no state is
// skipped.
func (m *Messenger) queue(ctx context.Context, o Order) (box docstore.Doc[Outbox], err error) {
	if m.endpoint.Load() == nil {
		return box, nil
	}
	if d, err := m.details.Get(ctx, o.ID); err != nil || !hasContact(&d.Value) {
		return box, err
	}
	return m.messages.Update(ctx, o.ID, func(box *docstore.Doc[Outbox]) (ledger.Note, error) {
		next := o.Value.Order.Messages(box.Value.Messages, m.now())
		if box.Value.OrderRevision > uint64(o.Revision) || slices.Equal(next, box.Value.Messages) {
			return ledger.Note{}, docstore.ErrUnchanged
		}
		box.Value = Outbox{next, uint64(o.Revision)}
		return ledger.Note{}, nil
	})
}

// Deliver sends the next message of each order. It stops at the first failure, because the receiver
// may be down.
func (m *Messenger) Deliver(ctx context.Context, pass *docstore.Pass) error {
	open, err := m.orders.Open(ctx)
	unfinished, err2 := m.messages.Open(ctx)
	if err = cmp.Or(err, err2); err != nil {
		return err
	}
	ids := slices.Compact(slices.Sorted(slices.Values(append(docstore.IDs(open), docstore.IDs(unfinished)...))))
	orders, err := m.orders.Lookup(ctx, ids)
	details, err2 := m.details.Lookup(ctx, ids)
	boxes, err3 := m.messages.Lookup(ctx, ids)
	if err = cmp.Or(err, err2, err3); err != nil {
		return err
	}
	var queueErr error
	for i, box := range boxes {
		o, sent := &orders[i].Value.Order, box.Value.Messages
		if !orders[i].Exists() || !hasContact(&details[i].Value) || len(sent) == 0 && Closed(o) {
			continue
		}
		if !slices.Equal(o.Messages(sent, m.now()), sent) { // a contact was added, or an edge crashed
			if box, err = m.queue(ctx, orders[i]); err != nil {
				queueErr = cmp.Or(queueErr, err)
				continue
			}
		}
		next := box.Value.pending()
		if next < 0 || !pass.Due(box.Value.Messages[next].Next, m.now()) {
			continue
		}
		if !pass.Held(ctx) {
			return nil
		}
		if err := m.send(ctx, o, &details[i].Value, box.Value.Messages[next]); err != nil {
			return err
		}
	}
	return queueErr
}

// send posts one message and records the result.
func (m *Messenger) send(ctx context.Context, o *order.Order, d *order.Details, msg order.Message) (err error) {
	to := m.endpoint.Load()
	if to == nil {
		return nil
	}
	// An order that is recreated after its deletion numbers its messages from 1 again. The creation
	// time keeps receivers from dropping those as duplicates.
	body := Delivery{ID: fmt.Sprintf("%s/%d/%d", o.ID, msg.Number, msg.Made.Unix()), Order: string(o.ID), Customer: string(o.CustomerAssignment),
		Message: string(msg.Kind), At: msg.Made, To: d.Contact.Address, Name: d.Contact.Name, Due: msg.Due.UTC, Until: msg.Until.UTC, Reason: msg.Reason}
	if body.Subject, body.Text, err = to.templates.Write(&msg, o, d); err == nil {
		var text []byte
		if text, err = json.Marshal(body); err == nil {
			err = to.receiver.Post(ctx, body.ID, text)
		}
	}
	if ctx.Err() != nil {
		return nil // this edge is stopping; the next one sends it
	}
	_, saveErr := m.messages.Update(ctx, string(o.ID), func(box *docstore.Doc[Outbox]) (ledger.Note, error) {
		i := slices.IndexFunc(box.Value.Messages, func(other order.Message) bool { return other.Number == msg.Number })
		if i < 0 {
			return ledger.Note{}, docstore.ErrUnchanged // the order was deleted
		}
		box.Value.Messages = slices.Clone(box.Value.Messages)
		msg := &box.Value.Messages[i]
		if msg.Tries++; err != nil {
			msg.Problem, msg.Next = fmt.Sprintf("%.300s", err), m.now().Add(min(firstBackoff<<min(msg.Tries-1, 20), maxBackoff))
			return ledger.Note{}, nil
		}
		msg.Taken, msg.To, msg.Problem, msg.Next = m.now(), body.To, "", time.Time{}
		return ledger.Note{Kind: "customer_told", Who: docstore.System, Order: box.ID, Detail: docstore.Detail(docstore.Fields{"message": msg.Kind, "subject": body.Subject})}, nil
	})
	return cmp.Or(err, saveErr)
}
