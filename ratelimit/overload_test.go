package ratelimit

import (
	"math/rand/v2"
	"testing"
	"time"
)

// line plays one edge whose messages wait in one queue. A call is three pieces of work (INVITE,
// answer, hang-up), and each queues up when the one before is done: so what was let in goes on
// costing for a while, as it does in a real edge. Time is in steps of a millisecond.
type line struct {
	o       *Overload
	now     time.Time
	queue   []work
	ringing []work  // answers on their way
	backlog float64 // seconds until the queue moves again
	trunks  float64 // among which the rate is divided, for each one that calls
	room    int     // of the queue; 0 for no bound
	chance  *rand.Rand

	served, refused, lost int
	waits                 time.Duration
	worst                 time.Duration
	n                     int
}

type work struct {
	came time.Time
	step int
}

const capacity = 2000 // calls per second; a refusal costs a tenth of a call

func newLine() *line {
	now := time.Unix(1_800_000_000, 0)
	return &line{o: NewOverload(20*time.Millisecond, now), now: now, trunks: 1, chance: rand.New(rand.NewPCG(7, 7))}
}

// run plays for d; load is wanted calls over capacity. obey are peers that keep away by themselves.
func (l *line) run(d time.Duration, load float64, obey string) {
	for range int(d / time.Millisecond) {
		l.now = l.now.Add(time.Millisecond)
		l.arrive(load*capacity, obey)
		if l.room > 0 && len(l.queue) > l.room {
			l.queue, l.lost = l.queue[:l.room], l.lost+len(l.queue)-l.room
			l.o.Overflowed()
		}
		for l.backlog = max(l.backlog, 0) - 1e-3; l.backlog < 0 && len(l.queue) > 0; l.queue = l.queue[1:] {
			l.backlog += l.handle(l.queue[0], obey) / capacity
		}
	}
}

func (l *line) arrive(rate float64, obey string) {
	if told := l.o.Rate(); obey == "rate" && told > 0 {
		rate = min(rate, max(1, told/l.trunks))
	}
	for range int(rate*1e-3 + l.chance.Float64()) {
		if obey != "loss" || l.chance.Float64() >= l.o.Part() {
			l.queue = append(l.queue, work{came: l.now})
		}
	}
	for len(l.ringing) > 0 && !l.ringing[0].came.After(l.now) {
		l.queue, l.ringing = append(l.queue, l.ringing[0]), l.ringing[1:]
	}
}

// handle returns the cost of the work, in calls.
func (l *line) handle(w work, obey string) float64 {
	wait := l.now.Sub(w.came)
	l.o.Waited(wait, l.now)
	l.waits, l.worst, l.n = l.waits+wait, max(l.worst, wait), l.n+1
	switch {
	case w.step == 2:
		l.served++
	case w.step == 1:
		l.queue = append(l.queue, work{l.now, 2})
	case l.chance.Float64() < l.o.Part() && (obey == "" || l.o.Standing(3)):
		l.refused++
		return 0.1
	default:
		l.o.Began()
		l.ringing = append(l.ringing, work{l.now.Add(20 * time.Millisecond), 1})
	}
	return 1.0 / 3
}

func (l *line) reset() { l.served, l.refused, l.lost, l.waits, l.worst, l.n = 0, 0, 0, 0, 0, 0 }

// Beyond the capacity the queue stays about the target, and what is served is what refusals leave
// of the capacity. While the flood begins no message waits until it is sent again (T1).
func TestOverloadKeepsGoodput(t *testing.T) {
	for _, c := range []struct {
		obey                        string
		load, trunks, calling, want float64
	}{
		{"", 2, 1, 1, 0.87}, {"", 5, 1, 1, 0.54},
		{"loss", 2, 1, 1, 0.98}, {"loss", 5, 1, 1, 0.98},
		{"rate", 2, 1, 1, 0.98}, {"rate", 5, 1, 1, 0.98},
		{"rate", 2, 5, 1, 0.98}, {"rate", 2, 5, 5, 0.98}, {"rate", 2, 100, 1, 0.98}, {"rate", 2, 100, 20, 0.98},
	} {
		l := newLine()
		l.trunks = c.trunks / c.calling
		l.o.SetPeers(int(c.trunks))
		l.run(8*time.Second, c.load, c.obey)
		first := l.worst
		l.reset()
		l.run(20*time.Second, c.load, c.obey)
		goodput := float64(l.served) / (20 * capacity)
		t.Logf("%+v: %.1f %% of capacity, %d refused, mean wait %v, longest %v, at first %v", c, 100*goodput, l.refused, l.waits/time.Duration(l.n), l.worst, first)
		if goodput < c.want || l.worst > 60*time.Millisecond || first >= 500*time.Millisecond {
			t.Errorf("%+v: want that share of the capacity, and waits of 60 ms at most, at first under 500 ms", c)
		}
	}
}

// A queue that holds less than the target loses few messages all the same. The target comes back afterwards.
func TestOverloadWithASmallQueue(t *testing.T) {
	for obey, want := range map[string]float64{"": 0.80, "loss": 0.90, "rate": 0.90} {
		l := newLine()
		l.room = 40 // 7 ms
		l.run(5*time.Second, 2, obey)
		l.reset()
		l.run(20*time.Second, 2, obey)
		goodput := float64(l.served) / (20 * capacity)
		t.Logf("%q: %.1f %% of capacity, %d of %d messages lost", obey, 100*goodput, l.lost, l.n)
		if goodput < want || l.lost > l.n/100 {
			t.Errorf("%q: want %.2f of the capacity, and 1 %% lost at most", obey, want)
		}
		if l.run(40*time.Second, 0.5, obey); l.o.target() != 20*time.Millisecond {
			t.Errorf("%q: the target stays at %v", obey, l.o.target())
		}
	}
}

// Refusing a few calls does not help a queue that something else fills.
func TestOverflowsNeedCalls(t *testing.T) {
	l := newLine()
	for range 200 {
		l.o.Overflowed()
		l.run(20*time.Millisecond, 0.05, "")
	}
	if l.refused != 0 {
		t.Errorf("%d calls refused at 0.05 of capacity", l.refused)
	}
}

// A few late messages of a quiet connection are no queue, however many calls the others bring.
func TestOverloadNeedsMessages(t *testing.T) {
	l := newLine()
	quiet := l.o.Another(l.now)
	for range 10 {
		l.run(100*time.Millisecond, 0.5, "")
		quiet.Waited(200*time.Millisecond, l.now)
	}
	if quiet.Part() != 0 {
		t.Errorf("%.2f of its calls would be refused", quiet.Part())
	}
}

// A peer that heeds the rate keeps a share while another one floods the edge.
func TestOverloadStarvesNoPeer(t *testing.T) {
	l := newLine()
	for range 60 {
		l.reset()
		l.run(time.Second, 3, "")
		l.backlog += 0.03
	}
	if l.o.Rate() < float64(l.served)/3 {
		t.Errorf("peers are told %.1f calls a second while %d are served", l.o.Rate(), l.served)
	}
}

// Below capacity nothing is refused; a pause of the machine refuses nothing
// either, since the queue it leaves does not stand.
func TestOverloadLeavesTheHealthyAlone(t *testing.T) {
	l := newLine()
	for range 20 {
		l.run(510*time.Millisecond, 0.6, "")
		l.backlog += 0.055 // the collector, or a neighbour
	}
	if l.refused != 0 {
		t.Errorf("%d calls refused at 0.6 of capacity", l.refused)
	}
}

// On a busy host every message may wait. Refusing a handful of calls changes nothing of that.
func TestOverloadNeedsCalls(t *testing.T) {
	l := newLine()
	l.run(time.Second, 0.5, "")
	for i := range 10 {
		l.now = l.now.Add(300 * time.Millisecond)
		l.o.Waited(200*time.Millisecond, l.now)
		if l.o.Part() != 0 {
			t.Fatalf("call %d would be refused with a chance of %.2f", i+1, l.o.Part())
		}
		l.o.Began()
	}
}

// When the flood is over nothing of it stays.
func TestOverloadEnds(t *testing.T) {
	l := newLine()
	l.run(5*time.Second, 3, "")
	l.run(1500*time.Millisecond, 0.5, "")
	l.reset()
	l.run(5*time.Second, 0.5, "")
	if l.refused != 0 || l.o.Part() != 0 || l.o.Rate() != 0 {
		t.Errorf("%d refused, part %.3f, rate %.0f", l.refused, l.o.Part(), l.o.Rate())
	}
	l.run(5*time.Second, 3, "")
	l.now = l.now.Add(time.Minute) // nobody calls
	l.o.Waited(0, l.now)
	if l.o.Part() != 0 {
		t.Errorf("after a minute's silence %.2f of calls would be refused", l.o.Part())
	}
}

// Time ends an overload, not the number of messages.
func TestOverloadEndsWithFewCalls(t *testing.T) {
	l := newLine()
	l.run(5*time.Second, 8, "")
	for range 7 {
		l.now = l.now.Add(500 * time.Millisecond)
		l.o.Waited(0, l.now)
	}
	if l.o.Part() != 0 {
		t.Errorf("%.2f of two calls a second would be refused", l.o.Part())
	}
}

// The rate does not grow out of reach while a flood pauses.
func TestOverloadReturns(t *testing.T) {
	l := newLine()
	l.run(5*time.Second, 3, "rate")
	l.run(2500*time.Millisecond, 0.5, "rate")
	l.run(2*time.Second, 3, "rate")
	l.reset()
	if l.run(5*time.Second, 3, "rate"); l.refused != 0 {
		t.Errorf("%d calls of a peer that heeds the rate were refused", l.refused)
	}
}

// A reload may want another wait: what was a queue is none any more.
func TestOverloadAimsElsewhere(t *testing.T) {
	l := newLine()
	l.run(5*time.Second, 1.5, "")
	if l.refused == 0 {
		t.Fatal("nothing is refused at 1.5 of capacity")
	}
	l.o.Aim(10 * time.Second)
	l.run(3*time.Second, 1.02, "")
	l.reset()
	if l.run(3*time.Second, 1.02, ""); l.refused != 0 {
		t.Errorf("%d calls refused for waits far below the new target", l.refused)
	}
}

func TestCrowded(t *testing.T) {
	for _, c := range []struct {
		inflight, limit int64
		want            float64
	}{{0, 1000, 0}, {900, 1000, 0}, {950, 1000, 0.5}, {1000, 1000, 1}, {1500, 1000, 1}, {5, 0, 0}} {
		if got := Crowded(c.inflight, c.limit); got < c.want-1e-9 || got > c.want+1e-9 {
			t.Errorf("%d of %d: %v, want %v", c.inflight, c.limit, got, c.want)
		}
	}
}
