package ratelimit

import (
	"cmp"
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
	*server
	least    atomic.Int64  // shortest wait of the window under way, nanoseconds
	until    atomic.Int64  // its end, nanoseconds after start
	messages atomic.Uint64 // in it
	full     atomic.Bool   // the queue has overflowed in it
	shed     atomic.Uint64
	rate     atomic.Uint64

	mu          sync.Mutex    // of what follows: the arithmetic between windows
	bound       time.Duration // of the target, after an overflow; 0 for none
	last        time.Duration
	late        lateWindows
	calmWindows int // in a row with hardly a queue
	calls       uint64
	pace        float64 // calls let in per second, smoothed

	// What is allowed while the queue is at its target: the part of new calls, and calls per
	// second. The rate is 0 while there is no overload.
	usualPart, usualRate float64
}

// server is what the controllers of one server's queues share.
type server struct {
	start Instant
	aim   atomic.Int64 // the configured target, nanoseconds
	peers atomic.Int64
	begun atomic.Uint64 // calls let in, ever
}

// lateWindows counts windows in a row above the target, their messages, and the calls let in during them.
type lateWindows struct{ windows, messages, calls uint64 }

// few calls or messages that wait are no overload: they wait for a busy host, and refusing them would not help.
const few = 20

// standing says whether there is a standing queue.
func (l lateWindows) standing() bool { return l.windows >= patience && min(l.messages, l.calls) > few }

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

// A queue may overflow before any message has waited as long as the target: Linux gives a socket room
// for some 200 datagrams unless it is told otherwise. So each window with an overflow halves the target.
const (
	leastTarget = 2 * time.Millisecond
	regrowth    = 0.1                   // of the target, for each second without an overflow
	lostWait    = 20 * time.Millisecond // is added to the wait, for the work that did not fit; less serves more calls and loses more messages
)

// NewOverload makes a controller that keeps waits about target.
func NewOverload(target time.Duration, start Instant) *Overload {
	o := (&server{start: start}).newOverload(start)
	o.Aim(target)
	o.SetPeers(1)
	return o
}

// Another makes a controller for a further queue of the same server. One controller for two queues
// would see only the shorter. Aim, SetPeers and Began of either hold for both.
func (o *Overload) Another(now Instant) *Overload { return o.newOverload(now) }

func (s *server) newOverload(now Instant) *Overload {
	o := &Overload{server: s, calls: s.begun.Load()}
	o.least.Store(math.MaxInt64)
	o.until.Store(int64(now.Sub(s.start) + window))
	return o
}

// Aim changes the target, as a reload does.
func (o *Overload) Aim(target time.Duration) { o.aim.Store(int64(max(target, time.Millisecond))) }

// SetPeers says among how many peers Rate is divided.
func (o *Overload) SetPeers(n int) { o.peers.Store(int64(max(n, 1))) }

// Waited notes how long one message has waited.
func (o *Overload) Waited(d time.Duration, now Instant) {
	o.messages.Add(1)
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

// Overflowed notes that the queue was full: messages were lost, or held back at their sender.
func (o *Overload) Overflowed() { o.full.Store(true) }

// Began notes one call that was let in.
func (o *Overload) Began() { o.begun.Add(1) }

// turn ends a window: least is the shortest wait in it, past how long it was.
func (o *Overload) turn(least, past time.Duration) {
	o.mu.Lock()
	defer o.mu.Unlock()
	calls, messages := o.begun.Load()-o.calls, o.messages.Swap(0)
	o.calls += calls
	o.pace += (float64(calls)/past.Seconds() - o.pace) * 0.2
	full := o.full.Swap(false) && calls > few
	if past > idle || least == math.MaxInt64 {
		o.last, o.bound, o.late = 0, 0, lateWindows{}
		o.end()
		return
	}
	o.last = least
	if o.fitTarget(full, past); full {
		least += lostWait
	}
	o.late = lateWindows{o.late.windows + 1, o.late.messages + messages, o.late.calls + calls}
	if least <= o.target() {
		o.late = lateWindows{}
	}
	if o.calmWindows += int(past / window); least > o.target()/4 {
		o.calmWindows = 0
	}
	switch {
	case o.calmWindows >= relief:
		o.end()
	case o.usualRate > 0:
		o.steer(least)
	case o.late.standing():
		o.usualPart, o.usualRate = 1, max(o.pace, 1)*float64(o.peers.Load()) // the flood may be one peer's
		o.steer(least)
	}
}

// target is the wait that is aimed at: the configured one, or less while the queue cannot hold that much.
func (o *Overload) target() time.Duration {
	aim := time.Duration(o.aim.Load())
	return min(aim, cmp.Or(o.bound, aim))
}

// fitTarget halves the target after an overflow, and otherwise lets it grow back.
func (o *Overload) fitTarget(full bool, past time.Duration) {
	switch {
	case full:
		o.bound = max(o.target()/2, leastTarget)
	case o.bound > o.target():
		o.bound = 0
	default:
		o.bound += time.Duration(float64(o.bound) * past.Seconds() * regrowth)
	}
}

// end allows every call.
func (o *Overload) end() {
	o.usualRate = 0
	store(&o.shed, 0)
	store(&o.rate, 0)
}

// steer allows less than usual while the queue is longer than its target, and more while it is shorter.
func (o *Overload) steer(wait time.Duration) {
	correction := max(1+float64(o.target()-wait)/float64(drainTime+5*o.target()), 1-mostShed)
	change := 1 + learning*(correction-1) + probing*float64(o.calmWindows)
	o.usualPart = min(max(o.usualPart*change, 1-mostShed), 1)
	// Where peers that ignore the rate keep the queue long, lowering it only starves the others.
	// A share of more than twice what comes in limits nobody, and would take long to bring down.
	o.usualRate = max(min(o.usualRate*change, 2*o.pace*float64(o.peers.Load())), o.pace/2, 1)
	store(&o.rate, o.usualRate*correction)
	if o.Part() > 0 || o.late.standing() {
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

// Share is one peer's part of Rate: at least one call a second, or 0 for no limit.
func (o *Overload) Share() int {
	if rate := o.Rate(); rate > 0 {
		return max(1, int(rate/float64(o.peers.Load())))
	}
	return 0
}

// Active says whether there is an overload now. Part and Rate change only when messages come.
func (o *Overload) Active(now Instant) bool {
	return o.Rate() > 0 && now.Sub(o.start) < time.Duration(o.until.Load())+idle
}

// Standing says whether the queue stands at a multiple of the target although
// peers were asked to send less.
func (o *Overload) Standing(times int) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.last > time.Duration(times)*o.target()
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
