package integration

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// buildRelease builds the programs of a release from the history and returns their directory. It
// uses the flags of the packages, so that most of the build is cached, and runs at low priority.
// If SIPEDGE_RELEASES names a directory with a subdirectory for the commit, that one is used.
func buildRelease(t *testing.T, commit string) (dir string) {
	t.Helper()
	lab.Need(t, "redis-server", "sipp", "sh", "git", "tar", "nice")
	if built := os.Getenv("SIPEDGE_RELEASES"); built != "" {
		if _, err := os.Stat(filepath.Join(built, commit)); err == nil {
			return filepath.Join(built, commit)
		}
	}
	sources, dir := t.TempDir(), t.TempDir()
	runIn(t, lab.Root(), nil, "sh", "-c", `git archive "$1" go.mod go.sum cmd configs cutover ratelimit routing sipedge | tar -x -C "$2"`, "sh", commit, sources)
	runIn(t, sources, []string{"CGO_ENABLED=0"}, "nice", "-n", "19", "go", "build", "-trimpath", "-o", dir, "./cmd/sipedge", "./cmd/cutoverctl")
	return dir
}

// Three edges of the first release are replaced one after the other, below a call each, while a cutover
// is armed; one goes back and comes again. New calls go to the edges that are up. Then the cutover flips.
// No call is lost.
func TestUpgradeBesideCalls(t *testing.T) {
	t.Parallel()
	last := buildRelease(t, "c9ddec5")
	p := openPartyOf(t, last, 10)
	p.armed(later())
	const number = "+12025550003"
	// long is for a machine that is busy: SIPp ends by itself after 40 s.
	long := []string{"-timeout", "600s", "-timeout_error"}
	legacy := p.labs[0].Gateway("legacy-a", "uas_answered", 3*(len(p.edges)+2), long...)
	replace := func(i int, by string) {
		t.Helper()
		up := p.labs[i].Call("uac_answered", number, "legacy-a", append(long, "-d", "5000")...)
		up.Has("\nACK sip:")
		p.edges[i].Signal(syscall.SIGUSR2)
		if code, ended := p.edges[i].Wait(patience); !ended || code != 0 {
			t.Fatalf("edge %d: ended %v, exit code %d", i+1, ended, code)
		}
		p.labs[(i+1)%len(p.labs)].Call("uac_answered", number, "legacy-a", long...).PassedWithin(patience)
		p.labs[i].Use(by)
		p.edges[i] = p.labs[i].Serve(fmt.Sprintf("edge-%d", i+1))
		up.PassedWithin(patience)
		p.labs[i].Call("uac_answered", number, "legacy-a", long...).PassedWithin(patience)
		if x := answer[admin.Cutover](p, viv, i, "cutovers", "c-7"); x.Phase != "armed" {
			t.Errorf("after edge %d was replaced the cutover is %s", i+1, x.Phase)
		}
	}
	for i := range p.edges {
		replace(i, "")
	}
	replace(1, last)
	replace(1, "")
	legacy.PassedWithin(patience)

	speakops := p.labs[0].Gateway("speakops-a", "uas_answered", len(p.edges), long...)
	p.soon()
	p.everywhere("the flip", "speakops")
	for _, l := range p.labs {
		l.Call("uac_answered", number, "speakops-a", long...).PassedWithin(patience)
	}
	speakops.PassedWithin(patience)
}

// A fleet of 09cfe21 has enough armed cutovers for the current release to journal revisions as
// changes. Its edges are upgraded one at a time, each during a call, and after every step each
// edge, old or new, arms another cutover. One edge is killed, and one is downgraded and upgraded
// again. No cutover, call or journal entry is lost.
func TestRollingUpgradeWithArmedCutovers(t *testing.T) {
	t.Parallel()
	const armedBefore, number = 33, "+12025550003"
	old := buildRelease(t, "09cfe21")
	p := openPartyOf(t, old, 1, lab.Edit{Old: "settle_grace: 1s", New: "settle_grace: 1h, require_second_person: false"})
	var api [3]*client.Client
	for i, l := range p.labs {
		var err error
		if api[i], err = client.New(client.Options{Edge: fmt.Sprint("127.0.0.1:", l.Port("8080")), Token: anna}); err != nil {
			t.Fatal(err)
		}
		defer api[i].Close()
	}
	long := []string{"-timeout", "600s", "-timeout_error"}
	legacy := p.labs[0].Gateway("legacy-a", "uas_answered", len(p.edges), long...)

	// Each cutover moves one number. The first, c-7, has the one that is called.
	at, armed := later(), 0
	records := "public_number,number_type,porting_state,routing_authority,current_serving_provider,customer_assignment\n"
	for i := range 50 {
		records += fmt.Sprintf("+1202555%04d,local,foc_confirmed,legacy,north,of-c-%d\n", 3+i, 7+i)
	}
	p.labs[0].ImportFile(p.file("more.csv", records))
	template, err := os.ReadFile(p.plan(at))
	if err != nil {
		t.Fatal(err)
	}
	armNext := func(edge int) {
		t.Helper()
		id, n := fmt.Sprint("c-", 7+armed), fmt.Sprintf("+1202555%04d", 3+armed)
		text := strings.NewReplacer("c-7", id, "o-1007", "o-"+id, "cust-1", "of-"+id, "+12025550000 - +12025550000", n).Replace(string(template))
		planAndArm(t, api[edge], id, text)
		armed++
	}
	checkAllArmed := func(after string) {
		t.Helper()
		for i, reader := range api {
			lab.Until(t, patience, fmt.Sprintf("edge %d to have %d armed cutovers after %s", i+1, armed, after), func() bool {
				all, _ := reader.Cutovers(t.Context())
				return armed == len(slices.DeleteFunc(all, func(c admin.Cutover) bool { return c.Phase != "armed" || len(c.Steps) != 1 || !c.Steps[0].At.Equal(at) }))
			})
		}
	}
	restart := func(i int, signal syscall.Signal, programs string) {
		t.Helper()
		p.edges[i].Signal(signal)
		if _, ended := p.edges[i].Wait(patience); !ended {
			t.Fatalf("edge %d does not stop", i+1)
		}
		p.labs[i].Use(programs)
		p.edges[i] = p.labs[i].Serve(fmt.Sprint("edge-", i+1))
	}
	for range armedBefore {
		armNext(0)
	}
	before := answer[admin.FleetList](p, viv, 0, "edges").Edges
	for i := range p.edges {
		call := p.labs[i].Call("uac_answered", number, "legacy-a", append(long, "-d", "5000")...)
		call.Has("\nACK sip:")
		restart(i, syscall.SIGUSR2, "")
		for edge := range p.edges {
			armNext(edge)
		}
		checkAllArmed(fmt.Sprint("the upgrade of edge ", i+1))
		call.PassedWithin(patience)
	}
	legacy.PassedWithin(patience)
	restart(2, syscall.SIGKILL, "")
	after := answer[admin.FleetList](p, viv, 0, "edges").Edges
	if !slices.EqualFunc(before, after, func(a, b admin.FleetEdge) bool { return a.Edge == b.Edge && b.Member }) {
		t.Errorf("an edge lost its identity: %+v, then %+v", before, after)
	}
	// A drained edge leaves the fleet, and the older release has to join it again.
	restart(1, syscall.SIGTERM, old)
	armNext(1)
	checkAllArmed("a crash and a downgrade")
	restart(1, syscall.SIGTERM, "")
	checkAllArmed("the last upgrade")
	after = slices.DeleteFunc(answer[admin.FleetList](p, viv, 0, "edges").Edges, func(e admin.FleetEdge) bool { return !e.Member || e.Off })
	if len(after) != len(before) {
		t.Errorf("the members were %+v, and are now %+v", before, after)
	}

	speakops := p.labs[0].Gateway("speakops-a", "uas_answered", len(p.edges), long...)
	p.soon()
	p.everywhere("the flip", "speakops")
	for _, l := range p.labs {
		l.Call("uac_answered", number, "speakops-a", long...).PassedWithin(patience)
	}
	speakops.PassedWithin(patience)
	if v := answer[admin.JournalVerdict](p, viv, 0, "journal", "verify"); !v.Whole {
		t.Errorf("the journal: %+v", v)
	}
	p.proved(fmt.Sprint(armed, " flips; 6 calls checked against the journal"))
}

// planAndArm submits a plan, accepts its warnings and arms it, retrying while the fleet is busy.
func planAndArm(t *testing.T, api *client.Client, id, plan string) {
	t.Helper()
	ctx := t.Context()
	arm := func() error {
		planned, err := api.Plan(ctx, admin.PlanFile{Text: plan})
		if err != nil {
			return err
		}
		ack := admin.Acknowledgement{Because: "a test"}
		for _, f := range planned.Lint.Findings {
			if f.Severity == "warning" {
				ack.Warnings = append(ack.Warnings, f.Name)
			}
		}
		if len(ack.Warnings) > 0 {
			if _, err := api.Acknowledge(ctx, id, ack); err != nil {
				return err
			}
		}
		proposal, err := api.Proposal(ctx, id, "arm", "")
		if err == nil {
			_, err = api.Act(ctx, id, "arm", admin.Acting{Digest: proposal.Digest})
		}
		return err
	}
	lab.Until(t, patience, id+" to be armed", func() bool {
		if err := arm(); err != nil {
			t.Logf("arm %s: %v", id, err)
			time.Sleep(200 * time.Millisecond) // stay below the API's rate limit
		}
		c, err := api.Cutover(ctx, id)
		return err == nil && c.Phase == "armed"
	})
}
