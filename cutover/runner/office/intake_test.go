package office

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
)

const (
	intakeLOA = `loa: { signed: "2020-01-01T00:00:00Z" }, `
	intakeFOC = `account_validation: { state: validated }, foc: { due: "2099-03-03 10:00 America/Chicago" }, `
)

// newIntake returns a running office with a writer, and records of customer acme in these states.
func newIntake(t *testing.T, states map[string]routing.PortingState) *fixture {
	h := newFixture(t)
	for text, state := range states {
		n, _ := e164.Parse(text)
		record := routing.Number{PublicNumber: n, NumberType: routing.Local, PortingState: state, RoutingAuthority: routing.Legacy, CustomerAssignment: "acme", CurrentServingProvider: "north"}
		if n.TollFree() {
			record.NumberType = routing.TollFree
		}
		h.table.Put(record)
	}
	h.writes(time.Hour)
	h.goes(h.Run)
	return h
}

func intakeFile(id, fields string, numbers ...string) admin.PlanFile {
	return admin.PlanFile{AddCutover: true, CreateRecords: true,
		Text: fmt.Sprintf(`order: { id: %s, %s losing_provider: north, customer_assignment: acme, numbers: [ "%s" ] }`, id, fields, strings.Join(numbers, `", "`))}
}

// submits plans a file and summarizes the result with its lint errors.
func (h *fixture) submits(file admin.PlanFile) string {
	h.t.Helper()
	p, err := h.Plan(h.t.Context(), anna, file)
	if problem, ok := errors.AsType[*admin.Problem](err); ok {
		return problem.Because
	}
	h.must(err)
	summary := fmt.Sprintf("%s %s +%d", p.Result, p.Order.PortingState, p.NewRecords)
	for _, f := range p.Lint.Findings {
		if f.Severity == "error" {
			summary += " " + f.Name
		}
	}
	return summary
}

func (h *fixture) expects(got, want string) {
	h.t.Helper()
	if got != want {
		h.t.Errorf("got %q, want %q", got, want)
	}
}

// recordsEvent records an event and returns the order's state and next step.
func (h *fixture) recordsEvent(id, event string) string {
	h.t.Helper()
	o, err := h.Tell(h.t.Context(), anna, id, []byte(event))
	h.must(err)
	return o.PortingState + ": " + o.Next.Command
}

func TestAConfirmedOrderIsAcceptedAsItStands(t *testing.T) {
	h := newIntake(t, map[string]routing.PortingState{"+13035550100": routing.Draft, "+13035550101": routing.Submitted, "+18005550100": routing.Draft})
	local := intakeFile("local", intakeLOA+intakeFOC, "+13035550100 - +13035550102")
	local.Text += "\n" + `records: { destinations: [ { number: "+13035550102", legacy_destination: "+13035550177" } ] }`
	tollFree := intakeFile("tf", intakeLOA+intakeFOC, "+18005550100", "+18005550101")

	dry := local
	dry.DryRun = true
	h.expects(h.submits(dry), "created foc_confirmed +1 siblings_left_behind")
	if _, ok := h.table.Get(13035550102); ok {
		t.Error("a dry run created a record")
	}
	h.expects(h.submits(tollFree), "created cpr_scheduled +1 siblings_left_behind")
	h.expects(h.submits(local), "created foc_confirmed +1")
	h.expects(h.submits(tollFree), "unchanged cpr_scheduled +0")
	if r, _ := h.table.Get(13035550102); r.LegacyDestination != "+13035550177" {
		t.Errorf("the new record is %+v", r)
	}

	// Scripts for earlier releases go on with these.
	h.recordsEvent("local", `{"event":"advanced","to":"submitted"}`)
	h.recordsEvent("local", `{"event":"foc_received","foc":{"due":"2099-03-03 10:00 America/Chicago"}}`)
	h.recordsEvent("tf", `{"event":"advanced","to":"roc_submitted"}`)
	h.recordsEvent("local", `{"event":"service_changed","service":"e911","state":"done"}`)
	h.expects(h.submits(local), "unchanged foc_confirmed +0")

	c, err := h.Cutover(t.Context(), "local")
	h.must(err)
	all, err := h.Orders(t.Context())
	h.must(err)
	h.expects(all[0].Next.Command, c.Next[0].Command)

	local.Text = strings.Replace(local.Text, "0177", "0188", 1)
	h.expects(h.submits(local), "refused")
}

func TestAFileAddsWhatAnOrderLacks(t *testing.T) {
	h := newIntake(t, map[string]routing.PortingState{"+13035550100": routing.Draft})
	file := func(fields string) admin.PlanFile { return intakeFile("o", fields, "+13035550100") }
	h.expects(h.submits(intakeFile("new", "scope: partial,", "+14045550100")), "created draft +1")
	h.expects(h.submits(file("")), "created draft +0")
	h.expects(h.submits(file(intakeFOC)), "updated draft +0 state_not_armable loa_missing")
	h.expects(h.submits(file(intakeLOA+intakeFOC)), "updated foc_confirmed +0")
	h.expects(h.submits(file(strings.Replace(intakeFOC, "10:00", "11:00", 1))), "told_not_planned")

	h.expects(h.recordsEvent("o", `{"event":"foc_received","foc":{"due":"2099-03-04 10:00 America/Chicago"}}`), "foc_confirmed: cutoverctl port --order o")
	h.expects(h.submits(file("")), "updated foc_confirmed +0")

	// A rejection voids the FOC, and the old file must not bring it back.
	h.expects(h.recordsEvent("o", `{"event":"exception_raised","exception":{"kind":"rejected","reason":"PIN"}}`), "rejected: cutoverctl orders submit o")
	h.expects(h.submits(file(intakeLOA+intakeFOC)), "told_not_planned")
}

func TestTheFirstSubmissionKeepsAPlannedFOC(t *testing.T) {
	h := newIntake(t, map[string]routing.PortingState{"+13035550100": routing.Draft})
	h.submits(intakeFile("o", intakeFOC, "+13035550100"))
	h.expects(h.recordsEvent("o", `{"event":"loa_signed","loa":{"signed":"2020-01-01T00:00:00Z"}}`), "draft: cutoverctl orders submit o")
	if got := h.recordsEvent("o", `{"event":"advanced","to":"submitted"}`); !strings.HasPrefix(got, "foc_confirmed: ") {
		t.Error(got)
	}
}

func TestPlanningLeavesForeignRecordsAlone(t *testing.T) {
	h := newIntake(t, map[string]routing.PortingState{"+13035550100": routing.Draft, "+13035550101": routing.Draft})
	h.submits(intakeFile("first", "", "+13035550100"))
	h.expects(h.submits(intakeFile("second", "scope: partial, "+intakeLOA+intakeFOC, "+13035550100")), "created draft +0 state_not_armable number_in_order")
	typo := intakeFile("third", intakeLOA+intakeFOC, "+13035550101")
	typo.Text = strings.Replace(typo.Text, "acme", "beta", 1)
	h.expects(h.submits(typo), "created draft +0 state_not_armable customer_differs")
}
