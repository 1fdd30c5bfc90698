package docstore

import (
	"context"
	"maps"
	"slices"
)

// Key is a secondary key of a document, such as a carrier's ID for an order. Several documents can
// have the same key.
type Key struct{ Kind, Scope, Value string }

// IndexBy declares the secondary keys of c's documents, and returns c. Like Claim, it must be called
// before the store is used.
func (c *Collection[T]) IndexBy(keys func(*T) []Key) *Collection[T] {
	c.keys = keys
	return c
}

// ByKey returns the documents that have key, finished or not, sorted by ID. The index is kept in
// memory: the first call reads every document, and later calls read only those that changed.
func (c *Collection[T]) ByKey(ctx context.Context, key Key) ([]Doc[T], error) {
	if err := c.store.catchUp(ctx, c.kind); err != nil {
		return nil, err
	}
	var filled *keyIndex // a reset of the cache replaces the index, and the new one must be filled again
	for {
		var ids []string
		complete := false
		err := c.withCache(ctx, func(m *cache[T]) error {
			m.keys.complete = m.keys.complete || m.keys == filled
			filled, complete, ids = m.keys, m.keys.complete, slices.Sorted(maps.Keys(m.keys.ids[key]))
			return nil
		})
		if err != nil {
			return nil, err
		}
		if complete {
			docs, err := c.lookup(ctx, ids)
			return slices.DeleteFunc(docs, func(d Doc[T]) bool { return !d.Exists() }), err
		}
		if _, err := c.list(ctx, 0, nil); err != nil {
			return nil, err
		}
	}
}

// keyIndex holds the secondary keys of every document that the cache has loaded.
type keyIndex struct {
	ids      map[Key]map[string]bool
	keys     map[string][]Key // by ID
	complete bool             // every document has been loaded
}

func newKeyIndex() *keyIndex {
	return &keyIndex{ids: map[Key]map[string]bool{}, keys: map[string][]Key{}}
}

func (x *keyIndex) set(id string, keys []Key) {
	x.remove(id)
	x.keys[id] = keys
	for _, key := range keys {
		if x.ids[key] == nil {
			x.ids[key] = map[string]bool{}
		}
		x.ids[key][id] = true
	}
}

func (x *keyIndex) remove(id string) {
	for _, key := range x.keys[id] {
		if delete(x.ids[key], id); len(x.ids[key]) == 0 {
			delete(x.ids, key)
		}
	}
	delete(x.keys, id)
}
