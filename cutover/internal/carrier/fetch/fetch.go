// Package fetch answers: what does a carrier's API say of a port order now?
//
// What comes back is a stranger's: answers are bounded in size, number and time, no redirect
// is followed, and credentials go to the configured host alone.
//
// No carrier's client library is used. twilio-go (v1.31.0) would replace two GET requests to one
// of four carriers, but its porting calls take no context and its errors leave out Retry-After,
// and an edge needs both to stop promptly and to pace its polls.
package fetch

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/order"
)

// Account is how one carrier is asked.
type Account struct {
	carrier.Reader
	URL      string // of the API
	User     string // with Password, by HTTP basic authentication
	Password string
	Token    string // instead of these: a bearer token

	// OAuth client credentials take precedence over the others.
	ClientID, ClientSecret string
	TokenURL               string // default: the carrier's own, unless URL is another API's
}

// Client asks one carrier. It is safe for use by many goroutines.
type Client struct {
	account Account
	base    *url.URL
	http    *http.Client
	tokens  *tokenCache // nil without OAuth
}

const (
	answerWithin = 15 * time.Second
	maxAnswer    = 8 << 20
	maxAnswers   = 500              // pages of one order
	patience     = 10 * time.Second // a carrier that wants a longer pause is asked another time
	tries        = 4
	extraWithin  = 4 * time.Second // bounds a request that must not delay the one that matters
)

// New makes a Client; nothing is asked yet.
func New(a Account) (*Client, error) {
	base, err := parseURL(a.URL)
	if err != nil {
		return nil, err
	}
	base.Path = strings.TrimRight(base.Path, "/") + "/"
	a.TenDigits = slices.Contains([]string{"api", "v1", "v1.0"}, path.Base(base.Path))
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.MaxIdleConnsPerHost, transport.IdleConnTimeout = 2, 30*time.Second
	c := &Client{account: a, base: base, http: &http.Client{Transport: transport, Timeout: answerWithin,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}}
	if a.ClientID != "" {
		if c.tokens, err = newTokenCache(&a); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// parseURL parses a URL to which credentials may be sent.
func parseURL(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Scheme != "https" && u.Scheme != "http" {
		return nil, fmt.Errorf("%.80q is not a valid API URL; use the form https://host/path", text)
	}
	if u.Scheme == "http" && !local(u.Hostname()) {
		return nil, fmt.Errorf("%s would send credentials unencrypted; use https://", u)
	}
	return u, nil
}

func local(host string) bool {
	at, err := netip.ParseAddr(host)
	return strings.EqualFold(host, "localhost") || err == nil && at.IsLoopback()
}

// Close gives up connections that are kept.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// Port asks for an order. Errors: *LaterError, *RefusedError, *UnreadError, and what an order
// cannot have.
func (c *Client) Port(ctx context.Context, id string) (*carrier.Port, error) {
	return c.port(ctx, id, func([]byte) {})
}

// port implements Port, and passes each page of the order to observe.
func (c *Client) port(ctx context.Context, id string, observe func(body []byte)) (*carrier.Port, error) {
	path, err := c.account.Find(id)
	if err != nil {
		return nil, err
	}
	p := &carrier.Port{ID: id}
	err = c.pages(ctx, id, path, func(_ string, body []byte) (string, error) {
		observe(body)
		return c.account.Read(p, body)
	})
	if err != nil {
		return p, err
	}
	if more := p.Supplement(); more != nil {
		ctx, cancel := context.WithTimeout(ctx, extraWithin)
		defer cancel()
		var later *LaterError
		if err := c.send(ctx, []carrier.Request{*more}); errors.As(err, &later) {
			return p, err
		}
	}
	return p, nil
}

// ListsOrders reports whether the carrier lists port orders.
func (c *Client) ListsOrders() bool { return c.account.ListsOrders() }

// Orders lists the port orders of the account. ListsOrders must be true. Errors as those of Port.
func (c *Client) Orders(ctx context.Context) (all []carrier.Listed, err error) {
	seen := map[string]bool{}
	list := func(filter string) error {
		return c.pages(ctx, orderList, c.account.FindOrders()+filter, func(_ string, body []byte) (string, error) {
			page, more, err := c.account.ReadOrders(body)
			before := len(all)
			for _, o := range page {
				if !seen[o.ID] { // a new order shifts the pages
					seen[o.ID], all = true, append(all, o)
				}
			}
			if len(all) == before || more == "" {
				return "", err
			}
			return more + filter, err
		})
	}
	if err = list(""); err != nil || c.account.DraftFilter() == "" {
		return all, err
	}
	var refused *RefusedError
	if err = list(c.account.DraftFilter()); errors.As(err, &refused) {
		return all, nil // a draft appears in the first list once it is submitted
	}
	return all, err
}

// Comments asks what was written at an order; a carrier whose API has none answers nothing.
// Errors as those of Port.
func (c *Client) Comments(ctx context.Context, id string) (all []order.Comment, err error) {
	path := c.account.FindComments(id)
	if path == "" {
		return nil, nil
	}
	err = c.pages(ctx, id, path, func(_ string, body []byte) (more string, err error) {
		all, err = c.account.ReadComments(body)
		return "", err
	})
	return all, err
}

// Group asks which orders the carrier made of one submission; one whose API does not say answers
// nothing. Errors as those of Port.
func (c *Client) Group(ctx context.Context, parent string) (ids []string, err error) {
	path := c.account.FindGroup(parent)
	if path == "" {
		return nil, nil
	}
	err = c.pages(ctx, parent, path, func(_ string, body []byte) (more string, err error) {
		ids, err = c.account.ReadGroup(body, parent)
		return "", err
	})
	return ids, err
}

// ListsPortOuts says whether the carrier lists requests for numbers that leave.
func (c *Client) ListsPortOuts() bool { return c.account.ListsPortOuts() }

// NamesPortOut says whether a webhook of the carrier is about such a request.
func (c *Client) NamesPortOut(body []byte) bool { return c.account.NamesPortOut(body) }

// AttemptedPIN returns the port-out request and the PIN that a webhook reports, if any.
func (c *Client) AttemptedPIN(body []byte) (id, pin string) { return c.account.AttemptedPIN(body) }

// PortOutQuestion reads a webhook that asks whether numbers may leave, nil when it is another one.
func (c *Client) PortOutQuestion(body []byte, key string) *carrier.Question {
	return c.account.PortOutQuestion(body, key)
}

// PortOutDone reads a webhook that tells of numbers which have left, nil when it is another one.
func (c *Client) PortOutDone(body []byte) *carrier.PortOut { return c.account.PortOutDone(body) }

// PortOuts asks which requests for numbers that leave came since an instant. Errors as those
// of Port.
func (c *Client) PortOuts(ctx context.Context, since time.Time) ([]carrier.PortOut, error) {
	path, err := c.account.FindPortOuts(since)
	if err != nil {
		return nil, err
	}
	var all []carrier.PortOut
	err = c.pages(ctx, "", path, func(at string, body []byte) (more string, err error) {
		all, more, err = c.account.ReadPortOuts(all, at, body)
		return more, err
	})
	return all, err
}

// pages reads an answer of the API, and those that continue it.
func (c *Client) pages(ctx context.Context, id, path string, read func(at string, body []byte) (more string, err error)) error {
	for range maxAnswers {
		at, err := c.base.Parse(path)
		if err != nil || at.Scheme != c.base.Scheme || at.Host != c.base.Host {
			return fmt.Errorf("%s returned a next-page link to a different host: %.80q", c.account.Carrier, path)
		}
		body, err := c.patient(ctx, id, at.String())
		if err != nil {
			return err
		}
		if path, err = read(path, body); err != nil || path == "" {
			return c.unread(body, err)
		}
	}
	return fmt.Errorf("%s returned too many pages for %s (limit: %d)", c.account.Carrier, id, maxAnswers)
}

// patient asks again when the carrier wants a short pause.
func (c *Client) patient(ctx context.Context, id, at string) ([]byte, error) {
	for try := 1; ; try++ {
		body, err := c.ask(ctx, id, at)
		var later *LaterError
		if !errors.As(err, &later) || later.After <= 0 || later.After > patience || try == tries {
			return body, err
		}
		select {
		case <-ctx.Done():
			return nil, err
		case <-time.After(later.After):
		}
	}
}

// do sends one request and returns the status and body of the response. A rejected OAuth token is
// replaced once. 429 and 5xx are returned as *LaterError.
func (c *Client) do(ctx context.Context, one *carrier.Request, at string) (status int, body []byte, err error) {
	for rejected := ""; ; {
		r, err := http.NewRequestWithContext(ctx, one.Method, at, bytes.NewReader(one.Body))
		if err != nil {
			return 0, nil, err
		}
		r.Header.Set("Accept", c.account.MediaType())
		r.Header.Set("User-Agent", "sipedge")
		if len(one.Body) > 0 {
			r.Header.Set("Content-Type", cmp.Or(one.Type, "application/json"))
		}
		token, err := c.authorize(r, rejected)
		if err != nil {
			return 0, nil, err
		}
		w, err := c.http.Do(r)
		if err != nil {
			return 0, nil, c.silent(err)
		}
		body, err := io.ReadAll(io.LimitReader(w.Body, maxAnswer+1))
		_ = w.Body.Close()
		switch succeeded := w.StatusCode/100 == 2; {
		case w.StatusCode == http.StatusUnauthorized && token != "" && rejected == "":
			rejected = token
			continue
		case temporary(w.StatusCode):
			return 0, nil, c.later(w, time.Now())
		case succeeded && err != nil && (one.Method == http.MethodGet || one.Then != nil): // a change has been made, whatever the body says
			return 0, nil, c.silent(err)
		case succeeded && len(body) > maxAnswer:
			return 0, nil, fmt.Errorf("%s returned more than %d MiB", c.account.Carrier, maxAnswer>>20)
		}
		return w.StatusCode, body, nil
	}
}

func (c *Client) ask(ctx context.Context, id, at string) ([]byte, error) {
	status, body, err := c.do(ctx, &carrier.Request{Method: http.MethodGet}, at)
	if err == nil && status != http.StatusOK && status != http.StatusNoContent { // Bandwidth has no notes at an order
		return nil, &RefusedError{c.account.Carrier, id, status, c.complaint(status, body)}
	}
	return body, err
}

// complaint returns the carrier's explanation of an error status.
func (c *Client) complaint(status int, body []byte) string {
	why := carrier.Complaint(body)
	if a := &c.account; status == http.StatusUnauthorized && a.Kind == "bandwidth" && c.tokens == nil && a.Token == "" {
		return strings.TrimPrefix(why+"; Bandwidth retired API passwords on 2026-12-02: use client_id and client_secret", "; ")
	}
	return why
}

func temporary(status int) bool { return status == http.StatusTooManyRequests || status >= 500 }

// later converts a temporary error response. Telnyx gives its pause in X-Ratelimit-Reset.
func (c *Client) later(w *http.Response, now time.Time) error {
	after := w.Header.Get("Retry-After")
	if after == "" && w.StatusCode == http.StatusTooManyRequests && c.account.Kind == "telnyx" {
		after = w.Header.Get("X-Ratelimit-Reset")
	}
	return &LaterError{c.account.Carrier, pause(after, now), errors.New(w.Status)}
}

// pause reads Retry-After: seconds or a date (RFC 9110 section 10.2.3).
func pause(header string, now time.Time) time.Duration {
	if seconds, err := strconv.Atoi(header); err == nil && seconds >= 0 {
		return time.Duration(min(seconds, 24*60*60)) * time.Second
	}
	if at, err := http.ParseTime(header); err == nil && at.After(now) {
		return min(at.Sub(now), 24*time.Hour)
	}
	return 0
}
