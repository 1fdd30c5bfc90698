package storm

import "time"

// Stories of clocks: what an edge makes of a boot, of drift, and of a store whose
// clock is not what it was.

// anotherBoot: a machine without a battery comes up with the wall clock of its
// first boot, and cannot ask the store. Nothing but the boot's id tells it that
// what it wrote down of store time is worth nothing.
func anotherBoot(t *tale) {
	time.Sleep(9 * second)
	at, x := t.arms(t.a, 4*second)
	t.knows(x, t.a, t.b, t.c)
	t.c.isolate(true)
	t.c.die(diceOf(t.seed, "reboot"))
	t.c.machine.boot()
	time.Sleep(second) // a boot clock that lies behind what was written down would tell it too
	t.c.start()
	t.past(at, 2*second)
	t.c.usual()
}

// longSilence: nobody can ask the store for more than a minute before the step.
// Everybody must know how far clocks drift apart meanwhile.
func longSilence(t *tale) {
	at, x := t.arms(t.a, 90*second)
	t.knows(x, t.a, t.b, t.c)
	for _, e := range t.edges {
		e.isolate(true)
	}
	t.past(at, second)
	for _, e := range t.edges {
		e.usual()
	}
}

// twoClocks: the store fails over shortly before the step to one whose clock is a
// second behind, and b does not know of it until after the step.
func twoClocks(t *tale) {
	at, x := t.arms(t.a, 4*second)
	t.knows(x, t.a, t.b, t.c)
	t.past(at, -500*time.Millisecond)
	t.b.isolate(true)
	t.replaced(again, -second)
	time.Sleep(2500 * time.Millisecond)
	t.b.usual()
}

// zombiesClock: an edge that has promised a new generation finds itself with the
// old store again, whose clock has been wrong since.
func zombiesClock(t *tale) {
	was := t.replaced(again, 0)
	time.Sleep(500 * time.Millisecond)
	t.rests()
	at, x := t.arms(t.a, 7*second)
	t.knows(x, t.a, t.b, t.c)
	t.shop.mu.Lock()
	was.ahead -= 900 * time.Millisecond // an edge ignores any clock that is off by more than a second
	t.shop.mu.Unlock()
	t.c.mu.Lock()
	t.c.route = was
	t.c.lose("begin") // or the old store becomes a new generation, whose clock is covered beside the other
	t.c.mu.Unlock()
	t.past(at, 2500*time.Millisecond)
	t.c.mu.Lock()
	t.c.route = nil
	t.c.mu.Unlock()
}

// clockSet: the store's clock is set while b is cut off, for a minute and a half.
// b counts on by the old setting and answers by it; whoever has read the new one
// covers both until b has, too, and answers nothing where they differ.
func clockSet(by time.Duration) func(*tale) {
	return func(t *tale) {
		at, x := t.arms(t.a, 90*second)
		t.knows(x, t.a, t.b, t.c)
		t.b.isolate(true)
		t.shop.step(by)
		t.past(at, 2*second)
		t.b.usual()
		time.Sleep(2 * second)
	}
}

// wrongClock: the store fails over to one whose clock is far off, and that clock is put
// right later while the store runs. The edges agree with their own synchronised clocks on
// what time it is: they stay sure of it, take changes, and flip on time.
func wrongClock(by time.Duration) func(*tale) {
	return func(t *tale) {
		for _, e := range t.edges {
			e.machine.synchronise(e != t.c) // c goes by what the others tell the store
		}
		time.Sleep(2 * second) // until clocks that were set are read anew
		at, x := t.arms(t.a, 8*second)
		t.knows(x, t.a, t.b, t.c)
		known := t.shop.live().ahead
		sure := func(when string) {
			time.Sleep(2500 * time.Millisecond)
			t.rests()
			for _, e := range t.edges {
				s, now := e.now().clock.Status(), e.now().clock.Now()
				if off := now.Mid().Sub(time.Now().Add(known)); s.Error > maxError || off.Abs() > maxError {
					t.verdict.Fault("%s: %s is off by %v and may be wrong by %v", when, e.name, off, s.Error)
				}
			}
		}
		t.replaced(again, by)
		sure("after the failover")
		time.Sleep(at.Add(second).Sub(t.a.now().clock.Now().Latest))
		t.c.machine.synchronise(true)
		t.shop.step(-by)
		sure("after the clock was put right")
	}
}
