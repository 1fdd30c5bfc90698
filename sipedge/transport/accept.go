package transport

import (
	"errors"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"time"
)

// acceptLoop takes connections until the Layer closes. Running out of
// descriptors is a bad minute, not the end: it waits and goes on.
func (l *Layer) acceptLoop(i uint8) {
	p := &l.ports[i]
	wait := time.Duration(0)
	for !l.closing.Load() {
		nc, err := p.accept.Accept()
		if err == nil {
			wait = 0
			if peer := addrPort(nc.RemoteAddr()); p.Proxied != nil && p.Proxied(peer.Addr()) {
				l.admitProxied(i, nc, peer)
			} else {
				l.admit(i, nc, peer)
			}
			continue
		}
		if l.closing.Load() {
			return
		}
		l.counters.AcceptErrors.Add(1)
		if wait == 0 {
			l.o.Logf(int(slog.LevelWarn), "cannot accept connections; retrying", "listener", p.Name, "error", err)
		}
		if errors.Is(err, net.ErrClosed) {
			return // closed by somebody else: nothing more will come
		}
		wait = min(max(2*wait, 5*time.Millisecond), time.Second)
		l.pause(wait)
	}
}

// admit starts a connection's goroutine, within the caps.
func (l *Layer) admit(i uint8, nc net.Conn, peer netip.AddrPort) {
	f, at := Flow{Proto: l.ports[i].Proto, Listener: i, Peer: peer}, place{}
	if !l.seat(f, nil, &at, true) {
		nc.Close()
		return
	}
	l.counters.ConnsIn.Add(1)
	l.wg.Go(func() { l.accepted(f, nc, at) })
}

// accepted is the whole life of a peer's connection.
func (l *Layer) accepted(f Flow, nc net.Conn, at place) {
	c := &conn{l: l, flow: f}
	c.wire = newWire(c, nc)
	c.nc, c.into = c.wire, c.wire
	defer func() {
		l.conns.caps.leave(at)
		l.counters.ConnsIn.Add(-1)
	}()
	if !l.introduce(c) || !l.seat(f, c.names, &at, false) || !l.conns.prove(c) {
		nc.Close()
		return
	}
	l.counters.Accepted.Add(1)
	c.serve()
}

// introduce finds out who the peer is: false for a stranger.
func (l *Layer) introduce(c *conn) (known bool) {
	defer l.recoverPanic(c.flow)
	p := &l.ports[c.flow.Listener]
	if p.Proto != TLS {
		c.wire.live = true
		return l.welcome(c)
	}
	// Without client certificates the address is all there will ever be, and a
	// stranger is not worth a handshake.
	nameless := p.nameless()
	if nameless && !l.welcome(c) {
		return false
	}
	if !nameless && l.sink.Standing(c.flow, nil) == Stranger && !l.o.Handshake(c.flow) {
		l.counters.ConnsRefused.Add(1)
		return false
	}
	who, err := l.handshake(c, p)
	if err != nil {
		if l.counters.Handshakes.Add(1); errors.Is(err, os.ErrDeadlineExceeded) {
			l.counters.Slow.Add(1)
		}
		l.o.Logf(int(slog.LevelDebug), "TLS handshake failed", "listener", p.Name, "peer", c.flow.Peer.String(), "error", err)
		if l.ctx.Err() == nil { // otherwise it was us
			l.o.Unproven(c.flow, err)
		}
		return false
	}
	c.wire.live = true
	if !nameless {
		known = l.welcome(c)
		if doubt := who.doubt(known); doubt != nil {
			l.o.Unproven(c.flow, doubt)
		}
	}
	return nameless || known
}

func (l *Layer) welcome(c *conn) bool {
	if l.sink.Standing(c.flow, c.names) == Stranger {
		l.counters.Strangers.Add(1)
		l.o.Stranger(c.flow, nil)
		return false
	}
	return true
}
