package admin

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/speakops/sipedge/sipedge/observe/ladder"
)

// CallKeeper keeps the calls of late with their messages.
type CallKeeper interface {
	List(f ladder.Filter) (calls []ladder.Call, more int)
	Find(call string) (ladder.Ladder, bool)
	Follow(f ladder.Filter) *ladder.Follower
	Unfollow(f *ladder.Follower)
	Stats() ladder.Stats
}

// CallList is the calls that were asked for, the latest first.
type CallList struct {
	Calls []ladder.Call `json:"calls" nullable:"false"`
	More  int           `json:"more,omitempty" doc:"How many matching calls were omitted because of the limit parameter."`
	Kept  ladder.Stats  `json:"kept" doc:"Statistics on the in-memory call history, including how many calls were evicted."`
	Paging
}

// CallFilter chooses calls, in the query of a request.
type CallFilter struct {
	Number  string    `query:"number" maxLength:"32" doc:"The public number or caller ID: a full number starting with +, or its last digits."`
	Trunk   string    `query:"trunk" maxLength:"128"`
	Gateway string    `query:"gateway" maxLength:"128" doc:"The gateway that answered the call, or the last gateway that was tried."`
	Route   string    `query:"route" maxLength:"128"`
	Side    string    `query:"routing_authority" enum:"legacy,speakops,none" doc:"Where the calls were routed. Use \"none\" to select calls that the edge rejected."`
	Code    string    `query:"code" pattern:"^([1-6][0-9][0-9]|[1-6]xx|)$" doc:"A final response code, such as 486, or a class, such as 4xx."`
	Because string    `query:"because" maxLength:"64" doc:"The reason code of the routing decision."`
	Outcome string    `query:"outcome" maxLength:"64" doc:"The call outcome."`
	State   string    `query:"state" enum:"open,answered,ended,failed,refused"`
	Failed  bool      `query:"failed" doc:"Return only failed and rejected calls."`
	Test    bool      `query:"test" doc:"Return only calls from test trunks."`
	Since   time.Time `query:"since" doc:"Return only calls that started at or after this time."`
	Until   time.Time `query:"until" doc:"Return only calls that started before this time."`
	Limit   int       `query:"limit" minimum:"1" maximum:"10000" default:"100"`
}

func (f *CallFilter) filter() ladder.Filter {
	return ladder.Filter{
		Number: f.Number, Trunk: f.Trunk, Gateway: f.Gateway, Route: f.Route, Side: f.Side, Code: f.Code, Because: f.Because, Outcome: f.Outcome,
		State: ladder.State(f.State), Failed: f.Failed, Test: f.Test, Since: f.Since, Until: f.Until, Limit: f.Limit,
	}
}

type callIn struct {
	Call string `path:"call" minLength:"6" maxLength:"24" pattern:"^[0-9a-f]+$" doc:"The call's ID on this edge, or a unique prefix of it."`
}

// CallsOf shows calls of late and their ladders. What crossed the wire is for
// operators: it holds names and addresses of people.
func CallsOf(k CallKeeper) Resource {
	return func(a *API) {
		handle(a, Op{ID: "list-calls", Method: http.MethodGet, Path: "/v1/calls", Tag: "calls", Errors: []int{422}, Summary: "List recent calls, newest first"},
			func(_ context.Context, in *callListIn) (CallList, error) { return listCalls(k, in) })
		handle(a, Op{ID: "get-ladder", Method: http.MethodGet, Path: "/v1/calls/{call}/ladder", Tag: "calls", Errors: []int{404},
			Summary: "Get a call's SIP ladder and routing decisions"},
			func(_ context.Context, in *callIn) (ladder.Ladder, error) {
				l, err := find(k, in.Call)
				for i := range l.Steps {
					l.Steps[i].Text = ""
				}
				return l, err
			})
		handle(a, Op{ID: "get-messages", Method: http.MethodGet, Path: "/v1/calls/{call}/messages", Tag: "calls", Role: Operator, Errors: []int{404},
			Summary: "Get a call's SIP ladder with full messages; credentials and media keys are redacted"},
			func(_ context.Context, in *callIn) (ladder.Ladder, error) { return find(k, in.Call) })
		capture(a, k)
		followCalls(a, k)
	}
}

type callListIn struct {
	CallFilter
	Selection
}

func listCalls(k CallKeeper, in *callListIn) (l CallList, err error) {
	f := in.filter()
	f.Limit = math.MaxInt
	all, _ := k.List(f)
	newestFirst := func(c *ladder.Call) string { return fmt.Sprintf("%016x-%s", math.MaxInt64-c.Begun.UnixNano(), c.Call) }
	rest, paging, err := selectPage(all, &ListQuery{Selection: in.Selection, Limit: math.MaxInt}, newestFirst)
	l = CallList{Calls: rest, Kept: k.Stats()}
	if len(rest) > in.Limit {
		l.Calls, l.More = rest[:in.Limit], len(rest)-in.Limit
		l.Paging = Paging{Next: newestFirst(&rest[in.Limit-1]), Total: paging.Total}
	}
	return l, err
}

func find(k CallKeeper, call string) (ladder.Ladder, error) {
	l, ok := k.Find(call)
	if !ok {
		return l, NewProblem(http.StatusNotFound, "no_such_call", "call %s was not found on this edge, or the prefix matches more than one call; list calls with `cutoverctl calls`, or try another edge", call)
	}
	return l, nil
}

// capture is a call as a pcapng file.
func capture(a *API, k CallKeeper) {
	op := a.operation(Op{ID: "get-pcap", Method: http.MethodGet, Path: "/v1/calls/{call}/pcap", Tag: "calls", Role: Operator, Errors: []int{404},
		Summary: "Download a call's SIP messages as a pcapng file for Wireshark"})
	op.Responses = map[string]*huma.Response{"200": {Description: "The pcapng file", Content: map[string]*huma.MediaType{
		"application/x-pcapng": {Schema: &huma.Schema{Type: "string", Format: "binary"}}}}}
	huma.Register(a.huma, op, func(_ context.Context, in *callIn) (*huma.StreamResponse, error) {
		l, err := find(k, in.Call)
		if err != nil {
			return nil, problemOf(err)
		}
		return &huma.StreamResponse{Body: func(ctx huma.Context) {
			ctx.SetHeader("Content-Type", "application/x-pcapng")
			ctx.SetHeader("Content-Disposition", `attachment; filename="`+l.FileName()+`"`)
			var file bytes.Buffer
			_ = ladder.Pcap(&file, l) // a buffer takes everything
			_, _ = ctx.BodyWriter().Write(file.Bytes())
		}}, nil
	})
}

// followCalls tells of calls as their final responses go out.
func followCalls(a *API, k CallKeeper) {
	op := a.operation(Op{ID: "follow-calls", Method: http.MethodGet, Path: "/v1/calls/live", Tag: "calls", Errors: []int{503},
		Summary: "Stream call results as server-sent events",
		Text: "For each final response, the stream sends an event named \"call\" that contains a Call object. " +
			"An event named \"gap\" reports how many calls were skipped because the client could not keep up."})
	r := op.Metadata[ruleKey].(rule)
	r.stream = true
	op.Metadata[ruleKey] = r
	op.Responses = map[string]*huma.Response{"200": {Description: "An event stream that stays open until the client disconnects", Content: map[string]*huma.MediaType{
		"text/event-stream": {Schema: a.huma.OpenAPI().Components.Schemas.Schema(typeOf[ladder.Call](), true, "Call")}}}}
	huma.Register(a.huma, op, func(_ context.Context, in *CallFilter) (*huma.StreamResponse, error) {
		f := k.Follow(in.filter())
		if f == nil {
			return nil, NewProblem(http.StatusServiceUnavailable, "too_many_streams", "too many clients are streaming call events; close one of the streams or try again later").RetryAfter(5 * time.Second)
		}
		return &huma.StreamResponse{Body: func(ctx huma.Context) {
			defer k.Unfollow(f)
			_, w := humago.Unwrap(ctx)
			st := &stream{w: w, c: http.NewResponseController(w)}
			st.follow(ctx.Context(), f, a.server.stopping, a.server.keys.Load().retired)
		}}, nil
	})
}

// missed is the data of a gap event of a followed list.
type missed struct {
	Missed uint64 `json:"missed"`
}

func (s *stream) follow(ctx context.Context, f *ladder.Follower, stopping, retired <-chan struct{}) {
	s.w.Header().Set("Content-Type", "text/event-stream")
	s.w.Header().Set("X-Accel-Buffering", "no")
	s.out.WriteString(": following\n\n")
	beat := time.NewTicker(heartbeat)
	defer beat.Stop()
	for s.flush() {
		select {
		case c := <-f.C:
			if n := f.Lost(); n > 0 {
				s.write("", "gap", missed{n})
			}
			s.write("", "call", c)
		case <-beat.C:
			s.out.WriteString(": nothing new\n\n")
		case <-ctx.Done():
			return
		case <-stopping:
			return
		case <-retired:
			return
		}
	}
}
