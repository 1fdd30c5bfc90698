package admin

import (
	"context"
	"net/http"
	"time"
)

// PortOutDesk keeps requests of other carriers for numbers that are served here, and answers
// them. Errors of its methods: *Problem.
type PortOutDesk interface {
	// AskPortOut writes a request down. The order is made when there is none.
	AskPortOut(ctx context.Context, by Person, order string, in PortOutRequest) (Order, error)
	// RefusePortOut keeps the numbers.
	RefusePortOut(ctx context.Context, by Person, order string, in RefusingPortOut) (Order, error)
	// ReleasePortOut lets them go. Where arming takes two people, this does.
	ReleasePortOut(ctx context.Context, by Person, order string, in ReleasingPortOut) (Order, error)
}

// PortOut is a request of another carrier for the numbers of an order, as it stands.
type PortOut struct {
	Carrier    string     `json:"carrier" doc:"The carrier that currently serves the numbers and received the port-out request." example:"telnyx"`
	Request    string     `json:"request,omitempty" doc:"The carrier's ID for the request."`
	SupportKey string     `json:"support_key,omitempty" doc:"The reference number to give the carrier's support team." example:"PO_764725"`
	Received   time.Time  `json:"received"`
	Until      time.Time  `json:"until" doc:"The response deadline. If there is no response by then, the carrier releases the numbers."`
	State      string     `json:"state" enum:"open,proposed,lapsed,telling,refused,released" doc:"The state of the request. open: awaiting a response. proposed: a release is awaiting a second person's approval. lapsed: the deadline passed with no response. telling: the response has not reached the carrier yet. refused: the port-out was rejected. released: the port-out was authorized."`
	By         string     `json:"by,omitempty" doc:"The operator who responded to the request or proposed releasing the numbers."`
	At         *time.Time `json:"at,omitempty" doc:"When the operator responded to the request or proposed releasing the numbers."`
	Reason     string     `json:"reason,omitempty" doc:"The reason for the rejection."`
	Failed     string     `json:"failed,omitempty" doc:"Why the carrier did not accept your last response to the port-out request."`
	Says       string     `json:"says" doc:"A human-readable status and next step."`
	Reasons    []string   `json:"reasons,omitempty" doc:"Valid reasons for rejecting the port-out. Included only when a single order is requested and the port-out has not been rejected."`

	Review *PortOutReview `json:"review,omitempty" doc:"Shows whether the request's details match the customer record. Included only for requests reported by a carrier."`
}

// PortOutRequest is a request as a person writes it down.
type PortOutRequest struct {
	Carrier         string     `json:"carrier" minLength:"1" maxLength:"128" doc:"The carrier that currently serves the numbers and received the port-out request." example:"telnyx"`
	Request         string     `json:"request,omitempty" maxLength:"128" doc:"The carrier's ID for the request."`
	SupportKey      string     `json:"support_key,omitempty" maxLength:"128"`
	Numbers         []string   `json:"numbers,omitempty" maxItems:"100000" doc:"E.164 numbers and ranges, such as \"+12025550100 - +12025550199\". Required if the order does not exist yet."`
	GainingProvider string     `json:"gaining_provider,omitempty" maxLength:"256" doc:"The provider that is requesting the numbers."`
	Received        *time.Time `json:"received,omitempty" doc:"When the request was received. Default: now."`
	Until           string     `json:"until,omitempty" maxLength:"100" doc:"The response deadline: an RFC 3339 timestamp, or a local time and time zone. Optional if the carrier publishes a standard deadline." example:"2026-03-04 10:00 America/Chicago"`
}

// RefusingPortOut keeps the numbers.
type RefusingPortOut struct {
	Reason string `json:"reason" minLength:"1" maxLength:"64" doc:"A rejection reason that the carrier accepts. The valid reasons are listed in the order's port_out.reasons field." example:"pin_wrong"`
	Text   string `json:"text,omitempty" maxLength:"500" doc:"An additional explanation for the carrier."`
	Told   bool   `json:"told,omitempty" doc:"Set to true if you have already given the carrier your response outside of sipedge. Required if the carrier's API is not configured."`
}

// ReleasingPortOut lets the numbers go.
type ReleasingPortOut struct {
	Text string `json:"text,omitempty" maxLength:"500" doc:"A note to record in the journal."`
	Told bool   `json:"told,omitempty" doc:"Set to true if you have already given the carrier your response outside of sipedge. Required if the carrier's API is not configured."`
}

type orderChanging[T any] struct {
	OrderPath
	Body T
}

// PortOutsBy keeps and answers requests for numbers that leave.
func PortOutsBy(d PortOutDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "ask-port-out", Method: http.MethodPost, Path: "/v1/orders/{order}/port-out", Tag: "orders", Errors: []int{409, 422, 503}, MaxBody: maxPlan,
			Summary: "Record a port-out request and its response deadline",
			Text:    "Creates the order if it does not exist. Operators are notified immediately, twice before the deadline, and once after it."},
			func(ctx context.Context, in *orderChanging[PortOutRequest]) (Order, error) {
				return d.AskPortOut(ctx, Asker(ctx), in.Order, in.Body)
			})
		handle(a, Op{ID: "refuse-port-out", Method: http.MethodPost, Path: "/v1/orders/{order}/refuse", Tag: "orders", Errors: []int{404, 409, 422, 503},
			Summary: "Reject a port-out request"},
			func(ctx context.Context, in *orderChanging[RefusingPortOut]) (Order, error) {
				return d.RefusePortOut(ctx, Asker(ctx), in.Order, in.Body)
			})
		handle(a, Op{ID: "release-port-out", Method: http.MethodPost, Path: "/v1/orders/{order}/release", Tag: "orders", Errors: []int{404, 409, 422, 503},
			Summary: "Authorize a port-out request",
			Text:    "If approval by a second person is required, one person proposes releasing the numbers and another confirms. At least one of the two must have the approver role."},
			func(ctx context.Context, in *orderChanging[ReleasingPortOut]) (Order, error) {
				return d.ReleasePortOut(ctx, Asker(ctx), in.Order, in.Body)
			})
	}
}
