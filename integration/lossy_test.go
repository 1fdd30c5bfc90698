package integration

import (
	"fmt"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// With a single gateway and a quarter of all packets lost in every direction, calls are still
// answered, each has one CDR, and none is left holding its slot.
func TestCallsSurvivePacketLoss(t *testing.T) {
	t.Parallel()
	const calls = 600
	l, edge := lab.Open(t,
		lab.Edit{Old: "      - { id: legacy-b, uri: \"sip:127.0.0.1:5071\", priority: 2 }\n    no_answer: 1s\n"},
		lab.Edit{Old: "    session_timer: transparent\n", New: "    limits: { concurrent: 1000 }\n"})
	lossy := []string{"-lost", "25", "-default_behaviors", "none", "-recv_timeout", "40s", "-timeout", "170s"}
	l.Gateway("legacy-a", "uas_lossy", 0, lossy...)
	caller := l.CallAt("127.0.0.1", "uac_lossy", append(lossy, "-s", legacyNumber, "-d", "2000", "-m", fmt.Sprint(calls), "-l", fmt.Sprint(calls), "-r", "60")...)

	_, stats := caller.DoneWithin(3 * time.Minute)
	lab.Until(t, 2*patience, "every call to be released", func() bool {
		return edge.Metric("sipedge_dialogs")+edge.Metric("sipedge_in_flight") == 0
	})

	received := len(edge.Decisions(calls * 99 / 100))
	cdrs, answered := edge.CDRs(received), map[string]bool{}
	for _, cdr := range cdrs {
		if cdr.Code == 200 {
			answered[cdr.Call] = true
		}
	}
	t.Logf("%d calls received, %d answered, %d CDRs; caller: %+v", received, len(answered), len(cdrs), stats)
	if len(cdrs) != received || len(answered) < calls*99/100 {
		t.Error("want one CDR per call, and 99 % of the calls answered")
	}
	if stats.Retransmissions < calls/4 {
		t.Error("too few retransmissions for the packet loss")
	}
}
