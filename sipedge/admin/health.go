package admin

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
)

// Health says whether this edge should get calls.
type Health interface{ Health() Report }

// Report is the state of readiness. Reasons make an edge not ready; what is in
// Degraded is worth knowing and stops no call.
type Report struct {
	Reasons  []Reason `json:"reasons,omitempty" doc:"Why the edge is not ready for calls."`
	Degraded []Reason `json:"degraded,omitempty" doc:"Problems that do not prevent the edge from handling calls."`
}

// Reason is one stable word (table_not_loaded, listeners_down, draining,
// table_stale, ...) and a sentence for people.
type Reason struct {
	Because string `json:"because" example:"table_age"`
	Detail  string `json:"detail,omitempty" doc:"A human-readable explanation. Details that might include host names are shown only to users with at least the viewer role."`
	Open    bool   `json:"-"` // Detail names no host
}

// Alive is the answer of /healthz.
type Alive struct {
	Alive bool `json:"alive"`
}

// Readiness is the answer of /readyz, with 503 when ready is false.
type Readiness struct {
	Ready bool `json:"ready"`
	Report
}

func healthOf(h Health) Resource {
	return func(a *API) {
		// A supervisor that restarted the process for a lack of Redis would only drop
		// its calls, so this says that it lives and nothing more.
		show(a, Op{ID: "get-healthz", Path: "/healthz", Tag: "health", Anyone: true, Summary: "Check whether the process is alive"},
			func() Alive { return Alive{true} })

		op := a.operation(Op{ID: "get-readyz", Method: http.MethodGet, Path: "/readyz", Tag: "health", Anyone: true,
			Summary: "Check whether the edge is ready for calls; returns 503 with reasons if it is not"})
		op.Responses = map[string]*huma.Response{"503": {Description: "Not ready", Content: map[string]*huma.MediaType{
			"application/json": {Schema: &huma.Schema{Ref: "#/components/schemas/Readiness"}}}}}
		huma.Register(a.huma, op, func(ctx context.Context, in *whoAsks) (*readyAnswer, error) {
			report := h.Health()
			if _, err := a.server.authorise(in.request, Viewer); err != nil {
				report.Reasons, report.Degraded = words(report.Reasons), words(report.Degraded)
			}
			out := &readyAnswer{http.StatusOK, Readiness{len(report.Reasons) == 0, report}}
			if !out.Body.Ready {
				out.Status = http.StatusServiceUnavailable
			}
			return out, nil
		})
	}
}

type readyAnswer struct {
	Status int
	Body   Readiness
}

// whoAsks lets an operation for anyone say more to those with a token.
type whoAsks struct{ request *http.Request }

// Resolve implements huma.Resolver.
func (w *whoAsks) Resolve(ctx huma.Context) []error {
	w.request, _ = humago.Unwrap(ctx)
	return nil
}

func words(reasons []Reason) []Reason {
	out := make([]Reason, len(reasons))
	for i, r := range reasons {
		out[i].Because = r.Because
		if r.Open {
			out[i].Detail = r.Detail
		}
	}
	return out
}
