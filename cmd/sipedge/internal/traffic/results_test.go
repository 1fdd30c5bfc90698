package traffic

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

// A side is down when all its calls fail, or several in a row.
func TestSideDown(t *testing.T) {
	at := time.Unix(1_800_000_000, 0)
	for name, c := range map[string]struct {
		calls string // a second each: answered, busy, failed, given up
		later time.Duration
		alive bool
		want  runner.SideCalls
	}{
		"no calls":              {"", 0, true, runner.SideCalls{}},
		"calls are answered":    {"aabfa", 0, true, runner.SideCalls{Answered: 3, Busy: 1, Failed: 1}},
		"busy is no failure":    {"bbbbbb", 0, true, runner.SideCalls{Busy: 6}},
		"its first call failed": {"f", 0, true, runner.SideCalls{Failed: 1, Dark: "its calls are failing"}},
		"some failed":           {"aaffff", 0, true, runner.SideCalls{Answered: 2, Failed: 4}},
		"it has died":           {"aafffff", 0, true, runner.SideCalls{Answered: 2, Failed: 5, Dark: "its calls are failing"}},
		"it has come back":      {"fffffffa", 0, true, runner.SideCalls{Answered: 1, Failed: 7}},
		"given up at once":      {"agggggggg", 0, true, runner.SideCalls{Answered: 1}},
		"a minute later":        {"aaf", 58 * time.Second, true, runner.SideCalls{Answered: 1, Failed: 1}},
		"two minutes later":     {"aaf", 2 * time.Minute, true, runner.SideCalls{}},
		"no gateway":            {"a", 0, false, runner.SideCalls{Answered: 1, Dark: "none of its gateways is responding"}},
	} {
		t.Run(name, func(t *testing.T) {
			var r results
			now := at
			for i, k := range c.calls {
				now = at.Add(time.Duration(i) * time.Second)
				outcome := map[rune]string{'a': "answered", 'b': "busy", 'f': "gateways_failed", 'g': "canceled"}[k]
				if failed := r.add(&sipedge.CallResult{Authority: routing.SpeakOps, Outcome: outcome}, now); failed != (k == 'f') {
					t.Errorf("%s counts as failed: %v", outcome, failed)
				}
			}
			got := r.read(now.Add(c.later), map[routing.RoutingAuthority]bool{routing.SpeakOps: c.alive})
			c.want.Side = "speakops"
			if len(got) != 2 || got[0] != (runner.SideCalls{Side: "legacy"}) || got[1] != c.want {
				t.Errorf("%+v, want %+v", got, c.want)
			}
		})
	}
}
