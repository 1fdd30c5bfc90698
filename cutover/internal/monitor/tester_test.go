package monitor

import (
	"testing"
	"time"
)

// The clocks changed on 8 March 2026 in Chicago: ten o'clock there is another instant since.
func TestSameHoursAreThoseOnTheWall(t *testing.T) {
	zone, err := time.LoadLocation("America/Chicago")
	if err != nil {
		t.Fatal(err)
	}
	flip := time.Date(2026, 3, 10, 15, 0, 0, 0, time.UTC)
	all := baselineSpans(flip, time.Hour, zone)
	if len(all) != baselineWeeks {
		t.Fatalf("%v", all)
	}
	for week, s := range all {
		if from := time.Date(2026, 3, 3-7*week, 16, 0, 0, 0, time.UTC); !s.From.Equal(from) || !s.To.Equal(from.Add(time.Hour)) {
			t.Errorf("week %d: from %s to %s", week+1, s.From.UTC(), s.To.UTC())
		}
	}
}
