package admin

import (
	"context"
	"net/http"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// DetailsDesk keeps what stands beside an order. Errors: *Problem.
type DetailsDesk interface {
	// AddDetails takes over what is new, and leaves what is left out.
	AddDetails(ctx context.Context, by Person, order string, more order.Details) (Order, error)
}

// OrderMessage is one message to the customer of an order.
type OrderMessage struct {
	Message string     `json:"message" enum:"sign,submitted,date,refused,done"`
	State   string     `json:"state" enum:"waiting,taken,dropped,failed" doc:"The delivery state: waiting (queued), taken (delivered), dropped (replaced by a newer message before delivery) or failed (permanently rejected by the mail server)."`
	Made    time.Time  `json:"made"`
	Taken   *time.Time `json:"taken,omitempty" doc:"When the message was delivered."`
	To      string     `json:"to,omitempty"`
	Due     *time.Time `json:"due,omitempty" doc:"The port date given in the message."`
	Tries   int        `json:"tries"`
	Problem string     `json:"problem,omitempty" doc:"Why delivery has failed so far. Delivery is retried as long as the state is \"waiting\"."`
	Channel string     `json:"channel,omitempty" enum:"email,webhook" doc:"The delivery channel. A message has one entry per channel."`
	By      string     `json:"by,omitempty" doc:"The operator who resent the message."`
}

type detailsAdded struct {
	OrderPath
	Body order.Details
}

// DetailsBy keeps what stands beside orders.
func DetailsBy(d DetailsDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "add-order-details", Method: http.MethodPost, Path: "/v1/orders/{order}/details", Tag: "orders", Errors: []int{404, 409, 422, 503},
			Summary: "Add a contact, comments, documents, service statuses or a carrier reference to an order",
			Text:    "Omitted fields are unchanged. Timestamps and author names are set by the edge."},
			func(ctx context.Context, in *detailsAdded) (Order, error) {
				return d.AddDetails(ctx, Asker(ctx), in.Order, in.Body)
			})
	}
}
