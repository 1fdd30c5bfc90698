package transport

import (
	"errors"
	"log/slog"
	"net/netip"
	"runtime/debug"
	"time"

	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/transport/gate"
)

// keepAlive is the size up to which a datagram can only be a keep-alive.
const keepAlive = 4

// faults holds one ready refusal per reason of the gate.
var faults = func() (f [gate.Reasons]message.Fault) {
	for r := range gate.Reasons {
		f[r] = message.Fault{Code: r.Code(), Reason: r.Text()}
	}
	return f
}()

// datagram is one datagram on its way from a socket to the sink.
type datagram struct {
	raw   []byte
	from  netip.AddrPort
	local netip.Addr // see Flow.Local
	stamp int64      // when the kernel got it, in nanoseconds of Unix time; 0 when unknown

	state   screening
	verdict gate.Verdict
	fault   *message.Fault
	msg     message.Message
}

// screening is what screen has found of a datagram.
type screening uint8

const (
	panicked screening = iota
	tooShort
	ofStranger
	judged // verdict, fault and msg are set
)

// handle takes the datagrams of one read to the sink, in their order. All are parsed before the
// first is delivered: the parser then stays in the processor's caches, which saves 2 % of a call.
func (s *socket) handle(all []datagram) {
	s.l.counters.Received[UDP].Add(uint64(len(all)))
	if len(all) > 1 {
		s.l.batch.begin()
		defer s.l.batch.end()
	}
	for i := range all {
		s.screen(&all[i])
	}
	delivered := false
	for i := 0; i < len(all) && !s.l.closing.Load(); i++ {
		d := &all[i]
		if d.state == ofStranger && delivered {
			s.screen(d) // a response before it may have named its source
		}
		s.dispatch(d)
		delivered = delivered || d.state == judged
	}
}

func (s *socket) flow(peer netip.AddrPort, local netip.Addr) Flow {
	return Flow{Proto: UDP, Listener: s.listener, Peer: peer, Local: local}
}

// screen judges a datagram by size, standing, gate and parser, and tells nobody. Of a stranger's
// datagram nothing is looked at but its source.
func (s *socket) screen(d *datagram) {
	l, f, b := s.l, s.flow(d.from, d.local), d.raw
	d.state = panicked
	defer l.recoverPanic(f)
	if len(b) <= keepAlive {
		d.state = tooShort
		return
	}
	if l.sink.Standing(f, nil) == Stranger {
		d.state = ofStranger
		return
	}
	v := gate.Datagram(b)
	if len(b) > l.o.MaxDatagram && v.Action != gate.Drop {
		v.Action, v.Reason = gate.Refuse, gate.TooLarge
	}
	d.verdict, d.fault, d.state = v, parse(&d.msg, v, b), judged
}

// dispatch counts or delivers a datagram that was screened.
func (s *socket) dispatch(d *datagram) {
	l, f := s.l, s.flow(d.from, d.local)
	defer l.recoverPanic(f)
	switch d.state {
	case panicked: // counted and logged already
	case tooShort:
		l.counters.Dropped[gate.KeepAlive].Add(1)
		s.drops.strangers++ // its source is not looked up
	case ofStranger:
		l.counters.Strangers.Add(1)
		s.drops.strangers++
		l.o.Stranger(f, d.raw)
	case judged:
		at := time.Now()
		s.gauge.report(&l.o, f, d.stamp, at)
		l.deliver(f, &d.msg, d.verdict, d.fault, at)
	}
}

// parse reads b into m, unless the gate has dropped it.
func parse(m *message.Message, v gate.Verdict, b []byte) *message.Fault {
	if v.Action == gate.Drop {
		return nil
	}
	return fault(m.Parse(b[v.Start:v.End]))
}

// deliver carries out what gate and parser have found of one message.
func (l *Layer) deliver(f Flow, m *message.Message, v gate.Verdict, fault *message.Fault, at time.Time) {
	if v.Action == gate.Drop {
		if l.counters.Dropped[v.Reason].Add(1); v.Reason != gate.KeepAlive {
			l.o.Dropped(f, v.Reason)
		}
		return
	}
	switch {
	case fault != nil && fault.Code == 0:
		l.counters.Unreadable.Add(1)
	case v.Action == gate.Refuse:
		l.counters.Refused[v.Reason].Add(1)
		if fault == nil || fault.Code != v.Code() {
			fault = &faults[v.Reason] // else the parser's words are the more exact ones
		}
		l.sink.Refuse(f, m, fault)
	case fault != nil:
		l.counters.ParseFaults.Add(1)
		l.sink.Refuse(f, m, fault)
	default:
		l.sink.Receive(f, m, at)
	}
}

// fault is the *message.Fault in an error of the parser; any other error means
// a message that cannot be answered.
func fault(err error) *message.Fault {
	if err == nil {
		return nil
	}
	if f, ok := errors.AsType[*message.Fault](err); ok {
		return f
	}
	return &unreadable
}

var unreadable = message.Fault{Reason: "unreadable"}

// recoverPanic drops the message whose handling panicked; the reader goes on.
func (l *Layer) recoverPanic(f Flow) {
	if r := recover(); r != nil {
		l.counters.Panics.Add(1)
		l.o.Logf(int(slog.LevelError), "panic while handling a message", "proto", f.Proto.String(),
			"peer", f.Peer.String(), "panic", r, "stack", string(debug.Stack()))
	}
}
