package main

import "context"

type moveCmd struct {
	acting
	At string `required:"" placeholder:"TIME" help:"New flip time, such as 2026-03-03T10:00:00Z or '2026-03-03 10:00 America/Chicago'."`
}

// Run implements the command.
func (c *moveCmd) Run(ctx context.Context, d *desk) error { return c.run(ctx, d, "move", c.At) }
