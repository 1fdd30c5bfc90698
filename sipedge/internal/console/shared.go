package console

import (
	"context"
	"sync"
	"time"
)

// lookEvery is how often what screens show is read anew. It adds to the 1.7 to 2.7 s in which
// probes find a gateway dead.
const lookEvery = time.Second / 2

// shared reads a thing while somebody looks at it, once for all who do.
type shared[T any] struct {
	read func(ctx context.Context, key string, before *T) *T

	mu  sync.Mutex
	all map[string]*view[T]
}

// view is one thing that is looked at.
type view[T any] struct {
	mu     sync.Mutex
	now    *T
	next   chan struct{} // closed when now is replaced
	viewed int
	stop   context.CancelFunc
}

func newShared[T any](read func(context.Context, string, *T) *T) *shared[T] {
	return &shared[T]{read: read, all: map[string]*view[T]{}}
}

// open begins to look; leave ends it.
func (s *shared[T]) open(key string) (v *view[T], leave func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if v = s.all[key]; v == nil {
		ctx, stop := context.WithCancel(context.Background())
		v = &view[T]{next: make(chan struct{}), stop: stop}
		s.all[key] = v
		go s.follow(ctx, key, v)
	}
	v.viewed++
	return v, sync.OnceFunc(func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if v.viewed--; v.viewed == 0 {
			v.stop()
			delete(s.all, key)
		}
	})
}

func (s *shared[T]) follow(ctx context.Context, key string, v *view[T]) {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for {
		now, _ := v.latest()
		now = s.read(ctx, key, now)
		v.mu.Lock()
		v.now = now
		close(v.next)
		v.next = make(chan struct{})
		v.mu.Unlock()
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// latest is what was read last, nil before the first time, and what tells of the next.
func (v *view[T]) latest() (*T, <-chan struct{}) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.now, v.next
}

// get is what there is to see now, for a page that is asked for once.
func (s *shared[T]) get(ctx context.Context, key string) *T {
	v, leave := s.open(key)
	defer leave()
	for {
		now, next := v.latest()
		if now != nil {
			return now
		}
		select {
		case <-next:
		case <-ctx.Done():
			return nil
		}
	}
}
