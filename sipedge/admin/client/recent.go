package client

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// RecentOrders lists the orders that match the filters and are unfinished, or finished after since.
// An edge of a release without these parameters returns all orders.
func (c *Client) RecentOrders(ctx context.Context, since time.Time, filters ...string) ([]admin.Order, error) {
	var list admin.OrderList
	err := c.getRecent(ctx, "/v1/orders", since, filters, &list)
	return list.Orders, err
}

// RecentCutovers is like RecentOrders for cutovers.
func (c *Client) RecentCutovers(ctx context.Context, since time.Time, filters ...string) ([]admin.Cutover, error) {
	var list admin.CutoverList
	err := c.getRecent(ctx, "/v1/cutovers", since, filters, &list)
	return list.Cutovers, err
}

func (c *Client) getRecent(ctx context.Context, path string, since time.Time, filters []string, out any) error {
	err := c.Get(ctx, path, url.Values{"since": {since.UTC().Format(time.RFC3339)}, "filter": filters}, out)
	if p, ok := errors.AsType[*admin.Problem](err); ok && p.Status == http.StatusUnprocessableEntity {
		return c.Get(ctx, path, nil, out)
	}
	return err
}
