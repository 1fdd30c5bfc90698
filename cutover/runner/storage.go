package runner

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"path/filepath"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/reserve"
	"github.com/speakops/sipedge/cutover/ledger/journal"
	"github.com/speakops/sipedge/sipedge/records"
)

// storage is what this edge has on its disk: its journal, and the lists of numbers that its
// revisions name.
type storage struct {
	dir   string
	files records.Files
	log   *slog.Logger
	// essential is files for the writes that may draw on the reserve, which is nil if there is none.
	essential records.Files
	reserve   *reserve.Files
	*journal.Journal
	path    string
	entries []cutover.Entry // as read at the opening
	disk    *journal.Lists

	compacted journal.Stats // size after the last compaction
	hasDeltas bool          // the journal has entries that earlier releases cannot read

	packed map[cutover.ListID]bool // the lists in the pack

	fsync pace // of making an entry durable

	mu    sync.Mutex
	lists map[cutover.ListID]cutover.List // those on disk that are in use
	used  map[cutover.ListID]bool         // that the state speaks of; nil before it was looked at
}

// The journal is compacted when it has grown by this much since the last compaction.
const (
	compactAfterEntries = 512
	compactAfterBytes   = 4 << 20
)

func openStorage(dir string, files records.Files, log *slog.Logger) (*storage, error) {
	p := &storage{dir: dir, files: files, essential: files, log: log, lists: map[cutover.ListID]cutover.List{}}
	if r, ok := files.(*reserve.Files); ok {
		p.reserve, p.files = r, r.Unwrap()
	}
	var err error
	if p.disk, err = journal.OpenLists(filepath.Join(dir, "lists"), files); err != nil {
		return nil, fmt.Errorf("cutover: %w", err)
	}
	return p, p.open()
}

// open reads the journal. One that is foreign, changed or contradicts itself is
// set aside: nobody may guess what it no longer says, and its identity is lost.
func (p *storage) open() error {
	for {
		p.entries = nil
		var found journal.Found
		var dec entryDecoder
		var err error
		p.Journal, found, err = journal.Open(p.dir, journal.Options{Files: p.essential}, func(text []byte) error {
			e, err := dec.decode(text)
			p.entries = append(p.entries, e)
			return err
		})
		if err == nil {
			p.path, p.hasDeltas, p.compacted = found.Path, dec.sawDelta, journal.Stats{}
			if found.Torn > 0 {
				p.log.Warn("discarded an incomplete, unacknowledged entry at the end of the cutover journal",
					"path", found.Path, "bytes", found.Torn)
			}
			return nil
		}
		var corrupt *journal.CorruptError
		if !errors.As(err, &corrupt) {
			return fmt.Errorf("cutover: %w", err)
		}
		p.path = corrupt.Path
		if err := p.aside(corrupt); err != nil {
			return err
		}
	}
}

// aside renames the journal and says why.
func (p *storage) aside(why error) error {
	to := p.path + "." + time.Now().UTC().Format("20060102T150405.000") + ".aside"
	p.log.Error("the local cutover journal is unusable and was renamed. This edge is rejoining the fleet with a new identity. "+
		"Remove the old identity with cutoverctl edges declare-off EDGE --reason REASON",
		"path", p.path, "kept_as", to, "error", why)
	return p.moveTo(to)
}

// moveTo closes the journal and renames it.
func (p *storage) moveTo(to string) error {
	if p.Journal != nil {
		if err := p.Close(); err != nil {
			return fmt.Errorf("cutover: %w", err)
		}
		p.Journal = nil
	}
	if err := p.files.Rename(p.path, to); err != nil {
		return fmt.Errorf("cutover: %w", err)
	}
	return p.files.SyncDir(p.dir)
}

func (p *storage) close() error {
	if p.Journal == nil {
		return nil
	}
	return p.Close()
}

// keep makes an entry durable. before are the entries of the state it follows:
// when the disk could not say whether it took an entry, the journal is written
// anew from them.
func (p *storage) keep(e cutover.Entry, before cutover.Edge) error {
	text, err := encodeEntry(&e, before.Pair.Committed)
	if err != nil {
		return err
	}
	if p.Journal == nil {
		return errors.New("this edge has no cutover journal, and could not create one")
	}
	began := time.Now()
	err = p.Append(text)
	var doubt *journal.DoubtError
	if errors.As(err, &doubt) {
		err = p.rewrite(before, text)
	} else if err != nil {
		err = notWritten{err}
	}
	p.hasDeltas = p.hasDeltas || bytes.HasPrefix(text, []byte(deltaPrefix))
	p.fsync.took(time.Since(began))
	return err
}

// notWritten marks the error of an entry that is certainly not on the disk.
type notWritten struct{ error }

func (e notWritten) Unwrap() error { return e.error }

// rewrite makes the shortest journal of a state, and of one entry more.
func (p *storage) rewrite(e cutover.Edge, more ...[]byte) error {
	var all [][]byte
	for _, entry := range e.Entries() {
		text, err := entry.Encode()
		if err != nil {
			return err
		}
		all = append(all, text)
	}
	if err := p.Rewrite(append(all, more...)); err != nil {
		return err
	}
	p.compacted, p.hasDeltas = p.Stats(), false
	return nil
}

// needsCompaction reports whether the journal has grown enough to be rewritten. The limits are
// relative because a compacted journal can itself have thousands of entries.
func (p *storage) needsCompaction() bool {
	if p.Journal == nil {
		return false
	}
	s := p.Stats()
	return s.Entries-p.compacted.Entries >= compactAfterEntries || s.Bytes-p.compacted.Bytes >= compactAfterBytes
}

// list finds a list in memory, or on disk.
func (p *storage) list(id cutover.ListID) (cutover.List, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if l, ok := p.lists[id]; ok {
		return l, true
	}
	l, err := p.disk.Get(id)
	if err != nil {
		return cutover.List{}, false
	}
	p.lists[id] = l
	return l, true
}

// put makes a list durable.
func (p *storage) put(l cutover.List) error {
	if err := p.disk.Put(l); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lists[l.ID()] = l
	return nil
}

// shed notes which lists the state speaks of, and lets go of the others in
// memory. Those on disk stay: an auditor reads them beside the journal.
func (p *storage) shed(e *cutover.Edge) {
	used := map[cutover.ListID]bool{}
	for _, rev := range []*cutover.Revision{e.Pair.Committed, e.Pair.Prepared} {
		if rev != nil {
			for _, c := range rev.Schedule {
				used[c.List] = true
			}
		}
	}
	for _, f := range e.Floors {
		used[f.List] = true
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.used = used
	maps.DeleteFunc(p.lists, func(id cutover.ListID, _ cutover.List) bool { return !used[id] })
}

// prune removes lists from the disk that neither the state speaks of nor the
// copy of the store's journal: nobody can ask for them any more.
func (p *storage) prune(named map[cutover.ListID]bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.used == nil {
		return nil // what is in force is not known yet
	}
	return p.disk.Keep(func(id cutover.ListID) bool {
		_, held := p.lists[id] // one that a proposal has just brought
		return held || p.used[id] || named[id]
	})
}

// returnListsEvery is how often an edge looks whether the store is a new one.
const returnListsEvery = time.Second

// returnLists brings the lists of live cutovers back to a store that has lost them. A
// recovery brings back the revisions from the edges' journals, but those only name their
// lists. Without the lists nothing can be proposed and no edge can join.
func returnLists(ctx context.Context, s *state) error {
	var done cutover.Generation
	for sleep(ctx, returnListsEvery) == nil {
		v, own := s.View(), s.Pair().Committed
		if v.Err != nil || !v.Recovered || v.Generation == done || own == nil || v.Committed == nil || v.Committed.ID != own.ID {
			continue
		}
		if err := s.opts.Chain.Reclaim(ctx, v.Generation, own, s.storage.listsOf(own)); err != nil {
			if ctx.Err() == nil {
				s.said.once(s.log, "lists", err)
			}
			continue
		}
		s.said.over(s.log, "lists")
		done = v.Generation
	}
	return nil
}

// listsOf are the lists of a revision that this edge has.
func (p *storage) listsOf(rev *cutover.Revision) []cutover.List {
	var all []cutover.List
	for _, c := range rev.Schedule {
		if l, here := p.list(c.List); here {
			all = append(all, l)
		}
	}
	return all
}
