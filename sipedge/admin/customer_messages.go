package admin

import (
	"context"
	"net/http"
	"time"
)

// CustomerMessenger previews and resends the messages to the customer of a port-in, and manages
// the link to the customer's status page. Errors: *Problem.
type CustomerMessenger interface {
	// PreviewMessage renders a kind of message, or the current one if message is empty.
	PreviewMessage(ctx context.Context, order, message string) (MessagePreview, error)
	ResendMessage(ctx context.Context, by Person, order string, in MessageResend) (Order, error)

	StatusLink(ctx context.Context, order string) (StatusLink, error)
	// ReplaceStatusLink creates a link. Any earlier link stops working.
	ReplaceStatusLink(ctx context.Context, by Person, order string) (StatusLink, error)
	RevokeStatusLink(ctx context.Context, by Person, order string) (StatusLink, error)
}

// MessagePreview is a message as the customer would receive it now.
type MessagePreview struct {
	Message  string   `json:"message" enum:"sign,submitted,date,refused,done"`
	Current  bool     `json:"current" doc:"Whether the message describes the order's current state. Only the current message can be resent."`
	To       string   `json:"to,omitempty" example:"ann@example.com"`
	Name     string   `json:"name,omitempty" example:"Ann Lee"`
	Channels []string `json:"channels,omitempty" doc:"The configured channels that can reach this contact: email, webhook."`
	Subject  string   `json:"subject"`
	Text     string   `json:"text"`
}

// MessageResend selects a message to send again.
type MessageResend struct {
	Message string `json:"message" enum:"sign,submitted,date,refused,done" doc:"The message to resend. It must be the message for the order's current state."`
	Channel string `json:"channel,omitempty" enum:"email,webhook" doc:"The delivery channel. Default: every channel that can reach the contact."`
}

// StatusLink is the link to the customer's status page for one order.
type StatusLink struct {
	State string     `json:"state" enum:"off,none,active,revoked" doc:"The link state: \"off\" if customers.status_page.url is not set, or \"none\" until the first message creates the link."`
	URL   string     `json:"url,omitempty" doc:"The status page URL, if the link is active. Anyone with the URL can view the page."`
	By    string     `json:"by,omitempty" doc:"The operator who created or revoked the link. Omitted if the link was created automatically."`
	At    *time.Time `json:"at,omitempty" doc:"When the link was created or revoked."`
}

type messageQuery struct {
	OrderPath
	Message string `query:"message" enum:"sign,submitted,date,refused,done" doc:"The message to preview. Default: the message for the order's current state."`
}

// CustomerMessagesBy serves customer messages and status links. A link grants access without a
// token, so viewers cannot read it or the messages that contain it.
func CustomerMessagesBy(m CustomerMessenger) Resource {
	const link = "/v1/orders/{order}/status-link"
	return func(a *API) {
		handle(a, Op{ID: "preview-message", Method: http.MethodGet, Path: "/v1/orders/{order}/messages/preview", Tag: "orders", Role: Operator, Errors: []int{404, 409, 422, 503},
			Summary: "Preview a message to the customer"},
			func(ctx context.Context, in *messageQuery) (MessagePreview, error) {
				return m.PreviewMessage(ctx, in.Order, in.Message)
			})
		handle(a, Op{ID: "resend-message", Method: http.MethodPost, Path: "/v1/orders/{order}/messages/resend", Tag: "orders", Errors: []int{404, 422, 503},
			Summary: "Resend the current message to the customer",
			Text:    "The message is queued for the order's current contact. If it is already queued, it is retried immediately."},
			func(ctx context.Context, in *orderChanging[MessageResend]) (Order, error) {
				return m.ResendMessage(ctx, Asker(ctx), in.Order, in.Body)
			})
		handle(a, Op{ID: "get-status-link", Method: http.MethodGet, Path: link, Tag: "orders", Role: Operator, Errors: []int{404, 409, 503},
			Summary: "Get the link to the customer's status page"},
			func(ctx context.Context, in *OrderPath) (StatusLink, error) { return m.StatusLink(ctx, in.Order) })
		handle(a, Op{ID: "replace-status-link", Method: http.MethodPost, Path: link, Tag: "orders", Errors: []int{404, 503},
			Summary: "Create or replace the link to the customer's status page", Text: "Any earlier link stops working immediately."},
			func(ctx context.Context, in *OrderPath) (StatusLink, error) {
				return m.ReplaceStatusLink(ctx, Asker(ctx), in.Order)
			})
		handle(a, Op{ID: "revoke-status-link", Method: http.MethodPost, Path: link + "/revoke", Tag: "orders", Errors: []int{404, 503},
			Summary: "Revoke the link to the customer's status page", Text: "Messages to the customer do not include a link until a new one is created."},
			func(ctx context.Context, in *OrderPath) (StatusLink, error) {
				return m.RevokeStatusLink(ctx, Asker(ctx), in.Order)
			})
	}
}
