package transport

import (
	"net/netip"
	"testing"

	"github.com/speakops/sipedge/sipedge/message"
)

// The datagrams of one read are parsed together. Each must still fare as if it had come alone:
// a source counts from the message on that names it, and a panic costs one message.
func TestDatagramsOfOneReadAreJudgedInOrder(t *testing.T) {
	gateway, server, fatal := netip.MustParseAddrPort("192.0.2.1:5060"), netip.MustParseAddrPort("192.0.2.2:5060"), netip.MustParseAddrPort("192.0.2.3:5060")
	named := false
	r := &recorder{
		standing: func(f Flow, _ []string) Standing {
			if f.Peer == fatal {
				panic("a bug")
			}
			if f.Peer == server && !named {
				return Stranger
			}
			return Gateway
		},
		receive: func(_ Flow, m *message.Message) { named = named || m.Method == message.UPDATE },
	}
	s := &socket{l: start(t, Options{Listeners: listeners("udp 127.0.0.1:0")}, r)}
	s.handle([]datagram{
		{from: gateway, raw: request("OPTIONS", 0)},
		{from: server, raw: request("INFO", 0)},
		{from: fatal, raw: request("INFO", 0), state: judged}, // as an earlier read has left it
		{from: gateway, raw: request("UPDATE", 0)},
		{from: server, raw: request("BYE", 0)},
	})
	for _, method := range []string{"OPTIONS", "UPDATE", "BYE"} {
		r.want(t, method)
	}
	c := &s.l.counters
	if len(r.ch) != 0 || c.Strangers.Load() != 1 || c.Panics.Load() != 1 || c.Received[UDP].Load() != 5 {
		t.Errorf("%d more messages, %d strangers, %d panics, %d received; want 0, 1, 1, 5", len(r.ch), c.Strangers.Load(), c.Panics.Load(), c.Received[UDP].Load())
	}
}
