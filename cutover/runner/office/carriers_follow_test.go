package office

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carriersync"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/sipedge/admin"
)

// An imported order has its carrier's link, with an address only where one is configured. A
// person's link survives the next import.
func TestAnImportedOrderHasItsLink(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := carriersim.New("telnyx", "secret")
	theirs.Set(ported("submitted", time.Time{}))
	server := httptest.NewServer(theirs)
	t.Cleanup(server.Close)
	h.goes(h.Run)
	imports := func(portal string, want order.CarrierLink) {
		t.Helper()
		h.must(h.SetCarriers([]Carrier{{Name: "telnyx", URL: server.URL, Token: "secret", Portal: portal}}))
		p, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77", Order: "o-1"})
		h.must(err)
		if got := p.Order.Details.AtCarrier; got == nil || *got != want {
			t.Errorf("%+v, want %+v", got, want)
		}
	}
	const portal = "https://portal.example.net/#/orders/{id}"
	link := order.CarrierLink{Carrier: "telnyx", ID: "77", SupportKey: "sr_123abc"}
	imports("", link)
	link.URL = "https://portal.example.net/#/orders/77"
	imports(portal, link)
	link = order.CarrierLink{Carrier: "reseller", URL: "https://tickets.example.net/9"}
	h.adds(order.Details{AtCarrier: &link})
	imports(portal, link)
}

// resting keeps the order that a carrier's becomes, without telling it the carrier's state.
func (h *fixture) resting(kind, id string) docstore.Doc[carriersync.Link] {
	h.t.Helper()
	ctx, name := h.t.Context(), carrier.OrderName(kind, id)
	port, err := h.account(kind).Port(ctx, id)
	h.must(err)
	p, err := h.db.orders.read(ctx, name)
	h.must(err)
	_, err = h.db.orders.write(ctx, p, orders.OrderData{Order: port.Order(carrier.Known{ID: order.ID(name), Losing: "north", Gaining: "new", Customer: "cust-1"})}, ledger.Note{})
	h.must(err)
	link, err := h.db.links.read(ctx, name)
	h.must(err)
	link, err = h.db.links.write(ctx, link, carriersync.Link{Carrier: kind, ID: id, By: "anna"}, ledger.Note{})
	h.must(err)
	return link
}

// Nothing of a carrier is polled until its Retry-After is over. Then the other polls are made,
// although the order that failed keeps failing.
func TestPollsWaitForRetryAfter(t *testing.T) {
	h := newFixture(t)
	theirs := h.follows("telnyx")
	o := ported("submitted", time.Time{})
	for _, o.ID = range []string{"77", "78"} {
		theirs.Set(o)
		h.resting("telnyx", o.ID)
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/77") {
			theirs.Fail(carriersim.Busy{Status: http.StatusServiceUnavailable, RetryAfter: "3600"})
		}
		theirs.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	h.o.Carriers, h.o.CarrierPoll = []Carrier{{Name: "telnyx", URL: server.URL, Token: "secret"}}, 24*time.Hour
	h.reopen()
	p, before := h.carriers.NewPoller(), theirs.Asked()
	for _, c := range []struct {
		passed        time.Duration
		orders, lists int // requests so far
	}{{0, 1, 0}, {30 * time.Minute, 1, 0}, {31 * time.Minute, 3, 1}} {
		h.skew.Add(int64(c.passed))
		h.must(p.Poll(t.Context(), &docstore.Pass{}))
		if orders, lists := theirs.Asked()-before, theirs.Listed(); orders != c.orders || lists != c.lists {
			t.Fatalf("%s later: %d requests for orders and %d for port-outs, want %d and %d", c.passed, orders, lists, c.orders, c.lists)
		}
	}
}

// The answers of a port's whole life arrive twice each and in any order. After each of them the
// order stands as the newest one so far says.
func TestAnswersDoubledAndShuffled(t *testing.T) {
	h := newFixture(t)
	for _, c := range []struct{ kind, road string }{ // the carrier's word, and porting_state where that differs
		{"telnyx", "draft in-process=validating exception=rejected submitted foc-date-confirmed=foc_confirmed cancel-pending=cancel_pending cancelled"},
		{"bandwidth", "DRAFT=draft EXCEPTION=rejected SUBMITTED=submitted FOC=foc_confirmed REQUESTED_CANCEL=cancel_pending CANCELLED=cancelled"},
		{"sinch", "PENDING=submitted CONFIRMED=foc_confirmed PENDING_CANCELATION=cancel_pending CANCELED=cancelled"},
		{"twilio", "in_review=validating action_required=rejected in_progress=submitted in_progress=foc_confirmed canceled=cancelled"},
	} {
		theirs := h.follows(c.kind)
		for seed := range uint64(6) {
			o, began := ported("", time.Time{}), h.now()
			o.ID = fmt.Sprint(70 + seed)
			var answers []*carrier.Port
			var want []string
			for i, step := range strings.Fields(c.road) {
				word, state, _ := strings.Cut(step, "=")
				if state == "foc_confirmed" {
					o.Due = began.Add(72 * time.Hour)
				}
				o.Status, o.Updated = word, began.Add(time.Duration(i)*time.Second)
				theirs.Set(o)
				port, err := h.account(c.kind).Port(t.Context(), o.ID)
				h.must(err)
				answers, want = append(answers, port), append(want, cmp.Or(state, word))
			}
			link := h.resting(c.kind, o.ID)
			var came []int
			for _, n := range rand.New(rand.NewPCG(seed, 0)).Perm(2 * len(answers)) {
				came = append(came, n/2)
				h.must(h.carriers.Apply(t.Context(), link.ID, answers[n/2], began.Add(time.Duration(n)*time.Second)))
				got, err := h.Order(t.Context(), link.ID)
				h.must(err)
				if i := slices.Max(came); got.PortingState != want[i] || got.CarrierOrder.Status != answers[i].Status || got.CarrierOrder.Problem != "" {
					t.Fatalf("%s, seed %d: after answers %v it is %s, want %s: %+v", c.kind, seed, came, got.PortingState, want[i], got.CarrierOrder)
				}
			}
		}
	}
}
