package office

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// follows lets an office ask a simulated carrier.
func (h *fixture) follows(kind string) *carriersim.Carrier {
	h.t.Helper()
	c := carriersim.New(kind, "secret")
	server := httptest.NewServer(c)
	h.t.Cleanup(server.Close)
	h.o.Carriers = []Carrier{{Name: kind, URL: server.URL + "/v2", Token: "secret", Account: "20", Zone: noonZone()}}
	h.must(h.SetCarriers(h.o.Carriers))
	h.t.Cleanup(func() { _ = h.SetCarriers(nil) })
	return c
}

// noonZone is one where it is about noon: carriers activate numbers by day.
func noonZone() string {
	if east := 12 - time.Now().UTC().Hour(); east >= 0 {
		return fmt.Sprintf("Etc/GMT-%d", east)
	} else {
		return fmt.Sprintf("Etc/GMT+%d", -east)
	}
}

// ported is an order of the fixture's ten numbers at a carrier.
func ported(status string, due time.Time) carriersim.Order {
	o := carriersim.Order{ID: "77", Status: status, Due: due, Losing: "North Telecom", Customer: "reference-9"}
	for i := range 10 {
		o.Numbers = append(o.Numbers, carriersim.Number{Number: "+1202555000" + string(rune('0'+i)), Status: "Pending"})
	}
	return o
}

func blockingErrors(l *admin.Lint) (names []string) {
	for _, f := range l.Findings {
		if f.Severity == "error" {
			names = append(names, f.Name)
		}
	}
	return names
}

// With the carrier's number of an order nothing else is typed: there is an order, and a
// cutover without errors.
func TestAnOrderComesFromItsCarrier(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := h.follows("telnyx")
	due := time.Now().Add(48 * time.Hour).Truncate(time.Hour)
	theirs.Set(ported("foc-date-confirmed", due))
	dry, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77", DryRun: true})
	if err != nil || dry.Cutover == nil || len(blockingErrors(&dry.Lint)) > 0 {
		t.Fatalf("a dry run: %+v %v", dry, err)
	}
	if _, err := h.Order(t.Context(), "telnyx-77"); err == nil {
		t.Error("a dry run keeps an order")
	}
	h.goes(h.Run)
	p, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77"})
	if err != nil {
		t.Fatal(err)
	}
	o := p.Order
	if o.Count != 10 || o.LosingProvider != "north" || o.GainingProvider != "telnyx" || o.CustomerAssignment != "cust-1" || o.Scope != "full" || !o.Due.Equal(due) ||
		o.PortingState != "foc_confirmed" || o.CarrierOrder.SupportKey != "sr_123abc" || o.CarrierOrder.Problem != "" {
		t.Errorf("%+v %+v", o, o.CarrierOrder)
	}
	if c := p.Cutover; c == nil || c.Mode != "on_evidence" || c.Open.After(due) || c.Close.Before(due) || len(blockingErrors(&p.Lint)) > 0 {
		t.Errorf("%+v\n%+v", c, p.Lint)
	}
	again, err := h.ImportOrder(t.Context(), bo, admin.OrderImport{From: "telnyx:77"})
	if err != nil || again.Order.Revision != o.Revision || again.Cutover.Plan != p.Cutover.Plan || again.Cutover.Author != "anna" {
		t.Errorf("taken over twice: %+v %+v %v", again.Order, again.Cutover, err)
	}
	next := due.Add(24 * time.Hour)
	theirs.Set(ported("foc-date-confirmed", next))
	if p, err = h.ImportOrder(t.Context(), bo, admin.OrderImport{From: "telnyx:77"}); err != nil || !p.Order.Due.Equal(next) || p.Cutover.Close.Before(next) || len(blockingErrors(&p.Lint)) > 0 {
		t.Errorf("another date: %+v %+v %+v %v", p.Order, p.Cutover, p.Lint, err)
	}
}

// A refused order says what to correct, and has no cutover.
func TestARefusedOrderSaysWhatToCorrect(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := h.follows("telnyx")
	o := ported("exception", time.Time{})
	o.Faults = []carriersim.Fault{{Code: "PASSCODE_PIN_INVALID", Text: "PIN does not match\x1b[31m"}}
	theirs.Set(o)
	h.goes(h.Run)
	p, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77", Order: "o-9"})
	if err != nil {
		t.Fatal(err)
	}
	if e := p.Order.Exceptions; p.Order.Order != "o-9" || p.Cutover != nil || p.Order.Validation != "failed" || len(e) != 1 || e[0].Kind != "rejected" || e[0].Reason != "telnyx: PASSCODE_PIN_INVALID: PIN does not match[31m; correct the PIN" {
		t.Errorf("%+v", p.Order)
	}
	h.until("the records to say it too", func() bool {
		n, _ := h.table.Get(12025550000)
		return n.PortingState == routing.Rejected
	})
}

// Numbers that nobody here has heard of get records, which go with the order.
func TestNumbersWithoutRecordsComeAlong(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := h.follows("telnyx")
	o := ported("foc-date-confirmed", time.Now().Add(48*time.Hour).Truncate(time.Hour))
	o.Numbers = nil
	for i := range 600 { // on three pages
		o.Numbers = append(o.Numbers, carriersim.Number{Number: fmt.Sprintf("+1312555%04d", i)})
	}
	theirs.Set(o)
	h.goes(h.Run)
	p, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77", AddNumbers: true})
	if err != nil {
		t.Fatal(err)
	}
	if o := p.Order; o.Count != 600 || o.LosingProvider != "North Telecom" || o.CustomerAssignment != "reference-9" || p.Cutover == nil || len(blockingErrors(&p.Lint)) > 0 {
		t.Errorf("%+v\n%+v", o, p.Lint)
	}
	if n, ok := h.table.Get(13125550599); !ok || n.RoutingAuthority != routing.Legacy || n.PortingState != routing.FOCConfirmed {
		t.Errorf("%+v", n)
	}
}

// What cannot be taken over is refused in a sentence, and nothing is kept.
func TestWhatACarrierDoesNotHave(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := h.follows("telnyx")
	theirs.Set(ported("submitted", time.Time{}))
	foreign := ported("submitted", time.Time{})
	foreign.ID, foreign.Numbers, foreign.Losing = "78", []carriersim.Number{{Number: "+12025559999"}}, ""
	theirs.Set(foreign)
	for _, c := range []struct{ from, because, says string }{
		{"telnyx:79", "no_carrier_order", "has no port order 79"},
		{"telnyx:../../balance", "carrier_answer", "is not a valid carrier order ID"},
		{"acme:77", "no_carrier", "configured carriers: telnyx"},
		{"77", "invalid", "such as telnyx:ORDER"},
		{"telnyx:78", "invalid", "set it with --losing"},
	} {
		var p *admin.Problem
		if _, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: c.from}); !errors.As(err, &p) || p.Because != c.because || !strings.Contains(p.Detail, c.says) {
			t.Errorf("%s: %v", c.from, err)
		}
	}
	if all, err := h.Orders(t.Context()); err != nil || len(all) > 0 {
		t.Errorf("%+v %v", all, err)
	}
	theirs.Fail(carriersim.Busy{Status: 503, RetryAfter: "120"})
	var p *admin.Problem
	if _, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77"}); !errors.As(err, &p) || p.Because != "carrier_away" || p.GetHeaders().Get("Retry-After") != "120" {
		t.Errorf("in maintenance: %v", err)
	}
}

// A webhook, and an answer that another one has overtaken.
func TestWebhooksAndLateAnswers(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := h.follows("telnyx")
	began := time.Now().Truncate(time.Second)
	says := func(status string, updated time.Time) {
		o := ported(status, began.Add(48*time.Hour))
		o.Updated = updated
		theirs.Set(o)
	}
	says("submitted", began)
	h.goes(h.Run)
	if _, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77"}); err != nil {
		t.Fatal(err)
	}
	status := func() string {
		o, err := h.Order(t.Context(), "telnyx-77")
		if err != nil {
			t.Fatal(err)
		}
		return o.CarrierOrder.Status
	}
	ring := func(body string) int {
		r := httptest.NewRequest("POST", "/v1/carriers/telnyx/webhook", strings.NewReader(body))
		r.Header.Set("Authorization", "Bearer hook")
		w := httptest.NewRecorder()
		h.CarrierHooks().ServeHTTP(w, r)
		return w.Code
	}
	unread, w := strings.NewReader("{}"), httptest.NewRecorder()
	h.CarrierHooks().ServeHTTP(w, httptest.NewRequest("POST", "/v1/carriers/nobody/webhook", unread))
	if w.Code != 404 || unread.Len() != 2 {
		t.Errorf("a webhook of no carrier: %d, and %d of 2 bytes are unread", w.Code, unread.Len())
	}
	if code := ring(`{"id":"77"}`); code != 401 {
		t.Errorf("a webhook without a key: %d", code)
	}
	h.account("telnyx").Seal = carrier.Seal{Kind: "sinch", Key: "hook"} // its signatures have a test of their own
	asked := theirs.Asked()
	if code := ring(`{"id":"88"}`); code != 204 {
		t.Errorf("a webhook about another order: %d", code)
	}
	says("foc-date-confirmed", began.Add(time.Minute))
	if code := ring(`{"id":"77"}`); code != 204 {
		t.Errorf("a webhook: %d", code)
	}
	h.until("the webhook's order to be fetched", func() bool { return status() == "foc-date-confirmed" })
	if n := theirs.Asked() - asked; n != 1 {
		t.Errorf("asked %d times", n)
	}
	says("cancelled", began.Add(30*time.Second)) // from a copy of the carrier's that lags behind
	ring(`{"id":"77"}`)
	h.until("the carrier to be asked again", func() bool { return theirs.Asked() == asked+2 })
	h.until("the answer to be noted", func() bool {
		link, err := h.db.links.read(t.Context(), "telnyx-77")
		return err == nil && link.Value.Polled.After(link.Value.Notified)
	})
	if o, err := h.Order(t.Context(), "telnyx-77"); err != nil || o.PortingState != "foc_confirmed" || o.CarrierOrder.Status != "foc-date-confirmed" {
		t.Errorf("%+v %v", o, err)
	}
}

// takenOver is an office that has taken an order over from its carrier, and rests.
func takenOver(t *testing.T) (*fixture, *carriersim.Carrier) {
	t.Helper()
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := h.follows("telnyx")
	theirs.Set(ported("submitted", time.Time{}))
	stop := h.goes(h.Run)
	_, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77"})
	h.must(err)
	stop()
	return h, theirs
}

// A webhook is news although it comes to an edge whose clock is behind that of the edge which
// has asked the carrier.
func TestAWebhookAtASlowClock(t *testing.T) {
	h, theirs := takenOver(t)
	ahead := time.Now().Add(time.Minute)
	link, err := h.db.links.read(t.Context(), "telnyx-77")
	h.must(err)
	link.Value.Polling, link.Value.Polled = ahead, ahead
	_, err = h.db.links.write(t.Context(), link, link.Value, ledger.Note{})
	h.must(err)
	h.must(h.carriers.Notify(t.Context(), "telnyx", h.account("telnyx"), []byte(`{"id":"77"}`)))
	if link, err := h.db.links.read(t.Context(), "telnyx-77"); err != nil || !link.Value.Notified.After(link.Value.Polled) {
		t.Errorf("rung %s, asked %s: %v", link.Value.Notified, link.Value.Polled, err)
	}

	p := h.carriers.NewPoller()
	h.must(p.Poll(t.Context(), &docstore.Pass{}))
	h.skew.Store(int64(-time.Minute))
	h.must(h.carriers.Notify(t.Context(), "telnyx", h.account("telnyx"), []byte(`{"data":{"event_type":"portout.status_changed"}}`)))
	h.skew.Store(int64(time.Second))
	asked := theirs.Listed()
	for range 2 {
		h.must(p.Poll(t.Context(), &docstore.Pass{}))
	}
	if n := theirs.Listed() - asked; n != 1 {
		t.Errorf("the carrier was asked %d times for port-outs", n)
	}
}

// A carrier that has other numbers by now changes no order by itself: people are told how, and
// one command brings order, cutover and records in line.
func TestACarrierHasOtherNumbers(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := h.follows("telnyx")
	due := time.Now().Add(48 * time.Hour).Truncate(time.Hour)
	o := ported("foc-date-confirmed", due)
	theirs.Set(o)
	h.goes(h.Run)
	from := admin.OrderImport{From: "telnyx:77", AddNumbers: true}
	before, err := h.ImportOrder(t.Context(), anna, from)
	h.must(err)
	o.Numbers, o.Partial, o.Updated = append(o.Numbers[1:], carriersim.Number{Number: "+12025550100"}), true, time.Now()
	theirs.Set(o)
	p, err := h.ImportOrder(t.Context(), anna, from)
	if want := "removed +12025550000; added +12025550100; import the new list with cutoverctl orders import telnyx:77 --take-numbers"; err != nil || p.Order.Revision != before.Order.Revision || !strings.HasSuffix(p.Order.CarrierOrder.Problem, want) {
		t.Fatalf("%+v %+v %v", p.Order, p.Order.CarrierOrder, err)
	}
	from.TakeNumbers, from.DryRun = true, true
	if p, err = h.ImportOrder(t.Context(), anna, from); err != nil || p.Order.Revision != before.Order.Revision+1 {
		t.Errorf("a dry run: %+v %v", p.Order, err)
	}
	from.DryRun = false
	p, err = h.ImportOrder(t.Context(), anna, from)
	if err != nil || p.Order.Revision != before.Order.Revision+1 || p.Order.CarrierOrder.Problem != "" || len(blockingErrors(&p.Lint)) > 0 || p.Cutover == nil {
		t.Errorf("%+v %+v %+v %v", p.Order, p.Order.CarrierOrder, p.Lint, err)
	}
	h.until("the records to follow", func() bool {
		gone, _ := h.table.Get(12025550000)
		fresh, _ := h.table.Get(12025550100)
		return gone.PortingState == routing.Cancelled && fresh.PortingState == routing.FOCConfirmed
	})
	if again, err := h.ImportOrder(t.Context(), anna, from); err != nil || again.Order.Revision != p.Order.Revision {
		t.Errorf("taken over twice: %+v %v", again.Order, err)
	}
}

// Webhooks that the carrier has not signed cost a look at the signature each: no carrier is
// asked, and nothing is written.
func TestForgedWebhooksCostNothing(t *testing.T) {
	h, theirs := takenOver(t)
	before, err := h.db.links.read(t.Context(), "telnyx-77")
	h.must(err)
	asked := theirs.Asked() + theirs.Listed()
	var log bytes.Buffer
	h.o.Log = slog.New(slog.NewTextHandler(&log, nil))
	h.reopen()
	key := ed25519.NewKeyFromSeed([]byte(strings.Repeat("k", 32))).Public().(ed25519.PublicKey)
	h.account("telnyx").Seal = carrier.Seal{Kind: "telnyx", Key: base64.StdEncoding.EncodeToString(key)}
	hooks := h.CarrierHooks()
	for i := range 5000 {
		r, w := httptest.NewRequest("POST", "/v1/carriers/telnyx/webhook", strings.NewReader(`{"data":{"event_type":"porting_order.status_changed","payload":{"id":"77"}}}`)), httptest.NewRecorder()
		r.Header.Set("telnyx-timestamp", fmt.Sprint(time.Now().Unix()))
		r.Header.Set("telnyx-signature-ed25519", strings.Repeat("QUFB", 21)+"QQ==")
		if hooks.ServeHTTP(w, r); w.Code != 401 {
			t.Fatalf("webhook %d: %d", i, w.Code)
		}
	}
	if n := strings.Count(log.String(), "\n"); n != 1 || !strings.Contains(log.String(), "check the webhook settings in carriers.accounts") {
		t.Errorf("%d lines in the log: %.500s", n, &log)
	}
	after, err := h.db.links.read(t.Context(), "telnyx-77")
	h.must(err)
	if n := theirs.Asked() + theirs.Listed(); n != asked || after.Revision != before.Revision {
		t.Errorf("the carrier was asked %d times more, and the order's document is at %d, not %d", n-asked, after.Revision, before.Revision)
	}
}

// Two edges may ask a carrier at a time, and the older answer may come last: it changes nothing,
// though this carrier does not say when an order changed.
func TestAnOlderAnswerComesLast(t *testing.T) {
	h := newFixture(t)
	h.writes(time.Hour)
	theirs := h.follows("sinch")
	theirs.Set(ported("PENDING", time.Time{}))
	h.goes(h.Run)
	_, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "sinch:77", LosingProvider: "north"})
	h.must(err)
	link, err := h.db.links.read(t.Context(), "sinch-77")
	h.must(err)
	source := h.account("sinch")
	first := h.now()
	older, err := source.Port(t.Context(), "77")
	h.must(err)
	theirs.Set(ported("CONFIRMED", time.Now().Add(48*time.Hour)))
	newer, err := source.Port(t.Context(), "77")
	h.must(err)
	h.must(h.carriers.Apply(t.Context(), link.ID, newer, first.Add(time.Second)))
	h.must(h.carriers.Apply(t.Context(), link.ID, older, first))
	if o, err := h.Order(t.Context(), "sinch-77"); err != nil || o.PortingState != "foc_confirmed" || len(o.Exceptions) > 0 {
		t.Errorf("%+v %v", o, err)
	}
}
