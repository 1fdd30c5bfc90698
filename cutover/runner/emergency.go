package runner

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/webhook"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// SetEmergency routes the given numbers to the given sides, whatever their timelines and records
// specify, until the next call. The map must not be modified afterward.
func (s *state) SetEmergency(sides map[routing.PublicNumber]routing.RoutingAuthority) {
	if len(sides) == 0 {
		s.emergency.Store(nil)
		return
	}
	s.emergency.Store(&sides)
}

// EmergencyNumbers returns how many numbers SetEmergency currently routes.
func (s *state) EmergencyNumbers() int {
	if sides := s.emergency.Load(); sides != nil {
		return len(*sides)
	}
	return 0
}

// Numbers returns the numbers of a live cutover from this edge's disk.
func (s *state) Numbers(id cutover.ID) (cutover.List, bool) {
	pair := s.Pair()
	if sb := s.standby.Load(); sb != nil {
		pair = sb.lease.Load().book.Pair
	}
	for _, rev := range []*cutover.Revision{pair.Committed, pair.Prepared} {
		if c := rev.Cutover(id); c != nil {
			return s.List(c.List)
		}
	}
	return cutover.List{}, false
}

// List returns a list of numbers that this edge has.
func (s *state) List(id cutover.ListID) (cutover.List, bool) {
	if sb := s.standby.Load(); sb != nil {
		sb.mu.Lock()
		defer sb.mu.Unlock()
		if l, ok := sb.lists[id]; ok {
			return l, true
		}
	}
	return s.storage.list(id)
}

// Notify posts a note to the webhooks directly, for an alert that cannot wait for Redis. The body
// is a journal entry without an ID or a hash.
func (n *notifier) Notify(ctx context.Context, delivery string, note ledger.Note) error {
	at := strconv.FormatInt(time.Now().UnixMicro(), 10)
	body, err := json.Marshal(Line{Fields: [][2]string{{"kind", note.Kind}, {"at", at}, {"who", note.Who}, {"cutover", string(note.Cutover)}, {"order", note.Order}, {"detail", note.Detail}}})
	if err != nil {
		return err
	}
	hooks := n.opts.Webhooks
	if current := n.current.Load(); current != nil {
		hooks = *current
	}
	for _, h := range hooks {
		to := webhook.New(h.URL, h.Secret, hookTimeout)
		err = errors.Join(err, to.Post(ctx, delivery, body))
		to.Close()
	}
	return err
}
