//go:build nightly && linux

package siege

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// TestSiege runs trusted calls during each attack in turn.
func TestSiege(t *testing.T) {
	f := besieged(t, &field{d: lasts(t)})
	var alone int
	withoutAttack := func() (err error) {
		alone, err = f.trusted(t)
		return err
	}
	measure(t, withoutAttack) // warm up: the first calls allocate memory that the edge keeps
	disturbed := measure(t, withoutAttack)
	base := f.edge.RSS()
	t.Logf("alone: p99 below %d ms, memory %d MiB", alone, base>>20)
	for _, a := range attacks() {
		if disturbed && alone > floor { // an inflated baseline must not raise the limit once the host is quiet again
			disturbed = measure(t, withoutAttack)
		}
		t.Run(a.name, func(t *testing.T) {
			measure(t, func() error { return f.underAttack(t, a, alone, base) })
		})
	}
	lab.Until(t, 60*time.Second, "descriptors and memory to come back", func() bool {
		return f.edge.RSS() <= base+slack && descriptors(f.edge.PID()) < 60
	})
	measure(t, withoutAttack)
}

// underAttack places trusted calls during one attack. It returns failed calls and high latency as an error,
// because the host can cause them too. Any other problem fails the test.
func (f *field) underAttack(t *testing.T, a attack, alone, base int) error {
	t.Helper()
	var sent atomic.Int64
	stop, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		a.run(f, stop, &sent)
	}()
	end := sync.OnceFunc(func() { close(stop); <-done })
	defer end() // after a failure, the attack must not continue into the next one
	p99, err := f.trusted(t)
	most := f.edge.RSS()
	end()
	time.Sleep(settle)
	if sent.Load() == 0 {
		t.Error("the attack sent nothing")
	}
	if most > base+slack {
		t.Errorf("memory went from %d to %d MiB", base>>20, most>>20)
	}
	if err != nil {
		return err
	}
	t.Logf("%d sent (%.0f a second): trusted calls p99 below %d ms (alone %d), memory %d MiB (base %d), dropped %s",
		sent.Load(), float64(sent.Load())/f.d.Seconds(), p99, alone, most>>20, base>>20, f.dropped(t, a.counts))
	if f.d >= longRun && p99 > 2*max(alone, floor) {
		return fmt.Errorf("p99 went from %d to %d ms", alone, p99)
	}
	return nil
}
