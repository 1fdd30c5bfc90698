package main

import (
	"context"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
)

type historyCmd struct {
	Number string `arg:"" placeholder:"NUMBER" help:"Phone number in E.164 format."`
}

// Run shows the changes to a number's record, its orders, and what happened to them.
func (c *historyCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	var h struct {
		admin.NumberHistory
		admin.RecordChanges
	}
	if h.NumberHistory, err = edge.NumberHistory(ctx, input.Number(c.Number)); err != nil {
		return err
	}
	if h.Changes, err = edge.NumberChanges(ctx, input.Number(c.Number)); err != nil {
		return err
	}
	return d.show(h, func(p *paper) {
		drawChanges(p, h.Changes)
		if len(h.Orders) == 0 {
			p.line("This number has never been on a port order.")
			return
		}
		drawOrders(p, h.Orders)
		p.line("")
		drawHappened(p, h.Entries)
	})
}

func drawChanges(p *paper, changes []admin.RecordChange) {
	if len(changes) == 0 {
		return
	}
	var rows [][]any
	for i := range changes {
		c := &changes[i]
		rows = append(rows, []any{instant(c.At.Truncate(time.Second)), c.Who, c.Via, c.Text})
	}
	p.table([]string{"TIME", "BY", "VIA", "CHANGE"}, rows)
	p.line("")
}
