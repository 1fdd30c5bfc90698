package fetch

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/integration/carriersim"
)

func oauthAccount(t *testing.T, sim *carriersim.Carrier, secret string) Account {
	t.Helper()
	server := httptest.NewServer(sim)
	t.Cleanup(server.Close)
	return Account{Reader: carrier.Reader{Carrier: sim.Kind, Kind: sim.Kind, Account: "20", Zone: time.UTC, Zones: time.LoadLocation},
		URL: server.URL + "/v2", TokenURL: server.URL + "/oauth2/token", ClientID: "CLI-1", ClientSecret: secret}
}

func mustNew(t *testing.T, a Account) *Client {
	t.Helper()
	c, err := New(a)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

func TestOAuthTokensAreSharedAndRenewed(t *testing.T) {
	for _, kind := range []string{"bandwidth", "sinch"} {
		sim := carriersim.New(kind, "s3/cr+et")
		c := mustNew(t, oauthAccount(t, sim, sim.Key))
		for want := 1; want <= 2; want++ {
			var requests sync.WaitGroup
			for range 4 {
				requests.Go(func() {
					if _, err := c.Orders(t.Context()); err != nil {
						t.Errorf("%s: %v", kind, err)
					}
				})
			}
			if requests.Wait(); sim.Tokens() != want {
				t.Errorf("%s: %d tokens issued, want %d", kind, sim.Tokens(), want)
			}
			sim.RevokeTokens()
		}
	}
}

func TestOAuthFailures(t *testing.T) {
	sim := carriersim.New("bandwidth", "secret")
	_, err := mustNew(t, oauthAccount(t, sim, "hunter2")).Orders(t.Context())
	if err == nil || !strings.Contains(err.Error(), "invalid_client); check client_id") || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("wrong secret: %v", err)
	}

	a := oauthAccount(t, sim, "secret")
	sim.Fail(carriersim.Busy{Status: http.StatusServiceUnavailable, RetryAfter: "3600"})
	var later *LaterError
	if _, err := mustNew(t, a).Orders(t.Context()); !errors.As(err, &later) || later.After != time.Hour {
		t.Errorf("token endpoint down: %v", err)
	}

	a.TokenURL = ""
	if _, err := New(a); err == nil {
		t.Error("an account with its own url got the default token_url")
	}

	a.ClientID, a.User, a.Password = "", "api", "secret"
	if _, err := mustNew(t, a).Orders(t.Context()); err == nil || !strings.Contains(err.Error(), "retired API passwords") {
		t.Errorf("password: %v", err)
	}
}
