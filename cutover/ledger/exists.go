package ledger

import (
	"context"
	"fmt"
)

// Exists reports whether Redis holds a chain, in whatever condition. Unlike Status it runs no script.
func (l *Ledger) Exists(ctx context.Context) (bool, error) {
	n, err := l.rdb.Exists(ctx, l.keys.tag+"state").Result()
	if err != nil {
		return false, fmt.Errorf("while checking for existing data: %w", misfortune(l.rdb, err))
	}
	return n > 0, nil
}
