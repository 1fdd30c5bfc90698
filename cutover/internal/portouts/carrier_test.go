package portouts

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
)

// A request for numbers that were wanted before is another one: it gets an order, and people
// hear of it.
func TestARequestIsNotAnOlderOne(t *testing.T) {
	came := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	open := portout.Request{Carrier: "telnyx", Received: came, Until: order.Wall{UTC: came.Add(24 * time.Hour)}}
	named, gone, told, telling := open, open, open, open
	named.ID, gone.Gone = "r-1", came
	told.Answer, telling.Answer = &portout.Answer{Told: came}, &portout.Answer{}
	for _, c := range []struct {
		name  string
		r     portout.Request
		at    portout.Standing
		hours int
		want  bool
	}{
		{"written down a day late", open, portout.Wanted, -24, true},
		{"written down before the carrier lists it", open, portout.Wanted, 1, true},
		{"its answer waits for the carrier's name of it", telling, portout.Wanted, 0, true},
		{"weeks older", open, portout.Wanted, -24 * 20, false},
		{"after the end of the first one", open, portout.Wanted, 25, false},
		{"refused before", open, portout.Kept, -1, false},
		{"let go before", open, portout.Going, -1, false},
		{"the one here has the carrier's name", named, portout.Wanted, 0, false},
		{"the one here is answered", told, portout.Wanted, 0, false},
		{"the one here is gone", gone, portout.Wanted, 0, false},
	} {
		theirs := carrier.PortOut{ID: "r-2", At: c.at, Received: came.Add(time.Duration(c.hours) * time.Hour)}
		if got := couldBe(&c.r, &theirs); got != c.want {
			t.Errorf("%s: %v", c.name, got)
		}
	}
}
