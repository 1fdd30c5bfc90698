package office

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

// ordersAlone hands in an order for all numbers, without a cutover.
func (h *fixture) ordersAlone(id string) {
	h.t.Helper()
	_, err := h.Plan(h.t.Context(), anna, admin.PlanFile{Text: fmt.Sprintf(`{"order":{"id":%q,"kind":"port_in","number_type":"local","numbers":["+12025550000 - +12025550009"],"scope":"full",
"losing_provider":"north","gaining_provider":"speakops","customer_assignment":"cust-1"}}`, id)})
	h.must(err)
}

// An order that was made by mistake is cancelled, and the numbers of the right one
// go on as they were.
func TestCancellingAMistakeLeavesTheNumbersAlone(t *testing.T) {
	h := newFixture(t)
	store := h.writes(time.Hour)
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	h.ordersAlone("o-wrong")
	for _, event := range []string{`{"event":"cancel_asked","by":"anna","reason":"twice"}`, `{"event":"cancel_confirmed"}`} {
		_, err := h.Tell(t.Context(), anna, "o-wrong", []byte(event))
		h.must(err)
	}
	h.must(h.settle())
	n, _, err := store.Get(t.Context(), h.order().Numbers[0])
	if err != nil || n.PortingState != routing.FOCConfirmed {
		t.Errorf("the number is %s, and its order %s: %v", n.PortingState, h.order().PortingState, err)
	}
	_, err = h.Tell(t.Context(), anna, "o-1", []byte(`{"event":"cancel_asked","by":"anna","reason":"really"}`))
	h.must(err)
	h.must(h.settle())
	if n, _, err = store.Get(t.Context(), h.order().Numbers[0]); err != nil || n.PortingState != routing.CancelPending {
		t.Errorf("the last order that has the number is not followed: %s %v", n.PortingState, err)
	}
}

// An order may be planned before its numbers are imported. It then begins where they
// are.
func TestAnOrderBeginsWhenItsNumbersCome(t *testing.T) {
	h := newFixture(t)
	store := h.writes(time.Hour)
	var all []routing.Number
	h.table.Range(func(n routing.Number) bool { all = append(all, n); return true })
	_, err := store.Delete(t.Context(), "", all[0].PublicNumber, feed.Any)
	h.must(err)
	h.until("the number to be gone", func() bool { _, ok := h.table.Get(all[0].PublicNumber); return !ok })
	h.ordersAlone("o-1")
	if st := h.order().PortingState; st != routing.NoPort {
		t.Fatalf("it begins as %s", st)
	}
	h.goes(h.sweeping)
	all[0].Revision = 0
	_, err = store.Put(t.Context(), "", all[0], feed.Any)
	h.must(err)
	h.until("the order to have a state", func() bool { return h.order().PortingState == routing.FOCConfirmed })
	_, err = h.Tell(t.Context(), anna, "o-1", []byte(`{"event":"cancel_asked","by":"anna","reason":"a test"}`))
	h.must(err)
	h.must(h.sweep())
	if st := h.order().PortingState; st != routing.CancelPending {
		t.Errorf("what it was told is forgotten: %s", st)
	}
}

// What was planned by mistake is deleted, with what people said of it; what moves
// numbers is not.
func TestAMistakeIsDeleted(t *testing.T) {
	h := twoPeople(t, time.Now().Add(30*time.Minute).Truncate(time.Second))
	h.must(h.approves("arm"))
	h.must(h.acts("arm"))
	for what, remove := range map[string]func() error{
		"an armed cutover":         func() error { return h.DeleteCutover(t.Context(), anna, "c-1", "a test") },
		"an order that is in it":   func() error { return h.DeleteOrder(t.Context(), anna, "o-1", "a test") },
		"one that is not there":    func() error { return h.DeleteOrder(t.Context(), anna, "o-2", "a test") },
		"a cutover that was never": func() error { return h.DeleteCutover(t.Context(), anna, "c-2", "a test") },
	} {
		if remove() == nil {
			t.Errorf("deleted: %s", what)
		}
	}
	h.must(h.acts("cancel"))
	h.must(h.DeleteOrder(t.Context(), anna, "o-1", "planned twice"))
	if _, err := h.Cutover(t.Context(), "c-1"); err == nil {
		t.Error("its cutover is still there")
	}
	entries, err := h.Entries(t.Context(), "", 500)
	h.must(err)
	if last := entries[len(entries)-1]; last.Kind != "order_deleted" || last.Who != "anna" || !strings.Contains(fmt.Sprint(last.Fields), "planned twice") {
		t.Errorf("the journal ends with %+v", last)
	}
	h.due = time.Time{}
	h.plans(time.Now().Add(40 * time.Minute).Truncate(time.Second))
	if c, err := h.Cutover(t.Context(), "c-1"); err != nil || len(c.Approvals) != 0 || c.Phase != "planned" {
		t.Errorf("the next one of that name begins with %+v %v", c, err)
	}
}

// meanwhile does something when the plans are read for the sake of one context.
type meanwhile struct{ counting }

type meanwhileKey struct{}

func (meanwhile) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		if do, ok := ctx.Value(meanwhileKey{}).(func()); ok && strings.Contains(fmt.Sprint(cmd.Args()), "doc:plans") {
			do()
		}
		return next(ctx, cmd)
	}
}

// An order that somebody edits while it is being deleted stays, and so does the request of
// the other carrier.
func TestAnOrderThatStaysKeepsItsRequest(t *testing.T) {
	h := newFixture(t)
	h.servesNumbers(nil)
	h.wanted("north", time.Now().Add(48*time.Hour).UTC().Format(time.RFC3339))
	h.rdb.AddHook(meanwhile{})
	edits := sync.OnceFunc(func() {
		p, err := h.db.orders.read(t.Context(), "o-1")
		if err == nil {
			_, err = h.db.orders.write(t.Context(), p, p.Value, ledger.Note{})
		}
		if err != nil {
			t.Error(err)
		}
	})
	if err := h.DeleteOrder(context.WithValue(t.Context(), meanwhileKey{}, edits), anna, "o-1", "a test"); err == nil {
		t.Fatal("deleted what somebody has edited meanwhile")
	}
	if o, err := h.Order(t.Context(), "o-1"); err != nil || o.PortOut == nil || o.PortOut.State != "open" {
		t.Errorf("%+v %v", o.PortOut, err)
	}
	h.must(h.DeleteOrder(t.Context(), anna, "o-1", "a test"))
	if p, err := h.db.portOuts.read(t.Context(), "o-1"); err != nil || p.Exists() {
		t.Errorf("the request outlives its order: %v", err)
	}
}
