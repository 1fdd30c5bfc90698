// Package docstore keeps the porting service's JSON documents in Redis and runs the workers that
// act on them. It knows nothing about orders or cutovers.
//
// A package claims each kind of document that it owns with [Claim], keeps the [Collection] to
// itself, and hands out the read-only [Reader]. No other package can then write that kind.
//
// Work follows change. Each write marks the document as open in an index and appends to a change
// feed, atomically. The store follows the feed to keep its caches current, to wake each [Worker]
// that subscribes to the kind, and to update the copy on the edge's disk. A finished document is
// retired from the index and costs nothing until it is read or written again.
//
// Earlier releases write without updating the index. While a heartbeat shows such an edge, and
// once after each failover or restore, the store compares the index with the documents and
// publishes the differences to the same feed.
package docstore

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
)

// Edge is the part of runner.Runner that identifies this edge and observes the fleet.
type Edge interface {
	Self() cutover.MemberID
	View() runner.View
	Fleet(context.Context) ([]runner.Beat, error)
}

// Config configures a Store. All fields are required.
type Config struct {
	Ledger *ledger.Ledger
	Edge   Edge
	Now    func() time.Time // store time
	Log    *slog.Logger
	// Retry is the delay before a failed pass of a worker is repeated.
	Retry time.Duration
}

const (
	feedInterval  = 100 * time.Millisecond // between checks for changes by other edges
	fleetInterval = 2 * time.Second        // between checks for edges that do not index
	auditInterval = time.Hour              // between reindexes that find edits made outside the service
	syncTimeout   = 2 * time.Second
)

// Store is one edge's access to the documents. It is safe for concurrent use.
type Store struct {
	cfg      Config
	log      *Log
	leases   *Collection[lease]
	kinds    map[string]*kind
	parts    map[string][]purgeFunc // by the kind that they are a part of
	topics   topics
	wrote    signal                    // raised by this edge's writes
	copied   atomic.Pointer[copyState] // nil until there is a copier
	indexDue atomic.Bool               // the index has to be compared with the documents

	syncing   *semaphore.Weighted // serializes reads of the feed and guards the fields below
	position  ledger.FeedPosition
	unindexed time.Time // until when an earlier release may have written
	fleetRead time.Time // by the local clock
}

// kind is the part of a Collection that does not depend on its type.
type kind struct {
	docs       *ledger.Documents
	invalidate func(ids []string, all bool)
}

type purgeFunc func(ctx context.Context, id string) error

// New returns a Store. It does not contact Redis.
func New(cfg Config) *Store {
	s := &Store{cfg: cfg, log: NewLog(cfg.Log), wrote: newSignal(), syncing: semaphore.NewWeighted(1), kinds: map[string]*kind{}, parts: map[string][]purgeFunc{}}
	s.topics.subscribers = map[string][]signal{}
	s.leases = Claim[lease](s, "leases", nil)
	return s
}

// register panics on an invalid or duplicate name, which is a programming error.
func (s *Store) register(name string, invalidate func([]string, bool)) *ledger.Documents {
	docs, err := s.cfg.Ledger.Documents(name)
	if err != nil || s.kinds[name] != nil {
		panic(fmt.Sprintf("docstore: kind %q is invalid or already claimed", name))
	}
	s.kinds[name] = &kind{docs, invalidate}
	return docs
}

// Now returns the store time.
func (s *Store) Now() time.Time { return s.cfg.Now() }

// Run follows the change feed and runs the workers until ctx is done.
func (s *Store) Run(ctx context.Context, workers ...Worker) error {
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return s.follow(ctx) })
	for _, w := range append(workers, s.indexer()) {
		g.Go(func() error { return s.work(ctx, w) })
	}
	return g.Wait()
}

// follow wakes workers when documents, the chain or the journal change.
func (s *Store) follow(ctx context.Context) error {
	tick := time.NewTicker(min(feedInterval, s.cfg.Retry))
	defer tick.Stop()
	var seen ledger.Status
	var sequence uint64
	var synced time.Time
	for {
		view := s.cfg.Edge.View()
		if view.Generation != seen.Generation || view.Recovered != seen.Recovered || idOf(view.Committed) != idOf(seen.Committed) || idOf(view.Pending) != idOf(seen.Pending) {
			s.topics.publish(ChainTopic)
		}
		if view.Head != seen.Head {
			s.topics.publish(JournalTopic)
		}
		if seen = view.Status; view.Recovered && view.Err == nil {
			bounded, cancel := context.WithTimeout(ctx, syncTimeout)
			last, err := s.cfg.Ledger.LastDocumentChange(bounded)
			if err == nil && (last != sequence || time.Since(synced) >= fleetInterval) {
				if _, err = s.sync(bounded); err == nil {
					sequence, synced = last, time.Now()
				}
			}
			cancel()
			s.log.Failure("cannot read document changes", err)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-s.wrote:
		case <-tick.C:
		}
	}
}

func idOf(r *cutover.Revision) cutover.RevisionID {
	if r == nil {
		return ""
	}
	return r.ID
}

// sync reads the feed to its end, invalidates the caches and wakes workers. It reports whether the
// index is complete.
func (s *Store) sync(ctx context.Context) (complete bool, err error) {
	if err := s.syncing.Acquire(ctx, 1); err != nil {
		return false, err
	}
	defer s.syncing.Release(1)
	// The part that was read counts even after an error, or a backlog that takes longer than
	// syncTimeout would be read over and over.
	changes, err := s.cfg.Ledger.DocumentChanges(ctx, s.position)
	s.position = changes.Next
	for name, k := range s.kinds {
		if ids := changes.IDs[name]; len(ids) > 0 || changes.Reset {
			k.invalidate(ids, changes.Reset)
			s.topics.publish(name)
		}
	}
	if err != nil {
		return false, err
	}
	if time.Since(s.fleetRead) >= fleetInterval/2 {
		beats, err := s.cfg.Edge.Fleet(ctx)
		if err != nil {
			return false, err
		}
		s.fleetRead = time.Now()
		for i := range beats {
			if until := beats[i].At.Add(runner.Missing); !beats[i].Indexes && until.After(s.unindexed) {
				s.unindexed = until
			}
		}
	}
	complete = changes.Indexed.After(s.unindexed)
	s.indexDue.Store(!complete || changes.Now.Sub(changes.Indexed) > auditInterval)
	return complete, nil
}

// catchUp makes every write to one kind that preceded the call visible to its cache.
func (s *Store) catchUp(ctx context.Context, kind string) error {
	complete, err := s.sync(ctx)
	if err == nil && s.unverified(kind) {
		if err = s.awaitVerified(ctx, kind); err == nil {
			complete, err = s.sync(ctx)
		}
	}
	if err != nil || complete {
		return err
	}
	if err := s.kinds[kind].docs.Reindex(ctx); err != nil {
		return err
	}
	_, err = s.sync(ctx)
	return err
}

// indexer returns the worker that reindexes while sync finds that necessary. It pauses at least as
// long as it ran, so that a large history cannot saturate Redis during a rolling upgrade.
func (s *Store) indexer() Worker {
	return Worker{Name: "index documents", Lease: "index", Enabled: s.indexDue.Load, Run: func(ctx context.Context, pass *Pass) error {
		began := time.Now()
		err := s.reindex(ctx)
		if err == nil {
			_, err = s.sync(ctx)
		}
		pass.At(s.Now().Add(max(s.cfg.Retry/2, time.Since(began))))
		return err
	}}
}

func (s *Store) reindex(ctx context.Context) error {
	start, err := s.cfg.Ledger.DocumentChanges(ctx, ledger.FeedPosition{})
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(s.kinds)) {
		if err := s.kinds[name].docs.Reindex(ctx); err != nil {
			return err
		}
	}
	return s.cfg.Ledger.MarkIndexed(ctx, start.Next.Generation, start.Now)
}
