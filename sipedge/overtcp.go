package sipedge

import (
	"net/netip"
	"sync"
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/transport"
)

// maxUDP is the size over which a request wants a transport with congestion
// control (RFC 3261 section 18.1.1).
const maxUDP = 1300

// margin is what forwarding usually adds to an INVITE: Via, Record-Route, token.
const margin = 300

// wantsTCP says whether an INVITE is too large for the target's UDP, and TCP is
// there, on both ends, and did not fail lately.
func (l *leg) wantsTCP(now call.Instant) bool {
	t, inv := l.target(), l.inv
	return t.HasTCP && t.Proto == transport.UDP && len(inv.request.Raw)+margin+l.gateway.keyOverhead() > maxUDP &&
		inv.topology.tcpListener(inv.route, t.Addr.Addr()) >= 0 &&
		!inv.shard.edge.bigTCP.failed(t.Addr, now)
}

// tcpListener is where a request for a target of UDP leaves over TCP: on the
// network side that UDP would leave by, or not at all (-1).
func (top *topology) tcpListener(r *route, to netip.Addr) int {
	return top.listenerBeside(top.listenerFor(r.listener, transport.UDP, to), transport.TCP, to)
}

// tcpPatience is how long a large INVITE waits for a TCP connection: a firewall
// that swallows it must not cost the call its failover budget.
const tcpPatience = 500 * time.Millisecond

// tcpTooSlow sends over UDP what still waits for a TCP connection, which is
// given up: coming up later, it would carry the INVITE a second time.
func (inv *invite) tcpTooSlow(now call.Instant) {
	s := inv.shard
	for i := 0; i < len(inv.legs) && !inv.dead; i++ {
		if l := &inv.legs[i]; l.tcpFirst && s.edge.layer.Withdraw(l.flow) {
			l.broken(nil, now)
		}
	}
	if !inv.dead {
		s.txs.timers.set(inv, min(inv.call.Next(), inv.tcpUntil))
	}
}

// overTCPFailures remembers addresses that did not take a large INVITE over TCP,
// so that the next one does not wait for them again.
type overTCPFailures struct {
	mu    sync.Mutex
	until map[netip.AddrPort]call.Instant
}

// Memory of such a failure, and how many are remembered.
const (
	tcpMemory   = 10 * time.Minute
	maxTCPFails = 1024
)

func (o *overTCPFailures) failed(a netip.AddrPort, now call.Instant) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	until, ok := o.until[a]
	if ok && now >= until {
		delete(o.until, a)
		return false
	}
	return ok
}

func (o *overTCPFailures) fail(a netip.AddrPort, now call.Instant) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.until) >= maxTCPFails {
		clear(o.until)
	}
	o.until[a] = now + call.Instant(tcpMemory)
}
