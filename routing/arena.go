package routing

import (
	"encoding/binary"
	"sync/atomic"
	"unsafe"
)

// arena stores the customer and destinations of records that have a destination. Nearly
// every destination is unique, so nothing is deduplicated, and the blocks hold no pointers,
// so the garbage collector does not scan them. It is append-only: there is one writer at a
// time, and readers need no lock.
type arena struct {
	blocks list[*[arenaBlock]byte]
	end    int // offset of the first free byte, counted across blocks
	count  atomic.Int64
}

const (
	arenaBlock = 64 << 10
	arenaAlign = 4       // references count in these units, which makes room for 8 GB
	inArena    = 1 << 31 // distinguishes a reference from an index into terms.customers
	maxText    = 1 << 12 // bytes; Redis records and snapshots allow less
)

// add stores the texts of e and returns a reference to them.
func (a *arena) add(e *Entry) uint32 {
	var buf [128]byte
	b := buf[:0]
	for _, text := range [...]string{string(e.Customer), string(e.Destinations.Legacy), string(e.Destinations.SpeakOps)} {
		text = text[:min(len(text), maxText)]
		b = append(binary.AppendUvarint(b, uint64(len(text))), text...)
	}
	if allocated := int(a.blocks.size.Load()) * arenaBlock; a.end+len(b) > allocated {
		a.blocks.add(new([arenaBlock]byte))
		a.end = allocated
	}
	at := a.end
	copy(a.blocks.at(uint32(at / arenaBlock))[at%arenaBlock:], b)
	a.end += (len(b) + arenaAlign - 1) / arenaAlign * arenaAlign
	a.count.Add(1)
	return inArena | uint32(at/arenaAlign)
}

// at returns the texts that add stored. They share the arena's memory.
func (a *arena) at(ref uint32) (CustomerID, Destinations) {
	at := int(ref&^inArena) * arenaAlign
	b := a.blocks.at(uint32(at / arenaBlock))[at%arenaBlock:]
	var texts [3]string
	for i := range texts {
		n, width := binary.Uvarint(b)
		if n > 0 {
			texts[i] = unsafe.String(&b[width], n)
		}
		b = b[width+int(n):]
	}
	return CustomerID(texts[0]), Destinations{Destination(texts[1]), Destination(texts[2])}
}
