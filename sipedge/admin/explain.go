package admin

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// Explainer says where a call would go on this edge, by the very code that
// decides calls. Errors: *Problem.
type Explainer interface {
	Explain(Question) (Explanation, error)
}

// Question is a call that somebody wonders about.
type Question struct {
	Number string    `json:"number" minLength:"1" maxLength:"64" doc:"The called number, in E.164 format or as dialed on the trunk." example:"+12025550143"`
	At     time.Time `json:"at,omitzero" doc:"The time of the call. Default: now."`
	Trunk  string    `json:"trunk,omitempty" maxLength:"128" doc:"The inbound trunk. If omitted, the routing decision is the same, but SIP response codes come from the generic trunk profile."`
	Caller string    `json:"caller,omitempty" maxLength:"64" doc:"The caller ID, used for loop detection."`
	Forced string    `json:"forced,omitempty" enum:"legacy,speakops," doc:"Simulate a test call that is forced to legacy or SpeakOps. Real calls can be forced only on trunks with trust.test_override."`
	PSAP   bool      `json:"psap,omitempty" doc:"Simulate a PSAP callback from a trunk with trust.psap_callback."`
}

// Explanation is where the call goes, and everything that was asked on the way.
type Explanation struct {
	Edge         string         `json:"edge"`
	PublicNumber string         `json:"public_number,omitempty"`
	At           time.Time      `json:"at" doc:"The time of the call, according to this edge's estimate of the Redis clock."`
	ClockError   float64        `json:"clock_error_seconds"`
	Trunk        string         `json:"trunk,omitempty"`
	Decision     string         `json:"decision" doc:"The decision in the one-line format used in logs and ladders." example:"route speakops via=so1 because=cut"`
	Kind         string         `json:"kind" enum:"route,refuse,hold"`
	Authority    string         `json:"routing_authority,omitempty"`
	Because      string         `json:"because"`
	Route        string         `json:"route,omitempty"`
	Destination  string         `json:"destination,omitempty" doc:"The number or SIP URI to call instead of the public number, as set in the number record."`
	Gateways     []string       `json:"gateways,omitempty" doc:"The gateways, in the order in which they are tried."`
	Until        *time.Time     `json:"until,omitempty" doc:"If the decision is to delay the call, the time at which the edge will try to route it again."`
	Intent       string         `json:"intent,omitempty"`
	Outcome      string         `json:"outcome,omitempty" doc:"The outcome, if the call is rejected."`
	Code         int            `json:"code,omitempty" doc:"The SIP response code sent to the trunk, if the call is rejected."`
	Reason       string         `json:"reason,omitempty"`
	Revision     uint64         `json:"revision,omitempty"`
	PortingState string         `json:"porting_state,omitempty"`
	Steps        []ExplainStep  `json:"steps" nullable:"false" doc:"The routing rules that were evaluated, in order."`
	Otherwise    string         `json:"otherwise,omitempty" doc:"The conditions under which the call would be routed differently."`
	Turnings     []ExplainTurns `json:"turnings" nullable:"false" doc:"Future times at which the decision changes automatically."`
}

// ExplainStep is one condition and what it said.
type ExplainStep struct {
	Rule string `json:"rule" example:"timeline"`
	Says string `json:"says"`
}

// ExplainTurns is one instant at which the answer becomes another.
type ExplainTurns struct {
	At        time.Time `json:"at"`
	Decision  string    `json:"decision"`
	Kind      string    `json:"kind,omitempty" enum:"route,refuse,hold"`
	Authority string    `json:"routing_authority,omitempty"`
	Because   string    `json:"because,omitempty"`
}

// maxQuestions bounds one request for many explanations.
const maxQuestions = 1000

// QuestionList asks about many calls at once.
type QuestionList struct {
	Calls []Question `json:"calls" minItems:"1" maxItems:"1000" nullable:"false"`
}

// ExplanationList answers in the same order; a question that cannot be answered
// has a problem in the place of an explanation.
type ExplanationList struct {
	Calls []ExplanationOrProblem `json:"calls" nullable:"false"`
}

// ExplanationOrProblem is one of the two.
type ExplanationOrProblem struct {
	Explanation *Explanation `json:"explanation,omitempty"`
	Problem     *Problem     `json:"problem,omitempty"`
}

// questionIn is a Question in a query. There a plus may arrive as a blank.
type questionIn struct {
	Number string    `query:"number" required:"true" minLength:"1" maxLength:"64" doc:"The called number." example:"+12025550143"`
	At     time.Time `query:"at" doc:"The time of the call. Default: now."`
	Trunk  string    `query:"trunk" maxLength:"128" doc:"The inbound trunk."`
	Caller string    `query:"caller" maxLength:"64" doc:"The caller ID, used for loop detection."`
	Forced string    `query:"forced" enum:"legacy,speakops" doc:"Simulate a test call that is forced to legacy or SpeakOps."`
	PSAP   bool      `query:"psap" doc:"Simulate a PSAP callback."`
}

// Query is a Question as it is asked.
func (q Question) Query() url.Values {
	v := url.Values{"number": {q.Number}}
	if !q.At.IsZero() {
		v.Set("at", q.At.Format(time.RFC3339Nano))
	}
	for name, value := range map[string]string{"trunk": q.Trunk, "caller": q.Caller, "forced": q.Forced} {
		if value != "" {
			v.Set(name, value)
		}
	}
	if q.PSAP {
		v.Set("psap", "true")
	}
	return v
}

// ExplainBy lets people ask where calls go, and why.
func ExplainBy(e Explainer) Resource {
	op := Op{ID: "explain", Method: http.MethodGet, Path: "/v1/explain", Tag: "explain", Errors: []int{http.StatusUnprocessableEntity},
		Summary: "Explain how a call would be routed",
		Text:    "Runs the live routing logic with this edge's current number table, configuration and clock. No call is placed, and nothing counts toward limits or metrics."}
	return func(a *API) {
		handle(a, op, func(_ context.Context, in *questionIn) (Explanation, error) {
			plus := func(s string) string {
				if strings.HasPrefix(s, " ") {
					return "+" + s[1:]
				}
				return s
			}
			return e.Explain(Question{plus(in.Number), in.At, in.Trunk, plus(in.Caller), in.Forced, in.PSAP})
		})

		op.ID, op.Method, op.Reads, op.Role, op.MaxBody = "explain-many", http.MethodPost, true, Viewer, 512<<10
		op.Summary = "Explain how up to 1,000 calls would be routed"
		handle(a, op, func(ctx context.Context, in *struct{ Body QuestionList }) (ExplanationList, error) {
			out := ExplanationList{make([]ExplanationOrProblem, len(in.Body.Calls))}
			for i, q := range in.Body.Calls {
				if ctx.Err() != nil {
					return out, NewProblem(http.StatusServiceUnavailable, "too_slow", "the request timed out; include fewer calls in each request")
				}
				x, err := e.Explain(q)
				if err != nil {
					out.Calls[i].Problem = problemOf(err)
					continue
				}
				out.Calls[i].Explanation = &x
			}
			return out, nil
		})
	}
}
