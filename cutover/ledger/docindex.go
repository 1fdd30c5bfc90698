package ledger

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover"
)

// docPage is the number of documents that one script call handles, which bounds how long it
// blocks Redis.
const docPage = 100

// Scan reads every document, in no order. Unlike All, it returns a hash field that is not a
// document with revision 0 instead of failing.
func (d *Documents) Scan(ctx context.Context) ([]Document, error) { return d.scan(ctx, "list") }

// Revisions is like Scan, but leaves out the bytes.
func (d *Documents) Revisions(ctx context.Context) ([]Document, error) {
	return d.scan(ctx, "revisions")
}

// Open reads the documents that have been written since they were last retired. Writes by
// earlier releases count only after Reindex.
func (d *Documents) Open(ctx context.Context) ([]Document, error) { return d.scan(ctx, "open") }

// Fetch reads the documents with the given IDs and omits those that do not exist.
func (d *Documents) Fetch(ctx context.Context, ids []string) ([]Document, error) {
	var all []Document
	for chunk := range slices.Chunk(ids, docPage) {
		args := []any{"fetch"}
		for _, id := range chunk {
			args = append(args, id)
		}
		page, _, err := d.page(ctx, args...)
		if err != nil {
			return nil, err
		}
		all = append(all, page...)
	}
	return all, nil
}

// Retire removes documents from the result of Open until their next write. It skips those that
// are no longer at the given revision.
func (d *Documents) Retire(ctx context.Context, docs []Document) error {
	for chunk := range slices.Chunk(docs, docPage) {
		args := []any{"retire"}
		for _, doc := range chunk {
			args = append(args, doc.ID, strconv.FormatUint(doc.Revision, 10))
		}
		if _, _, err := d.page(ctx, args...); err != nil {
			return err
		}
	}
	return nil
}

// Reindex finds the writes and deletions that bypassed the index and publishes them as if they
// had just happened. Its cost in Redis grows with the number of documents.
func (d *Documents) Reindex(ctx context.Context) error {
	_, err := d.scan(ctx, "reindex")
	if err == nil {
		_, err = d.scan(ctx, "prune")
	}
	return err
}

func (d *Documents) scan(ctx context.Context, verb string) ([]Document, error) {
	var all []Document
	seen := map[string]bool{} // a Redis scan may repeat an element
	for cursor := "0"; ; {
		page, next, err := d.page(ctx, verb, cursor, docPage)
		if err != nil {
			return nil, err
		}
		for _, doc := range page {
			if !seen[doc.ID] {
				seen[doc.ID] = true
				all = append(all, doc)
			}
		}
		if cursor = next; cursor == "0" {
			return all, nil
		}
	}
}

func (d *Documents) page(ctx context.Context, args ...any) (docs []Document, cursor string, err error) {
	a, _, err := d.ledger.run(ctx, request{step: docStep, key: d.ledger.keys.docs(d.kind), args: args})
	if err != nil {
		return nil, "", err
	}
	pairs, err := a.pairs("page")
	if err != nil {
		return nil, "", fmt.Errorf("while accessing %s data: %w", d.kind, err)
	}
	for _, p := range pairs {
		prefix, text, ok := strings.Cut(p[1], "\n")
		revision, err := strconv.ParseUint(prefix, 10, 64)
		if !ok || err != nil {
			revision, text = 0, p[1]
		}
		docs = append(docs, Document{p[0], revision, []byte(text)})
	}
	return docs, a.text["cursor"], nil
}

// FeedPosition is a position in the feed of document changes. It is valid within one generation:
// a failover may lose the end of the feed.
type FeedPosition struct {
	Generation cutover.Generation `json:"generation"`
	Sequence   uint64             `json:"sequence"`
}

// DocumentChanges is a section of the feed of document changes.
type DocumentChanges struct {
	IDs map[string][]string // written or deleted, by kind; may repeat
	// Reset is true if the changes since the given position are unknown, because the generation
	// differs or the feed was trimmed. The caller must then read the documents again.
	Reset   bool
	Next    FeedPosition // the end of the feed
	Indexed time.Time    // the argument of the last MarkIndexed in this generation, or zero
	Now     time.Time    // store time
}

// DocumentChanges returns the changes after a position. The zero position yields a Reset. After an
// error, IDs and Next cover the part that was read.
func (l *Ledger) DocumentChanges(ctx context.Context, after FeedPosition) (DocumentChanges, error) {
	c := DocumentChanges{IDs: map[string][]string{}, Next: after}
	for {
		from := ""
		if after != (FeedPosition{}) {
			from = strconv.FormatUint(c.Next.Sequence, 10)
		}
		a, _, err := l.run(ctx, request{step: docStep, args: []any{"changes", from, 1000}})
		if err != nil {
			return c, err
		}
		end := FeedPosition{a.generation(), a.number("last")}
		c.Indexed, c.Now = a.at("indexed"), a.at("now")
		c.Reset = end.Generation != after.Generation || end.Sequence < c.Next.Sequence
		for _, row := range a.tables["page"] {
			e, err := readEntry(row)
			if err != nil || len(e.Fields) != 1 || sequenceOf(e.ID) != c.Next.Sequence+1 {
				c.Reset = true
				break
			}
			kind, id := e.Fields[0][0], e.Fields[0][1]
			c.IDs[kind] = append(c.IDs[kind], id)
			c.Next.Sequence++
		}
		if c.Reset {
			c.IDs, c.Next = nil, end
		}
		if c.Next == end {
			return c, nil
		}
	}
}

// LastDocumentChange returns the sequence number at the end of the feed. It costs one Redis
// command and does not check the generation, so it is only a hint that DocumentChanges has news.
func (l *Ledger) LastDocumentChange(ctx context.Context) (uint64, error) {
	last, err := l.rdb.XRevRangeN(ctx, l.keys.tag+"doc_changes", "+", "-", 1).Result()
	if err != nil {
		return 0, fmt.Errorf("while checking for changed documents: %w", misfortune(l.rdb, err))
	}
	if len(last) == 0 {
		return 0, nil
	}
	return sequenceOf(last[0].ID), nil
}

// MarkIndexed records that every kind was reindexed after the store time since. It fails if the
// generation is no longer g.
func (l *Ledger) MarkIndexed(ctx context.Context, g cutover.Generation, since time.Time) error {
	_, _, err := l.run(ctx, request{step: docStep, generation: g, args: []any{"indexed", micros(since)}})
	return err
}

func sequenceOf(streamID string) uint64 {
	n, _ := strconv.ParseUint(strings.TrimPrefix(streamID, "0-"), 10, 64)
	return n
}
