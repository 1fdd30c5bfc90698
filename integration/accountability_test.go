package integration

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

// webhookLog collects the bodies that a webhook receives.
type webhookLog struct {
	mu     sync.Mutex
	bodies []string
}

func (w *webhookLog) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	w.mu.Lock()
	defer w.mu.Unlock()
	if !slices.Contains(w.bodies, string(body)) { // delivery is at least once
		w.bodies = append(w.bodies, string(body))
	}
}

// count returns how many bodies contain all of the parts.
func (w *webhookLog) count(parts ...string) (n int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, body := range w.bodies {
		if !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(body, part) }) {
			n++
		}
	}
	return n
}

// browse sends a console request as anna, a POST if form is not nil, and returns the last page.
func (p *party) browse(path string, form url.Values) (page string, status int) {
	p.t.Helper()
	jar, _ := cookiejar.New(nil)
	browser, base := &http.Client{Jar: jar}, fmt.Sprintf("http://127.0.0.1:%d/console/", p.labs[0].Port("8080"))
	defer browser.CloseIdleConnections()
	read := func(r *http.Response, err error) {
		if err != nil {
			p.t.Fatal(err)
		}
		defer r.Body.Close()
		body, _ := io.ReadAll(r.Body)
		page, status = string(body), r.StatusCode
	}
	read(browser.PostForm(base+"login", url.Values{"token": {anna}}))
	if form == nil {
		read(browser.Get(base + path))
	} else {
		read(browser.PostForm(base+path, form))
	}
	return page, status
}

// changes returns the history of a record, from an edge that has no redis.writer.
func (p *party) changes(number string) []admin.RecordChange {
	p.t.Helper()
	return answer[admin.RecordChanges](p, viv, 1, "history", number).Changes
}

// reload edits the configuration of the first edge, and has anna reload it.
func (p *party) reload(old, text string) {
	p.t.Helper()
	p.labs[0].Edit(old, text)
	p.labs[0].WriteConfig("edge-1")
	p.does(anna, 0, 0, "reload")
}

// Every way of changing where a number's calls go either leaves a history entry and reaches the
// journal's webhooks, or is refused by the two-person rule and changes nothing.
func TestEveryChangeIsAccountable(t *testing.T) {
	t.Parallel()
	hooks := new(webhookLog)
	receiver := httptest.NewServer(hooks)
	t.Cleanup(receiver.Close)
	p := openParty(t, 10, lab.Edit{Old: "settle_grace: 1s }", New: fmt.Sprintf("settle_grace: 1s, override_max: 24h, webhooks: [ { url: %q } ] }", receiver.URL)})
	l := p.labs[0]
	p.armed(later())

	const free, armed, shadow = "+12025559000", "+12025550003", "+12025550177"
	type action func() (string, int)
	ctl := func(token, args string) action {
		return func() (string, int) { return l.CutoverctlAs(token, strings.Fields(args)...) }
	}
	cli := func(args string) action { // without a configuration: the rules come from the edges
		return func() (string, int) {
			return l.Run(slices.Concat([]string{"numbers"}, strings.Fields(args), as(l, "sipedge-operator"))...)
		}
	}
	file := func(command, text string) action {
		return func() (string, int) {
			return l.Run(append(strings.Fields("numbers "+command), p.file("change.csv", text), "--config", l.WriteConfig("edge-1"))...)
		}
	}
	shows := func(args, text string) action { // a change reaches the edge's number table asynchronously
		return func() (out string, code int) {
			lab.Until(t, patience, args+" to show "+text, func() bool { out, code = ctl(viv, args)(); return strings.Contains(out, text) })
			return out, code
		}
	}
	console := func(to string) action {
		return func() (string, int) { return p.browse("numbers/"+free, url.Values{"to": {to}, "reason": {"outage"}}) }
	}
	imported := "public_number,routing_authority,legacy_destination\n" + free + ",legacy,+12025550178\n+12025559001,legacy,\n"
	onlyArmed := "public_number,routing_authority\n+12025550000 - +12025550009,legacy\n"
	forged := fmt.Sprintf("public_number,routing_authority,revision\n%s,speakops,%d\n", free, time.Now().Add(time.Hour).UnixMicro())
	const conflict, failed = 5, 3

	var journaled [][]string
	for _, tc := range []struct {
		name, number string
		do           action
		code         int
		output       string
		via, entry   string // of the new history entry; empty if the record must not change
		journal      string // in the journal entry, if it is not the number and entry
	}{
		{name: "API creates", number: free, do: ctl(anna, "numbers set "+free+" routing_authority=legacy --reason new"), via: "api", entry: "routing_authority=legacy; reason: new"},
		{name: "API names an unknown route", number: free, do: ctl(anna, "numbers set "+free+" legacy_route=typo"), output: "is not configured", via: "api", entry: "legacy_route: (none)"},
		{name: "CLI names the other side's route", number: free, do: cli("set " + free + " legacy_route=speakops-main"), output: "belongs to speakops", via: "cli", entry: "legacy_route: typo"},
		{name: "CLI sets a destination", number: free, do: cli("set " + free + " legacy_route= speakops_destination=" + shadow + " --reason pbx"), via: "cli", entry: shadow + "; reason: pbx"},
		{name: "import sets a destination", number: free, do: file("import", imported), via: "import", entry: "+12025550178; from change.csv", journal: fmt.Sprintf("%x", sha256.Sum256([]byte(imported)))},
		{name: "import edits the side", number: free, do: file("import", "public_number,routing_authority\n"+free+",speakops\n"), code: failed, output: "cannot be changed directly"},
		{name: "reapply with a forged revision", number: free, do: file("reapply", forged), code: failed, output: "was last assigned to the legacy side"},

		{name: "console sets an override", number: free, do: console("block"), code: http.StatusOK, output: "Change history", via: "console", entry: "override_reason: (none)"},
		{name: "override ends", number: free, do: ctl(anna, "override end "+free+" --reason fixed"), via: "api", entry: "reason: fixed"},
		{name: "CLI sets a long override", number: free, do: cli("set " + free + " override=force_legacy override_until=2099-01-01T00:00:00Z override_reason=r override_author=a"), code: failed, output: "override_max"},
		{name: "a long override is requested", number: free, do: ctl(bo, "override set "+free+" force_speakops --for 3d --reason mine"), code: conflict, output: "numbers approve"},
		{name: "its author approves it", number: free, do: ctl(bo, "numbers approve "+free+" --yes"), code: conflict, output: "a second person must approve it"},
		{name: "an operator requests one", number: free, do: ctl(anna, "override set "+free+" force_speakops --for 3d --reason trial"), code: conflict},
		{name: "an operator approves it", number: free, do: ctl(anna, "numbers approve "+free+" --yes"), code: 4},
		{name: "an approver approves it", number: free, do: ctl(bo, "numbers approve "+free+" --yes"), via: "api", entry: "approved by ops-bo; reason: trial"},
		{name: "status shows it", number: free, do: shows("status", "force_speakops")},
		{name: "the list shows it", number: free, do: shows("override list", "trial")},

		{name: "API deletes", number: free, do: ctl(anna, "numbers delete "+free+" --yes --reason moved"), via: "api", entry: "reason: moved"},
		{name: "API re-creates on the other side", number: free, do: ctl(anna, "numbers set "+free+" routing_authority=speakops"), code: conflict, output: "was last assigned to the legacy side"},
		{name: "CLI re-creates on the other side", number: free, do: cli("set " + free + " routing_authority=speakops"), code: failed, output: "was last assigned to the legacy side"},
		{name: "import re-creates on the other side", number: free, do: file("import", "public_number,routing_authority\n"+free+",speakops\n"), code: failed, output: "was last assigned to the legacy side"},
		{name: "the other side is requested", number: free, do: ctl(anna, "numbers set "+free+" routing_authority=speakops --request")},
		{name: "and approved", number: free, do: ctl(bo, "numbers approve "+free+" --yes"), via: "api", entry: "routing_authority=speakops; approved by ops-bo"},
		{name: "CLI deletes", number: free, do: cli("delete " + free), via: "cli", entry: "deleted porting_state=settled"},
		{name: "reconcile deletes", number: "+12025559001", do: file("reconcile --delete", onlyArmed), via: "reconcile", entry: "deleted", journal: "1 deleted"},

		{name: "API deletes an armed number", number: armed, do: ctl(anna, "numbers delete "+armed+" --yes"), code: conflict, output: "live cutover c-7"},
		{name: "CLI deletes an armed number", number: armed, do: cli("delete " + armed), code: failed, output: "live cutover c-7"},
		{name: "reconcile deletes an armed number", number: armed, do: file("reconcile --delete", "public_number,routing_authority\n+12025550000,legacy\n"), code: failed, output: "live cutover c-7"},
		{name: "API reroutes an armed number", number: armed, do: ctl(anna, "numbers set "+armed+" speakops_route=lines"), code: conflict, output: "live cutover c-7"},
		{name: "CLI redirects an armed number", number: armed, do: cli("set " + armed + " speakops_destination=" + shadow), code: failed, output: "live cutover c-7"},
		{name: "import redirects an armed number", number: armed, do: file("import", "public_number,routing_authority,legacy_destination\n"+armed+",legacy,"+shadow+"\n"), code: failed, output: "live cutover c-7"},
		{name: "a destination is requested", number: armed, do: ctl(anna, "numbers set "+armed+" legacy_destination="+shadow+" --request")},
		{name: "and approved", number: armed, do: ctl(bo, "numbers approve "+armed+" --yes"), via: "api", entry: shadow + "; approved by ops-bo"},

		{name: "settling", number: armed, via: "settling", entry: "routing_authority: legacy -> speakops", journal: "folded", do: func() (string, int) {
			p.does(anna, 0, 0, "flip", "c-7", "--yes")
			lab.Until(t, patience, "the flip", func() bool {
				return hooks.count("flipped") > 0 && answer[admin.Order](p, viv, 0, "orders", "show", "o-1007").PortingState == "activating"
			})
			p.does(anna, 0, 0, "orders", "tell", "o-1007", `{"event":"activation_seen"}`)
			lab.Until(t, patience, "the records to be settled", func() bool { return hooks.count("folded") > 0 })
			return "", 0
		}},
	} {
		written := func() []admin.RecordChange { // the order advances porting_state in the background
			return slices.DeleteFunc(p.changes(tc.number), func(c admin.RecordChange) bool { return c.Via == "order" })
		}
		before := len(written())
		if out, code := tc.do(); code != tc.code || !strings.Contains(out, tc.output) {
			t.Fatalf("%s: exit code %d, want %d and %q:\n%s", tc.name, code, tc.code, tc.output, out)
		}
		added := written()[before:]
		if tc.via == "" {
			if len(added) > 0 {
				t.Errorf("%s: changed the record: %+v", tc.name, added)
			}
			continue
		}
		who := map[string]string{"api": "ops-anna", "console": "ops-anna", "settling": "office"}[tc.via]
		if len(added) != 1 || added[0].Via != tc.via || !strings.Contains(added[0].Text, tc.entry) || added[0].Who != who && !strings.Contains(added[0].Who, "@") {
			t.Errorf("%s: want one entry via %s with %q, got %+v", tc.name, tc.via, tc.entry, added)
		} else if tc.journal != "" {
			journaled = append(journaled, []string{tc.journal})
		} else {
			journaled = append(journaled, []string{"number_changed", tc.number, added[0].At.Format(time.RFC3339Nano)})
		}
	}

	p.does(anna, 0, 0, "override", "set", armed, "block", "--for", "12s", "--reason", "brief")
	for _, parts := range append(journaled, []string{"override_expired", armed}) {
		lab.Until(t, patience, fmt.Sprint("a webhook with ", parts), func() bool { return hooks.count(parts...) > 0 })
		if n := hooks.count(parts...); n != 1 {
			t.Errorf("%d journal entries with %q, want 1", n, parts)
		}
	}

	// A restore keeps the history, that of deleted numbers too, and adds its own entry.
	backup, kept, deleted := filepath.Join(t.TempDir(), "backup"), p.changes(armed), p.changes(free)
	p.does(viv, 1, 0, "backup", backup)
	p.loseEverything()
	p.does(anna, 0, 0, "restore", backup, "--yes")
	p.edges[1].UntilReady()
	if got := p.changes(free); fmt.Sprint(got) != fmt.Sprint(deleted) {
		t.Errorf("history of a deleted number after a restore:\n%+v\nwant\n%+v", got, deleted)
	}
	got := p.changes(armed)
	if len(got) <= len(kept) || fmt.Sprint(got[:len(kept)]) != fmt.Sprint(kept) || !slices.ContainsFunc(got, func(c admin.RecordChange) bool { return c.Via == "restore" && c.Who == "ops-anna" }) {
		t.Errorf("history after a restore:\n%+v\nwant the restore after\n%+v", got, kept)
	}
}

// An approval is void once its token is replaced or its numbers are rerouted, a link closes with its
// author's token, and the reloads are journaled.
func TestApprovalsAndLinksEndWithTheirBasis(t *testing.T) {
	t.Parallel()
	p := openParty(t, 2)
	p.does(anna, 0, 1, "plan", p.plan(later()))
	p.acknowledge("c-7")
	p.does(anna, 0, 0, "rehearse", "c-7")
	p.does(bo, 0, 0, "approve", "c-7", "--yes")
	refused := func(why string) {
		t.Helper()
		lab.Until(t, patience, "the approval to be void: "+why, func() bool {
			all := answer[admin.Cutover](p, viv, 0, "cutovers", "c-7").Approvals
			return strings.Contains(all[len(all)-1].Void, why)
		})
		if out := p.does(anna, 0, 5, "arm", "c-7", "--yes"); !strings.Contains(out, why) {
			t.Errorf("want %q:\n%s", why, out)
		}
	}
	p.does(anna, 0, 0, "numbers", "set", "+12025550001", "speakops_route=speakops-main")
	refused("a route or destination changed for the cutover's numbers")

	p.does(bo, 0, 0, "approve", "c-7", "--yes")
	link := "/console/look/" + answer[admin.ViewLink](p, bo, 0, "links", "make", "c-7").Secret
	opens := func(status int) {
		t.Helper()
		lab.Until(t, patience, fmt.Sprint("the link to return ", status), func() bool { got, _ := p.edges[0].Get(link); return got == status })
	}
	opens(http.StatusOK)
	p.reload(admin.Hash(bo), admin.Hash(admin.NewToken()))
	refused("the token of ops-bo was revoked")
	opens(http.StatusForbidden)

	p.reload("settle_grace: 1s }", "settle_grace: 1s, require_second_person: false }")
	var entries []admin.JournalEntry
	lab.Until(t, patience, "both reloads in the journal", func() bool {
		entries = answer[admin.JournalPage](p, viv, 1, "journal", "--filter", "kind=access_changed").Entries
		return len(entries) == 2
	})
	for i, want := range []string{"replaced the token of ops-bo", "require_second_person: true"} {
		if entries[i].Who != "ops-anna" || !strings.Contains(fmt.Sprint(entries[i].Fields), want) {
			t.Errorf("want %q by ops-anna: %+v", want, entries[i])
		}
	}
}

func TestEvidenceOmitsWithheldCallers(t *testing.T) {
	t.Parallel()
	p := openParty(t, 1, alone)
	p.does(anna, 0, 1, "plan", p.plan(later()))
	p.acknowledge("c-7")
	p.does(anna, 0, 0, "arm", "c-7", "--yes")
	caller := p.labs[0].Peer("udp", "127.0.0.1", 0)
	want := map[string]string{"open": "+14155550123", "withheld": ""}
	caller.Send(caller.Request("INVITE", "12025550000", "open", ""))
	caller.Send(caller.Request("INVITE", "12025550000", "withheld", "Privacy: id\r\nP-Asserted-Identity: <sip:+14155550123@carrier.example>\r\n"))
	var calls []admin.CallByTheWay
	lab.Until(t, patience, "both calls in the evidence", func() bool {
		calls = nil
		for _, n := range answer[struct{ Networks []admin.Network }](p, viv, 0, "evidence", "c-7").Networks {
			calls = append(calls, n.Latest...)
		}
		return len(calls) == len(want)
	})
	for _, c := range calls {
		if c.Caller != want[c.SIPCallID] {
			t.Errorf("the %s call has the caller %q", c.SIPCallID, c.Caller)
		}
	}
}
