package admin

import (
	"context"
	"net/http"
	"sync"
	"time"
)

// Reloader reads the configuration anew and swaps it in whole. On an error the
// old one stays in force; errors joined with errors.Join are listed one by one.
type Reloader interface {
	Reload(ctx context.Context) error
}

// RestartWaiter is a Reloader that can name the keys whose change the last reload
// could not take in.
type RestartWaiter interface {
	WaitForRestart() []string
}

// Reloaded is the answer to a reload that took force.
type Reloaded struct {
	Reloaded       bool     `json:"reloaded"`
	WaitForRestart []string `json:"wait_for_restart,omitempty" doc:"Configuration keys that have changed but require a restart to take effect."`
}

// ReloadBy lets the configuration be read again.
func ReloadBy(r Reloader) Resource {
	var one sync.Mutex
	return func(a *API) {
		handle(a, Op{ID: "reload", Method: http.MethodPost, Path: "/v1/reload", Tag: "config",
			Summary: "Reload the configuration atomically",
			Errors:  []int{http.StatusConflict, http.StatusUnprocessableEntity},
		}, func(ctx context.Context, _ *struct{}) (Reloaded, error) {
			if !one.TryLock() {
				return Reloaded{}, NewProblem(http.StatusConflict, "reload_in_progress", "another reload is in progress; try again shortly").RetryAfter(time.Second)
			}
			defer one.Unlock()
			// It outlives a client that hangs up: half a reload is none.
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), defaultWithin)
			defer cancel()
			if err := r.Reload(ctx); err != nil {
				return Reloaded{}, NewProblem(http.StatusUnprocessableEntity, "config_refused",
					"the reload failed and the previous configuration is still in effect; fix the listed errors and validate the file with `sipedge check`").Listing(err)
			}
			out := Reloaded{Reloaded: true}
			if w, ok := r.(RestartWaiter); ok {
				out.WaitForRestart = w.WaitForRestart()
			}
			return out, nil
		})
	}
}
