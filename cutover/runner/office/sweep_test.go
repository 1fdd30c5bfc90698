package office

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// counting counts what the store is asked for the sake of one context.
type counting struct{ redis.Hook }

type asksKey struct{}

func (counting) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		if n, ok := ctx.Value(asksKey{}).(*atomic.Int64); ok {
			n.Add(1)
		}
		return next(ctx, cmd)
	}
}
func (counting) DialHook(next redis.DialHook) redis.DialHook { return next }
func (counting) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

// The list of cutovers costs the store the same, however long it has grown.
func TestManyCutoversAreOneLook(t *testing.T) {
	h := newFixture(t)
	h.rdb.AddHook(counting{})
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	asks := func(want int) int64 {
		t.Helper()
		_, err := h.Cutovers(t.Context()) // fills the caches
		h.must(err)
		var n atomic.Int64
		all, err := h.Cutovers(context.WithValue(t.Context(), asksKey{}, &n))
		h.must(err)
		if len(all) != want {
			t.Errorf("%d cutovers, want %d", len(all), want)
		}
		return n.Load()
	}
	few := asks(1)
	for i := range 20 {
		text := fmt.Sprintf(`{"zone":"UTC","cutover":{"id":"c-1%d","order":"o-1","purpose":"port_in","mode":"manual","window_open":"2030-01-01T00:00:00","window_close":"2030-01-02T00:00:00","on_close":"page"}}`, i)
		_, err := h.Plan(t.Context(), anna, admin.PlanFile{Text: text})
		h.must(err)
	}
	if many := asks(21); many != few || few == 0 {
		t.Errorf("%d questions for 21 cutovers, %d for one", many, few)
	}
}

// What nobody asks for any more goes: the numbers of a cutover that is over, and what
// came too late for a rehearsal.
func TestTheStoreIsTidied(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	h.acknowledges()
	h.must(h.acts("arm"))
	h.must(h.acts("cancel"))
	_, err := h.db.stages.write(t.Context(), docstore.Absent[order.Stage]("a/edge-9"), order.Stage{}, ledger.Note{})
	h.must(err)
	left := func() int64 { return h.rdb.HLen(t.Context(), "speakops:chain:{chain}:numbers").Val() }
	if left() == 0 {
		t.Fatal("nothing to tidy")
	}
	h.until("the index to be empty", func() bool {
		h.must(h.sweeper.Tidy(t.Context()))
		h.must(h.rehearser.Prune(t.Context()))
		return left() == 0
	})
	if all, err := h.db.stages.all(t.Context()); err != nil || len(all) != 1 {
		t.Errorf("a fresh answer is gone: %v %v", all, err)
	}
}
