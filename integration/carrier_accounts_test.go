package integration

import (
	"crypto/ed25519"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// carrierFleet is a fleet with a simulated account at Telnyx, Bandwidth and Sinch.
type carrierFleet struct {
	*party
	telnyx, bandwidth, sinch *carriersim.Carrier
}

// telnyxKey signs the simulated webhooks.
var telnyxKey = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))

func newCarrierFleet(t *testing.T) *carrierFleet {
	f := &carrierFleet{telnyx: carriersim.New("telnyx", "t-secret"), bandwidth: carriersim.New("bandwidth", "b-secret"), sinch: carriersim.New("sinch", "s-secret")}
	var urls []any
	for _, sim := range []*carriersim.Carrier{f.telnyx, f.bandwidth, f.sinch} {
		server := httptest.NewServer(sim)
		t.Cleanup(server.Close)
		urls = append(urls, server.URL)
	}
	f.party = openParty(t, 10, lab.Edit{Old: "\nlimits:\n", New: fmt.Sprintf(`
carriers:
  listen: "127.0.0.9:8080"
  poll: 300ms
  accounts:
    - { name: telnyx, url: "%[1]s/v2", token: t-secret, connections: [ other ], webhook: { key: "%[4]s" } }
    - { name: bandwidth, account: "20", url: "%[2]s/api/v2", token_url: "%[2]s/oauth2/token", client_id: CLI-1, client_secret: b-secret,
        webhook: { username: bw, key: hook-secret } }
    - { name: sinch, account: "20", url: "%[3]s/v1", token_url: "%[3]s/oauth2/token", client_id: key, client_secret: s-secret, auto_import: true }

limits:
`, append(urls, base64.StdEncoding.EncodeToString(telnyxKey.Public().(ed25519.PublicKey)))...)})
	return f
}

// await waits until an order exists and satisfies ok.
func (f *carrierFleet) await(id, what string, ok func(*admin.Order) bool) (o admin.Order) {
	f.t.Helper()
	api := f.api()
	lab.Until(f.t, patience, id+": "+what, func() bool {
		var err error
		o, err = api.Order(f.t.Context(), id)
		return err == nil && ok(&o)
	})
	return o
}

func (f *carrierFleet) api() *client.Client {
	c, err := client.New(client.Options{Edge: fmt.Sprintf("http://127.0.0.1:%d", f.labs[0].Port("8080")), Token: anna})
	if err != nil {
		f.t.Fatal(err)
	}
	f.t.Cleanup(c.Close)
	return c
}

// journaled waits for a journal entry.
func (f *carrierFleet) journaled(kind string) {
	f.t.Helper()
	lab.Until(f.t, patience, kind, func() bool { return strings.Contains(f.does(viv, 0, 0, "journal", "--json"), `"`+kind+`"`) })
}

func (f *carrierFleet) prints(want []string, code int, args ...string) string {
	f.t.Helper()
	out := f.does(anna, 0, code, args...)
	for _, text := range want {
		if !strings.Contains(strings.Join(strings.Fields(out), " "), text) {
			f.t.Errorf("cutoverctl %s: missing %q in\n%s", strings.Join(args, " "), text, out)
		}
	}
	return out
}

func simOrder(id, status string, number int) carriersim.Order {
	return carriersim.Order{ID: id, Status: status, Customer: "Acme Secret Ltd", Due: time.Now().Add(72 * time.Hour).Truncate(time.Hour).Add(time.Minute),
		Numbers: []carriersim.Number{{Number: fmt.Sprintf("+1202555%04d", number)}}}
}

func TestCarrierAccountsAreCheckedAndImported(t *testing.T) {
	t.Parallel()
	f := newCarrierFleet(t)
	unbound := simOrder("tx-7001", "foc-date-confirmed", 0)
	unbound.Unbound, unbound.E911 = true, "address-1"
	f.telnyx.Set(unbound)
	f.telnyx.Set(simOrder("tx-7002", "ported", 1))
	f.bandwidth.Set(simOrder("bw-7003", "SUBMITTED", 20))
	f.bandwidth.SetWebhook("https://bw:hook-secret@edge.example.net/v1/carriers/bandwidth/webhook")

	report := filepath.Join(t.TempDir(), "report.json")
	out := f.prints([]string{"telnyx orders ok 2 listed, 1 open", "telnyx webhook URL warning", "bandwidth credentials ok", "bandwidth webhook URL ok", "tx-7001"},
		0, "carriers", "check", "--report", report)
	text, err := os.ReadFile(report)
	if err != nil || !strings.Contains(string(text), "LnpOrderResponse/ProcessingStatus") || strings.Contains(out, "secret") {
		t.Errorf("%v\n%s\n%s", err, out, text)
	}
	for _, private := range []string{"secret", "Acme", "tx-70", "bw-70", "202555", "example.net"} {
		if strings.Contains(string(text), private) {
			t.Errorf("the report has %q:\n%s", private, text)
		}
	}
	if changed := slices.Concat(f.telnyx.Changed(), f.bandwidth.Changed(), f.sinch.Changed()); len(changed) > 0 {
		t.Errorf("check changed something: %v", changed)
	}

	f.prints([]string{"connection_missing"}, 1, "orders", "import", "telnyx:tx-7001", "--dry-run")
	f.prints([]string{"telnyx-tx-7001 would_import"}, 0, "orders", "import", "--all", "--dry-run")
	f.prints([]string{"telnyx-tx-7001 imported", "bandwidth-bw-7003 imported"}, 0, "orders", "import", "--all")
	f.prints([]string{"no SIP connection for 1 number", "emergency address address-1"}, 0, "orders", "show", "telnyx-tx-7001")
	f.prints([]string{"connection_missing"}, 1, "lint", "telnyx-tx-7001")
	unbound.Unbound = false
	f.telnyx.Set(unbound)
	f.await("telnyx-tx-7001", "a connection", func(o *admin.Order) bool { return o.CarrierOrder.Binding.Unbound == 0 })
	f.prints([]string{"connection_unexpected"}, 1, "lint", "telnyx-tx-7001")

	// A second order for the same number fails, and does not stop the next one.
	f.telnyx.Set(simOrder("tx-7004", "submitted", 0))
	f.telnyx.Set(simOrder("tx-7005", "submitted", 21))
	f.prints([]string{"telnyx-tx-7001 exists", "already in order telnyx-tx-7001", "telnyx-tx-7005 imported"}, 1, "orders", "import", "--all", "telnyx")

	// An unknown status flags the order, which then follows the carrier again.
	f.telnyx.Set(simOrder("tx-7001", "audited", 0))
	f.await("telnyx-tx-7001", "the flag", func(o *admin.Order) bool { return strings.Contains(o.CarrierOrder.Problem, `unknown status "audited"`) })
	f.journaled("carrier_status_unknown")
	f.telnyx.Set(simOrder("tx-7001", "submitted", 0))
	f.await("telnyx-tx-7001", "the withdrawn FOC", func(o *admin.Order) bool { return o.PortingState == "jeopardy" && o.CarrierOrder.Problem == "" })

	// A new field flags every order that has it, pages once, and does not stop polling.
	for id, number := range map[string]int{"tx-7001": 0, "tx-7005": 21} {
		o := simOrder(id, "exception", number)
		o.NewField = "risk_hold"
		f.telnyx.Set(o)
		f.await("telnyx-"+id, "the field", func(o *admin.Order) bool {
			return o.CarrierOrder.Status == "exception" && len(o.CarrierOrder.UnknownFields) == 1
		})
	}
	f.journaled("carrier_field_unknown")
	shown := f.prints([]string{"unknown fields from the carrier: data.risk_hold"}, 0, "orders", "show", "telnyx-tx-7005")
	journal := f.does(viv, 0, 0, "journal", "--json")
	if strings.Count(journal, `"kind": "carrier_field_unknown"`) != 1 || strings.Contains(shown+journal, carriersim.NewValue) {
		t.Errorf("want one alert without the value:\n%s\n%s", shown, journal)
	}

	// Sinch's orders arrive automatically.
	f.sinch.Set(simOrder("7006", "PENDING", 22))
	f.sinch.Set(simOrder("7007", "PENDING", 0))
	f.await("sinch-7006", "the automatic import", func(o *admin.Order) bool { return o.PortingState == "submitted" })
	f.journaled("carrier_import_failed")
}

func TestPortOutsCanBeJudged(t *testing.T) {
	t.Parallel()
	f := newCarrierFleet(t)
	const pin, wrongPIN = "73914628", "55902817"
	if _, err := f.api().SetCustomerAccount(t.Context(), "cust-1", admin.CustomerAccountChange{PIN: new(pin)}); err != nil {
		t.Fatal(err)
	}
	shown := f.prints([]string{"pin set"}, 0, "customers", "set", "CUST-1", "--name", "Subscriber Name", "--zip", "02154")

	// Telnyx returns a refusal to pending, twice.
	request := carriersim.PortOut{ID: "r-1", Status: "pending", Numbers: []string{"+12025550001"}, Inserted: time.Now(), Name: "Mallory", ZIP: "02154"}
	for range 3 {
		f.telnyx.SetPortOut(request)
		f.await("telnyx-r-1", "an open request", func(o *admin.Order) bool { return o.PortOut != nil && o.PortOut.State == "open" })
		f.prints([]string{"name Mallory mismatch", "zip 02154 match", "pin - not_sent"}, 0, "orders", "show", "telnyx-r-1")
		f.does(anna, 0, 0, "orders", "refuse", "telnyx-r-1", "--reason", "customer_wrong")
	}
	f.journaled("port_out_not_taken")
	f.telnyx.SetPortOut(carriersim.PortOut{ID: "r-2", Status: "authorized", Numbers: []string{"+12025550002"}, Inserted: time.Now()})
	f.await("telnyx-r-2", "an authorized request", func(o *admin.Order) bool { return o.PortOut != nil && o.PortOut.State == "released" })
	f.journaled("port_out_lost")

	// Telnyx reports the PIN only in a webhook. Later lists keep the result.
	hooks := fmt.Sprintf("http://127.0.0.9:%d/v1/carriers/", f.labs[1].Port("8080"))
	request = carriersim.PortOut{ID: "r-3", Status: "pending", Numbers: []string{"+12025550004"}, Inserted: time.Now()}
	for attempt, want := range map[string]string{pin: "match", wrongPIN: "mismatch"} {
		f.telnyx.SetPortOut(request)
		lab.Until(t, patience, "the webhook to be accepted", func() bool {
			r, err := (&carriersim.Hook{Kind: "telnyx", Private: telnyxKey, PortOut: true, PIN: attempt}).Request(hooks+"telnyx/webhook", "r-3", time.Now())
			if err != nil {
				t.Fatal(err)
			}
			w, err := http.DefaultClient.Do(r)
			return err == nil && w.Body.Close() == nil && w.StatusCode == http.StatusNoContent
		})
		request.Name = "Name " + want
		f.telnyx.SetPortOut(request)
		f.await("telnyx-r-3", "the next list", func(o *admin.Order) bool {
			return strings.Contains(fmt.Sprint(o.PortOut.Review), request.Name)
		})
		shown += f.prints([]string{"pin - " + want}, 0, "orders", "show", "telnyx-r-3")
	}

	// Bandwidth sends its credentials only after a challenge.
	ask := func(authorized bool) (*http.Response, error) {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, hooks+"bandwidth/webhook",
			strings.NewReader(carriersim.PortOutQuestion("PON-1", wrongPIN, "+12025550003")))
		if err != nil {
			return nil, err
		}
		if authorized {
			r.SetBasicAuth("bw", "hook-secret")
		}
		return http.DefaultClient.Do(r)
	}
	w, err := ask(false)
	if err != nil || w.Body.Close() != nil || w.StatusCode != http.StatusUnauthorized || !strings.HasPrefix(w.Header.Get("WWW-Authenticate"), "Basic realm=") {
		t.Fatalf("%+v %v", w, err)
	}
	reply := make(chan []byte, 1)
	go func() {
		defer close(reply)
		for deadline := time.Now().Add(3 * patience); t.Context().Err() == nil && time.Now().Before(deadline); { // like Bandwidth, until there is a reply
			if w, err := ask(true); err == nil {
				body, _ := io.ReadAll(w.Body)
				_ = w.Body.Close()
				reply <- body
				return
			}
		}
	}()
	var id string
	lab.Until(t, patience, "Bandwidth's request", func() bool {
		all, _ := f.api().Orders(t.Context())
		for i := range all {
			if r := all[i].PortOut; r != nil && r.Carrier == "bandwidth" {
				id = all[i].Order
			}
		}
		return id != ""
	})
	shown += f.prints([]string{"name Subscriber Name match", "zip 62025 mismatch", "account_number 777 not_on_file", "pin - mismatch"}, 0, "orders", "show", id)
	f.does(anna, 0, 0, "customers", "set", "cust-1", "--account-number", "777")
	f.prints([]string{"account_number 777 match", "pin - mismatch"}, 0, "orders", "show", id)
	f.labs[0].CutoverctlAs(anna, "orders", "refuse", id, "--reason", "pin_wrong") // exit code 5 until Bandwidth has the reply
	body := string(<-reply)
	if !strings.Contains(body, "<Code>7513</Code>") || !strings.Contains(body, "<ZipCode>02154</ZipCode>") {
		t.Errorf("reply: %s", body)
	}

	shown += body + f.does(anna, 0, 0, "orders", "show", id, "--json") + f.does(anna, 0, 0, "journal", "--json") + f.does(anna, 0, 0, "customers", "show", "cust-1", "--json")
	for _, edge := range f.edges {
		shown += edge.Text()
	}
	if strings.Contains(shown, pin) || strings.Contains(shown, wrongPIN) {
		t.Errorf("a PIN was shown or logged:\n%s", shown)
	}
}
