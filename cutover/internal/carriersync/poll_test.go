package carriersync

import (
	"errors"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier/fetch"
)

// Pauses double up to a bound, Retry-After only lengthens one, and any answer starts them anew.
func TestPollsBackOff(t *testing.T) {
	busy, pauses := &fetch.LaterError{}, backoffs{}
	now := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	for i, c := range []struct {
		err     error
		seconds float64
	}{
		{busy, 10}, {busy, 20}, {busy, 40}, {busy, 80}, {busy, 160}, {busy, 320}, {busy, 600}, {busy, 600},
		{nil, 0}, {&fetch.LaterError{After: time.Hour}, 3600}, {&fetch.LaterError{After: time.Second}, 20},
		{errors.New("no such order"), 0}, {busy, 10},
	} {
		answered := pauses.record("telnyx", c.err, now)
		pauses.record("sinch", nil, now)
		got := max(0, pauses["telnyx"].until.Sub(now))
		if got.Seconds() != c.seconds || answered != (c.seconds == 0) {
			t.Errorf("poll %d: answered %t, a pause of %s, want %v s", i, answered, got, c.seconds)
		}
		now = now.Add(got)
	}
}
