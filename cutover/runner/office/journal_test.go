package office

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/sipedge/admin"
)

// A file that says otherwise of an existing order's commitment than the order was
// told is refused: it would be kept without it, and the flip planned by a word that
// nobody gave.
func TestAPlanDoesNotChangeWhatTheWorldSaid(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	h.plans(time.Now().Add(time.Hour))
	before := h.order().FOC.Due
	text := `{"zone":"UTC","order":{"id":"o-1","kind":"port_in","number_type":"local","numbers":["+12025550000 - +12025550009"],"scope":"full",
"losing_provider":"north","gaining_provider":"speakops","customer_assignment":"cust-1","foc":{"version":"3","due":"2031-03-03T10:00"}}}`
	_, err := h.Plan(t.Context(), anna, admin.PlanFile{Text: text})
	var p *admin.Problem
	if !errors.As(err, &p) || p.Status != http.StatusConflict || !strings.Contains(p.Detail, "the foc value in the file differs") || !strings.Contains(p.Detail, "foc_received") {
		t.Fatalf("%v", err)
	}
	if got := h.order().FOC; got.Version != "2" || !got.Due.Same(before) {
		t.Errorf("%+v", got)
	}
	// The command that the refusal names does what it says.
	_, printed, _ := strings.Cut(p.Detail, "cutoverctl orders tell o-1 '")
	if _, err := h.Tell(t.Context(), anna, "o-1", json.RawMessage(strings.TrimSuffix(printed, "'"))); err != nil {
		t.Fatalf("%s: %v", printed, err)
	}
	if _, err := h.Plan(t.Context(), anna, admin.PlanFile{Text: text}); err != nil {
		t.Fatal(err)
	}
	// What a file leaves out, it leaves.
	without := strings.Replace(text, `,"foc":{"version":"3","due":"2031-03-03T10:00"}`, `,"note":"call first"`, 1)
	if _, err := h.Plan(t.Context(), anna, admin.PlanFile{Text: without}); err != nil {
		t.Fatal(err)
	}
	if got := h.order(); got.Note != "call first" || got.FOC.Version != "3" {
		t.Errorf("%+v", got)
	}
}

// Each edge tells of its own first call, when the store answers: the first of them
// all is by the calls' time, behind the last step, and not by the entries'.
func TestTheFirstCallIsThatOfTheLastStep(t *testing.T) {
	flip := time.Date(2026, 3, 1, 10, 0, 0, 0, time.UTC)
	back := flip.Add(time.Minute)
	all := newJournalIndex(nil)
	why := ""
	tell := func(edge string, step time.Time, after time.Duration) {
		detail, err := json.Marshal(map[string]any{"edge": edge, "call": "call-" + edge, "step": step, "after_us": after.Microseconds(), "outcome": why})
		if err != nil {
			t.Fatal(err)
		}
		all.add(&ledger.Entry{ID: "1-1", Fields: [][2]string{{"kind", runner.FirstCall}, {"cutover", "c-1"}, {"detail", string(detail)}}}, false)
	}
	why = "gateways_failed"
	tell("edge-4", flip, time.Millisecond)
	if c, ok := all.firstCalls["c-1"]; !ok || c.Failed != why {
		t.Errorf("%+v", c)
	}
	why = ""
	tell("edge-1", flip, 300*time.Millisecond)
	tell("edge-2", flip, 8*time.Millisecond)
	tell("edge-3", flip, 20*time.Millisecond)
	if c, ok := all.firstCalls["c-1"]; !ok || c.Edge != "edge-2" || c.Call != "call-edge-2" || !c.At.Equal(flip.Add(8*time.Millisecond)) {
		t.Errorf("%+v", c)
	}
	tell("edge-3", back, time.Second)
	tell("edge-1", flip, time.Millisecond) // late news of the step before
	if c, _ := all.firstCalls["c-1"]; c.Edge != "edge-3" || !c.At.Equal(back.Add(time.Second)) {
		t.Errorf("%+v", c)
	}
}
