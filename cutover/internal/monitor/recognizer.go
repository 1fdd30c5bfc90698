package monitor

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/routing"
)

const (
	maxArrivals = 256
	maxAttempts = 8 // per test call: a carrier tries several edges, and further matches are real calls
	arrivalTTL  = 10 * time.Minute
)

// Recognizer tells test calls that return through a carrier from customers' calls. It runs on the
// call path and takes no lock unless a test call is expected. Its zero value is ready for use.
type Recognizer struct {
	expected atomic.Pointer[[]expectedCall] // nil if there are none
	count    atomic.Int64                   // len(arrivals)

	mu       sync.Mutex
	arrivals map[string]*arrival // by this edge's call ID
}

// expectedCall is a test call that an edge has announced.
type expectedCall struct {
	watch.CarrierCall
	cutover cutover.ID
}

type arrival struct {
	watch.Arrival
	cutover cutover.ID
	at      time.Time
}

// expect replaces the announced calls and forgets old arrivals.
func (r *Recognizer) expect(calls []expectedCall, now time.Time) {
	if r.expected.Store(&calls); len(calls) == 0 {
		r.expected.Store(nil)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.arrivals, func(_ string, a *arrival) bool { return now.Sub(a.at) > arrivalTTL })
	r.count.Store(int64(len(r.arrivals)))
}

// Active reports whether a test call arrived recently.
func (r *Recognizer) Active() bool { return r.count.Load() > 0 }

// Match reports whether an incoming call is an expected test call, and if so remembers it.
func (r *Recognizer) Match(call string, caller, number routing.PublicNumber, at time.Time) bool {
	expected := r.expected.Load()
	if expected == nil || !slices.ContainsFunc(*expected, func(e expectedCall) bool { return e.Is(caller, number, at) }) {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	attempts := map[string]int{}
	for _, a := range r.arrivals {
		attempts[a.ID]++
	}
	var best *expectedCall // the match with the fewest arrivals
	for i := range *expected {
		if e := &(*expected)[i]; e.Is(caller, number, at) && (best == nil || attempts[e.ID] < attempts[best.ID]) {
			best = e
		}
	}
	if attempts[best.ID] >= maxAttempts || len(r.arrivals) >= maxArrivals {
		return false
	}
	if r.arrivals == nil {
		r.arrivals = map[string]*arrival{}
	}
	r.arrivals[call] = &arrival{watch.Arrival{ID: best.ID, Call: call}, best.cutover, at}
	r.count.Store(int64(len(r.arrivals)))
	return true
}

// Update calls edit, unless it is nil, with the record of a matched call. It reports whether the
// call is a test call.
func (r *Recognizer) Update(call string, edit func(*watch.Arrival)) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.arrivals[call]
	if a != nil && edit != nil {
		edit(&a.Arrival)
	}
	return a != nil
}

// report returns the expected and the recently arrived test calls of one cutover.
func (r *Recognizer) report(id cutover.ID, now time.Time) (expected []string, arrived []watch.Arrival) {
	if calls := r.expected.Load(); calls != nil {
		for _, e := range *calls {
			if e.cutover == id {
				expected = append(expected, e.ID)
			}
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, a := range r.arrivals {
		if a.cutover == id && now.Sub(a.at) < time.Minute {
			arrived = append(arrived, a.Arrival)
		}
	}
	slices.SortFunc(arrived, func(a, b watch.Arrival) int { return r.arrivals[a.Call].at.Compare(r.arrivals[b.Call].at) })
	return expected, arrived
}
