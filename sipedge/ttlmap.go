package sipedge

import (
	"math/bits"

	"github.com/speakops/sipedge/sipedge/call"
)

// ttlMap remembers keys until their time is over. Times must not run backwards
// from one note to the next, so what came first goes first: entries lie in
// chunks in the order they came, and an index of 4-byte positions finds them. A
// busy edge holds hundreds of thousands of them, so an entry costs its own size
// and some 10 bytes more, holds no pointer, and what is over is given back.
//
// Nothing is taken out of the index. When it is full or far too large, a new one takes its place,
// and each later step moves a few entries there. Moving all at once would stop the shard for up to
// 100 ms, and just when a flood begins.
type ttlMap[K comparable, V any] struct {
	hash   func(K) uint64
	bound  int // at so many, the oldest is forgotten early
	chunks []*[chunk]entry[K, V]
	first  uint64   // position of the oldest entry; it lies in chunks[0]
	end    uint64   // position after the newest
	index  []uint32 // slots, by hash, probed in line; 0 is free
	room   int      // entries that may still be put before the index is renewed

	former []uint32 // the index before; nil when all its entries have moved
	moved  uint64   // entries from this position on are in the new index
}

type entry[K comparable, V any] struct {
	key   K
	value V
	until call.Instant
}

const (
	chunk       = 512 // entries
	leastIndex  = 64  // slots
	movedAtOnce = 16  // entries; all have moved long before the new index is full
)

// A slot of the index holds these bits of a position, and in the others a tag from the key's hash.
// The tag spares a probe the entries of other keys, each of which would be a cache miss. A map's
// bound must be less than an eighth of positionMask, so that no old slot points at a new entry.
const positionMask = 1<<24 - 1

func newTTLMap[K comparable, V any](bound int, hash func(K) uint64) ttlMap[K, V] {
	return ttlMap[K, V]{hash: hash, bound: bound, first: 1, end: 1, index: make([]uint32, leastIndex)}
}

// put remembers a value; an older one under the same key is replaced.
func (f *ttlMap[K, V]) put(key K, value V, until call.Instant) {
	if f.len() >= f.bound {
		f.dropOldest()
	}
	if f.room == 0 {
		f.renewIndex()
	}
	f.room--
	slot, tag, _ := f.probe(f.index, key)
	*slot = tag | uint32(f.end&positionMask)
	f.push(entry[K, V]{key, value, until})
	f.moveSome()
}

// get is the value of a key that has not been forgotten yet.
func (f *ttlMap[K, V]) get(key K) (value V, until call.Instant, ok bool) {
	slot, _, found := f.probe(f.index, key)
	if !found && f.former != nil {
		slot, _, found = f.probe(f.former, key)
	}
	if !found {
		return value, 0, false
	}
	e := f.at(f.position(*slot))
	return e.value, e.until, true
}

// sweep forgets what is over; a few at a time keeps every step short.
func (f *ttlMap[K, V]) sweep(now call.Instant) {
	for n := 0; n < 64 && f.len() > 0 && f.at(f.first).until <= now; n++ {
		f.dropOldest()
	}
}

// next is when sweep has something to do.
func (f *ttlMap[K, V]) next() call.Instant {
	if f.len() == 0 {
		return call.Never
	}
	return f.at(f.first).until
}

// len counts entries, replaced ones too.
func (f *ttlMap[K, V]) len() int { return int(f.end - f.first) }

func (f *ttlMap[K, V]) at(position uint64) *entry[K, V] {
	return &f.chunks[position/chunk-f.first/chunk][position%chunk]
}

// position is the whole position of which a slot holds the low bits; it is beyond end when the
// entry was dropped.
func (f *ttlMap[K, V]) position(slot uint32) uint64 {
	return f.first + (uint64(slot)-f.first)&positionMask
}

func (f *ttlMap[K, V]) push(e entry[K, V]) {
	if len(f.chunks) == 0 || f.end%chunk == 0 {
		f.chunks = append(f.chunks, new([chunk]entry[K, V]))
	}
	f.end++
	*f.at(f.end - 1) = e
}

func (f *ttlMap[K, V]) dropOldest() {
	f.first++
	if f.first%chunk == 0 {
		f.chunks[0] = nil
		f.chunks = f.chunks[1:]
	}
	if f.former == nil && len(f.index) > max(leastIndex, 16*f.len()) {
		f.renewIndex()
	}
	f.moveSome()
}

// probe finds a key's slot in an index: where it is, or where it would be.
func (f *ttlMap[K, V]) probe(index []uint32, key K) (slot *uint32, tag uint32, found bool) {
	mask, hash := len(index)-1, f.hash(key)
	tag = max(uint32(hash)&^positionMask, positionMask+1) // never 0, which is a free slot
	i := int(hash) & mask
	for ; index[i] != 0; i = (i + 1) & mask {
		if at := f.position(index[i]); index[i]&^positionMask == tag && at < f.end && f.at(at).key == key {
			return &index[i], tag, true
		}
	}
	return &index[i], tag, false
}

// renewIndex begins an index that the entries of now fill by half at most. It is full at three quarters.
func (f *ttlMap[K, V]) renewIndex() {
	size := max(leastIndex, 2<<bits.Len(uint(f.len())))
	f.former, f.moved = f.index, f.end
	f.index, f.room = make([]uint32, size), size*3/4-f.len()
}

// moveSome enters a few older entries into the new index. It goes from new to old, so that the
// latest entry of a key keeps the slot.
func (f *ttlMap[K, V]) moveSome() {
	for n := 0; n < movedAtOnce && f.moved > f.first; n++ {
		f.moved--
		if slot, tag, found := f.probe(f.index, f.at(f.moved).key); !found {
			*slot = tag | uint32(f.moved&positionMask)
		}
	}
	if f.moved <= f.first {
		f.former = nil
	}
}
