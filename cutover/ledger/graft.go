package ledger

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
)

// restoredKind is the journal entry that records a graft.
const restoredKind = "journal_restored"

// Lacks reports whether the journal has lost the entry head, as opposed to still having it or
// having trimmed it. If so, a backup that ends there can be grafted.
func (l *Ledger) Lacks(ctx context.Context, head Head) (bool, error) {
	generation, seq, ok := entryNumber(head.ID)
	if !ok || seq == 0 {
		return false, fmt.Errorf("invalid journal entry ID %.40q", head.ID)
	}
	oldest, current, err := l.entries(ctx, "", 1)
	if now, _, _ := entryNumber(current.ID); err != nil || len(oldest) == 0 || now <= generation {
		return false, err // Redis cannot lose an entry without starting a later generation
	}
	if later(oldest[0].ID, head.ID) {
		return oldest[0].Previous == "", nil
	}
	same, err := l.Entries(ctx, fmt.Sprintf("%d-%d", generation, seq-1), 1)
	return err == nil && (len(same) == 0 || same[0].Head() != head), err
}

// StageJournal adds entries of a backup, oldest first, to the journal that GraftJournal installs.
// first discards what was staged before.
func (l *Ledger) StageJournal(ctx context.Context, first bool, entries []Entry) error {
	args := []any{"append"}
	for i := range entries {
		e := &entries[i]
		if e.Sum() != e.Hash {
			return fmt.Errorf("journal entry %.40s does not match its hash", e.ID)
		}
		flat := []string{e.ID, "previous", e.Previous, "hash", e.Hash}
		for _, f := range e.Fields {
			flat = append(flat, f[0], f[1])
		}
		text, err := json.Marshal(flat)
		if err != nil {
			return err
		}
		args = append(args, text)
	}
	if first {
		if _, err := l.graft(ctx, "reset"); err != nil {
			return err
		}
	}
	_, err := l.graft(ctx, args...)
	return err
}

// GraftJournal puts the staged entries, which end at head, in front of the journal's later entries.
func (l *Ledger) GraftJournal(ctx context.Context, who string, head Head) error {
	const page = 1000
	for {
		switch a, err := l.graft(ctx, "finish", strconv.Itoa(page), who, head.ID); {
		case a.text["more"] == "nothing":
			return errors.New("no journal entries were uploaded for the restore")
		case err != nil || a.text["more"] == "":
			return err
		}
	}
}

func (l *Ledger) graft(ctx context.Context, args ...any) (answer, error) {
	a, _, err := l.run(ctx, request{step: graftStep, key: l.keys.tag + "journal_staged", args: args})
	return a, err
}

// Gap is a place where the journal continues after Redis lost it.
type Gap struct {
	After   string // the last entry that a backup brought back; empty if none was restored
	Resumes string // the first entry after the loss
}

// findGaps records what e shows about a lost journal. The break at a graft is a gap, not tampering.
func (v *Verified) findGaps(e *Entry) {
	switch e.Kind() {
	case "recovered":
		if v.Whole && e.Get("was") == "" && e.Get("base") != "" && len(v.Gaps) == 0 && !v.proposed {
			v.Whole, v.Gaps = false, []Gap{{Resumes: v.First.ID}}
		}
	case "proposed":
		v.proposed = true
	case restoredKind:
		resumes := e.Get("resumes")
		v.Breaks = slices.DeleteFunc(v.Breaks, func(b Break) bool { return b.ID == resumes && b.Problem != hashMismatch })
		v.Whole, v.Gaps = false, append(v.Gaps, Gap{e.Get("through"), resumes})
	}
}
