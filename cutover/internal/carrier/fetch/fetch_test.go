package fetch

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/carriersim"
)

func client(t *testing.T, kind string, api http.Handler) *Client {
	t.Helper()
	server := httptest.NewServer(api)
	t.Cleanup(server.Close)
	a := Account{Reader: carrier.Reader{Carrier: kind, Kind: kind, Account: "20", Zone: time.UTC, Zones: time.LoadLocation}, URL: server.URL + "/v2", User: "api", Password: "secret"}
	if kind == "bandwidth" {
		a.Token = "secret"
	}
	c, err := New(a)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

// Each carrier is asked where its documentation says, page by page, and again after a short
// pause that it wants.
func TestCarriersAreAsked(t *testing.T) {
	for _, kind := range []string{"telnyx", "bandwidth", "sinch", "twilio"} {
		sim := carriersim.New(kind, "secret")
		status := map[string]string{"telnyx": "submitted", "bandwidth": "SUBMITTED", "sinch": "PENDING", "twilio": "In Progress"}[kind]
		o := carriersim.Order{ID: "77", Status: status}
		for i := range 501 {
			o.Numbers = append(o.Numbers, carriersim.Number{Number: fmt.Sprintf("+1202555%04d", i), Status: status})
		}
		sim.Set(o)
		c := client(t, kind, sim)
		sim.Fail(carriersim.Busy{Status: http.StatusTooManyRequests, RetryAfter: "1"})
		p, err := c.Port(t.Context(), "77")
		if err != nil || len(p.List()) != 501 || p.State != carrier.Submitted {
			t.Errorf("%s: %+v %v", kind, p, err)
		}
		var refused *RefusedError
		if _, err := c.Port(t.Context(), "78"); !errors.As(err, &refused) || refused.Status != http.StatusNotFound {
			t.Errorf("%s: an order that is not there: %v", kind, err)
		}
		sim.Fail(carriersim.Busy{Status: http.StatusServiceUnavailable, RetryAfter: "3600"})
		var later *LaterError
		if _, err := c.Port(t.Context(), "77"); !errors.As(err, &later) || later.After != time.Hour {
			t.Errorf("%s: in maintenance: %v", kind, err)
		}
	}
}

// What the port desk has written comes with its name, its time and who wrote it.
func TestCommentsOfPortDesks(t *testing.T) {
	for kind, by := range map[string]string{"telnyx": "telnyx", "bandwidth": "bandwidth smckinnon", "sinch": "sinch porting", "twilio": ""} {
		sim := carriersim.New(kind, "secret")
		o := carriersim.Order{ID: "77", Status: map[string]string{"telnyx": "submitted", "bandwidth": "SUBMITTED", "sinch": "PENDING", "twilio": "In Progress"}[kind],
			Numbers: []carriersim.Number{{Number: "+12025550100"}}}
		c := client(t, kind, sim)
		read := func() []order.Comment {
			t.Helper()
			sim.Set(o)
			p, err := c.Port(t.Context(), "77")
			if err != nil {
				t.Fatal(err)
			}
			more, err := c.Comments(t.Context(), "77")
			if err != nil {
				t.Fatal(err)
			}
			return append(p.Comments, more...)
		}
		if all := read(); len(all) != 0 {
			t.Errorf("%s: %+v", kind, all)
		}
		o.Comments = []string{"the PIN is checked & right", "the date is set"}
		all := read()
		if by == "" && len(all) == 0 {
			continue // it has none
		}
		if len(all) != 2 || all[0].Text != o.Comments[0] || all[0].By != by || all[0].ID == all[1].ID || !all[0].At.Equal(time.Date(2026, 2, 2, 10, 0, 0, 0, time.UTC)) {
			t.Errorf("%s: %+v", kind, all)
		}
	}
}

// A carrier's answer leads nowhere else, and has an end.
func TestAnswersThatLeadAstray(t *testing.T) {
	elsewhere := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a request went to another server") }))
	defer elsewhere.Close()
	for name, c := range map[string]struct {
		answer http.HandlerFunc
		says   string
	}{
		"redirect": {func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, "/elsewhere", http.StatusFound) }, "returned 302"},
		"another host": {func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"data":{"id":"77","status":{"value":"draft"},"porting_phone_numbers_count":1},"meta":{"phone_numbers_url":"%s/numbers"}}`, elsewhere.URL)
		}, "to a different host"},
		"no end": {func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.URL.Path, "porting_phone_numbers") {
				fmt.Fprint(w, `{"data":[],"meta":{"total_pages":9,"page_number":1}}`)
				return
			}
			fmt.Fprint(w, `{"data":{"id":"77","status":{"value":"draft"},"porting_phone_numbers_count":1}}`)
		}, "returned too many pages"},
		"too long":  {func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, strings.Repeat(" ", maxAnswer+1)) }, "more than 8 MiB"},
		"not json":  {func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<html>") }, "returned a web page; check that the URL"},
		"forbidden": {func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }, "check the credentials in carriers.accounts"},
	} {
		if _, err := client(t, "telnyx", c.answer).Port(t.Context(), "77"); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, url := range []string{"http://porting.example.net", "ftp://127.0.0.1", "https://user:password@porting.example.net", "127.0.0.1"} {
		if _, err := New(Account{URL: url}); err == nil {
			t.Errorf("%s is taken", url)
		}
	}
}
