package office

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

// writes lets the edge write number records, and follow them as every edge does.
func (h *fixture) writes(grace time.Duration) *feed.Store {
	h.t.Helper()
	store, err := feed.NewStore(h.rdb, "speakops", feed.StoreOptions{})
	h.must(err)
	h.table.Range(func(n routing.Number) bool {
		n.Revision = 0
		_, err = store.Put(h.t.Context(), "", n, feed.Any)
		return err == nil
	})
	h.must(err)
	follow, err := feed.New(h.rdb, "speakops", h.table, feed.Options{Log: slog.New(slog.DiscardHandler)})
	h.must(err)
	h.goes(func(ctx context.Context) error {
		_ = follow.Follow(ctx) // ends with its context
		return nil
	})
	h.must(follow.Wait(h.t.Context()))
	h.o.Writer = store
	h.reopen()
	h.Adjust(false, grace)
	return store
}

// held waits until the records themselves say who holds the numbers.
func (h *fixture) held(store *feed.Store, by routing.RoutingAuthority) {
	h.t.Helper()
	h.until("the records to say "+by.String(), func() bool {
		all := 0
		h.must(store.Holders(h.t.Context(), h.order().Numbers, func(_ routing.PublicNumber, a routing.RoutingAuthority) {
			if a == by {
				all++
			}
		}))
		return all == len(h.order().Numbers)
	})
}

func (h *fixture) activated() {
	h.t.Helper()
	_, err := h.Tell(h.t.Context(), anna, "o-1", []byte(`{"event":"activation_seen"}`))
	h.must(err)
}

// Whatever comes between an activation and its folding into the records, they end where
// the timeline does, and the numbers can be armed again.
func TestRecordsFollowARollback(t *testing.T) {
	for name, story := range map[string]struct{ before, after func(f *fixture) }{
		"the activation was folded":             {before: (*fixture).activatedAndFolded},
		"the activation was not folded yet":     {before: (*fixture).activated},
		"the activation comes afterwards":       {after: (*fixture).activated},
		"an edge that was halted folds it late": {before: (*fixture).activated, after: (*fixture).foldsLate},
	} {
		t.Run(name, func(t *testing.T) {
			h := newFixture(t)
			store := h.writes(time.Hour)
			h.goes(h.sweeping) // the finalizer is called below, when it is its turn
			h.plans(time.Now().Add(30 * time.Minute).Truncate(time.Second))
			h.acknowledges()
			h.must(h.acts("arm"))
			h.must(h.acts("flip"))
			h.until("flipped", func() bool { return h.order().Live.Phase == order.Flipped })
			if story.before != nil {
				story.before(h)
			}
			h.halted, _ = h.changes.State(t.Context(), "c-1")
			h.must(h.acts("rollback"))
			h.until("rolled back", func() bool { return h.order().Live.Phase == order.RolledBack })
			h.must(h.settle())
			if story.after != nil {
				story.after(h)
			}
			h.until("the numbers to be armable", func() bool {
				h.must(h.settle())
				l, err := h.Lint(t.Context(), "c-1")
				h.must(err)
				return l.Blocking == 0
			})
			h.held(store, routing.Legacy)
			h.must(h.acts("arm"))
			if o := h.order(); o.PortingState != routing.Ported || o.Live.Phase != order.Armed {
				t.Errorf("%s %+v", o.PortingState, o.Live)
			}
		})
	}
}

func (h *fixture) activatedAndFolded() {
	h.t.Helper()
	h.activated()
	h.must(h.settle())
	h.until("this edge's table to have it", func() bool {
		n, _ := h.table.Get(h.order().Numbers[0])
		return n.RoutingAuthority == routing.SpeakOps
	})
}

// foldsLate lets an edge that was halted before the rollback go on where it was.
func (h *fixture) foldsLate() {
	h.t.Helper()
	if err := h.settler.WriteRecords(h.t.Context(), h.halted, docstore.Absent[change.Settlement]("c-1")); !docstore.IsConflict(err) {
		h.t.Errorf("a folding out of turn: %v", err)
	}
	h.until("this edge's table to have it", func() bool {
		n, _ := h.table.Get(h.order().Numbers[0])
		return n.RoutingAuthority == routing.SpeakOps
	})
}

// A store that lost what was folded into the records gets it again, and only then is
// the timeline dropped.
func TestALostFoldingIsRepeated(t *testing.T) {
	h := newFixture(t)
	store := h.writes(time.Hour) // it must not settle before the records are lost
	h.plans(time.Now().Add(30 * time.Minute).Truncate(time.Second))
	h.acknowledges()
	stop := h.goes(h.Run)
	h.must(h.acts("arm"))
	h.must(h.acts("flip"))
	h.until("flipped", func() bool { return h.order().Live.Phase == order.Flipped })
	h.until("the first verdict", func() bool {
		p, err := h.db.watches.read(t.Context(), "c-1")
		return err == nil && p.Exists()
	})
	flipped := h.flippedAt()
	h.activated()
	h.until("folded", func() bool {
		p, err := h.db.settlements.read(t.Context(), "c-1")
		h.must(err)
		return p.Exists()
	})
	stop()
	_, err := store.Settle(t.Context(), "", h.order().Numbers[:1], routing.Legacy, "")
	h.must(err)
	h.Adjust(false, time.Second)
	h.goes(h.Run)
	h.until("settled", func() bool { return h.order().Live == nil })
	h.held(store, routing.SpeakOps)
	if at := h.flippedAt(); !at.Equal(flipped) {
		t.Errorf("it flipped at %s, and says %s once it has settled", flipped, at)
	}
}

// flippedAt is when the numbers changed hands, as the API says it.
func (h *fixture) flippedAt() time.Time {
	h.t.Helper()
	c, err := h.Cutover(h.t.Context(), "c-1")
	h.must(err)
	return *c.At
}
