package admin

import (
	"context"
	"net/http"
	"time"
)

// Fleet is the edges that share a store, and the store's chain of revisions.
// Errors of its methods: *Problem.
type Fleet interface {
	Edges(context.Context) ([]FleetEdge, error)
	Chain(context.Context) (Chain, error)
	// DeclareOff is a person's word that an edge is really stopped, or that its
	// address has been withdrawn. It is never taken back.
	DeclareOff(ctx context.Context, by Person, edge string, d DeclaringOff) error
	// InitChain is a person's word that the store has all there ever was.
	InitChain(ctx context.Context, by Person, reason string) (Chain, error)
}

// FleetEdge is one edge by its last heartbeat.
type FleetEdge struct {
	Edge       string      `json:"edge" doc:"The edge's identity: its edge.id plus a random suffix." example:"edge-1~7k2m"`
	Self       bool        `json:"self,omitempty" doc:"True for the edge that handled this request."`
	Member     bool        `json:"member" doc:"Whether the edge is currently a member of the fleet."`
	Off        bool        `json:"off,omitempty" doc:"Whether the edge has been declared permanently offline."`
	Ready      bool        `json:"ready"`
	Because    string      `json:"because,omitempty" doc:"Why the edge is not ready."`
	Standby    bool        `json:"standby,omitempty" doc:"True if the edge stopped cleanly and has not rejoined the fleet since."`
	Disk       string      `json:"disk,omitempty" doc:"The problem with the edge's data directory, if any."`
	Heartbeat  *time.Time  `json:"heartbeat,omitempty"`
	Admin      string      `json:"admin,omitempty" doc:"The address of the edge's admin API." example:"127.0.0.1:8080"`
	ClockError float64     `json:"clock_error_seconds"`
	TableAge   float64     `json:"table_age_seconds"`
	Committed  uint64      `json:"committed" doc:"The revision number of the cutover schedule that the edge is using."`
	Prepared   uint64      `json:"prepared,omitempty" doc:"The revision number of a pending schedule change that the edge has saved. Omitted after that change is committed or aborted."`
	Acked      *bool       `json:"acknowledged,omitempty" doc:"Whether the edge has acknowledged the pending change to the cutover schedule."`
	Dialogs    int         `json:"dialogs"`
	Held       int         `json:"held"`
	Calls      []SideCalls `json:"calls,omitempty" doc:"Call results over the last minute, reported separately for legacy and SpeakOps."`
	Legacy     float64     `json:"legacy_per_second" doc:"The recent rate of calls routed to the legacy side."`
	SpeakOps   float64     `json:"speakops_per_second"`
	Refused    float64     `json:"refused_per_second"`
}

// SideCalls is what became of the calls that a side got within the last minute.
type SideCalls struct {
	Side     string `json:"routing_authority" enum:"legacy,speakops"`
	Answered int    `json:"answered"`
	Busy     int    `json:"busy" doc:"Calls that reached the destination but were not answered: busy, declined, timed out or canceled while ringing."`
	Failed   int    `json:"failed"`
	Dark     string `json:"dark,omitempty" doc:"Why calls to this side (legacy or SpeakOps) are failing. Omitted while calls succeed."`
}

// Chain is where the store's chain of revisions stands.
type Chain struct {
	Recovered  bool         `json:"recovered" doc:"Whether the cutover schedule has been recovered since Redis last restarted or failed over. Changes are blocked until recovery is complete."`
	Empty      bool         `json:"empty,omitempty" doc:"True if Redis has no cutover schedule. For a new deployment, run cutoverctl store init --reason \"initial setup\"."`
	Generation string       `json:"generation,omitempty"`
	Now        time.Time    `json:"now" doc:"The current time on the Redis clock."`
	Committed  *RevisionRef `json:"committed,omitempty"`
	Pending    *Pending     `json:"pending,omitempty"`
	Replicas   int          `json:"replicas"`
	Blocked    []string     `json:"blocked,omitempty" doc:"Problems that block recovery of the cutover schedule, and how to fix them."`
}

// FleetList is every edge that has shown itself.
type FleetList struct {
	Edges []FleetEdge `json:"edges" nullable:"false"`
	Paging
}

// DeclaringOff is a person's word about an edge.
type DeclaringOff struct {
	Reason  string    `json:"reason" minLength:"1" maxLength:"256"`
	Stopped time.Time `json:"stopped,omitzero" doc:"When the edge stopped handling calls. Omit if unknown."`
	Confirm string    `json:"confirm" doc:"The edge's identity, repeated as confirmation. An edge that is declared offline while it is still running can misroute calls."`
}

// Starting is a person's word about a store.
type Starting struct {
	Reason  string `json:"reason" minLength:"1" maxLength:"256"`
	Confirm bool   `json:"confirm" doc:"Set to true to confirm that this is a new deployment with no earlier cutover schedule to restore."`
}

// DeclaredOff says that the word was taken.
type DeclaredOff struct {
	Edge string `json:"edge"`
	Off  bool   `json:"off"`
}

type declareOffIn struct {
	EdgePath
	Body DeclaringOff
}

// EdgePath is the edge that a path names.
type EdgePath struct {
	Edge string `path:"edge" minLength:"1" maxLength:"128" example:"edge-2~9x4c"`
}

// FleetOf shows the fleet.
func FleetOf(f Fleet) Resource {
	return func(a *API) {
		listOf(a, Op{ID: "list-edges", Path: "/v1/edges", Tag: "fleet", Errors: []int{503}, Summary: "List the edges in the fleet, as of their last heartbeat"},
			func(ctx context.Context) ([]FleetEdge, error) { return f.Edges(ctx) },
			func(x *FleetEdge) string { return x.Edge },
			func(page []FleetEdge, p Paging) FleetList { return FleetList{page, p} })
		handle(a, Op{ID: "get-chain", Method: http.MethodGet, Path: "/v1/chain", Tag: "fleet", Errors: []int{503}, Summary: "Get the status of the fleet's cutover schedule in Redis"},
			func(ctx context.Context, _ *struct{}) (Chain, error) { return f.Chain(ctx) })
		handle(a, Op{ID: "declare-off", Method: http.MethodPost, Path: "/v1/edges/{edge}/declare-off", Tag: "fleet", Errors: []int{404, 409, 422, 503},
			Summary: "Declare an edge permanently offline",
			Text:    "Cutovers cannot be armed, canceled or rolled back while an edge is unreachable, because that edge might still be handling calls. Use this operation to declare that the edge has stopped and to remove it from the fleet. The removal cannot be undone: if the edge returns, it joins with a new identity."},
			func(ctx context.Context, in *declareOffIn) (DeclaredOff, error) {
				if in.Body.Confirm != in.Edge {
					return DeclaredOff{}, NewProblem(http.StatusUnprocessableEntity, "not_confirmed",
						"the request is not confirmed; make sure that the edge has stopped, then set the \"confirm\" field to %.80q", in.Edge)
				}
				err := f.DeclareOff(ctx, Asker(ctx), in.Edge, in.Body)
				return DeclaredOff{in.Edge, err == nil}, err
			})
		handle(a, Op{ID: "init-chain", Method: http.MethodPost, Path: "/v1/chain/init", Tag: "fleet", Errors: []int{409, 422, 503},
			Summary: "Initialize the cutover schedule in a new Redis deployment"},
			func(ctx context.Context, in *struct{ Body Starting }) (Chain, error) {
				if !in.Body.Confirm {
					return Chain{}, NewProblem(http.StatusUnprocessableEntity, "not_confirmed", "the \"confirm\" field must be true; use this operation only for a new deployment, because initializing Redis after data loss can cause inconsistent routing across edges")
				}
				return f.InitChain(ctx, Asker(ctx), in.Body.Reason)
			})
	}
}
