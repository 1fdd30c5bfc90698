package site

import (
	"net"
	"syscall"

	"github.com/speakops/sipedge/sipedge/transport/atonce"
	"github.com/speakops/sipedge/sipedge/transport/frame"
)

// dialTrunk connects callers to a port. Each Read returns one message, and no Write waits.
func dialTrunk(port int, tcp bool) (net.Conn, error) {
	if tcp {
		conn, err := net.DialTCP("tcp4", nil, &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port})
		if err != nil {
			return nil, err
		}
		raw, err := conn.SyscallConn()
		return &stream{Conn: conn, raw: raw, in: frame.Buffer{Max: 1 << 16}}, err
	}
	conn, err := net.DialUDP("udp4", nil, &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port})
	if err != nil {
		return nil, err
	}
	_ = conn.SetReadBuffer(8 << 20)
	return conn, nil
}

// stream carries messages over TCP. What the peer does not take queues up here, as it would at an upstream.
type stream struct {
	net.Conn
	raw syscall.RawConn
	in  frame.Buffer
	out []byte
}

// Write queues a message until the next Read.
func (s *stream) Write(b []byte) (int, error) {
	s.out = append(s.out, b...)
	return len(b), nil
}

func (s *stream) Read(b []byte) (int, error) {
	for {
		if it := s.in.Next(); it.Kind == frame.Message {
			return copy(b, it.Bytes), nil
		}
		s.flush()
		n, err := s.Conn.Read(s.in.Space())
		if s.in.Wrote(n); err != nil {
			return 0, err
		}
	}
}

// flush writes what the kernel takes at once. Calls that never leave count as lost.
func (s *stream) flush() {
	if len(s.out) > 0 {
		s.out = s.out[atonce.Write(s.raw, s.out):]
	}
}
