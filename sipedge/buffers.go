package sipedge

import "github.com/speakops/sipedge/sipedge/message"

// Buffers hold one message each while a transaction may need it again.
const (
	bufferSize = 2048
	maxBuffers = 1024
)

// bufferPool is a shard's free buffers.
type bufferPool struct {
	list     [][]byte
	messages []*message.Message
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
	if n := len(p.messages); n > 0 {
		kept, p.messages = p.messages[n-1], p.messages[:n-1]
	} else {
		kept = new(message.Message)
	}
	m.CopyTo(kept)
	return kept
}

// freeMessage gives a copy back; m may be nil.
func (p *bufferPool) freeMessage(m *message.Message) {
	if m != nil && cap(m.Raw) <= bufferSize && len(p.messages) < maxBuffers {
		p.messages = append(p.messages, m)
	}
}
