package transport

import (
	"sync"
	"time"
)

// Backlog says how far behind the reader of a UDP listener or of a connection is.
type Backlog struct {
	At   time.Time
	Wait time.Duration // of a message in the kernel; among several sockets of a listener, in the slowest
	Full bool          // more has come than the receive buffer holds, so Wait is less than the truth
}

// gauge measures the backlog of one socket or connection. Only its reader uses it.
type gauge struct {
	full     func() bool // asks the kernel
	siblings *slowest    // nil for a connection, and for the only socket of a listener
	messages int
}

// askEvery is after how many messages the kernel is asked whether a buffer is full.
const askEvery = 64

// report tells of a message that the kernel got at stamp, in nanoseconds of Unix time. Nothing is
// told without a stamp, or when the wall clock was stepped in between.
func (g *gauge) report(o *Options, f Flow, stamp int64, at time.Time) {
	b := Backlog{At: at, Wait: time.Duration(at.UnixNano() - stamp)}
	if stamp == 0 || b.Wait < 0 || b.Wait >= time.Minute {
		return
	}
	o.Waited(b.Wait, at)
	if g.siblings != nil {
		b.Wait = g.siblings.longest(g, b)
	}
	g.messages++
	b.Full = g.messages%askEvery == 0 && g.full()
	o.Backlog(f, b)
}

// slowest follows the socket of a listener that is furthest behind. The kernel gives all datagrams
// of one peer to one socket, so a flood may fill one while the others are idle.
type slowest struct {
	mu     sync.Mutex
	socket *gauge
	last   Backlog
}

// longest notes the wait at one socket and returns that at the slowest.
func (s *slowest) longest(socket *gauge, b Backlog) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	caughtUp := b.At.Sub(s.last.At) > s.last.Wait // or it would have reported again
	if socket == s.socket || b.Wait > s.last.Wait || caughtUp {
		s.socket, s.last = socket, b
	}
	return s.last.Wait
}

// drops tells from a UDP socket's counters whether known sources have filled its buffer.
type drops struct {
	seen      uint32    // by the kernel, at the last look
	strangers int       // datagrams of unknown sources since then
	flooded   time.Time // when these were last the majority
}

// overflowed is false during a flood from unknown sources: refusing calls would not end it, and
// anybody could have calls refused.
func (d *drops) overflowed(total uint32, now time.Time) bool {
	if d.strangers > askEvery {
		d.flooded = now
	}
	more := total != d.seen
	d.seen, d.strangers = total, 0
	return more && now.Sub(d.flooded) > time.Second
}
