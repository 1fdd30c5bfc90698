package office

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/portout"
)

// untold lets no event reach the store for the sake of one context, as when the edge crashes then.
type untold struct{ counting }

type untoldKey struct{}

func (untold) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		if kind, ok := ctx.Value(untoldKey{}).(string); ok && strings.Contains(fmt.Sprint(cmd.Args()), kind) {
			err := errors.New("the edge is gone")
			cmd.SetErr(err)
			return err
		}
		return next(ctx, cmd)
	}
}

// told counts the events of a kind.
func (h *fixture) told(kind string) (n int) {
	h.t.Helper()
	keys, err := h.rdb.Keys(h.t.Context(), "*:events").Result()
	h.must(err)
	for _, key := range keys {
		all, err := h.rdb.XRange(h.t.Context(), key, "-", "+").Result()
		h.must(err)
		for _, e := range all {
			if strings.Contains(fmt.Sprint(e.Values), kind) {
				n++
			}
		}
	}
	return n
}

// People hear of numbers that leave, and of requests that wait, though the edge that was about to
// tell them crashes.
func TestWhatACrashLeavesUntold(t *testing.T) {
	h := newFixture(t)
	h.rdb.AddHook(untold{})
	h.servesNumbers(nil)
	h.wanted("telnyx", "")
	h.until("the first reminder", func() bool { return len(h.pages()) == 1 })
	crashing := func(kind string) context.Context { return context.WithValue(t.Context(), untoldKey{}, kind) }

	p, err := h.db.portOuts.read(t.Context(), "o-1")
	h.must(err)
	if err := h.portOuts.Remind(crashing("order.port_out_unanswered"), p, portout.HalfTime); err == nil {
		t.Error("the reminder has reached the store")
	}
	if p, err = h.db.portOuts.read(t.Context(), "o-1"); err != nil || p.Value.Reminded != portout.Arrived {
		t.Errorf("nobody has heard of reminder %d: %v", p.Value.Reminded, err)
	}

	theirs := carrier.PortOut{ID: "r-1", At: portout.Gone, Numbers: h.order().Numbers, Received: time.Now()}
	const kind = "order.port_out_lost"
	for i, ctx := range []context.Context{crashing(kind), t.Context(), t.Context()} {
		if err := h.portOuts.Observe(ctx, "telnyx", "telnyx", &theirs); (err != nil) != (i == 0) {
			t.Errorf("%d: %v", i, err)
		}
	}
	if n := h.told(kind); n != 1 {
		t.Errorf("people were told %d times", n)
	}
}
