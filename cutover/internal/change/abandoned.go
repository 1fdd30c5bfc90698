package change

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

// abandoned is an arming that this edge has given up on without being able to record its outcome,
// normally because Redis was down. Other edges would have to wait for RequestTTL.
type abandoned struct {
	cutovers []cutover.ID
	// reason is why it will never be in force. If it is empty, Redis may have received the proposal.
	reason     string
	generation cutover.Generation // the latest in which it can have been proposed
	at         time.Time
}

// abandonments is safe for concurrent use.
type abandonments struct {
	mu  sync.Mutex
	all map[cutover.RevisionID]abandoned
}

func (s *Service) abandon(b Batch, known failure) {
	a := abandoned{reason: known.reason, generation: s.cfg.Fleet.View().Generation, at: time.Now()}
	for _, c := range b.Changes {
		if c.Action == order.ArmAction {
			a.cutovers = append(a.cutovers, c.State.ID())
		}
	}
	s.abandoned.mu.Lock()
	defer s.abandoned.mu.Unlock()
	if s.abandoned.all == nil {
		s.abandoned.all = map[cutover.RevisionID]abandoned{}
	}
	if len(a.cutovers) > 0 {
		s.abandoned.all[b.Revision] = a
	}
}

// reason returns why a revision that a recovered Redis does not have will never be in force, or "".
func (l *abandonments) reason(id cutover.RevisionID, status *ledger.Status) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	a, ok := l.all[id]
	if ok && a.reason == "" && status.Generation.Above(a.generation) {
		return "Redis lost the change in a restart or failover"
	}
	return a.reason
}

func (l *abandonments) snapshot() map[cutover.RevisionID]abandoned {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.all)
}

func (l *abandonments) forget(id cutover.RevisionID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.all, id)
}

// Recorder returns the job that records the outcomes of this edge's abandoned armings as soon as
// Redis responds.
func (s *Service) Recorder() docstore.Worker {
	return docstore.Worker{Name: "record abandoned arm requests", Enabled: func() bool { return len(s.abandoned.snapshot()) > 0 },
		Run: func(ctx context.Context, pass *docstore.Pass) (err error) {
			pass.At(s.now().Add(time.Second))
			for revision, a := range s.abandoned.snapshot() {
				open := false
				for _, id := range a.cutovers {
					st, failed := s.Reconcile(ctx, string(id))
					open, err = open || failed != nil || hasRequest(st.requests(), revision), errors.Join(err, failed)
				}
				if !open || time.Since(a.at) > RequestTTL {
					s.abandoned.forget(revision)
				}
			}
			return err
		}}
}
