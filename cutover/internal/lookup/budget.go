package lookup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
)

// share is the percentage of a daily budget at which one kind of work stops, so that routine work
// cannot use up what a port needs.
type share int

const (
	routineShare  share = 50  // scheduled rechecks
	ordinaryShare share = 75  // surveys, confirmations of a move, quiet numbers
	urgentShare   share = 100 // proof of a port, operators' requests
)

// usage is the stored consumption of one source by all edges.
type usage struct {
	Day  string    `json:"day"` // in UTC
	Used int       `json:"used"`
	Next time.Time `json:"next"` // the earliest time for the next lookup
}

func dayOf(t time.Time) string { return t.UTC().Format(time.DateOnly) }

func (u *usage) usedAt(now time.Time) int {
	if u.Day != dayOf(now) {
		return 0
	}
	return u.Used
}

// reserve counts one lookup and returns how long it must wait to keep to the source's rate.
func (u *usage) reserve(s *Source, limit share, now time.Time) (wait time.Duration, err error) {
	used := u.usedAt(now)
	if used*100 >= s.DailyBudget*int(limit) {
		return 0, fmt.Errorf("%d%% of the daily budget of %d lookups has been used; raise daily_budget or wait until 00:00 UTC", limit, s.DailyBudget)
	}
	wait = max(0, u.Next.Sub(now))
	*u = usage{dayOf(now), used + 1, now.Add(wait + time.Duration(float64(time.Second)/s.Rate))}
	return wait, nil
}

// scratch holds JSON documents outside the index, the change feed and backups. There may be one per
// number, and a lost one is rebuilt by later lookups.
type scratch[T any] struct{ docs *ledger.Documents }

// get returns the zero value for a missing or unreadable document.
func (s scratch[T]) get(ctx context.Context, id string) (value T, revision ledger.Expect, err error) {
	raw, exists, err := s.docs.Read(ctx, id)
	if err != nil || !exists {
		return value, ledger.Absent, err
	}
	if json.Unmarshal(raw.Bytes, &value) != nil {
		value = *new(T)
	}
	return value, ledger.Expect(raw.Revision), nil
}

func (s scratch[T]) put(ctx context.Context, id string, value *T, revision ledger.Expect) error {
	data, err := json.Marshal(value)
	if err == nil {
		_, err = s.docs.Write(ctx, ledger.Change{ID: id, Expect: revision, Bytes: data, Unindexed: true})
	}
	return err
}

// spend reserves one lookup in Redis and waits for its turn.
func (s *Service) spend(ctx context.Context, src *Source, limit share) error {
	for {
		u, revision, err := s.usage.get(ctx, src.Name)
		if err != nil {
			return err
		}
		wait, err := u.reserve(src, limit, s.now())
		if err != nil {
			return err
		}
		if deadline, ok := ctx.Deadline(); ok && time.Until(deadline) < wait+src.Timeout {
			return errors.New("the source's rate limit was reached; try again")
		}
		if err = s.usage.put(ctx, src.Name, &u, revision); docstore.IsConflict(err) {
			continue
		}
		if err == nil && !docstore.Sleep(ctx, wait) {
			err = ctx.Err()
		}
		return err
	}
}
