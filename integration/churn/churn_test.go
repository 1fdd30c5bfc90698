package churn

import (
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

func TestDrainedEdgeLeavesAndRestartsWithoutRedis(t *testing.T) {
	t.Parallel()
	s := openSite(t, "wait")
	a, b, c := s.edges[0], s.edges[1], s.edges[2]
	id := s.flip(1)

	before := s.untilMembers(3)
	b.stop(syscall.SIGUSR2)
	b.start()
	b.UntilReady()
	if after := s.untilMembers(3); !slices.Equal(before, after) {
		t.Errorf("a planned restart changed the members from %v to %v", before, after)
	}

	c.stop(syscall.SIGTERM)
	a.ctl(0, "rollback", id, "--yes")
	s.untilPhase(id, "rolled_back")
	s.untilMembers(2)

	// By its own journal, c would send the number to SpeakOps.
	s.redis.Kill()
	c.start()
	s.untilCalls(1, "legacy-a", c)
	a.Kill()
	b.Kill()
	s.untilCalls(1, "503", c)
	s.untilCalls(2, "503", c) // its port could have been armed and flipped
	s.untilCalls(stable, "legacy-a", c)

	s.redis.Start(t)
	a.start()
	b.start()
	s.untilMembers(3)
	s.untilCalls(1, "legacy-a", a, b, c)

	// The last edge stays a member, so it can start alone.
	c.stop(syscall.SIGTERM)
	b.stop(syscall.SIGTERM)
	last := s.untilMembers(1)
	a.stop(syscall.SIGTERM)
	a.start()
	a.UntilReady()
	if again := s.untilMembers(1); !slices.Equal(last, again) {
		t.Errorf("the last edge was %v and came back as %v", last, again)
	}
	s.mustPassAudit()
}

func TestDeclareOffFencesAPartitionedEdge(t *testing.T) {
	t.Parallel()
	s := openSite(t, "wait")
	a, c := s.edges[0], s.edges[2]
	id := s.flip(1)
	c.relay.setCut(true)
	s.until("declare-off", func() bool {
		_, code := a.lab.CutoverctlAs(token, "edges", "declare-off", c.name, "--reason", "partitioned", "--yes")
		return code == 0
	})
	var code int
	var body string
	s.until("a response from the fenced edge", func() bool { code, body = c.Get("/readyz"); return code != 0 })
	if code != 503 || c.call(t.Context(), stable) == "legacy-a" {
		t.Errorf("the fenced edge still takes calls: %d %s", code, body)
	}
	a.ctl(0, "rollback", id, "--yes")
	s.untilCalls(1, "legacy-a", a)

	c.Kill()
	c.start()
	s.untilCalls(1, "503", c)
	c.relay.setCut(false)
	s.untilMembers(3)
	s.untilCalls(1, "legacy-a", c)
	s.mustPassAudit()
}

func TestEmergencySwitchNeedsNoRedis(t *testing.T) {
	t.Parallel()
	s := openSite(t, "wait")
	a, b, c := s.edges[0], s.edges[1], s.edges[2]
	id := s.flip(1)
	s.redis.Kill()
	c.Kill()

	if out := a.ctl(2, "emergency", id); !strings.Contains(out, "--to") || !strings.Contains(out, "--reason") {
		t.Errorf("the usage error does not name both missing flags:\n%s", out)
	}
	a.ctl(1, "emergency", "c-404", "--to", "legacy", "--reason", "a typo")
	a.ctl(1, "emergency", id, "--to", "legacy", "--for", "25h", "--reason", "too long")
	out := strings.Join(strings.Fields(a.ctl(3, "emergency", id, "--to", "legacy", "--for", "1h", "--reason", "SpeakOps is down")), " ")
	if !strings.Contains(out, "edge-2 applied") || !strings.Contains(out, "edge-3 NOT REACHED") {
		t.Errorf("the report is wrong: %s", out)
	}
	for _, e := range []*edge{a, b} {
		if got := e.call(t.Context(), 1); got == "speakops-a" || !strings.Contains(e.metrics(), "sipedge_emergency_numbers 1\n") {
			t.Errorf("%s has not applied the switch when the command returns: %s", e.name, got)
		}
	}
	s.untilWebhook("SpeakOps is down")

	a.Kill()
	b.Kill()
	b.start() // from its disk
	s.untilCalls(1, "legacy-a", b)
	c.start() // from b
	s.untilCalls(1, "legacy-a", c)

	s.redis.Start(t)
	a.start()
	a.UntilReady()
	s.untilMembers(3)
	s.until("the journal entry", func() bool { return len(s.journal("emergency")) > 0 })
	a.ctl(0, "emergency", id, "--end", "--reason", "fixed")
	s.untilCalls(1, "speakops-a", a, b, c)

	a.ctl(0, "emergency", number(stable), "--to", "speakops", "--for", "1s", "--reason", "expires")
	s.untilCalls(stable, "legacy-a", a, b, c)
	s.until("three journal entries", func() bool { return len(s.journal("emergency")) >= 3 })
	if n := len(s.journal("emergency")); n != 3 {
		t.Errorf("the journal has %d emergency entries, want 3", n)
	}
	s.mustPassAudit()
}

// addOnSmallDisk replaces the third edge with one whose disk can be filled.
func (s *site) addOnSmallDisk() *edge {
	s.t.Helper()
	s.edges[2].stop(syscall.SIGTERM)
	e := s.add()
	e.Edge = e.lab.ServeOnDisk(e.name, 16<<20)
	s.untilMembers(3)
	return e
}

func TestFullDiskDoesNotBlockChanges(t *testing.T) {
	t.Parallel()
	s := openSite(t, "wait")
	a, full := s.edges[0], s.addOnSmallDisk()
	full.FillDisk()
	id := s.flip(1)
	s.untilCalls(1, "speakops-a", full)
	a.ctl(0, "rollback", id, "--yes")
	s.untilCalls(1, "legacy-a", full)
	s.until("the edge to report its disk", func() bool {
		code, body := full.Get("/readyz")
		return code == 200 && strings.Contains(body, "disk_full") && strings.Contains(a.ctl(0, "edges"), "no space left")
	})
}

func TestFlushedRedisLosesNothing(t *testing.T) {
	t.Parallel()
	s := openSite(t, "wait")
	a := s.edges[0]
	id := s.plan(brokenPort, autoRollback)
	s.arm(id)
	backup := filepath.Join(a.lab.Dir, "fleet.backup")
	a.ctl(0, "backup", backup)
	s.untilCopied(id)

	rdb := s.redis.Client()
	defer rdb.Close()
	if err := rdb.FlushAll(t.Context()).Err(); err != nil {
		t.Fatal(err)
	}
	s.until("the cutover to be restored", func() bool {
		c, err := a.api.Cutover(t.Context(), id)
		if err != nil && strings.Contains(err.Error(), "not found") {
			t.Fatalf("while it is being restored: %v", err)
		}
		return err == nil && c.Phase == "armed"
	})
	if v, err := a.api.VerifyJournal(t.Context()); err != nil || v.Whole || len(v.Gaps) != 1 {
		t.Errorf("the journal that began after the loss: %+v, %v", v, err)
	}
	a.ctl(0, "restore", backup, "--yes")
	a.ctl(0, "restore", backup, "--yes")
	if v, err := a.api.VerifyJournal(t.Context()); err != nil || v.First != "1-1" || len(v.Breaks) > 0 || len(v.Gaps) != 1 || len(s.journal("asked")) != 1 {
		t.Errorf("the restored journal: %+v, %v", v, err)
	}

	a.ctl(0, "flip", id, "--yes")
	s.untilPhase(id, "rolled_back")
	s.mustPassAudit()
}
