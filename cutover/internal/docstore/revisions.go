package docstore

import (
	"cmp"
	"slices"

	"github.com/speakops/sipedge/cutover/ledger"
)

// revisionIndex orders the documents of one kind by their last write, so that listing recent ones
// does not visit the rest. A nil index ignores changes.
type revisionIndex struct {
	byID    map[string]uint64
	ordered []indexEntry
}

type indexEntry struct {
	revision uint64
	id       string
}

func (a indexEntry) compare(b indexEntry) int {
	return cmp.Or(cmp.Compare(a.revision, b.revision), cmp.Compare(a.id, b.id))
}

func newRevisionIndex(docs []ledger.Document) *revisionIndex {
	x := &revisionIndex{byID: make(map[string]uint64, len(docs))}
	for _, d := range docs {
		x.byID[d.ID] = d.Revision // a Redis scan can return an ID twice
	}
	for id, revision := range x.byID {
		x.ordered = append(x.ordered, indexEntry{revision, id})
	}
	slices.SortFunc(x.ordered, indexEntry.compare)
	return x
}

func (x *revisionIndex) search(e indexEntry) int {
	i, _ := slices.BinarySearchFunc(x.ordered, e, indexEntry.compare)
	return i
}

func (x *revisionIndex) set(id string, revision uint64) {
	if x == nil || revision != 0 && x.byID[id] == revision {
		return
	}
	x.remove(id)
	e := indexEntry{revision, id}
	x.byID[id], x.ordered = revision, slices.Insert(x.ordered, x.search(e), e)
}

func (x *revisionIndex) remove(id string) {
	if x == nil {
		return
	}
	if revision, ok := x.byID[id]; ok {
		i := x.search(indexEntry{revision, id})
		x.ordered = slices.Delete(x.ordered, i, i+1)
		delete(x.byID, id)
	}
}

// appendSince appends the IDs of the documents with a revision of at least first.
func (x *revisionIndex) appendSince(ids []string, first uint64) []string {
	for _, e := range x.ordered[x.search(indexEntry{revision: first}):] {
		ids = append(ids, e.id)
	}
	return ids
}
