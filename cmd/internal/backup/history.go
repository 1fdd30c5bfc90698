package backup

import (
	"context"
	"encoding/json"
	"fmt"
)

// historyLine is a page of the history of number records. It begins like a journal entry and is
// counted as one in the last line, so that earlier releases skip it and restore the rest.
type historyLine struct {
	ID      string            `json:"id"` // always "history"
	Numbers map[string]string `json:"numbers"`
}

var ofHistory = []byte(`{"id":"history"`)

func (svc *Service) history(ctx context.Context, w *writer) (pages int, err error) {
	if svc.o.History == nil {
		return 0, nil
	}
	err = svc.o.History.ExportHistory(ctx, func(page map[string]string) error {
		pages++
		return w.line(historyLine{"history", page})
	})
	return pages, err
}

func (c *Contents) readHistory(line []byte, yield func(map[string]string) error) error {
	if c.HistoryPages++; yield == nil {
		return nil
	}
	var h historyLine
	if err := json.Unmarshal(line, &h); err != nil {
		return fmt.Errorf("the backup is corrupt: %w", err)
	}
	return yield(h.Numbers)
}
