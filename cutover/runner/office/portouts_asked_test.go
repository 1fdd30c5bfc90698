package office

import (
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/speakops/sipedge/cutover/internal/portouts"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/sipedge/admin"
)

// asksBandwidth lets Bandwidth call an office. An empty answer is a connection that was closed
// without a reply.
func (h *fixture) asksBandwidth() (calls func(body string) string) {
	h.t.Helper()
	h.follows("bandwidth")
	h.o.Carriers[0].HookUser, h.o.Carriers[0].HookKey = "bandwidth", "hook" // for the next time that the office is opened
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { h.CarrierHooks().ServeHTTP(w, r) }))
	h.t.Cleanup(server.Close)
	return func(body string) string {
		r, err := http.NewRequestWithContext(h.t.Context(), "POST", server.URL+"/v1/carriers/bandwidth/webhook", strings.NewReader(body))
		if err != nil {
			return err.Error()
		}
		r.SetBasicAuth("bandwidth", "hook")
		w, err := http.DefaultClient.Do(r)
		if err != nil {
			return ""
		}
		defer w.Body.Close()
		text, _ := io.ReadAll(w.Body)
		return w.Status + " " + string(text)
	}
}

// Bandwidth asks whether numbers may leave. The request appears, and the call is answered when
// somebody has refused it; repeated, it gets the same answer.
func TestACarrierCallsForTheAnswer(t *testing.T) {
	h := newFixture(t)
	calls := h.asksBandwidth()
	h.servesNumbers(nil)
	question := carriersim.PortOutQuestion("PON 7", "1111", "+12025550000", "+12025550001")
	answer := make(chan string, 1)
	go func() { answer <- calls(question) }()
	var o admin.Order
	h.until("the request", func() bool {
		all, err := h.Orders(t.Context())
		if err == nil && len(all) == 1 && all[0].PortOut != nil {
			o = all[0]
		}
		return o.Order != ""
	})
	if r := o.PortOut; r.State != "open" || r.Until.Sub(r.Received).Minutes() != 40 || r.SupportKey != "PON7" || o.Count != 2 || strings.Contains(o.Order, "1111") {
		t.Errorf("%+v %+v", o, r)
	}
	if _, err := h.RefusePortOut(t.Context(), anna, o.Order, admin.RefusingPortOut{Reason: "pin_wrong", Text: "ask for the new one"}); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		got := <-answer
		for _, want := range []string{"200 OK", "<Portable>false</Portable>", "<PON>PON 7</PON>", "<Code>7513</Code>", "ask for the new one", "<TelephoneNumber>2025550001</TelephoneNumber>"} {
			if !strings.Contains(got, want) {
				t.Errorf("%s is missing in %q", want, got)
			}
		}
		answer <- calls(question)
	}
	h.until("the numbers to be settled", func() bool {
		all, err := h.Orders(t.Context())
		return err == nil && len(all) == 1 && all[0].PortOut.State == "refused" && all[0].PortingState == "settled"
	})
	if got := calls(carriersim.PortOutDone("4299b1ad", "+12025550001")); !strings.HasPrefix(got, "200") {
		t.Errorf("numbers have left: %q", got)
	}
	h.until("the numbers to be gone", func() bool {
		o, err := h.Order(t.Context(), o.Order)
		return err == nil && o.PortingState == "ported_out"
	})
	if all := h.pages(); !slices.Contains(all, "port_out_lost") {
		t.Errorf("people were told of %v", all)
	}
}

// Without an answer there is no reply: Bandwidth takes any but a refusal for consent.
func TestNobodyAnswersACarrier(t *testing.T) {
	h := newFixture(t)
	calls := h.asksBandwidth()
	h.servesNumbers(nil)
	for i := range portouts.MaxWaiting { // so many others wait that the next ones do not
		go calls(carriersim.PortOutQuestion("PON7", "1111", "+12025550000"))
		h.until("a question to wait", func() bool { return h.portOuts.Waiting() > i })
	}
	for _, pin := range []string{"1111", "1111", "2222"} {
		if got := calls(carriersim.PortOutQuestion("PON7", pin, "+12025550000")); got != "" {
			t.Errorf("a reply: %q", got)
		}
	}
	if all, err := h.Orders(t.Context()); err != nil || len(all) != 2 { // with another PIN it is another question
		t.Errorf("%+v %v", all, err)
	}
	if h.portOuts.Waiting() != portouts.MaxWaiting {
		t.Errorf("%d wait", h.portOuts.Waiting())
	}
}

// Numbers that left without a question make an order of their own; numbers of others make none.
func TestNumbersThatLeftUnasked(t *testing.T) {
	h := newFixture(t)
	calls := h.asksBandwidth()
	h.servesNumbers(nil)
	for _, number := range []string{"+12025559999", "+12025550003"} {
		for range 2 {
			if got := calls(carriersim.PortOutDone("4299b1ad", number)); !strings.HasPrefix(got, "200") {
				t.Errorf("%s: %q", number, got)
			}
		}
	}
	h.until("the order", func() bool {
		all, err := h.Orders(t.Context())
		return err == nil && len(all) == 1 && all[0].Order == "bandwidth-4299b1ad" && all[0].PortingState == "ported_out"
	})
	if all := h.pages(); !slices.Contains(all, "port_out_lost") {
		t.Errorf("people were told of %v", all)
	}
}
