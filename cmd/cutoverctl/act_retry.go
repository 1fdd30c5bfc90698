package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

const (
	// retryWindow covers the automatic removal of an edge, and a failover of Redis.
	retryWindow   = time.Minute
	retryInterval = time.Second
)

// retryChange calls attempt, and repeats it while the edge reports that the change certainly failed
// for a reason that the fleet resolves without an operator. It returns the last definite outcome.
func retryChange(ctx context.Context, d *desk, attempt func() (admin.Changed, error)) (admin.Changed, error) {
	last, err := attempt()
	if !last.Retry && !isTemporary(err) {
		return last, err
	}
	why := last.Says
	if err != nil {
		why = err.Error()
	}
	fmt.Fprintf(d.Err, "cutoverctl: %s\ncutoverctl: retrying for up to %s. To reroute calls now, see: cutoverctl emergency --help\n", why, retryWindow)
	var blocked error
	for deadline := time.Now().Add(retryWindow); time.Now().Before(deadline); {
		select {
		case <-ctx.Done():
			return last, err
		case <-time.After(retryInterval):
		}
		// While an edge is missing, lint blocks arming.
		next, nextErr := attempt()
		if p, ok := errors.AsType[*admin.Problem](nextErr); ok && p.Because == "hindered" {
			blocked = nextErr
			continue
		}
		blocked = nil
		if last, err = next, nextErr; !last.Retry && !isTemporary(err) {
			break
		}
	}
	if blocked != nil {
		fmt.Fprintf(d.Err, "cutoverctl: the last retry was rejected: %s\n", blocked)
	}
	return last, err
}

// isTemporary reports that Redis was unavailable before the change could be proposed.
func isTemporary(err error) bool {
	p, ok := errors.AsType[*admin.Problem](err)
	return ok && p.Status == http.StatusServiceUnavailable
}
