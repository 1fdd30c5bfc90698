package change

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Whatever the phase, a command is either taken, or refused with the
// commands that lead on from there: nothing is a dead end.
func TestEveryPhaseLeadsOn(t *testing.T) {
	taken := map[order.Phase]string{
		Planned: "arm delete", order.Arming: "", order.Armed: "flip move cancel", order.Cancelling: "cancel", Cancelled: "arm delete",
		order.Flipped: "rollback", order.RolledBack: "arm", Settled: "",
	}
	leadsOn := map[order.Phase]string{
		Planned: "cutoverctl arm c-1", order.Arming: "cutoverctl status c-1", order.Armed: "cutoverctl flip c-1", order.Cancelling: "cutoverctl cancel c-1",
		Cancelled: "cutoverctl arm c-1", order.Flipped: "cutoverctl rollback c-1", order.RolledBack: "cutoverctl arm c-1", Settled: "cutoverctl plan FILE",
	}
	for phase, takes := range taken {
		o := progress{cutover: "c-1", order: "o-1", phase: phase, purpose: order.Arrive, state: routing.Activating, windowClose: time.Date(2026, 3, 3, 11, 0, 0, 0, time.UTC)}
		if len(o.steps()) == 0 {
			t.Errorf("%s: nothing leads on", phase)
		}
		for _, a := range []order.Action{order.ArmAction, Flip, Move, Cancel, order.RollbackAction, Delete} {
			refused := o.refusal(a)
			switch want := slices.Contains(strings.Fields(takes), string(a)); {
			case want && refused != "":
				t.Errorf("%s: %s is refused: %s", phase, a, refused)
			case !want && !strings.Contains(refused, leadsOn[phase]):
				t.Errorf("%s: %s: %q names no %s", phase, a, refused, leadsOn[phase])
			}
		}
	}
}

// Until a plan is armed, the next command is the one that is still missing.
func TestTheNextCommandIsTheMissingOne(t *testing.T) {
	for _, c := range []struct {
		o     progress
		first string
	}{
		{progress{secondPerson: true}, "cutoverctl request c-1"},
		{progress{secondPerson: true, rehearsed: true}, "cutoverctl approve c-1"},
		{progress{secondPerson: true, rehearsed: true, armApproved: true}, "cutoverctl arm c-1"},
		{progress{}, "cutoverctl arm c-1"},
		{progress{expired: true, secondPerson: true, rehearsed: true, armApproved: true}, "cutoverctl reschedule c-1 --at TIME"},
		{progress{phase: order.Armed, held: true}, "cutoverctl resume c-1"},
		{progress{phase: order.Armed}, "cutoverctl flip c-1"},
		{progress{phase: order.Armed, beforeWindow: true, windowClose: time.Date(2026, 3, 3, 11, 0, 0, 0, time.UTC)}, "cutoverctl move c-1 --at 2026-03-03T11:00:00Z"},
		{progress{phase: order.Flipped, secondPerson: true}, "cutoverctl approve c-1 --action rollback"},
		{progress{phase: order.Flipped, secondPerson: true, rollbackApproved: true}, "cutoverctl rollback c-1"},
	} {
		c.o.cutover, c.o.order = "c-1", "o-1"
		if c.o.phase == "" {
			c.o.phase = Planned
		}
		if got := c.o.steps(); got[0].Command != c.first {
			t.Errorf("%+v: %+v", c.o, got)
		}
	}
}
