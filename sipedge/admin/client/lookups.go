package client

import (
	"context"

	"github.com/speakops/sipedge/sipedge/admin"
)

// LookUp queries number portability data.
func (c *Client) LookUp(ctx context.Context, in admin.LookupRequest) (l admin.Lookups, err error) {
	return l, c.post(ctx, "/v1/lookups", in, &l)
}
