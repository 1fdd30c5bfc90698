package console

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

const (
	// archiveOverlap covers the difference between this edge's clock and that of Redis.
	archiveOverlap = 5 * time.Second
	// archiveMaxIdle is how long an unused archive stays valid. After that, deletions may have
	// left the journal window.
	archiveMaxIdle = time.Hour
)

// archive caches the closed orders, so that a page transfers only the open orders and those that
// closed since the previous page.
type archive struct {
	mu     sync.Mutex
	read   time.Time
	closed map[string]*workItem
}

// update returns the open orders and all closed ones. deleted returns the IDs of the orders that
// were deleted after a time.
func (a *archive) update(ctx context.Context, api *client.Client, now time.Time, deleted func(after time.Time) []string) (open []admin.Order, done []*workItem, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	since := a.read.Add(-archiveOverlap)
	if now.Sub(a.read) > archiveMaxIdle {
		a.closed, since = map[string]*workItem{}, time.Unix(0, 0)
	}
	orders, err := api.RecentOrders(ctx, since)
	if err != nil {
		return nil, nil, err
	}
	for _, id := range deleted(since) {
		delete(a.closed, id)
	}
	for i := range orders {
		if o := &orders[i]; isClosed(o) && !portOutOpen(o) {
			a.closed[o.Order] = new(newWorkItem(o, nil, nil, admin.Person{}, now))
		} else {
			delete(a.closed, o.Order)
			open = append(open, *o)
		}
	}
	a.read = now
	return open, slices.AppendSeq(make([]*workItem, 0, len(a.closed)), maps.Values(a.closed)), nil
}

// allWork returns every order and the unfinished switches, in no particular order.
func (c *Console) allWork(v *visit) ([]*workItem, error) {
	past, err := c.past.read(v.ctx(), c.as(watcher, readWithin))
	if err != nil {
		return nil, err
	}
	open, done, err := c.archive.update(v.ctx(), v.api, time.Now(), func(after time.Time) (ids []string) {
		for _, e := range past(func(e *admin.JournalEntry) bool { return e.Kind == "order_deleted" && e.At.After(after) }) {
			ids = append(ids, e.Order)
		}
		return ids
	})
	if err != nil {
		return nil, err
	}
	cutovers, err := v.api.RecentCutovers(v.ctx(), v.clock.now, "phase!=settled,cancelled")
	if err != nil {
		return nil, err
	}
	edges, err := v.api.Edges(v.ctx())
	return append(done, workItems(open, cutovers, edges, v.by, v.clock.now)...), err
}
