package fetch

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/carriersim"
)

// Each carrier activates numbers as its documentation says, and says why it does not before
// anything is sent.
func TestCarriersActivate(t *testing.T) {
	due := time.Date(2026, 3, 3, 12, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		kind, number, status string
		onDemand             bool
		at                   time.Time
		want                 string // of what was sent, or the refusal
	}{
		{"telnyx", "+12025550100", "foc-date-confirmed", true, due, "PATCH /v2/porting_orders/77 on-demand, POST /v2/porting_orders/77/actions/activate"},
		{"telnyx", "+12025550100", "foc-date-confirmed", false, due, "not eligible for FastPort"},
		{"telnyx", "+12025550100", "foc-date-confirmed", true, due.Add(9 * time.Hour), "between 6:00 and 20:00 UTC"},
		{"telnyx", "+12025550100", "foc-date-confirmed", true, due.AddDate(0, 0, -1), "these numbers before 2026-03-03"},
		{"bandwidth", "+18005550100", "FOC", false, due, "PUT /v2/accounts/20/portins/77/activationStatus"},
		{"bandwidth", "+12025550100", "FOC", false, due, "requires a toll-free order or an automated port"},
		{"bandwidth", "+12025550100", "FOC", true, due, "PUT /v2/accounts/20/portins/77/activationStatus"},
		{"bandwidth", "+12025550100", "FOC", true, due.Add(11 * time.Hour), "between 5:00 and 22:00"},
		{"sinch", "+12025550100", "CONFIRMED", true, due, "POST /v2/projects/20/orders/portIns/77/activate"},
		{"sinch", "+12025550100", "CONFIRMED", false, due, "must all be activated together"},
		{"twilio", "+12025550100", "In Progress", true, due, "cannot activate order"},
	} {
		sim := carriersim.New(c.kind, "secret")
		sim.Set(carriersim.Order{ID: "77", Status: c.status, Due: due, OnDemand: c.onDemand, Numbers: []carriersim.Number{{Number: c.number}}})
		client := client(t, c.kind, sim)
		p, err := client.Port(t.Context(), "77")
		if err != nil {
			t.Fatal(err)
		}
		if err = client.WouldActivate("77", p, c.at); err == nil {
			err = client.Activate(t.Context(), "77", p)
		}
		got := strings.Join(sim.Changed(), ", ")
		var declined *DeclinedError
		if err != nil && (got != "" || c.at.Equal(due) && c.kind == "sinch" && !errors.As(err, &declined)) {
			t.Errorf("%s: %v after %s", c.kind, err, got)
		}
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s %s %s: %s, want %s", c.kind, c.number, c.at, got, c.want)
		}
	}
}

// A carrier that is to wait is told so once.
func TestACarrierWaits(t *testing.T) {
	due := time.Date(2026, 3, 3, 12, 0, 0, 0, time.UTC)
	sim := carriersim.New("telnyx", "secret")
	sim.Set(carriersim.Order{ID: "77", Status: "foc-date-confirmed", Due: due, OnDemand: true, Numbers: []carriersim.Number{{Number: "+12025550100"}}})
	client := client(t, "telnyx", sim)
	for range 2 {
		p, err := client.Port(t.Context(), "77")
		waits := false
		if err == nil {
			waits, err = client.Hold(t.Context(), "77", p, due.Add(time.Hour))
		}
		if err != nil || !waits || !slices.Equal(sim.Changed(), []string{"PATCH /v2/porting_orders/77 on-demand"}) {
			t.Errorf("%v %v", sim.Changed(), err)
		}
	}
}
