package docstore

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sort"
	"sync"

	"github.com/speakops/sipedge/cutover/ledger"
)

// cache holds the documents of one kind that have been asked for. The feed marks entries as stale,
// and the next reader fetches only those.
type cache[T any] struct {
	mu      sync.Mutex
	tracked bool            // whether anything was ever loaded
	stale   map[string]bool // IDs to fetch again
	reset   bool            // everything is stale

	refreshing mutex // guards the fields below

	docs       map[string]Doc[T] // includes absent documents that Lookup was asked for
	open       map[string]Doc[T] // the unfinished subset of docs
	sorted     []Doc[T]          // open, by ID; nil if out of date
	hasOpen    bool              // open is complete
	hasAll     bool              // docs is complete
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
func (c *Collection[T]) Open(ctx context.Context) ([]Doc[T], error) {
	return c.read(ctx, func(m *cache[T]) ([]Doc[T], error) {
		if !m.hasOpen {
			raw, err := c.docs.Open(ctx)
			if err != nil {
				return nil, err
			}
			c.retire(ctx, c.load(ctx, raw))
			m.hasOpen = true
		}
		if m.sorted == nil {
			m.sorted = sortedByID(m.open)
		}
		return m.sorted, nil
	})
}

// All implements Reader.
func (c *Collection[T]) All(ctx context.Context) ([]Doc[T], error) {
	return c.read(ctx, func(m *cache[T]) ([]Doc[T], error) {
		if !m.hasAll {
			raw, err := c.docs.Scan(ctx)
			if err != nil {
				return nil, err
			}
			c.load(ctx, raw)
			m.hasAll = true
		}
		return sortedByID(m.docs), nil
	})
}

// Lookup implements Reader.
func (c *Collection[T]) Lookup(ctx context.Context, ids []string) ([]Doc[T], error) {
	if len(ids) == 0 {
		return nil, nil
	}
	return c.read(ctx, func(m *cache[T]) ([]Doc[T], error) {
		missing := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { _, ok := m.docs[id]; return ok || m.hasAll })
		raw, err := c.docs.Fetch(ctx, missing)
		if err != nil {
			return nil, err
		}
		c.load(ctx, raw)
		found := make([]Doc[T], len(ids))
		for i, id := range ids {
			if _, ok := m.docs[id]; !ok {
				m.docs[id] = Absent[T](id)
			}
			found[i] = m.docs[id]
		}
		return found, nil
	})
}

// read brings the cache up to date and calls query with exclusive access to it.
func (c *Collection[T]) read(ctx context.Context, query func(*cache[T]) ([]Doc[T], error)) ([]Doc[T], error) {
	if err := c.store.catchUp(ctx, c.docs); err != nil {
		return nil, err
	}
	m := &c.cache
	if err := m.refreshing.lock(ctx); err != nil {
		return nil, err
	}
	defer m.refreshing.unlock()
	stale, all := m.takeStale()
	if all {
		m.docs, m.open, m.unreadable = map[string]Doc[T]{}, map[string]Doc[T]{}, map[string]string{}
		m.sorted, m.hasOpen, m.hasAll, stale = nil, false, false, nil
	}
	stale = slices.AppendSeq(stale, maps.Keys(m.unreadable)) // a repair by hand bypasses the feed
	raw, err := c.docs.Fetch(ctx, stale)
	if err != nil {
		m.invalidate(stale, false)
		return nil, err
	}
	for _, id := range stale {
		delete(m.docs, id)
		delete(m.open, id)
		m.sorted = nil
	}
	maps.DeleteFunc(m.unreadable, func(id, _ string) bool {
		return !slices.ContainsFunc(raw, func(d ledger.Document) bool { return d.ID == id })
	})
	c.retire(ctx, c.load(ctx, raw))
	return query(m)
}

// load decodes documents into the cache and returns those that are finished.
func (c *Collection[T]) load(ctx context.Context, raw []ledger.Document) (finished []ledger.Document) {
	m := &c.cache
	for i := range raw {
		doc, err := c.decode(&raw[i])
		m.docs[doc.ID], m.sorted = doc, nil
		delete(m.open, doc.ID)
		if err != nil {
			c.reportUnreadable(ctx, &raw[i], err)
			continue
		}
		delete(m.unreadable, doc.ID)
		if c.finished != nil && c.finished(&doc.Value) {
			finished = append(finished, raw[i])
		} else {
			m.open[doc.ID] = doc
		}
	}
	return finished
}

func (c *Collection[T]) retire(ctx context.Context, finished []ledger.Document) {
	_ = c.docs.Retire(ctx, finished) // if this fails, the next start retires them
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

func sortedByID[T any](docs map[string]Doc[T]) []Doc[T] {
	ids := make([]string, 0, len(docs))
	for id, doc := range docs {
		if doc.Exists() {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	sorted := make([]Doc[T], len(ids))
	for i, id := range ids {
		sorted[i] = docs[id]
	}
	return sorted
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
	if i := sort.Search(len(sorted), func(i int) bool { return sorted[i].ID >= id }); i < len(sorted) && sorted[i].ID == id {
		return sorted[i]
	}
	return Absent[T](id)
}
