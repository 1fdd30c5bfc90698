package sipedge

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/speakops/sipedge/sipedge/call"
)

// settle sweeps as often as there is something to sweep, as the shard's alarm does.
func (f *ttlMap[K, V]) settle(now call.Instant) {
	for f.next() <= now {
		f.sweep(now)
	}
}

// Against a map: a value stays for its time, also when a second one was noted
// under its key, when hashes or tags collide and where positions wrap; and nothing
// is left after it.
func TestTTLMap(t *testing.T) {
	const lifetime = call.Instant(32 * time.Second)
	type held struct {
		value int
		until call.Instant
	}
	rapid.Check(t, func(t *rapid.T) {
		spread := rapid.Uint64Range(1, 40).Draw(t, "spread")
		f := newTTLMap[uint64, int](1<<20, func(key uint64) uint64 { return key%spread | key%3<<30 })
		f.first = rapid.SampledFrom([]uint64{1, chunk - 3, positionMask - 5, 1<<32 - 5, 1<<33 - chunk - 1}).Draw(t, "first")
		f.end = f.first
		naive := map[uint64]held{}
		var now call.Instant
		for step := range rapid.IntRange(0, 60).Draw(t, "steps") {
			if rapid.Bool().Draw(t, "note") {
				for range rapid.IntRange(1, 40).Draw(t, "many") {
					key := rapid.Uint64Range(0, 60).Draw(t, "key")
					f.put(key, step, now+lifetime)
					naive[key] = held{step, now + lifetime}
				}
			} else {
				now += call.Instant(rapid.IntRange(0, 20).Draw(t, "seconds")) * call.Instant(time.Second)
				f.settle(now)
				for key, h := range naive {
					if h.until <= now {
						delete(naive, key)
					}
				}
			}
			for key := range uint64(61) {
				value, until, ok := f.get(key)
				if want, there := naive[key]; ok != there || (held{value, until}) != want {
					t.Fatalf("key %d: %d until %d, %v; want %+v", key, value, until, ok, want)
				}
			}
		}
		f.settle(now + lifetime)
		if f.len() != 0 || f.next() != call.Never || len(f.index) > 64 || len(f.chunks) > 1 {
			t.Fatalf("%d entries, an index of %d and %d chunks are left", f.len(), len(f.index), len(f.chunks))
		}
	})
}

func TestSweepIsShort(t *testing.T) {
	f := newTTLMap[uint64, int](1<<20, func(key uint64) uint64 { return key })
	for i := range uint64(1000) {
		f.put(i, 0, 1)
	}
	f.sweep(1)
	if f.len() < 900 {
		t.Errorf("one step swept %d", 1000-f.len())
	}
	if f.next() > 1 {
		t.Error("the rest would be left lying")
	}
}

// A flood fills a map to its bound and ends. The shard is locked during each step, so none may
// go through all entries; and every key within the bound is found at any time.
func TestNoStepOfATTLMapIsLong(t *testing.T) {
	const bound = 50_000
	hashed := 0
	f := newTTLMap[uint64, uint64](bound, func(key uint64) uint64 { hashed++; return key * 0x9e3779b97f4a7c15 >> 20 })
	short := func(step func()) {
		hashed = 0
		if step(); hashed > 2000 {
			t.Fatalf("one step hashed %d keys of %d", hashed, f.len())
		}
	}
	for key := range uint64(4 * bound) {
		short(func() { f.put(key, key, 1) })
		oldest := key + 1 - uint64(f.len())
		for _, kept := range []uint64{oldest, (oldest + key) / 2, key} {
			if value, _, ok := f.get(kept); !ok || value != kept {
				t.Fatalf("after key %d, key %d has %d, %v", key, kept, value, ok)
			}
		}
		if _, _, ok := f.get(oldest - 1); ok || f.len() != min(int(key)+1, bound) {
			t.Fatalf("after key %d there are %d entries; the one before them is found: %v", key, f.len(), ok)
		}
	}
	for f.len() > 0 {
		short(func() { f.sweep(1) })
	}
	if len(f.index) > 64 {
		t.Errorf("an index of %d is left", len(f.index))
	}
}
