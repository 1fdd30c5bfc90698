package feed

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing"
)

// The journal is in another hash slot, and writers of numbers may not access it. A write that
// changes where calls go therefore appends to its partition's outbox stream, in the same script,
// and the edges copy the outboxes to the journal.

const (
	outboxLength = 10_000 // entries per partition, as in put.lua
	maxExamples  = 20
)

// BatchReport summarizes the writes of one Batch.
type BatchReport struct {
	ID string `json:"batch"`
	Author
	SHA256 string `json:"sha256,omitempty"` // of the file
	// Ended is false in the report that precedes the first write.
	Ended bool   `json:"ended"`
	Error string `json:"error,omitempty"`

	Created   int `json:"created"`
	Updated   int `json:"updated"`
	Deleted   int `json:"deleted"`
	Unchanged int `json:"unchanged"`
	Refused   int `json:"refused"`
	// Rerouted counts the existing numbers whose calls go elsewhere now; Examples has the first few.
	Rerouted int      `json:"rerouted"`
	Examples []string `json:"examples,omitempty"`
}

type batchState struct {
	mu     sync.Mutex
	report BatchReport
}

type batchKey struct{}

func batchOf(ctx context.Context) *batchState {
	b, _ := ctx.Value(batchKey{}).(*batchState)
	return b
}

// count adds the result of one write. b may be nil.
func (b *batchState) count(n routing.PublicNumber, outcome Outcome, rerouted bool) {
	if b == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	r := &b.report
	switch outcome {
	case Created:
		r.Created++
	case Updated:
		r.Updated++
	case Deleted:
		r.Deleted++
	case Unchanged, NotThere, Overruled:
		r.Unchanged++
	default:
		r.Refused++
	}
	if rerouted {
		if r.Rerouted++; len(r.Examples) < maxExamples {
			r.Examples = append(r.Examples, n.String())
		}
	}
}

// Batch calls write, and reports the writes made with its context as one event instead of one per
// number. sha256 identifies the file that they come from, if any. A Batch inside another is part of
// the outer one.
func (s *Store) Batch(ctx context.Context, sha256 string, write func(context.Context) error) error {
	if batchOf(ctx) != nil {
		return write(ctx)
	}
	b := &batchState{report: BatchReport{ID: randomText(), Author: s.author(ctx), SHA256: sha256}}
	if err := s.report(ctx, &b.report); err != nil { // leaves a trace if this process is killed
		return err
	}
	err := write(context.WithValue(ctx, batchKey{}, b))
	if b.report.Ended = true; err != nil {
		b.report.Error, _, _ = strings.Cut(err.Error(), "\n")
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	_ = s.report(ctx, &b.report) // the writes stand either way; the batch is then journaled as unfinished
	return err
}

func (s *Store) report(ctx context.Context, r *BatchReport) error {
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return s.away(s.rdb.XAdd(ctx, &redis.XAddArgs{Stream: s.keys.outbox(0), MaxLen: outboxLength, Approx: true, Values: []any{"batch", text}}).Err())
}

// Event is an entry of an outbox. Either Change or Batch is set, or neither if it is malformed.
type Event struct {
	Partition int
	ID        string // within the partition
	At        time.Time

	Number string
	Change *HistoryEntry
	Batch  *BatchReport
}

// Events returns the next outbox entries in order of time. after holds the ID of the last one that
// was read from each partition. It needs only read access.
func (s *Store) Events(ctx context.Context, after map[int]string) ([]Event, error) {
	const pageSize = 100
	var pages [Partitions]*redis.XMessageSliceCmd
	pipe := s.rdb.Pipeline()
	for p := range pages {
		pages[p] = pipe.XRangeN(ctx, s.keys.outbox(p), "("+cmp.Or(after[p], "0-0"), "+", pageSize)
	}
	if _, err := pipe.Exec(ctx); err != nil && !errors.Is(err, redis.Nil) {
		return nil, s.away(err)
	}
	var events []Event
	for p, page := range pages {
		for _, m := range page.Val() {
			events = append(events, parseEvent(p, m))
		}
	}
	slices.SortStableFunc(events, func(a, b Event) int { return a.At.Compare(b.At) })
	return events, nil
}

func parseEvent(partition int, m redis.XMessage) Event {
	text, _, _ := strings.Cut(m.ID, "-")
	ms, _ := strconv.ParseInt(text, 10, 64)
	e := Event{Partition: partition, ID: m.ID, At: time.UnixMilli(ms).UTC()}
	e.Number, _ = m.Values[fieldPublicNumber].(string)
	line, _ := m.Values["entry"].(string)
	report, _ := m.Values["batch"].(string)
	if change, err := parseHistoryEntry(line); err == nil {
		e.Change = &change
	} else if b := new(BatchReport); json.Unmarshal([]byte(report), b) == nil {
		e.Batch = b
	}
	return e
}
