package docstore

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"
)

// ErrRestoring means that a document may be missing only because Redis has lost it, and that it is
// about to be restored.
var ErrRestoring = errors.New("orders are being restored to Redis; try again in a few seconds")

const (
	// restorePatience covers the check after a failover that lost nothing.
	restorePatience = 3 * time.Second
	// backupPatience is how long a restore from a backup counts as running. It may have been abandoned.
	backupPatience = 10 * time.Minute
)

// copyState is which kinds the copier keeps, and the latest generation in which Redis is known to
// have all of them.
type copyState struct {
	kinds      []string
	generation uint64 // 0 if there is no copy
}

// unverified reports whether Redis was replaced and the copier has yet to check it for lost
// documents of that kind.
func (s *Store) unverified(kind string) bool {
	c := s.copied.Load()
	return c != nil && c.generation != 0 && c.generation < s.cfg.Edge.View().Generation.Number && slices.Contains(c.kinds, kind)
}

// awaitVerified waits briefly while a kind is unverified, and then returns ErrRestoring.
func (s *Store) awaitVerified(ctx context.Context, kind string) error {
	if s.unverified(kind) && !Poll(ctx, restorePatience, 20*time.Millisecond, func(context.Context) bool { return !s.unverified(kind) }) {
		return ErrRestoring
	}
	return nil
}

// UnlessRestoring returns ErrRestoring while a backup is being restored, and otherwise notFound.
func (s *Store) UnlessRestoring(ctx context.Context, notFound error) error {
	docs, err := s.cfg.Ledger.Documents("restores") // written by the restore command
	if err != nil {
		return err
	}
	marks, err := docs.Scan(ctx)
	for _, raw := range marks {
		var mark struct {
			Done bool `json:"done"`
		}
		if json.Unmarshal(raw.Bytes, &mark) == nil && !mark.Done && s.Now().Sub(time.UnixMicro(int64(raw.Revision))) < backupPatience {
			return ErrRestoring
		}
	}
	if err != nil {
		return err
	}
	return notFound
}
