package sipedge

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/sipedge/transport"
)

// queues holds an overload controller for each of the kernel's queues before the edge: one for each
// UDP listener and each connection. Each has its own reader, which can be behind while others are idle.
// A new call is judged by the queue that it came through, and by the queue of the gateways'
// responses. So a flood on one connection costs other trunks no call while there is room for theirs.
type queues struct {
	// calm is never overloaded. It stands for flows without a measured queue, and shares target, peers
	// and the count of calls with all others.
	calm      *ratelimit.Overload
	listeners []*ratelimit.Overload
	conns     sync.Map                           // of *ratelimit.Overload, by transport.Flow.Conn
	responses atomic.Pointer[ratelimit.Overload] // the most overloaded queue of a gateway
}

func newQueues(c *configs.Edge, start time.Time) *queues {
	q := &queues{calm: ratelimit.NewOverload(0, start)}
	for range c.SIP.Listen {
		q.listeners = append(q.listeners, q.calm.Another(start))
	}
	q.responses.Store(q.calm)
	q.configure(c)
	return q
}

func (q *queues) configure(c *configs.Edge) {
	q.calm.Aim(c.Limits.Overload.TargetQueueDelay)
	q.calm.SetPeers(len(c.Trunks))
}

// of is the controller of the queue that a flow's messages come through.
func (q *queues) of(f transport.Flow) *ratelimit.Overload {
	if f.Proto == transport.UDP {
		return q.listeners[f.Listener]
	}
	if o, ok := q.conns.Load(f.Conn); ok {
		return o.(*ratelimit.Overload)
	}
	return q.calm
}

// backlog notes how far behind the reader of a flow is. Only that reader calls it.
func (q *queues) backlog(f transport.Flow, b transport.Backlog) {
	o := q.of(f)
	if o == q.calm {
		o = o.Another(b.At)
		q.conns.Store(f.Conn, o)
	}
	if b.Full {
		o.Overflowed()
	}
	o.Waited(b.Wait, b.At)
}

// closed forgets a connection.
func (q *queues) closed(f transport.Flow) { q.conns.Delete(f.Conn) }

// began notes a call that was let in.
func (q *queues) began() { q.calm.Began() }

// gatewayResponded notes a flow that calls of any trunk depend on.
func (q *queues) gatewayResponded(f transport.Flow) {
	if q.of(f).Rate() > 0 {
		q.responses.Store(q.limiting(f))
	}
}

// limiting is the controller that limits new calls of a flow: its own or that of the gateways' responses,
// whichever refuses more, or else allows the lower rate.
func (q *queues) limiting(f transport.Flow) *ratelimit.Overload {
	own, other := q.of(f), q.responses.Load()
	if own == other || other.Rate() == 0 || !other.Active(time.Now()) {
		return own
	}
	if own.Rate() == 0 || other.Part() > own.Part() || other.Part() == own.Part() && other.Rate() < own.Rate() {
		return other
	}
	return own
}

// mostShed is the largest part of new calls that is too much for any queue.
func (q *queues) mostShed(now time.Time) (part float64) {
	all := slices.Clone(q.listeners)
	for _, o := range q.conns.Range {
		all = append(all, o.(*ratelimit.Overload))
	}
	for _, o := range all {
		if o.Active(now) {
			part = max(part, o.Part())
		}
	}
	return part
}
