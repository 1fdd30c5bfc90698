package ratelimit

import (
	"math"
	"sync"
	"sync/atomic"
	"time"
)

// Overload decides how much of the new work is too much, by how long messages
// have waited before somebody looked at them, not by a guess at a capacity. Where
// even the luckiest message of a window waits longer than the target there is a
// standing queue, and a growing part of new calls is refused; a burst or a pause
// of the machine leaves no such queue and costs no call (the idea of CoDel,
// RFC 8289; the controller is proportional and integral, as in PIE, RFC 8033). It is safe
// for concurrent use.
type Overload struct {
	start Instant
	least atomic.Int64 // shortest wait of the window under way, nanoseconds
	until atomic.Int64 // its end, nanoseconds after start
	shed  atomic.Uint64
	rate  atomic.Uint64
	begun atomic.Uint64 // calls let in, ever

	mu     sync.Mutex // of what follows: the arithmetic between windows
	target time.Duration
	peers  int
	last   time.Duration
	over   int    // windows in a row above the target
	late   uint64 // calls let in during these
	under  int    // windows in a row with hardly a queue
	calls  uint64
	pace   float64 // calls let in per second, smoothed

	// What is allowed while the queue is at its target: the part of new calls, and calls per
	// second. The rate is 0 while there is no overload.
	usualPart, usualRate float64
}

// window is how often the arithmetic runs; after patience windows above the target
// in a row it is a queue and no hiccup (RFC 8033 section 4.4: 150 ms); after idle
// without a message what was known is worth nothing; after relief windows with hardly a
// queue the overload is over.
const (
	window   = 50 * time.Millisecond
	patience = 3
	idle     = time.Second
	relief   = 60
)

// The controller multiplies what it allows, so that it acts alike on a small flood and a large one.
// It acts slowly: most of a call's work comes after its INVITE, and a controller that does not wait
// for that swings between a long queue and an idle edge.
const (
	drainTime = 40 * time.Millisecond // with five targets: the time in which a queue is to be back at its target
	learning  = 0.10                  // the part of each correction that stays
	probing   = 0.01                  // more is allowed for each window in a row with hardly a queue
	mostShed  = 0.98                  // some calls must come in, to show that the edge is well again
)

// NewOverload makes a controller that keeps waits about target.
func NewOverload(target time.Duration, start Instant) *Overload {
	o := &Overload{start: start, peers: 1}
	o.Aim(target)
	o.least.Store(math.MaxInt64)
	o.until.Store(int64(window))
	return o
}

// Aim changes the target, as a reload does.
func (o *Overload) Aim(target time.Duration) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.target = max(target, time.Millisecond)
}

// SetPeers says among how many peers Rate is divided.
func (o *Overload) SetPeers(n int) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.peers = max(n, 1)
}

// Waited notes how long one message has waited.
func (o *Overload) Waited(d time.Duration, now Instant) {
	for {
		least := o.least.Load()
		if int64(d) >= least || o.least.CompareAndSwap(least, int64(d)) {
			break
		}
	}
	at, until := int64(now.Sub(o.start)), o.until.Load()
	if at >= until && o.until.CompareAndSwap(until, at+int64(window)) {
		o.turn(time.Duration(max(o.least.Swap(math.MaxInt64), 0)), window+time.Duration(at-until))
	}
}

// Began notes one call that was let in.
func (o *Overload) Began() { o.begun.Add(1) }

// turn ends a window: least is the shortest wait in it, past how long it was.
func (o *Overload) turn(least, past time.Duration) {
	o.mu.Lock()
	defer o.mu.Unlock()
	begun := o.begun.Load()
	o.pace += (float64(begun-o.calls)/past.Seconds() - o.pace) * 0.2
	o.late += begun - o.calls
	o.calls = begun
	if past > idle || least == math.MaxInt64 {
		o.last, o.over, o.late = 0, 0, 0
		o.end()
		return
	}
	o.last = least
	if o.over++; least <= o.target {
		o.over, o.late = 0, 0
	}
	if o.under += int(past / window); least > o.target/4 {
		o.under = 0
	}
	switch {
	case o.under >= relief:
		o.end()
	case o.usualRate > 0:
		o.steer(least)
	case o.queued():
		o.usualPart, o.usualRate = 1, max(o.pace, 1)*float64(o.peers) // the flood may be one peer's
		o.steer(least)
	}
}

// queued says whether there is a standing queue. A few calls that wait are none: they wait for a
// busy host, and refusing them would not help.
func (o *Overload) queued() bool {
	const few = 20
	return o.over >= patience && o.late > few
}

// end allows every call.
func (o *Overload) end() {
	o.usualRate = 0
	store(&o.shed, 0)
	store(&o.rate, 0)
}

// steer allows less than usual while the queue is longer than its target, and more while it is shorter.
func (o *Overload) steer(wait time.Duration) {
	correction := max(1+float64(o.target-wait)/float64(drainTime+5*o.target), 1-mostShed)
	change := 1 + learning*(correction-1) + probing*float64(o.under)
	o.usualPart = min(max(o.usualPart*change, 1-mostShed), 1)
	// Where peers that ignore the rate keep the queue long, lowering it only starves the others.
	// A share of more than twice what comes in limits nobody, and would take long to bring down.
	o.usualRate = max(min(o.usualRate*change, 2*o.pace*float64(o.peers)), o.pace/2, 1)
	store(&o.rate, o.usualRate*correction)
	if o.Part() > 0 || o.queued() {
		store(&o.shed, min(max(1-o.usualPart*correction, 0), mostShed))
	}
}

func load(a *atomic.Uint64) float64     { return math.Float64frombits(a.Load()) }
func store(a *atomic.Uint64, v float64) { a.Store(math.Float64bits(v)) }

// Part is the part of new calls that is too much now, 0 to 0.98.
func (o *Overload) Part() float64 { return load(&o.shed) }

// Rate is how many calls per second all peers together should send while they
// can keep count, 0 for no limit. While some leave their shares unused, it is above the capacity.
func (o *Overload) Rate() float64 { return load(&o.rate) }

// Standing says whether the queue stands at a multiple of the target although
// peers were asked to send less.
func (o *Overload) Standing(times int) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.last > time.Duration(times)*o.target
}

// Crowded is the part of new calls that is too much for work in progress: none
// up to nine tenths of the limit, all at the limit.
func Crowded(inflight, limit int64) float64 {
	if limit <= 0 {
		return 0
	}
	free := float64(limit-inflight) / float64(limit)
	return min(max(1-free*10, 0), 1)
}
