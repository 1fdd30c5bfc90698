package transport

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"strings"
	"sync"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/speakops/sipedge/sipedge/message"
)

// udpPeer is a socket that a layer sends to, and the flow that leads there.
func udpPeer(t *testing.T, l *Layer) (*net.UDPConn, Flow) {
	c := dialUDP(t, l.Addr(0))
	return c, Flow{Peer: c.LocalAddr().(*net.UDPAddr).AddrPort()}
}

func mustSend(t *testing.T, l *Layer, f Flow, text string) {
	t.Helper()
	if err := l.Send(f, []byte(text)); err != nil {
		t.Error(err)
	}
}

func mustRead(t *testing.T, c net.Conn, datagrams ...string) {
	t.Helper()
	for _, want := range datagrams {
		if got := read(t, c); got != want {
			t.Fatalf("read %.20q, want %.20q", got, want)
		}
	}
}

func TestDatagramsOfABatchKeepTheirOrder(t *testing.T) {
	l := start(t, Options{Listeners: listeners("udp 127.0.0.1:0")}, &recorder{})
	c, f := udpPeer(t, l)
	var all []string
	for i := range 80 { // more than one system call takes
		all = append(all, fmt.Sprint(i))
	}
	all[70] = strings.Repeat("x", outboxBytes+1)
	l.batch.begin()
	l.batch.begin() // a reader that never ends holds nothing back
	for _, one := range all {
		mustSend(t, l, f, one)
	}
	l.batch.end()
	mustRead(t, c, all...)
}

// A socket with UDP_GRO reads packets as the sender passed them to the kernel, as tcpdump does.
func TestCapturesShowEveryDatagram(t *testing.T) {
	l := start(t, Options{Listeners: listeners("udp 127.0.0.1:0")}, &recorder{})
	c, f := udpPeer(t, l)
	raw, _ := c.SyscallConn()
	raw.Control(func(fd uintptr) {
		if err := unix.SetsockoptInt(int(fd), unix.SOL_UDP, unix.UDP_GRO, 1); err != nil {
			t.Error(err)
		}
	})
	for range 4000 {
		l.batch.begin()
		mustSend(t, l, f, "aa")
		mustSend(t, l, f, "bb")
		l.batch.end()
		mustRead(t, c, "aa", "bb")
	}
}

func TestADatagramFailsInABatch(t *testing.T) {
	for name, to := range map[string]string{"refused by the kernel": "127.0.0.1:0", "of another family": "[::1]:9"} {
		t.Run(name, func(t *testing.T) {
			var unsent []Flow
			l := start(t, Options{Listeners: listeners("udp 127.0.0.1:0"), Unsent: func(f Flow, _ error) { unsent = append(unsent, f) }}, &recorder{})
			c, good := udpPeer(t, l)
			bad := Flow{Peer: netip.MustParseAddrPort(to)}
			l.batch.begin()
			mustSend(t, l, good, "before")
			mustSend(t, l, bad, "lost")
			mustSend(t, l, good, "behind")
			l.batch.end()
			mustRead(t, c, "before", "behind")
			if len(unsent) != 1 || unsent[0] != bad {
				t.Errorf("told of %v, want %v", unsent, bad)
			}
			l.batch.begin()
			defer l.batch.end()
			if l.Send(bad, []byte("again")) == nil {
				t.Error("the retransmission gets no error either, so its call stays with this gateway")
			}
		})
	}
}

func TestABatchLeavesBeforeItsSocketsClose(t *testing.T) {
	r := &recorder{}
	l := start(t, Options{Listeners: listeners("udp 127.0.0.1:0", "tcp 127.0.0.1:0")}, r)
	c, f := udpPeer(t, l)
	stream := dialTCP(t, l.Addr(1))
	stream.Write(request("OPTIONS", 0))
	l.batch.begin()
	mustSend(t, l, r.want(t, "OPTIONS").flow, "last")
	mustSend(t, l, f, "last")
	l.Close()
	mustRead(t, c, "last")
	mustRead(t, stream, "last")
}

func TestAnswersToRequestsOfOneSegmentLeaveInOne(t *testing.T) {
	r := &recorder{}
	r.receive = func(f Flow, _ *message.Message) { mustSend(t, r.l, f, "x") }
	l := start(t, Options{Listeners: listeners("tcp 127.0.0.1:0")}, r)
	c := dialTCP(t, l.Addr(0))
	c.Write(bytes.Repeat(request("OPTIONS", 0), 3))
	if _, err := io.ReadFull(c, make([]byte, 3)); err != nil {
		t.Fatal(err)
	}
	raw, _ := c.(*net.TCPConn).SyscallConn()
	raw.Control(func(fd uintptr) {
		if info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO); err != nil || info.Data_segs_in != 1 {
			t.Errorf("%d segments, %v", info.Data_segs_in, err)
		}
	})
}

func TestBatchesOfManyReadersLoseAndReorderNothing(t *testing.T) {
	const readers, each = 4, 2000
	r := &recorder{}
	l := start(t, Options{Listeners: listeners("tcp 127.0.0.1:0")}, r)
	c := dialTCP(t, l.Addr(0))
	c.Write(request("OPTIONS", 0))
	f := r.want(t, "OPTIONS").flow
	var all sync.WaitGroup
	defer all.Wait()
	for reader := range byte(readers) {
		all.Go(func() {
			for i := 0; i < each; i += 2 {
				l.batch.begin()
				mustSend(t, l, f, string([]byte{reader, byte(i)}))
				l.batch.end()
				mustSend(t, l, f, string([]byte{reader, byte(i + 1)}))
			}
		})
	}
	var next [readers]byte
	for range readers * each {
		var got [2]byte
		if _, err := io.ReadFull(c, got[:]); err != nil || got[1] != next[got[0]] {
			t.Fatalf("message %d of reader %d, want %d: %v", got[1], got[0], next[got[0]], err)
		}
		next[got[0]]++
	}
}

// The number of a closed socket goes to the next file that is opened: a journal, say.
func TestALateSendClosesNoOtherFile(t *testing.T) {
	l, err := Open(t.Context(), Options{Listeners: listeners("udp 127.0.0.1:0")}, &recorder{})
	if err != nil {
		t.Fatal(err)
	}
	l.Close()
	fd := l.ports[0].sockets[0].kernel.fd
	if other, err := unix.FcntlInt(uintptr(unix.Stderr), unix.F_DUPFD_CLOEXEC, fd); other != fd {
		t.Fatalf("descriptor %d is not free: %v", fd, err)
	}
	if err := l.Send(Flow{Peer: l.Addr(0)}, []byte("late")); !errors.Is(err, ErrClosed) {
		t.Errorf("%v, want ErrClosed", err)
	}
	if err := unix.Close(fd); err != nil {
		t.Errorf("the other file was closed: %v", err)
	}
}
