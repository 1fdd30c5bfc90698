package backup

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/sipedge/admin"
)

// ReadJournal is like Read, but yields the journal entries, oldest first. A line is valid until
// yield returns.
func ReadJournal(r io.Reader, yield func(line []byte) error) error {
	_, err := read(r, readers{entry: yield})
	return err
}

// RestoreJournal implements admin.JournalRestorer.
func (svc *Service) RestoreJournal(ctx context.Context, by admin.Person, page admin.RestoringJournal) (admin.RestoredJournal, error) {
	if svc.o.Writer == nil {
		return admin.RestoredJournal{}, notAWriter()
	}
	entries := make([]ledger.Entry, len(page.Entries))
	for i, text := range page.Entries {
		var line runner.Line
		if err := json.Unmarshal(text, &line); err != nil {
			return admin.RestoredJournal{}, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "entries[%d] is not a journal entry: %s", i, err)
		}
		entries[i] = line.Entry()
	}
	var head ledger.Head
	head.ID, head.Hash, _ = strings.Cut(page.Head, " ")
	if page.Last && (len(entries) == 0 || entries[len(entries)-1].Head() != head) {
		return admin.RestoredJournal{}, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "the last page of the journal must end with the entry specified in the \"head\" field")
	}
	needed, err := svc.o.Chain.Lacks(ctx, head)
	if err == nil && needed {
		err = svc.o.Chain.StageJournal(ctx, page.First, entries)
	}
	if err == nil && needed && page.Last {
		err = svc.o.Chain.GraftJournal(ctx, by.Name, head)
	}
	return admin.RestoredJournal{Needed: needed}, problem(err)
}
