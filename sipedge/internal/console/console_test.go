package console

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// desk is an admin API with one order and one cutover.
type desk struct {
	admin.CutoverReader
	admin.CutoverDesk
	admin.OrderDesk
	admin.Fleet
	admin.Journal
	cutover admin.Cutover
	order   admin.Order
	edges   []admin.FleetEdge
	calls   admin.CutoverCalls
	flipped []string // by whom
	notes   []string
	hinders []string // what stands in the way of every proposal
	carrier admin.CarrierDesk
	lookups lookups
	batches admin.BatchDesk
	journal []admin.JournalEntry

	moreOrders   []admin.Order
	moreCutovers []admin.Cutover

	mu    sync.Mutex
	links []admin.ViewLink
}

func (d *desk) Links(context.Context) ([]admin.ViewLink, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.links), nil
}

func (d *desk) KeepLink(_ context.Context, hash string, l admin.ViewLink) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	l.Hash = hash
	d.links = append(d.links, l)
	return nil
}

func (d *desk) WithdrawLink(context.Context, string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.links = nil
	return nil
}

func (d *desk) Health() admin.Report { return admin.Report{} }
func (d *desk) Cutovers(context.Context) ([]admin.Cutover, error) {
	return append([]admin.Cutover{d.cutover}, d.moreCutovers...), nil
}
func (d *desk) Orders(context.Context) ([]admin.Order, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return append([]admin.Order{d.order}, d.moreOrders...), nil
}
func (d *desk) Order(context.Context, string) (admin.Order, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.order, nil
}

func (d *desk) Explain(admin.Question) (admin.Explanation, error) { return admin.Explanation{}, nil }
func (d *desk) Edges(context.Context) ([]admin.FleetEdge, error)  { return d.edges, nil }
func (d *desk) Chain(context.Context) (admin.Chain, error)        { return admin.Chain{Now: time.Now()}, nil }
func (d *desk) Lint(context.Context, string) (admin.Lint, error)  { return admin.Lint{}, nil }
func (d *desk) ChangedCalls(string, string) admin.CutoverCalls    { return d.calls }
func (d *desk) CutoverCalls(string, time.Time) admin.CutoverCalls { return d.calls }

func (d *desk) Entries(_ context.Context, after string, _ int) ([]admin.JournalEntry, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.journal[slices.IndexFunc(d.journal, func(e admin.JournalEntry) bool { return e.ID == after })+1:], nil
}

func (d *desk) Cutover(_ context.Context, id string) (admin.Cutover, error) {
	if id != d.cutover.Cutover {
		return admin.Cutover{}, admin.NewProblem(http.StatusNotFound, "no_such_cutover", "there is no cutover %s", id)
	}
	return d.cutover, nil
}

func (d *desk) Proposal(_ context.Context, id, action, _ string) (admin.Proposal, error) {
	return admin.Proposal{Cutover: id, Action: action, Digest: strings.Repeat("a", 64), Count: 10, From: "legacy", To: "speakops", Earliest: "3s after it is accepted", Hinders: d.hinders}, nil
}

func (d *desk) Flip(_ context.Context, by admin.Person, _ string, a admin.Acting) (admin.Changed, error) {
	d.flipped = append(d.flipped, by.Name+" "+by.Role.String()+" "+a.Reason)
	return admin.Changed{State: "committed", Says: "It flips in 3 s."}, nil
}

func (d *desk) Note(_ context.Context, by admin.Person, _ string, n admin.Remark) (admin.JournalEntry, error) {
	d.notes = append(d.notes, by.Name+": "+n.Text)
	return admin.JournalEntry{}, nil
}

const customer = `<script>alert("x")</script> & Sons`

func newDesk() *desk {
	flip := time.Now().Add(10 * time.Minute)
	return &desk{
		cutover: admin.Cutover{Cutover: "c-7", Order: "o-7", Count: 10, Purpose: "port_in", Mode: "scheduled", Phase: "armed", Zone: "America/Chicago", Holder: "legacy", Author: "anna",
			Steps: []admin.StepOf{{At: flip, Authority: "speakops"}}, Next: []admin.Next{{Command: "cutoverctl flip c-7"}}},
		order: admin.Order{Order: "o-7", Cutover: "c-7", Kind: "port_in", CustomerAssignment: customer, LosingProvider: "north"},
		edges: []admin.FleetEdge{{Edge: "edge-1~x", Member: true, Ready: true}},
	}
}

// browser is a person at the console of a served edge.
type browser struct {
	*http.Client
	at string
	t  *testing.T
}

// served is a console with people: vic may look, anna may change.
func served(t *testing.T, d *desk, more ...func(*Options)) (open func() *browser, tokens map[string]string, s *admin.Server, c *Console) {
	t.Helper()
	tokens = map[string]string{"vic": admin.NewToken(), "anna": admin.NewToken()}
	people := []admin.Token{{Name: "vic", Role: admin.Viewer, Hash: admin.Hash(tokens["vic"])}, {Name: "anna", Role: admin.Operator, Hash: admin.Hash(tokens["anna"]), Subject: "id1"}}
	s, err := admin.Open(t.Context(), admin.Options{Address: "127.0.0.1:0", Tokens: people, Burst: 1e6}, admin.Parts{Health: d, Resources: []admin.Resource{
		admin.CutoversOf(d), admin.CutoversBy(d), admin.OrdersBy(d), admin.FleetOf(d), admin.JournalOf(d), admin.CutoverCallsOf(d), admin.NotesBy(d), admin.LinksBy(d), admin.CarriersBy(d.carrier), admin.LookupsBy(&d.lookups), admin.BatchesBy(d.batches), admin.ExplainBy(d)}})
	if err != nil {
		t.Fatal(err)
	}
	o := Options{API: s.Inside(), Edge: "edge-1", Links: d, At: func(_ string, by admin.Person) http.RoundTripper { return s.Inside().As(by) }}
	for _, set := range more {
		set(&o)
	}
	c, err = New(o)
	if err != nil {
		t.Fatal(err)
	}
	s.Inside().Mount(Prefix, c)
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); _ = s.Serve(ctx) }()
	t.Cleanup(func() { stop(); <-done })
	return func() *browser {
		jar, _ := cookiejar.New(nil)
		transport := &http.Transport{}
		t.Cleanup(transport.CloseIdleConnections)
		return &browser{&http.Client{Jar: jar, Transport: transport}, "http://" + s.Addr().String(), t}
	}, tokens, s, c
}

func (b *browser) do(r *http.Request, err error) (int, string, http.Header) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
	w, err := b.Do(r)
	if err != nil {
		b.t.Fatal(err)
	}
	defer w.Body.Close()
	body, err := io.ReadAll(w.Body)
	if err != nil {
		b.t.Fatal(err)
	}
	return w.StatusCode, string(body), w.Header
}

func (b *browser) get(path string) (int, string, http.Header) {
	b.t.Helper()
	return b.do(http.NewRequestWithContext(b.t.Context(), http.MethodGet, b.at+path, nil))
}

// post sends a form as a page of that origin would.
func (b *browser) post(origin, path string, form url.Values) (int, string, http.Header) {
	b.t.Helper()
	r, err := http.NewRequestWithContext(b.t.Context(), http.MethodPost, b.at+path, strings.NewReader(form.Encode()))
	if err == nil {
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		r.Header.Set("Origin", origin)
	}
	return b.do(r, err)
}

func (b *browser) login(token string) (int, string) {
	b.t.Helper()
	code, body, _ := b.post(b.at, "/console/login", url.Values{"token": {token}})
	return code, body
}

func TestWhoIsNotLoggedInSeesTheLogIn(t *testing.T) {
	open, tokens, _, _ := served(t, newDesk())
	b := open()
	for _, path := range []string{"/console/", "/console/cutovers/c-7", "/console/cutovers/c-7/live", "/console/calls", "/console/journal"} {
		if _, body, _ := b.get(path); !strings.Contains(body, "Log in to edge-1") || strings.Contains(body, "o-7") {
			t.Errorf("%s shows a stranger: %.300s", path, body)
		}
	}
	if code, body := b.login("sipedge_" + strings.Repeat("x", 40)); code != http.StatusForbidden || !strings.Contains(body, "not valid on this edge") {
		t.Errorf("a wrong token: %d %.300s", code, body)
	}
	if code, body := b.login(tokens["vic"]); code != http.StatusOK || !strings.Contains(body, "1 cutover") {
		t.Errorf("vic: %d %.900s", code, body)
	}
}

func TestUsersTextIsText(t *testing.T) {
	open, tokens, _, _ := served(t, newDesk())
	b := open()
	b.login(tokens["anna"])
	for _, path := range []string{"/console/", "/console/cutovers/c-7", "/console/cutovers/c-7/flip", "/console/orders?view=all", "/console/orders/o-7", "/console/orders/o-7/contact"} {
		_, body, header := b.get(path)
		if strings.Contains(body, "<script>alert") || !strings.Contains(body, "&lt;script&gt;alert") {
			t.Errorf("%s has the customer's name as markup, or not at all", path)
		}
		if policy := header.Get("Content-Security-Policy"); !strings.Contains(policy, "default-src 'none'") || strings.Contains(policy, "unsafe") {
			t.Errorf("%s: Content-Security-Policy %q", path, policy)
		}
		if strings.Contains(body, " style=") || strings.Contains(body, " onclick=") || strings.Contains(body, "//cdn") {
			t.Errorf("%s needs what its policy forbids", path)
		}
	}
}

// Roles are those of the API, whatever a form says.
func TestAChangeIsMadeInThePersonsName(t *testing.T) {
	d := newDesk()
	open, tokens, _, _ := served(t, d)
	form := url.Values{"digest": {strings.Repeat("a", 64)}, "reason": {"the customer asks"}}

	vic := open()
	vic.login(tokens["vic"])
	if code, body, _ := vic.post(vic.at, "/console/cutovers/c-7/flip", form); code != http.StatusForbidden || !strings.Contains(body, "wrong_role") {
		t.Errorf("a viewer flips: %d %.600s", code, body)
	}
	anna := open()
	anna.login(tokens["anna"])
	if code, _, _ := anna.post("https://elsewhere.example", "/console/cutovers/c-7/flip", form); code != http.StatusForbidden {
		t.Errorf("a form of another site is taken: %d", code)
	}
	if len(d.flipped) != 0 {
		t.Fatalf("flipped by %q", d.flipped)
	}
	if code, body, _ := anna.post(anna.at, "/console/cutovers/c-7/flip", form); code != http.StatusOK || !strings.Contains(body, "It flips in 3 s.") {
		t.Errorf("an operator flips: %d %.600s", code, body)
	}
	if want := "anna operator the customer asks"; len(d.flipped) != 1 || d.flipped[0] != want {
		t.Errorf("flipped by %q, want %q", d.flipped, want)
	}
	anna.post(anna.at, "/console/cutovers/c-7/note", url.Values{"text": {"all quiet"}})
	if len(d.notes) != 1 || d.notes[0] != "anna: all quiet" {
		t.Errorf("notes %q", d.notes)
	}
}

func TestALinkLogsInOnce(t *testing.T) {
	open, tokens, _, c := served(t, newDesk())
	path := c.Invite(tokens["anna"])
	code := path[strings.LastIndex(path, "=")+1:]
	first, second := open(), open()
	// Whatever fetches links, such as the preview of a chat, uses nothing up.
	if _, body, _ := second.get(path); !strings.Contains(body, "once") {
		t.Errorf("the page of the link: %.400s", body)
	}
	if _, body, _ := first.post(first.at, "/console/login", url.Values{"code": {code}}); !strings.Contains(body, `<span class="user">anna</span>`) {
		t.Errorf("the first browser: %.400s", body)
	}
	if status, body, _ := second.post(second.at, "/console/login", url.Values{"code": {code}}); status != http.StatusForbidden || !strings.Contains(body, "has already been used") {
		t.Errorf("the second browser: %d %.400s", status, body)
	}
	if c.Invite("sipedge_nobody") != "" {
		t.Error("a link for nobody")
	}
}

func TestASessionEndsWithItsToken(t *testing.T) {
	open, tokens, s, _ := served(t, newDesk())
	b := open()
	b.login(tokens["anna"])
	stream, err := http.NewRequestWithContext(t.Context(), http.MethodGet, b.at+"/console/cutovers/c-7/live", nil)
	if err != nil {
		t.Fatal(err)
	}
	w, err := b.Do(stream)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Body.Close()
	// From now on anna's token is unknown.
	if err := s.SetTokens([]admin.Token{{Name: "vic", Role: admin.Viewer, Hash: admin.Hash(tokens["vic"])}}); err != nil {
		t.Fatal(err)
	}
	if _, err := io.Copy(io.Discard, w.Body); err != nil { // ends by itself, or this test does not
		t.Errorf("the stream was cut off: %v", err)
	}
	if _, body, _ := b.get("/console/"); !strings.Contains(body, "Log in to edge-1") {
		t.Errorf("after the token was removed: %.400s", body)
	}
}

func TestPeopleAreBounded(t *testing.T) {
	p, now := newPeople(), time.Now()
	first := p.begin(admin.Pass{}, now)
	for i := range maxSessions {
		p.begin(admin.Pass{}, now.Add(time.Duration(i+1)*time.Second))
	}
	if len(p.sessions) != maxSessions || p.find(first, now) != nil {
		t.Errorf("%d sessions; the oldest made no room", len(p.sessions))
	}
	last := p.begin(admin.Pass{}, now)
	if p.find(last, now.Add(sessionFor)) != nil {
		t.Error("a session does not end")
	}
}

func TestWhereALogInLeadsTo(t *testing.T) {
	for next, want := range map[string]string{
		"/console/cutovers/c-7": "/console/cutovers/c-7", "/console/calls?failed=true": "/console/calls?failed=true",
		"": Prefix, "https://elsewhere.example/console/": Prefix, "//elsewhere.example/console/": Prefix, `/console/\elsewhere`: Prefix, "/v1/status": Prefix, "/console//elsewhere": Prefix,
	} {
		if got := within(next); got != want {
			t.Errorf("%q leads to %q, want %q", next, got, want)
		}
	}
}

func TestCookiesOfEdgesOnOneHost(t *testing.T) {
	for host, want := range map[string]string{"127.0.0.1:8080": "sipedge8080", "[::1]:8081": "sipedge8081", "edge.example": "sipedge", "[::1]": "sipedge"} {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)
		r.Host = host
		if got := cookieName(r); got != want {
			t.Errorf("%s: %q, want %q", host, got, want)
		}
	}
}

func TestALinkShowsOneCutoverUntilItIsWithdrawn(t *testing.T) {
	d := newDesk()
	d.calls.Notable = []admin.NotableCall{{Call: "abcdef", Edge: "edge-1", At: time.Now(), PublicNumber: "+12025550143", Side: "legacy", What: "failed"}}
	open, tokens, _, _ := served(t, d)
	anna, guest := open(), open()
	anna.login(tokens["anna"])
	_, page, _ := anna.post(anna.at, "/console/cutovers/c-7/share", nil)
	link := regexp.MustCompile(`/console/look/sipedge_\w+`).FindString(page)
	if link == "" {
		t.Fatalf("no link: %.2000s", page)
	}
	code, page, _ := guest.get(link)
	if code != http.StatusOK || !strings.Contains(page, "Ready to flip.") {
		t.Errorf("a guest sees %d %.600s", code, page)
	}
	for _, hidden := range []string{"202 555 0143", "+12025550143", "/console/calls/", "<form", "<nav"} {
		if strings.Contains(page, hidden) {
			t.Errorf("a guest sees %s", hidden)
		}
	}
	if _, page, _ := guest.get("/console/cutovers/c-7"); !strings.Contains(page, "Log in to edge-1") {
		t.Error("a link opens other pages")
	}
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, guest.at+link+"/live", nil)
	if err != nil {
		t.Fatal(err)
	}
	w, err := guest.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Body.Close()
	anna.post(anna.at, "/console/cutovers/c-7/withdraw", url.Values{"link": {link[len(link)-6:]}})
	if _, err := io.Copy(io.Discard, w.Body); err != nil { // ends by itself, or this test does not
		t.Errorf("the stream was cut off: %v", err)
	}
	if code, _, _ := guest.get(link); code != http.StatusForbidden {
		t.Errorf("after it was withdrawn a link gives %d", code)
	}
}

func TestBadInputIsRefusedClearly(t *testing.T) {
	open, tokens, _, _ := served(t, newDesk(), func(o *Options) {
		here := o.At
		o.At = func(edge string, by admin.Person) http.RoundTripper {
			if edge == "edge-9" {
				return silent{}
			}
			return here(edge, by)
		}
	})
	b := open()
	b.login(tokens["anna"])
	for path, want := range map[string]struct {
		code int
		says string
	}{
		"/console/cutovers/c-8":             {http.StatusNotFound, "There is no cutover c-8"},
		"/console/cutovers/c-7/explode":     {http.StatusNotFound, "no such action"},
		"/console/calls?code=xyz":           {http.StatusUnprocessableEntity, "is not a SIP response code"},
		"/console/calls/abcdef?edge=edge-9": {http.StatusGatewayTimeout, `<p class="sentence">Edge-9 is silent.</p>`},
	} {
		if code, body, _ := b.get(path); code != want.code || !strings.Contains(body, want.says) {
			t.Errorf("%s: %d %.1500s", path, code, body)
		} else if again := strings.Contains(body, "data-again"); again != (code == http.StatusGatewayTimeout) {
			t.Errorf("%s: %d, and it is asked for again: %v", path, code, again)
		}
	}
}

// silent is an edge that gives no answer.
type silent struct{}

func (silent) RoundTrip(*http.Request) (*http.Response, error) {
	return nil, errors.New("edge-9 is silent")
}
