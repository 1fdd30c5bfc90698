package runner

import (
	"errors"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/ledger"
)

// P2: what a store shows that was emptied may be another clock than the one by which
// the fleet has answered, and counts as such. Only where there never was a chain has
// nobody answered by any.
func TestAnEmptiedStoreIsNoFirstClock(t *testing.T) {
	s := startStore(t)
	_, records := some(t, 1)
	rdb := redis.NewClient(&redis.Options{Addr: s.Addr()})
	defer rdb.Close()
	chain, err := ledger.New(rdb, "speakops", ledger.Options{})
	if err != nil {
		t.Fatal(err)
	}
	clock := timekeeper{chain.Sampler(), new(state)} // no edge runs yet: it would begin a generation at once
	defer clock.Close()
	until(t, "a clock, before there was a chain", func() bool {
		r, err := clock.ReadClock(t.Context())
		return err == nil && r.Settled
	})
	member := startMember(t, s, "edge-1", t.TempDir(), records, true)
	until(t, "the edge to serve", func() bool { ok, _ := member.Serves(); return ok })
	after := timekeeper{member.opts.Chain.Sampler(), member.state}
	defer after.Close()
	member.stop()
	if err := rdb.FlushAll(t.Context()).Err(); err != nil {
		t.Fatal(err)
	}
	if r, err := after.ReadClock(t.Context()); !errors.Is(err, errNotBegun) {
		t.Errorf("of a store that was emptied: %+v, %v", r, err)
	}
}
