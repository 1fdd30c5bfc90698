package feed

import (
	"cmp"
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

// The history of a number is one field of its partition's history hash, so it adds no key to the
// SCAN of a full load and no byte to a record. It has one line per write, oldest first:
//
//	revision, previous revision, outcome, via, who, approver, source, reason, (field, old, new)...
//
// Columns are separated by tabs, which no value can contain. The outcome is c, u or d. A field is
// a letter: a for the first one in the vocabulary.

var (
	//go:embed history.lua
	historySource string
	//go:embed history_restore.lua
	historyRestoreSource string

	historyRestoreScript = redis.NewScript(historySource + historyRestoreSource)
)

// Unrecorded is the outcome of a write that has no history entry. An earlier release made it, or
// its entry was trimmed or lost.
const Unrecorded Outcome = "unrecorded"

// HistoryEntry is one write to a number record.
type HistoryEntry struct {
	Revision uint64 // microseconds of store time
	Outcome  Outcome
	Author
	Changes []FieldChange

	previous uint64 // the revision that it replaced, or 0
}

// FieldChange is the old and new value of a field. An empty value is an unset field.
type FieldChange struct {
	Field string `json:"field"`
	From  string `json:"from"`
	To    string `json:"to"`
}

// At returns the store time of the write.
func (e *HistoryEntry) At() time.Time { return time.UnixMicro(int64(e.Revision)).UTC() }

var historyOutcomes = map[string]Outcome{"c": Created, "u": Updated, "d": Deleted}

func parseHistoryEntry(line string) (e HistoryEntry, err error) {
	const fixed = 8
	c := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
	if len(c) < fixed || (len(c)-fixed)%3 != 0 || historyOutcomes[c[2]] == "" || !strings.HasSuffix(line, "\n") {
		return e, fmt.Errorf("malformed history entry %.80q", line)
	}
	e = HistoryEntry{Outcome: historyOutcomes[c[2]], Author: Author{Via: c[3], Who: c[4], Approver: c[5], Source: c[6], Reason: c[7]}}
	if e.Revision, err = strconv.ParseUint(c[0], 10, 53); err == nil {
		e.previous, err = strconv.ParseUint(c[1], 10, 53)
	}
	if err != nil {
		return e, fmt.Errorf("malformed revision in history entry %.80q", line)
	}
	for f := range slices.Chunk(c[fixed:], 3) {
		change := FieldChange{f[0], f[1], f[2]} // a field of a later release keeps its letter
		if len(f[0]) == 1 && int(f[0][0]-'a') < len(vocabulary) {
			change.Field = vocabulary[f[0][0]-'a'].name
		}
		if change.Field == fieldOverrideFrom || change.Field == fieldOverrideUntil {
			change.From, change.To = formatInstant(change.From), formatInstant(change.To)
		}
		e.Changes = append(e.Changes, change)
	}
	return e, nil
}

func formatInstant(stored string) string {
	if stored == "" {
		return ""
	}
	return spellInstant(stored)
}

// parseHistory decodes a history, and marks the writes that are missing from it. current is the
// revision of the record, or 0.
func parseHistory(text string, current uint64) (all []HistoryEntry, err error) {
	var last uint64
	markGap := func(revision uint64) {
		if revision > last {
			all = append(all, HistoryEntry{Revision: revision, Outcome: Unrecorded})
		}
	}
	for line := range strings.Lines(text) {
		e, err := parseHistoryEntry(line)
		if err != nil {
			return nil, err
		}
		markGap(e.previous)
		all, last = append(all, e), e.Revision
	}
	markGap(current)
	return all, nil
}

// History returns the writes to a number, oldest first. It needs only read access.
func (s *Store) History(ctx context.Context, n routing.PublicNumber) ([]HistoryEntry, error) {
	// The revision is read first, so that a concurrent write does not look unrecorded.
	key, pipe := s.keys.history(Partition(n)), s.rdb.Pipeline()
	revision, history := pipe.HMGet(ctx, s.keys.record(n), fieldRevision), pipe.HMGet(ctx, key, n.String())
	if _, err := pipe.Exec(ctx); err != nil {
		return nil, s.away(err)
	}
	stored, _ := revision.Val()[0].(string)
	current, _ := strconv.ParseUint(stored, 10, 63)
	text, _ := history.Val()[0].(string)
	all, err := parseHistory(text, current)
	if err != nil {
		return nil, &KeyError{key, err.Error()}
	}
	return all, nil
}

// ExportHistory passes the stored history of all numbers to yield, a page at a time, by number.
func (s *Store) ExportHistory(ctx context.Context, yield func(page map[string]string) error) error {
	const pageSize = 200 // with 16 KiB per number, a page stays below the line limit of a backup
	for p := range Partitions {
		for cursor, more := uint64(0), true; more; more = cursor != 0 {
			pairs, next, err := s.rdb.HScan(ctx, s.keys.history(p), cursor, "", pageSize).Result()
			if err != nil {
				return s.away(err)
			}
			page := make(map[string]string, len(pairs)/2)
			for pair := range slices.Chunk(pairs, 2) {
				page[pair[0]] = pair[1]
			}
			if cursor = next; len(page) == 0 {
				continue
			}
			if err := yield(page); err != nil {
				return err
			}
		}
	}
	return nil
}

// RestoreHistory adds the entries of an exported page that are older than those in Redis, and
// returns their count. Repeating it adds nothing. A malformed page is a *FieldError, and nothing of
// it is written.
func (s *Store) RestoreHistory(ctx context.Context, page map[string]string) (added int, err error) {
	pipe := s.rdb.Pipeline()
	var cmds []*redis.Cmd
	for number, text := range page {
		n, err := e164.Parse(number)
		if err == nil {
			_, err = parseHistory(text, 0)
		}
		if err != nil {
			return 0, &FieldError{"history of " + show(number), err.Error()}
		}
		cmds = append(cmds, historyRestoreScript.EvalSha(ctx, pipe, []string{s.keys.history(Partition(n))}, n.String(), text))
	}
	if err = s.loadScript(ctx, historyRestoreScript); err == nil {
		_, err = pipe.Exec(ctx)
	}
	for _, cmd := range cmds {
		n, _ := cmd.Int() // 0 if it failed
		added += n
	}
	return added, s.away(err)
}

// Describe summarizes the entry in one line, without its author and time.
func (e *HistoryEntry) Describe() string {
	if e.Outcome == Unrecorded {
		return "changed without a history entry (written by an earlier release, or the entry has expired)"
	}
	var changes []string
	for _, c := range e.Changes {
		switch e.Outcome {
		case Created:
			changes = append(changes, c.Field+"="+c.To)
		case Deleted:
			changes = append(changes, c.Field+"="+c.From)
		default:
			changes = append(changes, fmt.Sprintf("%s: %s -> %s", c.Field, cmp.Or(c.From, "(none)"), cmp.Or(c.To, "(none)")))
		}
	}
	return strings.TrimSpace(string(e.Outcome)+" "+strings.Join(changes, ", ")) + e.Details()
}
