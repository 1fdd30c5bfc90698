package office

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// An edge that was slow goes on with what it read before another one took over: the carrier is
// asked once.
func TestASlowEdgeDoesNotAskAgain(t *testing.T) {
	h := newFixture(t)
	theirs, _ := h.armedByCarrier()
	h.stop()
	old, err := h.activations.read(t.Context(), "o-1")
	h.must(err)
	old, err = h.activations.write(t.Context(), old, carrier.Activation{Carrier: "telnyx", ID: "77", By: "anna", At: time.Now().Add(-time.Second)}, ledger.Note{})
	h.must(err)
	d, err := h.state(t.Context(), "o-1")
	h.must(err)
	h.must(h.step(t.Context(), "o-1"))
	_, err = h.ask(t.Context(), old, d)
	h.must(err)
	h.must(h.step(t.Context(), "o-1"))
	if all := strings.Join(theirs.Changed(), " "); strings.Count(all, "/actions/activate") != 1 {
		t.Errorf("the carrier was told: %s", all)
	}
}

// A carrier agrees to activate and then shows no active number: the numbers stay, somebody is
// paged once, and a late activation still flips the cutover.
func TestASilentActivationPages(t *testing.T) {
	h := newFixture(t)
	theirs, o := h.armedByCarrier()
	h.stop()
	armed := h.order().Live.Revision
	for _, c := range []struct {
		ago   time.Duration
		pages []string
	}{{time.Minute, nil}, {6 * time.Minute, []string{"activation_silent"}}} {
		p, err := h.activations.read(t.Context(), "o-1")
		h.must(err)
		asked := h.now().Add(-c.ago)
		_, err = h.activations.write(t.Context(), p, carrier.Activation{Carrier: "telnyx", ID: "77", By: "anna", At: asked, Asked: asked}, ledger.Note{})
		h.must(err)
		for range 3 {
			h.must(h.step(t.Context(), "o-1"))
		}
		if all := h.pages(); !slices.Equal(all, c.pages) {
			t.Errorf("after %s people were told of %v, want %v", c.ago, all, c.pages)
		}
		seen, err := h.tallies.read(t.Context(), "o-1")
		h.must(err)
		if l := h.order().Live; l.Phase != order.Armed || l.Revision != armed || seen.Value.Met {
			t.Fatalf("after %s the numbers move: %+v %+v", c.ago, l, seen.Value)
		}
	}
	o.Numbers = slices.Clone(o.Numbers) // the carrier may still read the old ones
	o.Numbers[0].Status = "Active"
	theirs.Set(o)
	h.must(h.step(t.Context(), "o-1"))
	h.goes(h.Run)
	h.until("the flip", func() bool { return h.order().Live.Phase == order.Flipped })
}

// A carrier that was told to wait is not forgotten when nobody is going to ask it.
func TestACancelledActivationLeavesACarrierWaiting(t *testing.T) {
	h := newFixture(t)
	theirs, _ := h.armedByCarrier()
	_, err := h.Activate(t.Context(), anna, "o-1", admin.Activating{At: time.Now().Add(time.Minute).UTC().Format(time.RFC3339)})
	h.must(err)
	p, err := h.Proposal(t.Context(), "o-1", "cancel", "")
	h.must(err)
	_, err = h.Cancel(t.Context(), anna, "o-1", admin.Acting{Digest: p.Digest})
	h.must(err)
	h.until("the activation to be called off", func() bool { a, err := h.activations.read(t.Context(), "o-1"); return err == nil && a.Value.Over != "" })
	if all := h.pages(); !slices.Equal(all, []string{"activation_called_off"}) || len(theirs.Changed()) != 1 {
		t.Errorf("people were told of %v, and the carrier of %v", all, theirs.Changed())
	}
}

// The store is read often about the instant of an activation, and seldom else.
func TestHowOftenActivationsAreRead(t *testing.T) {
	at, seldom := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC), time.Second/2
	for after, want := range map[time.Duration]time.Duration{-24 * time.Hour: seldom, -time.Minute: lookTick, time.Minute: lookTick, time.Hour: seldom} {
		all := []document[carrier.Activation]{{Value: carrier.Activation{At: at.Add(after), Over: "ported"}}, {Value: carrier.Activation{At: at}}}
		if got := tickFor(all, at.Add(after), seldom); got != want {
			t.Errorf("%s after the instant: every %s, want %s", after, got, want)
		}
	}
}

// Activations that are over are forgotten after a day, and no others.
func TestOldActivationsAreForgotten(t *testing.T) {
	h := newFixture(t)
	for id, over := range map[string]string{"c-1": "", "c-2": "ported"} {
		p, err := h.activations.read(t.Context(), id)
		h.must(err)
		_, err = h.activations.write(t.Context(), p, carrier.Activation{Carrier: "telnyx", Over: over}, ledger.Note{})
		h.must(err)
	}
	for _, c := range []struct {
		hours time.Duration
		left  int
	}{{23, 2}, {25, 1}} {
		all, err := h.activations.all(t.Context())
		h.must(err)
		h.must(h.activationService.forget(t.Context(), all, time.Now().Add(c.hours*time.Hour)))
		if all, err = h.activations.all(t.Context()); err != nil || len(all) != c.left || all[0].ID != "c-1" && c.left == 1 {
			t.Errorf("after %d hours: %+v %v", c.hours, all, err)
		}
	}
}

// A carrier that takes its time delays its own activations alone.
func TestCarriersHaveTurnsOfTheirOwn(t *testing.T) {
	now := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	all := []document[carrier.Activation]{{ID: "c-1", Value: carrier.Activation{Carrier: "slow"}}, {ID: "c-2", Value: carrier.Activation{Carrier: "quick"}},
		{ID: "c-3", Value: carrier.Activation{Carrier: "slow"}}, {ID: "c-4", Value: carrier.Activation{Carrier: "quick", Over: "ported"}}}
	turns := activationTurns{next: map[string]time.Time{}, busy: map[string]bool{}}
	if due := turns.begin(all, now); len(due["slow"]) != 2 || len(due["quick"]) != 1 {
		t.Fatalf("%+v", due)
	}
	turns.again("c-2", now.Add(time.Second))
	turns.end("quick")
	if due := turns.begin(all, now); len(due) != 0 {
		t.Errorf("too early: %+v", due)
	}
	if due := turns.begin(all, now.Add(time.Second)); len(due["slow"]) != 0 || len(due["quick"]) != 1 {
		t.Errorf("%+v", due)
	}
}
