package orders

import (
	"slices"
	"testing"

	"github.com/speakops/sipedge/routing"
)

func TestRoadsToWhereOrdersWait(t *testing.T) {
	for to, want := range map[routing.PortingState][]routing.PortingState{
		routing.Draft:         {routing.Draft},
		routing.Jeopardy:      {routing.Draft, routing.Validating, routing.Submitted, routing.FOCConfirmed, routing.Jeopardy},
		routing.CancelPending: {routing.Draft, routing.CancelPending},
		routing.Ported:        nil,
	} {
		if got := pathFromDraft(routing.Local, to); !slices.Equal(got, want) {
			t.Errorf("%s: %v", to, got)
		}
	}
	if got := pathFromDraft(routing.TollFree, routing.CPRScheduled); len(got) < 4 {
		t.Errorf("toll-free: %v", got)
	}
}
