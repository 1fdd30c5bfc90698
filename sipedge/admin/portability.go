package admin

import (
	"context"
	"net/http"
	"time"
)

// PortabilityDesk asks carriers about numbers that nobody has ordered yet. Errors: *Problem.
type PortabilityDesk interface {
	Portability(ctx context.Context, in PortabilityCheck) (Portability, error)
}

// PortabilityCheck asks whether numbers can be taken over.
type PortabilityCheck struct {
	Numbers []string `json:"numbers" minItems:"1" maxItems:"100" doc:"E.164 numbers and ranges, such as \"+12025550100 - +12025550109\". The limit is 100 numbers." example:"[\"+12025550100\"]"`
	Carrier string   `json:"carrier,omitempty" maxLength:"128" doc:"An account name from carriers.accounts. Default: all accounts that support portability checks."`
}

// Portability is what carriers say about taking numbers over.
type Portability struct {
	Numbers []PortableNumber `json:"numbers" doc:"One result for each number and carrier, sorted by number."`
}

// PortableNumber is what one carrier says about one number.
type PortableNumber struct {
	PublicNumber string   `json:"public_number" example:"+12025550100"`
	Carrier      string   `json:"carrier" doc:"The prospective gaining carrier." example:"telnyx"`
	Portable     string   `json:"portable" enum:"yes,no,unknown"`
	ServedBy     string   `json:"served_by,omitempty" doc:"The current provider, as reported by the carrier or else taken from the number record." example:"North Telecom"`
	NumberType   string   `json:"number_type" enum:"local,mobile,toll_free"`
	Process      string   `json:"process" doc:"The porting process that applies to the number."`
	Blocks       []string `json:"blocks,omitempty" doc:"Known issues that block the port."`
	Brings       []string `json:"brings,omitempty" doc:"Documents and information that the customer must provide."`
	OnDemand     bool     `json:"on_demand,omitempty" doc:"Whether the carrier supports on-demand activation."`
	Days         int      `json:"days,omitempty" doc:"The minimum number of days that the losing provider needs."`
}

// PortabilityBy asks carriers about numbers.
func PortabilityBy(d PortabilityDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "check-portability", Method: http.MethodPost, Path: "/v1/portability", Tag: "orders", Errors: []int{404, 422, 502, 503}, Within: time.Minute, Reads: true, Role: Operator,
			Summary: "Check whether numbers can be ported before creating an order",
			Text:    "Returns each number's current provider, porting process, blocking issues and customer requirements. Requires the operator role because some carriers charge for lookups."},
			func(ctx context.Context, in *struct{ Body PortabilityCheck }) (Portability, error) {
				return d.Portability(ctx, in.Body)
			})
	}
}
