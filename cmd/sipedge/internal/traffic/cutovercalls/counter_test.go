package cutovercalls

import (
	"context"
	"errors"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing/e164"
)

// hears is what a counter knows of one side of a cutover.
func hears(c *Counter, side string) (calls, answered, failed, notable int) {
	all := c.CutoverCalls("c-7", time.Time{})
	for _, s := range all.Seconds {
		if s.Side == side {
			calls, answered, failed = calls+s.Calls, answered+s.Answered, failed+s.Failed
		}
	}
	return calls, answered, failed, len(all.Notable)
}

func TestEveryEdgeKnowsTheCallsOfAll(t *testing.T) {
	store := miniredis.RunT(t)
	rdb := redis.NewClient(&redis.Options{Addr: store.Addr(), MaxRetries: -1})
	defer rdb.Close()
	one, two := New(rdb, Options{Edge: "edge-1", Key: "k"}), New(rdb, Options{Edge: "edge-2", Key: "k"})
	at, ctx := time.Now(), context.Background()
	call := Call{Cutover: "c-7", Call: "abc", PublicNumber: "+12025550143", Side: "speakops", At: at}
	add := func(c *Counter, all ...What) {
		for _, what := range all {
			x := call
			x.What = what
			c.Add(&x)
		}
	}
	exchange := func() {
		t.Helper()
		for _, c := range []*Counter{one, two, one} {
			if err := errors.Join(c.publish(ctx), c.receive(ctx)); err != nil {
				t.Fatal(err)
			}
		}
	}
	want := func(calls, answered, failed, notable int) {
		t.Helper()
		for _, c := range []*Counter{one, two} {
			if a, b, d, n := hears(c, "speakops"); a != calls || b != answered || d != failed || n != notable {
				t.Errorf("%s knows %d calls, %d answered, %d failed, %d to look at; want %d, %d, %d, %d", c.o.Edge, a, b, d, n, calls, answered, failed, notable)
			}
		}
	}
	add(one, Decided, Decided, Answered)
	add(two, Decided, Failed)
	exchange()
	want(3, 1, 1, 1)
	add(one, Answered) // of a second that was told before
	exchange()
	want(3, 2, 1, 1)

	// An entry whose answer was lost is sent again, and counts once.
	add(one, Decided)
	isRedial := one.next()
	one.unsent = isRedial
	exchange()
	one.unsent = isRedial
	exchange()
	want(4, 2, 1, 1)

	// While the store is away an edge counts on, and tells afterwards.
	store.SetError("LOADING")
	add(two, Decided, Answered)
	if two.publish(ctx) == nil {
		t.Error("the store is away, and was told")
	}
	if calls, _, _, _ := hears(two, "speakops"); calls != 5 {
		t.Errorf("edge-2 knows %d of its own calls", calls)
	}
	store.SetError("")
	exchange()
	want(5, 3, 1, 1)

	// An edge that starts again has its own calls from the store.
	three := New(rdb, Options{Edge: "edge-1", Key: "k"})
	if err := three.receive(ctx); err != nil {
		t.Fatal(err)
	}
	if calls, _, _, _ := hears(three, "speakops"); calls != 5 {
		t.Errorf("after a restart edge-1 knows %d calls", calls)
	}
}

func TestWhatIsRememberedIsBounded(t *testing.T) {
	c, at := New(nil, Options{Edge: "edge-1"}), time.Now()
	for i := range 2 * maxNotable {
		c.Add(&Call{Cutover: "c-7", Side: "legacy", At: at.Add(time.Duration(i) * time.Millisecond), What: Failed})
	}
	if n := len(c.CutoverCalls("c-7", time.Time{}).Notable); n != maxNotable {
		t.Errorf("%d calls to look at, want %d", n, maxNotable)
	}
	c.Add(&Call{Cutover: "c-7", Side: "legacy", At: at.Add(retention + time.Hour), What: Decided})
	if all := c.CutoverCalls("c-7", time.Time{}); len(all.Seconds) != 1 || len(all.Notable) != 0 {
		t.Errorf("an hour later %d seconds and %d calls are remembered", len(all.Seconds), len(all.Notable))
	}
}

// One caller who redials says no more about a side than one call does.
func TestWhoRedialsCountsOnce(t *testing.T) {
	c, at := New(nil, Options{Edge: "edge-1"}), time.Now()
	for i, caller := range []e164.Number{12025550100, 12025550100, 12025550101, 12025550100} {
		c.Add(&Call{Cutover: "c-7", PublicNumber: "+12025550143", Caller: caller, Side: "speakops", At: at.Add(time.Duration(i) * time.Second), What: []What{Failed, OneWay, Short, Short}[i]})
	}
	poor, repeated := 0, 0
	for _, s := range c.CutoverCalls("c-7", time.Time{}).Seconds {
		poor, repeated = poor+s.Failed+s.OneWay+s.Short, repeated+s.Repeated
	}
	if poor != 4 || repeated != 2 {
		t.Errorf("%d calls came to nothing, %d of them repeated; want 4 and 2", poor, repeated)
	}
}

// A screen that is open asks for what has changed. Together that is what one who asks for
// everything gets.
func TestChangesMakeTheWhole(t *testing.T) {
	c, at := New(nil, Options{Edge: "edge-1"}), time.Now().Truncate(time.Second)
	add := func(after time.Duration, what What) {
		c.Add(&Call{Cutover: "c-7", Call: "abc", PublicNumber: "+12025550143", Caller: 12025550100, Side: "legacy", At: at.Add(after), What: what})
	}
	for i := range 100 {
		add(time.Duration(i)*time.Second, Decided)
	}
	first := c.ChangedCalls("c-7", "")
	if len(first.Seconds) != 100 || first.Changes || len(first.Last) != 1 || !first.Last[0].At.Equal(at.Add(99*time.Second)) || first.Last[0].Caller != "+12025550100" {
		t.Fatalf("%d seconds at first, the last call is %+v", len(first.Seconds), first.Last)
	}
	if news := c.ChangedCalls("c-7", first.Cursor); len(news.Seconds) != 0 || !news.Changes {
		t.Errorf("nothing has happened, and %d seconds have changed", len(news.Seconds))
	}
	add(98*time.Second, Failed) // of a call that was decided before
	add(100*time.Second, Decided)
	news := c.ChangedCalls("c-7", first.Cursor)
	if len(news.Seconds) != 2 || news.Seconds[0].Calls != 1 || news.Seconds[0].Failed != 1 || len(news.Notable) != 1 {
		t.Errorf("changed: %+v", news)
	}
	for _, cursor := range []string{"ANOTHERRUN-5", "5", "x-y", c.run + "-999999"} {
		if all := c.ChangedCalls("c-7", cursor); len(all.Seconds) != 101 || all.Changes {
			t.Errorf("the cursor %s is unknown here, and gives %d seconds", cursor, len(all.Seconds))
		}
	}
}

// Whoever reads counts may take long, and no call waits for that.
func TestCallsDoNotWaitForReaders(t *testing.T) {
	c := New(nil, Options{Edge: "edge-1"})
	c.mu.Lock() // as a reader has it
	done := make(chan struct{})
	go func() {
		defer close(done)
		c.Came(12025550143, time.Now())
		c.Add(&Call{Cutover: "c-7", Side: "legacy", At: time.Now(), What: Failed})
		c.LastCall(12025550143)
	}()
	select {
	case <-done:
	case <-time.After(20 * time.Second):
		t.Error("a call waits for somebody who reads counts")
	}
	c.mu.Unlock()
	<-done
	if calls := c.CutoverCalls("c-7", time.Time{}); len(calls.Seconds) != 1 || len(calls.Notable) != 1 {
		t.Errorf("%+v", calls)
	}
}

// BenchmarkCall is what the counting of an answered call costs.
func BenchmarkCall(b *testing.B) {
	c, at := New(nil, Options{Edge: "edge-1"}), time.Now()
	x := Call{Cutover: "c-7", Call: "6b25cea58d2f95c78435a1ba", PublicNumber: "+12025550143", Caller: 14155550100, Side: "legacy"}
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		x.At = at.Add(time.Duration(i) * 250 * time.Microsecond) // 4,000 calls a second
		c.Came(12025550143, x.At)
		x.What = Decided
		c.Add(&x)
		x.What = Answered
		c.Add(&x)
		if i%2000 == 0 {
			c.next()
		}
	}
}

// BenchmarkRead is what a look at a busy cutover costs: two hours of three edges and both sides.
func BenchmarkRead(b *testing.B) {
	c, at := New(nil, Options{}), time.Now()
	for _, c.o.Edge = range []string{"edge-1", "edge-2", "edge-3"} {
		for i := range 7000 {
			for _, side := range []string{"legacy", "speakops"} {
				c.Add(&Call{Cutover: "c-7", Side: side, At: at.Add(time.Duration(i) * time.Second), What: Answered})
			}
		}
	}
	for b.Loop() {
		c.CutoverCalls("c-7", time.Time{})
	}
}

// Somebody reads again and again while calls are counted: each call counts once.
func TestCallsAreCountedOnceWhileSomebodyReads(t *testing.T) {
	c := New(nil, Options{Edge: "edge-1"})
	const calls = 2000
	var counting sync.WaitGroup
	counting.Go(func() {
		for i := range calls {
			c.Add(&Call{Cutover: "c-7", Call: "abc", PublicNumber: "+12025550143", Side: "speakops", At: time.Unix(int64(i), 0), What: Decided})
			runtime.Gosched()
		}
	})
	done := make(chan struct{})
	go func() { counting.Wait(); close(done) }()
	for reading := true; reading; {
		select {
		case <-done:
			reading = false
		default:
		}
		hears(c, "speakops")
	}
	if n, _, _, _ := hears(c, "speakops"); n != calls {
		t.Errorf("%d calls were counted, want %d", n, calls)
	}
}
