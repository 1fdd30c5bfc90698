package lookup

import (
	"sync"
	"time"

	"github.com/speakops/sipedge/routing"
)

const (
	// busyCalls is how many calls, without a quiet period between them, make a number busy.
	busyCalls = 10
	maxActive = 100_000
)

// activity counts the recent calls of each number on this edge.
type activity struct {
	mu      sync.Mutex
	numbers map[routing.PublicNumber]recentCalls
}

type recentCalls struct {
	count int
	last  time.Time
}

// add counts a call. It skips the call instead of waiting for the lock: a missed call costs at most
// one extra lookup.
func (a *activity) add(n routing.PublicNumber, at time.Time) {
	if !a.mu.TryLock() {
		return
	}
	defer a.mu.Unlock()
	if a.numbers == nil {
		a.numbers = map[routing.PublicNumber]recentCalls{}
	}
	if calls, ok := a.numbers[n]; ok || len(a.numbers) < maxActive {
		a.numbers[n] = recentCalls{calls.count + 1, at}
	}
}

// expire forgets the numbers without a call after cutoff, and returns those that had been busy.
func (a *activity) expire(cutoff time.Time) (quiet []routing.PublicNumber) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for n, calls := range a.numbers {
		if calls.last.After(cutoff) {
			continue
		}
		if delete(a.numbers, n); calls.count >= busyCalls {
			quiet = append(quiet, n)
		}
	}
	return quiet
}
