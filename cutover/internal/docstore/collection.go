package docstore

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/speakops/sipedge/cutover/ledger"
)

// Doc is a document as it was read. Maps, slices and pointers in Value are shared with other
// readers: replace them instead of modifying them.
type Doc[T any] struct {
	ID       string
	Revision ledger.Expect // ledger.Absent if the document does not exist
	Value    T
}

// Absent returns the Doc that stands for a missing document. Putting it creates the document.
func Absent[T any](id string) Doc[T] { return Doc[T]{ID: id, Revision: ledger.Absent} }

// Exists reports whether the document existed when it was read.
func (d Doc[T]) Exists() bool { return d.Revision != ledger.Absent }

// Written returns the store time of the last write.
func (d Doc[T]) Written() time.Time { return time.UnixMicro(int64(d.Revision)).UTC() }

// Reader is read-only access to one kind of documents.
//
// Get always reads Redis. The other methods answer from a cache after applying the change feed,
// so they see every write that preceded the call. They skip unreadable documents, which are
// logged and raise an alert.
type Reader[T any] interface {
	// Get returns one document, which may not exist. It fails with an *UnreadableError if the
	// document cannot be decoded.
	Get(ctx context.Context, id string) (Doc[T], error)
	// Open returns the unfinished documents, sorted by ID. The caller must not modify the slice.
	Open(ctx context.Context) ([]Doc[T], error)
	// Since returns the documents that are unfinished or were written at or after t, sorted by ID.
	Since(ctx context.Context, t time.Time) ([]Doc[T], error)
	// All returns every document, sorted by ID.
	All(ctx context.Context) ([]Doc[T], error)
	// Lookup returns the documents with the given IDs, in that order.
	Lookup(ctx context.Context, ids []string) ([]Doc[T], error)
}

// Collection is read and write access to one kind of documents.
type Collection[T any] struct {
	store    *Store
	kind     string
	docs     *ledger.Documents
	finished func(*T) bool
	keys     func(*T) []Key // nil without IndexBy
	cache    cache[T]

	mu      sync.Mutex
	decoded map[string]Doc[T] // recently decoded; an order can hold 100,000 numbers
}

const (
	maxDecoded      = 1000
	compressFrom    = 64 << 10 // bytes of JSON
	maxUncompressed = 16 << 20
)

// Claim returns the Collection of a kind. It must be called once per kind, before the store is
// used. finished reports that a document needs no more work; if it is nil, all documents are open.
func Claim[T any](s *Store, kind string, finished func(*T) bool) *Collection[T] {
	c := &Collection[T]{store: s, kind: kind, finished: finished, decoded: map[string]Doc[T]{}}
	c.cache.refreshing = semaphore.NewWeighted(1)
	c.docs = s.register(kind, c.cache.invalidate)
	return c
}

// PartOf declares that each document of c belongs to the one with the same ID of another kind, and
// returns c. Like Claim, it must be called before the store is used.
func (c *Collection[T]) PartOf(kind string) *Collection[T] {
	c.store.parts[kind] = append(c.store.parts[kind], c.Purge)
	return c
}

// PurgeParts removes the documents that are a PartOf a deleted one, so that its ID can be reused.
func (c *Collection[T]) PurgeParts(ctx context.Context, id string) (err error) {
	for _, purge := range c.store.parts[c.kind] {
		err = errors.Join(err, purge(ctx, id))
	}
	return err
}

// Reader returns a view of c that cannot be converted back to it.
func (c *Collection[T]) Reader() Reader[T] { return struct{ Reader[T] }{c} }

// Get implements Reader.
func (c *Collection[T]) Get(ctx context.Context, id string) (Doc[T], error) {
	unverified := c.store.unverified(c.kind) // before the read, which a restore may overtake
	raw, ok, err := c.docs.Read(ctx, id)
	if err == nil && !ok && (unverified || c.store.unverified(c.kind)) {
		if err = c.store.awaitVerified(ctx, c.kind); err == nil {
			raw, ok, err = c.docs.Read(ctx, id)
		}
	}
	if err != nil || !ok {
		return Absent[T](id), err
	}
	return c.decode(&raw)
}

// Put writes doc.Value if the stored document is still at doc.Revision, and appends note to the
// journal in the same step unless it is zero. It returns doc with its new revision. If another
// write came first, IsConflict is true of the error.
func (c *Collection[T]) Put(ctx context.Context, doc Doc[T], note ledger.Note) (Doc[T], error) {
	data, err := encode(doc.Value)
	if err != nil {
		return doc, err
	}
	revision, err := c.write(ctx, ledger.Change{ID: doc.ID, Expect: doc.Revision, Bytes: data, Note: note})
	if err != nil {
		return doc, err
	}
	doc.Revision = ledger.Expect(revision)
	c.remember(doc)
	return doc, nil
}

// ErrUnchanged is returned by the edit function of Update to leave the document as it is.
var ErrUnchanged = errors.New("document unchanged")

// Update reads a document, lets edit modify its Value, and writes it with the note that edit
// returns. It starts over if another write came first, so edit may run more than once.
func (c *Collection[T]) Update(ctx context.Context, id string, edit func(*Doc[T]) (ledger.Note, error)) (Doc[T], error) {
	for {
		doc, err := c.Get(ctx, id)
		if err != nil {
			return doc, err
		}
		edited := doc
		note, err := edit(&edited)
		if errors.Is(err, ErrUnchanged) {
			return doc, nil
		}
		if err != nil {
			return doc, err
		}
		if edited, err = c.Put(ctx, edited, note); !IsConflict(err) {
			return edited, err
		}
	}
}

// Delete removes a document if it is still at doc.Revision.
func (c *Collection[T]) Delete(ctx context.Context, doc Doc[T], note ledger.Note) error {
	_, err := c.write(ctx, ledger.Change{ID: doc.ID, Expect: doc.Revision, Note: note})
	return err
}

// Purge removes a document at any revision, if it exists.
func (c *Collection[T]) Purge(ctx context.Context, id string) error {
	return c.Delete(ctx, Doc[T]{ID: id, Revision: ledger.Any}, ledger.Note{})
}

func (c *Collection[T]) write(ctx context.Context, change ledger.Change) (uint64, error) {
	defer c.store.wrote.raise()
	return c.docs.Write(ctx, change)
}

// IsConflict reports whether a write failed because another write came first.
func IsConflict(err error) bool {
	var conflict *ledger.ConflictError
	return errors.As(err, &conflict)
}

// IgnoreConflict returns nil for a conflict. Workers use it where the competing write wakes them
// again or has done the same work.
func IgnoreConflict(err error) error {
	if IsConflict(err) {
		return nil
	}
	return err
}

// UnreadableError reports a document that cannot be decoded.
type UnreadableError struct {
	Kind, ID string
	Reason   string
}

func (e *UnreadableError) Error() string {
	return fmt.Sprintf("document %s/%s is unreadable: %s. It was edited manually or written by a newer release; see cutoverctl manual stuck", e.Kind, e.ID, e.Reason)
}

func (c *Collection[T]) decode(raw *ledger.Document) (Doc[T], error) {
	c.mu.Lock()
	doc, ok := c.decoded[raw.ID]
	c.mu.Unlock()
	if ok && uint64(doc.Revision) == raw.Revision {
		return doc, nil
	}
	doc = Doc[T]{ID: raw.ID, Revision: ledger.Expect(raw.Revision)}
	text, err := uncompress(raw.Bytes)
	if err == nil {
		err = json.Unmarshal(text, &doc.Value)
	}
	if raw.Revision == 0 {
		err = errors.New("its revision number is missing")
	}
	if err != nil {
		return Absent[T](raw.ID), &UnreadableError{c.kind, raw.ID, fmt.Sprintf("%.500s", err)}
	}
	c.remember(doc)
	return doc, nil
}

func (c *Collection[T]) remember(doc Doc[T]) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.decoded) >= maxDecoded {
		for id := range c.decoded { // evict one at random
			delete(c.decoded, id)
			break
		}
	}
	c.decoded[doc.ID] = doc
}

func encode(value any) ([]byte, error) {
	text, err := json.Marshal(value)
	if err != nil || len(text) < compressFrom {
		return text, err
	}
	var b bytes.Buffer
	z, _ := gzip.NewWriterLevel(&b, gzip.BestSpeed) // the level is valid
	if _, err := z.Write(text); err != nil {
		return nil, err
	}
	err = z.Close()
	return b.Bytes(), err
}

func uncompress(data []byte) ([]byte, error) {
	if !bytes.HasPrefix(data, []byte{0x1f, 0x8b}) {
		return data, nil
	}
	z, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(io.LimitReader(z, maxUncompressed+1))
	if err == nil && len(text) > maxUncompressed {
		err = errors.New("it is too large")
	}
	return text, err
}
