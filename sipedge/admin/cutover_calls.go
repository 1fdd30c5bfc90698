package admin

import (
	"context"
	"net/http"
	"time"
)

// CutoverCallReader knows what became of calls to numbers that change hands.
type CutoverCallReader interface {
	// CutoverCalls are those decided at since or later; the zero time is all that are
	// remembered.
	CutoverCalls(cutover string, since time.Time) CutoverCalls
	// ChangedCalls is what is new since an earlier answer with this cursor; all of it when
	// the cursor is not known.
	ChangedCalls(cutover, cursor string) CutoverCalls
}

// CutoverCalls is what became of the calls to the numbers of a cutover, on every edge.
type CutoverCalls struct {
	Seconds []CallSecond  `json:"seconds" nullable:"false" doc:"The call counts for each one-second interval, by edge and by side (legacy or SpeakOps). Intervals with no calls are omitted."`
	Notable []NotableCall `json:"notable" nullable:"false" doc:"Recent calls that failed, were delayed, or failed over between legacy and SpeakOps, newest first."`
	Last    []SideCall    `json:"last,omitempty" doc:"The most recent call routed to each side (legacy and SpeakOps). Exceptions to normal routing, such as failovers, are excluded."`
	Alone   string        `json:"alone,omitempty" doc:"Why call data from other edges is currently unavailable."`
	Cursor  string        `json:"cursor,omitempty" doc:"Pass this value in the next request to receive only changes."`
	Changes bool          `json:"changes,omitempty" doc:"True if the response contains only changes. Unchanged entries are then omitted from \"seconds\". The \"notable\" list is either complete or, if unchanged, empty."`
}

// SideCall is a call that a side got.
type SideCall struct {
	Side         string    `json:"routing_authority"`
	At           time.Time `json:"at"`
	Edge         string    `json:"edge"`
	Call         string    `json:"call"`
	PublicNumber string    `json:"public_number"`
	Caller       string    `json:"caller,omitempty"`
}

// CallSecond is the calls that one edge decided within one second for one side.
type CallSecond struct {
	At       time.Time `json:"at" doc:"The time of the last call in this one-second interval, according to the Redis clock."`
	Edge     string    `json:"edge"`
	Side     string    `json:"routing_authority" enum:"legacy,speakops,none" doc:"Where the calls were routed. The value is \"none\" if the edge rejected them."`
	Calls    int       `json:"calls"`
	Answered int       `json:"answered,omitempty"`
	Busy     int       `json:"busy,omitempty" doc:"Calls that reached the destination but were not answered: busy, declined, timed out or canceled while ringing."`
	Failed   int       `json:"failed,omitempty"`
	Held     int       `json:"held,omitempty" doc:"Calls that were delayed while the edge waited for a DNS lookup or determined whether the flip time had passed."`
	Rescued  int       `json:"rescued,omitempty" doc:"Calls that were retried on this side (legacy or SpeakOps) after they failed on the other side."`
	OneWay   int       `json:"one_way,omitempty" doc:"Calls with one-way audio. Detected only when the edge relays the media."`
	Short    int       `json:"short,omitempty" doc:"Answered calls that ended within five seconds."`
	Repeated int       `json:"repeated,omitempty" doc:"How many of the failed, one-way and short calls were redials (same caller and number within ten minutes)."`
}

// NotableCall is a call that somebody will want to look at.
type NotableCall struct {
	Call         string    `json:"call"`
	Edge         string    `json:"edge"`
	At           time.Time `json:"at"`
	PublicNumber string    `json:"public_number"`
	Side         string    `json:"routing_authority"`
	What         string    `json:"what" enum:"failed,refused,held,rescued,one_way"`
	Outcome      string    `json:"outcome,omitempty"`
	Because      string    `json:"because,omitempty" doc:"Why the edge rejected the call."`
}

type cutoverCallsIn struct {
	CutoverPath
	Since  time.Time `query:"since" doc:"Return only calls routed at or after this time. Default: all stored calls."`
	Cursor string    `query:"cursor" maxLength:"64" doc:"The cursor from an earlier response. Only changes since that response are returned. Cannot be combined with the \"since\" parameter."`
}

// CutoverCallsOf shows what became of calls around a cutover.
func CutoverCallsOf(r CutoverCallReader) Resource {
	return func(a *API) {
		handle(a, Op{ID: "get-cutover-calls", Method: http.MethodGet, Path: "/v1/cutovers/{cutover}/calls", Tag: "cutovers", Errors: []int{http.StatusUnprocessableEntity},
			Summary: "Get per-second call counts for a cutover across all edges",
			Text:    "Counts start when the cutover is armed and are kept for two hours. Counts from other edges are shared through Redis and lag by about one second. If Redis is unreachable, only this edge's calls are included."},
			func(_ context.Context, in *cutoverCallsIn) (CutoverCalls, error) {
				var c CutoverCalls
				switch {
				case in.Cursor == "":
					c = r.CutoverCalls(in.Cutover, in.Since)
				case !in.Since.IsZero():
					return c, NewProblem(http.StatusUnprocessableEntity, "invalid", "the \"since\" and \"cursor\" parameters cannot be combined; send only one")
				default:
					c = r.ChangedCalls(in.Cutover, in.Cursor)
				}
				c.Seconds, c.Notable = some(c.Seconds), some(c.Notable)
				return c, nil
			})
	}
}
