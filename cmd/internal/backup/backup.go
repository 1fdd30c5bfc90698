package backup

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Options make a Service.
type Options struct {
	Runner  *runner.Runner
	Chain   *ledger.Ledger
	Table   *routing.Table
	Loaded  func() bool // the table has held all that the store held
	Writer  *feed.Store // nil: this edge restores nothing
	History *feed.Store // read only; nil leaves the history of number records out
}

// Service backs up what the fleet shares, and restores it. It implements admin.Backups.
type Service struct {
	o    Options
	docs map[string]*ledger.Documents
	done *ledger.Documents // what was restored, by the revision that was in force
}

// New makes a Service; nothing is asked yet.
func New(o Options) (*Service, error) {
	svc := &Service{o: o, docs: map[string]*ledger.Documents{}}
	var err error
	for _, kind := range office.Lasting {
		if svc.docs[kind], err = o.Chain.Documents(kind); err != nil {
			return nil, err
		}
	}
	svc.done, err = o.Chain.Documents("restores")
	return svc, err
}

// snapshot is the chain and what belongs to it, all of one instant.
type snapshot struct {
	head      Head
	lists     []cutover.List
	documents []Document
}

// Backup implements admin.Backups.
func (svc *Service) Backup(ctx context.Context) (func(context.Context, io.Writer) error, error) {
	if !svc.o.Loaded() {
		return nil, admin.NewProblem(http.StatusServiceUnavailable, "not_loaded", "this edge is still loading numbers; try again, or use another edge")
	}
	const tries = 5 // a revision may come into force meanwhile
	for range tries {
		s, steady, err := svc.snapshot(ctx)
		if err != nil {
			return nil, problem(err)
		}
		if steady {
			return func(ctx context.Context, to io.Writer) error { return svc.write(ctx, to, s) }, nil
		}
	}
	return nil, admin.NewProblem(http.StatusServiceUnavailable, "busy", "cutovers kept changing during the backup; try again in a moment")
}

func (svc *Service) snapshot(ctx context.Context) (s *snapshot, steady bool, err error) {
	before, err := svc.o.Chain.Status(ctx)
	if err != nil {
		return nil, false, err
	}
	if !before.Recovered || before.Committed == nil {
		return nil, false, admin.NewProblem(http.StatusServiceUnavailable, "no_chain", "cannot back up: the cutover state in Redis is not initialized or has not recovered; run cutoverctl store for details")
	}
	s = &snapshot{head: Head{Version: Version, At: before.Now.UTC(), Edge: svc.o.Runner.Self(), Numbers: svc.o.Table.Len(),
		Generation: before.Generation.Number, Committed: before.Committed, Journal: before.Head.String()}}
	for _, c := range before.Committed.Schedule {
		list, err := svc.o.Chain.List(ctx, c.List)
		if err != nil {
			return nil, false, err
		}
		s.lists = append(s.lists, list)
	}
	for _, kind := range office.Lasting {
		all, err := svc.docs[kind].All(ctx)
		if err != nil {
			return nil, false, err
		}
		for _, one := range all {
			s.documents = append(s.documents, Document{kind, one.ID, one.Revision, one.Bytes})
		}
	}
	after, err := svc.o.Chain.Status(ctx)
	return s, err == nil && after.Recovered && after.Committed.ID == before.Committed.ID, err
}

func (svc *Service) write(ctx context.Context, to io.Writer, s *snapshot) error {
	w, n := newWriter(to), Counts{Lists: len(s.lists), Documents: len(s.documents)}
	err := w.line(s.head)
	for i := 0; i < len(s.lists) && err == nil; i++ {
		err = w.line(lineOf(s.lists[i]))
	}
	for i := 0; i < len(s.documents) && err == nil; i++ {
		err = w.line(s.documents[i])
	}
	if err == nil {
		n.Numbers, err = svc.numbers(w)
	}
	if err == nil {
		n.Entries, err = svc.journal(ctx, w)
	}
	if err != nil {
		return err
	}
	pages, err := svc.history(ctx, w)
	if err != nil {
		return err
	}
	n.Entries += pages
	return w.end(n)
}

// numbers writes what this edge decides by, in order of numbers.
func (svc *Service) numbers(w *writer) (count int, err error) {
	all := make([]routing.PublicNumber, 0, svc.o.Table.Len())
	svc.o.Table.Range(func(n routing.Number) bool {
		all = append(all, n.PublicNumber)
		return true
	})
	slices.Sort(all)
	rows, err := feed.NewRowWriter(w.all, ".jsonl", true)
	if err != nil {
		return 0, err
	}
	for _, n := range all {
		record, there := svc.o.Table.Get(n)
		if !there {
			continue // deleted meanwhile
		}
		if err := rows.Write(&record); err != nil {
			return count, err
		}
		count++
	}
	return count, rows.Flush()
}

func (svc *Service) journal(ctx context.Context, w *writer) (count int, err error) {
	for after := ""; ; {
		page, err := svc.o.Chain.Entries(ctx, after, 1000)
		if err != nil || len(page) == 0 {
			return count, err
		}
		for i := range page {
			if err := w.line(runner.LineOf(&page[i])); err != nil {
				return count, err
			}
		}
		count += len(page)
		after = page[len(page)-1].ID
	}
}

// problem is an error as the API tells it.
func problem(err error) error {
	var told *admin.Problem
	switch {
	case err == nil || errors.As(err, &told):
		return err
	case feed.IsAway(err), errors.Is(err, context.DeadlineExceeded):
		return admin.NewProblem(http.StatusServiceUnavailable, "store_away", "%s", err)
	}
	return admin.NewProblem(http.StatusConflict, "refused", "%s", err)
}
