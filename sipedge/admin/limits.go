package admin

import (
	"context"
	"net/http"
	"slices"
	"time"
)

// LimitLister gives every trunk's limits as they are in force.
type LimitLister interface{ Limits() LimitList }

// Limit is how close one trunk is to its limits on this edge.
type Limit struct {
	Trunk           string  `json:"trunk" example:"twilio-us"`
	CPS             float64 `json:"cps,omitempty" doc:"The configured calls-per-second limit. If limits are shared, this is the total for all edges. Omitted if unlimited."`
	Concurrent      int     `json:"concurrent,omitempty" doc:"The configured concurrent call limit. Omitted if unlimited."`
	Shared          bool    `json:"shared" doc:"Whether this edge is using a share of the fleet-wide limit, leased from Redis."`
	ShareCPS        float64 `json:"share_cps,omitempty" doc:"This edge's current calls-per-second allowance."`
	ShareConcurrent int     `json:"share_concurrent" doc:"How many concurrent calls this edge currently allows. 0 means either that there is no limit or that this edge has no share of the limit."`
	Up              int     `json:"up" doc:"Active calls that count toward the limit on this edge."`
	Asked           uint64  `json:"asked" doc:"Call attempts since the edge started."`
	OverRate        uint64  `json:"over_rate" doc:"How many call attempts were rejected by the calls-per-second limit."`
	OverConcurrent  uint64  `json:"over_concurrent" doc:"How many call attempts were rejected by the concurrent call limit."`
}

// LimitList is every trunk's limits, and how loaded the edge as a whole is.
type LimitList struct {
	Limits     []Limit `json:"limits" nullable:"false"`
	InFlight   int     `json:"in_flight" doc:"INVITEs that are waiting for a final response."`
	MaxFlight  int     `json:"max_inflight" doc:"The maximum number of INVITEs in progress."`
	Shed       float64 `json:"shed" doc:"The fraction of new calls (0 to 1) that are rejected because of overload, measured on the most overloaded listener or connection."`
	Dialogs    int     `json:"dialogs"`
	MaxDialogs int     `json:"max_dialogs"`
	Paging
}

// LimitsOf shows limits, shares and load.
func LimitsOf(l LimitLister) Resource {
	return func(a *API) {
		handle(a, Op{ID: "list-limits", Method: http.MethodGet, Errors: []int{422}, Path: "/v1/limits", Tag: "limits", Summary: "List trunk limits, with this edge's share of each limit and current load"},
			func(_ context.Context, q *ListQuery) (all LimitList, err error) {
				all = l.Limits()
				all.Limits, all.Paging, err = selectPage(all.Limits, q, func(x *Limit) string { return x.Trunk })
				return all, err
			})
	}
}

// OffenderLister gives the unknown sources that have knocked most.
type OffenderLister interface{ WorstOffenders() []Offender }

// Offender is one unknown source; IPv6 ones are counted by their /64.
type Offender struct {
	Source  string    `json:"source" example:"198.51.100.7"`
	Count   uint64    `json:"count" doc:"The number of messages and connections received."`
	Scans   uint64    `json:"scans" doc:"The number of messages and connections from known SIP scanners."`
	First   time.Time `json:"first"`
	Last    time.Time `json:"last"`
	Profile string    `json:"profile,omitempty" example:"twilio" doc:"The built-in profile that matches this source's traffic, or \"generic\" if no carrier is recognized. Omitted if the source has not attempted a call."`
	Trunk   string    `json:"trunk,omitempty" example:"- { id: twilio-198.51.100.7, profile: twilio, sources: [ \"198.51.100.7\" ] }" doc:"A suggested trunk definition. If this source is one of your carriers, add the definition to the \"trunks\" section of the configuration."`
}

// OffenderList is the worst of them.
type OffenderList struct {
	Offenders []Offender `json:"offenders" nullable:"false"`
	Paging
}

// WorstAndCallers picks from a list with the worst first: so many of the worst, and of
// the others so many that tried to call last. A carrier's first call is a few messages,
// far below what scanners send. Whoever is known for a carrier goes before the others,
// since somebody is always trying.
func WorstAndCallers(all []Offender, worst, callers int) []Offender {
	worst = min(worst, len(all))
	rest := slices.DeleteFunc(slices.Clone(all[worst:]), func(o Offender) bool { return o.Profile == "" })
	slices.SortStableFunc(rest, func(a, b Offender) int {
		if unknown := a.Profile == "generic"; unknown != (b.Profile == "generic") {
			if unknown {
				return 1
			}
			return -1
		}
		return b.Last.Compare(a.Last)
	})
	return append(slices.Clip(all[:worst]), rest[:min(callers, len(rest))]...)
}

// OffendersOf shows who knocks without being known.
func OffendersOf(l OffenderLister) Resource {
	return func(a *API) {
		listOf(a, Op{ID: "list-offenders", Path: "/v1/offenders", Tag: "limits", Summary: "List unknown sources whose traffic was dropped: the 100 busiest, plus others that recently attempted a call"},
			func(context.Context) ([]Offender, error) { return l.WorstOffenders(), nil },
			func(x *Offender) string { return x.Source },
			func(page []Offender, p Paging) OffenderList { return OffenderList{page, p} })
	}
}
