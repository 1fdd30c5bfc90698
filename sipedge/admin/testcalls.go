package admin

import (
	"context"
	"net/http"
	"time"
)

// TestCaller places test calls through the edge's own listeners. Errors: *Problem.
type TestCaller interface {
	// TestCall calls a number; side forces it there, "" lets the edge decide.
	TestCall(ctx context.Context, number, side string) (TestCall, error)
}

// TestCallTo says what a test call is for.
type TestCallTo struct {
	Side string `json:"routing_authority,omitempty" enum:"legacy,speakops" doc:"Force the call to legacy or SpeakOps. Default: normal routing."`
}

// TestCall is how a test call went.
type TestCall struct {
	PublicNumber string   `json:"public_number"`
	Answered     bool     `json:"answered"`
	Code         int      `json:"code,omitempty" doc:"The final SIP response code. Omitted if there was no final response."`
	Side         string   `json:"routing_authority,omitempty" doc:"The side (legacy or SpeakOps) that received the call. Omitted unless the test trunk has trust.diagnostics enabled."`
	Gateway      string   `json:"gateway,omitempty"`
	Because      string   `json:"because,omitempty"`
	Heard        bool     `json:"heard" doc:"Whether audio other than silence was received from the far end."`
	Call         string   `json:"call,omitempty" doc:"The call's ID. Use it to get the SIP ladder."`
	SetupMS      int64    `json:"setup_ms" doc:"The time from the INVITE to the final response, in milliseconds."`
	Problems     []string `json:"problems" nullable:"false" doc:"Problems detected during the call."`
}

// TestCallsBy places test calls.
func TestCallsBy(c TestCaller) Resource {
	return func(a *API) {
		handle(a, Op{ID: "test-number", Method: http.MethodPost, Path: "/v1/numbers/{number}/test", Tag: "numbers", Errors: []int{409, 422}, Within: 30 * time.Second,
			Summary: "Place a test call and report whether legacy or SpeakOps answered and whether there was audio",
			Text:    "Places a real call through one of this edge's listeners, using the trunk specified by cutover.test_trunk. The call rings the number's actual destination."},
			func(ctx context.Context, in *struct {
				NumberPath
				Body TestCallTo
			}) (TestCall, error) {
				n, err := parseNumber(in.Number)
				if err != nil {
					return TestCall{}, err
				}
				t, err := c.TestCall(ctx, n.String(), in.Body.Side)
				t.Problems = some(t.Problems)
				return t, err
			})
	}
}
