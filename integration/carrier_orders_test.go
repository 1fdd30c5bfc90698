package integration

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
)

// A port order comes from a simulated carrier and goes with it: by webhooks to any edge, past
// the death of the edge that asks the carrier, until the carrier's word flips the cutover.
func TestAnOrderGoesWithItsCarrier(t *testing.T) {
	t.Parallel()
	carrier := carriersim.New("telnyx", "secret")
	api := httptest.NewServer(carrier)
	defer api.Close()
	private := ed25519.NewKeyFromSeed([]byte(strings.Repeat("k", 32)))
	hook := carriersim.Hook{Kind: "telnyx", Private: private}
	p := openParty(t, 10, lab.Edit{Old: "\nlimits:\n", New: fmt.Sprintf(`
carriers:
  listen: "127.0.0.9:8080"
  poll: 1h
  accounts: [ { name: telnyx, url: "%s/v2", token: secret, webhook: { key: "%s" } } ]

limits:
`, api.URL, base64.StdEncoding.EncodeToString(private.Public().(ed25519.PublicKey)))})
	ring := func(edge int, at time.Time) int {
		t.Helper()
		r, err := hook.Request(fmt.Sprintf("http://127.0.0.9:%d/v1/carriers/telnyx/webhook", p.labs[edge].Port("8080")), "f1486bae", at)
		if err != nil {
			t.Fatal(err)
		}
		answer, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = answer.Body.Close()
		return answer.StatusCode
	}
	theirs := carriersim.Order{ID: "f1486bae", Status: "submitted", Losing: "North Telecom", Customer: "acme"}
	for i := range 10 {
		theirs.Numbers = append(theirs.Numbers, carriersim.Number{Number: fmt.Sprintf("+1202555%04d", i), Status: "Pending"})
	}
	says := func(status string, faults ...carriersim.Fault) {
		theirs.Status, theirs.Faults, theirs.Updated = status, faults, time.Now()
		carrier.Set(theirs)
	}
	order := func(edge int) admin.Order { return answer[admin.Order](p, viv, edge, "orders", "show", "o-1007") }
	follows := func(edge int, what string, ok func(admin.Order) bool) {
		t.Helper()
		lab.Until(t, patience, what, func() bool { return ok(order(edge)) })
	}

	says("submitted")
	p.does(anna, 1, 0, "orders", "import", "telnyx:f1486bae", "--order", "o-1007")
	if o := order(0); o.Count != 10 || o.CustomerAssignment != "cust-1" || o.CarrierOrder == nil || o.CarrierOrder.Status != "submitted" {
		t.Fatalf("%+v %+v", o, o.CarrierOrder)
	}

	// Whoever asks the carrier dies; what comes to another edge is followed all the same.
	asks := p.holder("carriers")
	other := (asks + 1) % 3
	p.edges[asks].Kill()
	says("exception", carriersim.Fault{Code: "PASSCODE_PIN_INVALID", Text: "The PIN differs"})
	if code := ring(other, time.Now().Add(-time.Hour)); code != http.StatusUnauthorized {
		t.Errorf("a stale webhook: %d", code)
	}
	if code := ring(other, time.Now()); code != http.StatusNoContent {
		t.Errorf("a webhook: %d", code)
	}
	follows(other, "the refusal", func(o admin.Order) bool {
		return len(o.Exceptions) == 1 && strings.Contains(o.Exceptions[0].Reason, "correct the PIN")
	})
	p.edges[asks] = p.labs[asks].Serve(fmt.Sprintf("edge-%d", asks+1))

	// Corrected, and a date: the cutover is there, and two people arm it.
	theirs.Due = time.Now().Add(time.Minute).Truncate(time.Second)
	says("foc-date-confirmed")
	ring(asks, time.Now())
	follows(0, "the date", func(o admin.Order) bool { return o.Due != nil && o.PortingState == "foc_confirmed" })
	lab.Until(t, patience, "the cutover to be planned", func() bool { // it is written after the order
		_, code := p.labs[0].CutoverctlAs(viv, "cutovers", "o-1007")
		return code == 0
	})
	p.acknowledge("o-1007")
	p.does(anna, 2, 0, "rehearse", "o-1007")
	p.does(bo, 1, 0, "approve", "o-1007", "--yes")
	p.does(anna, 0, 0, "arm", "o-1007", "--yes")

	// The carrier has the numbers. The webhook comes three times.
	says("ported")
	for edge := range p.edges {
		ring(edge, time.Now())
	}
	follows(2, "the flip", func(o admin.Order) bool { return o.Phase == "flipped" && o.PortingState == "ported" })
}

// holder is the edge that does now what one edge of the fleet does at a time: it has the lease.
func (p *party) holder(name string) (edge int) {
	p.t.Helper()
	rdb := p.labs[0].Redis.Client()
	defer rdb.Close()
	chain, err := ledger.New(rdb, "lab", ledger.Options{})
	if err != nil {
		p.t.Fatal(err)
	}
	leases, err := chain.Documents("leases")
	if err != nil {
		p.t.Fatal(err)
	}
	lab.Until(p.t, patience, "an edge with the lease "+name, func() bool {
		doc, there, err := leases.Read(p.t.Context(), name)
		var held struct{ Owner string }
		if err != nil || !there || json.Unmarshal(doc.Bytes, &held) != nil {
			return false
		}
		n, err := fmt.Sscanf(held.Owner, "lab-%d", &edge)
		edge--
		return n == 1 && err == nil
	})
	return edge
}
