//go:build nightly && linux

package siege

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// TestSiege runs trusted calls during each attack in turn.
func TestSiege(t *testing.T) {
	f := besieged(t, &field{d: lasts(t)})
	f.trusted(t) // what first calls leave for good is base
	alone := f.trusted(t)
	base := f.edge.RSS()
	t.Logf("alone: p99 below %d ms, memory %d MiB", alone, base>>20)
	for _, a := range attacks() {
		t.Run(a.name, func(t *testing.T) {
			var sent atomic.Int64
			stop := make(chan struct{})
			done := make(chan struct{})
			go func() {
				defer close(done)
				a.run(f, stop, &sent)
			}()
			end := sync.OnceFunc(func() { close(stop); <-done })
			defer end() // after a failure, the attack must not continue into the next one
			p99 := f.trusted(t)
			most := f.edge.RSS()
			end()
			time.Sleep(settle)
			t.Logf("%d sent (%.0f a second): trusted calls p99 below %d ms (alone %d), memory %d MiB (base %d), dropped %s",
				sent.Load(), float64(sent.Load())/f.d.Seconds(), p99, alone, most>>20, base>>20, f.dropped(t, a.counts))
			if sent.Load() == 0 {
				t.Error("the attack sent nothing")
			}
			if most > base+slack {
				t.Errorf("memory went from %d to %d MiB", base>>20, most>>20)
			}
			if f.d >= longRun && p99 > 2*max(alone, floor) {
				t.Errorf("p99 went from %d to %d ms", alone, p99)
			}
		})
	}
	lab.Until(t, 60*time.Second, "descriptors and memory to come back", func() bool {
		return f.edge.RSS() <= base+slack && descriptors(f.edge.PID()) < 60
	})
	f.trusted(t)
}
