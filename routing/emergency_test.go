package routing

import (
	"testing"
	"time"
)

func TestEmergencyAndStandby(t *testing.T) {
	const n PublicNumber = 12025550100
	now := time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)
	flipped, err := NewTimeline(7, Legacy, Turn{At: now.Add(-time.Hour), Authority: SpeakOps})
	if err != nil {
		t.Fatal(err)
	}
	override := func(kind OverrideKind) Override {
		return Override{Kind: kind, From: now.Add(-time.Hour), Until: now.Add(time.Hour), Author: "anna", Reason: "a test"}
	}
	for name, c := range map[string]struct {
		state    PortingState
		override Override
		schedule Schedule
		forced   RoutingAuthority
		side     RoutingAuthority
		because  Because
	}{
		"over a timeline":             {schedule: Schedule{Committed: &flipped, Emergency: Legacy}, side: Legacy, because: Emergency},
		"over an unresolved change":   {schedule: Schedule{Open: true, Prepared: &flipped, Emergency: SpeakOps}, side: SpeakOps, because: Emergency},
		"over a forcing override":     {override: override(ForceSpeakOps), schedule: Schedule{Emergency: Legacy}, side: Legacy, because: Emergency},
		"not over a block":            {override: override(Block), schedule: Schedule{Emergency: Legacy}, because: OverrideBlock},
		"not over a test call":        {schedule: Schedule{Emergency: Legacy}, forced: SpeakOps, side: SpeakOps, because: TestOverride},
		"standby, no port":            {schedule: Schedule{Stale: true}, side: Legacy, because: Record},
		"standby, a port without FOC": {state: Submitted, schedule: Schedule{Stale: true}, side: Legacy, because: PortPending},
		"standby, a port with an FOC": {state: FOCConfirmed, schedule: Schedule{Stale: true}, because: RevisionUnresolved},
		"standby, in a cutover":       {schedule: Schedule{Committed: &flipped, Stale: true}, because: RevisionUnresolved},
		"standby, with a switch":      {schedule: Schedule{Committed: &flipped, Stale: true, Emergency: Legacy}, side: Legacy, because: Emergency},
	} {
		route := func(side RoutingAuthority) *Route { return &Route{Authority: side, Gateways: []Gateway{{ID: "g"}}} }
		world := World{Table: new(Table), Legacy: route(Legacy), SpeakOps: route(SpeakOps), Schedules: func(PublicNumber) (Schedule, bool) { return c.schedule, true }}
		world.Table.Put(Number{PublicNumber: n, RoutingAuthority: Legacy, PortingState: c.state, Override: c.override, Revision: 1})
		if d := Decide(&world, Around(now, time.Millisecond), Call{To: n, Forced: c.forced}); d.Authority != c.side || d.Because != c.because {
			t.Errorf("%s: got %s, want %s because %s", name, d, c.side, c.because)
		}
	}
}
