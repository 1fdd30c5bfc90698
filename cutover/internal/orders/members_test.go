package orders

import (
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
)

func TestMissingMembers(t *testing.T) {
	now := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	status := ledger.Status{Now: now, Since: now.Add(-time.Hour)}
	status.Committed, status.Off = &cutover.Revision{Members: []cutover.MemberID{"e1~A", "e2~A", "e3~A", "e4~A"}}, []cutover.MemberID{"e4~A"}
	beats := []runner.Beat{{Edge: "e1~A", At: now.Add(-time.Second)}, {Edge: "e2~A", At: now.Add(-time.Minute)}}
	want := []runner.Silent{{Edge: "e2~A", Last: beats[1].At}, {Edge: "e3~A", Last: status.Since}}
	if got := MissingMembers(&status, beats); !slices.Equal(got, want) {
		t.Errorf("%v", got)
	}
	status.Since = now.Add(-time.Second) // e3 has just joined
	if got := MissingMembers(&status, beats); !slices.Equal(got, want[:1]) {
		t.Errorf("%v", got)
	}
}
