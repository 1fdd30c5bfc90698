package media

import (
	"encoding/binary"
	"net/netip"
	"testing"
	"time"

	"github.com/pion/rtp"
)

// lastSent is a socket that only remembers its last packet.
type lastSent struct {
	wire
	b []byte
}

func (w *lastSent) send(b []byte, _ netip.AddrPort) error {
	w.b = append(w.b[:0], b...)
	return nil
}

// BenchmarkPacket measures one packet between the two system calls: plain, or encrypted for the caller.
func BenchmarkPacket(b *testing.B) {
	for name, suite := range map[string]string{"plain": "", "AES-CM": cm80, "AES-GCM": gcm128} {
		b.Run(name, func(b *testing.B) {
			r := lab(b, nil)
			c := newBridgedCall(b, r, SRTPNever, suite, "")
			c.negotiate(caller)
			st := c.s.lines[0]
			st.mu.Lock()
			st.side[caller].rtp.wire = &lastSent{wire: st.side[caller].rtp.wire}
			st.mu.Unlock()
			packet := make([]byte, 172, maxPacket)
			packet[0] = 0x80
			var h rtp.Header
			n := 0
			b.ReportAllocs()
			for b.Loop() {
				n++
				binary.BigEndian.PutUint16(packet[2:], uint16(n))
				st.side[callee].rtp.arrived(packet, c.phones[callee].at, time.Duration(n)*20*time.Millisecond, &h)
			}
			if relayed := r.Counters.Relayed.Load(); relayed != uint64(n) {
				b.Errorf("%d of %d packets were relayed", relayed, n)
			}
		})
	}
}
