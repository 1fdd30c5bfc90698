package fetch

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/integration/carriersim"
)

func TestOrdersAreListedAcrossPages(t *testing.T) {
	for kind, statuses := range map[string][]string{
		"telnyx": {"submitted", "ported"}, "bandwidth": {"FOC", "CANCELLED"}, "sinch": {"BRAND_NEW", "COMPLETED"}, "twilio": {"In review", "Expired"},
	} {
		sim := carriersim.New(kind, "secret")
		for i := range 602 {
			sim.Set(carriersim.Order{ID: strconv.Itoa(1000 + i), Status: statuses[i%2]})
		}
		all, err := client(t, kind, sim).Orders(t.Context())
		open := 0
		for _, o := range all {
			if o.Open() {
				open++
			}
		}
		if err != nil || len(all) != 602 || open != 301 {
			t.Errorf("%s: %d orders, %d open: %v", kind, len(all), open, err)
		}
	}
}

func TestSinchPortTimeComesFromProjectDefaults(t *testing.T) {
	sim := carriersim.New("sinch", "secret")
	sim.Set(carriersim.Order{ID: "77", Status: "CONFIRMED", Due: time.Date(2026, 3, 3, 12, 0, 0, 0, time.UTC), DefaultTime: true, Numbers: []carriersim.Number{{Number: "+12025550100"}}})
	for status, want := range map[int]string{http.StatusOK: "2026-03-03T14:00:00 America/Los_Angeles ", http.StatusForbidden: "2026-03-03T00:00:00 UTC 2026-03-03T23:59:59", http.StatusBadGateway: "temporarily unavailable"} {
		p, err := client(t, "sinch", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, "/configuration") {
				w.WriteHeader(status)
			}
			sim.ServeHTTP(w, r)
		})).Port(t.Context(), "77")
		if got := fmt.Sprintln(p.Due.Local, p.Due.Zone, p.Until.Local, err); !strings.Contains(got, want) {
			t.Errorf("%d: %s, want %s", status, got, want)
		}
	}
}

func TestBandwidthShowsActiveNumbersBeforeComplete(t *testing.T) {
	sim := carriersim.New("bandwidth", "secret")
	sim.Set(carriersim.Order{ID: "77", Status: "FOC", OnDemand: true, Numbers: []carriersim.Number{{Number: "+12025550100", Status: "activated"}, {Number: "+12025550101"}}})
	if p, err := client(t, "bandwidth", sim).Port(t.Context(), "77"); err != nil || len(p.Activated()) != 1 {
		t.Errorf("%+v %v", p, err)
	}
}

func TestBandwidthNumberFormatFollowsAPIVersion(t *testing.T) {
	for base, want := range map[string]string{"/api": "<Tn>2025550100<", "/api/v1": "<Tn>2025550100<", "/api/v2": "<Tn>+12025550100<"} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if body, _ := io.ReadAll(r.Body); !strings.Contains(string(body), want) || r.Header.Get("Accept") != "application/xml" {
				t.Errorf("%s: %s, %v", base, body, r.Header)
			}
			fmt.Fprint(w, "<NumberPortabilityResponse/>")
		}))
		t.Cleanup(server.Close)
		if _, err := mustNew(t, Account{Reader: carrier.Reader{Kind: "bandwidth"}, URL: server.URL + base}).Check(t.Context(), order.Numbers{12025550100}); err != nil {
			t.Error(err)
		}
	}
}

func TestTelnyxRejectionHasCode(t *testing.T) {
	for _, c := range []struct {
		reason  portout.Reason
		noCodes bool
		want    int
	}{{portout.PINWrong, false, 1002}, {portout.NotAuthorized, false, 1001}, {portout.PINWrong, true, 1001}} {
		sim := carriersim.New("telnyx", "secret")
		sim.SetPortOut(carriersim.PortOut{ID: "r-1", Status: "pending"})
		if c.noCodes {
			sim.Fail(carriersim.Busy{Status: http.StatusInternalServerError})
		}
		if err := client(t, "telnyx", sim).AnswerPortOut(t.Context(), "r-1", c.reason.Text()+": no PIN was set", false); err != nil || sim.PortOuts()[0].RejectionCode != c.want {
			t.Errorf("%+v: %+v %v", c, sim.PortOuts(), err)
		}
	}
}

func TestTelnyxRateLimitReset(t *testing.T) {
	_, err := client(t, "telnyx", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("X-Ratelimit-Reset", "90")
		w.WriteHeader(http.StatusTooManyRequests)
	})).Port(t.Context(), "77")
	var later *LaterError
	if !errors.As(err, &later) || later.After != 90*time.Second {
		t.Error(err)
	}
}

func TestTwilioManualPortingIsPortable(t *testing.T) {
	for _, status := range []int{http.StatusOK, http.StatusBadRequest} {
		all, err := client(t, "twilio", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(status)
			fmt.Fprint(w, `{"portable":false,"not_portable_reason":"MANUAL_PORTING_AVAILABLE","number_type":"TOLL-FREE"}`)
		})).Check(t.Context(), order.Numbers{18005550100})
		if p := all[18005550100]; err != nil || !p.Yes || !strings.Contains(strings.Join(p.Brings(), ","), "manual port request") {
			t.Errorf("%d: %+v %v", status, p, err)
		}
	}
}

func TestBandwidthDraftsAreListed(t *testing.T) {
	sim := carriersim.New("bandwidth", "secret")
	sim.Set(carriersim.Order{ID: "77", Status: "FOC"})
	for i := range 301 {
		sim.Set(carriersim.Order{ID: strconv.Itoa(1000 + i), Status: "DRAFT"})
	}
	for status, want := range map[int]int{http.StatusOK: 302, http.StatusBadRequest: 1} {
		all, err := client(t, "bandwidth", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Has("status") {
				w.WriteHeader(status)
			}
			sim.ServeHTTP(w, r)
		})).Orders(t.Context())
		if err != nil || len(all) != want {
			t.Errorf("drafts get %d: %d orders, %v; want %d", status, len(all), err, want)
		}
	}
}
