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
	Carrier    string     `json:"carrier" doc:"Ours, which was asked for the numbers." example:"telnyx"`
	Request    string     `json:"request,omitempty" doc:"Its name of the request."`
	SupportKey string     `json:"support_key,omitempty" doc:"What its support asks for." example:"PO_764725"`
	Received   time.Time  `json:"received"`
	Until      time.Time  `json:"until" doc:"Without an answer the carrier lets the numbers go then."`
	State      string     `json:"state" enum:"open,proposed,lapsed,telling,refused,released" doc:"open: nobody has answered; proposed: a release waits for a second person; lapsed: nobody answered in time; telling: answered, and the carrier does not have it yet; refused: the numbers stay; released: they go."`
	By         string     `json:"by,omitempty" doc:"Who answered, or proposed the release."`
	At         *time.Time `json:"at,omitempty" doc:"When that was."`
	Reason     string     `json:"reason,omitempty" doc:"Of a refusal."`
	Failed     string     `json:"failed,omitempty" doc:"Why the carrier did not take the last answer."`
	Says       string     `json:"says" doc:"For people: where it stands, and what to do."`
	Reasons    []string   `json:"reasons,omitempty" doc:"With which the carrier accepts a refusal; only while there is none, and where one order is asked for."`

	Review *PortOutReview `json:"review,omitempty" doc:"Only for requests that a carrier reported."`
}

// PortOutRequest is a request as a person writes it down.
type PortOutRequest struct {
	Carrier         string     `json:"carrier" minLength:"1" maxLength:"128" doc:"Ours, which was asked for the numbers." example:"telnyx"`
	Request         string     `json:"request,omitempty" maxLength:"128" doc:"Its name of the request."`
	SupportKey      string     `json:"support_key,omitempty" maxLength:"128"`
	Numbers         []string   `json:"numbers,omitempty" maxItems:"100000" doc:"E.164 numbers and ranges, \"+12025550100 - +12025550199\"; needed where there is no such order yet."`
	GainingProvider string     `json:"gaining_provider,omitempty" maxLength:"256" doc:"Who wants the numbers."`
	Received        *time.Time `json:"received,omitempty" doc:"Now when it is left out."`
	Until           string     `json:"until,omitempty" maxLength:"100" doc:"Until when the carrier waits for an answer: an instant, or a wall time and its zone. May be left out for a carrier that has published how long it waits." example:"2026-03-04 10:00 America/Chicago"`
}

// RefusingPortOut keeps the numbers.
type RefusingPortOut struct {
	Reason string `json:"reason" minLength:"1" maxLength:"64" doc:"One that the carrier accepts; the order lists them." example:"pin_wrong"`
	Text   string `json:"text,omitempty" maxLength:"500" doc:"For the carrier, beside the reason."`
	Told   bool   `json:"told,omitempty" doc:"The carrier has been told by other means. Needed where this fleet has no access to the carrier's API."`
}

// ReleasingPortOut lets the numbers go.
type ReleasingPortOut struct {
	Text string `json:"text,omitempty" maxLength:"500" doc:"For the journal."`
	Told bool   `json:"told,omitempty" doc:"As for a refusal."`
}

type orderChanging[T any] struct {
	OrderPath
	Body T
}

// PortOutsBy keeps and answers requests for numbers that leave.
func PortOutsBy(d PortOutDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "ask-port-out", Method: http.MethodPost, Path: "/v1/orders/{order}/port-out", Tag: "orders", Errors: []int{409, 422, 503}, MaxBody: maxPlan,
			Summary: "Write down that another carrier wants numbers, and until when that can be refused",
			Text:    "The order is made when there is none. People are told at once, twice before it is too late, and once after."},
			func(ctx context.Context, in *orderChanging[PortOutRequest]) (Order, error) {
				return d.AskPortOut(ctx, Asker(ctx), in.Order, in.Body)
			})
		handle(a, Op{ID: "refuse-port-out", Method: http.MethodPost, Path: "/v1/orders/{order}/refuse", Tag: "orders", Errors: []int{404, 409, 422, 503},
			Summary: "Refuse to let the numbers of an order go"},
			func(ctx context.Context, in *orderChanging[RefusingPortOut]) (Order, error) {
				return d.RefusePortOut(ctx, Asker(ctx), in.Order, in.Body)
			})
		handle(a, Op{ID: "release-port-out", Method: http.MethodPost, Path: "/v1/orders/{order}/release", Tag: "orders", Errors: []int{404, 409, 422, 503},
			Summary: "Let the numbers of an order go",
			Text:    "Where arming takes two people, the first proposes it and the second agrees; one of them is an approver."},
			func(ctx context.Context, in *orderChanging[ReleasingPortOut]) (Order, error) {
				return d.ReleasePortOut(ctx, Asker(ctx), in.Order, in.Body)
			})
	}
}
