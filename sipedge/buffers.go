package sipedge

import "github.com/speakops/sipedge/sipedge/message"

// Buffers hold one message each while a transaction may need it again.
const (
	bufferSize = 2048
	maxBuffers = 1024
)

// bufferPool is a shard's free buffers and transactions.
type bufferPool struct {
	list      [][]byte
	messages  freeList[message.Message]
	invites   freeList[invite]
	exchanges freeList[exchange]
}

// freeList holds values that are used again, as they were left.
type freeList[T any] []*T

func (l *freeList[T]) get() *T {
	n := len(*l)
	if n == 0 {
		return new(T)
	}
	v := (*l)[n-1]
	*l = (*l)[:n-1]
	return v
}

func (l *freeList[T]) put(v *T) {
	if len(*l) < maxBuffers {
		*l = append(*l, v)
	}
}

// hold copies b into a buffer.
func (p *bufferPool) hold(b []byte) []byte {
	if n := len(p.list); n > 0 && len(b) <= bufferSize {
		buf := p.list[n-1]
		p.list = p.list[:n-1]
		return append(buf, b...)
	}
	return append(make([]byte, 0, max(bufferSize, len(b))), b...)
}

// free gives a buffer back.
func (p *bufferPool) free(b []byte) {
	if cap(b) == bufferSize && len(p.list) < maxBuffers {
		p.list = append(p.list, b[:0])
	}
}

// keep replaces what buf held by b.
func (p *bufferPool) keep(buf, b []byte) []byte {
	if cap(buf) >= len(b) {
		return append(buf[:0], b...)
	}
	p.free(buf)
	return p.hold(b)
}

// holdMessage copies a parsed message, which costs a tenth of parsing it again.
func (p *bufferPool) holdMessage(m *message.Message) (kept *message.Message) {
	kept = p.messages.get()
	m.CopyTo(kept)
	return kept
}

// freeMessage gives a copy back; m may be nil.
func (p *bufferPool) freeMessage(m *message.Message) {
	if m != nil && cap(m.Raw) <= bufferSize {
		p.messages.put(m)
	}
}
