package docstore

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/speakops/sipedge/cutover/ledger"
)

// lookupChunk is how many documents a reader loads before it lets other readers in, so that listing
// a long history does not hold up the workers.
const lookupChunk = 500

// cache holds the documents of one kind that have been asked for. The feed marks entries as stale,
// and the next reader fetches only those.
type cache[T any] struct {
	mu      sync.Mutex
	tracked bool            // whether anything was ever loaded
	stale   map[string]bool // IDs to fetch again
	reset   bool            // everything is stale

	refreshing *semaphore.Weighted // guards the fields below

	docs       map[string]*Doc[T] // includes absent and unreadable ones that were looked up
	open       map[string]bool    // the unfinished subset of docs
	hasOpen    bool               // open is complete
	sorted     []Doc[T]           // open, by ID; nil if out of date
	revisions  *revisionIndex     // of all documents; nil until they are listed
	keys       *keyIndex
	unreadable map[string]string // the error that was reported, by ID
}

func (c *cache[T]) invalidate(ids []string, all bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.reset = c.reset || all; !c.tracked {
		return
	}
	for _, id := range ids {
		c.stale[id] = true
	}
}

// takeStale returns what was invalidated since the last call.
func (c *cache[T]) takeStale() (ids []string, all bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	ids, all = slices.Collect(maps.Keys(c.stale)), c.reset || !c.tracked
	c.stale, c.reset, c.tracked = map[string]bool{}, false, true
	return ids, all
}

// Open implements Reader.
func (c *Collection[T]) Open(ctx context.Context) (open []Doc[T], err error) {
	if err := c.store.catchUp(ctx, c.kind); err != nil {
		return nil, err
	}
	err = c.withCache(ctx, func(m *cache[T]) error {
		if !m.hasOpen {
			raw, err := c.docs.Open(ctx)
			if err != nil {
				return err
			}
			c.loadChanged(ctx, raw)
			m.hasOpen = true
		}
		if m.sorted == nil {
			m.sorted = make([]Doc[T], len(m.open))
			for i, id := range slices.Sorted(maps.Keys(m.open)) {
				m.sorted[i] = *m.docs[id]
			}
		}
		open = m.sorted
		return nil
	})
	return open, err
}

// All implements Reader.
func (c *Collection[T]) All(ctx context.Context) ([]Doc[T], error) {
	if err := c.store.catchUp(ctx, c.kind); err != nil {
		return nil, err
	}
	return c.list(ctx, 0, nil)
}

// Since implements Reader.
func (c *Collection[T]) Since(ctx context.Context, t time.Time) ([]Doc[T], error) {
	if t.UnixMicro() <= 0 {
		return c.All(ctx)
	}
	open, err := c.Open(ctx)
	if err != nil {
		return nil, err
	}
	return c.list(ctx, uint64(t.UnixMicro()), IDs(open))
}

// list returns the documents with the given IDs or with a revision of at least first, sorted by ID.
func (c *Collection[T]) list(ctx context.Context, first uint64, ids []string) ([]Doc[T], error) {
	err := c.withCache(ctx, func(m *cache[T]) error {
		if m.revisions == nil {
			raw, err := c.docs.Revisions(ctx)
			if err != nil {
				return err
			}
			m.revisions = newRevisionIndex(raw)
		}
		ids = m.revisions.appendSince(ids, first)
		return nil
	})
	if err != nil {
		return nil, err
	}
	slices.Sort(ids)
	docs, err := c.lookup(ctx, slices.Compact(ids))
	return slices.DeleteFunc(docs, func(d Doc[T]) bool { return !d.Exists() }), err
}

// Lookup implements Reader.
func (c *Collection[T]) Lookup(ctx context.Context, ids []string) ([]Doc[T], error) {
	if len(ids) == 0 {
		return nil, nil
	}
	if err := c.store.catchUp(ctx, c.kind); err != nil {
		return nil, err
	}
	return c.lookup(ctx, ids)
}

func (c *Collection[T]) lookup(ctx context.Context, ids []string) ([]Doc[T], error) {
	found := make([]Doc[T], 0, len(ids))
	for chunk := range slices.Chunk(ids, lookupChunk) {
		err := c.withCache(ctx, func(m *cache[T]) error {
			raw, err := c.docs.Fetch(ctx, slices.DeleteFunc(slices.Clone(chunk), func(id string) bool { return m.docs[id] != nil }))
			if err != nil {
				return err
			}
			c.load(ctx, raw)
			for _, id := range chunk {
				if m.docs[id] == nil {
					m.docs[id] = new(Absent[T](id))
				}
				found = append(found, *m.docs[id])
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

// withCache refreshes the stale entries and calls use with exclusive access to the cache.
func (c *Collection[T]) withCache(ctx context.Context, use func(*cache[T]) error) error {
	m := &c.cache
	if err := m.refreshing.Acquire(ctx, 1); err != nil {
		return err
	}
	defer m.refreshing.Release(1)
	stale, all := m.takeStale()
	if all {
		m.docs, m.open, m.unreadable = map[string]*Doc[T]{}, map[string]bool{}, map[string]string{}
		m.sorted, m.revisions, m.keys, m.hasOpen, stale = nil, nil, newKeyIndex(), false, nil
	}
	stale = slices.AppendSeq(stale, maps.Keys(m.unreadable)) // a repair by hand bypasses the feed
	raw, err := c.docs.Fetch(ctx, stale)
	if err != nil {
		m.invalidate(stale, false)
		return err
	}
	for _, id := range stale {
		delete(m.docs, id)
		delete(m.open, id)
		m.revisions.remove(id)
		m.keys.remove(id)
		m.sorted = nil
	}
	c.loadChanged(ctx, raw)
	maps.DeleteFunc(m.unreadable, func(id, _ string) bool { return m.docs[id] == nil }) // deleted
	return use(m)
}

// loadChanged loads documents that are open in the index. It retires the finished ones, and leaves
// them out of the cache until they are asked for.
func (c *Collection[T]) loadChanged(ctx context.Context, raw []ledger.Document) {
	finished := c.load(ctx, raw)
	for _, d := range finished {
		delete(c.cache.docs, d.ID)
	}
	_ = c.docs.Retire(ctx, finished) // if this fails, the next start retires them
}

// load decodes documents into the cache and returns those that are finished.
func (c *Collection[T]) load(ctx context.Context, raw []ledger.Document) (finished []ledger.Document) {
	m := &c.cache
	for i := range raw {
		doc, err := c.decode(&raw[i])
		m.docs[doc.ID], m.sorted = &doc, nil
		m.revisions.set(doc.ID, raw[i].Revision)
		delete(m.open, doc.ID)
		if err != nil {
			c.reportUnreadable(ctx, &raw[i], err)
			continue
		}
		delete(m.unreadable, doc.ID)
		if c.keys != nil {
			m.keys.set(doc.ID, c.keys(&doc.Value))
		}
		if c.finished != nil && c.finished(&doc.Value) {
			finished = append(finished, raw[i])
		} else {
			m.open[doc.ID] = true
		}
	}
	return finished
}

func (c *Collection[T]) reportUnreadable(ctx context.Context, raw *ledger.Document, err error) {
	if c.cache.unreadable[raw.ID] == err.Error() {
		return
	}
	c.cache.unreadable[raw.ID] = err.Error()
	journal := Journal{c.store.cfg.Ledger, c.store.log}
	key := fmt.Sprintf("unreadable/%s/%.60s/%d", c.kind, raw.ID, raw.Revision)
	c.store.log.Failure("cannot raise alert", journal.AlertOnce(ctx, "cutover", key, Alert("document_unreadable", err.Error())))
}

// IDs returns the IDs of docs.
func IDs[T any](docs []Doc[T]) []string {
	ids := make([]string, len(docs))
	for i := range docs {
		ids[i] = docs[i].ID
	}
	return ids
}

// Find returns the document with the given ID from the result of Open or All.
func Find[T any](sorted []Doc[T], id string) Doc[T] {
	if i, ok := slices.BinarySearchFunc(sorted, id, func(d Doc[T], id string) int { return cmp.Compare(d.ID, id) }); ok {
		return sorted[i]
	}
	return Absent[T](id)
}
