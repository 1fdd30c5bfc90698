package docstore

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/sipedge/records"
)

// Disk is the part of runner.Runner that holds the edge's copy of the documents.
type Disk interface {
	OpenDocuments() (records.File, error)
	KeepDocuments([]byte) error // replaces the file atomically
}

const (
	copyInterval = 2 * time.Second
	// witnessGrace is how long an edge leaves a restore to the edge that saw the most of the lost
	// journal, so that an older copy does not get in ahead of a newer one.
	witnessGrace = 10 * time.Second
	// compactSlack is how far the file may outgrow twice the size of its snapshot.
	compactSlack = 4 << 20
)

// The copy is a file of JSON lines: a snapshot, then batches of changes, each followed by a
// checkpoint. Earlier releases wrote the snapshot alone. They discard a file with more lines and
// write their own, so a file without a checkpoint also shows that the index may be incomplete.

// Batch is a snapshot of the documents or a set of changes to them.
type Batch struct {
	Generation uint64                     `json:"generation"`
	Documents  map[string]map[string]Copy `json:"documents"` // by kind and ID
}

// Copy is one document in a Batch. Revision 0 records a deletion.
type Copy struct {
	Revision uint64 `json:"revision"`
	Bytes    []byte `json:"bytes"`
}

// checkpoint records how far the lines before it are up to date.
type checkpoint struct {
	Position ledger.FeedPosition `json:"checkpoint"`
	Snapshot int64               `json:"snapshot_bytes"`
}

// ReadCopies merges the lines of a copy. After an error, such as a line torn by a crash, the
// result holds the lines before it.
func ReadCopies(r io.Reader) (Batch, error) {
	all := Batch{Documents: map[string]map[string]Copy{}}
	for dec := json.NewDecoder(r); ; {
		var line Batch
		if err := dec.Decode(&line); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return all, err
		}
		all.Generation = max(all.Generation, line.Generation)
		for kind, docs := range line.Documents {
			if all.Documents[kind] == nil {
				all.Documents[kind] = map[string]Copy{}
			}
			for id, doc := range docs {
				if all.Documents[kind][id] = doc; doc.Revision == 0 {
					delete(all.Documents[kind], id)
				}
			}
		}
	}
}

// Copier returns the worker that copies the given kinds to disk and writes them back, in the given
// order, if Redis loses them. The chain recovers from the edges' journals, but without the
// documents no operator could act on it.
func (s *Store) Copier(disk Disk, kinds []string) Worker {
	c := &copier{store: s, disk: disk, kinds: kinds}
	if f, err := disk.OpenDocuments(); err == nil {
		size, _ := f.Size() // run reports a file that cannot be read
		c.verified(lastCheckpoint(f, size).Position.Generation.Number)
		_ = f.Close()
	}
	return Worker{Name: "copy documents", On: append(slices.Clone(kinds), ChainTopic), Gap: min(copyInterval, 4*s.cfg.Retry), Run: c.run,
		Enabled: func() bool { return s.cfg.Edge.View().Recovered }}
}

type copier struct {
	store     *Store
	disk      Disk
	kinds     []string
	lossFound time.Time
}

// verified records that this edge has no document to add to Redis in that generation.
func (c *copier) verified(generation uint64) { c.store.copied.Store(&copyState{c.kinds, generation}) }

func (c *copier) run(ctx context.Context, pass *Pass) error {
	f, err := c.disk.OpenDocuments()
	if err != nil {
		c.verified(0)
		return err
	}
	defer f.Close()
	size, err := f.Size()
	if err != nil {
		return err
	}
	last := lastCheckpoint(f, size)
	changes, err := c.store.cfg.Ledger.DocumentChanges(ctx, last.Position)
	if err != nil {
		return err
	}
	if changes.Reset {
		if done, err := c.restoreIfLost(ctx, io.NewSectionReader(f, 0, size), changes.Next.Generation.Number); err != nil || !done {
			pass.At(c.store.Now())
			return err // the copy stays as it is until Redis has the documents again
		}
	}
	c.verified(changes.Next.Generation.Number)
	if last == (checkpoint{}) {
		if err := c.store.reindex(ctx); err != nil {
			return err
		}
	}
	if changes.Reset || size > 2*last.Snapshot+compactSlack {
		return c.snapshot(ctx, changes.Next.Generation)
	}
	batch := Batch{changes.Next.Generation.Number, map[string]map[string]Copy{}}
	for _, kind := range c.kinds {
		ids := slices.Compact(slices.Sorted(slices.Values(changes.IDs[kind])))
		docs, err := c.store.kinds[kind].docs.Fetch(ctx, ids)
		if err != nil {
			return err
		}
		batch.add(kind, ids, docs)
	}
	if len(batch.Documents) == 0 {
		return nil
	}
	lines, err := c.encode(ctx, batch, checkpoint{changes.Next, last.Snapshot})
	if err != nil {
		return err
	}
	if _, err := f.WriteAt(lines, size); err != nil {
		return err
	}
	return f.Sync()
}

// add records docs, and the deletion of those among ids that are not in docs. A value without a
// revision is not a document, and must not replace a good copy.
func (b *Batch) add(kind string, ids []string, docs []ledger.Document) {
	copies := map[string]Copy{}
	for _, id := range ids {
		copies[id] = Copy{}
	}
	for _, d := range docs {
		if copies[d.ID] = (Copy{d.Revision, d.Bytes}); d.Revision == 0 {
			delete(copies, d.ID)
		}
	}
	if len(copies) > 0 {
		b.Documents[kind] = copies
	}
}

// snapshot replaces the file, provided that Redis is still in the generation g, which is known not
// to lack documents.
func (c *copier) snapshot(ctx context.Context, g cutover.Generation) error {
	start, err := c.store.cfg.Ledger.DocumentChanges(ctx, ledger.FeedPosition{})
	if err != nil {
		return err
	}
	start.Next.Generation = g
	batch := Batch{g.Number, map[string]map[string]Copy{}}
	for _, kind := range c.kinds {
		docs, err := c.store.kinds[kind].docs.Scan(ctx)
		if err != nil {
			return err
		}
		batch.add(kind, nil, docs)
	}
	lines, err := c.encode(ctx, batch, checkpoint{Position: start.Next})
	if err != nil {
		return err
	}
	return c.disk.KeepDocuments(lines)
}

// encode returns a batch and its checkpoint as lines. It fails if Redis was replaced while the
// batch was read, because the batch may then lack documents.
func (c *copier) encode(ctx context.Context, batch Batch, cp checkpoint) ([]byte, error) {
	now, err := c.store.cfg.Ledger.DocumentChanges(ctx, ledger.FeedPosition{})
	if err != nil {
		return nil, err
	}
	if now.Next.Generation != cp.Position.Generation {
		return nil, errors.New("cannot copy documents because Redis was restarted or replaced")
	}
	var lines bytes.Buffer
	enc := json.NewEncoder(&lines)
	if err := enc.Encode(batch); err != nil {
		return nil, err
	}
	if cp.Snapshot == 0 {
		cp.Snapshot = int64(lines.Len())
	}
	err = enc.Encode(cp)
	return lines.Bytes(), err
}

// lastCheckpoint reads the last line of the file. It returns the zero checkpoint if that is none.
func lastCheckpoint(f io.ReaderAt, size int64) (cp checkpoint) {
	tail := make([]byte, min(size, 512))
	if n, _ := f.ReadAt(tail, size-int64(len(tail))); n < len(tail) {
		return checkpoint{}
	}
	tail, complete := bytes.CutSuffix(tail, []byte("\n"))
	if !complete || json.Unmarshal(tail[bytes.LastIndexByte(tail, '\n')+1:], &cp) != nil {
		return checkpoint{}
	}
	return cp
}

// restoreIfLost writes the copy back if Redis has lost data since it was made. It returns false
// while it leaves that to another edge.
func (c *copier) restoreIfLost(ctx context.Context, file io.Reader, generation uint64) (done bool, err error) {
	s := c.store
	kept, err := ReadCopies(file)
	s.log.Failure("the local copy of the order documents is damaged and will be rebuilt", err)
	if kept.Generation == 0 || kept.Generation == generation {
		return true, nil
	}
	lost, witness, err := s.cfg.Ledger.LostSince(ctx, kept.Generation)
	if err != nil || !lost {
		return true, err
	}
	if c.lossFound.IsZero() {
		c.lossFound = time.Now()
	}
	if witness != "" && witness != string(s.cfg.Edge.Self()) && time.Since(c.lossFound) < witnessGrace {
		return false, nil
	}
	written := 0
	for _, kind := range c.kinds {
		for id, doc := range kept.Documents[kind] {
			ok, err := s.kinds[kind].docs.Restore(ctx, ledger.Document{ID: id, Revision: doc.Revision, Bytes: doc.Bytes})
			if err != nil {
				return false, err
			}
			if ok {
				written++
			}
		}
	}
	if c.lossFound = (time.Time{}); written == 0 {
		return true, nil
	}
	s.log.Warn("restored lost documents from the local copy", "documents", written)
	return true, s.Journal().Append(ctx, ledger.Note{Kind: "documents_restored", Who: string(s.cfg.Edge.Self()),
		Detail: Detail(Fields{"documents": written, "from": fmt.Sprintf("generation %d", kept.Generation)})})
}
