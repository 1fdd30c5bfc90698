package runner

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cutover/internal/webhook"
	"github.com/speakops/sipedge/cutover/ledger"
)

// Webhook is told of every entry of the store's journal that concerns people,
// in order. It is repeated until the receiver answers 2xx.
type Webhook struct {
	URL    string
	Secret []byte // signs the body; nil: unsigned
}

const (
	hookTimeout = 10 * time.Second
	hookFirst   = time.Second // pause after a first failure; doubled up to
	hookMost    = 5 * time.Minute
	// hookGiveUp is how long one entry is tried before it is left out, which the
	// journal says: a receiver that was away for a day reads the journal.
	hookGiveUp = 24 * time.Hour
	hookLease  = 30 * time.Second // one edge at a time delivers to one receiver
)

// untold are the journal's entries that are no concern of people.
var untold = map[string]bool{"acknowledged": true, "reported": true, "webhook_skipped": true}

// cursor is how far deliveries to one receiver have got, and who delivers.
type cursor struct {
	After string    `json:"after"` // id of the last entry that was delivered
	Owner string    `json:"owner"`
	Until time.Time `json:"until"` // store time
	Since time.Time `json:"since,omitzero"`
}

// notifier tells receivers of webhooks what the journal says.
type notifier struct {
	*state
	receivers chan []Webhook
	current   atomic.Pointer[[]Webhook] // nil until SetWebhooks is called
}

// SetWebhooks tells other receivers from now on, until ctx ends; Run must go on.
func (n *notifier) SetWebhooks(ctx context.Context, all []Webhook) error {
	select {
	case n.receivers <- all:
		n.current.Store(&all)
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// webhooks delivers to the receivers there are, and begins anew with others.
func (n *notifier) webhooks(ctx context.Context) error {
	for all := n.opts.Webhooks; ctx.Err() == nil; {
		turn, stop := context.WithCancel(ctx)
		g, turn := errgroup.WithContext(turn)
		for _, h := range all {
			g.Go(func() error { return n.hooks(turn, h) })
		}
		select {
		case all = <-n.receivers:
		case <-turn.Done():
		}
		stop()
		if err := g.Wait(); err != nil {
			return err
		}
	}
	return nil
}

// hooks delivers to one receiver while this edge holds its lease.
func (n *notifier) hooks(ctx context.Context, h Webhook) error {
	name := sha256.Sum256([]byte(h.URL))
	d := &delivery{state: n.state, hook: h, id: hex.EncodeToString(name[:8]), to: webhook.New(h.URL, h.Secret, hookTimeout)}
	defer d.to.Close()
	var err error
	if d.cursors, err = n.opts.Chain.Documents("webhooks"); err != nil {
		return err
	}
	pause := hookFirst
	for ctx.Err() == nil {
		more, err := d.turn(ctx)
		switch {
		case err == nil && more:
			pause = hookFirst
			continue
		case err == nil:
			n.said.over(n.log, "webhook "+h.URL)
			pause = hookFirst
		case ctx.Err() == nil:
			n.said.once(n.log, "webhook "+h.URL, err)
			pause = min(2*pause, hookMost)
		}
		_ = sleep(ctx, pause)
	}
	return nil
}

// delivery is one receiver.
type delivery struct {
	*state
	hook    Webhook
	id      string
	to      *webhook.Receiver
	cursors *ledger.Documents
	after   string // the cursor's position when it was last read
}

// turn takes the lease and delivers a page of entries; more says that there may
// be another.
func (d *delivery) turn(ctx context.Context) (more bool, err error) {
	if v := d.View(); v.Err == nil && v.Head.ID == d.after {
		return false, nil // nothing to deliver, so the lease may lapse
	}
	doc, there, err := d.cursors.Read(ctx, d.id)
	if err != nil {
		return false, err
	}
	var c cursor
	if there {
		if err := json.Unmarshal(doc.Bytes, &c); err != nil {
			return false, fmt.Errorf("webhook cursor %s: %w", d.id, err)
		}
	}
	d.after = c.After
	now, me := d.opts.Clock.Now().Latest, string(d.Self())
	if c.Owner != me && now.Before(c.Until) {
		return false, nil // another edge delivers
	}
	c.Owner = me
	expect := ledger.Absent
	if there {
		expect = ledger.Expect(doc.Revision)
	}
	if expect, err = d.hold(ctx, &c, expect); err != nil {
		return false, err
	}
	entries, err := d.opts.Chain.Entries(ctx, c.After, 100)
	for i := range entries {
		if err := d.deliver(ctx, &entries[i], &c); err != nil {
			_, _ = d.hold(ctx, &c, expect) // Since is kept
			return false, err
		}
		c.After, c.Since = entries[i].ID, time.Time{}
		if expect, err = d.hold(ctx, &c, expect); err != nil {
			return false, err
		}
	}
	return len(entries) > 0, err
}

// hold writes the cursor and prolongs the lease. An edge that lost it stops here.
func (d *delivery) hold(ctx context.Context, c *cursor, expect ledger.Expect) (ledger.Expect, error) {
	c.Until = d.opts.Clock.Now().Latest.Add(hookLease)
	text, err := json.Marshal(c)
	if err != nil {
		return expect, err
	}
	revision, err := d.cursors.Write(ctx, ledger.Change{ID: d.id, Expect: expect, Bytes: text})
	return ledger.Expect(revision), err
}

// deliver posts one entry. An entry that could not be delivered for a day is
// left out, and the journal says so.
func (d *delivery) deliver(ctx context.Context, e *ledger.Entry, c *cursor) error {
	if untold[e.Kind()] {
		return nil
	}
	body, err := json.Marshal(LineOf(e))
	if err != nil {
		return err
	}
	err = d.to.Post(ctx, e.ID, body)
	if err == nil {
		return nil
	}
	now := d.opts.Clock.Now().Mid()
	switch {
	case c.Since.IsZero():
		c.Since = now
	case now.Sub(c.Since) > hookGiveUp:
		detail, _ := json.Marshal(map[string]string{"url": d.hook.URL, "entry": e.ID, "error": err.Error()})
		_, err := d.opts.Chain.Note(ctx, "webhook/"+d.id+"/"+e.ID, ledger.Note{Kind: "webhook_skipped", Who: c.Owner, Detail: string(detail)})
		return err
	}
	return err
}

// Sign makes a webhook's signature at an instant.
func Sign(secret []byte, at time.Time, body []byte) string { return webhook.Sign(secret, at, body) }
