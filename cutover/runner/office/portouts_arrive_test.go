package office

import (
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/sipedge/admin"
)

// A request appears by itself, once, with the instant at which silence lets the numbers go. It
// goes on as the carrier says, and people hear of numbers that nobody here has released.
func TestARequestAppearsByItself(t *testing.T) {
	h := newFixture(t)
	theirs := h.follows("telnyx")
	came := time.Now().Add(-time.Hour).UTC().Truncate(time.Second)
	old := carriersim.PortOut{ID: "r-0", Status: "ported", Numbers: []string{"+12025550009"}, Gaining: "south", Inserted: came.AddDate(0, -1, 0)}
	theirs.SetPortOut(old)
	wanted := carriersim.PortOut{ID: "0ccc7b54", Status: "pending", Numbers: []string{"+12025550000", "+12025550001"}, Gaining: "South Telecom", Inserted: came}
	theirs.SetPortOut(wanted)
	h.servesNumbers(nil)
	const id = "telnyx-0ccc7b54"
	request := func() *admin.PortOut {
		o, err := h.Order(t.Context(), id)
		if err != nil || o.PortOut == nil {
			return &admin.PortOut{}
		}
		return o.PortOut
	}
	h.until("the request", func() bool { return request().State == "open" })
	if r := request(); !r.Until.Equal(came.Add(24*time.Hour)) || !r.Received.Equal(came) || r.SupportKey != "PO_764725" {
		t.Errorf("%+v", r)
	}
	h.until("people to be told", func() bool { return slices.Equal(h.pages(), []string{"port_out_unanswered"}) })

	h.account("telnyx").Seal = carrier.Seal{Kind: "sinch", Key: "hook"} // its signatures have a test of their own
	ring := func() {
		t.Helper()
		asked := theirs.Listed()
		for range 3 { // carriers repeat themselves
			r, w := httptest.NewRequest("POST", "/v1/carriers/telnyx/webhook", strings.NewReader(`{"data":{"event_type":"portout.status_changed"}}`)), httptest.NewRecorder()
			r.Header.Set("Authorization", "Bearer hook")
			if h.CarrierHooks().ServeHTTP(w, r); w.Code != 204 {
				t.Errorf("a webhook: %d", w.Code)
			}
		}
		h.until("the carrier to be asked", func() bool { return theirs.Listed() > asked })
	}
	if _, err := h.RefusePortOut(t.Context(), anna, id, admin.RefusingPortOut{Reason: "pin_wrong"}); err != nil {
		t.Fatal(err)
	}
	ring()
	if all, err := h.Orders(t.Context()); err != nil || len(all) != 1 || all[0].PortOut.State != "refused" || all[0].PortOut.By != "anna" || all[0].PortingState != "settled" {
		t.Errorf("%+v %v", all, err)
	}
	wanted.Status = "ported" // all the same
	theirs.SetPortOut(wanted)
	ring()
	h.until("the numbers to be gone", func() bool { o, err := h.Order(t.Context(), id); return err == nil && o.PortingState == "ported_out" })
	if all := h.pages(); !slices.Equal(all, []string{"port_out_unanswered", "port_out_lost"}) {
		t.Errorf("people were told of %v", all)
	}
}

// What a person has written down already gets no second order, and no answer that was given to
// an older request.
func TestARequestIsKnownAlready(t *testing.T) {
	h := newFixture(t)
	theirs := h.follows("telnyx")
	h.servesNumbers(nil)
	if _, err := h.AskPortOut(t.Context(), anna, "o-1", admin.PortOutRequest{Carrier: "telnyx", Numbers: []string{"+12025550000"}}); err != nil {
		t.Fatal(err)
	}
	h.until("the first reminder", func() bool { return len(h.pages()) == 1 }) // its write would conflict with the next ones
	old := carrier.PortOut{ID: "5a1e0f00", At: "kept", Numbers: h.order().Numbers, Received: time.Now().AddDate(0, 0, -20)}
	one := carrier.PortOut{ID: "0ccc7b54", At: "wanted", Numbers: h.order().Numbers, Received: time.Now()}
	for _, theirs := range []*carrier.PortOut{&old, &one, &one} {
		h.must(h.portOuts.Observe(t.Context(), "telnyx", "telnyx", theirs))
	}
	if o, err := h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "pin_wrong"}); err != nil || o.PortOut.State != "refused" || len(theirs.Changed()) != 1 {
		t.Errorf("%+v %v %v", o.PortOut, theirs.Changed(), err)
	}
	if all, err := h.Orders(t.Context()); err != nil || len(all) != 1 {
		t.Errorf("%+v %v", all, err)
	}
}

// Somebody writes a request down that has its order already: the carrier's name for it stays
// with that one, or two people could give two answers.
func TestARequestIsWrittenDownTwice(t *testing.T) {
	h := newFixture(t)
	h.follows("telnyx")
	h.servesNumbers(nil)
	theirs := carrier.PortOut{ID: "0ccc7b54", At: "wanted", Numbers: order.Numbers{12025550000}, Received: time.Now()}
	hear := func() (known []docstore.Doc[portout.Request]) {
		t.Helper()
		h.must(h.portOuts.Observe(t.Context(), "telnyx", "telnyx", &theirs))
		known, err := h.db.portOuts.all(t.Context())
		h.must(err)
		return known
	}
	hear()
	for _, id := range []string{"a-1", "z-1"} { // before and after it in the store
		if _, err := h.AskPortOut(t.Context(), anna, id, admin.PortOutRequest{Carrier: "telnyx", Numbers: []string{"+12025550000"}}); err != nil {
			t.Fatal(err)
		}
	}
	named := 0
	for _, p := range hear() {
		if p.Value.ID == theirs.ID {
			named++
		}
	}
	if named != 1 {
		t.Errorf("%d orders are the carrier's request, want 1", named)
	}
}

// One that names no numbers makes no order, and somebody has to answer it.
func TestARequestForNothingPages(t *testing.T) {
	h := newFixture(t)
	h.follows("telnyx")
	h.servesNumbers(nil)
	err := h.portOuts.Observe(t.Context(), "telnyx", "telnyx", &carrier.PortOut{ID: "0ccc7b54", At: "wanted", Received: time.Now()})
	if err == nil || !slices.Equal(h.pages(), []string{"port_out_unanswered"}) {
		t.Errorf("%v; people were told of %v", err, h.pages())
	}
}

// Numbers that make no order are told to people all the same.
func TestARequestThatMakesNoOrder(t *testing.T) {
	h := newFixture(t)
	h.follows("telnyx")
	h.servesNumbers(nil)
	one := carrier.PortOut{ID: "r-9", At: "wanted", Numbers: order.Numbers{12025550000, 442079460000}, Received: time.Now()}
	for range 2 {
		if err := h.portOuts.Observe(t.Context(), "telnyx", "telnyx", &one); err == nil || !strings.Contains(problem(err).Error(), "is invalid") {
			t.Errorf("%v", err)
		}
	}
	if all := h.pages(); !slices.Equal(all, []string{"port_out_unanswered"}) {
		t.Errorf("people were told of %v", all)
	}
}
