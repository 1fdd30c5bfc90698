package office

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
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
	old, err := h.db.activations.read(t.Context(), "o-1")
	h.must(err)
	old, err = h.db.activations.write(t.Context(), old, carrier.Activation{Carrier: "telnyx", ID: "77", By: "anna", At: time.Now().Add(-time.Second)}, ledger.Note{})
	h.must(err)
	h.must(h.stepActivation("o-1"))
	h.must(h.carriers.AdvanceActivation(t.Context(), old))
	h.must(h.stepActivation("o-1"))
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
		p, err := h.db.activations.read(t.Context(), "o-1")
		h.must(err)
		asked := h.now().Add(-c.ago)
		_, err = h.db.activations.write(t.Context(), p, carrier.Activation{Carrier: "telnyx", ID: "77", By: "anna", At: asked, Asked: asked}, ledger.Note{})
		h.must(err)
		for range 3 {
			h.must(h.stepActivation("o-1"))
		}
		if all := h.pages(); !slices.Equal(all, c.pages) {
			t.Errorf("after %s people were told of %v, want %v", c.ago, all, c.pages)
		}
		seen, err := h.db.tallies.read(t.Context(), "o-1")
		h.must(err)
		if l := h.order().Live; l.Phase != order.Armed || l.Revision != armed || seen.Value.Met {
			t.Fatalf("after %s the numbers move: %+v %+v", c.ago, l, seen.Value)
		}
	}
	o.Numbers = slices.Clone(o.Numbers) // the carrier may still read the old ones
	o.Numbers[0].Status = "Active"
	theirs.Set(o)
	h.must(h.stepActivation("o-1"))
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
	h.until("the activation to be called off", func() bool {
		a, err := h.db.activations.read(t.Context(), "o-1")
		return err == nil && a.Value.Over != ""
	})
	if all := h.pages(); !slices.Equal(all, []string{"activation_called_off"}) || len(theirs.Changed()) != 1 {
		t.Errorf("people were told of %v, and the carrier of %v", all, theirs.Changed())
	}
}

// Activations that are over are forgotten after a day, and no others.
func TestOldActivationsAreForgotten(t *testing.T) {
	h := newFixture(t)
	for id, over := range map[string]string{"c-1": "", "c-2": "ported"} {
		p, err := h.db.activations.read(t.Context(), id)
		h.must(err)
		_, err = h.db.activations.write(t.Context(), p, carrier.Activation{Carrier: "telnyx", Over: over}, ledger.Note{})
		h.must(err)
	}
	for _, c := range []struct {
		hours time.Duration
		left  int
	}{{23, 2}, {25, 1}} {
		h.must(h.carriers.PruneActivations(t.Context(), &docstore.Pass{}, time.Now().Add(c.hours*time.Hour)))
		if all, err := h.db.activations.all(t.Context()); err != nil || len(all) != c.left || all[0].ID != "c-1" && c.left == 1 {
			t.Errorf("after %d hours: %+v %v", c.hours, all, err)
		}
	}
}
