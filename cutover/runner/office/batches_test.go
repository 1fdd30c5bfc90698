package office

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

var (
	approver  = admin.Person{Name: "bo", Role: admin.Approver}
	selectAll = admin.Selector{All: true}
)

// newBatchFixture returns a running office with the two-person rule, whose fleet has a writer.
func newBatchFixture(t *testing.T) *fixture {
	h := newFixture(t)
	h.Adjust(true, 0)
	h.SetSite([]string{"no_replica"}, false)
	h.reportHealth(1, 1)
	h.goes(h.Run)
	return h
}

// reportHealth sets how many gateways of each side are alive, and waits for the heartbeat.
func (h *fixture) reportHealth(legacy, speakops int) {
	h.tells.Store(new(func(b *runner.Beat) {
		b.Writer, b.Routes = true, map[routing.RouteID]runner.RouteHealth{"old": {Alive: legacy, Of: 1}, "new": {Alive: speakops, Of: 1}}
	}))
	h.until("the heartbeat", func() bool {
		all, err := h.run.Fleet(h.t.Context())
		return err == nil && all[0].Writer && all[0].Routes["old"].Alive == legacy && all[0].Routes["new"].Alive == speakops
	})
}

// previews returns the batch that an operator would confirm, accepting every warning.
func (h *fixture) previews(by admin.Person, q admin.BatchQuery) admin.Batch {
	h.t.Helper()
	p, err := h.PreviewBatch(h.t.Context(), by, q)
	h.must(err)
	b := admin.Batch{BatchAction: q.BatchAction, AcceptWarnings: "a test"}
	for _, item := range p.Items {
		one := admin.BatchItem{Cutover: item.Cutover, Digest: item.Digest}
		for _, w := range item.Warnings {
			one.Warnings = append(one.Warnings, w.Name)
		}
		b.Items = append(b.Items, one)
	}
	return b
}

// runs runs a batch and checks that each result contains the corresponding text.
func (h *fixture) runs(by admin.Person, b admin.Batch, want ...string) {
	h.t.Helper()
	report, err := h.RunBatch(h.t.Context(), by, b)
	h.must(err)
	matches := func(r admin.BatchResult, text string) bool {
		return strings.Contains(r.Status+" "+r.Done+" "+r.Detail, text)
	}
	if !slices.EqualFunc(report.Results, want, matches) {
		h.t.Fatalf("%s: %+v, want %q", b.Action, report.Results, want)
	}
}

// runsAll runs an action on all cutovers that it applies to.
func (h *fixture) runsAll(by admin.Person, action string, want ...string) {
	h.t.Helper()
	h.runs(by, h.previews(by, admin.BatchQuery{BatchAction: admin.BatchAction{Action: action}, Select: selectAll}), want...)
}

// plansPorts plans one port for each time, with one number each.
func (h *fixture) plansPorts(times ...time.Time) {
	h.t.Helper()
	for i, at := range times {
		wall := func(d time.Duration) string { return at.Add(d).UTC().Format("2006-01-02T15:04:05") }
		_, err := h.Plan(h.t.Context(), anna, admin.PlanFile{Text: fmt.Sprintf(`{"zone":"UTC","order":{"id":"o-%[1]d","kind":"port_in","number_type":"local",
"numbers":["+1202555000%[1]d"],"scope":"partial","losing_provider":"north","gaining_provider":"speakops","customer_assignment":"cust-1",
"account_validation":{"state":"validated"},"loa":{"version":"1","signed":"2020-01-01T00:00:00Z"},"foc":{"version":"2","due":%[2]q}},
"cutover":{"id":"c-%[1]d","purpose":"port_in","mode":"scheduled","at":%[2]q,"window_open":%q,"window_close":%q}}`, i, wall(0), wall(-2*time.Hour), wall(time.Hour))})
		h.must(err)
	}
}

func (h *fixture) armsAll(n int) {
	h.t.Helper()
	h.runsAll(anna, "request", slices.Repeat([]string{"ok waiting for approval"}, n)...)
	h.runsAll(approver, "approve", slices.Repeat([]string{"ok armed"}, n)...)
}

func (h *fixture) view(id string) admin.Cutover {
	h.t.Helper()
	c, err := h.Cutover(h.t.Context(), id)
	h.must(err)
	return c
}

func (h *fixture) revision() uint64 { return h.run.Pair().Committed.Number }

func inAnHour() time.Time { return time.Now().Add(time.Hour).Truncate(time.Second) }

func TestBatchApprovalIsBoundToItsPreview(t *testing.T) {
	t.Parallel()
	h := newBatchFixture(t)
	h.plansPorts(inAnHour(), inAnHour(), inAnHour())
	request := h.previews(anna, admin.BatchQuery{BatchAction: admin.BatchAction{Action: "request"}, Select: selectAll})
	unaccepted := request
	unaccepted.Items = []admin.BatchItem{{Cutover: "c-0", Digest: request.Items[0].Digest}}
	h.runs(anna, unaccepted, "--accept-warnings")
	h.runs(anna, request, "ok waiting", "ok waiting", "ok waiting")

	approve := h.previews(approver, admin.BatchQuery{BatchAction: admin.BatchAction{Action: "approve"}, Select: selectAll})
	if _, err := h.RunBatch(t.Context(), admin.Person{Name: "cy", Role: admin.Operator}, approve); err == nil {
		t.Error("an operator approved a batch")
	}
	_, err := h.Acknowledge(t.Context(), anna, "c-1", admin.Acknowledgement{Warnings: []string{"window_long"}, Because: "an edit after the preview"})
	h.must(err)
	before := h.revision()
	h.runs(approver, approve, "ok armed", "has changed since you reviewed it", "ok armed")
	if h.revision() != before+1 || h.view("c-1").Requested != "" {
		t.Errorf("%d revisions; the edited cutover: %+v", h.revision()-before, h.view("c-1"))
	}
}

// An approval arms only what an operator asked to be armed, and never by that operator's own hand.
func TestApprovalArmsOnlyOnRequest(t *testing.T) {
	t.Parallel()
	h := newBatchFixture(t)
	h.plansPorts(inAnHour())
	h.runsAll(approver, "request", "ok waiting")
	h.runsAll(approver, "approve", "a second person must approve")
	third := admin.Person{Name: "cy", Role: admin.Approver}
	h.runsAll(third, "approve", "ok armed")

	h.runsAll(anna, "cancel", "ok canceled")
	_, err := h.Rehearse(t.Context(), anna, "c-0")
	h.must(err)
	h.runs(third, h.previews(third, admin.BatchQuery{BatchAction: admin.BatchAction{Action: "approve"}, Cutovers: []string{"c-0"}}), "ok approved")
	if phase := h.view("c-0").Phase; phase != "cancelled" {
		t.Errorf("a used request armed it again: %s", phase)
	}
}

func TestHoldAndResume(t *testing.T) {
	t.Parallel()
	h := newBatchFixture(t)
	at := inAnHour()
	h.plansPorts(at, at, at, at)
	h.armsAll(4)
	h.runsAll(approver, "approve_rollback", "ok approved", "ok approved", "ok approved", "ok approved")
	_, err := h.changes.Tell(t.Context(), "anna", "o-3", order.ActivationSeen{})
	h.must(err)

	before := h.revision()
	h.runsAll(anna, "hold", "ok held", "ok held", "ok held", "the carrier has activated")
	_, err = h.changes.Reconcile(t.Context(), "c-0") // which must not record the missing flip as a cancellation
	h.must(err)
	if c := h.view("c-0"); c.Phase != "armed" || c.Held == nil || len(c.Steps) != 0 || h.revision() != before+1 {
		t.Fatalf("after %d revisions: %+v", h.revision()-before, c)
	}

	_, err = h.changes.Tell(t.Context(), "anna", "o-1", order.ActivationSeen{})
	h.must(err)
	h.until("the activated port to be resumed", func() bool { return len(h.view("c-1").Steps) == 1 })
	_, err = h.changes.Tell(t.Context(), "anna", "o-2", order.ExceptionRaised{Exception: order.Exception{Kind: order.JeopardyOf, Reason: "late"}})
	h.must(err)

	h.runsAll(anna, "resume", "ok resumed")
	c := h.view("c-0")
	if c.Held != nil || len(c.Steps) != 1 || !c.Steps[0].At.Equal(at) || c.Approvals[1].Void != "" {
		t.Errorf("resumed: %+v", c)
	}
	if phase := h.view("c-2").Phase; phase != "cancelled" {
		t.Errorf("a held cutover in jeopardy is %s", phase)
	}
}

func TestHoldOfACutoverWithoutAStep(t *testing.T) {
	t.Parallel()
	h := newBatchFixture(t)
	h.plansMany(1)
	h.armsAll(1)
	h.runsAll(anna, "hold", "ok held")
	h.runsAll(anna, "hold")
	h.runsAll(anna, "resume", "ok resumed")
	if c := h.view("c-0"); c.Phase != "armed" || c.Held != nil || len(c.Steps) != 0 {
		t.Errorf("%+v", c)
	}
}

func TestPreflight(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name      string
		hold      bool
		legacy    int // gateways alive
		activated bool
		alert     string
		wantHeld  bool
	}{
		{name: "pages by default", legacy: 1, alert: "preflight_failed"},
		{name: "holds", hold: true, legacy: 1, alert: "preflight_held", wantHeld: true},
		{name: "never holds an activated port", hold: true, legacy: 1, activated: true, alert: "preflight_failed"},
		{name: "both sides are down", hold: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.SetSite(nil, c.hold)
			h.reportHealth(1, 1)
			h.plansPorts(inAnHour(), inAnHour())
			stop := h.goes(h.Run)
			h.runsAll(anna, "request", "ok armed", "ok armed")
			stop()
			if c.activated {
				_, err := h.changes.Tell(t.Context(), "anna", "o-0", order.ActivationSeen{})
				h.must(err)
			}
			h.reportHealth(c.legacy, 0)
			soon := admin.BatchAction{Action: "move", At: time.Now().Add(55 * time.Second).Format(time.RFC3339)}
			h.runs(anna, h.previews(anna, admin.BatchQuery{BatchAction: soon, Cutovers: []string{"c-0"}}), "ok moved")
			for range 2 {
				h.viewIsCurrent()
				h.must(h.preflight.Check(t.Context(), &docstore.Pass{}))
			}
			entries, err := h.o.Chain.EntriesBefore(t.Context(), "", 200)
			h.must(err)
			alerts := ""
			for _, e := range entries {
				if strings.HasPrefix(e.Kind(), "preflight") {
					alerts += e.Kind()
				}
			}
			if held := h.view("c-0").Held != nil; held != c.wantHeld || alerts != c.alert || h.view("c-1").Held != nil {
				t.Errorf("held %t, alerts %q; the later cutover: %+v", held, alerts, h.view("c-1").Held)
			}
		})
	}
}

func TestReschedule(t *testing.T) {
	t.Parallel()
	h := newBatchFixture(t)
	h.plansPorts(inAnHour(), inAnHour())
	h.armsAll(2)
	foc, err := order.ParseUpcoming(inAnHour().Add(48*time.Hour).Format(time.RFC3339), "UTC", time.Now(), time.LoadLocation)
	h.must(err)
	_, err = h.changes.Tell(t.Context(), "anna", "o-0", order.FOCReceived{FOC: order.FOC{Due: foc}})
	h.must(err)
	h.runs(anna, h.previews(anna, admin.BatchQuery{BatchAction: admin.BatchAction{Action: "reschedule"}, Cutovers: []string{"c-0"}}), "ok rescheduled")
	later := inAnHour().Add(3 * time.Hour) // outside its window
	h.runs(anna, h.previews(anna, admin.BatchQuery{BatchAction: admin.BatchAction{Action: "reschedule", At: later.Format(time.RFC3339)}, Cutovers: []string{"c-1"}}), "ok rescheduled")
	if phases := h.phases(); !slices.Equal(phases, []string{"planned", "planned"}) {
		t.Fatalf("a new time needs a new approval: %v", phases)
	}
	h.armsAll(2)
	if first, second := h.view("c-0").Steps, h.view("c-1").Steps; !first[0].At.Equal(foc.UTC) || !second[0].At.Equal(later) {
		t.Errorf("%+v, %+v", first, second)
	}
}

func TestSwitchIsRefusedWithTheReason(t *testing.T) {
	t.Parallel()
	h := newBatchFixture(t)
	h.plansPorts(inAnHour())
	refuses := func(number, to, want string) {
		t.Helper()
		_, err := h.PlanSwitch(t.Context(), anna, admin.Switch{Numbers: []string{number}, To: to, Reason: "a test"})
		if p, ok := errors.AsType[*admin.Problem](err); !ok || !strings.Contains(fmt.Sprint(p.Detail, p.Errors), want) {
			t.Errorf("%s to %s: %+v, want %q", number, to, p, want)
		}
	}
	refuses("+12025550000", "speakops", "cutoverctl orders show o-0")
	refuses("+12025550001", "legacy", "already serves")
	refuses("+12025559999", "speakops", "number_unknown")
	if phases := h.phases(); len(phases) != 1 {
		t.Errorf("refused switches were stored: %v", phases)
	}
}

func TestSwitchIsNoPortOrder(t *testing.T) {
	t.Parallel()
	h := newBatchFixture(t)
	at := "22:00 America/Chicago"
	if hour := time.Now().UTC().Hour(); hour >= 2 && hour <= 4 { // that time is about to pass
		at = "10:00 America/Chicago"
	}
	plan := func(numbers string) string {
		s, err := h.PlanSwitch(t.Context(), anna, admin.Switch{Numbers: []string{numbers}, To: "speakops", At: at, Reason: "a test"})
		h.must(err)
		return s.Cutover.Cutover
	}
	id := plan("+12025550001")
	if again := plan("+12025550001"); again != id {
		t.Errorf("repeating switch %s planned %s", id, again)
	}
	if _, err := h.changes.Tell(t.Context(), "anna", id, order.Advanced{To: routing.Draft}); err == nil {
		t.Error("a switch took a porting state")
	}
	if orders, err := h.Orders(t.Context()); err != nil || len(orders) != 0 {
		t.Errorf("%+v, %v", orders, err)
	}
	plan("+12025550001 - +12025550002")
	h.runsAll(anna, "request", "ok waiting", "ok waiting")
	h.runsAll(approver, "approve", "ok armed", "failed approved +12025550001 is also in cutover")
}
