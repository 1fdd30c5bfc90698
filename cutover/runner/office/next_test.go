package office

import (
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// One that waits for somebody's word can be armed again after a rollback, and then
// flipped, or cancelled.
func TestAManualCutoverIsArmedAgain(t *testing.T) {
	h := newFixture(t)
	h.goes(h.Run)
	h.plansIn("manual", time.Now().Add(30*time.Minute).Truncate(time.Second))
	h.acknowledges()
	for range 2 {
		h.must(h.acts("arm"))
		h.must(h.acts("flip"))
		h.reaches(order.Flipped)
		h.must(h.acts("rollback"))
		h.reaches(order.RolledBack)
	}
	h.must(h.acts("arm"))
	h.must(h.acts("cancel"))
	h.must(h.acts("arm"))
	c, err := h.Cutover(t.Context(), "c-1")
	if err != nil || c.Phase != "armed" || c.At != nil || !slices.ContainsFunc(c.Next, func(n admin.Next) bool { return n.Command == "cutoverctl flip c-1" }) {
		t.Errorf("%+v %v", c, err)
	}
	d, err := h.changes.State(t.Context(), "c-1")
	h.must(err)
	if n, err := h.changes.NextOutcome(t.Context(), d); n != nil || err != nil {
		t.Errorf("one that waits for a word is taken for something else: %+v %v", n, err)
	}
}
