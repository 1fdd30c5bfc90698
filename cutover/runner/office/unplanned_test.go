package office

import (
	"strings"
	"testing"

	"github.com/speakops/sipedge/cutover/internal/monitor"
	"github.com/speakops/sipedge/routing"
)

// A carrier that sends a block of numbers by mistake pages people a bounded number of times.
func TestUnplannedPortsPageABoundedNumberOfTimes(t *testing.T) {
	h := newFixture(t)
	ended := h.goes(h.Run)
	for range 2 {
		for i := range routing.PublicNumber(monitor.MaxDailyAlerts + 5) {
			h.must(h.Unplanned(t.Context(), 13035550000+i, false, []string{"a.example", "b.example"}))
		}
	}
	h.until("the journal to be read", func() bool { return len(h.UnplannedPorts()) == monitor.MaxDailyAlerts+1 })
	if all := h.UnplannedPorts(); !strings.Contains(all[monitor.MaxDailyAlerts].Says, "more than 20 numbers") || all[0].PublicNumber != 13035550000 {
		t.Errorf("%+v", all)
	}
	ended()
	kinds := h.watchWrote()
	if len(kinds) != monitor.MaxDailyAlerts+1 {
		t.Errorf("%d entries in the journal", len(kinds))
	}
}
