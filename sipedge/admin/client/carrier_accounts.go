package client

import (
	"context"
	"net/http"
	"net/url"

	"github.com/speakops/sipedge/sipedge/admin"
)

// CheckCarriers verifies a carrier account, or all of them if name is empty.
func (c *Client) CheckCarriers(ctx context.Context, name string) (out admin.CarrierChecks, err error) {
	return out, c.post(ctx, "/v1/carriers/check", admin.CarrierSelection{Carrier: name}, &out)
}

// OpenCarrierOrders lists the open orders at a carrier, or at all of them if name is empty.
func (c *Client) OpenCarrierOrders(ctx context.Context, name string) (out admin.OpenCarrierOrders, err error) {
	return out, c.post(ctx, "/v1/carriers/orders", admin.CarrierSelection{Carrier: name}, &out)
}

// CustomerAccount returns the record that a customer's port-out requests are compared with.
func (c *Client) CustomerAccount(ctx context.Context, customer string) (out admin.CustomerAccount, err error) {
	return out, c.Do(ctx, http.MethodGet, "/v1/customers/"+url.PathEscape(customer)+"/account", nil, nil, &out)
}

// SetCustomerAccount changes that record.
func (c *Client) SetCustomerAccount(ctx context.Context, customer string, in admin.CustomerAccountChange) (out admin.CustomerAccount, err error) {
	return out, c.Do(ctx, http.MethodPatch, "/v1/customers/"+url.PathEscape(customer)+"/account", nil, in, &out)
}
