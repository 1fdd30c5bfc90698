package traffic

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/records"
)

// Earlier CDRs give the baseline for a number's calls on one side.
func TestCallsOfEarlierDaysAreCounted(t *testing.T) {
	monday := time.Date(2026, 3, 2, 10, 0, 0, 0, time.UTC)
	const ours = 12025550143
	dir := t.TempDir()
	var old, fresh []byte
	write := func(to *[]byte, at time.Time, more func(*records.CDR)) {
		c := records.CDR{Call: records.CallID{5}, PublicNumber: ours, Caller: 14155550100, RoutingAuthority: routing.Legacy, Because: routing.PortPending, Outcome: "answered",
			Invited: at, Ringing: at, Answered: at, Ended: at.Add(time.Minute)}
		more(&c)
		*to = (&records.Encoder{Edge: "edge-1"}).AppendCDR(*to, &c)
	}
	as := func(outcome string, caller int) func(*records.CDR) {
		return func(c *records.CDR) {
			c.Outcome, c.Caller, c.Answered = outcome, routing.PublicNumber(14155550100+caller), time.Time{}
		}
	}
	nothing := func(*records.CDR) {}
	write(&old, monday.AddDate(0, 0, -7), nothing)
	write(&fresh, monday.Add(-time.Minute), nothing) // an hour that is not asked for
	write(&fresh, monday, nothing)
	write(&fresh, monday, as("busy", 0))
	write(&fresh, monday, as("gateways_failed", 1))
	write(&fresh, monday.Add(time.Minute), as("gateways_failed", 1)) // a redial
	write(&fresh, monday.Add(time.Minute), as("gateways_failed", 2))
	write(&fresh, monday, func(c *records.CDR) { c.Ended = c.Answered.Add(time.Second) })
	write(&fresh, monday, func(c *records.CDR) { c.PublicNumber++ })
	write(&fresh, monday, func(c *records.CDR) { c.RoutingAuthority = routing.SpeakOps })
	write(&fresh, monday, func(c *records.CDR) { c.Because = routing.TestOverride })
	write(&fresh, monday.Add(time.Hour), nothing) // the span is over
	fresh = append(fresh, `{"schema":1,"kind":"cdr","invited":"2026-03-02T10:0`...)
	for name, text := range map[string][]byte{"cdr-1.jsonl": old, "cdr.jsonl": fresh} {
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	want := office.PastCalls{Has: func(n routing.PublicNumber) bool { return n == ours }, Side: routing.Legacy}
	for week := range 2 {
		from := monday.AddDate(0, 0, -7*week)
		want.Spans = append(want.Spans, office.Span{From: from, To: from.Add(time.Hour)})
	}
	got, err := History{dir}.Count(t.Context(), want)
	if err != nil || got != (admin.WatchedCalls{Answered: 3, Busy: 1, Failed: 2, Short: 1}) {
		t.Errorf("%+v %v", got, err)
	}
	if got, err := (History{t.TempDir()}).Count(t.Context(), want); err != nil || got != (admin.WatchedCalls{}) {
		t.Errorf("without records: %+v %v", got, err)
	}
}
