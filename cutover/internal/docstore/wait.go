package docstore

import (
	"context"
	"sync"
	"time"
)

// Topics that a Worker can subscribe to in addition to kinds of documents.
const (
	ChainTopic   = ":chain"   // the generation, the committed or the pending revision changed
	JournalTopic = ":journal" // the journal grew
)

// signal wakes one goroutine. Wake-ups that it has not received yet count as one.
type signal chan struct{}

func newSignal() signal { return make(signal, 1) }

func (s signal) raise() {
	select {
	case s <- struct{}{}:
	default:
	}
}

// take reports whether s was raised, and resets it.
func (s signal) take() bool {
	select {
	case <-s:
		return true
	default:
		return false
	}
}

// topics delivers events to the signals that subscribe to them.
type topics struct {
	mu          sync.Mutex
	subscribers map[string][]signal
}

func (t *topics) subscribe(names ...string) signal {
	t.mu.Lock()
	defer t.mu.Unlock()
	s := newSignal()
	for _, name := range names {
		t.subscribers[name] = append(t.subscribers[name], s)
	}
	return s
}

func (t *topics) publish(name string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, s := range t.subscribers[name] {
		s.raise()
	}
}

// Poll calls done until it returns true, and reports whether it did before the timeout. The delay
// between calls grows to interval, so that a short wait is not rounded up to it.
func Poll(ctx context.Context, timeout, interval time.Duration, done func(context.Context) bool) bool {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for began := time.Now(); !done(ctx); {
		if !Sleep(ctx, min(interval, 2*time.Millisecond+time.Since(began)/4)) {
			return false
		}
	}
	return true
}

// Sleep waits for d and reports whether ctx is still active.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
