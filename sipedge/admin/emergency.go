package admin

import (
	"context"
	"net/http"
	"time"
)

// Emergencies routes numbers to one side at once, without Redis. Its errors are of type *Problem.
type Emergencies interface {
	EmergencySwitches(context.Context) []EmergencySwitch
	// SwitchEmergency starts a switch. If r.To is empty, it ends the switches of the targets.
	SwitchEmergency(ctx context.Context, by Person, r EmergencyRequest) (EmergencyResult, error)
}

// EmergencyTargets are the numbers that a request applies to, and the reason for it.
type EmergencyTargets struct {
	ID       string   `json:"id,omitempty" maxLength:"64" pattern:"^[A-Za-z0-9_-]*$" doc:"The request ID. Use the same ID to send one request to several edges. Generated if omitted."`
	Cutovers []string `json:"cutovers,omitempty" maxItems:"200" doc:"The IDs of armed or flipped cutovers. The request applies to all of their numbers."`
	Numbers  []string `json:"numbers,omitempty" maxItems:"1000" doc:"Phone numbers or ranges in E.164 format, up to 1,000 numbers."`
	Reason   string   `json:"reason" minLength:"1" maxLength:"256"`
}

// EmergencyRequest asks for an emergency switch.
type EmergencyRequest struct {
	EmergencyTargets
	To  string `json:"to" enum:"legacy,speakops"`
	For string `json:"for" example:"1h" doc:"How long emergency routing stays in effect. The maximum is 24h or cutover.override_max, whichever is shorter."`
}

// EmergencySwitch is an emergency switch.
type EmergencySwitch struct {
	ID       string    `json:"id"`
	To       string    `json:"to" enum:"legacy,speakops,none" doc:"Where calls are routed. The value \"none\" ends any emergency routing that is in effect for these numbers."`
	Cutovers []string  `json:"cutovers,omitempty"`
	Count    int       `json:"count" doc:"How many numbers the emergency routing change applies to."`
	Numbers  []string  `json:"numbers" nullable:"false" doc:"The affected numbers, limited to the first 1,000."`
	From     time.Time `json:"from"`
	Until    time.Time `json:"until"`
	By       string    `json:"by"`
	Reason   string    `json:"reason"`
}

// EmergencyResult is what an emergency request achieved.
type EmergencyResult struct {
	Switch  EmergencySwitch   `json:"switch"`
	Edges   []EmergencyEdge   `json:"edges" nullable:"false" doc:"The result for each edge. The edge that handled the request is listed first, followed by its known peers."`
	Skipped map[string]string `json:"skipped,omitempty" doc:"Numbers that cannot be routed to the requested side (legacy or SpeakOps), each with a reason code. Their routing is unchanged."`
}

// EmergencyEdge is whether an edge has applied an emergency request.
type EmergencyEdge struct {
	Edge    string `json:"edge" example:"edge-1"`
	Reached bool   `json:"reached"`
	Problem string `json:"problem,omitempty" doc:"Why the edge could not be reached, or why the emergency routing change would not survive a restart of the edge."`
}

// EmergencyList is the emergency switches in effect on one edge.
type EmergencyList struct {
	Switches []EmergencySwitch `json:"switches" nullable:"false"`
	Paging
}

// EmergenciesBy serves the emergency switch.
func EmergenciesBy(e Emergencies) Resource {
	return func(a *API) {
		listOf(a, Op{ID: "list-emergency-switches", Path: "/v1/emergency", Tag: "fleet", Summary: "List the emergency routing changes (emergency switches) in effect on this edge"},
			func(ctx context.Context) ([]EmergencySwitch, error) { return e.EmergencySwitches(ctx), nil },
			func(s *EmergencySwitch) string { return s.From.Format(time.RFC3339) + s.ID },
			func(page []EmergencySwitch, p Paging) EmergencyList { return EmergencyList{page, p} })
		handle(a, Op{ID: "start-emergency-switch", Method: http.MethodPost, Path: "/v1/emergency", Tag: "fleet", Errors: []int{404, 409, 422},
			Summary: "Route numbers to legacy or SpeakOps immediately, without using Redis",
			Text:    "The edge applies the emergency routing change and sends it directly to the other edges. The change is not atomic, so check the response for edges that were not reached."},
			func(ctx context.Context, in *struct{ Body EmergencyRequest }) (EmergencyResult, error) {
				return e.SwitchEmergency(ctx, Asker(ctx), in.Body)
			})
		handle(a, Op{ID: "end-emergency-switch", Method: http.MethodPost, Path: "/v1/emergency/end", Tag: "fleet", Errors: []int{404, 409, 422},
			Summary: "End emergency routing early for the specified numbers"},
			func(ctx context.Context, in *struct{ Body EmergencyTargets }) (EmergencyResult, error) {
				return e.SwitchEmergency(ctx, Asker(ctx), EmergencyRequest{EmergencyTargets: in.Body})
			})
	}
}
