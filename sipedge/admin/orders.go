package admin

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// OrderDesk keeps port orders, and the cutovers planned for them. Errors of its
// methods: *Problem; a document with mistakes lists them all.
type OrderDesk interface {
	Orders(context.Context) ([]Order, error)
	Order(ctx context.Context, id string) (Order, error)
	// Plan takes over a file with an order, a cutover, or both: what is new is
	// made, what is there is edited, which voids its approvals.
	Plan(ctx context.Context, by Person, file PlanFile) (Planned, error)
	// Tell gives an order the world's word: { "event": "foc_received", ... }.
	Tell(ctx context.Context, by Person, id string, event json.RawMessage) (Order, error)
}

// Order is a port order as it stands.
type Order struct {
	Order              string           `json:"order" example:"o-1007"`
	Kind               string           `json:"kind" enum:"port_in,port_out,switch" doc:"The order type. An order of type \"switch\" changes routing without a port and does not appear in order lists."`
	NumberType         string           `json:"number_type"`
	Count              int              `json:"count" doc:"How many numbers the order contains."`
	Scope              string           `json:"scope" enum:"full,partial"`
	LosingProvider     string           `json:"losing_provider"`
	GainingProvider    string           `json:"gaining_provider"`
	CustomerAssignment string           `json:"customer_assignment"`
	PortingState       string           `json:"porting_state"`
	Validation         string           `json:"account_validation,omitempty"`
	LOA                string           `json:"loa,omitempty" doc:"The version of the letter of authorization (LOA)."`
	FOC                string           `json:"foc,omitempty" doc:"The version of the firm order commitment (FOC)."`
	Due                *time.Time       `json:"due,omitempty" doc:"The FOC date and time."`
	Zone               string           `json:"zone,omitempty" doc:"The time zone in which the order's times were entered." example:"America/Chicago"`
	Exceptions         []OrderException `json:"exceptions,omitempty" doc:"The order's unresolved exceptions. The order cannot proceed until they are cleared."`
	Cutover            string           `json:"cutover,omitempty" doc:"The ID of the order's active cutover."`
	Phase              string           `json:"phase,omitempty" doc:"The phase of the active cutover."`
	Next               *Next            `json:"next,omitempty" doc:"The suggested next step. Omitted for a closed order."`
	Revision           uint64           `json:"revision" doc:"The order's version, incremented on every edit."`
	PortOut            *PortOut         `json:"port_out,omitempty" doc:"Another carrier's request to port out these numbers."`
	CarrierOrder       *CarrierOrder    `json:"carrier_order,omitempty" doc:"The linked order at the carrier, if any."`
	Details            *order.Details   `json:"details,omitempty" doc:"Additional details from operators and carriers. Included only when a single order is requested."`
	Parts              []string         `json:"parts,omitempty" doc:"Orders that were split from this one."`
	Messages           []OrderMessage   `json:"messages,omitempty" doc:"The messages to the customer, both sent and pending."`
	Notices            []Notice         `json:"notices,omitempty" doc:"Notices about canceled cutovers or customer messages that cannot be sent. Included only when a single order is requested."`
	Document           json.RawMessage  `json:"document,omitempty" doc:"The full order document. Included only when a single order is requested."`
}

// OrderException is what the world holds against a port.
type OrderException struct {
	Kind   string    `json:"kind" enum:"rejected,jeopardy,conflict"`
	Side   string    `json:"side,omitempty"`
	Reason string    `json:"reason"`
	Since  time.Time `json:"since,omitzero"`
}

// OrderList is every order that is known.
type OrderList struct {
	Orders []Order `json:"orders" nullable:"false"`
	Paging
}

// PlanFile is what a file of `cutoverctl plan` says.
type PlanFile struct {
	Text   string `json:"text" minLength:"1" maxLength:"4194304" doc:"A YAML or JSON document with an order, a cutover, or both. The document's \"zone\" key sets the time zone for local times."`
	DryRun bool   `json:"dry_run,omitempty" doc:"Parse and lint the document without saving anything."`

	CreateRecords bool `json:"create_records,omitempty" doc:"Create a record for each number in the order that does not have one. New records are routed to the legacy side."`
	AddCutover    bool `json:"add_cutover,omitempty" doc:"If the document has no cutover and the order has an FOC date, plan a cutover for the FOC date and time."`
}

// PlanDefaulter is implemented by an OrderDesk that has site-wide defaults.
type PlanDefaulter interface{ PlanDefaults() PlanDefaults }

// PlanDefaults are the values that an order file takes from the edge's configuration.
type PlanDefaults struct {
	Country string `json:"country,omitempty" example:"US" doc:"The default_country setting, if it is the same on all trunks."`
}

// Values of Planned.Result.
const (
	PlanCreated   = "created"
	PlanUpdated   = "updated"
	PlanReopened  = "reopened"
	PlanUnchanged = "unchanged"
)

// Planned is what became of a file.
type Planned struct {
	Order   *Order   `json:"order,omitempty"`
	Cutover *Cutover `json:"cutover,omitempty"`
	Lint    Lint     `json:"lint"`
	DryRun  bool     `json:"dry_run,omitempty"`

	Result     string `json:"result,omitempty" enum:"created,updated,reopened,unchanged" doc:"The result. The value \"reopened\" means that a canceled or settled cutover was planned again with no other changes."`
	NewRecords int    `json:"new_records,omitempty" doc:"How many number records were created."`
}

// zoned shows its times as people of the order's zone read them.
func (p Planned) zoned() Planned {
	if p.Cutover != nil {
		p.Cutover.inZone()
	}
	if p.Order != nil && p.Lint.Zone == "" {
		p.Lint.Zone = p.Order.Zone
	}
	p.Lint.inZone()
	return p
}

// OrderPath is the order that a path names.
type OrderPath struct {
	Order string `path:"order" minLength:"1" maxLength:"128" example:"o-1007"`
}

type orderEvent struct {
	OrderPath
	Body json.RawMessage
}

// maxPlan bounds a file: a hundred thousand numbers are two megabytes.
const maxPlan = 5 << 20

// OrdersBy keeps port orders.
func OrdersBy(d OrderDesk) Resource {
	return func(a *API) {
		historyOf(a, Op{ID: "list-orders", Path: "/v1/orders", Tag: "orders", Summary: "List port orders"},
			ordersSince(d),
			func(x *Order) string { return x.Order },
			func(page []Order, p Paging) OrderList { return OrderList{page, p} })
		handle(a, Op{ID: "get-order", Method: http.MethodGet, Path: "/v1/orders/{order}", Tag: "orders", Errors: []int{404}, Summary: "Get a port order"},
			func(ctx context.Context, in *OrderPath) (Order, error) { return d.Order(ctx, in.Order) })
		handle(a, Op{ID: "plan", Method: http.MethodPost, Path: "/v1/plans", Tag: "orders", Errors: []int{409, 422, 503}, MaxBody: maxPlan,
			Summary: "Create or update an order, its cutover, or both, and lint them",
			Text:    "Updating an existing order or cutover invalidates its approvals. An armed cutover cannot be edited. Instead, move it to a different time or cancel it."},
			func(ctx context.Context, in *struct{ Body PlanFile }) (Planned, error) {
				p, err := d.Plan(ctx, Asker(ctx), in.Body)
				return p.zoned(), err
			})
		show(a, Op{ID: "get-plan-defaults", Path: "/v1/plans/defaults", Tag: "orders", Summary: "Get the defaults for order files"}, func() PlanDefaults {
			if defaulter, ok := d.(PlanDefaulter); ok {
				return defaulter.PlanDefaults()
			}
			return PlanDefaults{}
		})
		handle(a, Op{ID: "tell-order", Method: http.MethodPost, Path: "/v1/orders/{order}/events", Tag: "orders", Errors: []int{404, 409, 422, 503}, MaxBody: maxPlan,
			Summary: "Record an order event, such as an FOC, exception, activation or cancellation",
			Text:    "If the event suspends the port, the order's armed cutover is canceled first. The order shows the cancellation as pending until every edge has confirmed it."},
			func(ctx context.Context, in *orderEvent) (Order, error) {
				return d.Tell(ctx, Asker(ctx), in.Order, in.Body)
			})
		describeEvents(a)
	}
}
