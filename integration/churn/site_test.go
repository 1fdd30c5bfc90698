package churn

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
	"github.com/speakops/sipedge/sipedge/testcall"
)

func TestMain(m *testing.M) { lab.Main(m) }

const (
	token = "sipedge_operator_of_the_churn_tests0"
	// patience bounds the wait for something that must happen. It covers an automatic removal.
	patience = 2 * time.Minute
)

// Each port has one number. The number of brokenPort has a SpeakOps gateway that is down, and that
// of stable has no port.
const (
	ports      = 4
	brokenPort = 3
	stable     = ports + 1
)

func number(port int) string { return fmt.Sprintf("+1202555%04d", port) }

// site is a fleet with its Redis, its gateways and the receiver of its webhooks.
type site struct {
	t     *testing.T
	redis *lab.Redis
	base  *lab.Lab // what the labs of the edges are copied from
	// clustered is true if the edges find Redis themselves, and so have no relay.
	clustered bool

	mu      sync.Mutex
	edges   []*edge
	webhook []string // the bodies received
}

type edge struct {
	*lab.Edge
	name  string
	lab   *lab.Lab
	relay *relay // to Redis
	api   *client.Client
}

const standalone = "  mode: standalone\n  addresses: [ \"127.0.0.1:6379\" ]\n"

// newSite configures a site without starting an edge. redisKeys replaces the Redis settings unless
// it is empty.
func newSite(t *testing.T, redis *lab.Redis, silentEdge, redisKeys string) *site {
	t.Helper()
	s := &site{t: t, redis: redis, clustered: redisKeys != ""}
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		s.mu.Lock()
		defer s.mu.Unlock()
		s.webhook = append(s.webhook, string(body))
	}))
	t.Cleanup(receiver.Close)
	s.base = lab.NewOn(t, redis,
		lab.Edit{Old: "  listen: \"127.0.0.1:8080\"\n", New: fmt.Sprintf("  listen: \"127.0.0.1:8080\"\n  tokens: [ { name: anna, role: operator, hash: %q } ]\n", admin.Hash(token))},
		lab.Edit{Old: "cutover: { init: auto }", New: fmt.Sprintf("cutover: { lead: 3s, guard: 2s, require_second_person: false, test_trunk: qa, accepted_warnings: [ no_replica ], silent_edge: %s, webhooks: [ { url: %q } ] }\nnumbers: { snapshot_every: 200ms }", silentEdge, receiver.URL)},
		lab.Edit{Old: "  prefix: lab\n", New: "  prefix: lab\n  writer: { username: default, password: \"${SIPEDGE_LAB_KEY}\" }\n"},
		lab.Edit{Old: "identity: true, diagnostics: true", New: "identity: true, test_override: true, diagnostics: true"},
		lab.Edit{Old: "      - { id: legacy-b, uri: \"sip:127.0.0.1:5071\", priority: 2 }\n    no_answer: 1s\n    progress: 2s\n    ring_timeout: 3s\n", New: "    no_answer: 6s\n    progress: 7s\n"},
		lab.Edit{Old: "      - { id: speakops-b, uri: \"sip:127.0.0.1:5081\", priority: 2 }\n", New: "    no_answer: 6s\n    progress: 7s\n    probe: { method: none }\n" +
			"  - id: speakops-down\n    authority: speakops\n    gateways: [ { id: speakops-b, uri: \"sip:127.0.0.1:5081\" } ]\n"},
		lab.Edit{Old: "drain_timeout: 20s", New: "drain_timeout: 2s"})
	if s.clustered {
		s.base.Edit(standalone, redisKeys)
	}
	records := "public_number,number_type,porting_state,routing_authority,current_serving_provider,customer_assignment,speakops_route\n"
	for port := 1; port <= ports; port++ {
		records += fmt.Sprintf("%s,local,foc_confirmed,legacy,north,cust-%d,%s\n", number(port), port, map[bool]string{true: "speakops-down"}[port == brokenPort])
	}
	records += number(stable) + ",local,,legacy,north,cust-0,\n"
	file := filepath.Join(s.base.Dir, "numbers.csv")
	if err := os.WriteFile(file, []byte(records), 0o600); err != nil {
		t.Fatal(err)
	}
	s.base.ImportFile(file)
	for _, gateway := range []string{"legacy-a", "speakops-a"} {
		s.base.Gateway(gateway, "uas_echo", 0, "-rtp_echo", "-timeout", "900s", "-default_behaviors", "none")
	}
	return s
}

// openSite starts three edges on a standalone Redis.
func openSite(t *testing.T, silentEdge string) *site {
	t.Helper()
	s := newSite(t, lab.NewRedis(t, "--appendonly", "yes", "--appendfsync", "always"), silentEdge, "")
	s.open()
	return s
}

// open starts three edges, and calls that run until the end of the test.
func (s *site) open() {
	s.t.Helper()
	first := s.add()
	first.start()
	s.until("the first admin API", func() bool { code, _ := first.Get("/healthz"); return code == http.StatusOK })
	s.until("store init", func() bool {
		_, code := first.lab.CutoverctlAs(token, "store", "init", "--yes", "--reason", "a test")
		return code == 0
	})
	s.add().start()
	s.add().start()
	s.untilMembers(3)
	for _, e := range s.edges {
		s.until(e.name+" to save its numbers", func() bool {
			saved, _ := filepath.Glob(filepath.Join(e.lab.Dir, e.name+".data", "numbers", "*.snapshot"))
			return len(saved) > 0
		})
	}
	ctx, stop := context.WithCancel(context.Background())
	var calls sync.WaitGroup
	calls.Go(func() { s.placeCalls(ctx) })
	s.t.Cleanup(func() { stop(); calls.Wait() })
}

// add configures another edge.
func (s *site) add() *edge {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	e := &edge{name: fmt.Sprintf("edge-%d", len(s.edges)+1), lab: s.base.Beside()}
	e.lab.Edit("id: lab-1", "id: "+e.name)
	if !s.clustered {
		e.relay = newRelay(s.t, s.redis.Addr())
		e.lab.Edit(standalone, fmt.Sprintf("  addresses: [ %q ]\n", e.relay.addr))
	}
	var err error
	if e.api, err = client.New(client.Options{Edge: fmt.Sprintf("http://127.0.0.1:%d", e.lab.Port("8080")), Token: token}); err != nil {
		s.t.Fatal(err)
	}
	s.edges = append(s.edges, e)
	return e
}

func (e *edge) start() { e.Edge = e.lab.Start(e.name) }

// stop sends a signal and waits for the process to end.
func (e *edge) stop(signal syscall.Signal) {
	e.lab.T.Helper()
	e.Signal(signal)
	lab.Until(e.lab.T, patience, e.name+" to stop", e.Ended)
}

// ctl runs cutoverctl, requires the given exit code, and returns the output.
func (e *edge) ctl(want int, args ...string) string {
	e.lab.T.Helper()
	p := e.lab.BeginCutoverctl(token, args...)
	if code, ended := p.Wait(patience); !ended || code != want {
		e.lab.T.Fatalf("cutoverctl %s: exit code %d, want %d\n%s", strings.Join(args, " "), code, want, p.Text())
	}
	return p.Text()
}

// metrics returns the text of /metrics, or nothing.
func (e *edge) metrics() string {
	request, _ := http.NewRequestWithContext(e.lab.T.Context(), http.MethodGet, e.api.Edge()+"/metrics", nil)
	request.Header.Set("Authorization", "Bearer "+token)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return ""
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body)
	return string(text)
}

// call places a call, and returns the gateway that answered or the response code.
func (e *edge) call(ctx context.Context, port int) string {
	r, err := testcall.Place(ctx, testcall.Call{Edge: fmt.Sprintf("127.0.0.1:%d", e.lab.Port("5060")), To: number(port), From: "+13055550100", Ring: 2 * time.Second, Sound: testcall.Sound{Silent: true}})
	switch {
	case err != nil:
		return err.Error()
	case r.Answered() && r.Decision != nil:
		return r.Decision.Gateway
	}
	return fmt.Sprint(r.Code)
}

// placeCalls calls every working number through every edge, running or not, until ctx is done.
func (s *site) placeCalls(ctx context.Context) {
	var calls sync.WaitGroup
	defer calls.Wait()
	for i := 0; ctx.Err() == nil; i++ {
		s.mu.Lock()
		e, port := s.edges[i%len(s.edges)], 1+i/len(s.edges)%stable
		s.mu.Unlock()
		if port != brokenPort {
			calls.Go(func() { e.call(ctx, port) })
		}
		time.Sleep(200 * time.Millisecond)
	}
}

func (s *site) until(what string, ok func() bool) {
	s.t.Helper()
	lab.Until(s.t, patience, what, ok)
}

// untilCalls waits until calls to the number of a port have the given result on each edge.
func (s *site) untilCalls(port int, want string, edges ...*edge) {
	s.t.Helper()
	for _, e := range edges {
		s.until(fmt.Sprintf("%s for calls to %s on %s", want, number(port), e.name), func() bool { return e.call(s.t.Context(), port) == want })
	}
}

// untilMembers waits until the fleet has exactly n members and all are ready, and returns them.
func (s *site) untilMembers(n int) (members []string) {
	s.t.Helper()
	s.until(fmt.Sprint(n, " ready members"), func() bool {
		all, err := s.edges[0].api.Edges(s.t.Context())
		members = nil
		for _, e := range all {
			if e.Member && (!e.Ready || e.Off || e.Standby) {
				return false
			} else if e.Member {
				members = append(members, e.Edge)
			}
		}
		return err == nil && len(members) == n
	})
	return members
}

// untilWebhook waits for a webhook that contains text.
func (s *site) untilWebhook(text string) {
	s.t.Helper()
	s.until("a webhook with "+text, func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		return slices.ContainsFunc(s.webhook, func(body string) bool { return strings.Contains(body, text) })
	})
}

// plan plans the cutover of a port with the given keys, accepts its warnings and returns its ID.
func (s *site) plan(port int, keys string) (id string) {
	s.t.Helper()
	wall := func(d time.Duration) string { return time.Now().Add(d).UTC().Format("2006-01-02T15:04:05") }
	id = fmt.Sprintf("c-%d", port)
	text := fmt.Sprintf(`zone: UTC
order: { id: o-%[1]d, kind: port_in, number_type: local, numbers: [ %[2]q ], scope: full, losing_provider: north, gaining_provider: speakops, customer_assignment: cust-%[1]d,
  account_validation: { state: validated }, loa: { version: "1", signed: "%[3]sZ" }, foc: { version: "1", due: %[4]q } }
cutover: { id: c-%[1]d, purpose: port_in, window_open: %[3]q, window_close: %[5]q, on_close: page, %[6]s }
`, port, number(port), wall(-time.Hour), wall(0), wall(time.Hour), keys)
	api, ctx := s.edges[0].api, s.t.Context()
	planned, err := api.Plan(ctx, admin.PlanFile{Text: text})
	var warnings []string
	for _, f := range planned.Lint.Findings {
		if f.Severity == "warning" && f.Acknowledged == "" && !slices.Contains(warnings, f.Name) {
			warnings = append(warnings, f.Name)
		}
	}
	if err == nil {
		_, err = api.Acknowledge(ctx, id, admin.Acknowledgement{Warnings: warnings, Because: "a test"})
	}
	if err != nil {
		s.t.Fatal(err)
	}
	return id
}

// arm arms a cutover as soon as lint allows it. An edge that has just started needs a moment.
func (s *site) arm(id string) {
	s.t.Helper()
	s.until("lint to allow arming "+id, func() bool {
		p, err := s.edges[0].api.Proposal(s.t.Context(), id, "arm", "")
		return err == nil && len(p.Hinders) == 0
	})
	s.edges[0].ctl(0, "arm", id, "--yes")
}

// flip plans, arms and flips a port, and returns the ID of its cutover.
func (s *site) flip(port int) string {
	s.t.Helper()
	id := s.plan(port, "mode: manual")
	s.arm(id)
	s.edges[0].ctl(0, "flip", id, "--yes")
	s.untilPhase(id, "flipped")
	return id
}

func (s *site) untilPhase(id, phase string) {
	s.t.Helper()
	s.until(id+" to be "+phase, func() bool {
		c, err := s.edges[0].api.Cutover(s.t.Context(), id)
		return err == nil && c.Phase == phase
	})
}

// journal returns the entries of a kind.
func (s *site) journal(kind string) (entries []admin.JournalEntry) {
	s.t.Helper()
	page, err := s.edges[0].api.Journal(s.t.Context(), "", 1000)
	if err != nil {
		s.t.Fatal(err)
	}
	return slices.DeleteFunc(page.Entries, func(e admin.JournalEntry) bool { return e.Kind != kind })
}

// audit stops all edges, and returns the output and the exit code of sipedge audit.
func (s *site) audit() (string, int) {
	s.t.Helper()
	export := filepath.Join(s.base.Dir, "journal.jsonl")
	for _, e := range s.edges[1:] {
		if !e.Ended() {
			e.stop(syscall.SIGUSR2)
		}
	}
	if err := os.WriteFile(export, []byte(s.edges[0].ctl(0, "journal", "export")), 0o600); err != nil {
		s.t.Fatal(err)
	}
	s.edges[0].stop(syscall.SIGUSR2)
	args := []string{"audit", export}
	for _, e := range s.edges {
		args = append(args, filepath.Join(e.lab.Dir, e.name+".data"))
	}
	return s.base.Run(args...)
}

// mustPassAudit requires that no call was misrouted.
func (s *site) mustPassAudit() {
	s.t.Helper()
	if out, code := s.audit(); code != 0 {
		s.t.Errorf("sipedge audit: exit code %d\n%s", code, out)
	}
}

// autoRollback are the keys of a cutover that rolls back when its new side is down.
var autoRollback = fmt.Sprintf(`mode: manual, watch: { test_numbers: [ %q ] }, rollback: { when: "calls fail", by: anna, within: 4h, auto: { within: 30m } }`, number(brokenPort))

// untilCopied waits until every edge has the armed order of a cutover on its disk.
func (s *site) untilCopied(id string) {
	s.t.Helper()
	rdb := s.redis.Client()
	defer rdb.Close()
	for _, e := range s.edges {
		s.until(e.name+" to copy the order", func() bool {
			revision, _, _ := strings.Cut(rdb.HGet(s.t.Context(), "lab:chain:{chain}:doc:orders", "o"+id[1:]).Val(), "\n")
			text, _ := os.ReadFile(filepath.Join(e.lab.Dir, e.name+".data", "cutover", "documents.json"))
			return revision != "" && strings.Contains(string(text), revision)
		})
	}
}
