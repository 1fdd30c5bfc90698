package office

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Before there is an order people learn who serves a number, what blocks it and what the
// customer brings; of what is known here as well as of the carrier.
func TestCanWeTakeThisNumberOver(t *testing.T) {
	h := newFixture(t)
	theirs := h.follows("telnyx")
	theirs.SetLine("+13125550100", carriersim.Line{Serves: "North Telecom"})
	theirs.SetLine("+13125550101", carriersim.Line{Serves: "North Telecom", Blocked: "No coverage"})
	h.plans(time.Now().Add(time.Hour).Truncate(time.Second))
	all, err := h.Portability(t.Context(), admin.PortabilityCheck{Numbers: []string{"+13125550100 - +13125550101", "+12025550000", "+18005550100"}})
	if err != nil || len(all.Numbers) != 4 {
		t.Fatalf("%+v %v", all, err)
	}
	ordered, free, blocked, tollFree := all.Numbers[0], all.Numbers[1], all.Numbers[2], all.Numbers[3]
	if free.Portable != "yes" || free.ServedBy != "North Telecom" || free.NumberType != "local" || !free.OnDemand || len(free.Blocks) > 0 || len(free.Brings) == 0 {
		t.Errorf("%+v", free)
	}
	if blocked.Portable != "no" || strings.Join(blocked.Blocks, "") != "No coverage" || len(blocked.Brings) > 0 {
		t.Errorf("%+v", blocked)
	}
	if ordered.ServedBy != "north" || len(ordered.Blocks) != 1 || !strings.Contains(ordered.Blocks[0], "already in order o-1") {
		t.Errorf("%+v", ordered)
	}
	if !strings.Contains(tollFree.Process, "RespOrg") {
		t.Errorf("%+v", tollFree)
	}
	for because, in := range map[string]admin.PortabilityCheck{
		"no_carrier": {Numbers: []string{"+13125550100"}, Carrier: "acme"},
		"invalid":    {Numbers: []string{"+13125550000 - +13125550100"}},
	} {
		var p *admin.Problem
		if _, err := h.Portability(t.Context(), in); !errors.As(err, &p) || p.Because != because {
			t.Errorf("%+v: %v", in, err)
		}
	}
	var wrong order.Mistakes
	if _, err := orders.ParseNumbers([]string{"+12025550100", "2025550101"}); !errors.As(err, &wrong) || !strings.HasPrefix(wrong.Error(), "numbers[1]: ") {
		t.Errorf("%v", err)
	}
	theirs.Fail(carriersim.Busy{Status: 503})
	var p *admin.Problem
	if _, err := h.Portability(t.Context(), admin.PortabilityCheck{Numbers: []string{"+13125550100"}}); !errors.As(err, &p) || p.Because != "carrier_away" {
		t.Errorf("in maintenance: %v", err)
	}
}
