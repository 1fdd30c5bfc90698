package main

import (
	"context"

	"github.com/speakops/sipedge/sipedge/admin"
)

type activateCmd struct {
	Cutover string `arg:"" placeholder:"CUTOVER" help:"Cutover ID."`
	At      string `placeholder:"TIME" help:"Request activation at this time, such as 2026-03-03T16:00:00Z or \"2026-03-03 10:00 America/Chicago\" (default: now)."`
	Yes     bool   `short:"y" help:"Skip the confirmation prompt."`
}

// Run implements the command.
func (c *activateCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if err := d.sure(c.Yes, "Ask the carrier to activate the numbers in cutover "+c.Cutover+"? This cannot be undone."); err != nil {
		return err
	}
	a, err := edge.Activate(ctx, c.Cutover, admin.Activating{At: c.At})
	if err != nil {
		return err
	}
	return d.show(a, func(p *paper) { p.line("%s", p.in(plain, a.Says)) })
}
