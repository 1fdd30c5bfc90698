package client

import (
	"context"
	"net/url"

	"github.com/speakops/sipedge/sipedge/admin"
)

// PreviewMessage renders a message to the customer of an order, or the current one if message is
// empty.
func (c *Client) PreviewMessage(ctx context.Context, id, message string) (p admin.MessagePreview, err error) {
	query := url.Values{}
	if message != "" {
		query.Set("message", message)
	}
	return p, c.Get(ctx, orderPath(id, "messages/preview"), query, &p)
}

// ResendMessage queues the current message to the customer of an order again.
func (c *Client) ResendMessage(ctx context.Context, id string, in admin.MessageResend) (o admin.Order, err error) {
	return o, c.post(ctx, orderPath(id, "messages/resend"), in, &o)
}

// StatusLink returns the link to the customer's status page.
func (c *Client) StatusLink(ctx context.Context, id string) (l admin.StatusLink, err error) {
	return l, c.Get(ctx, orderPath(id, "status-link"), nil, &l)
}

// ReplaceStatusLink creates a link to the customer's status page. Any earlier link stops working.
func (c *Client) ReplaceStatusLink(ctx context.Context, id string) (l admin.StatusLink, err error) {
	return l, c.post(ctx, orderPath(id, "status-link"), nil, &l)
}

// RevokeStatusLink disables the link to the customer's status page.
func (c *Client) RevokeStatusLink(ctx context.Context, id string) (l admin.StatusLink, err error) {
	return l, c.post(ctx, orderPath(id, "status-link/revoke"), nil, &l)
}
