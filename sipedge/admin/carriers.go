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
	From           string `json:"from" minLength:"3" maxLength:"128" doc:"CARRIER:ORDER, the carrier as carriers.accounts names it, and its own number of the order." example:"telnyx:f1486bae-f067-460c-ad43-73a92848f902"`
	Order          string `json:"order,omitempty" maxLength:"64" doc:"Name of the order here, or of one that is there and is to follow the carrier; left out, it is called CARRIER-ORDER." example:"o-1007"`
	Customer       string `json:"customer_assignment,omitempty" maxLength:"256" doc:"Left out, the number records say it, or the reference that the order has at the carrier."`
	LosingProvider string `json:"losing_provider,omitempty" maxLength:"256" doc:"Left out, the number records say it, or the carrier."`
	AddNumbers     bool   `json:"add_numbers,omitempty" doc:"Make records of numbers that have none: with the legacy side, as long as they are not ported."`
	TakeNumbers    bool   `json:"take_numbers,omitempty" doc:"Give an order that is there already the list of numbers that the carrier has by now. Approvals of the old list count no more."`
	Bulk           bool   `json:"bulk,omitempty" doc:"The order comes from a carrier's list: refuse it if one of its numbers is in another open order, and accept an unknown losing provider."`
	DryRun         bool   `json:"dry_run,omitempty" doc:"Show it, and keep nothing."`
}

// CarrierOrder is an order as its carrier has it.
type CarrierOrder struct {
	Carrier    string         `json:"carrier" example:"telnyx"`
	ID         string         `json:"id" doc:"The carrier's number of the order."`
	SupportKey string         `json:"support_key,omitempty" doc:"What the carrier's port desk asks for."`
	Parent     string         `json:"parent,omitempty" doc:"The order or group that this one was split from."`
	Others     []string       `json:"others,omitempty" doc:"Orders that the carrier made of the same submission, and that were not taken over."`
	Status     string         `json:"status,omitempty" doc:"In the carrier's own words." example:"foc-date-confirmed"`
	Fetched    *time.Time     `json:"fetched,omitempty" doc:"When the carrier last said so."`
	Problem    string         `json:"problem,omitempty" doc:"Why the order here does not stand as the carrier says."`
	Binding    *order.Binding `json:"binding,omitempty" doc:"The SIP connections to which the carrier will deliver calls. Omitted if it does not say."`

	UnknownFields []string `json:"unknown_fields,omitempty" doc:"Fields in the carrier's response that its specification does not list. They are ignored."`
}

// CarriersBy takes over port orders from carriers.
func CarriersBy(d CarrierDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "import-order", Method: http.MethodPost, Path: "/v1/orders/import", Tag: "orders", Errors: []int{404, 409, 422, 502, 503}, Within: time.Minute,
			Summary: "Take over a port order from a carrier: numbers, providers, date, and what is to be corrected",
			Text:    "With a confirmed date it has a cutover, which is linted. An order that was taken over before is brought up to date."},
			func(ctx context.Context, in *struct{ Body OrderImport }) (Planned, error) {
				p, err := d.ImportOrder(ctx, Asker(ctx), in.Body)
				return p.zoned(), err
			})
	}
}
