package fetch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"github.com/speakops/sipedge/cutover/internal/carrier"
)

// TokenError reports that the carrier did not issue an OAuth token. Retrying does not help.
type TokenError struct {
	Carrier string
	Status  int    // 0 if the response was not a token
	Code    string // the OAuth error code, such as invalid_client
}

func (e *TokenError) Error() string {
	why := "the response does not contain a token"
	if e.Status != 0 {
		why = refusal(e.Status, e.Code)
	}
	return fmt.Sprintf("cannot get an OAuth token from %s: %s; check client_id, client_secret and token_url in carriers.accounts", e.Carrier, why)
}

// tokenCache holds the current OAuth access token. Unlike oauth2.ReuseTokenSource, it fetches with
// the caller's context and can drop a token that the carrier has revoked.
type tokenCache struct {
	config clientcredentials.Config
	lock   chan struct{} // a channel, so that waiting honors the context
	token  *oauth2.Token
}

func newTokenCache(a *Account) (*tokenCache, error) {
	tokenURL := a.TokenURL
	if api, _ := carrier.Place(a.Kind); a.URL == api { // a sandbox's credentials never go to production
		tokenURL = cmp.Or(tokenURL, carrier.TokenURL(a.Kind))
	}
	if _, err := parseURL(tokenURL); err != nil {
		return nil, fmt.Errorf("token_url: %w", err)
	}
	config := clientcredentials.Config{ClientID: a.ClientID, ClientSecret: a.ClientSecret, TokenURL: tokenURL, AuthStyle: oauth2.AuthStyleInHeader}
	return &tokenCache{config: config, lock: make(chan struct{}, 1)}, nil
}

// accessToken returns a valid token other than rejected.
func (c *Client) accessToken(ctx context.Context, rejected string) (string, error) {
	t := c.tokens
	select {
	case t.lock <- struct{}{}:
		defer func() { <-t.lock }()
	case <-ctx.Done():
		return "", c.silent(ctx.Err())
	}
	if t.token.Valid() && t.token.AccessToken != rejected {
		return t.token.AccessToken, nil
	}
	transport := &tokenTransport{client: c}
	client := *c.http
	client.Transport = transport
	var err error
	if t.token, err = t.config.Token(context.WithValue(ctx, oauth2.HTTPClient, &client)); err == nil {
		return t.token.AccessToken, nil
	}
	var refused *oauth2.RetrieveError // its text has the response body, which may echo the secret
	switch {
	case !transport.responded:
		return "", c.silent(err)
	case !errors.As(err, &refused):
		return "", &TokenError{Carrier: c.account.Carrier}
	case temporary(refused.Response.StatusCode):
		return "", c.later(refused.Response, time.Now())
	}
	return "", &TokenError{c.account.Carrier, refused.Response.StatusCode, fmt.Sprintf("%.40s", carrier.Complaint([]byte(refused.ErrorCode)))}
}

// tokenTransport sends one token request.
type tokenTransport struct {
	client    *Client
	responded bool
}

// RoundTrip implements http.RoundTripper. Bandwidth and Sinch document plain Basic credentials,
// while package oauth2 URL-encodes them first (RFC 6749 section 2.3.1).
func (t *tokenTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if a := &t.client.account; carrier.TokenURL(a.Kind) != "" {
		r = r.Clone(r.Context())
		r.SetBasicAuth(a.ClientID, a.ClientSecret)
	}
	w, err := t.client.http.Transport.RoundTrip(r)
	t.responded = err == nil
	return w, err
}

// authorize adds the credentials to a request and returns the OAuth token that it used, if any.
func (c *Client) authorize(r *http.Request, rejected string) (token string, err error) {
	switch a := &c.account; {
	case c.tokens != nil:
		token, err = c.accessToken(r.Context(), rejected)
		r.Header.Set("Authorization", "Bearer "+token)
	case a.Token != "":
		r.Header.Set("Authorization", "Bearer "+a.Token)
	case a.User != "":
		r.SetBasicAuth(a.User, a.Password)
	}
	return token, err
}
