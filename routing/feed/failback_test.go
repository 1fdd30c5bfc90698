package feed

import (
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/integration/testenv"
	"github.com/speakops/sipedge/routing"
)

// A failover is reversed before the old master was ever demoted, so it keeps its replication ID.
func TestFailbackToTheOldMaster(t *testing.T) {
	t.Parallel()
	a := testenv.NewRedis(t)
	atA := client(t, a.Addr())
	fill(t, store(t, atA), 0, 100)
	b := replicaOf(t, a)
	atB := client(t, b.Addr())
	var master atomic.Pointer[string]
	master.Store(new(a.Addr()))
	var elapsed atomic.Int64
	o, start := brisk, time.Now()
	o.Clock = func() time.Time { return start.Add(time.Duration(elapsed.Load())) }
	f, table := following(t, turnstile(t, &master), o)
	loaded(t, f)

	failOver := func() {
		t.Helper()
		master.Store(new(b.Addr()))
		cut(t, atA)
		eventually(t, "the feed follows the new master", func() bool {
			st := f.Stats()
			return st.Histories == 1 && st.Away == nil
		})
	}
	failBack := func() {
		t.Helper()
		master.Store(new(a.Addr()))
		cut(t, atB)
		eventually(t, "the feed rejects the old master", func() bool {
			_, rejected := errors.AsType[*SucceededError](f.Stats().Away)
			return rejected
		})
	}
	if err := atB.Do(t.Context(), "REPLICAOF", "NO", "ONE").Err(); err != nil {
		t.Fatal(err)
	}
	failOver()
	failBack()

	// A response from the new master restarts the delay.
	failOver()
	elapsed.Add(int64(failbackDelay))
	failBack()

	if err := atB.Do(t.Context(), "REPLICAOF", "127.0.0.1", fmt.Sprint(a.Port)).Err(); err != nil {
		t.Fatal(err)
	}
	added := legacy(nth(500))
	put(t, store(t, atA), added)
	elapsed.Add(int64(failbackDelay))
	eventually(t, "a write to the old master reaches the table", holds(table, added))
	eventually(t, "the feed reports no error", func() bool { return f.Stats().Away == nil })
}

// After two failovers, time spent rejecting one replaced master does not count toward the other.
func TestFailbackDelayAppliesToEachMaster(t *testing.T) {
	t.Parallel()
	now := time.Now()
	o := brisk
	o.Clock = func() time.Time { return now }
	f, err := New(client(t, testenv.NewRedis(t).Addr()), prefix, new(routing.Table), o)
	if err != nil {
		t.Fatal(err)
	}
	for i, step := range []struct {
		after        time.Duration
		id, replaced string
		rejected     bool
	}{
		{id: "a"},
		{id: "b", replaced: "a"},
		{id: "c", replaced: "b"},
		{id: "a", rejected: true},
		{after: failbackDelay, id: "b", replaced: "a", rejected: true},
		{after: failbackDelay, id: "b", replaced: "a"},
	} {
		now = now.Add(step.after)
		err := f.believes(redis.NewStringResult("master_replid:"+step.id+"\nmaster_replid2:"+step.replaced, nil))
		if (err != nil) != step.rejected {
			t.Fatalf("step %d, master %s: got error %v, want rejected = %v", i, step.id, err, step.rejected)
		}
	}
}
