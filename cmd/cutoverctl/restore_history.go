package main

import (
	"context"
	"io"
	"maps"

	"github.com/speakops/sipedge/cmd/internal/backup"
)

// history restores the history of number records.
func (r *restoring) history(ctx context.Context) error {
	if r.b.HistoryPages == 0 {
		return nil
	}
	if _, err := r.file.Seek(0, io.SeekStart); err != nil {
		return err
	}
	pending, size := map[string]string{}, 0
	send := func() error {
		result, err := r.edge.RestoreHistory(ctx, pending)
		r.History, pending, size = r.History+result.Added, map[string]string{}, 0
		return err
	}
	err := backup.ReadHistory(r.file, func(page map[string]string) error {
		maps.Copy(pending, page)
		for _, text := range page {
			size += len(text)
		}
		if len(pending) >= restoreRows || size > restoreBytes/2 {
			return send()
		}
		return nil
	})
	if err != nil {
		return err
	}
	return send()
}
