package carriersim

import (
	"net/http"
	"strconv"
	"strings"
)

// Tokens returns how many OAuth tokens the carrier has issued.
func (c *Carrier) Tokens() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.tokens
}

// RevokeTokens invalidates every OAuth token issued so far.
func (c *Carrier) RevokeTokens() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.revoked = c.tokens
}

// issueToken implements the client credentials grant. Key is the client secret.
func (c *Carrier) issueToken(w http.ResponseWriter, r *http.Request) {
	if _, secret, _ := r.BasicAuth(); secret != c.Key || r.PostFormValue("grant_type") != "client_credentials" {
		w.WriteHeader(http.StatusUnauthorized)
		answer(w, map[string]any{"error": "invalid_client", "error_description": "unknown secret " + secret})
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.tokens++
	answer(w, map[string]any{"access_token": "issued-" + strconv.Itoa(c.tokens), "token_type": "bearer", "expires_in": 3600})
}

// authorized accepts an issued token, or Key as a token or password. Bandwidth has retired passwords.
func (c *Carrier) authorized(r *http.Request) bool {
	if _, password, basic := r.BasicAuth(); basic {
		return password == c.Key && c.Kind != "bandwidth"
	}
	token := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	serial, _ := strconv.Atoi(strings.TrimPrefix(token, "issued-"))
	c.mu.Lock()
	defer c.mu.Unlock()
	return token == c.Key || serial > c.revoked && serial <= c.tokens
}
