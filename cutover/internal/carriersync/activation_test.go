package carriersync

import (
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
)

// An activation is checked often around its time, and rarely otherwise.
func TestHowOftenActivationsAreRead(t *testing.T) {
	at := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	for after, want := range map[time.Duration]time.Duration{-24 * time.Hour: slowCheck, -time.Minute: fastCheck, time.Minute: fastCheck, time.Hour: slowCheck} {
		if got := checkInterval(&carrier.Activation{At: at}, at.Add(after)); got != want {
			t.Errorf("%s after its time: every %s, want %s", after, got, want)
		}
		if got := checkInterval(&carrier.Activation{At: at, Over: "ported"}, at.Add(after)); got != slowCheck {
			t.Errorf("one that has ended is checked every %s", got)
		}
	}
}

// A carrier that takes its time delays its own activations alone.
func TestCarriersHaveTurnsOfTheirOwn(t *testing.T) {
	now := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	all := []Activation{{ID: "c-1", Value: carrier.Activation{Carrier: "slow"}}, {ID: "c-2", Value: carrier.Activation{Carrier: "quick"}},
		{ID: "c-3", Value: carrier.Activation{Carrier: "slow"}}, {ID: "c-4", Value: carrier.Activation{Carrier: "quick", Over: "ported"}}}
	turns := newActivationQueue()
	if due := turns.take(&docstore.Pass{}, all, now); len(due["slow"]) != 2 || len(due["quick"]) != 1 {
		t.Fatalf("%+v", due)
	}
	turns.schedule("c-2", now.Add(time.Second))
	turns.release("quick")
	if due := turns.take(&docstore.Pass{}, all, now); len(due) != 0 {
		t.Errorf("too early: %+v", due)
	}
	if due := turns.take(&docstore.Pass{}, all, now.Add(time.Second)); len(due["slow"]) != 0 || len(due["quick"]) != 1 {
		t.Errorf("%+v", due)
	}
}
