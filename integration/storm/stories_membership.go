package storm

import (
	"context"
	"errors"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/runner"
)

// Stories of edges that the fleet goes on without while they can still receive calls.

// cancels removes the flip of the only live cutover, and waits until a and b have that in force.
func (t *tale) cancels() {
	before := t.a.now().runner.Pair().Committed
	t.asks(func(ctx context.Context) (*runner.Change, error) {
		return t.a.now().runner.Cancel(ctx, "operator", before.Schedule[0].ID)
	})
	t.until("the flip is canceled", func() bool { return len(t.a.now().runner.Pair().Committed.Schedule[0].Turns) == 0 })
	t.knows(t.a.now().runner.Pair().Committed.ID, t.b)
}

// restartCutOff restarts an edge that cannot reach the store.
func (t *tale) restartCutOff(e *edge) {
	e.isolate(true)
	e.die(diceOf(t.seed, "restart"))
	e.start()
}

// onStandby: c leaves with a flip ahead and restarts without the store. It copies the revisions of
// a for a while, then loses a too. The others cancel the flip, and c must not flip alone.
func onStandby(t *tale) {
	at, x := t.arms(t.a, 12*second)
	t.knows(x, t.a, t.b, t.c)
	self := t.c.now().runner.Self()
	if err := t.c.now().runner.Depart(); err != nil {
		panic(stuck(err.Error()))
	}
	t.restartCutOff(t.c)
	t.off(t.a, self)
	t.until("c takes calls on standby", func() bool { serves, _ := t.c.now().runner.Serves(); return serves })
	for range 10 {
		noList := func(cutover.ListID) (cutover.List, error) { return cutover.List{}, errors.New("c has every list") }
		if err := t.c.now().runner.Copy(t.a.now().runner.Pair(), time.Now(), noList); err != nil {
			panic(stuck(err.Error()))
		}
		time.Sleep(100 * time.Millisecond)
	}
	t.cancels()
	t.past(at, 2*second)
	t.c.usual()
}

// fenced: c loses the store with a flip ahead, is fenced and declared off, and then restarts. The
// others cancel the flip.
func fenced(t *tale) {
	at, x := t.arms(t.a, 12*second)
	t.knows(x, t.a, t.b, t.c)
	t.c.isolate(true)
	c := t.c.now().runner
	c.Fence()
	t.until("c confirms the fence", func() bool { return !c.Stopped().IsZero() })
	t.off(t.a, c.Self())
	t.restartCutOff(t.c)
	t.cancels()
	t.past(at, 2*second)
	t.c.usual()
}

// jumpWithoutNTP: no machine is synchronized, and the store's clock jumps past a flip that is
// minutes away. The edges agree that it was the store, and keep their time.
func jumpWithoutNTP(t *tale) {
	for _, e := range t.edges {
		e.machine.synchronise(false)
	}
	time.Sleep(2 * second)
	_, x := t.arms(t.a, 6*time.Minute)
	t.knows(x, t.a, t.b, t.c)
	known := t.shop.live().ahead
	t.shop.step(10 * time.Minute)
	time.Sleep(15 * second)
	for _, e := range t.edges {
		if now := e.now().clock.Now(); now.Latest.Sub(time.Now().Add(known)).Abs() > maxError {
			t.verdict.Fault("jump: %s followed the store's clock to %v", e.name, now)
		}
	}
}
