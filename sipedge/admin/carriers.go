package admin

import (
	"context"
	"net/http"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// CarrierDesk takes over port orders from carriers. Errors: *Problem.
type CarrierDesk interface {
	// ImportOrder makes an order of a carrier's, and a cutover once there is a date; one
	// that is there already is brought up to date.
	ImportOrder(ctx context.Context, by Person, in OrderImport) (Planned, error)
}

// OrderImport names a port order of a carrier, and says what the carrier does not know.
type OrderImport struct {
	From           string `json:"from" minLength:"3" maxLength:"128" doc:"The order to import, as CARRIER:ORDER. CARRIER is an account name from carriers.accounts, and ORDER is the carrier's order ID." example:"telnyx:f1486bae-f067-460c-ad43-73a92848f902"`
	Order          string `json:"order,omitempty" maxLength:"64" doc:"The ID for the new order, or the ID of an existing order to link to the carrier's order. Default: CARRIER-ORDER." example:"o-1007"`
	Customer       string `json:"customer_assignment,omitempty" maxLength:"256" doc:"The customer. Default: the value in the number records, or else the customer reference on the carrier's order."`
	LosingProvider string `json:"losing_provider,omitempty" maxLength:"256" doc:"The losing provider. Default: the value in the number records, or else the provider reported by the carrier."`
	AddNumbers     bool   `json:"add_numbers,omitempty" doc:"Create any missing number records. The new records route numbers that have not ported yet to the legacy side."`
	TakeNumbers    bool   `json:"take_numbers,omitempty" doc:"Replace the numbers of an existing order with the carrier's current list. This invalidates approvals for the old list."`
	Bulk           bool   `json:"bulk,omitempty" doc:"Marks the request as part of a bulk import. A bulk import accepts an order whose losing provider is unknown, but rejects an order that shares a number with another open order."`
	DryRun         bool   `json:"dry_run,omitempty" doc:"Preview the import without saving anything."`
}

// CarrierOrder is an order as its carrier has it.
type CarrierOrder struct {
	Carrier    string         `json:"carrier" example:"telnyx"`
	ID         string         `json:"id" doc:"The carrier's order ID."`
	SupportKey string         `json:"support_key,omitempty" doc:"The reference number to give the carrier's porting team."`
	Parent     string         `json:"parent,omitempty" doc:"The parent order or group from which this order was split."`
	Others     []string       `json:"others,omitempty" doc:"Other carrier orders that were submitted with this order but have not been imported."`
	Status     string         `json:"status,omitempty" doc:"The status reported by the carrier." example:"foc-date-confirmed"`
	Fetched    *time.Time     `json:"fetched,omitempty" doc:"When the status was last fetched from the carrier."`
	Problem    string         `json:"problem,omitempty" doc:"Why the local order is out of sync with the carrier's order."`
	Binding    *order.Binding `json:"binding,omitempty" doc:"The SIP connections to which the carrier will deliver calls. Omitted if the carrier does not report them."`

	UnknownFields []string `json:"unknown_fields,omitempty" doc:"Undocumented fields in the carrier's response. They are ignored."`
}

// CarriersBy takes over port orders from carriers.
func CarriersBy(d CarrierDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "import-order", Method: http.MethodPost, Path: "/v1/orders/import", Tag: "orders", Errors: []int{404, 409, 422, 502, 503}, Within: time.Minute,
			Summary: "Import a port order from a carrier",
			Text:    "Imports the numbers, providers, FOC date and any rejection reasons. If the order has an FOC date, a cutover is also planned and linted. Importing the same order again updates it."},
			func(ctx context.Context, in *struct{ Body OrderImport }) (Planned, error) {
				p, err := d.ImportOrder(ctx, Asker(ctx), in.Body)
				return p.zoned(), err
			})
	}
}
