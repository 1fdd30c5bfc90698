package carriersync

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
)

const (
	fastCheck     = 300 * time.Millisecond // within hotWindow of the time of an activation
	slowCheck     = 10 * time.Second
	hotWindow     = 2 * time.Minute
	maxRetryAfter = 5 * time.Minute
	activationTTL = 24 * time.Hour // of one that has ended; the journal keeps its history
)

// ActivationWorker returns the job that advances activations.
func (s *Service) ActivationWorker() docstore.Worker {
	queue := newActivationQueue()
	return docstore.Worker{Name: "activate numbers", Lease: "activations", On: []string{activationKind}, Run: func(ctx context.Context, pass *docstore.Pass) error {
		all, err := s.activations.All(ctx)
		if err != nil {
			return err
		}
		for name, ids := range queue.take(pass, all, s.now()) {
			pass.Go(func() {
				defer queue.release(name)
				s.log.Failure("cannot advance activation", s.advanceAll(ctx, pass, ids, queue), "carrier", name)
			})
		}
		return s.PruneActivations(ctx, pass, s.now())
	}}
}

// PruneActivations deletes the activations that ended long before now.
func (s *Service) PruneActivations(ctx context.Context, pass *docstore.Pass, now time.Time) error {
	all, err := s.activations.All(ctx)
	for _, doc := range all {
		if err == nil && doc.Value.Over != "" && pass.Due(doc.Written().Add(activationTTL), now) {
			err = docstore.IgnoreConflict(s.activations.Delete(ctx, doc, ledger.Note{}))
		}
	}
	return err
}

func (s *Service) advanceAll(ctx context.Context, pass *docstore.Pass, ids []string, queue *activationQueue) (first error) {
	for _, id := range ids {
		if !pass.Held(ctx) {
			break
		}
		doc, err := s.activations.Get(ctx, id)
		if err == nil && doc.Exists() {
			err = s.AdvanceActivation(ctx, doc)
		}
		wait := checkInterval(&doc.Value, s.now())
		var retry *fetch.LaterError
		if errors.As(err, &retry) {
			wait = max(wait, min(retry.After, maxRetryAfter), 2*time.Second)
		}
		queue.schedule(id, s.now().Add(wait))
		first = cmp.Or(first, err)
	}
	return first
}

func checkInterval(a *carrier.Activation, now time.Time) time.Duration {
	if a.Over == "" && now.Sub(a.At).Abs() <= hotWindow {
		return fastCheck
	}
	return slowCheck
}

// activationQueue schedules activations with one goroutine per carrier, so that a slow carrier
// delays no other.
type activationQueue struct {
	mu   sync.Mutex
	next map[string]time.Time // by cutover
	busy map[string]bool      // by carrier
}

func newActivationQueue() *activationQueue {
	return &activationQueue{next: map[string]time.Time{}, busy: map[string]bool{}}
}

// take returns the due activations of each idle carrier and marks these carriers as busy.
func (q *activationQueue) take(pass *docstore.Pass, all []Activation, now time.Time) map[string][]string {
	q.mu.Lock()
	defer q.mu.Unlock()
	due, running := map[string][]string{}, map[string]bool{}
	for _, doc := range all {
		running[doc.ID] = doc.Value.Over == ""
		if name := doc.Value.Carrier; running[doc.ID] && !q.busy[name] && pass.Due(q.next[doc.ID], now) {
			due[name] = append(due[name], doc.ID)
		}
	}
	maps.DeleteFunc(q.next, func(id string, _ time.Time) bool { return !running[id] })
	for name := range due {
		q.busy[name] = true
	}
	return due
}

func (q *activationQueue) release(name string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.busy, name)
}

func (q *activationQueue) schedule(id string, at time.Time) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.next[id] = at
}
