package main

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

type notesCmd struct {
	Cutover string   `arg:"" placeholder:"CUTOVER" help:"Cutover ID."`
	Text    []string `arg:"" optional:"" placeholder:"TEXT" help:"Note to add. Omit it to list existing notes."`
}

// Run writes a note, or shows what was written.
func (c *notesCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if text := strings.TrimSpace(strings.Join(c.Text, " ")); text != "" {
		e, err := edge.Note(ctx, c.Cutover, text)
		if err != nil {
			return err
		}
		return d.show(e, func(p *paper) { drawHappened(p, []admin.JournalEntry{e}) })
	}
	if _, err := edge.Cutover(ctx, c.Cutover); err != nil {
		return err // a name that was mistyped has no notes either
	}
	out := admin.JournalPage{Entries: []admin.JournalEntry{}}
	err = eachEntry(ctx, edge, func(e *admin.JournalEntry) {
		if e.Kind == "note" && e.Cutover == c.Cutover {
			out.Entries = append(out.Entries, *e)
		}
	})
	if err != nil {
		return err
	}
	return d.show(out, func(p *paper) { drawHappened(p, out.Entries) })
}

// eachEntry reads the journal page by page, the oldest entry first.
func eachEntry(ctx context.Context, edge *client.Client, do func(*admin.JournalEntry)) error {
	for after := ""; ; {
		page, err := edge.Journal(ctx, after, 1000)
		if err != nil {
			return err
		}
		for i := range page.Entries {
			do(&page.Entries[i])
		}
		if after = page.Next; after == "" {
			return nil
		}
	}
}

// drawHappened tells in sentences what entries of the journal mean, without the steps of
// the protocol.
func drawHappened(p *paper, entries []admin.JournalEntry) {
	var rows [][]any
	for i := range entries {
		e := &entries[i]
		if h, ok := brief.HappenedIn(e); ok {
			rows = append(rows, []any{instant(e.At.Truncate(time.Second)), cmp.Or(e.Cutover, e.Order), cell{strings.TrimSpace(h.Who + " " + h.Text), shades[h.Class]}})
		}
	}
	if len(rows) == 0 {
		p.line("%s", p.in(faint, "No entries yet."))
		return
	}
	p.table([]string{"TIME", "CUTOVER/ORDER", "EVENT"}, rows)
}
