package admin

import (
	"context"
	"net/http"
)

// RehearsalReader knows how cutovers were rehearsed. Errors: *Problem.
type RehearsalReader interface {
	// LastRehearsal may be of the plan as it was before an edit: its digest tells.
	LastRehearsal(ctx context.Context, cutover string) (Rehearsal, error)
}

// RehearsalsOf shows rehearsals that were kept.
func RehearsalsOf(d RehearsalReader) Resource {
	return func(a *API) {
		handle(a, Op{ID: "get-rehearsal", Method: http.MethodGet, Path: "/v1/cutovers/{cutover}/rehearsal", Tag: "cutovers", Errors: []int{404, 503},
			Summary: "Get the most recent rehearsal of a cutover"},
			func(ctx context.Context, in *CutoverPath) (Rehearsal, error) {
				r, err := d.LastRehearsal(ctx, in.Cutover)
				r.Failures, r.Edges, r.Lint.Findings = some(r.Failures), some(r.Edges), some(r.Lint.Findings)
				r.Lint.inZone()
				sentences(r.Lint.Zone, each(r.Failures)...)
				return r, err
			})
	}
}
