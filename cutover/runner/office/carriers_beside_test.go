package office

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Comments of a port desk come once, and a service goes as its carrier says until a person
// has said something of it.
func TestWhatACarrierSaysBesideAnOrder(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	h.o.CarrierPoll = 50 * time.Millisecond
	h.reopen()
	theirs := h.follows("telnyx")
	o := ported("submitted", time.Time{})
	o.Comments, o.Texts = []string{"the PIN is checked"}, "pending"
	theirs.Set(o)
	h.goes(h.Run)
	_, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77", Order: "o-1"})
	h.must(err)
	shows := func(what string, ok func(*order.Details, order.Service) bool) {
		t.Helper()
		h.until(what, func() bool {
			o, err := h.Order(t.Context(), "o-1")
			return err == nil && ok(o.Details, o.Details.Services[2])
		})
	}
	shows("the first comment", func(d *order.Details, texts order.Service) bool {
		return len(d.Comments) == 1 && d.Comments[0].By == "telnyx" && d.Comments[0].Text == "the PIN is checked" && texts.State == "ordered" && texts.By == "telnyx"
	})
	o.Comments, o.Texts = append(o.Comments, "the PIN is right"), "ported"
	theirs.Set(o)
	shows("the second comment", func(d *order.Details, texts order.Service) bool {
		return len(d.Comments) == 2 && texts.State == "confirmed"
	})
	if h.order().Checklist.Messaging != order.Done {
		t.Errorf("the checklist has %q", h.order().Checklist.Messaging)
	}
	h.adds(order.Details{Services: []order.Service{{Service: "messaging", State: "failed", Detail: "no text arrives"}}})
	o.Comments, o.Texts = append(o.Comments, "all is well"), "activating"
	theirs.Set(o)
	shows("the third comment", func(d *order.Details, texts order.Service) bool { return len(d.Comments) == 3 })
	shows("what a person said", func(_ *order.Details, texts order.Service) bool { return texts.State == "failed" && texts.By == "anna" })
}
