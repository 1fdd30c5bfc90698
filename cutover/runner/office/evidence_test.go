package office

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/order"
)

// onEvidence starts an edge with an armed cutover that waits for evidence; its window opens an
// hour before at.
func onEvidence(t *testing.T, at time.Time, prepare ...func(*fixture)) *fixture {
	h := newFixture(t)
	for _, f := range prepare {
		f(h)
	}
	h.goes(h.Run)
	h.plansIn("on_evidence", at)
	h.acknowledges()
	h.must(h.acts("arm"))
	return h
}

func (h *fixture) sees(network string, change ...func(*order.Signal)) {
	h.t.Helper()
	s := order.Signal{Kind: order.NativeIngress, PublicNumber: h.order().Numbers[0], Originator: network, At: h.now(), CallID: "call@" + network}
	for _, f := range change {
		f(&s)
	}
	h.must(h.Seen(h.t.Context(), "c-1", s))
}

// noted counts the entries of the journal of a kind.
func (h *fixture) noted(kind string) (n int) {
	h.t.Helper()
	for _, line := range h.journaled() {
		if line == kind+" by "+docstore.System {
			n++
		}
	}
	return n
}

// Calls flip a cutover from two networks on; one pages, and what never left the gaining
// provider is nothing.
func TestCallsFlipACutover(t *testing.T) {
	h := onEvidence(t, time.Now())
	for range 3 {
		h.sees("example.net")
		h.sees("gaining.example", func(s *order.Signal) { s.OnNet = true })
		h.sees("example.org", func(s *order.Signal) { s.Forwarded = true })
	}
	h.must(h.sweep())
	if l := h.order().Live; l == nil || l.Phase != order.Armed {
		t.Fatalf("one network has flipped it: %+v", l)
	}
	if n := h.noted("native_call"); n != 1 {
		t.Errorf("somebody was paged %d times by one network", n)
	}
	h.sees("example.com")
	h.reaches(order.Flipped)
}

// Networks that come before the window are those of the gaining provider's own customers, or
// the port is early: somebody is told, and nothing flips.
func TestCallsBeforeTheWindowProveNothing(t *testing.T) {
	h := onEvidence(t, time.Now().Add(time.Hour+15*time.Second))
	h.sees("example.net")
	h.sees("example.com")
	h.sees("example.org")
	if n := h.noted("ported_early"); n != 1 {
		t.Errorf("somebody was paged %d times", n)
	}
	d, err := h.changes.State(t.Context(), "c-1")
	h.must(err)
	h.until("the window to open", func() bool { return h.now().After(d.Plan().WindowOpen.UTC) })
	h.sees("example.net")
	h.sees("example.com")
	if l := h.order().Live; l.Phase != order.Armed {
		t.Errorf("it has flipped: %+v", l)
	}
	h.sees("carrier-1.example")
	h.sees("carrier-2.example")
	h.reaches(order.Flipped)
}

// The provider's word that the port is active is evidence too.
func TestAnActivationFlipsACutoverOnEvidence(t *testing.T) {
	h := onEvidence(t, time.Now(), func(h *fixture) { h.writes(time.Hour) })
	_, err := h.Tell(t.Context(), anna, "o-1", []byte(`{"event":"activation_seen","numbers":["+12025550000"]}`))
	h.must(err)
	h.must(h.sweep())
	if l := h.order().Live; l.Phase != order.Armed {
		t.Fatalf("one number of ten has flipped it: %+v", l)
	}
	h.activated()
	h.until("the flip", func() bool { l := h.order().Live; return l == nil || l.Phase == order.Flipped })
}
