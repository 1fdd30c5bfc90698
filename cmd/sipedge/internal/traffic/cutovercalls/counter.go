// Package cutovercalls counts the outcomes of calls to numbers in a cutover, per second and
// across the fleet.
//
// Each edge appends its new counts to one Redis stream and reads those of the other edges, so
// the volume depends on time and not on the call rate. While Redis is unreachable an edge
// reports only its own calls, and publishes them afterward.
package cutovercalls

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Options of a Counter.
type Options struct {
	Edge string
	// Key of the stream in Redis.
	Key string
	Log *slog.Logger
}

// Call is one event in the life of a call.
type Call struct {
	Cutover      string
	Call         string
	PublicNumber string
	Caller       e164.Number // 0 where it is withheld
	Side         string      // legacy, speakops, or none for one that was refused
	At           time.Time   // store time of its decision
	What         What
	Outcome      string
	Because      string // of Refused
	Held         bool   // of Decided
}

// What is the kind of event.
type What uint8

const (
	Decided What = iota
	Refused
	Answered
	Busy
	Failed
	Rescued // failed on the other side, and counts for this side too
	OneWay
	Short // answered, and over within seconds
)

// Counter counts calls. It is safe for concurrent use.
type Counter struct {
	rdb redis.Cmdable
	o   Options

	run    string            // identifies this process; entries of earlier ones are read back
	sent   uint64            // entries of this run
	unsent *entry            // unacknowledged, and sent again
	seen   map[string]uint64 // the last entry of each run

	// The call path takes this lock for one addition. Readers do not hold it.
	calls    sync.Mutex
	added    tally                     // since they were merged
	last     map[e164.Number]time.Time // of calls to numbers that change hands
	attempts map[attempt]time.Time     // unsuccessful

	mu        sync.Mutex // acquired before calls
	all       tally
	pending   tally // local counts that are not yet published
	after     string
	syncError string // the last error from Redis
}

const (
	syncInterval = 500 * time.Millisecond
	redisTimeout = 2 * time.Second
	maxEntries   = 40_000 // in the stream
	pageSize     = 1000
	maxPending   = 20_000 // seconds that wait for Redis
	maxLast      = 20_000 // numbers whose last call is remembered
	lastCallTTL  = time.Minute

	// RedialWindow is how long after an unsuccessful call another one from the same caller to the
	// same number counts as a repeat.
	RedialWindow = 10 * time.Minute
)

// New returns a Counter. It exchanges counts with other edges once it runs.
func New(rdb redis.Cmdable, o Options) *Counter {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	return &Counter{
		rdb: rdb, o: o, run: rand.Text(), seen: map[string]uint64{},
		added: newTally(), all: newTally(), pending: newTally(), after: "0", last: map[e164.Number]time.Time{}, attempts: map[attempt]time.Time{}, syncError: "Redis has not been read yet",
	}
}

// Add counts one call.
func (c *Counter) Add(x *Call) {
	s := admin.CallSecond{At: x.At, Edge: c.o.Edge, Side: x.Side}
	notable := ""
	switch x.What {
	case Decided:
		if s.Calls = 1; x.Held {
			s.Held, notable = 1, "held"
		}
	case Refused:
		if s.Calls, s.Failed = 1, 1; x.Call != "" { // calls refused in a flood have no ID or ladder
			notable = "refused"
		}
	case Answered:
		s.Answered = 1
	case Busy:
		s.Busy = 1
	case Failed:
		s.Failed, notable = 1, "failed"
	case Rescued:
		s.Calls, s.Rescued, notable = 1, 1, "rescued"
	case OneWay:
		s.OneWay, notable = 1, "one_way"
	case Short:
		s.Short = 1
	}
	c.calls.Lock()
	defer c.calls.Unlock()
	if s.Failed+s.OneWay+s.Short > 0 && c.isRedial(attempt{x.Caller, x.PublicNumber}, x.At) {
		s.Repeated = 1
	}
	c.added.add(x.Cutover, &s)
	if x.What == Decided {
		last := admin.SideCall{Side: x.Side, At: x.At, Edge: c.o.Edge, Call: x.Call, PublicNumber: x.PublicNumber}
		if x.Caller != 0 {
			last.Caller = x.Caller.String()
		}
		c.added.latest(x.Cutover, last)
	}
	if notable != "" {
		c.added.note(x.Cutover, admin.NotableCall{Call: x.Call, Edge: c.o.Edge, At: x.At, PublicNumber: x.PublicNumber, Side: x.Side, What: notable, Outcome: x.Outcome, Because: x.Because})
	}
}

// merge moves the counts added by the call path into the totals. c.mu must be held.
func (c *Counter) merge() {
	c.calls.Lock()
	added := c.added
	if added.changes == 0 {
		c.calls.Unlock()
		return // calls go on writing to these maps
	}
	c.added = newTally()
	c.calls.Unlock()
	for at, s := range added.seconds {
		c.all.add(at.cutover, &s.CallSecond)
		if len(c.pending.seconds) < maxPending {
			c.pending.add(at.cutover, &s.CallSecond)
		}
	}
	for cutover, all := range added.notable {
		for _, n := range all {
			c.all.note(cutover, n)
			c.pending.note(cutover, n)
		}
	}
	for cutover, all := range added.last {
		for _, x := range all {
			c.all.latest(cutover, x)
			c.pending.latest(cutover, x)
		}
	}
}

// attempt identifies a caller and a called number.
type attempt struct {
	caller e164.Number
	number string
}

// isRedial records an unsuccessful call and reports whether the same caller recently had
// another to the same number. A redial is no additional evidence about a side.
func (c *Counter) isRedial(t attempt, at time.Time) bool {
	was, known := c.attempts[t]
	if len(c.attempts) >= maxLast {
		clear(c.attempts)
	}
	c.attempts[t] = at
	return known && at.Sub(was) < RedialWindow
}

// CutoverCalls implements admin.CutoverCallReader.
func (c *Counter) CutoverCalls(cutover string, since time.Time) admin.CutoverCalls {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.merge()
	return c.snapshot(cutover, since, 0)
}

// ChangedCalls implements admin.CutoverCallReader. A cursor names this run of the program and
// a change: after a restart everything is new.
func (c *Counter) ChangedCalls(cutover, cursor string) admin.CutoverCalls {
	run, number, _ := strings.Cut(cursor, "-")
	after, err := strconv.ParseUint(number, 10, 64)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.merge()
	if err != nil || run != c.run || after > c.all.changes {
		after = 0
	}
	out := c.snapshot(cutover, time.Time{}, after)
	out.Changes = after > 0
	return out
}

func (c *Counter) snapshot(cutover string, since time.Time, after uint64) admin.CutoverCalls {
	out := c.all.of(cutover, since, after)
	out.Alone, out.Cursor = c.syncError, fmt.Sprintf("%s-%d", c.run, c.all.changes)
	return out
}

// LastCall is when the last call to a number was decided here; the zero time when none was
// within the last minutes.
func (c *Counter) LastCall(n e164.Number) time.Time {
	c.calls.Lock()
	defer c.calls.Unlock()
	return c.last[n]
}

// Came records the time of a call to a number.
func (c *Counter) Came(n e164.Number, at time.Time) {
	c.calls.Lock()
	defer c.calls.Unlock()
	if len(c.last) >= maxLast {
		maps.DeleteFunc(c.last, func(_ e164.Number, was time.Time) bool { return at.Sub(was) > lastCallTTL })
	}
	if len(c.last) >= maxLast {
		clear(c.last) // only entries from the last few seconds matter
	}
	c.last[n] = at
}

// entry is what one edge adds to the stream at once.
type entry struct {
	Run     string                         `json:"run"`
	Number  uint64                         `json:"n"`                 // within the run, from 1 on
	Seconds map[string][]admin.CallSecond  `json:"seconds,omitempty"` // by cutover
	Notable map[string][]admin.NotableCall `json:"notable,omitempty"`
	Last    map[string][]admin.SideCall    `json:"last,omitempty"`
}

// Run publishes and receives counts until ctx ends.
func (c *Counter) Run(ctx context.Context) error {
	tick := time.NewTicker(syncInterval)
	defer tick.Stop()
	for {
		err := c.publish(ctx)
		if err == nil {
			err = c.receive(ctx)
		}
		if ctx.Err() != nil {
			return nil
		}
		c.recordSyncError(err)
		select {
		case <-tick.C:
		case <-ctx.Done():
			return nil
		}
	}
}

// recordSyncError stores the last error from Redis, and logs the start of an outage.
func (c *Counter) recordSyncError(err error) {
	why := ""
	if err != nil {
		why = err.Error()
	}
	c.mu.Lock()
	was := c.syncError
	c.syncError = why
	c.mu.Unlock()
	if why != "" && was == "" {
		c.o.Log.Warn("call counts from other edges are unavailable until Redis responds", "error", err)
	}
}

// publish appends the pending counts to the stream. If the reply is lost, the entry is sent
// again with the same number and readers drop the duplicate.
func (c *Counter) publish(ctx context.Context) error {
	if c.unsent == nil {
		c.unsent = c.next()
	}
	if c.unsent == nil {
		return nil
	}
	text, err := json.Marshal(c.unsent)
	if err != nil {
		return fmt.Errorf("publishing call counts: %w", err)
	}
	ctx, done := context.WithTimeout(ctx, redisTimeout)
	defer done()
	if err := c.rdb.XAdd(ctx, &redis.XAddArgs{Stream: c.o.Key, MaxLen: maxEntries, Approx: true, Values: []any{"calls", text}}).Err(); err != nil {
		return fmt.Errorf("%s: %w", c.o.Key, err)
	}
	c.unsent = nil
	return nil
}

// next returns the pending counts as an entry, or nil if there are none.
func (c *Counter) next() *entry {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.merge()
	if len(c.pending.seconds) == 0 {
		return nil
	}
	c.sent++
	e := &entry{Run: c.run, Number: c.sent, Seconds: map[string][]admin.CallSecond{}, Notable: c.pending.notable, Last: c.pending.last}
	for at, s := range c.pending.seconds {
		e.Seconds[at.cutover] = append(e.Seconds[at.cutover], s.CallSecond)
	}
	c.pending = newTally()
	return e
}

// receive reads the entries of other edges and of earlier processes of this one.
func (c *Counter) receive(ctx context.Context) error {
	for {
		more, err := c.receivePage(ctx)
		if err != nil || !more {
			return err
		}
	}
}

func (c *Counter) receivePage(ctx context.Context) (more bool, err error) {
	from := "(" + c.after
	if c.after == "0" {
		from = fmt.Sprint(time.Now().Add(-retention).UnixMilli())
	}
	ctx, done := context.WithTimeout(ctx, redisTimeout)
	defer done()
	got, err := c.rdb.XRangeN(ctx, c.o.Key, from, "+", pageSize).Result()
	if err != nil {
		return false, fmt.Errorf("%s: %w", c.o.Key, err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range got {
		c.after = m.ID
		text, _ := m.Values["calls"].(string)
		var e entry
		if json.Unmarshal([]byte(text), &e) != nil || e.Run == c.run || e.Number <= c.seen[e.Run] {
			continue // unknown format, our own, or a duplicate
		}
		c.seen[e.Run] = e.Number
		for cutover, all := range e.Seconds {
			for i := range all {
				c.all.add(cutover, &all[i])
			}
		}
		for cutover, all := range e.Notable {
			for _, n := range all {
				c.all.note(cutover, n)
			}
		}
		for cutover, all := range e.Last {
			for _, x := range all {
				c.all.latest(cutover, x)
			}
		}
	}
	return len(got) == pageSize, nil
}
