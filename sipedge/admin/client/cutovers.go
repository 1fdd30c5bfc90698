package client

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

func (c *Client) post(ctx context.Context, path string, in, out any) error {
	return c.Do(ctx, http.MethodPost, path, nil, in, out)
}

func cutoverPath(id string) string { return "/v1/cutovers/" + url.PathEscape(id) }

// Orders lists every port order.
func (c *Client) Orders(ctx context.Context) ([]admin.Order, error) {
	var l admin.OrderList
	err := c.Get(ctx, "/v1/orders", nil, &l)
	return l.Orders, err
}

// ListOrders returns the port orders that q selects.
func (c *Client) ListOrders(ctx context.Context, q admin.ListQuery) (l admin.OrderList, err error) {
	return l, c.Get(ctx, "/v1/orders", q.Values(), &l)
}

// Order is one port order, whole.
func (c *Client) Order(ctx context.Context, id string) (o admin.Order, err error) {
	return o, c.Get(ctx, "/v1/orders/"+url.PathEscape(id), nil, &o)
}

// Plan hands in a file with an order, a cutover, or both.
func (c *Client) Plan(ctx context.Context, file admin.PlanFile) (p admin.Planned, err error) {
	return p, c.post(ctx, "/v1/plans", file, &p)
}

// ImportOrder takes over a port order from a carrier, or brings it up to date.
func (c *Client) ImportOrder(ctx context.Context, in admin.OrderImport) (p admin.Planned, err error) {
	return p, c.post(ctx, "/v1/orders/import", in, &p)
}

// TellOrder gives an order the world's word.
func (c *Client) TellOrder(ctx context.Context, id string, event json.RawMessage) (o admin.Order, err error) {
	return o, c.post(ctx, "/v1/orders/"+url.PathEscape(id)+"/events", event, &o)
}

// DeleteOrder deletes an order that was planned by mistake, with its cutovers.
func (c *Client) DeleteOrder(ctx context.Context, id, reason string) error {
	return c.post(ctx, "/v1/orders/"+url.PathEscape(id)+"/delete", admin.Deleting{Reason: reason, Confirm: id}, nil)
}

// DeleteCutover deletes a cutover that was planned by mistake.
func (c *Client) DeleteCutover(ctx context.Context, id, reason string) error {
	return c.post(ctx, cutoverPath(id)+"/delete", admin.Deleting{Reason: reason, Confirm: id}, nil)
}

// Cutovers lists every cutover.
func (c *Client) Cutovers(ctx context.Context) ([]admin.Cutover, error) {
	var l admin.CutoverList
	err := c.Get(ctx, "/v1/cutovers", nil, &l)
	return l.Cutovers, err
}

// ListCutovers returns the cutovers that q selects.
func (c *Client) ListCutovers(ctx context.Context, q admin.ListQuery) (l admin.CutoverList, err error) {
	return l, c.Get(ctx, "/v1/cutovers", q.Values(), &l)
}

// Cutover is one of them.
func (c *Client) Cutover(ctx context.Context, id string) (x admin.Cutover, err error) {
	return x, c.Get(ctx, cutoverPath(id), nil, &x)
}

// Proposal is what an action would change; at is that of a move, else "".
func (c *Client) Proposal(ctx context.Context, id, action, at string) (p admin.Proposal, err error) {
	query := url.Values{"action": {action}}
	if at != "" {
		query.Set("at", at)
	}
	return p, c.Get(ctx, cutoverPath(id)+"/proposal", query, &p)
}

// Lint is what should be put right first.
func (c *Client) Lint(ctx context.Context, id string) (l admin.Lint, err error) {
	return l, c.Get(ctx, cutoverPath(id)+"/lint", nil, &l)
}

// Acknowledge takes warnings upon the token's person.
func (c *Client) Acknowledge(ctx context.Context, id string, a admin.Acknowledgement) (l admin.Lint, err error) {
	return l, c.post(ctx, cutoverPath(id)+"/acknowledge", a, &l)
}

// Rehearse plays a cutover through.
func (c *Client) Rehearse(ctx context.Context, id string) (r admin.Rehearsal, err error) {
	return r, c.post(ctx, cutoverPath(id)+"/rehearse", nil, &r)
}

// LastRehearsal is how it went the last time.
func (c *Client) LastRehearsal(ctx context.Context, id string) (r admin.Rehearsal, err error) {
	return r, c.Get(ctx, cutoverPath(id)+"/rehearsal", nil, &r)
}

// Approve approves a proposal as it was read.
func (c *Client) Approve(ctx context.Context, id string, a admin.Approving) (x admin.Cutover, err error) {
	return x, c.post(ctx, cutoverPath(id)+"/approve", a, &x)
}

// Act arms, cancels, flips or rolls back, as the action is called.
func (c *Client) Act(ctx context.Context, id, action string, a admin.Acting) (x admin.Changed, err error) {
	return x, c.post(ctx, cutoverPath(id)+"/"+action, a, &x)
}

// Move flips at another instant.
func (c *Client) Move(ctx context.Context, id string, m admin.Moving) (x admin.Changed, err error) {
	return x, c.post(ctx, cutoverPath(id)+"/move", m, &x)
}

// CutoverCalls is what became of the calls to a cutover's numbers, decided at since or later.
func (c *Client) CutoverCalls(ctx context.Context, id string, since time.Time) (x admin.CutoverCalls, err error) {
	query := url.Values{}
	if !since.IsZero() {
		query.Set("since", since.Format(time.RFC3339Nano))
	}
	err = c.Get(ctx, cutoverPath(id)+"/calls", query, &x)
	return x, err
}

// ChangedCalls is what has become of them since an earlier answer with this cursor.
func (c *Client) ChangedCalls(ctx context.Context, id, cursor string) (x admin.CutoverCalls, err error) {
	query := url.Values{}
	if cursor != "" {
		query.Set("cursor", cursor)
	}
	err = c.Get(ctx, cutoverPath(id)+"/calls", query, &x)
	return x, err
}

// CutoverNetworks is by which networks calls to a cutover's numbers come.
func (c *Client) CutoverNetworks(ctx context.Context, id string) (x admin.CutoverNetworks, err error) {
	err = c.Get(ctx, cutoverPath(id)+"/networks", nil, &x)
	return x, err
}

// Note writes a note about a cutover into the journal.
func (c *Client) Note(ctx context.Context, id, text string) (e admin.JournalEntry, err error) {
	err = c.post(ctx, cutoverPath(id)+"/notes", admin.Remark{Text: text}, &e)
	return e, err
}

// MakeLink makes a link by which people look at a cutover without a token.
func (c *Client) MakeLink(ctx context.Context, id string, hours int) (l admin.ViewLink, err error) {
	err = c.post(ctx, cutoverPath(id)+"/links", admin.MakingLink{Hours: hours}, &l)
	return l, err
}

// Links are those by which people look at cutovers without a token.
func (c *Client) Links(ctx context.Context) ([]admin.ViewLink, error) {
	var l admin.ViewLinkList
	err := c.Get(ctx, "/v1/links", nil, &l)
	return l.Links, err
}

// WithdrawLink ends a link.
func (c *Client) WithdrawLink(ctx context.Context, id string) error {
	return c.Do(ctx, http.MethodDelete, "/v1/links/"+url.PathEscape(id), nil, nil, nil)
}

// NumberHistory is the orders that a number is or was in, and every step of them.
func (c *Client) NumberHistory(ctx context.Context, number string) (h admin.NumberHistory, err error) {
	err = c.Get(ctx, "/v1/numbers/"+url.PathEscape(number)+"/history", nil, &h)
	return h, err
}

// AddOrderDetails adds what stands beside an order.
func (c *Client) AddOrderDetails(ctx context.Context, id string, more order.Details) (o admin.Order, err error) {
	return o, c.post(ctx, "/v1/orders/"+url.PathEscape(id)+"/details", more, &o)
}
