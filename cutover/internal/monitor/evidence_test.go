package monitor

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
)

// What was active before a rollback, or at another carrier than the numbers go to, flips
// nothing.
func TestOldProofFlipsNothing(t *testing.T) {
	now := time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)
	window := func(purpose order.Purpose, mode order.Mode) *order.Plan {
		return &order.Plan{ID: "c-1", Purpose: purpose, Mode: mode, WindowOpen: order.Wall{UTC: now.Add(-time.Hour)}, WindowClose: order.Wall{UTC: now.Add(time.Hour)}}
	}
	arrives := window(order.Arrive, order.OnEvidence)
	for _, c := range []struct {
		name             string
		plan             *order.Plan
		active, returned time.Duration // before now; 0: never
		want             bool
	}{
		{"a port that is active", arrives, time.Minute, 0, true},
		{"not seen active", arrives, 0, 0, false},
		{"rolled back since", arrives, 2 * time.Minute, time.Minute, false},
		{"active again after a rollback", arrives, time.Minute, 2 * time.Minute, true},
		{"numbers that go back", window(order.Return, order.OnEvidence), time.Minute, 0, false},
		{"a scheduled cutover", window(order.Arrive, order.Scheduled), time.Minute, 0, false},
	} {
		v := &orders.OrderData{RolledBack: map[cutover.ID]time.Time{}}
		if c.active != 0 {
			v.Order.Activated = now.Add(-c.active)
		}
		if c.returned != 0 {
			v.RolledBack["c-1"] = now.Add(-c.returned)
		}
		if got := activationCounts(v, c.plan, now); got != c.want {
			t.Errorf("%s: flips: %v", c.name, got)
		}
	}
}
