package lookup

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/testcall"
)

// Source configures one vendor of portability data.
type Source struct {
	Name string
	Type string // http, telnyx or sip_redirect

	// URL contains {number} or {digits} for the type http, and may contain a secret. For telnyx it
	// replaces the base URL of the API.
	URL    string
	Fields map[string]string // paths in the JSON response, by field
	Token  string            // instead of User and Password

	Address   string // host:port of a redirect server
	Transport string // udp, tcp or tls
	From      string // the caller ID of the INVITE

	User, Password string

	Rate        float64 // lookups per second, for all edges together
	DailyBudget int     // lookups per UTC day, for all edges together
	Timeout     time.Duration
}

var telnyxFields = map[string]string{
	"lrn": "data.portability.lrn", "spid": "data.portability.spid", "carrier": "data.portability.spid_carrier_name",
	"alt_spid": "data.portability.altspid", "alt_carrier": "data.portability.altspid_carrier_name",
	"ported": "data.portability.ported_status", "ported_at": "data.portability.ported_date",
}

// maxFailures is the number of consecutive failures after which a source is paused.
const maxFailures = 3

// source queries one Source.
type source struct {
	Source
	client *fetch.Client // nil for a redirect server

	mu          sync.Mutex
	failures    int
	lastErr     error
	pausedUntil time.Time // store time
}

func newSource(cfg *Source) (*source, error) {
	s := &source{Source: *cfg}
	switch s.Type {
	case "sip_redirect":
		return s, nil
	case "telnyx":
		base, _ := carrier.Place("telnyx")
		s.URL, s.Fields = strings.TrimRight(cmp.Or(s.URL, base), "/")+"/number_lookup/{number}", telnyxFields
	}
	u, err := url.Parse(s.URL)
	if err != nil {
		return nil, fmt.Errorf("lookup source %s: invalid URL", s.Name) // err contains the secret
	}
	s.client, err = fetch.New(fetch.Account{Reader: carrier.Reader{Carrier: s.Name, Kind: s.Type}, URL: u.Scheme + "://" + u.Host, User: s.User, Password: s.Password, Token: s.Token})
	return s, err
}

// unreachableError is a failure of the source, as opposed to a failure for one number.
type unreachableError struct {
	reason string
	pause  time.Duration // that the source asked for
}

func (e *unreachableError) Error() string { return e.reason }

// query asks the source once. Its errors never contain the URL or the response, which may repeat a
// secret.
func (s *source) query(ctx context.Context, n routing.PublicNumber) (a Answer, err error) {
	ctx, cancel := context.WithTimeout(ctx, s.Timeout)
	defer cancel()
	if s.client != nil {
		a, err = s.get(ctx, n)
	} else {
		a, err = s.invite(ctx, n)
	}
	if err != nil && ctx.Err() != nil {
		err = &unreachableError{reason: fmt.Sprintf("no response within %s", s.Timeout)}
	}
	return a, err
}

func (s *source) get(ctx context.Context, n routing.PublicNumber) (Answer, error) {
	target := strings.NewReplacer("{number}", url.QueryEscape(n.String()), "{digits}", n.String()[1:]).Replace(s.URL)
	status, body, err := s.client.Get(ctx, target)
	switch {
	case err != nil:
		return Answer{}, redact(err)
	case status == http.StatusUnauthorized || status == http.StatusForbidden || status == http.StatusPaymentRequired:
		return Answer{}, &unreachableError{reason: fmt.Sprintf("HTTP %d; check its credentials and the account's balance", status)}
	case status != http.StatusOK:
		return Answer{}, fmt.Errorf("HTTP %d", status)
	}
	return parseJSON(n, body, s.Fields)
}

// redact keeps only the parts of an HTTP client error that the server cannot have written.
func redact(err error) error {
	out := &unreachableError{reason: "invalid HTTP response"}
	if later, ok := errors.AsType[*fetch.LaterError](err); ok {
		var status int
		if _, err := fmt.Sscan(later.Err.Error(), &status); err == nil {
			out.reason, out.pause = fmt.Sprintf("HTTP %d", status), later.After
		}
	}
	if cause, ok := errors.AsType[*net.OpError](err); ok {
		out.reason = cause.Error()
	}
	if cause, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		out.reason = cause.Error()
	}
	return out
}

func (s *source) invite(ctx context.Context, n routing.PublicNumber) (Answer, error) {
	var report *testcall.Report
	done := make(chan error, 1)
	go func() { // after a timeout, Place stays for a few seconds to cancel the INVITE
		var err error
		report, err = testcall.Place(ctx, testcall.Call{Edge: s.Address, Transport: testcall.Transport(s.Transport), Domain: s.domain(),
			To: n.String(), From: s.From, Username: s.User, Password: s.Password, Sound: testcall.Sound{Silent: true}})
		done <- err
	}()
	select {
	case <-ctx.Done():
		return Answer{}, ctx.Err()
	case err := <-done:
		switch {
		case err != nil:
			return Answer{}, &unreachableError{reason: "cannot reach " + s.Address}
		case report.Code == 401 || report.Code == 403 || report.Code == 407:
			return Answer{}, &unreachableError{reason: fmt.Sprintf("SIP %d; check its credentials", report.Code)}
		case report.Code/100 == 5:
			return Answer{}, &unreachableError{reason: fmt.Sprintf("SIP %d", report.Code)}
		}
		return parseRedirect(n, report.Code, report.By.Contact)
	}
}

// domain returns the host name of a redirect server, or "" if it is configured by address.
func (s *source) domain() string {
	host, _, _ := net.SplitHostPort(s.Address)
	if net.ParseIP(host) != nil {
		return ""
	}
	return host
}

// paused returns the last error if the source must not be queried now.
func (s *source) paused(now time.Time) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now.Before(s.pausedUntil) {
		return fmt.Errorf("paused after a failure: %w", s.lastErr)
	}
	return nil
}

// record notes the result of a query, and pauses a source that keeps failing or asks for a pause.
func (s *source) record(err error, now time.Time, pause time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	down, ok := errors.AsType[*unreachableError](err)
	if !ok {
		s.failures = 0
		return
	}
	if s.failures, s.lastErr = s.failures+1, err; down.pause > 0 || s.failures >= maxFailures {
		s.pausedUntil = now.Add(cmp.Or(down.pause, pause))
	}
}
