package carrier

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// What is done for an activation, by the phase of its cutover and the minute.
func TestWhatAnActivationNeeds(t *testing.T) {
	at := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	shut := at.Add(time.Hour)
	planned := Activation{At: at}
	asked := planned
	asked.Asked = at
	held := planned
	held.Held = at.Add(-time.Hour)
	taken := planned
	taken.Taken = at.Add(-2 * time.Minute)
	asking := planned
	asking.Asking = at
	told, proven := asked, asked
	told.Trouble, proven.Proven = "declined", at
	for _, c := range []struct {
		name    string
		a       Activation
		phase   order.Phase
		minutes int
		want    Doing
	}{
		{"just planned", planned, order.Armed, -1, Wait},
		{"the edge that took the wish has the carrier wait", taken, order.Armed, -2, Nothing},
		{"that edge has not done so", taken, order.Armed, -1, Wait},
		{"before its instant", held, order.Armed, -1, Nothing},
		{"at its instant", planned, order.Armed, 0, Ask},
		{"cancelled before", planned, "", -1, CallOff},
		{"cancelled after", asked, "", 1, CallOff},
		{"another edge asks", asking, order.Armed, 0, Nothing},
		{"cancelled while an edge asks", asking, "", 0, Nothing},
		{"cancelled, and that edge is gone", asking, "", 1, CallOff},
		{"flipped by hand before its instant", held, order.Flipped, -1, Look},
		{"flipped by hand, and the carrier knows nothing", held, order.Flipped, 1, Ask},
		{"flipped by hand while an edge asks", asking, order.Flipped, 0, Nothing},
		{"that edge is gone", asking, order.Armed, 1, Ask},
		{"asked", asked, order.Armed, 1, Look},
		{"nobody answers", planned, order.Armed, 6, Alarm},
		{"nothing becomes active", asked, order.Armed, 6, Alarm},
		{"people know", told, order.Armed, 6, Look},
		{"the window is over", told, order.Armed, 61, CallOff},
		{"proven, and about to flip", proven, order.Armed, 61, Look},
		{"flipped", proven, order.Flipped, 90, Look},
		{"taken back", proven, order.RolledBack, 90, CallOff},
		{"being cancelled", asked, order.Cancelling, 1, Nothing},
		{"over", Activation{At: at, Over: "ported"}, order.Armed, 1, Nothing},
	} {
		if got := c.a.Next(at.Add(time.Duration(c.minutes)*time.Minute), c.phase, shut); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
}
