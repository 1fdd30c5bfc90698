package traffic

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/cutovercalls"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/records"
)

func TestParsePoorCall(t *testing.T) {
	at := time.Date(2026, 12, 18, 16, 0, 1, 0, time.UTC)
	lasting := time.Minute
	line := func(missed bool, because routing.Because) []byte {
		c := records.CDR{Call: records.CallID{5}, PublicNumber: 12025550143, RoutingAuthority: routing.SpeakOps, Because: because, Outcome: "answered", Invited: at, Answered: at, Ended: at.Add(lasting),
			Media: []records.Stream{{Audio: true, Callee: records.Heard{Missed: missed, For: time.Second}}}}
		return (&records.Encoder{Edge: "edge-1"}).AppendCDR(nil, &c)
	}
	x, to, ok := parsePoorCall(line(true, routing.Cut))
	if !ok || to != 12025550143 || x.Side != "speakops" || x.What != cutovercalls.OneWay || !x.At.Equal(at) {
		t.Errorf("%+v of %s, %t", x, to, ok)
	}
	if _, _, ok := parsePoorCall(line(false, routing.Cut)); ok {
		t.Error("a call that both ends heard counts")
	}
	if _, _, ok := parsePoorCall(line(true, routing.OverrideForceLegacy)); ok {
		t.Error("a call that no timeline has sent counts")
	}
	lasting = 4 * time.Second
	if x, _, ok := parsePoorCall(line(false, routing.Cut)); !ok || x.What != cutovercalls.Short {
		t.Errorf("a call of four seconds: %+v %t", x, ok)
	}
}
