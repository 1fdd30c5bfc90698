package console

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// A new side that answers is not dark, so only the watch knows that its calls are silent.
func TestTonightAndTheWallShowTheVerdictOfTheWatch(t *testing.T) {
	c, err := New(Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []struct {
		watch      *admin.Watch
		light, why string
	}{
		{nil, "good", "Flipped"},
		{&admin.Watch{Finding: "works", Says: "the new side works: 24 calls"}, "good", "Flipped"},
		{&admin.Watch{Finding: "too_few_calls", Says: "too few calls: 2 so far"}, "good", "Flipped"},
		{&admin.Watch{Finding: "broken", Says: "the new side is broken: no sound"}, "bad", "The new side is broken"},
		{&admin.Watch{Finding: "worse", Says: "calls go wrong more often: 9 of 20"}, "bad", "Calls go wrong more often"},
		{&admin.Watch{Finding: "one_edge", Says: "look at edge-2: no sound"}, "bad", "Look at edge-2"},
		{&admin.Watch{Finding: "not_everywhere", Says: "not ported everywhere: 1 of 3"}, "warn", "Not ported everywhere"},
		{&admin.Watch{Finding: "works", Unsure: true, Says: "calls went wrong lately: 2 of 9"}, "warn", "Calls went wrong lately"},
	} {
		n := nightOf("flipped", time.Minute)
		n.Cutover.Watch = want.watch
		red := want.light == "bad"
		if r := rowOf(&n.Cutover, &n.Order, n.Edges, admin.Person{}, n.Read); r.Light != want.light || r.Why != want.why || r.Main != red {
			t.Errorf("Tonight is %s (%s, needs somebody: %v), want %s (%s)", r.Light, r.Why, r.Main, want.light, want.why)
		}
		var wall strings.Builder
		if err := c.pages.ExecuteTemplate(&wall, "cutover-top", spectator(n)); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(wall.String(), "card alarm") != red || strings.Contains(wall.String(), `role="alert"`) != red || !strings.Contains(wall.String(), want.why) {
			t.Errorf("%s: the wall should be %s:\n%.300s", want.why, want.light, &wall)
		}
	}
}

func TestTheVerdictOnAnEarlierFlipDoesNotColourTheNext(t *testing.T) {
	n := nightOf("armed", -time.Minute)
	n.Cutover.Watch = &admin.Watch{Finding: "broken", Says: "the new side is broken: no sound"}
	if r := rowOf(&n.Cutover, &n.Order, n.Edges, admin.Person{}, n.Read); r.Light != "good" {
		t.Errorf("%+v", r)
	}
}
