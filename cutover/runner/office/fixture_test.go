package office

import (
	"context"
	"log/slog"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carriersync"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/monitor"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/cutover/runner"
)

// rawDocuments lets a test write documents behind the back of their owners, as another edge would.
type rawDocuments struct {
	orders      raw[orders.OrderData]
	details     raw[order.Details]
	messages    raw[orders.Outbox]
	stages      raw[order.Stage]
	settlements raw[change.Settlement]
	tallies     raw[monitor.Tally]
	watches     raw[monitor.Watch]
	links       raw[carriersync.Link]
	activations raw[carrier.Activation]
	portOuts    raw[portout.Request]
}

type raw[T any] struct{ c *docstore.Collection[T] }

func (r *raw[T]) claim(s *docstore.Store, kind string) { r.c = docstore.Claim[T](s, kind, nil) }

func (r raw[T]) read(ctx context.Context, id string) (docstore.Doc[T], error) {
	return r.c.Get(ctx, id)
}

func (r raw[T]) all(ctx context.Context) ([]docstore.Doc[T], error) { return r.c.All(ctx) }

func (r raw[T]) write(ctx context.Context, doc docstore.Doc[T], value T, note ledger.Note) (docstore.Doc[T], error) {
	doc.Value = value
	return r.c.Put(ctx, doc, note)
}

func openRaw(chain *ledger.Ledger, r *runner.Runner) (db rawDocuments) {
	s := docstore.New(docstore.Config{Ledger: chain, Edge: r, Now: time.Now, Log: slog.New(slog.DiscardHandler), Retry: time.Second})
	db.orders.claim(s, "orders")
	db.details.claim(s, "order_details")
	db.messages.claim(s, "messages")
	db.stages.claim(s, "stages")
	db.settlements.claim(s, "settlings")
	db.tallies.claim(s, "tallies")
	db.watches.claim(s, "watches")
	db.links.claim(s, "carrier_orders")
	db.activations.claim(s, "activations")
	db.portOuts.claim(s, "port_outs")
	return db
}

// reopen replaces the office, which must not be running, with one made from h.o.
func (h *fixture) reopen() {
	h.t.Helper()
	var err error
	h.Office, err = newOffice(h.o, h.now)
	h.must(err)
}

func (h *fixture) now() time.Time {
	return h.o.Clock.Now().Mid().UTC().Add(time.Duration(h.skew.Load()))
}

func (h *fixture) account(name string) *carriersync.Account {
	h.t.Helper()
	a, err := h.accounts.Get(name)
	h.must(err)
	return a
}

// viewIsCurrent waits until the runner has seen the chain as it is now.
func (h *fixture) viewIsCurrent() {
	h.t.Helper()
	since := time.Now()
	h.until("the runner to read the chain", func() bool { return h.run.View().Read.After(since) })
}

// sweep makes one pass of the sweeper and of the evidence worker, without any grace period.
func (h *fixture) sweep() error {
	h.viewIsCurrent()
	sweeper := *h.sweeper
	sweeper.Interval = 0
	if err := sweeper.Sweep(h.t.Context(), &docstore.Pass{}); err != nil {
		return err
	}
	return h.evidence.Check(h.t.Context(), &docstore.Pass{})
}

// sweeping runs the sweeper and no other worker.
func (h *fixture) sweeping(ctx context.Context) error { return h.store.Run(ctx, h.sweeper.Worker()) }

func (h *fixture) settle() error {
	h.viewIsCurrent()
	return h.settler.Settle(h.t.Context(), &docstore.Pass{})
}

func (h *fixture) stepActivation(id string) error {
	doc, err := h.db.activations.read(h.t.Context(), id)
	if err != nil {
		return err
	}
	return h.carriers.AdvanceActivation(h.t.Context(), doc)
}
