package office

import (
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/monitor"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
)

// The edge that judges dies: before it has asked the fleet, or after the fleet has agreed.
// Another goes on. The numbers go back by one revision, and the journal says so once.
func TestAnotherEdgeFinishesARollback(t *testing.T) {
	for name, asked := range map[string]bool{"before it asked": false, "after it asked": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.more = `,"watch":{"test_numbers":["+12025550000"]},"rollback":{"auto":{"within":"30m"}}`
			stop := h.goes(h.Run)
			h.flips()
			h.until("a first verdict", func() bool { return h.watch().Finding != "" })
			stop()
			rev := runner.NewRevisionID()
			p, err := h.db.watches.read(t.Context(), "c-1")
			h.must(err)
			next := p.Value
			next.Rollback = monitor.AutoRollback{State: monitor.RollbackRunning, At: h.now(), Revision: rev}
			_, err = h.db.watches.write(t.Context(), p, next, ledger.Note{})
			h.must(err)
			if asked {
				_, err = h.run.Apply(t.Context(), rev, monitor.Author, runner.TurnEdit("rollback", "c-1", routing.Legacy, time.Time{}))
				h.must(err)
			}
			h.goes(h.Run)
			h.until("an end of it", func() bool { return h.watch().Rollback != string(monitor.RollbackRunning) })
			d, err := h.changes.State(t.Context(), "c-1")
			h.must(err)
			if cc := d.Timeline(); h.watch().Rollback != string(monitor.RollbackDone) || len(cc.Turns) != 2 || cc.Final() != routing.Legacy || !h.changes.Passed(cc.Last()) {
				t.Errorf("%+v, the steps are %+v", h.watch(), cc.Turns)
			}
			ends := 0
			for _, kind := range h.watchWrote() {
				if kind == "auto_rollback_done" {
					ends++
				}
			}
			if status, err := h.o.Chain.Status(t.Context(), rev); ends != 1 || err != nil || !slices.Contains(status.Passed, rev) {
				t.Errorf("%d entries that it is done; revision %s among %v, %v", ends, rev, status.Passed, err)
			}
		})
	}
}

// A person is faster than the rule: it does not claim to have acted.
func TestTheRuleClaimsNoRollbackOfAPerson(t *testing.T) {
	t.Parallel()
	h, _ := newWatched(t)
	h.flips()
	h.until("a first verdict", func() bool { return h.watch().Finding != "" })
	_, err := h.run.Turn(t.Context(), "bo", "rollback", "c-1", routing.Legacy, time.Time{})
	h.must(err)
	h.until("the rule to begin", func() bool {
		p, err := h.db.watches.read(t.Context(), "c-1")
		h.must(err)
		next := p.Value
		next.Rollback = monitor.AutoRollback{State: monitor.RollbackRunning, At: h.now(), Revision: runner.NewRevisionID()}
		_, err = h.db.watches.write(t.Context(), p, next, ledger.Note{})
		h.must(docstore.IgnoreConflict(err))
		return err == nil
	})
	h.until("an end of it", func() bool { return h.watch().Rollback != string(monitor.RollbackRunning) })
	if is := h.watch(); is.Rollback != string(monitor.RollbackFailed) || is.Because == "" {
		t.Errorf("%+v", is)
	}
}
