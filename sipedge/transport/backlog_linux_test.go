package transport

import (
	"bytes"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/speakops/sipedge/sipedge/message"
)

// A connection that falls behind gets room for its backlog, but only when it carries calls: anybody
// may be able to connect, and the room is the kernel's memory.
func TestConnectionsWithCallsGetRoom(t *testing.T) {
	for _, hasCalls := range []bool{true, false} {
		var room atomic.Uint32
		r := &recorder{}
		r.receive = func(f Flow, _ *message.Message) {
			if hasCalls {
				r.l.Hold(f)
			}
			_ = r.l.conns.get(f.Conn).wire.raw.Control(func(fd uintptr) { room.Store(memInfo(fd)[unix.SK_MEMINFO_RCVBUF]) })
			time.Sleep(100 * time.Microsecond) // a slow reader
		}
		l := start(t, Options{Listeners: listeners("tcp 127.0.0.1:0")}, r)
		conn, err := net.DialTCP("tcp", nil, net.TCPAddrFromAddrPort(l.Addr(0)))
		if err != nil {
			t.Fatal(err)
		}
		const messages = 12 * askEvery
		if _, err := conn.Write(bytes.Repeat(request("INFO", 500), messages)); err != nil {
			t.Fatal(err)
		}
		for range messages {
			r.want(t, "INFO")
		}
		if got := room.Load(); (got > socketBuffer/2) != hasCalls {
			t.Errorf("with calls: %v; the buffer has %d bytes", hasCalls, got)
		}
		_, _ = conn.Write(request("BYE", 0)) // a single message still wakes the reader
		r.want(t, "BYE")
		_ = conn.Close()
	}
}
