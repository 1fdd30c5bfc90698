package office

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
)

// People name an edge as they did in its configuration; the one that others miss is meant.
func TestWhichEdgeIsMeant(t *testing.T) {
	now := time.Date(2026, 3, 1, 10, 0, 0, 0, time.UTC)
	s := &ledger.Status{Now: now, StoreSeen: cutover.StoreSeen{Off: []cutover.MemberID{"edge-3~off"},
		Committed: &cutover.Revision{Members: []cutover.MemberID{"edge-1~1", "edge-2~old", "edge-3~off", "edge-4~a", "edge-4~b"}}}}
	beats := []runner.Beat{{Edge: "edge-1~1", At: now}, {Edge: "edge-2~old", At: now.Add(-time.Minute)}, {Edge: "edge-2~new", At: now}}
	for name, want := range map[string]string{
		"edge-2": "edge-2~old", "edge-2~new": "edge-2~new", "edge-1~1": "edge-1~1", "edge-3~off": "edge-3~off",
		"edge-1": "", "edge-3": "", "edge-4": "", "edge": "", "edge-9~x": "",
	} {
		if id, err := resolveEdge(name, s, beats); string(id) != want || (err == nil) != (want != "") {
			t.Errorf("%s is %q, want %q: %v", name, id, want, err)
		}
	}
}
