package main

import (
	"context"

	"github.com/speakops/sipedge/sipedge/admin"
)

type requestCmd struct {
	targets
	requestFlags
}

// Run implements the command.
func (c *requestCmd) Run(ctx context.Context, d *desk) error {
	return d.runBatch(ctx, c.query("request", ""), c.requestFlags)
}

type rescheduleCmd struct {
	targets
	At string `placeholder:"TIME" help:"New flip time, such as '22:00 America/Chicago' (default: the FOC date, or immediately after approval if there is no port order)."`
	requestFlags
}

// Run gives the plans a new time and window, and requests their approval again.
func (c *rescheduleCmd) Run(ctx context.Context, d *desk) error {
	edited, err := d.batch(ctx, c.query("reschedule", c.At), c.requestFlags)
	if err != nil {
		return err
	}
	var next targets
	failed := []admin.BatchResult{}
	for _, r := range edited.Results {
		if r.Status == "ok" {
			next.Cutovers = append(next.Cutovers, r.Cutover)
		} else {
			failed = append(failed, r)
		}
	}
	var report admin.BatchReport
	if len(next.Cutovers) > 0 {
		confirmed := c.requestFlags
		confirmed.Yes = true
		if report, err = d.batch(ctx, next.query("request", ""), confirmed); err != nil {
			return err
		}
	}
	for i := range report.Results {
		if r := &report.Results[i]; r.Done == "" {
			r.Done = "rescheduled"
		}
	}
	report.Results = append(failed, report.Results...)
	return d.showBatch("reschedule", &report)
}
