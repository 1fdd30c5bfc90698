package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"github.com/speakops/sipedge/cmd/internal/backup"
	"github.com/speakops/sipedge/sipedge/admin"
)

// journalPage is the most entries that one request restores.
const journalPage = 1000

// journal restores the journal, unless Redis still has it.
func (r *restoring) journal(ctx context.Context) error {
	if r.b.Found.Entries == 0 {
		return nil
	}
	if _, err := r.file.Seek(0, io.SeekStart); err != nil {
		return err
	}
	var head struct{ ID, Hash string }
	if err := json.Unmarshal(r.b.LastEntry, &head); err != nil {
		return err
	}
	notNeeded := errors.New("not needed")
	page, read, size := admin.RestoringJournal{Head: head.ID + " " + head.Hash, First: true}, 0, 0
	err := backup.ReadJournal(r.file, func(line []byte) error {
		page.Entries, read, size = append(page.Entries, bytes.Clone(line)), read+1, size+len(line)
		if page.Last = read == r.b.Found.Entries; !page.Last && len(page.Entries) < journalPage && size < restoreBytes {
			return nil
		}
		var result admin.RestoredJournal
		if err := r.edge.Do(ctx, http.MethodPost, "/v1/restore/journal", nil, page, &result); err != nil {
			return err
		}
		if page.Entries, page.First, size = nil, false, 0; !result.Needed {
			return notNeeded
		}
		return nil
	})
	if errors.Is(err, notNeeded) {
		return nil
	}
	if err == nil {
		r.Journal = read
	}
	return err
}
