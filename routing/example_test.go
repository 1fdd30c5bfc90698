package routing_test

import (
	"fmt"
	"log"
	"time"

	"github.com/speakops/sipedge/routing"
)

// A cutover's timeline moves a number from the legacy provider to SpeakOps. A call that arrives
// within the clock's error of the flip is held.
func ExampleDecide() {
	const number routing.PublicNumber = 12025550143
	flip := time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)
	timeline, err := routing.NewTimeline(1, routing.Legacy, routing.Turn{At: flip, Authority: routing.SpeakOps})
	if err != nil {
		log.Fatal(err)
	}
	world := &routing.World{
		Table:    new(routing.Table),
		Legacy:   &routing.Route{Authority: routing.Legacy, Gateways: []routing.Gateway{{ID: "legacy-a"}}},
		SpeakOps: &routing.Route{Authority: routing.SpeakOps, Gateways: []routing.Gateway{{ID: "speakops-a"}}},
		Schedules: func(routing.PublicNumber) (routing.Schedule, bool) {
			return routing.Schedule{Committed: &timeline}, true
		},
	}
	world.Table.Put(routing.Number{PublicNumber: number, RoutingAuthority: routing.Legacy, Revision: 1})

	for _, offset := range []time.Duration{-time.Second, 0, time.Second} {
		d := routing.Decide(world, routing.Around(flip.Add(offset), time.Millisecond), routing.Call{To: number})
		fmt.Println(d.Kind, d.Authority, d.Because)
	}
	// Output:
	// route legacy before_cut
	// hold none clock_uncertain
	// route speakops cut
}
