package orders

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/email"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

const (
	firstBackoff = 2 * time.Second
	maxBackoff   = 10 * time.Minute
	renewEvery   = time.Second // how often the lease is checked during a delivery
)

// Outbox holds the sent and unsent messages of one order on one channel.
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

// Delivery is a rendered message, and the body of the webhook that carries it.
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
	Link     string    `json:"status_url,omitempty"`
}

// channel is one means of reaching customers. Each has its own outboxes and worker, so an outage or
// a retry on one never delays or repeats a message on another.
type channel struct {
	name     string
	kind     string // of its documents, and the name of its lease
	outboxes *docstore.Collection[Outbox]
}

func newChannel(store *docstore.Store, name, kind string) *channel {
	return &channel{name, kind, docstore.Claim(store, kind, (*Outbox).finished).PartOf(OrderKind)}
}

// queue derives the messages that o calls for. It runs after each event, so that no state is
// skipped.
func (m *Messenger) queue(ctx context.Context, o Order) error {
	s := m.settings.Load()
	if len(s.transports) == 0 {
		return nil
	}
	d, err := m.details.Get(ctx, o.ID)
	for _, c := range m.channels {
		if s.reaches(c.name, &d.Value) {
			_, queueErr := c.queue(ctx, o, m.now())
			err = errors.Join(err, queueErr)
		}
	}
	return err
}

func (c *channel) queue(ctx context.Context, o Order, now time.Time) (docstore.Doc[Outbox], error) {
	return c.outboxes.Update(ctx, o.ID, func(box *docstore.Doc[Outbox]) (ledger.Note, error) {
		next := o.Value.Order.Messages(box.Value.Messages, now)
		if box.Value.OrderRevision > uint64(o.Revision) || slices.Equal(next, box.Value.Messages) {
			return ledger.Note{}, docstore.ErrUnchanged
		}
		box.Value = Outbox{next, uint64(o.Revision)}
		return ledger.Note{}, nil
	})
}

// Workers returns the jobs that deliver messages, one per channel.
func (m *Messenger) Workers() (all []docstore.Worker) {
	for _, c := range m.channels {
		all = append(all, docstore.Worker{Name: "send customer messages by " + c.name, Lease: c.kind, On: []string{OrderKind, detailsKind, c.kind},
			Enabled: func() bool { return m.settings.Load().transports[c.name] != nil },
			Run:     func(ctx context.Context, pass *docstore.Pass) error { return m.deliver(ctx, c, pass) }})
	}
	return all
}

// deliver sends the next message of each order. It stops at the first temporary failure, because the
// receiver may be down.
func (m *Messenger) deliver(ctx context.Context, c *channel, pass *docstore.Pass) error {
	open, err := m.orders.Open(ctx)
	unfinished, err2 := c.outboxes.Open(ctx)
	if err = cmp.Or(err, err2); err != nil {
		return err
	}
	ids := slices.Compact(slices.Sorted(slices.Values(append(docstore.IDs(open), docstore.IDs(unfinished)...))))
	orders, err := m.orders.Lookup(ctx, ids)
	details, err2 := m.details.Lookup(ctx, ids)
	boxes, err3 := c.outboxes.Lookup(ctx, ids)
	if err = cmp.Or(err, err2, err3); err != nil {
		return err
	}
	var queueErr error
	for i, box := range boxes {
		s, o, sent := m.settings.Load(), &orders[i].Value.Order, box.Value.Messages
		if !orders[i].Exists() || !s.reaches(c.name, &details[i].Value) || len(sent) == 0 && Closed(o) {
			continue
		}
		if !slices.Equal(o.Messages(sent, m.now()), sent) { // a contact was added, or an edge crashed
			if box, err = c.queue(ctx, orders[i], m.now()); err != nil {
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
		stop := keepLease(ctx, pass)
		err := m.send(ctx, s, c, o, &details[i].Value, box.Value.Messages[next])
		if stop(); err != nil {
			return err
		}
	}
	return queueErr
}

// keepLease renews the lease of a pass until stop is called. A mail server can take longer than one
// term, and another edge would then send the same message.
func keepLease(ctx context.Context, pass *docstore.Pass) (stop func()) {
	done, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for {
			select {
			case <-done:
				return
			case <-time.After(renewEvery):
				pass.Held(ctx)
			}
		}
	}()
	return func() { close(done); <-stopped }
}

// send delivers one message and records the result. It returns an error if the message is to be
// retried.
func (m *Messenger) send(ctx context.Context, s *settings, c *channel, o *order.Order, d *order.Details, msg order.Message) error {
	var body Delivery
	link, err := m.links.ensure(ctx, o, s.statusURL)
	if err == nil {
		body, err = s.render(o, d, &msg, link.URL)
	}
	if err == nil {
		err = s.transports[c.name](ctx, &body)
	}
	if err != nil && ctx.Err() != nil {
		return nil // this edge is stopping; the next one sends it
	}
	_, rejected := errors.AsType[*email.RejectedError](err)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), webhookTimeout) // an unrecorded delivery is repeated
	defer cancel()
	_, saveErr := c.outboxes.Update(ctx, string(o.ID), func(box *docstore.Doc[Outbox]) (ledger.Note, error) {
		i := slices.IndexFunc(box.Value.Messages, func(other order.Message) bool { return other.Number == msg.Number })
		if i < 0 {
			return ledger.Note{}, docstore.ErrUnchanged // the order was deleted
		}
		box.Value.Messages = slices.Clone(box.Value.Messages)
		msg := &box.Value.Messages[i]
		msg.Tries++
		kind, fields := "customer_told", docstore.Fields{"message": msg.Kind, "subject": body.Subject, "channel": c.name}
		switch {
		case err == nil:
			msg.Taken, msg.To, msg.Problem, msg.Next = m.now(), body.To, "", time.Time{}
		case rejected:
			msg.Failed, msg.To, msg.Problem, msg.Next = true, body.To, fmt.Sprintf("%.300s", err), time.Time{}
			kind, fields["problem"] = "customer_message_failed", msg.Problem
		default:
			msg.Problem, msg.Next = fmt.Sprintf("%.300s", err), m.now().Add(min(firstBackoff<<min(msg.Tries-1, 20), maxBackoff))
			return ledger.Note{}, nil
		}
		return ledger.Note{Kind: kind, Who: docstore.System, Order: box.ID, Detail: docstore.Detail(fields)}, nil
	})
	if rejected {
		m.log.Warn("customer email rejected", "order", o.ID, "message", msg.Kind, "error", err)
		return saveErr
	}
	return cmp.Or(err, saveErr)
}
