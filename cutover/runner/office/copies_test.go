package office

import (
	"bytes"
	"encoding/json"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
)

// A store that is emptied, or that comes back as it was yesterday, gets back what people
// have planned since, and what is armed can be acted on.
func TestWhatTheStoreLostComesBack(t *testing.T) {
	for name, since := range map[string]bool{"emptied": false, "as it was before the arming": true} {
		t.Run(name, func(t *testing.T) {
			h := newFixture(t)
			h.goes(h.Run)
			h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
			h.acknowledges()
			yesterday := h.dump()
			h.must(h.acts("arm"))
			h.until("the copies to know", h.copiedArmed)
			if !since {
				yesterday = nil
			}
			h.comesBackWith(yesterday)
			h.until("the order to be armed again", func() bool {
				p, err := h.db.orders.read(t.Context(), "o-1")
				return err == nil && p.Exists() && p.Value.Order.Live != nil && p.Value.Order.Live.Phase == order.Armed
			})
			h.until("the cutover to be cancelled", func() bool {
				p, err := h.Proposal(t.Context(), "c-1", "cancel", "")
				return err == nil && len(p.Hinders) == 0 && h.acts("cancel") == nil
			})
			if c, err := h.Cutover(t.Context(), "c-1"); err != nil || c.Phase != "cancelled" {
				t.Errorf("%+v %v", c, err)
			}
		})
	}
}

// copiedArmed says that this edge's copy has the order as armed.
func (h *fixture) copiedArmed() bool {
	h.t.Helper()
	text, err := h.run.KeptDocuments()
	h.must(err)
	var o orders.OrderData
	c, _ := docstore.ReadCopies(bytes.NewReader(text)) // its last line may be incomplete
	if c.Documents["orders"]["o-1"].Bytes == nil {
		return false
	}
	h.must(json.Unmarshal(c.Documents["orders"]["o-1"].Bytes, &o))
	return o.Order.Live != nil && o.Order.Live.Phase == order.Armed
}

func (h *fixture) dump() map[string]string {
	h.t.Helper()
	all := map[string]string{}
	names, err := h.rdb.Keys(h.t.Context(), "*").Result()
	h.must(err)
	for _, name := range names {
		all[name], err = h.rdb.Dump(h.t.Context(), name).Result()
		h.must(err)
	}
	return all
}

// comesBackWith makes the store what it was, or empty.
func (h *fixture) comesBackWith(all map[string]string) {
	h.t.Helper()
	_, err := h.rdb.TxPipelined(h.t.Context(), func(p redis.Pipeliner) error {
		p.FlushAll(h.t.Context())
		for name, value := range all {
			p.Restore(h.t.Context(), name, 0, value)
		}
		if all != nil { // a server that is started from an older copy continues no history
			p.HSet(h.t.Context(), "speakops:chain:{chain}:state", "replid", "of another server")
		}
		return nil
	})
	h.must(err)
}
