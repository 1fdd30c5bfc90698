package console

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// OIDC is the OpenID provider by which people log in, and this console as it knows it.
type OIDC struct{ Issuer, ClientID, ClientSecret string }

// provider takes people to their OpenID provider and back.
type provider struct {
	OIDC
	http *http.Client

	mu    sync.Mutex
	found *oidc.Provider     // asked for when it is first needed: an edge starts without it
	tries map[secret]attempt // by state
}

// attempt is a log-in that has left for the provider.
type attempt struct {
	nonce, verifier, next string
	ends                  time.Time
}

// Bounds of attempts.
const (
	attemptFor     = 10 * time.Minute
	maxAttempts    = 1000
	providerWithin = 10 * time.Second
)

func newProvider(o *OIDC) *provider {
	if o == nil {
		return nil
	}
	return &provider{OIDC: *o, http: &http.Client{Timeout: providerWithin}, tries: map[secret]attempt{}}
}

// name is what the button says.
func (p *provider) name() string {
	if p == nil {
		return ""
	}
	u, err := url.Parse(p.Issuer)
	if err != nil {
		return p.Issuer
	}
	return u.Host
}

func (p *provider) discover() (*oidc.Provider, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.found != nil {
		return p.found, nil
	}
	found, err := oidc.NewProvider(oidc.ClientContext(context.Background(), p.http), p.Issuer) // it fetches keys later on, too
	if err != nil {
		return nil, admin.NewProblem(http.StatusBadGateway, "provider_away", "the OpenID provider is not responding (%s); log in with a token, or check admin.oidc.issuer", err)
	}
	p.found = found
	return found, nil
}

func (p *provider) client(found *oidc.Provider, r *http.Request) *oauth2.Config {
	back := url.URL{Scheme: schemeOf(r), Host: r.Host, Path: Prefix + "oidc/back"} // the provider accepts only a registered URI
	scopes := []string{oidc.ScopeOpenID}
	if p.Issuer == "https://accounts.google.com" { // its guide requires email or profile
		scopes = append(scopes, "email")
	}
	return &oauth2.Config{ClientID: p.ClientID, ClientSecret: p.ClientSecret, Endpoint: found.Endpoint(), RedirectURL: back.String(), Scopes: scopes}
}

// leave remembers a log-in until it comes back.
func (p *provider) leave(state string, a attempt, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for k, old := range p.tries {
		if !now.Before(old.ends) || len(p.tries) >= maxAttempts {
			delete(p.tries, k)
		}
	}
	p.tries[sha256.Sum256([]byte(state))] = a
}

func (p *provider) back(state string, now time.Time) (attempt, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	k := secret(sha256.Sum256([]byte(state)))
	a, ok := p.tries[k]
	delete(p.tries, k)
	return a, ok && now.Before(a.ends)
}

// stateCookie ties a log-in to the browser that began it. The way back begins at another
// site, so unlike the session it is sent along from there.
func stateCookie(r *http.Request, value string, age time.Duration) *http.Cookie {
	return &http.Cookie{Name: cookieName(r) + "state", Value: value, Path: Prefix + "oidc/", MaxAge: int(age / time.Second), HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: schemeOf(r) == "https"}
}

// toProvider begins a log-in.
func (c *Console) toProvider(w http.ResponseWriter, r *http.Request) {
	found, err := c.provider.discover()
	if err != nil {
		c.refuseLogin(w, http.StatusBadGateway, err)
		return
	}
	state, now := rand.Text(), time.Now()
	a := attempt{nonce: rand.Text(), verifier: oauth2.GenerateVerifier(), next: r.URL.Query().Get("next"), ends: now.Add(attemptFor)}
	c.provider.leave(state, a, now)
	http.SetCookie(w, stateCookie(r, state, attemptFor))
	http.Redirect(w, r, c.provider.client(found, r).AuthCodeURL(state, oidc.Nonce(a.nonce), oauth2.S256ChallengeOption(a.verifier)), http.StatusSeeOther)
}

// fromProvider ends it.
func (c *Console) fromProvider(w http.ResponseWriter, r *http.Request) {
	pass, next, err := c.whoCame(r)
	if err != nil {
		c.Log.Warn("console login rejected", "source", r.RemoteAddr, "error", err)
		c.refuseLogin(w, http.StatusForbidden, err)
		return
	}
	http.SetCookie(w, stateCookie(r, "", -time.Second))
	c.setCookie(w, r, c.people.begin(pass, time.Now()), sessionFor)
	c.Log.Info("console login", "actor", pass.Name, "source", r.RemoteAddr, "issuer", c.provider.Issuer)
	// A redirect would still count as coming from the provider, and the browser would keep
	// the session's cookie to itself. So a page of our own leads on.
	if err := c.write(w, http.StatusOK, "forward.html", within(next)); err != nil {
		c.Log.Error("console login page failed", "error", err)
	}
}

func (c *Console) refuseLogin(w http.ResponseWriter, code int, err error) {
	c.loginForm(w, code, loginPage{Wrong: brief.Upper(err.Error())})
}

// whoCame finds out whom the provider has sent back.
func (c *Console) whoCame(r *http.Request) (pass admin.Pass, next string, err error) {
	p, query := c.provider, r.URL.Query()
	state := query.Get("state")
	cookie, err := r.Cookie(stateCookie(r, "", 0).Name)
	if err != nil || state == "" || cookie.Value != state {
		return pass, "", errors.New("this login was started in another browser; try again")
	}
	a, ok := p.back(state, time.Now())
	if !ok {
		return pass, "", errors.New("this login has expired; try again")
	}
	if word := query.Get("error"); word != "" {
		return pass, "", fmt.Errorf("the OpenID provider rejected the login: %.200s", cmp.Or(query.Get("error_description"), word))
	}
	found, err := p.discover()
	if err != nil {
		return pass, "", err
	}
	ctx, done := context.WithTimeout(oidc.ClientContext(r.Context(), p.http), providerWithin)
	defer done()
	tokens, err := p.client(found, r).Exchange(ctx, query.Get("code"), oauth2.VerifierOption(a.verifier))
	if err != nil {
		return pass, "", fmt.Errorf("the OpenID provider did not confirm the login: %w", err)
	}
	raw, _ := tokens.Extra("id_token").(string)
	id, err := found.Verifier(&oidc.Config{ClientID: p.ClientID}).Verify(ctx, raw)
	if err != nil {
		return pass, "", fmt.Errorf("cannot verify the ID token: %w", err)
	}
	if id.Nonce != a.nonce {
		return pass, "", errors.New("the ID token belongs to another login; try again")
	}
	if pass, ok = c.API.Subject(id.Subject); !ok {
		return pass, "", fmt.Errorf("user %q at %s does not have access; ask an administrator to add oidc: %q to your entry under admin.tokens", id.Subject, p.name(), id.Subject)
	}
	return pass, a.next, nil
}
