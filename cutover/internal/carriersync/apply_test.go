package carriersync

import (
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// What was active before a rollback, or at another carrier than the numbers go to, flips
// nothing.
func TestOldProofFlipsNothing(t *testing.T) {
	now := time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)
	window := func(purpose order.Purpose, mode order.Mode) *order.Plan {
		return &order.Plan{ID: "c-1", Purpose: purpose, Mode: mode, WindowOpen: order.Wall{UTC: now.Add(-time.Hour)}, WindowClose: order.Wall{UTC: now.Add(time.Hour)}}
	}
	arrives := window(order.Arrive, order.OnEvidence)
	for _, c := range []struct {
		name             string
		plan             *order.Plan
		active, returned time.Duration // before now; 0: never
		want             bool
	}{
		{"a port that is active", arrives, time.Minute, 0, true},
		{"not seen active", arrives, 0, 0, true},
		{"rolled back since", arrives, 2 * time.Minute, time.Minute, false},
		{"active again after a rollback", arrives, time.Minute, 2 * time.Minute, false},
		{"numbers that go back", window(order.Return, order.OnEvidence), time.Minute, 0, false},
		{"a scheduled cutover", window(order.Arrive, order.Scheduled), time.Minute, 0, false},
	} {
		v := &orders.OrderData{RolledBack: map[cutover.ID]time.Time{}}
		if c.active != 0 {
			v.Order.Activated = now.Add(-c.active)
		}
		if c.returned != 0 {
			v.RolledBack["c-1"] = now.Add(-c.returned)
		}
		if got := goesByCarrier(v, c.plan); got != c.want {
			t.Errorf("%s: flips: %v", c.name, got)
		}
	}
}

// An edge that stops between writing a carrier's word and telling the checklist leaves the two
// apart; the word then counts as unheard. What people have said, or ticked, stays.
func TestACarriersWordThatTheChecklistMissed(t *testing.T) {
	for _, c := range []struct {
		name  string
		by    string
		state order.ServiceState
		task  order.TaskState
		again bool
	}{
		{"the checklist missed it", "telnyx", "confirmed", order.Open, true},
		{"the checklist has nothing", "telnyx", "confirmed", "", true},
		{"the checklist has it", "telnyx", "confirmed", order.Done, false},
		{"a person has ticked it", "telnyx", "ordered", order.Done, false},
		{"nothing is done yet", "telnyx", "ordered", "", false},
		{"a person has said it", "anna", "confirmed", order.Open, false},
	} {
		d := order.Details{Services: []order.Service{{Service: "messaging", State: c.state, Detail: "ported", By: c.by}}}
		port := &carrier.Port{Carrier: "telnyx", Services: []order.Service{{Service: "messaging", State: c.state, Detail: "ported"}}}
		if more := newDetails(&d, &order.Checklist{Messaging: c.task}, port, nil); (len(more.Services) == 1) != c.again {
			t.Errorf("%s: %+v", c.name, more.Services)
		}
	}
}

func TestSplitFrom(t *testing.T) {
	created := time.Date(2026, 2, 1, 10, 0, 0, 0, time.UTC)
	link := func(id, name, parent string, age time.Duration) docstore.Doc[Link] {
		return docstore.Doc[Link]{ID: id, Value: Link{Carrier: name, Parent: parent, Created: created.Add(-age)}}
	}
	unread := link("a-0", "telnyx", "pr_1", 0)
	unread.Value.Created = time.Time{} // an edge of an earlier release wrote it
	all := []docstore.Doc[Link]{unread, link("a-1", "sinch", "pr_1", time.Hour), link("a-2", "telnyx", "pr_2", time.Hour),
		link("m", "telnyx", "pr_1", 0), link("p", "telnyx", "pr_1", time.Second), link("q", "telnyx", "pr_1", time.Second)}
	for id, want := range map[string]string{"m": "p", "p": "", "q": "p"} {
		i := slices.IndexFunc(all, func(d docstore.Doc[Link]) bool { return d.ID == id })
		port := carrier.Port{Carrier: "telnyx", Parent: "pr_1", Created: all[i].Value.Created}
		if got := splitFrom(all, id, &port); got != want {
			t.Errorf("%s was split from %q, want %q", id, got, want)
		}
	}
}

// What one carrier knows of a number itself holds for all of them; whether each takes it does not.
func TestCarriersKnowTheSameNumber(t *testing.T) {
	const n = 13125550100
	all := []carrier.Answers{{n: {Known: true, Yes: true}}, {n: {Known: true, Serves: "Cell One", Type: routing.Mobile, Account: true}}, {n: {}}}
	shareFacts(all, n)
	for i, answers := range all {
		if p := answers[n]; p.Serves != "Cell One" || p.Type != routing.Mobile || !p.Account || p.Yes != (i == 0) || p.Known != (i < 2) {
			t.Errorf("%d: %+v", i, p)
		}
	}
}
