package admin

import "context"

// TrunkLister gives every trunk.
type TrunkLister interface{ Trunks() []Trunk }

// Trunk is one source of calls and how much of its limits is used.
type Trunk struct {
	Trunk      string   `json:"trunk" example:"twilio-us"`
	Profile    string   `json:"profile" example:"twilio"`
	Sources    []string `json:"sources,omitempty"`
	TLSSubject string   `json:"tls_subject,omitempty"`
	Up         int      `json:"up" doc:"Active calls that count toward the limit."`
	Concurrent int      `json:"concurrent,omitempty" doc:"The concurrent call limit. Omitted if unlimited."`
	CPS        float64  `json:"cps,omitempty" doc:"The calls-per-second limit. Omitted if unlimited."`
	Burst      int      `json:"burst,omitempty"`
}

// TrunkList is every trunk.
type TrunkList struct {
	Trunks []Trunk `json:"trunks" nullable:"false"`
	Paging
}

// TrunksOf shows trunks and their limits.
func TrunksOf(l TrunkLister) Resource {
	return func(a *API) {
		listOf(a, Op{ID: "list-trunks", Path: "/v1/trunks", Tag: "trunks", Summary: "List trunks with their limits and current usage"},
			func(context.Context) ([]Trunk, error) { return l.Trunks(), nil },
			func(x *Trunk) string { return x.Trunk },
			func(page []Trunk, p Paging) TrunkList { return TrunkList{page, p} })
	}
}
