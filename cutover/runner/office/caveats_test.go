package office

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// withManualCutover returns a running fixture whose manual cutover is ready to be armed.
func withManualCutover(t *testing.T) *fixture {
	h := newFixture(t)
	h.writes(time.Hour)
	h.goes(h.Run)
	h.plansIn("manual", time.Now().Add(30*time.Minute).Truncate(time.Second))
	h.acknowledges()
	return h
}

func TestOpenE911StaysVisibleUntilItIsConfirmed(t *testing.T) {
	h := withManualCutover(t)
	setE911 := func(state order.ServiceState) {
		_, err := h.AddDetails(t.Context(), anna, "o-1", order.Details{Services: []order.Service{{Service: "e911", State: state}}})
		h.must(err)
	}
	setE911("ordered")
	h.acknowledges()
	h.must(h.acts("arm"))
	lint, err := h.Lint(t.Context(), "c-1")
	h.must(err)
	for _, name := range []string{"emergency_open", "checklist_open", "loa_old"} {
		if !slices.ContainsFunc(lint.Findings, func(f admin.Finding) bool { return f.Name == name && f.Acknowledged == "anna" }) {
			t.Errorf("arming hid the accepted warning %s: %+v", name, lint.Findings)
		}
	}
	if !h.view("c-1").E911Open {
		t.Error("the armed cutover does not report its open E911 address")
	}
	setE911("confirmed")
	if h.view("c-1").E911Open {
		t.Error("E911 is confirmed and still reported as open")
	}
}

func TestARehearsalWithoutTestCallsIsMarked(t *testing.T) {
	h := withManualCutover(t)
	r, err := h.Rehearse(t.Context(), anna, "c-1")
	h.must(err)
	if !r.Passed || !strings.HasPrefix(r.Untested, "no test call was placed: ") || h.view("c-1").Untested != r.Untested {
		t.Errorf("rehearsal %+v; the cutover reports %q", r, h.view("c-1").Untested)
	}
	stages := []order.Stage{{Edge: "edge-1~a", Calls: []order.TestCall{{Good: true}}}, {Edge: "edge-2~b", Uncalled: "no trunk"}}
	for edges, want := range []string{"", "", "edge-2 placed no test call: no trunk"} {
		if got := untested(&order.Rehearsal{Edges: stages[:edges]}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAnEventReportsTheCutoverThatItCanceled(t *testing.T) {
	tomorrow := time.Now().Add(24 * time.Hour).UTC().Format("2006-01-02T15:04")
	for next, event := range map[string]string{
		"reschedule c-1": `{"event":"foc_received","foc":{"version":"3","due":"` + tomorrow + ` UTC"}}`,
		"orders clear o-1 jeopardy --reason resolved":               `{"event":"exception_raised","exception":{"kind":"jeopardy","reason":"late"}}`,
		"orders clear o-1 conflict --side losing --reason resolved": `{"event":"exception_raised","exception":{"kind":"conflict","side":"losing","reason":"no LOA"}}`,
		"orders submit o-1":            `{"event":"exception_raised","exception":{"kind":"rejected","reason":"wrong ZIP code"}}`,
		"orders cancelled o-1":         `{"event":"cancel_asked","reason":"stays"}`,
		"orders account o-1 validated": `{"event":"account_checked","state":"failed"}`,
	} {
		t.Run(next, func(t *testing.T) {
			t.Parallel()
			h := withManualCutover(t)
			h.must(h.acts("arm"))
			o, err := h.Tell(t.Context(), anna, "o-1", json.RawMessage(`{"event":"account_checked","state":"validated"}`))
			if h.must(err); len(o.Notices) > 0 {
				t.Errorf("an event that canceled nothing reports %+v", o.Notices)
			}
			o, err = h.Tell(t.Context(), anna, "o-1", json.RawMessage(event))
			h.must(err)
			if len(o.Notices) != 1 || !strings.Contains(o.Notices[0].Text, "armed cutover c-1") ||
				!slices.ContainsFunc(o.Notices[0].Next, func(n admin.Next) bool { return n.Command == "cutoverctl "+next }) {
				t.Errorf("order %s reports %+v", o.PortingState, o.Notices)
			}
		})
	}
}

func TestAnUnconfirmedCancellationCanStillFlip(t *testing.T) {
	var before, after order.Order
	before.Live, after.Live = &order.Live{Cutover: "c-1", Phase: order.Armed}, &order.Live{Cutover: "c-1", Phase: order.Cancelling}
	if n := cancellation(&before, &after); len(n) != 1 || n[0].Name != "cutover_canceling" || n[0].Next[0].Command != "cutoverctl status c-1" {
		t.Errorf("%+v", n)
	}
}

func TestAContactWithoutAWebhookIsReported(t *testing.T) {
	h := newFixture(t) // no worker runs, so nothing is sent
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	o, err := h.AddDetails(t.Context(), anna, "o-1", order.Details{Contact: &order.Contact{Address: "ann@example.com"}})
	if h.must(err); len(o.Notices) != 1 || o.Notices[0].Name != "messages_off" {
		t.Errorf("without a webhook: %+v", o.Notices)
	}
	h.must(h.SetMessages(Messages{URL: "http://127.0.0.1:1/unused"}))
	o, err = h.Order(t.Context(), "o-1")
	if h.must(err); len(o.Notices) > 0 {
		t.Errorf("with a webhook: %+v", o.Notices)
	}
}

func TestACommittedRollbackIsNotSuggestedAgain(t *testing.T) {
	h := withManualCutover(t)
	h.must(h.acts("arm"))
	h.must(h.acts("flip"))
	h.reaches(order.Flipped)
	h.must(h.acts("rollback"))
	for _, n := range h.view("c-1").Next {
		if strings.Contains(n.Command, "rollback") || strings.Contains(n.Command, "activated") {
			t.Errorf("after a rollback it suggests %q", n.Command)
		}
	}
}
