package office

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// carrierUnderTest brings calls to the edge under test, or to somebody else.
type carrierUnderTest struct {
	h *fixture

	mu        sync.Mutex
	elsewhere bool
	calls     int
}

func (*carrierUnderTest) Callers() (string, []routing.PublicNumber) {
	return "acme", []routing.PublicNumber{12025550199}
}

func (c *carrierUnderTest) leads(elsewhere bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.elsewhere = elsewhere
}

func (c *carrierUnderTest) CallOut(_ context.Context, number, caller routing.PublicNumber) CarrierCall {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls++
	if !c.elsewhere {
		call := fmt.Sprint("call-", c.calls)
		if !c.h.TestCallCame(call, caller, number, c.h.now()) {
			return CarrierCall{Code: 503, Wrong: "the edge did not expect this call"}
		}
		c.h.TestCallEnded(call, routing.SpeakOps, "answered", c.h.now())
	}
	return CarrierCall{Code: 200, Answered: c.h.now()}
}

// Test calls by a carrier come back and are recognised. When they go elsewhere, the finding says
// so and pages once, and the numbers stay on a new side that answers.
func TestCallsByACarrier(t *testing.T) {
	t.Parallel()
	h, s := newWatched(t)
	h.more = `,"watch":{"test_numbers":["+12025550000"],"by_carrier":{"every":"10s","page_after":"1s"}},"rollback":{"auto":{"within":"30m"}}`
	h.until("a heartbeat with the carrier", func() bool {
		all, err := h.run.Fleet(t.Context())
		return err == nil && len(all) == 1 && all[0].TestCarrier == "acme"
	})
	h.flips()
	by := func() admin.CarrierTests {
		for _, e := range h.watch().Tests {
			if e.ByCarrier != nil {
				return *e.ByCarrier
			}
		}
		return admin.CarrierTests{}
	}
	h.until("a call to come back", func() bool { return by().Here > 0 })
	if got := by(); got != (admin.CarrierTests{Carrier: "acme", Here: got.Here}) {
		t.Errorf("%+v", got)
	}
	s.carrier.leads(true)
	h.reports(func(e *watch.Edge) { // two calls, which would take 20 s
		for range 2 {
			e.Carrier.Returns(h.now(), 12025550000, watch.Elsewhere, "it was answered, and came to no edge")
		}
	})
	h.until("the finding", func() bool { return h.watch().Finding == string(watch.NotEverywhere) })
	if l := h.order().Live; l.Phase != "flipped" || !strings.Contains(h.watch().Says, "acme") {
		t.Errorf("%s: %s", l.Phase, h.watch().Says)
	}
	pages := 0
	for _, p := range h.pages() {
		if p == "watched" {
			pages++
		}
	}
	if pages != 1 {
		t.Errorf("people were called %d times: %v", pages, h.pages())
	}
}
