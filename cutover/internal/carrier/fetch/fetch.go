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
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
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
}

// Client asks one carrier. It is safe for use by many goroutines.
type Client struct {
	account Account
	base    *url.URL
	http    *http.Client
}

const (
	answerWithin = 15 * time.Second
	maxAnswer    = 8 << 20
	maxAnswers   = 500              // pages of one order
	patience     = 10 * time.Second // a carrier that wants a longer pause is asked another time
	tries        = 4
)

// New makes a Client; nothing is asked yet.
func New(a Account) (*Client, error) {
	base, err := url.Parse(a.URL)
	if err != nil || base.Host == "" || base.User != nil || base.RawQuery != "" || base.Scheme != "https" && base.Scheme != "http" {
		return nil, fmt.Errorf("%.80q is no address of an API; write https://host/path", a.URL)
	}
	if base.Scheme == "http" && !local(base.Hostname()) {
		return nil, fmt.Errorf("%s: credentials would travel in the clear; write https://", base)
	}
	base.Path = strings.TrimRight(base.Path, "/") + "/"
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.MaxIdleConnsPerHost, transport.IdleConnTimeout = 2, 30*time.Second
	return &Client{a, base, &http.Client{Transport: transport, Timeout: answerWithin,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}}, nil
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
	path, err := c.account.Find(id)
	if err != nil {
		return nil, err
	}
	p := &carrier.Port{ID: id}
	return p, c.pages(ctx, id, path, func(_ string, body []byte) (string, error) { return c.account.Read(p, body) })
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
			return fmt.Errorf("%s continues its answer at another host: %.80q", c.account.Carrier, path)
		}
		body, err := c.patient(ctx, id, at.String())
		if err != nil {
			return err
		}
		if path, err = read(path, body); err != nil || path == "" {
			return c.unread(body, err)
		}
	}
	return fmt.Errorf("%s does not come to an end of its answer %s after %d pages", c.account.Carrier, id, maxAnswers)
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

// identify says who asks.
func (c *Client) identify(r *http.Request) {
	r.Header.Set("Accept", "application/json, application/xml;q=0.9")
	r.Header.Set("User-Agent", "sipedge")
	if c.account.Token != "" {
		r.Header.Set("Authorization", "Bearer "+c.account.Token)
	} else if c.account.User != "" {
		r.SetBasicAuth(c.account.User, c.account.Password)
	}
}

func (c *Client) ask(ctx context.Context, id, at string) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, at, nil)
	if err != nil {
		return nil, err
	}
	c.identify(r)
	w, err := c.http.Do(r)
	if err != nil {
		return nil, c.silent(err)
	}
	defer w.Body.Close()
	body, err := io.ReadAll(io.LimitReader(w.Body, maxAnswer+1))
	switch {
	case w.StatusCode == http.StatusTooManyRequests || w.StatusCode >= 500:
		return nil, &LaterError{c.account.Carrier, pause(w.Header.Get("Retry-After"), time.Now()), errors.New(w.Status)}
	case w.StatusCode != http.StatusOK && w.StatusCode != http.StatusNoContent: // Bandwidth has no notes at an order
		return nil, &RefusedError{c.account.Carrier, id, w.StatusCode, carrier.Complaint(body)}
	case err != nil:
		return nil, c.silent(err)
	case len(body) > maxAnswer:
		return nil, fmt.Errorf("%s answers with more than %d MiB", c.account.Carrier, maxAnswer>>20)
	}
	return body, nil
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
