package office

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

const keyPrefix = "speakops:chain:{chain}:"

// plansMany plans the manual cutovers c-0, c-1, ... with one number each, ready to be armed.
func (h *fixture) plansMany(n int) {
	h.t.Helper()
	wall := func(d time.Duration) string { return time.Now().Add(d).UTC().Format("2006-01-02T15:04:05") }
	for i := range n {
		planned, err := h.Plan(h.t.Context(), anna, admin.PlanFile{Text: fmt.Sprintf(`{"zone":"UTC","order":{"id":"o-%[1]d","kind":"port_in","number_type":"local","numbers":["+1202555000%[1]d"],"scope":"partial",
"losing_provider":"north","gaining_provider":"speakops","customer_assignment":"cust-1","checklist":{"e911":"done"},"account_validation":{"state":"validated"},
"loa":{"version":"1","signed":"2020-01-01T00:00:00Z"},"foc":{"version":"2","due":%q}},
"cutover":{"id":"c-%[1]d","purpose":"port_in","mode":"manual","on_close":"page","window_open":%[3]q,"window_close":%q}}`, i, wall(0), wall(-time.Hour), wall(time.Hour))})
		h.must(err)
		var warnings []string
		for _, f := range planned.Lint.Findings {
			warnings = append(warnings, f.Name)
		}
		_, err = h.Acknowledge(h.t.Context(), anna, fmt.Sprint("c-", i), admin.Acknowledgement{Warnings: warnings, Because: "a test"})
		h.must(err)
	}
}

// authorizes returns the change for an action on a cutover.
func (h *fixture) authorizes(id string, action order.Action) change.Change {
	h.t.Helper()
	p, err := h.Proposal(h.t.Context(), id, string(action), "")
	h.must(err)
	c, err := h.changes.Authorize(h.t.Context(), person(anna), change.Command{Cutover: id, Action: action, Digest: p.Digest})
	h.must(err)
	return c
}

func (h *fixture) phases() (all []string) {
	h.t.Helper()
	cutovers, err := h.Cutovers(h.t.Context())
	h.must(err)
	for _, c := range cutovers {
		all = append(all, c.Phase)
	}
	return all
}

// Operators who arm at the same time are never refused. Each starts while another's revision is
// pending, or before any is.
func TestConcurrentArmingsQueue(t *testing.T) {
	h := newFixture(t)
	h.goes(h.Run)
	h.plansMany(10)
	var wg sync.WaitGroup
	for i := range 10 {
		id := fmt.Sprint("c-", i)
		p, err := h.Proposal(t.Context(), id, "arm", "")
		h.must(err)
		wg.Go(func() {
			if c, err := h.Arm(t.Context(), anna, id, admin.Acting{Digest: p.Digest}); err != nil || c.State != "committed" {
				t.Errorf("%s: %s: %v", id, c.Says, err)
			}
		})
	}
	if wg.Wait(); !slices.Equal(h.phases(), slices.Repeat([]string{"armed"}, 10)) {
		t.Errorf("%v", h.phases())
	}
}

// pendingChain shows a pending revision to the linter.
type pendingChain struct {
	orders.Chain
	left time.Duration // until its deadline
}

func (c pendingChain) Status(ctx context.Context, asked ...cutover.RevisionID) (ledger.Status, error) {
	s, err := c.Chain.Status(ctx, asked...)
	s.Pending, s.Deadline = &cutover.Revision{ID: "r-9"}, s.Now.Add(c.left)
	return s, err
}

func TestOnlyAnOverdueRevisionBlocksArming(t *testing.T) {
	h := newFixture(t)
	h.plansMany(1)
	for left, blocking := range map[time.Duration]int{time.Second: 0, -time.Second: 1} {
		h.linter.Chain = pendingChain{h.o.Chain, left}
		if l, err := h.Lint(t.Context(), "c-0"); err != nil || l.Blocking != blocking {
			t.Errorf("%s before its deadline: %+v %v", left, l, err)
		}
	}
}

func TestOneRevisionCarriesManyChanges(t *testing.T) {
	h := newFixture(t)
	h.goes(h.Run)
	h.plansMany(3)
	submit := func(changes ...change.Change) error {
		t.Helper()
		result, err := h.changes.Submit(t.Context(), change.NewBatch("anna", changes...))
		h.must(err)
		return result.Err
	}
	arms := func() []change.Change {
		return []change.Change{h.authorizes("c-0", order.ArmAction), h.authorizes("c-1", order.ArmAction), h.authorizes("c-2", order.ArmAction)}
	}
	holds := func(side routing.RoutingAuthority) {
		n, _ := h.table.Get(12025550001)
		n.RoutingAuthority, n.Revision = side, n.Revision+1
		h.table.Put(n)
	}
	changes := arms()
	holds(routing.SpeakOps) // the edge refuses c-1
	if err := submit(changes...); err == nil || !slices.Equal(h.phases(), []string{"planned", "planned", "planned"}) {
		t.Fatalf("after a refusal of one change: %v, %v", h.phases(), err)
	}
	holds(routing.Legacy)
	before := h.run.Pair().Committed.Number
	h.must(submit(arms()...))
	h.must(submit(h.authorizes("c-0", change.Flip), h.authorizes("c-1", change.Flip)))
	rev := h.run.Pair().Committed
	if flip := rev.Cutover("c-0").Last(); rev.Number != before+2 || flip.IsZero() || !flip.Equal(rev.Cutover("c-1").Last()) {
		t.Errorf("%d revisions: %+v", rev.Number-before, rev.Schedule)
	}
	h.until("the flips", func() bool { return slices.Equal(h.phases(), []string{"flipped", "flipped", "armed"}) })
}

// writesUnindexed writes a document as an earlier release does.
func (h *fixture) writesUnindexed(kind, id, text string) {
	h.t.Helper()
	h.must(h.rdb.HSet(h.t.Context(), keyPrefix+"doc:"+kind, id, fmt.Sprintf("%d\n%s", time.Now().UnixMicro(), text)).Err())
}

// orderText returns the stored form of a copy of o-1 with another ID and state.
func (h *fixture) orderText(id string, state routing.PortingState) string {
	h.t.Helper()
	o := *h.order()
	o.ID, o.PortingState = order.ID(id), state
	text, err := json.Marshal(orders.OrderData{Order: o})
	h.must(err)
	return string(text)
}

func (h *fixture) openOrders() []string {
	h.t.Helper()
	open, err := h.orders.Orders().Open(h.t.Context())
	h.must(err)
	return docstore.IDs(open)
}

func (h *fixture) copies() docstore.Batch {
	text, _ := h.run.KeptDocuments()
	c, _ := docstore.ReadCopies(bytes.NewReader(text)) // the last line may be incomplete
	return c
}

// tap counts the replies from Redis that contain a text.
type tap struct {
	counting
	text string
	seen *atomic.Int64
}

func (p tap) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		err := next(ctx, cmd)
		if strings.Contains(cmd.String(), p.text) {
			p.seen.Add(1)
		}
		return err
	}
}

// Once finished orders are indexed, no start, plan, arming or list of recent items reads them or
// copies them again. They can still be listed and searched.
func TestFinishedOrdersAreNotRead(t *testing.T) {
	h := newFixture(t)
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	for i := range 300 {
		id := fmt.Sprint("done-", i)
		h.writesUnindexed("orders", id, h.orderText(id, routing.Cancelled))
	}
	stop := h.goes(h.Run)
	h.until("the copy", func() bool { return len(h.copies().Documents["orders"]) == 301 })
	h.until("finished orders to be retired", func() bool { return h.rdb.SCard(t.Context(), keyPrefix+"doc_open:orders").Val() == 1 })
	stop()
	before, err := h.run.KeptDocuments()
	h.must(err)

	var reads atomic.Int64
	rdb := redis.NewClient(h.rdb.Options())
	defer rdb.Close()
	rdb.AddHook(tap{text: `"id":"done-`, seen: &reads})
	h.o.Chain, err = ledger.New(rdb, "speakops", ledger.Options{})
	h.must(err)
	h.reopen()
	defer h.goes(h.Run)()
	h.acknowledges()
	h.must(h.acts("arm"))
	h.until("the copy to show the arming", h.copiedArmed)
	after, err := h.run.KeptDocuments()
	h.must(err)
	recent, err := h.OrdersSince(t.Context(), time.Now())
	if cutovers, cutoversErr := h.CutoversSince(t.Context(), time.Now()); len(recent) != 1 || len(cutovers) != 1 {
		t.Errorf("%d unfinished orders and %d cutovers: %v", len(recent), len(cutovers), errors.Join(err, cutoversErr))
	}
	if reads.Load() != 0 || !bytes.HasPrefix(after, before) || len(after)-len(before) > len(before)/10 {
		t.Errorf("%d reads of finished orders; the copy grew from %d to %d bytes", reads.Load(), len(before), len(after))
	}
	all, err := h.Orders(t.Context())
	h.must(err)
	if history, err := h.NumberHistory(t.Context(), "+12025550003"); err != nil || len(all) != 301 || len(history.Orders) != 301 || reads.Load() == 0 {
		t.Errorf("%d orders, %d in the history of a number: %v", len(all), len(history.Orders), err)
	}
}

// An earlier release creates, finishes and deletes orders without updating the index.
func TestWritesOfAnEarlierReleaseAreFound(t *testing.T) {
	h := newFixture(t)
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	h.goes(h.Run)
	h.until("the index to be complete", func() bool { return h.rdb.HExists(t.Context(), keyPrefix+"state", "doc_indexed_at").Val() })
	beat := func() { h.must(h.o.Chain.Beat(t.Context(), "old~1", []byte(`{"serving":true}`))) }
	copied := func(id string) bool { beat(); return h.copies().Documents["orders"][id].Revision != 0 }
	// Startup may reindex twice. Further passes show that the edge has seen the heartbeat.
	passes := map[string]bool{}
	h.until("continuous reindexing", func() bool {
		beat()
		passes[h.rdb.HGet(t.Context(), keyPrefix+"state", "doc_indexed_at").Val()] = true
		return len(passes) > 3
	})

	h.writesUnindexed("orders", "o-2", h.orderText("o-2", routing.Submitted))
	h.until("the workers to find the order", func() bool { return copied("o-2") })
	beat()
	h.writesUnindexed("orders", "o-3", h.orderText("o-3", routing.Submitted))
	h.writesUnindexed("orders", "o-2", h.orderText("o-2", routing.Cancelled))
	if open := h.openOrders(); !slices.Equal(open, []string{"o-1", "o-3"}) {
		t.Errorf("right after the writes, the open orders are %v", open)
	}
	h.until("the copy", func() bool { return copied("o-3") })
	h.must(h.rdb.HDel(t.Context(), keyPrefix+"doc:orders", "o-3").Err())
	h.until("the workers to find the deletion", func() bool { return !copied("o-3") })
	if open := h.openOrders(); !slices.Equal(open, []string{"o-1"}) {
		t.Errorf("the open orders are %v", open)
	}
}

// Redis comes back from a dump that an earlier release made, which has no index.
func TestARestoredRedisIsIndexed(t *testing.T) {
	h := newFixture(t)
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	h.writesUnindexed("orders", "o-2", h.orderText("o-2", routing.Submitted))
	dump := h.dump()
	maps.DeleteFunc(dump, func(key, _ string) bool { return strings.Contains(key, "doc_") })
	h.must(h.DeleteOrder(t.Context(), anna, "o-2", "a test"))
	h.goes(h.Run)
	h.until("the index to be complete", func() bool { return h.rdb.HExists(t.Context(), keyPrefix+"state", "doc_indexed_at").Val() })
	if open := h.openOrders(); !slices.Equal(open, []string{"o-1"}) {
		t.Fatalf("the open orders are %v", open)
	}
	h.comesBackWith(dump)
	h.until("both orders to be open", func() bool {
		open, err := h.orders.Orders().Open(t.Context())
		return err == nil && len(open) == 2
	})
}

// One unreadable order raises one alert, keeps its armed cutover, and stops no other.
func TestAnUnreadableOrderIsIsolated(t *testing.T) {
	h := newFixture(t)
	h.plansMany(2)
	_, err := h.changes.Submit(t.Context(), change.NewBatch("anna", h.authorizes("c-0", order.ArmAction)))
	h.must(err)
	// The plan is old enough for its cutover to be dropped if no order claimed it.
	plan := h.rdb.HGet(t.Context(), keyPrefix+"doc:plans", "c-0").Val()
	h.must(h.rdb.HSet(t.Context(), keyPrefix+"doc:plans", "c-0", "1"+plan[strings.Index(plan, "\n"):]).Err())
	good := h.rdb.HGet(t.Context(), keyPrefix+"doc:orders", "o-0").Val()
	h.writesUnindexed("orders", "o-0", `{"order":{"id":"o-0","from_the_future":1}}`)
	h.must(h.rdb.HSet(t.Context(), keyPrefix+"doc:orders", "junk", "no revision").Err())
	if err := h.sweep(); err == nil || !strings.Contains(err.Error(), "orders/o-0") {
		t.Errorf("the sweep reports %v", err)
	}
	h.goes(h.Run)
	h.must(h.acts("arm"))
	h.must(h.acts("flip"))
	h.reaches(order.Flipped)
	var p *admin.Problem
	if _, err := h.Order(t.Context(), "o-0"); !errors.As(err, &p) || p.Because != "document_unreadable" {
		t.Errorf("%v", err)
	}
	if all, err := h.Orders(t.Context()); err != nil || len(all) != 1 || h.run.Pair().Committed.Cutover("c-0") == nil {
		t.Errorf("%+v %v; the schedule is %+v", all, err, h.run.Pair().Committed.Schedule)
	}
	if pages := h.pages(); !slices.Equal(pages, []string{"document_unreadable", "document_unreadable"}) {
		t.Errorf("alerts: %v", pages)
	}
	h.must(h.rdb.HSet(t.Context(), keyPrefix+"doc:orders", "o-0", good).Err())
	if open := h.openOrders(); !slices.Equal(open, []string{"o-0", "o-1"}) {
		t.Errorf("after the repair, the open orders are %v", open)
	}
}

// After a restart, the first call is found by reading the journal backward.
func TestTheFirstCallSurvivesARestart(t *testing.T) {
	h := newFixture(t)
	stop := h.goes(h.Run)
	h.flips()
	call := func(id string) {
		_, err := h.o.Chain.Note(t.Context(), "", ledger.Note{Kind: runner.FirstCall, Cutover: "c-1", Detail: docstore.Detail(docstore.Fields{"call": id, "step": h.flippedAt()})})
		h.must(err)
	}
	call("first")
	stop()
	for range journalPage + 1 {
		h.must(h.store.Journal().Append(t.Context(), ledger.Note{Kind: "note"}))
	}
	h.reopen()
	h.until("the first call", func() bool {
		c, err := h.Cutover(t.Context(), "c-1")
		return err == nil && c.FirstCall != nil && c.FirstCall.Call == "first"
	})
}

// A request is not given up just because Redis no longer lists its revision among the latest.
func TestAnOldCommitIsFoundInTheJournal(t *testing.T) {
	h := newFixture(t)
	revision := h.begun(true, time.Now().Add(time.Hour).Truncate(time.Second))
	st, err := h.changes.State(t.Context(), "c-1")
	h.must(err)
	st.Status.Passed, st.Status.Now = nil, st.Status.Now.Add(2*change.RequestTTL)
	if o, err := h.changes.NextOutcome(t.Context(), st); err != nil || o == nil || o.Event != (order.ArmCommitted{Revision: revision}) {
		t.Errorf("%+v %v", o, err)
	}
}
