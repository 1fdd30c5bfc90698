package transport

import (
	"net"
	"net/netip"
	"testing"
	"time"
)

func TestWildcardListenerRepliesFromTheRequestsAddress(t *testing.T) {
	for _, listener := range []string{"udp 0.0.0.0:0", "udp [::]:0"} {
		t.Run(listener, func(t *testing.T) {
			r := &recorder{}
			l := start(t, Options{Listeners: listeners(listener)}, r)
			peer, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
			if err != nil {
				t.Fatal(err)
			}
			defer peer.Close()
			wantFrom := func(addr string) {
				t.Helper()
				peer.SetReadDeadline(time.Now().Add(10 * time.Second))
				if _, from, err := peer.ReadFromUDPAddrPort(make([]byte, 10)); err != nil || from.Addr().String() != addr {
					t.Fatalf("reply from %v, want %s: %v", from, addr, err)
				}
			}
			var flows []Flow
			for _, addr := range []string{"127.0.0.5", "127.0.0.6"} {
				peer.WriteToUDPAddrPort(request("OPTIONS", 0), netip.AddrPortFrom(netip.MustParseAddr(addr), l.Addr(0).Port()))
				flows = append(flows, r.want(t, "OPTIONS").flow)
			}
			moved := flows[0]
			moved.Local = netip.MustParseAddr("192.0.2.9") // not an address of this host
			for _, batched := range []bool{false, true} {
				if batched {
					l.batch.begin()
				}
				for _, f := range []Flow{flows[0], moved, flows[1]} {
					mustSend(t, l, f, "reply")
				}
				if batched {
					l.batch.end()
				}
				wantFrom("127.0.0.5")
				wantFrom("127.0.0.1")
				wantFrom("127.0.0.6")
			}
		})
	}
}
