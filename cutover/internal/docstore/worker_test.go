package docstore

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"
)

// counting returns a worker that counts its passes.
func counting(w Worker, passes *atomic.Int64) Worker {
	w.Run = func(context.Context, *Pass) error { passes.Add(1); return nil }
	return w
}

// ticking returns a worker that always asks for another pass, to show that time goes by.
func ticking(e *edge, passes *atomic.Int64) Worker {
	return Worker{Run: func(_ context.Context, pass *Pass) error {
		passes.Add(1)
		pass.At(e.Now().Add(e.cfg.Retry))
		return nil
	}}
}

func waitForMore(t *testing.T, passes *atomic.Int64, n int64) {
	t.Helper()
	n += passes.Load()
	eventually(t, "more passes", func() bool { return passes.Load() >= n })
}

func TestAWorkerRunsOnlyOnChange(t *testing.T) {
	f := newFleet(t)
	a, b := f.newEdge("a"), f.newEdge("b")
	a.ids(a.tasks.Open(t.Context())) // the first read of the feed wakes every subscriber
	var passes, others, ticks atomic.Int64
	a.run(counting(Worker{On: []string{"tasks"}}, &passes), counting(Worker{On: []string{"other"}}, &others), ticking(a, &ticks))
	eventually(t, "the first passes", func() bool { return passes.Load() == 1 && others.Load() == 1 })
	b.put("t", task{})
	eventually(t, "a pass after the write", func() bool { return passes.Load() == 2 })
	if waitForMore(t, &ticks, 10); passes.Load() != 2 || others.Load() != 1 {
		t.Errorf("%d passes of the subscriber, %d of the other worker", passes.Load(), others.Load())
	}
}

func TestAWorkerRunsAgainAfterAFailureAndAfterBackgroundWork(t *testing.T) {
	e := newFleet(t).newEdge("a")
	var passes atomic.Int64
	e.run(Worker{Run: func(_ context.Context, pass *Pass) error {
		switch passes.Add(1) {
		case 1:
			return errors.New("failed")
		case 2:
			pass.Go(func() {})
		}
		return nil
	}})
	eventually(t, "the third pass", func() bool { return passes.Load() == 3 })
}

func TestALeaseHasOneHolderAndIsHandedOver(t *testing.T) {
	f := newFleet(t)
	a, b := f.newEdge("a"), f.newEdge("b")
	var onA, onB, ticks atomic.Int64
	var disabled atomic.Bool
	a.run(counting(Worker{Lease: "job", Enabled: func() bool { return !disabled.Load() }}, &onA))
	eventually(t, "a pass on a", func() bool { return onA.Load() == 1 })
	stop := b.run(counting(Worker{Lease: "job"}, &onB), ticking(b, &ticks))
	if waitForMore(t, &ticks, 10); onB.Load() != 0 {
		t.Fatal("b ran while a held the lease")
	}
	disabled.Store(true)
	eventually(t, "a pass on b", func() bool { return onB.Load() == 1 })
	stop()
	if doc, err := a.leases.Get(t.Context(), "job"); err != nil || doc.Exists() {
		t.Errorf("after b stopped, the lease is %+v: %v", doc.Value, err)
	}
}

func TestAnExpiredOrUnreadableLeaseIsFree(t *testing.T) {
	for _, stored := range []string{"1\n" + `{"owner":"crashed","until":"2020-01-01T00:00:00Z"}`, "1\njunk"} {
		f := newFleet(t)
		must(t, f.rdb.HSet(t.Context(), keyPrefix+"doc:leases", "job", stored).Err())
		if h := (&leaseHolder{store: f.newEdge("a").Store, name: "job"}); !h.acquire(t.Context()) {
			t.Errorf("the lease %q was not acquired", stored)
		}
	}
}

func TestWritesOfAnEarlierReleaseWakeWorkers(t *testing.T) {
	f := newFleet(t)
	f.seedHistory(1)
	e := f.newEdge("a")
	e.oldPeer.Store(true)
	e.ids(e.tasks.Open(t.Context()))
	var passes atomic.Int64
	e.run(counting(Worker{On: []string{"tasks"}}, &passes))
	eventually(t, "the first pass", func() bool { return passes.Load() == 1 })
	f.writeUnindexed("new", time.Now(), `{}`)
	eventually(t, "a pass after the write", func() bool { return passes.Load() == 2 })
}
