package judge

import (
	"strings"
	"testing"
	"time"
)

// Edges copy the journal once a second, so a failover can lose several commits that no edge has
// copied. Recovery then commits only the last of them, from the edges' reports.
func TestRevisionsLostInAFailover(t *testing.T) {
	recovered := func(body string) []Entry {
		return []Entry{
			entry(after(20*time.Second), "reported", "report", `{"committed":`+body+`}`),
			entry(after(21*time.Second), "recovered", "base", "r5"),
		}
	}
	for name, c := range map[string]struct {
		entries []Entry
		want    string // prefix of the violation, if any
	}{
		"gap before a recovered revision": {recovered(revisionBody("r5", 4, "r4", cut)), ""},
		"gap without a recovery": {[]Entry{
			proposed(after(20*time.Second), "r5", revisionBody("r5", 4, "r4", cut)),
			entry(after(21*time.Second), "committed", "revision", "r5"),
		}, "P2: revision 4 (r5) follows r4"},
		"fork without a gap":          {recovered(revisionBody("r5", 3, "r4", cut)), "P2: revision 3 (r5) follows r4"},
		"follows an aborted revision": {recovered(revisionBody("r5", 4, "r3", cut)), "P2: revision 4 (r5) follows r3"},
		"follows an earlier revision": {recovered(revisionBody("r5", 4, "r1", cut)), "P2: revision 4 (r5) follows r1"},
		"rewrites history":            {recovered(revisionBody("r5", 4, "r4", after(-5*time.Second))), "P2: revision 4 changes cutover c-0"},
	} {
		t.Run(name, func(t *testing.T) {
			e := good()
			e.Entries = append(e.Entries, c.entries...)
			v := Judge(*e)
			if got := strings.Join(v.Violations, "\n"); !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
				t.Errorf("violations: %q, want %q", got, c.want)
			}
		})
	}
}
