package sipedge

import "github.com/speakops/sipedge/sipedge/call"

// ttlMap remembers keys until their time is over. Times must not run backwards
// from one note to the next, so what came first goes first: entries lie in
// chunks in the order they came, and an index of positions finds them. A
// busy edge holds hundreds of thousands of them, so an entry costs its own size
// and some 16 bytes more, holds no pointer, and what is over is given back.
type ttlMap[K comparable, V any] struct {
	hash   func(K) uint64
	bound  int // at so many, the oldest is forgotten early
	chunks []*[chunk]entry[K, V]
	first  uint64 // position of the oldest entry; it lies in chunks[0]
	end    uint64 // position after the newest
	index  []slot // by hash, probed in line
	keys   int    // distinct ones, which the index holds
}

type entry[K comparable, V any] struct {
	key   K
	value V
	until call.Instant
}

// slot is a place in the index. It has the hash, so that probing need not read the entries of
// other keys, each of which would be a cache miss.
type slot struct {
	hash uint32
	at   uint32 // the low half of a position; 0 is free
}

const chunk = 512 // entries

func newTTLMap[K comparable, V any](bound int, hash func(K) uint64) ttlMap[K, V] {
	return ttlMap[K, V]{hash: hash, bound: bound, first: 1, end: 1, index: make([]slot, 64)}
}

// put remembers a value; an older one under the same key is replaced.
func (f *ttlMap[K, V]) put(key K, value V, until call.Instant) {
	if uint32(f.end) == 0 {
		f.push(entry[K, V]{until: until}) // a position that looks like a free one
	}
	if f.len() >= f.bound {
		f.dropOldest()
	}
	at := f.end
	f.push(entry[K, V]{key, value, until})
	i, hash, found := f.probe(key)
	f.index[i] = slot{hash, uint32(at)}
	if found {
		return
	}
	if f.keys++; 4*f.keys > 3*len(f.index) {
		f.resize(2 * len(f.index))
	}
}

// get is the value of a key that has not been forgotten yet.
func (f *ttlMap[K, V]) get(key K) (value V, until call.Instant, ok bool) {
	i, _, found := f.probe(key)
	if !found {
		return value, 0, false
	}
	e := f.at(f.position(f.index[i].at))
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

// position is whole again what the index holds half of: bound is far below 2^32.
func (f *ttlMap[K, V]) position(half uint32) uint64 {
	return f.first + uint64(half-uint32(f.first))
}

func (f *ttlMap[K, V]) push(e entry[K, V]) {
	if len(f.chunks) == 0 || f.end%chunk == 0 {
		f.chunks = append(f.chunks, new([chunk]entry[K, V]))
	}
	f.end++
	*f.at(f.end - 1) = e
}

// dropOldest drops the oldest entry, and its key unless it was noted anew since.
func (f *ttlMap[K, V]) dropOldest() {
	if i, _, found := f.probe(f.at(f.first).key); found && f.position(f.index[i].at) == f.first {
		f.unindex(i)
	}
	f.first++
	if f.first%chunk == 0 {
		f.chunks[0] = nil
		f.chunks = f.chunks[1:]
	}
	if len(f.index) > 64 && 8*f.keys < len(f.index) {
		f.resize(len(f.index) / 2)
	}
}

// probe finds a key's place in the index: where it is, or where it would be.
func (f *ttlMap[K, V]) probe(key K) (i int, hash uint32, found bool) {
	mask, hash := len(f.index)-1, uint32(f.hash(key))
	for i = int(hash) & mask; f.index[i].at != 0; i = (i + 1) & mask {
		if s := f.index[i]; s.hash == hash && f.at(f.position(s.at)).key == key {
			return i, hash, true
		}
	}
	return i, hash, false
}

// unindex frees a place and moves up what was pushed past it, so that lines
// have no holes (Knuth, The Art of Computer Programming 6.4, algorithm R).
func (f *ttlMap[K, V]) unindex(i int) {
	mask := len(f.index) - 1
	for j := (i + 1) & mask; f.index[j].at != 0; j = (j + 1) & mask {
		home := int(f.index[j].hash) & mask
		if (j-home)&mask >= (j-i)&mask {
			f.index[i] = f.index[j]
			i = j
		}
	}
	f.index[i] = slot{}
	f.keys--
}

func (f *ttlMap[K, V]) resize(size int) {
	old, mask := f.index, size-1
	f.index = make([]slot, size)
	for _, s := range old {
		if s.at == 0 {
			continue
		}
		i := int(s.hash) & mask
		for f.index[i].at != 0 {
			i = (i + 1) & mask
		}
		f.index[i] = s
	}
}
