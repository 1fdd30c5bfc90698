package statuspage

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

var (
	now = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	foc = &order.FOC{Due: order.Wall{Local: "2026-03-03T10:00:00", Zone: "America/Chicago", UTC: time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)}}
)

// private marks text that must never reach the page.
const private = "4471"

type finderFunc func(token string) (*Port, error)

func (f finderFunc) FindPort(_ context.Context, token string) (*Port, error) { return f(token) }

func port(s order.Standing) *Port {
	return &Port{Now: now, Company: "Speak<Ops>", SigningURL: "https://sign.example.com/7", Order: &order.Order{ID: "o-1", Kind: order.PortIn, Scope: order.Full, Standing: s,
		Numbers: order.Numbers{13125550101, 13125550102}, LosingProvider: "lumen", GainingProvider: "speakops", CustomerAssignment: private, Note: private, BillingNumber: 13125554471}}
}

func serve(p *Port, err error) http.Handler {
	return New(finderFunc(func(string) (*Port, error) { return p, err }), func() time.Time { return now })
}

func get(h http.Handler, path, from string) *httptest.ResponseRecorder {
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil)
	r.RemoteAddr = from + ":1234"
	h.ServeHTTP(w, r)
	return w
}

func TestPageOfEachState(t *testing.T) {
	const keep, date, sign = "Don't cancel your Lumen service yet", "Tuesday, March 3, 2026", "https://sign.example.com/7"
	loa := &order.LOA{Version: "1", Signer: private}
	exception := func(kind order.ExceptionKind, reason string) []order.Exception {
		return []order.Exception{{Kind: kind, Reason: reason + " " + private}}
	}
	overdue := port(order.Standing{PortingState: routing.FOCConfirmed, FOC: foc})
	overdue.Now = foc.Due.UTC.Add(25 * time.Hour)
	partial := port(order.Standing{PortingState: routing.Settled})
	partial.Order.Scope = order.Partial
	large := port(order.Standing{PortingState: routing.Submitted})
	large.Order.Numbers = make(order.Numbers, maxNumbers+7)
	for name, c := range map[string]struct {
		port *Port
		want []string
	}{
		"unsigned":  {port(order.Standing{PortingState: routing.Draft}), []string{"We need your signature", sign, keep, "(312) 555-0102"}},
		"signed":    {port(order.Standing{PortingState: routing.Validating, LOA: loa}), []string{"We're preparing your request", keep}},
		"submitted": {large, []string{"We've sent your request to Lumen", keep, "and 7 more"}},
		"rejected": {port(order.Standing{PortingState: routing.Rejected, LOA: loa, Exceptions: exception(order.Rejection, "ACCOUNT_NUMBER_MISMATCH, wrong PIN")}),
			[]string{"We need a correction", "<li>Account number</li><li>Transfer PIN</li></ul>", keep}},
		"not validated": {port(order.Standing{PortingState: routing.Validating, LOA: loa, Validation: order.Validation{State: order.Failed, Detail: "ZIP " + private}}),
			[]string{"We need a correction", "Service address", keep}},
		"scheduled":   {port(order.Standing{PortingState: routing.Armed, FOC: foc}), []string{"Your numbers move on Tuesday, March 3<", date, "10:00 AM <span>Central Time", `href="./x/transfer.ics"`, keep}},
		"jeopardy":    {port(order.Standing{PortingState: routing.Jeopardy, FOC: foc, Exceptions: exception(order.JeopardyOf, "late")}), []string{"Your transfer is delayed", keep}},
		"overdue":     {overdue, []string{"Your transfer is delayed", keep}},
		"flipped":     {port(order.Standing{PortingState: routing.Ported, FOC: foc, Live: &order.Live{Phase: order.Flipped}}), []string{"We're finishing your transfer", keep}},
		"rolled back": {port(order.Standing{PortingState: routing.Activating, FOC: foc, Live: &order.Live{Phase: order.RolledBack}}), []string{"Your transfer is delayed", keep}},
		"settled":     {port(order.Standing{PortingState: routing.Settled, FOC: foc}), []string{"Your transfer is complete", "You can now cancel"}},
		"partial":     {partial, []string{"Keep your Lumen account open"}},
		"canceling":   {port(order.Standing{PortingState: routing.Armed, FOC: foc, Cancel: &order.Request{Reason: private}}), []string{"We're canceling your transfer", "Keep your Lumen service"}},
		"canceled":    {port(order.Standing{PortingState: routing.Cancelled, FOC: foc}), []string{"Your transfer was canceled", "Keep your Lumen service"}},
		"snapback":    {port(order.Standing{PortingState: routing.SnapbackPending}), []string{"We're reversing your transfer", "Keep your Lumen service"}},
	} {
		w := get(serve(c.port, nil), "/port/x", "192.0.2.1")
		_, raw, _ := strings.Cut(w.Body.String(), "</style>")
		text, wanted := html.UnescapeString(raw), strings.Join(c.want, "\n")
		for _, want := range c.want {
			if !strings.Contains(text, want) {
				t.Errorf("%s: %q is missing from %s", name, want, raw)
			}
		}
		for _, unwanted := range []string{private, keep, date, sign, "You can now cancel", "Speak<Ops>"} {
			if strings.Contains(raw, unwanted) && !strings.Contains(wanted, unwanted) {
				t.Errorf("%s: %q is in %s", name, unwanted, raw)
			}
		}
	}
}

func TestEveryResponseIsPrivate(t *testing.T) {
	for _, c := range []struct {
		path   string
		err    error
		status int
	}{{"/port/x", nil, 200}, {"/port/x", ErrNotFound, 404}, {"/port/x", errors.New(private), 503}, {"/v1/orders", nil, 404}, {"/port/" + strings.Repeat("x", maxToken+1), nil, 404}} {
		w := get(serve(port(order.Standing{}), c.err), c.path, "192.0.2.1")
		_, css, _ := strings.Cut(w.Body.String(), "<style>")
		css, body, _ := strings.Cut(css, "</style>")
		sum, h := sha256.Sum256([]byte(css)), w.Header()
		if w.Code != c.status || strings.Contains(body, private) || h.Get("Referrer-Policy") != "no-referrer" || h.Get("Cache-Control") != "no-store" || !strings.Contains(h.Get("X-Robots-Tag"), "noindex") ||
			!strings.HasPrefix(h.Get("Content-Security-Policy"), "default-src 'none'; style-src 'sha256-"+base64.StdEncoding.EncodeToString(sum[:])+"';") {
			t.Errorf("%.20s, %v: %d %v", c.path, c.err, w.Code, h)
		}
	}
}

func TestRequestsAreLimited(t *testing.T) {
	lookups := 0
	h := New(finderFunc(func(string) (*Port, error) { lookups++; return nil, ErrNotFound }), func() time.Time { return now })
	for range totalBurst {
		get(h, "/port/x", "192.0.2.1")
	}
	if w := get(h, "/port/x", "192.0.2.1"); lookups != sourceBurst || w.Code != http.StatusTooManyRequests {
		t.Errorf("one source made %d lookups, and then got %d", lookups, w.Code)
	}
	for i := range 250 {
		get(h, "/port/x", fmt.Sprint("198.51.100.", i))
	}
	if lookups != totalBurst {
		t.Errorf("all sources made %d lookups", lookups)
	}
}

func TestCalendar(t *testing.T) {
	p := port(order.Standing{PortingState: routing.FOCConfirmed, FOC: foc})
	p.Company = "Voice, Inc. " + strings.Repeat("é", 80)
	text := get(serve(p, nil), "/port/x/transfer.ics", "192.0.2.1").Body.String()
	for line := range strings.SplitSeq(text, "\r\n") {
		if len(line) > 75 || strings.ToValidUTF8(line, "") != line {
			t.Errorf("badly folded: %q", line)
		}
	}
	for _, want := range []string{"\r\nDTSTART:20260303T160000Z\r\nDTEND:20260303T170000Z\r\n", `transfer to Voice\, Inc. ` + strings.Repeat("é", 80) + "\r\n"} {
		if !strings.Contains(strings.ReplaceAll(text, "\r\n ", ""), want) {
			t.Errorf("%q is missing from %s", want, text)
		}
	}
}
