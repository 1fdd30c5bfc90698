// Package numberaudit makes changes to number records accountable across the fleet. It copies them
// to the journal, holds those that wait for a second person, and announces the end of overrides.
package numberaudit

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing/feed"
)

const (
	cursorKind = "number_outbox"
	cursorID   = "cursor"
	// batchTimeout is how long a batch may run before it is journaled as unfinished.
	batchTimeout = 15 * time.Minute
	// Reading the outboxes takes one command per partition. After linger without a write, they are
	// read only once per idleInterval, which finds batches that changed nothing.
	linger       = 3 * time.Second
	idleInterval = 10 * time.Second
)

// cursor is the fleet's position in the outboxes.
type cursor struct {
	After map[int]string       `json:"after"`
	Open  map[string]openBatch `json:"open"`
}

type openBatch struct {
	Began  time.Time        `json:"began"`
	Report feed.BatchReport `json:"report"`
}

// Relay copies the outboxes of number records to the journal. Every edge runs one. An entry and the
// cursor are written in one conditional transaction, so each event is journaled once.
type Relay struct {
	numbers *feed.Store
	docs    *ledger.Documents

	cursor   cursor
	revision ledger.Expect // of the cursor; Any if it has to be read again
	pace     pace
}

// pace decides when the outboxes are worth reading.
type pace struct {
	writes       uint64
	active, read time.Time
}

func (p *pace) due(writes uint64, now time.Time) bool {
	if writes != p.writes {
		p.writes, p.active = writes, now
	}
	if now.Sub(p.active) > linger && now.Sub(p.read) < idleInterval {
		return false
	}
	p.read = now
	return true
}

// NewRelay returns a Relay. It only reads from numbers.
func NewRelay(numbers *feed.Store, chain *ledger.Ledger) (*Relay, error) {
	docs, err := chain.Documents(cursorKind)
	return &Relay{numbers: numbers, docs: docs}, err
}

// Copy journals the next events. now is store time, and writes counts the writes to number records
// that this edge has seen. Calls must not overlap.
func (r *Relay) Copy(ctx context.Context, now time.Time, writes uint64) error {
	if !r.pace.due(writes, time.Now()) {
		return nil
	}
	err := r.copy(ctx, now)
	if err != nil {
		r.revision, r.pace.active = ledger.Any, time.Now()
	}
	if conflict := new(ledger.ConflictError); errors.As(err, &conflict) {
		return nil // another edge is ahead
	}
	return err
}

func (r *Relay) copy(ctx context.Context, now time.Time) error {
	if r.revision == ledger.Any {
		if err := r.load(ctx); err != nil {
			return err
		}
	}
	events, err := r.numbers.Events(ctx, r.cursor.After)
	if err != nil {
		return err
	}
	for i := range events {
		if err := r.save(ctx, r.cursor.advance(&events[i])); err != nil {
			return err
		}
	}
	if len(events) > 0 { // the end of an open batch may be on the next page
		r.pace.active = time.Now()
		return nil
	}
	if n, ok := r.cursor.abandon(now); ok {
		return r.save(ctx, n)
	}
	return nil
}

func (r *Relay) load(ctx context.Context) error {
	doc, found, err := r.docs.Read(ctx, cursorID)
	r.cursor, r.revision = cursor{map[int]string{}, map[string]openBatch{}}, ledger.Absent
	if err != nil || !found {
		return err
	}
	r.revision = ledger.Expect(doc.Revision)
	return json.Unmarshal(doc.Bytes, &r.cursor)
}

func (r *Relay) save(ctx context.Context, note ledger.Note) error {
	text, err := json.Marshal(r.cursor)
	if err != nil {
		return err
	}
	revision, err := r.docs.Write(ctx, ledger.Change{ID: cursorID, Expect: r.revision, Bytes: text, Note: note, Unindexed: true})
	r.revision = ledger.Expect(revision)
	return err
}

// advance moves the cursor past e, and returns its journal entry or the zero Note.
func (c *cursor) advance(e *feed.Event) ledger.Note {
	c.After[e.Partition] = e.ID
	switch b := e.Batch; {
	case e.Change != nil:
		return changeNote(e.Number, e.Change)
	case b == nil:
	case !b.Ended:
		c.Open[b.ID] = openBatch{e.At, *b}
	default:
		if delete(c.Open, b.ID); b.SHA256 != "" || b.Created+b.Updated+b.Deleted > 0 {
			return batchNote(b)
		}
	}
	return ledger.Note{}
}

// abandon closes one batch that has run for longer than batchTimeout, and returns its journal entry.
func (c *cursor) abandon(now time.Time) (ledger.Note, bool) {
	for id, b := range c.Open {
		if now.Sub(b.Began) > batchTimeout {
			delete(c.Open, id)
			return batchNote(&b.Report), true
		}
	}
	return ledger.Note{}, false
}

func changeNote(number string, e *feed.HistoryEntry) ledger.Note {
	return note("number_changed", e.Who, struct {
		Text    string       `json:"text"`
		Number  string       `json:"public_number"`
		At      time.Time    `json:"at"`
		Outcome feed.Outcome `json:"outcome"`
		feed.Author
		Changes []feed.FieldChange `json:"changes"`
	}{number + " " + e.Describe(), number, e.At(), e.Outcome, e.Author, e.Changes})
}

func batchNote(b *feed.BatchReport) ledger.Note {
	text := fmt.Sprintf("%d created, %d updated, %d deleted, %d unchanged, %d refused; %d rerouted", b.Created, b.Updated, b.Deleted, b.Unchanged, b.Refused, b.Rerouted)
	if !b.Ended {
		text = fmt.Sprintf("the bulk change did not report a result within %s; check each number's history to see what was written", batchTimeout)
	}
	return note("numbers_changed", b.Who, struct {
		Text string `json:"text"`
		*feed.BatchReport
	}{b.Via + ": " + text + b.Details(), b})
}

func note(kind, who string, detail any) ledger.Note {
	text, _ := json.Marshal(detail) // strings, numbers and times only
	return ledger.Note{Kind: kind, Who: who, Detail: string(text)}
}
