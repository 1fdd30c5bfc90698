package office

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/testenv"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// asksAndDies does what an edge does that crashes before the fleet answers.
func (h *fixture) asksAndDies(action, at string) {
	h.t.Helper()
	shown, err := h.Proposal(h.t.Context(), "c-1", action, at)
	h.must(err)
	c, err := h.changes.Authorize(h.t.Context(), person(anna), change.Command{Cutover: "c-1", Action: order.Action(action), At: at, Digest: shown.Digest})
	h.must(err)
	_, err = h.changes.Propose(h.t.Context(), h.registers(c))
	h.must(err)
}

// registers stores anna's request for a change without proposing it.
func (h *fixture) registers(c change.Change) change.Batch {
	h.t.Helper()
	b := change.NewBatch("anna", c)
	h.must(h.changes.Register(h.t.Context(), b))
	return b
}

// journaled is what the journal says of orders, line by line.
func (h *fixture) journaled() []string {
	h.t.Helper()
	entries, err := h.Entries(h.t.Context(), "", 500)
	h.must(err)
	var all []string
	for _, e := range entries {
		if e.Order != "" {
			all = append(all, e.Kind+" by "+e.Who)
		}
	}
	return all
}

func (h *fixture) asked() []orders.Request {
	h.t.Helper()
	p, err := h.db.orders.read(h.t.Context(), "o-1")
	h.must(err)
	return p.Value.Requests
}

// An edge may crash after its revision is committed. Another edge then writes the entries
// that the first one would have written.
func TestACrashAfterTheCommitChangesNoOutcome(t *testing.T) {
	testenv.Need(t, "redis-server")
	at := time.Now().Add(30 * time.Minute).Truncate(time.Second)
	later := at.Add(time.Minute).UTC().Format(time.RFC3339)
	said := map[string][]string{}
	for name, do := range map[string]func(h *fixture, action string){
		"it lives": func(h *fixture, action string) {
			if action != "move" {
				h.must(h.acts(action))
				return
			}
			p, err := h.Proposal(h.t.Context(), "c-1", "move", later)
			h.must(err)
			_, err = h.Move(h.t.Context(), anna, "c-1", admin.Moving{Acting: admin.Acting{Digest: p.Digest}, At: later})
			h.must(err)
		},
		"it dies": func(h *fixture, action string) {
			when := ""
			if action == "move" {
				when = later
			}
			h.asksAndDies(action, when)
			h.until(action+" to be written down", func() bool { return len(h.asked()) == 0 })
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newFixture(t)
			h.goes(h.Run)
			h.plansIn("manual", at)
			h.acknowledges()
			for _, action := range []string{"arm", "cancel", "arm", "move", "cancel", "arm", "flip"} {
				do(h, action)
				if action == "cancel" {
					h.until("the cutover to be cancelled, and out of the schedule", func() bool {
						c, err := h.Cutover(t.Context(), "c-1")
						h.must(err)
						return c.Phase == "cancelled" && c.Revision == nil
					})
				}
			}
			h.reaches(order.Flipped)
			do(h, "rollback")
			h.reaches(order.RolledBack)
			// The watcher writes on its own timer, if that rings between the flip and the rollback.
			said[name] = slices.DeleteFunc(h.journaled(), func(entry string) bool { return entry == "watched by watch" })
		})
	}
	if lives, dies := said["it lives"], said["it dies"]; !slices.Equal(lives, dies) || len(lives) == 0 {
		t.Errorf("an edge that lives writes\n  %s\nand for one that dies another writes\n  %s", strings.Join(lives, "\n  "), strings.Join(dies, "\n  "))
	}
}

// An arming that an edge refuses leaves the order as it was, whoever hears of it.
func TestARefusedArmingIsWrittenDown(t *testing.T) {
	h := newFixture(t)
	h.goes(h.Run)
	h.plans(time.Now().Add(30 * time.Minute).Truncate(time.Second))
	h.acknowledges()
	d, err := h.changes.State(t.Context(), "c-1")
	h.must(err)
	b := h.registers(change.Change{State: d, Action: order.ArmAction})
	n, _ := h.table.Get(h.order().Numbers[0])
	n.RoutingAuthority, n.Revision = routing.SpeakOps, n.Revision+1
	h.table.Put(n)
	if _, err := h.changes.Propose(t.Context(), b); err == nil {
		t.Fatal("the edge takes it")
	}
	h.until("the order to be free", func() bool { return h.order().Live == nil })
	if all := h.journaled(); all[len(all)-1] != "arm_failed by anna" {
		t.Errorf("the journal ends with %q", all)
	}
}

// What suspends an order may come between an arming's announcement and its proposal. The
// order is cancelling until it is certain what becomes of the proposal, and is not armed
// in the end.
func TestAnExceptionOvertakesAnArming(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	h.goes(h.Run)
	h.plans(time.Now().Add(30 * time.Minute).Truncate(time.Second))
	h.acknowledges()
	d, err := h.changes.State(t.Context(), "c-1")
	h.must(err)
	b := h.registers(change.Change{State: d, Action: order.ArmAction})
	_, err = h.Tell(t.Context(), bo, "o-1", []byte(`{"event":"exception_raised","exception":{"kind":"jeopardy","side":"losing","reason":"late"}}`))
	h.must(err)
	if l := h.order().Live; l == nil || l.Phase != order.Cancelling {
		t.Errorf("it may still be armed, and the order says %+v", l)
	}
	_, err = h.changes.Propose(t.Context(), b)
	h.must(err)
	h.until("the order to be in jeopardy", func() bool { return h.order().PortingState == routing.Jeopardy })
	h.until("nothing to lie ahead", func() bool { return h.run.Pair().Committed.Cutover("c-1") == nil })
}

// Two people may act at once. What one has cancelled does not flip because the other has
// moved it in the same moment.
func TestAMoveDoesNotReviveACancelledCutover(t *testing.T) {
	h := newFixture(t)
	at := time.Now().Add(30 * time.Minute).Truncate(time.Second)
	h.plans(at)
	h.acknowledges()
	h.must(h.acts("arm"))
	d, err := h.changes.State(t.Context(), "c-1")
	h.must(err)
	b := h.registers(change.Change{State: d, Action: change.Move, At: at.Add(time.Minute)})
	cancelled, err := h.run.Cancel(t.Context(), "bo", "c-1")
	h.must(err)
	_, _, err = h.orders.Record(t.Context(), "bo", "o-1", order.CutoverCancelled{Revision: cancelled.Revision.ID, Cancels: d.Live().Revision})
	h.must(err)
	_, err = h.changes.Propose(t.Context(), b)
	h.must(err)
	if c := h.run.Pair().Committed.Cutover("c-1"); c == nil || len(c.Turns) != 1 {
		t.Fatalf("the move came too late for this test: %+v", c)
	}
	h.must(h.sweep())
	if c := h.run.Pair().Committed.Cutover("c-1"); c != nil && len(c.Turns) > 0 {
		t.Errorf("a cancelled cutover flips: %+v", c)
	}
	if left := h.asked(); len(left) > 0 {
		t.Errorf("%+v", left)
	}
}

// A port may be activated a moment after its flip, before the sweeper has looked.
func TestAnOrderIsUpToDateBeforeItIsTold(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	h.plans(time.Now().Add(30 * time.Minute).Truncate(time.Second))
	h.acknowledges()
	h.must(h.acts("arm"))
	h.must(h.acts("flip"))
	flip := h.run.Pair().Committed.Cutover("c-1").Last()
	h.until("the instant to pass", func() bool { return h.changes.Passed(flip) })
	h.activated()
	if o := h.order(); o.PortingState != routing.Ported || o.Live.Phase != order.Flipped {
		t.Errorf("%s %+v", o.PortingState, o.Live)
	}
}
