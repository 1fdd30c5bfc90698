package admin

import (
	"context"
	"net/http"
	"time"
)

// NetworkReader knows by which networks calls to the numbers of a cutover come.
type NetworkReader interface {
	CutoverNetworks(ctx context.Context, cutover string) (CutoverNetworks, error)
}

// CutoverNetworks is who brings calls to the numbers of a cutover, and by which way.
type CutoverNetworks struct {
	Networks []Network `json:"networks" nullable:"false" doc:"Those that still come by way of the old provider first."`
	Paging
}

// Network is the calls of one originating network by one way.
type Network struct {
	Network string         `json:"network,omitempty" doc:"Domain of the certificate that signed the calls, else domain or addresses of the asserted identity; left out when the calls do not say. other: all beyond the first few hundred that an edge has seen." example:"example.net"`
	Way     string         `json:"way" enum:"old_provider,forwarded,native,on_net" doc:"old_provider: the losing provider still answers for the number and sends the call on. on_net: it may never have left the provider that brought it."`
	Trunk   string         `json:"trunk"`
	Calls   int            `json:"calls"`
	First   time.Time      `json:"first"`
	Last    time.Time      `json:"last"`
	Latest  []CallByTheWay `json:"latest" nullable:"false" doc:"The last calls, the latest first."`
}

// CallByTheWay is one call, as another carrier can look it up.
type CallByTheWay struct {
	At           time.Time `json:"at"`
	PublicNumber string    `json:"public_number"`
	Caller       string    `json:"caller,omitempty"`
	SIPCallID    string    `json:"sip_call_id"`
	Call         string    `json:"call"`
	Edge         string    `json:"edge"`
}

type networksIn struct {
	CutoverPath
	ListQuery
}

// NetworksOf shows by which networks calls come.
func NetworksOf(r NetworkReader) Resource {
	return func(a *API) {
		handle(a, Op{ID: "get-cutover-networks", Method: http.MethodGet, Path: "/v1/cutovers/{cutover}/networks", Tag: "cutovers", Errors: []int{422, 503},
			Summary: "By which networks calls to its numbers come, and who still comes by way of the old provider",
			Text:    "Of all edges, from the arming on, for 90 days."},
			func(ctx context.Context, in *networksIn) (CutoverNetworks, error) {
				n, err := r.CutoverNetworks(ctx, in.Cutover)
				if err != nil {
					return n, NewProblem(http.StatusServiceUnavailable, "store_away", "the store does not answer: %s", err)
				}
				n.Networks, n.Paging, err = selectPage(n.Networks, &in.ListQuery, func(x *Network) string { return x.Way + "/" + x.Trunk + "/" + x.Network })
				for i := range n.Networks {
					n.Networks[i].Latest = some(n.Networks[i].Latest)
				}
				return n, err
			})
	}
}
