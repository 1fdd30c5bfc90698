package audit

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
)

// A failover loses the commits of revisions 9 and 10 before any edge copies them, and recovery
// commits revision 11. Calls routed by the lost revisions are checked against the later ones.
func TestRevisionsLostInAFailover(t *testing.T) {
	journal := func(because string) *pen {
		p := evening()
		p.at = cutAt.Add(time.Minute)
		p.write("reported", "report", `{"prepared":`+revisionBody(11, turnAt{0, "speakops"}, turnAt{10 * time.Second, "legacy"})+`}`)
		p.write("committed", "revision", revisionID(11), "number", "11", "because", because)
		return p
	}
	correct := decision(1, "a", 40*time.Second, routing.Legacy, routing.RolledBack, 9)

	findings, totals := told(journal("recovery"), nil, correct)
	if len(findings) != 0 || totals.ByHolder != 1 || len(totals.Unproved) != 1 {
		t.Errorf("findings %v, totals %+v", findings, totals)
	}
	for key := range totals.Unproved {
		if !strings.Contains(key, "failover") {
			t.Errorf("not verified: %s", key)
		}
	}

	findings, _ = told(journal("recovery"), nil, decision(1, "a", 40*time.Second, routing.SpeakOps, routing.Cut, 10))
	has(t, findings, "not_the_holder", "a:1")

	// Only a recovery explains a gap, and only the gap directly before it.
	findings, _ = told(journal("unanimous"), nil, correct)
	has(t, findings, "not_committed", "a:1")
	findings, _ = told(journal("recovery"), nil, decision(1, "a", 40*time.Second, routing.Legacy, routing.RolledBack, 5))
	has(t, findings, "not_committed", "a:1")
}
