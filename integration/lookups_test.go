package integration

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

const (
	lookedUp   = "+12025550000" // about to be ported in
	alreadyIn  = "+12025550001"
	lookupPoll = 2 * time.Second
)

// lookupSite is one edge with one lookup source.
type lookupSite struct {
	*lab.Lab
	t     *testing.T
	edge  *lab.Edge
	token string
}

func openLookupSite(t *testing.T, source string) *lookupSite {
	l := lab.New(t, lab.Edit{Old: "cutover: { init: auto }", New: fmt.Sprintf(`lookups:
  poll: %s
  recheck: 0s
  providers: [ { name: south, spids: [ "2222" ], lrns: [ "+12025558000" ] } ]
  sources: [ %s ]
cutover: { init: auto, lead: 2s, guard: 900ms, require_second_person: false }`, lookupPoll, source)})
	s := &lookupSite{Lab: l, t: t, token: admitted(l, map[string]string{"anna": "operator"})["anna"]}
	l.Edit("  prefix: lab\n", "  prefix: lab\n  writer: { username: default, password: \"${SIPEDGE_LAB_KEY}\" }\n")
	l.ImportFile(s.write("numbers.csv", "public_number,number_type,porting_state,routing_authority,current_serving_provider,customer_assignment\n"+
		lookedUp+",local,foc_confirmed,legacy,north,cust-1\n"+alreadyIn+",local,settled,speakops,south,cust-2\n"))
	s.edge = l.Serve("edge")
	return s
}

func (s *lookupSite) write(name, text string) string {
	file := filepath.Join(s.Dir, name)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
	return file
}

// prints runs cutoverctl and checks its exit code and output.
func (s *lookupSite) prints(wantCode int, args []string, want ...string) string {
	s.t.Helper()
	out, code := s.CutoverctlAs(s.token, args...)
	for _, text := range append(want, "") {
		if code != wantCode || !strings.Contains(out, text) {
			s.t.Fatalf("cutoverctl %s: exit code %d, want %d and %q\n%s", args, code, wantCode, text, out)
		}
	}
	return out
}

// provesPort arms a cutover, calls port, and waits for the flip. No call is placed.
func (s *lookupSite) provesPort(port func()) {
	t := s.t
	wall := func(after time.Duration) string { return time.Now().Add(after).UTC().Format("2006-01-02T15:04:05") }
	s.CutoverctlAs(s.token, "plan", s.write("plan.yaml", fmt.Sprintf(`zone: UTC
order: { id: o-7, kind: port_in, number_type: local, numbers: [ "%s" ], scope: full, losing_provider: north, gaining_provider: south, customer_assignment: cust-1,
  account_validation: { state: validated }, loa: { version: "1", signed: "2020-01-01T00:00:00Z" }, foc: { version: "2", due: "%s" } }
cutover: { id: c-7, purpose: port_in, mode: on_evidence, window_open: "%s", window_close: "%s", on_close: page, evidence: { provider_webhook: true } }
`, lookedUp, wall(time.Minute), wall(-time.Minute), wall(time.Hour))))
	var lint admin.Lint
	lab.Until(t, patience, "lint to accept the lookups", func() bool {
		out, _ := s.CutoverctlAs(s.token, "lint", "c-7", "--json")
		return !strings.Contains(out, "lookup_") && json.Unmarshal([]byte(out), &lint) == nil
	})
	var warnings []string
	for _, f := range lint.Findings {
		warnings = append(warnings, f.Name)
	}
	s.prints(0, []string{"lint", "c-7", "--acknowledge", strings.Join(warnings, ","), "--because", "a test"})
	s.prints(0, []string{"arm", "c-7", "--yes"})
	changed := time.Now()
	port()
	lab.Until(t, patience, "the flip", func() bool {
		time.Sleep(100 * time.Millisecond) // each check starts a process
		return strings.Contains(s.prints(0, []string{"cutovers", "show", "c-7"}), "flipped")
	})
	s.prints(0, []string{"lookup", lookedUp}, "+12025558000", "the LRN before the port was +12025559000")
	var journal admin.JournalPage
	if err := json.Unmarshal([]byte(s.prints(0, []string{"journal", "--json"})), &journal); err != nil {
		t.Fatal(err)
	}
	proven := false
	for _, e := range journal.Entries {
		if proven = proven || e.Kind == "evidence" && e.Who == "lookup" && e.At.After(changed); proven && e.Kind == "committed" {
			t.Logf("the flip was committed %.2f poll intervals after the answer changed", float64(e.At.Sub(changed))/float64(lookupPoll))
			return
		}
	}
	t.Errorf("no commit follows evidence from a lookup: %+v", journal.Entries)
}

// portabilityAPI serves Telnyx's number lookup, with the same data for every number.
func portabilityAPI(t *testing.T) (base string, set func(lrn, spid, carrier string), served *atomic.Int64) {
	var data atomic.Value
	served = new(atomic.Int64)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		number, ok := strings.CutPrefix(r.URL.Path, "/v2/number_lookup/")
		if !ok || r.Header.Get("Authorization") != "Bearer KEY" {
			http.Error(w, r.RequestURI, http.StatusUnauthorized)
			return
		}
		fmt.Fprintf(w, `{"data":{"record_type":"number_lookup","phone_number":%q,"portability":{%s,"ported_status":"Y","altspid":"","line_type":"voip"}}}`, number, data.Load())
		served.Add(1)
	}))
	t.Cleanup(server.Close)
	return server.URL + "/v2", func(lrn, spid, carrier string) {
		ported := time.Now().UTC().Format(time.DateOnly)
		if spid == "1111" {
			ported = "2017-10-20"
		}
		data.Store(fmt.Sprintf(`"lrn":%q,"spid":%q,"spid_carrier_name":%q,"ported_date":%q`, lrn, spid, carrier, ported))
	}, served
}

func TestLookupsThroughTelnyxAPI(t *testing.T) {
	t.Parallel()
	base, set, served := portabilityAPI(t)
	set("2025559000", "1111", "North Telecom")
	s := openLookupSite(t, fmt.Sprintf(`{ type: telnyx, url: "%s", token: KEY, rate: 100 },
    { name: broken, type: http, url: "%[1]s/?key=hunter2&tn={number}", fields: { lrn: lrn } }`, base))

	s.prints(2, []string{"lookup", "+12025550000 - +12025550019"}, "20 lookups for 20 numbers", "telnyx: 0 of 2000 used today", "--yes")
	if served.Load() != 0 {
		t.Error("lookups were made without a confirmation")
	}
	t.Log(s.prints(0, []string{"lookup", lookedUp, "+18005550100"}, "North Telecom", "2017-10-20", "differs", "toll-free numbers have no LRN"))
	s.prints(0, []string{"lookup", lookedUp, "--write"}, "updated")
	lab.Until(t, patience, "the update to reach the number table", func() bool {
		return strings.Contains(s.prints(0, []string{"numbers", "get", lookedUp, "--json"}), `"lrn": "+12025559000"`)
	})
	s.prints(0, []string{"numbers", "get", lookedUp, "--json"}, `"lrn": "+12025559000"`, `"underlying_carrier": "North Telecom"`, `"routing_authority": "legacy"`)
	out := s.prints(1, []string{"lookup", lookedUp, "--source", "broken", "--write"}, "unknown", "HTTP 401")
	s.edge.UntilLogged("lookup failed")
	if log := s.edge.Text(); strings.Contains(out+log, "hunter2") {
		t.Errorf("the failure must be logged without the key:\n%s%s", out, log)
	}

	jar, _ := cookiejar.New(nil)
	post := func(path string, form url.Values) string {
		w, err := (&http.Client{Jar: jar}).PostForm(fmt.Sprintf("http://127.0.0.1:%d/console/%s", s.Port("8080"), path), form)
		if err != nil {
			t.Fatal(err)
		}
		defer w.Body.Close()
		body, _ := io.ReadAll(w.Body)
		return string(body)
	}
	post("login", url.Values{"token": {s.token}})
	_, form, _ := strings.Cut(post("lookup", url.Values{"numbers": {alreadyIn}}), `name="revision" value="`)
	revision, _, _ := strings.Cut(form, `"`)
	post("numbers/"+alreadyIn+"/lookup", url.Values{"revision": {revision}, "lrn": {"+12025559000"}, "porting_state": {"port_out_pending"}})
	lab.Until(t, patience, "the console to update the record", func() bool {
		return strings.Contains(s.prints(0, []string{"numbers", "get", alreadyIn, "--json"}, `"settled"`), "+12025559000")
	})

	s.provesPort(func() { set("2025558000", "2222", "South") })
}

// Calls to one number stop, and the lookup that this triggers finds it on another network.
func TestAQuietNumberRevealsAPortOut(t *testing.T) {
	t.Parallel()
	base, set, served := portabilityAPI(t)
	set("2025558000", "2222", "South")
	s := openLookupSite(t, fmt.Sprintf(`{ type: telnyx, url: "%s", token: KEY }`, base))
	s.Edit("poll: 2s\n  recheck: 0s", "poll: 100ms\n  quiet: 2s")
	s.WriteConfig("edge")
	s.prints(0, []string{"reload"})
	lab.Until(t, patience, "the baseline", func() bool { return served.Load() >= 2 })
	set("2025557000", "3333", "West")
	caller := s.Peer("udp", "127.0.0.1", 0)
	for i := range 15 {
		caller.Send(caller.Request("INVITE", alreadyIn[1:], fmt.Sprint("busy-", i), ""))
	}
	lab.Until(t, patience, "the alert", func() bool {
		time.Sleep(100 * time.Millisecond) // each check starts a process
		return strings.Contains(s.prints(0, []string{"journal"}), "port_out_unauthorized")
	})
}
