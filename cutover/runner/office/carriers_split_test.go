package office

import (
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// The carrier made two orders of one submission. They are linked as soon as both are here,
// whichever came first, and a link that people have made stays.
func TestSplitOrdersAreLinked(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	h.o.CarrierPoll = 50 * time.Millisecond
	h.reopen()
	theirs := h.follows("telnyx")
	whole := ported("submitted", time.Time{})
	for i, id := range []string{"77", "78", "79"} {
		o := whole
		o.ID, o.Parent, o.Created, o.Numbers = id, "pr_1", time.Now().Add(time.Duration(i)*time.Second), whole.Numbers[3*i:3*i+3]
		theirs.Set(o)
	}
	h.goes(h.Run)
	for i, id := range []string{"78", "77", "79"} {
		p, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:" + id})
		h.must(err)
		if others := p.Order.CarrierOrder.Others; len(others) != 2-i || slices.Contains(others, id) {
			t.Errorf("with %s, %v are not here", id, others)
		}
	}
	h.until("the links", func() bool {
		o, err := h.Order(t.Context(), "telnyx-77")
		return err == nil && slices.Equal(o.Parts, []string{"telnyx-78", "telnyx-79"})
	})
	if _, err := h.AddDetails(t.Context(), anna, "telnyx-79", order.Details{PartOf: "telnyx-78"}); err != nil {
		t.Fatal(err)
	}
	asked := theirs.Asked()
	h.until("the carrier to be asked again", func() bool { return theirs.Asked() > asked+3 })
	if o, err := h.Order(t.Context(), "telnyx-79"); err != nil || o.Details.PartOf != "telnyx-78" {
		t.Errorf("%+v %v", o.Details, err)
	}
}
