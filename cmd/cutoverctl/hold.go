package main

import "context"

type holdCmd struct{ acting }

// Run implements the command.
func (c *holdCmd) Run(ctx context.Context, d *desk) error { return c.runBatch(ctx, d, "hold", "") }

type resumeCmd struct{ acting }

// Run resumes every held cutover unless some are named or selected.
func (c *resumeCmd) Run(ctx context.Context, d *desk) error {
	c.All = c.All || len(c.Cutovers) == 0
	return c.runBatch(ctx, d, "resume", "")
}
