package sipedge

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
)

type setClock struct{ now time.Time }

func (c *setClock) Now() routing.Interval { return routing.Interval{Earliest: c.now, Latest: c.now} }

// The time of a refusal follows a corrected store clock within 10 ms.
func TestRefusalsFollowTheStoreClock(t *testing.T) {
	start := time.Unix(1_800_000_000, 0)
	clock := &setClock{start}
	p := reporter{edge: &Edge{clock: clock}}
	p.storeTime(0)
	clock.now = start.Add(time.Hour)
	if got := p.storeTime(call.Instant(4 * time.Millisecond)).Sub(start); got != 4*time.Millisecond {
		t.Errorf("4 ms after a reading, %v have passed", got)
	}
	if got := p.storeTime(call.Instant(11 * time.Millisecond)); !got.Equal(clock.now) {
		t.Errorf("11 ms after a reading it is %v, and by the clock %v", got, clock.now)
	}
}
