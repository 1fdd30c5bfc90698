package admin

import (
	"context"
	"net/http"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

// NumberChangeReader reads the history of a number's record; *feed.Store is one.
type NumberChangeReader interface {
	History(context.Context, routing.PublicNumber) ([]feed.HistoryEntry, error)
}

// HistoryRestorer restores the history of number records from a backup; *feed.Store is one.
type HistoryRestorer interface {
	RestoreHistory(ctx context.Context, page map[string]string) (added int, err error)
}

// RecordChange is one write to a number's record.
type RecordChange struct {
	At         time.Time     `json:"at"`
	Revision   uint64        `json:"revision"`
	Outcome    string        `json:"outcome" enum:"created,updated,deleted,unrecorded" doc:"The type of change. The value \"unrecorded\" means that an earlier version of sipedge made the change, or that its history entry has expired."`
	Who        string        `json:"who,omitempty" doc:"Who made the change: a token name, or user@host if the sipedge numbers command was used."`
	Via        string        `json:"via,omitempty" doc:"How the change was made: api, console, cli, import, reconcile, reapply, restore, order or settling."`
	Source     string        `json:"source,omitempty" doc:"The file or cutover that the change came from."`
	Reason     string        `json:"reason,omitempty"`
	ApprovedBy string        `json:"approved_by,omitempty"`
	Fields     []FieldChange `json:"fields" nullable:"false"`
	Text       string        `json:"text" doc:"A one-line summary."`
}

// FieldChange is the old and new value of a field. An empty value is an unset field.
type FieldChange struct {
	Field string `json:"field"`
	From  string `json:"from"`
	To    string `json:"to"`
}

// RecordChanges is the history of a number's record.
type RecordChanges struct {
	Changes []RecordChange `json:"changes" nullable:"false" doc:"The changes, oldest first."`
}

// RestoringHistory is a page of history from a backup.
type RestoringHistory struct {
	Numbers map[string]string `json:"numbers" doc:"The stored history, by number."`
}

// RestoredHistory counts the entries that Redis did not have.
type RestoredHistory struct {
	Added int `json:"added"`
}

// NumberChangesIn serves the history of number records and, with a writer, restores it.
func NumberChangesIn(r NumberChangeReader, writer HistoryRestorer) Resource {
	return func(a *API) {
		handle(a, Op{ID: "get-number-changes", Method: http.MethodGet, Path: "/v1/numbers/{number}/changes", Tag: "numbers", Errors: []int{422, 503},
			Summary: "Get the change history of a number record"},
			func(ctx context.Context, in *NumberPath) (RecordChanges, error) {
				n, err := parseNumber(in.Number)
				if err != nil {
					return RecordChanges{}, err
				}
				entries, err := r.History(ctx, n)
				out := RecordChanges{make([]RecordChange, len(entries))}
				for i := range entries {
					out.Changes[i] = recordChangeOf(&entries[i])
				}
				return out, storeProblem(err, false)
			})
		handle(a, Op{ID: "restore-history", Method: http.MethodPost, Path: "/v1/restore/history", Tag: "backup", Errors: []int{422, 503}, MaxBody: maxRestore, Within: restoreWithin,
			Summary: "Restore the change history of number records, adding only entries older than those in Redis"},
			func(ctx context.Context, in *struct{ Body RestoringHistory }) (RestoredHistory, error) {
				if writer == nil {
					return RestoredHistory{}, notAWriter()
				}
				added, err := writer.RestoreHistory(ctx, in.Body.Numbers)
				return RestoredHistory{added}, storeProblem(err, false)
			})
	}
}

func recordChangeOf(e *feed.HistoryEntry) RecordChange {
	c := RecordChange{At: e.At(), Revision: e.Revision, Outcome: string(e.Outcome), Who: e.Who, Via: e.Via, Source: e.Source, Reason: e.Reason,
		ApprovedBy: e.Approver, Fields: make([]FieldChange, len(e.Changes)), Text: e.Describe()}
	for i, f := range e.Changes {
		c.Fields[i] = FieldChange(f)
	}
	return c
}

// AuthorOf returns the author of the number records that a request writes.
func AuthorOf(ctx context.Context, reason string) feed.Author {
	a := feed.Author{Who: Actor(ctx), Via: "api", Reason: reason}
	if _, inside := ctx.Value(insideKey{}).(Person); inside {
		a.Via = "console"
	}
	return a
}

// SetOverrides sets OverrideCount and Overrides.
func (s *Status) SetOverrides(count int, first []routing.Number) {
	s.OverrideCount, s.Overrides = count, nil
	for i := range first {
		s.Overrides = append(s.Overrides, recordOf(&first[i]))
	}
}
