package sipedge

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/records"
)

func TestHowAnEndWasHeardReadsWell(t *testing.T) {
	for want, h := range map[string]records.Heard{
		"nothing": {},
		"500 packets, 2.0% lost, jitter 1.5 ms, round trip 40 ms, MOS 4.2":                            {Report: quality.Report{Packets: 500, Expected: 500, Lost: 10, MeanJitter: 1500 * time.Microsecond, RoundTrip: 40 * time.Millisecond, MOS: 4.21}},
		"9 packets, jitter 0.0 ms, one-way audio (this party was silent while the other was sending)": {Report: quality.Report{Packets: 9}, Missed: true},
	} {
		if got := string(appendHeard(nil, &h)); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
