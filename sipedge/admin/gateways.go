package admin

import (
	"context"
	"time"
)

// GatewayLister gives every gateway of every route.
type GatewayLister interface{ Gateways() []Gateway }

// Gateway is one next hop and what is thought of its health.
type Gateway struct {
	Gateway   string     `json:"gateway" example:"lg1"`
	Route     string     `json:"route" example:"legacy-main"`
	URI       string     `json:"uri"`
	Addresses []string   `json:"addresses,omitempty" doc:"The addresses that the host name currently resolves to."`
	State     string     `json:"state" enum:"up,dark,unknown"`
	Because   string     `json:"because,omitempty" doc:"What determined the gateway's current state, such as \"probe\" (a health probe) or \"calls\" (the results of real calls)."`
	Detail    string     `json:"detail,omitempty"`
	Since     *time.Time `json:"since,omitempty"`
	Priority  int        `json:"priority" doc:"Gateways with lower values are tried first."`
	Weight    int        `json:"weight" doc:"The gateway's share of calls among gateways with the same priority."`
}

// GatewayList is every gateway; an object, so that it can grow a second field.
type GatewayList struct {
	Gateways []Gateway `json:"gateways" nullable:"false"`
	Paging
}

// GatewaysOf shows gateways and their health.
func GatewaysOf(l GatewayLister) Resource {
	return func(a *API) {
		listOf(a, Op{ID: "list-gateways", Path: "/v1/gateways", Tag: "gateways", Summary: "List gateways and their health"},
			func(context.Context) ([]Gateway, error) { return l.Gateways(), nil },
			func(x *Gateway) string { return x.Route + "/" + x.Gateway },
			func(page []Gateway, p Paging) GatewayList { return GatewayList{page, p} })
	}
}
