package ledger

import (
	"context"
	_ "embed"
	"fmt"
)

//go:embed scripts/read_back.lua
var readBackSource string

var readBackStep = script("reading the journal", readBackSource)

// EntriesBefore reads at most limit journal entries that precede the entry with the given ID,
// newest first. An empty ID starts at the end of the journal.
func (l *Ledger) EntriesBefore(ctx context.Context, id string, limit int) ([]Entry, error) {
	end := "+"
	if id != "" {
		end = "(" + id
	}
	a, _, err := l.run(ctx, request{step: readBackStep, args: []any{end, limit}})
	if err != nil {
		return nil, err
	}
	all := make([]Entry, len(a.tables["page"]))
	for i, row := range a.tables["page"] {
		if all[i], err = readEntry(row); err != nil {
			return nil, fmt.Errorf("while reading the journal: %w", err)
		}
	}
	return all, nil
}
