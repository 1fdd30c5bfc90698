//go:build nightly

package churn

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Each setup opens a site and returns the fault to inject into it.
var faults = map[string]func(*testing.T) (*site, func()){
	"scale from 3 to 8 to 3": func(t *testing.T) (*site, func()) {
		s := openSite(t, "remove")
		return s, func() {
			for range 5 {
				s.add().start()
			}
			s.untilMembers(8)
			for i, e := range s.edges[3:] { // as a drain, and as a container with --on-term restart
				e.Signal([]syscall.Signal{syscall.SIGTERM, syscall.SIGUSR2}[i%2])
			}
			s.untilMembers(3)
		}
	},
	"an edge is killed": func(t *testing.T) (*site, func()) {
		s := openSite(t, "remove")
		return s, func() {
			s.edges[2].Kill()
			s.untilWebhook("2 of 3 edges have had no contact with it")
		}
	},
	"an edge is partitioned from Redis": func(t *testing.T) (*site, func()) {
		s := openSite(t, "remove")
		return s, func() {
			s.edges[2].relay.setCut(true)
			s.untilWebhook("was fenced")
			s.untilCalls(stable, "503", s.edges[2])
		}
	},
	"a disk fills up": func(t *testing.T) (*site, func()) {
		s := openSite(t, "remove")
		full := s.addOnSmallDisk()
		return s, func() { full.FillDisk() }
	},
	"Sentinel fails over": func(t *testing.T) (*site, func()) {
		master := lab.NewRedis(t)
		lab.NewRedis(t).Follow(t, master)
		s := newSite(t, master, "remove", fmt.Sprintf("  mode: sentinel\n  sentinel_master: numbers\n  addresses: [ %q ]\n", lab.Sentinel(t, master)))
		s.open()
		return s, master.Kill
	},
	"Cluster fails over": func(t *testing.T) (*site, func()) {
		masters := lab.RedisCluster(t)
		owner := replicateChain(t, masters)
		s := newSite(t, masters[0], "remove", fmt.Sprintf("  mode: cluster\n  addresses: [ %q, %q, %q ]\n", masters[0].Addr(), masters[1].Addr(), masters[2].Addr()))
		s.open()
		return s, owner.Kill
	},
}

// replicateChain adds a replica to the master that has the chain, and returns that master.
func replicateChain(t *testing.T, masters []*lab.Redis) *lab.Redis {
	t.Helper()
	ctx, bus := t.Context(), lab.FreePort(t)
	replica := lab.NewRedis(t, "--cluster-enabled", "yes", "--cluster-node-timeout", "2000", "--cluster-port", fmt.Sprint(bus))
	r := replica.Client()
	defer r.Close()
	owner := masters[int(r.ClusterKeySlot(ctx, "{chain}").Val())*len(masters)/16384]
	m := owner.Client()
	defer m.Close()
	lab.Until(t, patience, "the replica", func() bool {
		m.Do(ctx, "CLUSTER", "MEET", "127.0.0.1", replica.Port, bus)
		if !strings.Contains(r.Info(ctx, "replication").Val(), "role:slave") {
			r.ClusterReplicate(ctx, m.ClusterMyID(ctx).Val())
		}
		return strings.Contains(r.Info(ctx, "replication").Val(), "master_link_status:up") && strings.Contains(r.ClusterInfo(ctx).Val(), "cluster_known_nodes:4")
	})
	return owner
}

// With silent_edge: remove, an arming, a proven port and an automatic rollback all complete without
// an operator, whichever fault hits the fleet while they are under way.
func TestNoFaultNeedsAnOperator(t *testing.T) {
	t.Parallel()
	for name, setup := range faults {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, inject := setup(t)
			a := s.edges[0]
			arming := s.plan(1, "mode: manual")
			proven := s.plan(2, "mode: on_evidence, evidence: { provider_webhook: true }")
			broken := s.plan(brokenPort, autoRollback)
			s.arm(proven)
			s.arm(broken)
			a.ctl(0, "flip", broken, "--yes")

			// The pause keeps the arming from completing before the fault.
			s.edges[1].Signal(syscall.SIGSTOP)
			arm := a.lab.BeginCutoverctl(token, "arm", arming, "--yes")
			s.until("the arming to be proposed", func() bool { c, err := a.api.Chain(t.Context()); return err == nil && c.Pending != nil })
			began := time.Now()
			time.AfterFunc(200*time.Millisecond, func() { s.edges[1].Signal(syscall.SIGCONT) })
			signaled := make(chan error, 1)
			go func() { time.Sleep(100 * time.Millisecond); signaled <- signal(t.Context(), a, proven) }()
			inject()

			if err := <-signaled; err != nil {
				t.Fatalf("the signal was rejected: %v", err)
			}
			// An edge that dies after it has agreed cannot confirm the commit, and arm reports that.
			if code, _ := arm.Wait(patience); code != 0 && !strings.Contains(arm.Text(), "the change is committed") {
				t.Fatalf("arm: exit code %d\n%s", code, arm.Text())
			}
			s.untilPhase(arming, "armed")
			s.untilPhase(proven, "flipped")
			t.Logf("armed and flipped %s after the fault", time.Since(began).Round(time.Second))
			s.untilPhase(broken, "rolled_back")
			t.Logf("rolled back after %s; %d revisions aborted", time.Since(began).Round(time.Second), len(s.journal("aborted")))
			s.untilCalls(2, "speakops-a", a, s.edges[1])
			s.untilCalls(brokenPort, "legacy-a", a, s.edges[1])
			s.mustPassAudit()
		})
	}
}

// signal reports a port as a provider's webhook does: it repeats the request only after a 503.
func signal(ctx context.Context, e *edge, id string) error {
	for {
		err := e.api.Do(ctx, http.MethodPost, "/v1/cutovers/"+id+"/signals", nil, admin.Signal{Kind: "provider_webhook", PublicNumber: number(2), Source: "telnyx"}, nil)
		if p, ok := err.(*admin.Problem); !ok || p.Status != http.StatusServiceUnavailable { //nolint:errorlint // the client does not wrap it
			return err
		}
		time.Sleep(time.Second)
	}
}

// With silent_edge: wait, a proven port pages, keeps its signal and flips once the edge is declared off.
func TestProvenPortWaitsForADeadEdge(t *testing.T) {
	t.Parallel()
	s := openSite(t, "wait")
	a := s.edges[0]
	id := s.plan(2, "mode: on_evidence, evidence: { provider_webhook: true }")
	s.arm(id)
	s.edges[2].Kill()
	if err := signal(t.Context(), a, id); err != nil {
		t.Fatal(err)
	}
	s.untilWebhook("flip_blocked")
	before := len(s.journal("aborted"))
	s.untilWebhook("edge_silent")
	if n := len(s.journal("aborted")) - before; n > 1 { // one may have been pending
		t.Errorf("%d more revisions were aborted after the edge was known to be down", n)
	}
	a.ctl(0, "edges", "declare-off", "edge-3", "--reason", "gone", "--yes")
	s.untilPhase(id, "flipped")
	s.mustPassAudit()
}

// An edge that is cut off from Redis and from all other edges is removed although it runs. This is
// the remaining risk, and the audit names the calls that it misroutes.
func TestAuditNamesCallsOfAnIsolatedEdge(t *testing.T) {
	t.Parallel()
	s := openSite(t, "remove")
	a, c := s.edges[0], s.edges[2]
	id := s.flip(1)
	c.relay.setCut(true)
	c.stop(syscall.SIGKILL)
	c.lab.SetKey(strings.Repeat("x", 32)) // no other edge accepts its requests or its responses
	c.start()
	s.untilWebhook("2 of 3 edges have had no contact with it")
	a.ctl(0, "rollback", id, "--yes")
	s.untilCalls(1, "legacy-a", a)
	s.untilCalls(1, "speakops-a", c)
	if out, code := s.audit(); code != 4 || !strings.Contains(out, "was handled by edge-3, an edge that edge-") {
		t.Errorf("sipedge audit: exit code %d\n%s", code, out)
	}
}
