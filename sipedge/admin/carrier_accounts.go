package admin

import (
	"context"
	"net/http"
	"time"
)

// CarrierAccounts reads from the configured carrier accounts. An empty name selects all of them.
// Errors: *Problem.
type CarrierAccounts interface {
	// CheckCarriers verifies accounts without changing anything.
	CheckCarriers(ctx context.Context, name string) (CarrierChecks, error)
	// OpenCarrierOrders lists the orders that are neither completed nor canceled at their carrier.
	OpenCarrierOrders(ctx context.Context, name string) (OpenCarrierOrders, error)
}

// CarrierSelection selects carrier accounts.
type CarrierSelection struct {
	Carrier string `json:"carrier,omitempty" maxLength:"128" doc:"An account name from carriers.accounts. Default: all accounts." example:"telnyx"`
}

// CarrierChecks is the result of verifying carrier accounts.
type CarrierChecks struct {
	Checks []CarrierCheck `json:"checks"`
}

// CarrierCheck is one check of one account.
type CarrierCheck struct {
	Carrier string   `json:"carrier" example:"telnyx"`
	Type    string   `json:"type" doc:"The carrier API that the account uses." example:"telnyx"`
	Check   string   `json:"check" example:"credentials"`
	Result  string   `json:"result" enum:"ok,warning,failed,skipped"`
	Summary string   `json:"summary" doc:"A summary of the check's result. It contains no customer data, credentials or order IDs."`
	Private string   `json:"private,omitempty" doc:"Details that may contain order IDs, URLs and text from the carrier. Do not include this field in bug reports."`
	Fields  []string `json:"fields,omitempty" doc:"The names of the fields that the carrier returned for an order. Values are not included."`
}

// OpenCarrierOrders are the open port orders at carriers.
type OpenCarrierOrders struct {
	Orders []OpenCarrierOrder `json:"orders"`
	Errors []string           `json:"errors,omitempty" doc:"One error for each carrier whose orders could not be listed."`
	Paging
}

// OpenCarrierOrder is an open port order at a carrier.
type OpenCarrierOrder struct {
	From   string `json:"from" doc:"The order in CARRIER:ORDER format, for use in an import." example:"telnyx:f1486bae-f067-460c-ad43-73a92848f902"`
	Status string `json:"status" doc:"The status reported by the carrier."`
	Draft  bool   `json:"draft,omitempty" doc:"True if the order has not been submitted and may be incomplete."`
	Order  string `json:"order,omitempty" doc:"The local order ID, if the order has been imported."`
}

type carrierOrdersQuery struct {
	ListQuery
	Body CarrierSelection
}

// CarrierAccountsOf serves checks and order lists of carrier accounts.
func CarrierAccountsOf(c CarrierAccounts) Resource {
	return func(a *API) {
		handle(a, Op{ID: "check-carriers", Method: http.MethodPost, Path: "/v1/carriers/check", Tag: "orders", Errors: []int{404, 422}, Within: time.Minute, Reads: true, Role: Operator,
			Summary: "Check each carrier account's credentials and webhook setup, and whether its orders can be parsed (read-only)"},
			func(ctx context.Context, in *struct{ Body CarrierSelection }) (CarrierChecks, error) {
				return c.CheckCarriers(ctx, in.Body.Carrier)
			})
		handle(a, Op{ID: "list-carrier-orders", Method: http.MethodPost, Path: "/v1/carriers/orders", Tag: "orders", Errors: []int{404, 422, 503}, Within: time.Minute, Reads: true, Role: Operator,
			Summary: "List open port orders in carrier accounts"},
			func(ctx context.Context, in *carrierOrdersQuery) (OpenCarrierOrders, error) {
				open, err := c.OpenCarrierOrders(ctx, in.Body.Carrier)
				if err == nil {
					open.Orders, open.Paging, err = selectPage(open.Orders, &in.ListQuery, func(o *OpenCarrierOrder) string { return o.From })
				}
				return open, err
			})
	}
}
