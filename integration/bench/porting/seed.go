package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/routing"
)

// Seeding takes one block through the API and copies its documents to other blocks. The edges
// then index the copies as they would after an upgrade.

// revisionBatch is the number of cutovers that one seeding revision adds.
const revisionBatch = 250

// seedLive makes each of the blocks a live cutover like template, which must be armed.
func (f *fleet) seedLive(ctx context.Context, template block, blocks []block) error {
	s, err := f.ledger.Status(ctx)
	if err != nil {
		return err
	}
	turns := s.Committed.Cutover(cutover.ID(template.cutover())).Turns
	for batch := range slices.Chunk(blocks, revisionBatch) {
		if err := f.commit(ctx, batch, turns, nil); err != nil {
			return err
		}
	}
	return f.copyBlock(ctx, template, blocks)
}

// seedFinished makes each of the blocks a finished order like template, which must be settled.
// The first cutover.MaxFloors of them also pass through the schedule, because every edge
// remembers that many settled cutovers.
func (f *fleet) seedFinished(ctx context.Context, template block, blocks []block) error {
	var previous []block
	for batch := range slices.Chunk(blocks[:min(len(blocks), cutover.MaxFloors)], revisionBatch) {
		if err := f.commit(ctx, batch, nil, previous); err != nil {
			return err
		}
		previous = batch
	}
	if err := f.commit(ctx, nil, nil, previous); err != nil {
		return err
	}
	return f.copyBlock(ctx, template, blocks)
}

// commit has the fleet agree on a revision that adds and drops cutovers.
func (f *fleet) commit(ctx context.Context, add []block, turns []routing.Turn, drop []block) error {
	var id cutover.RevisionID
	return retry(ctx, "commit a seeding revision", func() error {
		s, err := f.ledger.Status(ctx, id)
		switch {
		case err != nil:
			return err
		case s.Pending != nil:
			return fmt.Errorf("revision %d is waiting for %v", s.Pending.Number, s.Waiting)
		case slices.Contains(s.Passed, id):
			return nil
		}
		next := *s.Committed
		next.ID, next.Previous, next.Number = runner.NewRevisionID(), next.ID, next.Number+1
		next.Schedule = slices.DeleteFunc(slices.Clone(next.Schedule), func(c cutover.Cutover) bool {
			return slices.ContainsFunc(drop, func(b block) bool { return b.cutover() == string(c.ID) })
		})
		var lists []cutover.List
		for _, b := range add {
			l := b.list()
			lists = append(lists, l)
			next.Schedule = append(next.Schedule, cutover.Cutover{ID: cutover.ID(b.cutover()), List: l.ID(), Count: l.Len(), First: routing.Legacy, Turns: turns})
		}
		slices.SortFunc(next.Schedule, func(a, b cutover.Cutover) int { return cmp.Compare(a.ID, b.ID) })
		id = next.ID
		_, err = f.ledger.Propose(ctx, ledger.Proposal{Previous: s.Committed, Revision: &next, Lists: lists, Who: "bench"})
		return cmp.Or(err, fmt.Errorf("revision %d is not committed", next.Number))
	})
}

// journalEntriesPerOrder is how many of the template's journal entries are copied. It is a
// fraction of a real order's, enough to expose a reader that scans the journal.
const journalEntriesPerOrder = 3

// copyBlock stops the edges, copies the documents and journal entries of template to each of the
// blocks, and starts the edges again.
func (f *fleet) copyBlock(ctx context.Context, template block, blocks []block) error {
	f.stopEdges()
	type document struct{ key, id, text string }
	var documents []document
	for _, kind := range office.Lasting {
		for _, id := range []string{template.order(), template.cutover()} {
			text, err := f.rdb.HGet(ctx, chainKey+"doc:"+kind, id).Result()
			if err == nil {
				documents = append(documents, document{chainKey + "doc:" + kind, id, aged(kind, text)})
			} else if err != redis.Nil { //nolint:errorlint // never wrapped
				return err
			}
		}
	}
	entries, err := f.ledger.Entries(ctx, "", 10_000)
	if err != nil {
		return err
	}
	entries = slices.DeleteFunc(entries, func(e ledger.Entry) bool { return e.Get("order") != template.order() })
	entries = entries[:min(len(entries), journalEntriesPerOrder)]
	s, err := f.ledger.Status(ctx)
	if err != nil {
		return err
	}
	generation, last, _ := strings.Cut(s.Head.ID, "-")
	seq, _ := strconv.Atoi(last)
	hash := s.Head.Hash
	for batch := range slices.Chunk(blocks, 1000) {
		p := f.rdb.Pipeline()
		for _, b := range batch {
			rename := renamer(template, b)
			for _, d := range documents {
				p.HSet(ctx, d.key, rename.Replace(d.id), rename.Replace(d.text))
			}
			for _, original := range entries {
				seq++
				e := ledger.Entry{ID: fmt.Sprint(generation, "-", seq), Previous: hash}
				var values []string
				for _, field := range original.Fields {
					field[1] = rename.Replace(field[1])
					e.Fields, values = append(e.Fields, field), append(values, field[:]...)
				}
				hash = e.Sum()
				p.XAdd(ctx, &redis.XAddArgs{Stream: chainKey + "journal", ID: e.ID, Values: append([]string{"previous", e.Previous, "hash", hash}, values...)})
			}
		}
		p.HSet(ctx, chainKey+"state", "journal_seq", seq, "journal_head", hash, "journal_id", fmt.Sprint(generation, "-", seq))
		if _, err := p.Exec(ctx); err != nil {
			return err
		}
	}
	// The copies bypassed the document index. An edge rebuilds it if its own copy of the documents
	// has no checkpoint, as after an upgrade.
	for i := range f.edges {
		if err := os.RemoveAll(f.documentsFile(i)); err != nil {
			return err
		}
	}
	if err := f.startEdges(ctx); err != nil {
		return err
	}
	u, err := f.measure(ctx, 0, func() error { return f.waitForCatchUp(ctx) })
	log.Printf("indexing and copying %d orders took %.1f s of CPU time", len(blocks), u[cpuMillis]/1e3)
	return err
}

// aged returns a stored document as it is a year after its last write. By then the watch that
// follows a flip is over; otherwise the edges would have to conclude every copy of it.
func aged(kind, stored string) string {
	_, text, _ := strings.Cut(stored, "\n")
	if kind == "watches" {
		text = `{"over":true,` + text[1:]
	}
	return fmt.Sprintf("%d\n%s", time.Now().AddDate(-1, 0, 0).UnixMicro(), text)
}

func (f *fleet) documentsFile(edge int) string {
	return filepath.Join(f.dataDir(edge), "cutover", "documents.json")
}

// waitForCatchUp waits until every edge has indexed and copied the documents, and has read the
// changes that indexing published.
func (f *fleet) waitForCatchUp(ctx context.Context) error {
	for i := range f.edges {
		err := retry(ctx, "wait for the edges to index and copy the documents", func() error {
			if file, err := os.Stat(f.documentsFile(i)); err != nil || file.Size() == 0 {
				return fmt.Errorf("edge %d has no copy", i+1)
			}
			return f.listRecent(ctx, i)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func renamer(from, to block) *strings.Replacer {
	a, b := from.numbers(), to.numbers()
	return strings.NewReplacer(from.order(), to.order(), from.cutover(), to.cutover(), from.customer(), to.customer(),
		a[0].String(), b[0].String(), a[1].String(), b[1].String(), string(from.list().ID()), string(to.list().ID()))
}
