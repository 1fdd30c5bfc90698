package console

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
)

func TestEveryFailedCallHasAReasonInWords(t *testing.T) {
	for want, x := range map[string]ladder.Call{
		"unknown number (404): " + brief.Because("port_cancelled"):     {State: ladder.Failed, Outcome: "not_ours", Code: 404, Because: "port_cancelled"},
		"trunk limit exceeded (503): the trunk exceeded its CPS limit": {State: ladder.Refused, Outcome: "trunk_limit", Code: 503, Because: "over_rate"},
		"all gateways failed (500): gateway a said nothing":            {State: ladder.Failed, Outcome: "gateways_failed", Code: 500, Because: "cut", Gateway: "a", Reason: "gateway a said nothing"},
	} {
		if got, class := fate(&x); got != want || class != "bad" {
			t.Errorf("got  %s, %s\nwant %s", got, class, want)
		}
	}
	at := time.Date(2026, 12, 18, 16, 0, 0, 0, time.UTC)
	for want, n := range map[string]admin.NotableCall{
		"4:00 PM UTC, +1 202 555 0143: rejected by the edge: the edge was overloaded": {What: "refused", Outcome: "overload", Because: "overload"},
		"4:00 PM UTC, +1 202 555 0143: failed: all gateways failed":                   {What: "failed", Outcome: "gateways_failed"},
	} {
		n.At, n.PublicNumber = at, "+12025550143"
		if got := notableText(&n, clock{at, time.UTC}); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
