package fetch

import (
	"context"
	"fmt"
	"net/http"
	"net/url"

	"github.com/speakops/sipedge/cutover/internal/carrier"
)

// Get sends one GET request, without retries, to a URL on the account's host. 429, 5xx and network
// errors are returned as *LaterError.
func (c *Client) Get(ctx context.Context, target string) (status int, body []byte, err error) {
	if u, err := url.Parse(target); err != nil || u.Scheme != c.base.Scheme || u.Host != c.base.Host {
		return 0, nil, fmt.Errorf("the URL does not match the API host configured for %s", c.account.Carrier)
	}
	return c.do(ctx, &carrier.Request{Method: http.MethodGet}, target)
}
