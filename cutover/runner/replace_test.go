package runner

import (
	"strings"
	"testing"
	"time"
)

// An edge that has lost its data folder says what lets it in again, and that does.
func TestAnEdgeWithoutItsDataFolderComesBack(t *testing.T) {
	for name, c := range map[string]struct{ others, restarts bool }{
		"beside another":                {others: true},
		"alone":                         {},
		"alone, on a restarted store":   {restarts: true},
		"beside another, and restarted": {others: true, restarts: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := startStore(t)
			_, records := some(t, 3)
			lost := startMember(t, s, "edge-2", t.TempDir(), records, true)
			until(t, "the edge to serve", func() bool { ok, _ := lost.Serves(); return ok })
			if c.others {
				other := startMember(t, s, "edge-1", t.TempDir(), records, false)
				until(t, "the other one to serve", func() bool { ok, _ := other.Serves(); return ok })
			}
			lost.stop()
			if c.restarts {
				s.Kill()
				s.Start(t)
			}
			again := startMember(t, s, "edge-2", t.TempDir(), records, false)
			until(t, "the line that lets it in", func() bool {
				_, why := again.Serves()
				return strings.Contains(why, "cutoverctl edges replace edge-2")
			})
			until(t, "the word to be taken", func() bool {
				return again.DeclareOff(within(t, 5*time.Second), "anna", lost.Self(), "its disk is lost", time.Time{}) == nil
			})
			if !c.others {
				until(t, "the other word to be taken", func() bool { return again.Begin(within(t, 5*time.Second), "anna") == nil })
			}
			until(t, "it to serve again", func() bool { ok, _ := again.Serves(); return ok })
		})
	}
}
