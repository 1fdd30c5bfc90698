package server

import (
	"context"
	"log/slog"
	"time"
)

// everySecond runs a job that uses Redis until ctx ends. Redis outages and recoveries are logged
// elsewhere, so a failure is logged only once it has lasted for a minute.
func everySecond(ctx context.Context, log *slog.Logger, name string, job func(context.Context) error) error {
	const logAfter = 60
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for failures := 0; ; {
		if err := job(ctx); err == nil {
			failures = 0
		} else if failures++; failures == logAfter {
			log.Warn("background job is failing", "job", name, "error", err)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}
