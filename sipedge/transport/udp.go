package transport

import (
	"cmp"
	"errors"
	"log/slog"
	"net"
	"net/netip"
	"sync/atomic"
	"time"
)

// maxUDP holds any datagram there can be, so that one too large is seen whole
// and can be answered with 513.
const maxUDP = 65536

// socket is one UDP socket: one reading goroutine with its own buffers, any number of senders.
type socket struct {
	l        *Layer
	listener uint8
	kernel   *kernelSocket  // the kernel's sockets on Linux, else nil and
	pc       net.PacketConn // package net's, or a test's

	gauge  gauge
	drops  drops
	out    outbox
	failed atomic.Pointer[time.Time] // when the kernel last refused a datagram
}

// addrPorts is what a PacketConn offers that spares an allocation per address.
type addrPorts interface {
	ReadFromUDPAddrPort(b []byte) (int, netip.AddrPort, error)
	WriteToUDPAddrPort(b []byte, addr netip.AddrPort) (int, error)
}

func newSocket(l *Layer, listener uint8, pc net.PacketConn) (*socket, error) {
	s := &socket{l: l, listener: listener, pc: pc}
	c, ok := pc.(*net.UDPConn)
	if !ok {
		return s, nil
	}
	wanted := cmp.Or(l.o.Listeners[listener].ReceiveBuffer, socketBuffer)
	k, err := takeOver(c, wanted)
	if k == nil {
		return s, err
	}
	if got := k.room(); got < wanted {
		l.o.Logf(int(slog.LevelWarn), "UDP receive buffer is smaller than requested; raise net.core.rmem_max",
			"listener", l.o.Listeners[listener].Name, "bytes", got, "wanted", wanted)
	}
	s.kernel, s.pc = k, nil
	s.gauge.full = func() bool { return s.drops.overflowed(k.drops(), time.Now()) }
	return s, nil
}

func (s *socket) close() {
	if s.kernel != nil {
		s.out.flush()
		s.kernel.close()
		return
	}
	s.pc.Close()
}

func (s *socket) kernelDrops() uint32 {
	if s.kernel == nil {
		return 0
	}
	return s.kernel.drops()
}

// read takes datagrams until the Layer closes. No error of the network ends it:
// on an unbound socket they belong to something sent earlier, or pass.
func (s *socket) read() {
	wait := time.Duration(0)
	for !s.l.closing.Load() {
		err := s.readSome()
		if err == nil {
			wait = 0
			continue
		}
		if s.l.closing.Load() {
			return
		}
		s.l.counters.ReadErrors.Add(1)
		if wait == 0 {
			s.l.o.Logf(int(slog.LevelWarn), "cannot read datagrams; retrying", "listener", s.l.ports[s.listener].Name, "error", err)
		}
		if errors.Is(err, net.ErrClosed) {
			return // closed by somebody else: nothing more will come
		}
		wait = min(max(2*wait, time.Millisecond), time.Second)
		s.l.pause(wait)
	}
}

// readSome reads until an error. It returns nil when the Layer closes.
func (s *socket) readSome() error {
	if s.kernel != nil {
		return s.kernel.read(s.handle)
	}
	buf, one := make([]byte, maxUDP), make([]datagram, 1)
	for !s.l.closing.Load() {
		n, from, err := s.readFrom(buf)
		if err != nil {
			return err
		}
		one[0].raw, one[0].from = buf[:n], from
		s.handle(one)
	}
	return nil
}

// readFrom reads one datagram by package net.
func (s *socket) readFrom(buf []byte) (int, netip.AddrPort, error) {
	if c, ok := s.pc.(addrPorts); ok {
		n, from, err := c.ReadFromUDPAddrPort(buf)
		return n, unmap(from), err
	}
	n, from, err := s.pc.ReadFrom(buf)
	if err != nil {
		return 0, netip.AddrPort{}, err
	}
	return n, addrPort(from), nil
}

// send sends one datagram, with the batch that is under way or else at once.
func (s *socket) send(b []byte, to netip.AddrPort, local netip.Addr) error {
	if s.kernel != nil && s.out.add(&s.l.batch, s, b, to, local) {
		return nil
	}
	return s.sendNow(b, to, local)
}

// sendNow gives one datagram to the kernel, which takes it at once or not at all.
func (s *socket) sendNow(b []byte, to netip.AddrPort, local netip.Addr) error {
	if s.kernel != nil {
		err := s.kernel.send(b, to, local)
		if err != nil {
			s.failed.Store(new(time.Now()))
		}
		return err
	}
	if c, ok := s.pc.(addrPorts); ok {
		_, err := c.WriteToUDPAddrPort(b, to)
		return err
	}
	_, err := s.pc.WriteTo(b, net.UDPAddrFromAddrPort(to))
	return err
}

// pause waits, or returns early when the Layer closes.
func (l *Layer) pause(d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
	case <-l.ctx.Done():
	}
}
