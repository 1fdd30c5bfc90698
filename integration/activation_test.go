package integration

import (
	"crypto/ed25519"
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/integration/testenv"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// ports are cutovers of one number each, which came from a simulated carrier and are armed on
// three edges.
type ports struct {
	*party
	carrier *carriersim.Carrier
	hook    carriersim.Hook
	ctl     [3]*client.Client
	orders  []carriersim.Order
	chain   *ledger.Ledger
}

func openPorts(t testing.TB, count int) *ports {
	p := &ports{carrier: carriersim.New("telnyx", "secret")}
	api := httptest.NewServer(p.carrier)
	t.Cleanup(api.Close)
	private := ed25519.NewKeyFromSeed([]byte(strings.Repeat("k", 32)))
	p.hook = carriersim.Hook{Kind: "telnyx", Private: private}
	p.party = openParty(t, count, lab.Edit{Old: "settle_grace: 1s }", New: "settle_grace: 1s, require_second_person: false }"}, lab.Edit{Old: "\nlimits:\n", New: fmt.Sprintf(`
carriers:
  listen: "127.0.0.9:8080"
  poll: 1h
  accounts: [ { name: telnyx, url: "%s/v2", token: secret, zone: "%s", webhook: { key: "%s" } } ]

limits:
`, api.URL, noon(), base64.StdEncoding.EncodeToString(private.Public().(ed25519.PublicKey)))})
	for i, l := range p.labs {
		var err error
		if p.ctl[i], err = client.New(client.Options{Edge: fmt.Sprintf("http://127.0.0.1:%d", l.Port("8080")), Token: anna}); err != nil {
			t.Fatal(err)
		}
	}
	rdb := p.labs[0].Redis.Client()
	t.Cleanup(func() { _ = rdb.Close() })
	var err error
	if p.chain, err = ledger.New(rdb, "lab", ledger.Options{}); err != nil {
		t.Fatal(err)
	}
	for i := range count {
		p.orders = append(p.orders, carriersim.Order{ID: fmt.Sprintf("port-%d", i), Status: "foc-date-confirmed", Losing: "North Telecom", Customer: "acme", Partial: true, OnDemand: true,
			Due: time.Now().Truncate(time.Second), Numbers: []carriersim.Number{{Number: fmt.Sprintf("+1202%07d", 5550000+i), Status: "Pending"}}})
		p.carrier.Set(p.orders[i])
		p.arm(i)
	}
	return p
}

// noon is a zone where it is about noon: carriers activate numbers by day.
func noon() string {
	if east := 12 - time.Now().UTC().Hour(); east >= 0 {
		return fmt.Sprintf("Etc/GMT-%d", east)
	} else {
		return fmt.Sprintf("Etc/GMT+%d", -east)
	}
}

func (p *ports) id(i int) string { return "telnyx-" + p.orders[i].ID }

// arm takes an order over and arms its cutover.
func (p *ports) arm(i int) {
	p.t.Helper()
	ctx, ctl, id := p.t.Context(), p.ctl[i%3], p.id(i)
	if _, err := ctl.ImportOrder(ctx, admin.OrderImport{From: "telnyx:" + p.orders[i].ID}); err != nil {
		p.t.Fatal(err)
	}
	lab.Until(p.t, patience, "a cutover to be armed", func() bool {
		l, err := ctl.Lint(ctx, id)
		var open []string
		for _, f := range l.Findings {
			if f.Severity == "warning" && f.Acknowledged == "" {
				open = append(open, f.Name)
			}
		}
		if err == nil && len(open) > 0 {
			_, err = ctl.Acknowledge(ctx, id, admin.Acknowledgement{Warnings: open, Because: "a test"})
		}
		var read admin.Proposal
		if err == nil {
			read, err = ctl.Proposal(ctx, id, "arm", "")
		}
		if err == nil {
			_, err = ctl.Act(ctx, id, "arm", admin.Acting{Digest: read.Digest})
		}
		if err != nil {
			p.t.Logf("%s: %v", id, err)
		}
		return err == nil
	})
}

// active has the carrier show the number of an order as active.
func (p *ports) active(i int) {
	o := &p.orders[i]
	o.Status, o.Updated, o.Numbers[0].Status = "ported", time.Now(), "Active"
	p.carrier.Set(*o)
}

func (p *ports) ring(edge, i int) {
	p.t.Helper()
	r, err := p.hook.Request(fmt.Sprintf("http://127.0.0.9:%d/v1/carriers/telnyx/webhook", p.labs[edge].Port("8080")), p.orders[i].ID, time.Now())
	if err != nil {
		p.t.Fatal(err)
	}
	if answer, err := http.DefaultClient.Do(r); err != nil || answer.StatusCode != http.StatusNoContent {
		p.t.Fatalf("a webhook: %v %v", answer, err)
	} else {
		_ = answer.Body.Close()
	}
}

// Calls go on while a carrier activates numbers, one after the other: each flips on every edge
// as soon as the carrier shows it as active, whether it was asked to or rings, and no call lands
// on the wrong side. With more than four ACTIVATIONS, it reports how long they took, and then kills the
// edge that talks to the carrier at every step of an activation.
func TestActivatedNumbersFlipOnEveryEdge(t *testing.T) {
	testenv.Parallel(t)
	count := testenv.Count(t, "ACTIVATIONS", 4, 60)
	measured := count > 4
	const steps = 4
	spare := 0
	if measured {
		spare = steps
	}
	p := openPorts(t, count+spare)
	callers := p.calls(count)
	var took [2][]time.Duration // by webhook, and asked for
	after := p.last()
	for i := range count {
		if measured {
			time.Sleep(time.Duration(rand.IntN(700)) * time.Millisecond) // so that no clock of an edge beats in time with this one
		}
		how := i % 2
		if how == 1 {
			if _, err := p.ctl[i%3].Activate(t.Context(), p.id(i), admin.Activating{}); err != nil {
				t.Fatal(err)
			}
		}
		began := time.Now()
		p.active(i)
		if how == 0 {
			p.ring(i/2%3, i)
		}
		var at time.Time
		after, at = p.flip(after)
		took[how] = append(took[how], at.Sub(began))
	}
	for how, name := range []string{"after a webhook", "asked for"} {
		all := took[how]
		slices.Sort(all)
		t.Logf("from active at the carrier to a revision in every edge's journal, %s: p50 %s, p99 %s, %d numbers", name, all[len(all)/2], all[len(all)*99/100], len(all))
	}
	for i := range count {
		p.flipped(i)
	}
	callers()
	p.proved(fmt.Sprintf("%d flips", count))
	if measured {
		p.killed(count)
	}
}

// Two of three edges are up when the carrier is to be asked. No flip would be agreed on without the
// third, and calls would go on to a provider that has lost the numbers: so the carrier is not asked,
// people are told, and all goes on by itself when the edge is back.
func TestAnActivationWaitsForASilentEdge(t *testing.T) {
	t.Parallel()
	p := openPorts(t, 1)
	asks := p.holder("activations")
	down := (asks + 1) % 3
	p.edges[down].Kill()
	after := p.last()
	if _, err := p.ctl[asks].Activate(t.Context(), p.id(0), admin.Activating{At: time.Now().Add(7 * time.Second).UTC().Format(time.RFC3339Nano)}); err != nil {
		t.Fatal(err)
	}
	lab.Until(t, patience, "people to be told", func() bool {
		all, err := p.chain.Entries(t.Context(), after, 1000)
		return err == nil && slices.ContainsFunc(all, func(e ledger.Entry) bool { return e.Kind() == "activation_waits" })
	})
	asked := func() bool {
		return slices.ContainsFunc(p.carrier.Changed(), func(s string) bool { return strings.HasSuffix(s, "/actions/activate") })
	}
	if asked() {
		t.Fatal("the carrier was asked while an edge was silent")
	}
	p.edges[down] = p.labs[down].Serve(fmt.Sprintf("edge-%d", down+1))
	lab.Until(t, patience, "the carrier to be asked", asked)
	callers := p.calls(1)
	p.active(0)
	p.flip(after)
	p.flipped(0)
	callers()
	p.proved("1 flip")
}

// last is the newest entry of the journal.
func (p *ports) last() (id string) {
	p.t.Helper()
	for {
		all, err := p.chain.Entries(p.t.Context(), id, 1000)
		if err != nil {
			p.t.Fatal(err)
		}
		if len(all) == 0 {
			return id
		}
		id = all[len(all)-1].ID
	}
}

// flip waits for the next revision that evidence has proposed to be in force, and says since when.
func (p *ports) flip(after string) (id string, at time.Time) {
	p.t.Helper()
	revision := ""
	lab.Until(p.t, patience, "a committed flip", func() bool {
		all, err := p.chain.Entries(p.t.Context(), after, 1000)
		if err != nil {
			p.t.Fatal(err)
		}
		for i := range all {
			switch e := &all[i]; {
			case e.Kind() == "proposed" && e.Get("who") == "evidence":
				revision = e.Get("revision")
			case e.Kind() == "committed" && e.Get("revision") == revision:
				id, at = e.ID, e.At()
				return true
			}
			after = all[i].ID
		}
		return false
	})
	return id, at
}

func (p *ports) flipped(i int) {
	p.t.Helper()
	lab.Until(p.t, patience, "the order to know of its flip", func() bool {
		c, err := p.ctl[0].Cutover(p.t.Context(), p.id(i))
		return err == nil && (c.Phase == "flipped" || c.Phase == "settled")
	})
}

// calls has callers dial the numbers at every edge until it is ended.
func (p *ports) calls(count int) (end func()) {
	p.t.Helper()
	var b strings.Builder
	b.WriteString("RANDOM\n")
	for i := range count {
		fmt.Fprintf(&b, "%s;100;caller\n", p.orders[i].Numbers[0].Number)
	}
	numbers := p.file("calls.csv", b.String())
	var all []*lab.Sipp
	for _, id := range []string{"legacy-a", "speakops-a"} {
		all = append(all, p.labs[0].Gateway(id, "uas_fleet", 0, "-default_behaviors", "none", "-timeout", "600s"))
	}
	for i, l := range p.labs {
		all = append(all, l.CallAt("127.0.0.1", "uac_fleet", "-inf", numbers, "-key", "edge", fmt.Sprint(i+1), "-r", "10", "-default_behaviors", "none", "-timeout", "600s"))
	}
	return func() {
		p.t.Helper()
		for _, s := range slices.Backward(all) { // the gateways last
			s.Signal(syscall.SIGUSR1)
			lab.Until(p.t, patience, s.Name+" to end", s.Ended)
		}
	}
}

// killed kills the edge that talks to the carrier before and after each request of an activation.
func (p *ports) killed(first int) {
	p.t.Helper()
	for n, step := range []string{"before GET", "before POST", "after POST", "after GET"} {
		i := first + n
		asks := p.holder("activations")
		after := p.last()
		if _, err := p.ctl[(asks+1)%3].Activate(p.t.Context(), p.id(i), admin.Activating{At: time.Now().Add(2 * time.Second).UTC().Format(time.RFC3339Nano)}); err != nil {
			p.t.Fatal(err)
		}
		var once sync.Once
		dead := make(chan struct{})
		p.carrier.Watch(func(at string) {
			if strings.HasPrefix(at, step) && strings.Contains(at, p.orders[i].ID) {
				once.Do(func() { p.edges[asks].Kill(); close(dead) })
			}
		})
		<-dead
		p.carrier.Watch(nil)
		began := time.Now()
		p.edges[asks] = p.labs[asks].Serve(fmt.Sprintf("edge-%d", asks+1))
		lab.Until(p.t, patience, "the carrier to be asked", func() bool {
			return slices.ContainsFunc(p.carrier.Changed(), func(s string) bool { return strings.HasSuffix(s, p.orders[i].ID+"/actions/activate") })
		})
		p.active(i)
		p.flip(after)
		p.flipped(i)
		p.t.Logf("the edge that talks to the carrier killed %s: flipped %s later", step, time.Since(began).Round(time.Millisecond))
	}
	p.proved(fmt.Sprintf("%d flips", first+4))
}
