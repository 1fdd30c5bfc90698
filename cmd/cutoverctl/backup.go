package main

import (
	"context"
	"fmt"
	"io"

	"github.com/speakops/sipedge/cmd/internal/backup"
	"github.com/speakops/sipedge/cmd/internal/output"
	"github.com/speakops/sipedge/cmd/internal/progress"
)

type backupCmd struct {
	File string `arg:"" type:"path" placeholder:"FILE" help:"File to write. An existing file is replaced only after the new backup is complete."`
}

// Run writes the file and reads it at the same time: what is not whole is not kept.
func (c *backupCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	from, err := edge.Backup(ctx)
	if err != nil {
		return err
	}
	defer from.Close()
	to, finish, err := output.Replace(c.File)
	if err != nil {
		return badUsage{fmt.Errorf("cannot write %s: %w", c.File, err)}
	}
	bar := progress.New(-1, d.Err)
	got, err := backup.Read(io.TeeReader(from, to), func([]byte) error { bar.Add(1); return nil })
	bar.End()
	if err == nil {
		err = to.Sync()
	}
	if ferr := finish(err == nil); err == nil {
		err = ferr
	}
	if err != nil {
		return fmt.Errorf("backup failed, and %s was not written: %w", c.File, err)
	}
	return d.show(summaryOf(got), func(p *paper) { p.line("%s: %s", c.File, describe(got)) })
}

// backupSummary is a backup for programs.
type backupSummary struct {
	At       string        `json:"at"`
	Cutovers int           `json:"live_cutovers"`
	Counts   backup.Counts `json:"lines"`
}

func summaryOf(b *backup.Contents) backupSummary {
	return backupSummary{b.At.UTC().Format("2006-01-02T15:04:05.999999Z07:00"), len(b.Committed.Schedule), b.Found}
}

func describe(b *backup.Contents) string {
	orders := 0
	for i := range b.Documents {
		if b.Documents[i].Kind == "orders" {
			orders++
		}
	}
	return fmt.Sprintf("%s, %s, %s, %d journal entries, as of %s", count(b.Found.Numbers, "number"), count(orders, "order"),
		count(len(b.Committed.Schedule), "active cutover"), b.Found.Entries, instant(b.At))
}
