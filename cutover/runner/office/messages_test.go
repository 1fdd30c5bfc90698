package office

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/webhook"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// mailer takes messages to customers, while it is there.
type mailer struct {
	mu    sync.Mutex
	away  bool
	got   []orders.Delivery
	tries int
	wrong []string
}

func (m *mailer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.tries++
	body, _ := io.ReadAll(r.Body)
	var msg orders.Delivery
	signature := r.Header.Get(webhook.SignatureHeader)
	at, _, _ := strings.Cut(strings.TrimPrefix(signature, "t="), ",")
	seconds, _ := json.Number(at).Int64()
	if json.Unmarshal(body, &msg) != nil || msg.ID != r.Header.Get(webhook.DeliveryHeader) || webhook.Sign([]byte("between us"), time.Unix(seconds, 0), body) != signature {
		m.wrong = append(m.wrong, string(body))
	}
	if m.away {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	m.got = append(m.got, msg)
}

func (m *mailer) isAway(away bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.away = away
}

func (m *mailer) tried() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.tries
}

func (m *mailer) heard() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	var all []string
	for _, msg := range m.got {
		text := msg.Message
		if !msg.Due.IsZero() {
			text += " " + msg.Due.Format("01-02")
		}
		all = append(all, text)
	}
	return strings.Join(all, ", ")
}

// startsAnew makes an order of numbers that nobody has begun to port.
func (h *fixture) startsAnew() {
	h.t.Helper()
	var all []routing.Number
	h.table.Range(func(n routing.Number) bool { all = append(all, n); return true })
	for _, n := range all {
		n.PortingState, n.Revision = routing.NoPort, n.Revision+1
		h.table.Put(n)
	}
	h.writes(time.Hour)
	_, err := h.Plan(h.t.Context(), anna, admin.PlanFile{Text: `{"order":{"id":"o-1","kind":"port_in","number_type":"local","numbers":["+12025550000 - +12025550009"],"scope":"full",
"losing_provider":"north","gaining_provider":"speakops","customer_assignment":"cust-1"}}`})
	h.must(err)
}

func (h *fixture) hears(event string) {
	h.t.Helper()
	if _, err := h.Tell(h.t.Context(), anna, "o-1", json.RawMessage(event)); err != nil {
		h.t.Fatal(err)
	}
}

func (h *fixture) adds(more order.Details) admin.Order {
	h.t.Helper()
	o, err := h.AddDetails(h.t.Context(), anna, "o-1", more)
	if err != nil {
		h.t.Fatal(err)
	}
	return o
}

// A customer hears once and in order how the port stands, also when whoever takes the messages
// or the edge that sends them was away; of two dates only the one that holds.
func TestCustomersAreTold(t *testing.T) {
	m := &mailer{}
	to := httptest.NewServer(m)
	defer to.Close()
	h := newFixture(t)
	h.startsAnew()
	h.must(h.SetMessages(Messages{URL: to.URL, Secret: []byte("between us")}))
	defer func() { _ = h.SetMessages(Messages{}) }()
	stop := h.goes(h.Run)
	h.hears(`{"event":"account_checked","state":"pending"}`)
	if m.tried() != 0 {
		t.Error("somebody without an address was told")
	}
	h.adds(order.Details{Contact: &order.Contact{Address: "ann@example.com", Name: "Ann Lee"}})
	h.until("the first message", func() bool { return m.heard() == "sign" })

	m.isAway(true)
	h.hears(`{"event":"loa_signed","loa":{"signed":"2026-02-20T00:00:00Z"}}`)
	h.hears(`{"event":"advanced","to":"submitted"}`)
	h.hears(`{"event":"foc_received","foc":{"due":"2030-03-12T10:00 America/Chicago"}}`)
	h.hears(`{"event":"foc_received","foc":{"due":"2030-03-13T10:00 America/Chicago"}}`)
	h.until("a try that fails", func() bool {
		o, err := h.Order(t.Context(), "o-1")
		return err == nil && len(o.Messages) == 4 && strings.Contains(o.Messages[1].Problem, "503")
	})
	stop()
	m.isAway(false)
	h.goes(h.Run)
	h.until("what was missed", func() bool { return m.heard() == "sign, submitted, date 03-13" })
	h.until("the record of the last delivery", func() bool {
		o, err := h.Order(t.Context(), "o-1")
		return err == nil && o.Messages[3].State != "waiting"
	})

	o, err := h.Order(t.Context(), "o-1")
	h.must(err)
	var states []string
	for _, msg := range o.Messages {
		states = append(states, msg.Message+" "+msg.State)
	}
	if want := []string{"sign taken", "submitted taken", "date dropped", "date taken"}; !slices.Equal(states, want) {
		t.Errorf("the order has %q", states)
	}
	if last := m.got[2]; last.To != "ann@example.com" || !strings.Contains(last.Text, "Wednesday, March 13, 2030, 10:00 AM Central Time") || last.ID != fmt.Sprintf("o-1/4/%d", last.At.Unix()) {
		t.Errorf("%+v", last)
	}
	if len(m.wrong) > 0 {
		t.Errorf("deliveries that do not prove themselves: %q", m.wrong)
	}
}

// An edge may stop between writing that an order is over and writing what its customer is to be
// told. Whoever sends the messages then leaves out what was overtaken, and says that the port is
// done.
func TestMessagesOfAnOrderThatIsOverAreBroughtUpToDate(t *testing.T) {
	for state, want := range map[routing.PortingState]string{routing.Settled: "done", routing.Cancelled: ""} {
		m := &mailer{}
		to := httptest.NewServer(m)
		defer to.Close()
		h := newFixture(t)
		h.startsAnew()
		p, err := h.db.orders.read(t.Context(), "o-1")
		h.must(err)
		p.Value.Order.PortingState = state
		p, err = h.db.orders.write(t.Context(), p, p.Value, ledger.Note{})
		h.must(err)
		tell := func(contact string, made []order.Message) {
			t.Helper()
			d, err := h.db.details.read(t.Context(), "o-1")
			h.must(err)
			_, err = h.db.details.write(t.Context(), d, order.Details{Contact: &order.Contact{Address: contact}}, ledger.Note{})
			h.must(err)
			all, err := h.db.messages.read(t.Context(), "o-1")
			h.must(err)
			_, err = h.db.messages.write(t.Context(), all, orders.Outbox{Messages: made, OrderRevision: uint64(p.Revision) - 1}, ledger.Note{})
			h.must(err)
			for range 3 {
				h.deliver()
			}
		}
		h.must(h.SetMessages(Messages{URL: to.URL, Secret: []byte("between us")}))
		defer func() { _ = h.SetMessages(Messages{}) }()
		if tell("ann@example.com", nil); m.heard() != "" {
			t.Errorf("%s: an order that was over before anybody was told says %s", state, m.heard())
		}
		date := order.Message{Number: 1, Kind: order.DateIs, Made: h.now()}
		if tell("ann@example.com", []order.Message{date}); m.heard() != want {
			t.Errorf("%s: the customer hears %q, not %q", state, m.heard(), want)
		}
	}
}

// What people keep beside an order is shown with it, and goes with it when it is deleted.
func TestDetailsOfAnOrder(t *testing.T) {
	h := newFixture(t)
	h.startsAnew()
	h.goes(h.Run)
	o := h.adds(order.Details{Comments: []order.Comment{{Text: "called", By: "telnyx", ID: "7"}}, Services: []order.Service{{Service: "e911", State: "ordered"}}})
	if c := o.Details.Comments[0]; c.By != "anna" || o.Details.Services[0].State != "ordered" || h.order().Checklist.Emergency != order.Open {
		t.Errorf("%+v", o.Details)
	}
	o = h.adds(order.Details{Services: []order.Service{{Service: "e911", State: "waived", Detail: "the customer has no outgoing calls"}}})
	if s := o.Details.Services[0]; s.State != "waived" || s.By != "anna" || h.order().Checklist.Emergency != order.NotNeeded {
		t.Errorf("%+v", s)
	}
	for id, more := range map[string]order.Details{"o-1": {PartOf: "o-1"}, "o-2": {}} {
		if _, err := h.AddDetails(t.Context(), anna, id, more); err == nil {
			t.Errorf("%s takes %+v", id, more)
		}
	}
	if _, err := h.AddDetails(t.Context(), anna, "o-1", order.Details{PartOf: "o-2"}); err == nil {
		t.Error("a part of an order that is not there")
	}
	for id, of := range map[string]order.ID{"o-2": "o-3", "o-3": "o-2", "o-4": "o-gone"} { // a circle, and a part of an order that was deleted
		other := *h.order()
		other.ID = order.ID(id)
		_, err := h.db.orders.write(t.Context(), orders.Order{ID: id, Revision: ledger.Absent}, orders.OrderData{Order: other}, ledger.Note{})
		h.must(err)
		_, err = h.db.details.write(t.Context(), docstore.Doc[order.Details]{ID: id, Revision: ledger.Absent}, order.Details{PartOf: of}, ledger.Note{})
		h.must(err)
	}
	for _, of := range []order.ID{"o-2", "o-4"} {
		if o := h.adds(order.Details{PartOf: of}); o.Details.PartOf != of {
			t.Errorf("a part of %q, not of %s", o.Details.PartOf, of)
		}
	}
	h.must(h.DeleteOrder(t.Context(), anna, "o-1", "twice"))
	if p, err := h.db.details.read(t.Context(), "o-1"); err != nil || p.Exists() {
		t.Errorf("%+v %v", p, err)
	}
}
