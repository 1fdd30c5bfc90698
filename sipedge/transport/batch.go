package transport

import (
	"net/netip"
	"sync"
)

// batch makes messages leave together that were caused together. Under load a reader finds
// several messages at one wake-up. While it handles them, whatever is sent waits in the outbox
// of its socket or connection, and then leaves by one system call for each outbox. That saves
// TCP segments and TLS records, and the edge's and the kernel's code stay in the processor's
// caches for longer. Nothing ever waits for a message that has not arrived yet.
type batch struct {
	mu      sync.Mutex
	readers int       // between begin and end
	filled  []*outbox // since the last end
}

func (b *batch) begin() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.readers++
}

// end sends everything that waits. It does so while other readers are still at work, or readers
// that overlap could keep a message back for ever.
func (b *batch) end() {
	b.mu.Lock()
	b.readers--
	filled := append(make([]*outbox, 0, 8), b.filled...)
	clear(b.filled)
	b.filled = b.filled[:0]
	b.mu.Unlock()
	for _, o := range filled {
		o.flush()
	}
}

// join has o flushed at the next end. It is false when no batch has begun.
func (b *batch) join(o *outbox) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.readers > 0 {
		b.filled = append(b.filled, o)
	}
	return b.readers > 0
}

// outboxBytes bounds an outbox; it is what one TLS record holds.
const outboxBytes = 16 << 10

// outbox holds the messages of one socket or connection until their batch ends.
type outbox struct {
	mu       sync.Mutex // held while they leave, so that no later message overtakes them
	outlet   outlet
	bytes    []byte
	messages []outgoing
}

// outgoing is one message of an outbox.
type outgoing struct {
	size  int
	to    netip.AddrPort
	local netip.Addr // see Flow.Local
}

// outlet is the socket or connection of an outbox.
type outlet interface {
	// gathers says whether messages may wait for the end of a batch.
	gathers() bool
	// sendAll sends messages whose bytes stand one behind the other. It does not block.
	sendAll(bytes []byte, messages []outgoing)
}

// add keeps a copy of a message until the batch ends. When it is false, all earlier messages
// have left and the caller sends this one itself.
func (o *outbox) add(b *batch, by outlet, message []byte, to netip.AddrPort, local netip.Addr) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.bytes)+len(message) > outboxBytes {
		o.flushLocked()
	}
	if len(o.messages) == 0 && (len(message) > outboxBytes || !by.gathers() || !b.join(o)) {
		return false
	}
	o.outlet, o.bytes, o.messages = by, append(o.bytes, message...), append(o.messages, outgoing{len(message), to, local})
	return true
}

func (o *outbox) flush() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.flushLocked()
}

func (o *outbox) flushLocked() {
	if len(o.messages) > 0 {
		o.outlet.sendAll(o.bytes, o.messages)
		o.bytes, o.messages = o.bytes[:0], o.messages[:0]
	}
}
