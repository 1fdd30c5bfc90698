package runner

import (
	"maps"
	"testing"
	"time"
)

func TestRatesForgetTheOldSide(t *testing.T) {
	const flip = 60 // a call every two seconds, to legacy until then
	want := map[int64]map[string]float64{
		0:         {"legacy": 0, "speakops": 0},
		flip:      {"legacy": 0.5, "speakops": 0},
		flip + 11: {"legacy": 0, "speakops": 0.5},
	}
	var r callRates
	for second := range int64(2 * flip) {
		got := r.add(time.Unix(second, 0), map[string]int64{"legacy": min(second, flip) / 2, "speakops": max(second-flip, 0) / 2})
		if want := want[second]; want != nil && !maps.Equal(got, want) {
			t.Errorf("after %d s: %v, want %v", second, got, want)
		}
	}
}
