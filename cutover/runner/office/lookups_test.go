package office

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Values of "portability" in a response of Telnyx's number lookup.
const (
	atNorth = `{"lrn":"2025559000","spid":"1111","spid_carrier_name":"North Telecom","ported_status":"Y","ported_date":"2019-01-01"}`
	atSouth = `{"lrn":"2025558000","spid":"2222","spid_carrier_name":"South","ported_status":"Y"}`
	atWest  = `{"lrn":"2025557000","spid":"3333","spid_carrier_name":"West","ported_status":"Y"}`
)

// lookupAPI is a mock of Telnyx's number lookup.
type lookupAPI struct {
	url string

	mu      sync.Mutex
	answers map[string]string // by number, or "" for the others; an empty answer is a 503
	served  map[string]int    // by number and answer, since the last change
}

func newLookupAPI(t *testing.T, answer string) *lookupAPI {
	api := &lookupAPI{answers: map[string]string{"": answer}, served: map[string]int{}}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		api.mu.Lock()
		defer api.mu.Unlock()
		number := path.Base(r.URL.Path)
		answer, ok := api.answers[number]
		if !ok {
			answer = api.answers[""]
		}
		if api.served[number]++; answer == "" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprintf(w, `{"data":{"record_type":"number_lookup","portability":%s}}`, answer)
	}))
	t.Cleanup(server.Close)
	api.url = server.URL
	return api
}

func (api *lookupAPI) set(answer string, numbers ...string) {
	api.mu.Lock()
	defer api.mu.Unlock()
	for _, n := range numbers {
		api.answers[n] = answer
	}
	clear(api.served)
}

func (api *lookupAPI) count(number string) int {
	api.mu.Lock()
	defer api.mu.Unlock()
	return api.served[number]
}

func (api *lookupAPI) source(name string, budget int) LookupSource {
	return LookupSource{Name: name, Type: "telnyx", URL: api.url, Rate: 1000, DailyBudget: budget, Timeout: 10 * time.Second}
}

func (api *lookupAPI) settings() Lookups {
	return Lookups{Sources: []LookupSource{api.source("telnyx", 100_000)}, Poll: 10 * time.Millisecond, PerOrder: 100,
		Providers: []LookupProvider{{Name: "speakops", SPIDs: []string{"2222"}}}}
}

// lookupFindings waits for the survey of o-1 and returns the findings that come from it.
func (h *fixture) lookupFindings() (names []string) {
	h.t.Helper()
	h.until("the survey", func() bool {
		l, err := h.Lint(h.t.Context(), "c-1")
		h.must(err)
		names = nil
		for _, f := range l.Findings {
			if strings.HasPrefix(f.Name, "lookup_") {
				names = append(names, f.Name)
			}
		}
		return !slices.Contains(names, "lookup_incomplete")
	})
	return names
}

func (h *fixture) journalDetails(kind string) (details []string) {
	h.t.Helper()
	entries, err := h.o.Chain.Entries(h.t.Context(), "", 1000)
	h.must(err)
	for i := range entries {
		if entries[i].Kind() == kind {
			details = append(details, entries[i].Get("detail"))
		}
	}
	return details
}

func TestLookupsFailOverWithinBudgets(t *testing.T) {
	h, ctx := newFixture(t), t.Context()
	request := admin.LookupRequest{Numbers: []string{"+12025550000 - +12025550003", "+18005550100", "+442071838750"}}
	if _, err := h.LookUp(ctx, request); !hasProblem(err, "no_lookup_source") {
		t.Errorf("without a source: %v", err)
	}
	first, second := newLookupAPI(t, atNorth), newLookupAPI(t, atWest)
	first.set("", "+12025550000")
	settings := Lookups{Sources: []LookupSource{first.source("first", 2), second.source("second", 2)}}
	h.must(h.SetLookups(settings))
	request.DryRun = true
	if got, err := h.LookUp(ctx, request); err != nil || got.Count != 4 || got.Budgets[0].Used != 0 {
		t.Errorf("dry run: %+v, %v", got, err)
	}
	request.DryRun = false
	got, err := h.LookUp(ctx, request)
	h.must(err)
	for i, want := range []string{"second West", "first North Telecom", "second West", "first: 100% of the daily budget", "toll-free", "only +1"} {
		if n := got.Numbers[i]; !strings.Contains(n.Source+" "+n.Carrier+n.Reason, want) || (n.Status == "unknown") != (i >= 3) {
			t.Errorf("got %+v, want %s", n, want)
		}
	}
	h.reopen() // like another edge
	h.must(h.SetLookups(settings))
	if got, err := h.LookUp(ctx, request); err != nil || got.Numbers[1].Status != "unknown" || got.Budgets[1].Used != 2 {
		t.Errorf("the budget is not shared: %+v, %v", got, err)
	}
	for because, in := range map[string]admin.LookupRequest{
		"no_lookup_source": {Numbers: request.Numbers, Source: "third"},
		"invalid":          {Numbers: []string{"+12025550000 - +12025550100"}},
	} {
		if _, err := h.LookUp(ctx, in); !hasProblem(err, because) {
			t.Errorf("%+v: %v", in, err)
		}
	}
}

func hasProblem(err error, because string) bool {
	p, ok := errors.AsType[*admin.Problem](err)
	return ok && p.Because == because
}

func TestLookupsLintAnOrderAndProveItsPort(t *testing.T) {
	h, api := newFixture(t), newLookupAPI(t, atNorth)
	const first, last = "+12025550000", "+12025550009"
	api.set(atWest, "+12025550001")
	h.must(h.SetLookups(api.settings()))
	h.goes(h.Run)
	h.plansIn("on_evidence", time.Now())
	if got := h.lookupFindings(); !slices.Equal(got, []string{"lookup_carrier_differs", "lookup_carriers_mixed"}) {
		t.Errorf("findings: %s", got)
	}
	if got := h.journalDetails("lrns_recorded"); len(got) != 1 || !strings.Contains(got[0], `"+12025557000":["+12025550001"]`) {
		t.Errorf("recorded LRNs: %s", got)
	}
	h.acknowledges()
	h.must(h.acts("arm"))

	// Neither an outage nor a partial port is proof.
	api.set("", "")
	h.until("polls", func() bool { return api.count(first) > 4 })
	api.set(atNorth, last)
	api.set(atSouth, "")
	h.until("polls", func() bool { return api.count(last) > 4 })
	if got := h.journalDetails("evidence"); len(got) > 0 {
		t.Fatalf("premature evidence: %s", got)
	}
	api.set(atSouth, last)
	h.reaches(order.Flipped)
	if got := api.count(last); got != 2 {
		t.Errorf("the flip took %d lookups of the last number, want 2", got)
	}
	got, err := h.LookUp(t.Context(), admin.LookupRequest{Numbers: []string{first}})
	if err != nil || got.Numbers[0].LRN != "+12025558000" || got.Numbers[0].LRNBeforePort != "+12025559000" {
		t.Errorf("after the port: %+v, %v", got, err)
	}
}

func TestLookupsPageForAnUnauthorizedPortOut(t *testing.T) {
	h, api := newFixture(t), newLookupAPI(t, atSouth)
	const released, stolen = "+12025550000", "+12025550005"
	h.servesNumbers(nil)
	h.wanted("plivo", "")
	_, err := h.ReleasePortOut(t.Context(), anna, "o-1", admin.ReleasingPortOut{Told: true})
	h.must(err)
	settings := api.settings()
	settings.Poll, settings.Recheck = time.Millisecond, 100*time.Millisecond
	h.must(h.SetLookups(settings))
	checked := func(times int) func() bool {
		return func() bool { return min(api.count(released), api.count(stolen)) >= times }
	}
	h.until("a baseline", checked(3))
	api.set(atWest, released, stolen)
	h.until("the move to be confirmed, and more checks", checked(7))
	got := h.journalDetails("port_out_unauthorized")
	if len(got) != 1 {
		t.Fatalf("alerts: %s", got)
	}
	for _, want := range []string{stolen + " has moved from (South, SPID 2222", "to (West", "snapback", `"page":true`} {
		if !strings.Contains(got[0], want) {
			t.Errorf("no %q in %s", want, got[0])
		}
	}
}

func TestLookupsLimitTheirPages(t *testing.T) {
	h, api := newFixture(t), newLookupAPI(t, atSouth)
	const first, last routing.PublicNumber = 13125550100, 13125550121
	for n := first; n <= last; n++ {
		h.table.Put(routing.Number{PublicNumber: n, RoutingAuthority: routing.SpeakOps, Revision: 1})
	}
	settings := api.settings()
	settings.Poll, settings.Recheck = time.Millisecond, 100*time.Millisecond
	h.must(h.SetLookups(settings))
	h.goes(h.Run)
	h.until("the baselines", func() bool { return api.count(last.String()) >= 3 })
	api.set(atWest, "")
	h.until("an entry for each number", func() bool { return len(h.journalDetails("port_out_unauthorized")) == 22 })
	if got := len(h.pages()); got != 20 {
		t.Errorf("%d pages, want 20", got)
	}
}

func TestAQuietNumberIsRecheckedEarly(t *testing.T) {
	h, api := newFixture(t), newLookupAPI(t, atSouth)
	const busy, idle routing.PublicNumber = 12025550007, 12025550006
	h.servesNumbers(nil)
	settings := api.settings()
	settings.Recheck, settings.Quiet = 24*time.Hour, 50*time.Millisecond
	h.must(h.SetLookups(settings))

	// The calls arrive at an edge that holds no lease.
	other, err := newOffice(h.o, h.now)
	h.must(err)
	h.must(other.SetLookups(settings))
	other.CountCall(idle, h.now())
	for range 10 {
		other.CountCall(busy, h.now())
	}
	h.goes(func(ctx context.Context) error { return other.store.Run(ctx, other.lookups.Workers()[3]) })
	h.until("the recheck", func() bool { return api.count(busy.String()) > 0 })
	if n := api.count(idle.String()); n > 0 {
		t.Errorf("a number with one call was looked up %d times", n)
	}
}
