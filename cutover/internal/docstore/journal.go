package docstore

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner/said"
)

// System is the author of journal entries that no operator asked for.
const System = "office"

// Fields is the detail of a journal entry.
type Fields = map[string]any

// Detail encodes the detail of a journal entry, or a placeholder if it is too large.
func Detail(v any) string {
	text, err := json.Marshal(v)
	if err != nil || len(text) > 60<<10 {
		return `{"detail":"omitted"}`
	}
	return string(text)
}

// Alert returns a journal entry that pages an operator.
func Alert(kind, text string) ledger.Note {
	return ledger.Note{Kind: kind, Who: System, Detail: Detail(Fields{"text": text, "page": true})}
}

// Journal appends to the journal and to the event stream.
type Journal struct {
	ledger *ledger.Ledger
	log    *Log
}

// Journal returns the store's Journal.
func (s *Store) Journal() Journal { return Journal{s.cfg.Ledger, s.log} }

// Append adds an entry to the journal.
func (j Journal) Append(ctx context.Context, n ledger.Note) error {
	_, err := j.ledger.Note(ctx, "", n)
	return err
}

// Publish adds an event of the given kind with the subject and detail of n to the event stream.
// Of all calls with the same key, on any edge, only the first has an effect.
func (j Journal) Publish(ctx context.Context, kind, key string, n ledger.Note) error {
	return ignoreRepeat(j.ledger.Tell(ctx, ledger.Event{Kind: kind, Cutover: n.Cutover, Order: n.Order, Detail: n.Detail, Operation: key}))
}

// Page logs an alert and publishes it as the event scope.Kind, once per key. The caller writes n to
// the journal, normally together with the document that records that the alert was raised.
func (j Journal) Page(ctx context.Context, scope, key string, n ledger.Note) error {
	j.log.Alert(n)
	return j.Publish(ctx, scope+"."+n.Kind, key, n)
}

// AlertOnce writes an alert to the journal and pages it, once per key.
func (j Journal) AlertOnce(ctx context.Context, scope, key string, n ledger.Note) error {
	if _, err := j.ledger.Note(ctx, key, n); ignoreRepeat(err) != nil {
		return err
	}
	return j.Page(ctx, scope, "tell/"+key, n)
}

// AlertOrder is AlertOnce for an alert about an order.
func (j Journal) AlertOrder(ctx context.Context, order, key, kind, text string) error {
	n := Alert(kind, text)
	n.Order = order
	return j.AlertOnce(ctx, "order", key, n)
}

// ignoreRepeat returns nil if the key was used before with different text.
func ignoreRepeat(err error) error {
	var repeat *ledger.OperationError
	if errors.As(err, &repeat) {
		return nil
	}
	return err
}

// Log is a logger that does not repeat a lasting failure.
type Log struct {
	*slog.Logger
	last said.Said
}

// NewLog returns a Log that writes to l.
func NewLog(l *slog.Logger) *Log { return &Log{Logger: l} }

// Log returns the store's Log.
func (s *Store) Log() *Log { return s.log }

// Failure logs err unless it is nil or the last error with the same message and attributes.
func (l *Log) Failure(msg string, err error, attrs ...any) {
	if l.last.News(fmt.Sprint(msg, attrs), err) {
		l.Warn(msg, append(attrs, "error", err)...)
	}
}

// Alert logs a journal entry that pages an operator.
func (l *Log) Alert(n ledger.Note) {
	l.Warn("porting alert", "kind", n.Kind, "order", n.Order, "cutover", n.Cutover, "detail", n.Detail)
}
