package admin

import (
	"context"
	"encoding/json"
	"net/http"
)

// JournalRestorer restores the journal from a backup. Its errors are of type *Problem.
type JournalRestorer interface {
	RestoreJournal(ctx context.Context, by Person, page RestoringJournal) (RestoredJournal, error)
}

// RestoringJournal is a page of a backup's journal. Pages are sent in order.
type RestoringJournal struct {
	Entries []json.RawMessage `json:"entries" doc:"Journal entries exactly as stored in the backup, oldest first."`
	Head    string            `json:"head" maxLength:"128" doc:"The ID and hash of the backup's last entry, separated by a space."`
	First   bool              `json:"first,omitempty" doc:"True for the first page."`
	Last    bool              `json:"last,omitempty" doc:"True for the last page. Restored entries become visible only after this page is received."`
}

// RestoredJournal is the response to a page.
type RestoredJournal struct {
	Needed bool `json:"needed" doc:"Whether the journal needs to be restored. If false, Redis still has the journal and no more pages should be sent."`
}

// JournalRestoredBy serves the restore of the journal.
func JournalRestoredBy(r JournalRestorer) Resource {
	return func(a *API) {
		handle(a, Op{ID: "restore-journal", Method: http.MethodPost, Path: "/v1/restore/journal", Tag: "backup", Errors: []int{409, 422, 503}, MaxBody: maxRestore, Within: restoreWithin,
			Summary: "Restore the journal entries that Redis has lost"},
			func(ctx context.Context, in *struct{ Body RestoringJournal }) (RestoredJournal, error) {
				return r.RestoreJournal(ctx, Asker(ctx), in.Body)
			})
	}
}
