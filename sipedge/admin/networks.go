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
	Networks []Network `json:"networks" nullable:"false" doc:"The originating networks. Those that still route through the losing provider are listed first."`
	Paging
}

// Network is the calls of one originating network by one way.
type Network struct {
	Network string         `json:"network,omitempty" doc:"The originating network, identified by the domain in the URL of its STIR/SHAKEN certificate. For an unsigned call, the network is the domain in P-Asserted-Identity or, if that header has an IP address, the range that contains the address. Omitted if unknown. Each edge tracks up to a few hundred networks and groups any further networks under the name \"other\"." example:"example.net"`
	Way     string         `json:"way" enum:"old_provider,forwarded,native,on_net" doc:"How the calls arrived. old_provider: the losing provider still receives calls to the number and passes them on. forwarded: the calls were forwarded from another number. native: the originating network routed the calls directly to you. on_net: the calls may have originated within your own carrier's network."`
	Trunk   string         `json:"trunk"`
	Calls   int            `json:"calls"`
	First   time.Time      `json:"first"`
	Last    time.Time      `json:"last"`
	Latest  []CallByTheWay `json:"latest" nullable:"false" doc:"The most recent calls, newest first."`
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
			Summary: "List the networks that originate calls to a cutover's numbers, including those that still route through the losing provider",
			Text:    "Covers all edges. Data is collected from the time the cutover is armed and kept for 90 days."},
			func(ctx context.Context, in *networksIn) (CutoverNetworks, error) {
				n, err := r.CutoverNetworks(ctx, in.Cutover)
				if err != nil {
					return n, NewProblem(http.StatusServiceUnavailable, "store_away", "Redis is not responding: %s", err)
				}
				n.Networks, n.Paging, err = selectPage(n.Networks, &in.ListQuery, func(x *Network) string { return x.Way + "/" + x.Trunk + "/" + x.Network })
				for i := range n.Networks {
					n.Networks[i].Latest = some(n.Networks[i].Latest)
				}
				return n, err
			})
	}
}
