package sipedge

import (
	"bytes"
	"errors"
	"net/netip"
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/gateway/health"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// leg is one INVITE client transaction (RFC 3261 section 17.1.1): the attempt to reach
// one gateway, or the one INVITE that a re-INVITE becomes.
type leg struct {
	inv      *invite
	n        int // which attempt it is
	branch   rewrite.Branch
	key      uint64 // by which its responses are found
	flow     transport.Flow
	gateway  *gatewayPeer // nil for a re-INVITE
	addr     netip.AddrPort
	callee   server // that the response in hand names
	sent     []byte // the INVITE as sent, until its final response
	ack      []byte // the ACK of its non-2xx final
	token    []byte // the route token put into it
	began    call.Instant
	took     time.Duration
	code     int    // its final response, 0 for none yet
	tcpFirst bool   // sent over TCP because of its size; UDP is the fallback
	resent   bool   // sent once more, over a new connection
	heard    bool   // a provisional came
	ringing  bool   // a 1xx other than 100 came
	unsent   bool   // the transport failed
	told     bool   // its silence is reported
	given    bool   // up, by a CANCEL of ours
	why      string // what the transport said when it failed

	auth       *egress.Authenticator // nil unless the edge answers challenges to it
	challenged []challenged
}

// attempt opens a leg towards the next target.
func (inv *invite) attempt(ef call.Effect, now call.Instant) {
	s := inv.shard
	if inv.reinvite.on {
		reinvite{inv}.forward()
		return
	}
	if ef.Branch > 0 {
		last := &inv.legs[ef.Branch-1]
		s.reporter.legSilent(inv, last)
		s.ladder.noteNext(last)
	}
	p := &inv.targets.plans[ef.Target]
	inv.legs = append(inv.legs[:ef.Branch], leg{inv: inv, n: ef.Branch, began: now, gateway: p.gateway, addr: p.target.Addr})
	l := &inv.legs[ef.Branch]
	inv.useRoute(l.gateway.route)
	inv.gateway = l.gateway.id
	if inv.route.Authority != inv.decision.Authority {
		inv.noteCrossing()
	}
	if !s.media.prepareLeg(l, p) {
		s.enqueue(call.Event{Kind: call.Broken, Branch: l.n})
		return
	}
	m := inv.request
	if l.wantsTCP(now) {
		l.tcpFirst = true // before it is sent: the connection may be gone by then
		over := p.target
		over.Proto, over.TLS = transport.TCP, nil
		if l.open(m, over) {
			inv.tcpUntil = now + call.Instant(tcpPatience)
			return
		}
		l.tcpFirst = false
	}
	if !l.open(m, p.target) {
		s.enqueue(call.Event{Kind: call.Broken, Branch: l.n})
	}
}

// target is where the leg was to go, before anything about its size.
func (l *leg) target() gateway.Target { return l.inv.targets.plans[l.inv.call.Target(l.n)].target }

// actor is the leg's gateway as ladders know it; a re-INVITE has none.
func (l *leg) actor() ladder.Actor {
	if l.gateway == nil {
		return 0
	}
	return l.gateway.actor
}

// open builds the INVITE for a target and sends it.
func (l *leg) open(m *message.Message, t gateway.Target) bool {
	inv, s := l.inv, l.inv.shard
	out := l.leavesBy(&t)
	if out < 0 {
		s.edge.log.Warn("no listener can reach the gateway", "gateway", l.gateway.id, "address", t.Addr.String())
		s.ladder.note("gateway ", string(l.gateway.id), ": no listener on this edge can send ", t.Proto.String(), " to ", t.Addr.String())
		return false
	}
	flow, err := s.wire.flowTo(t, out)
	if err != nil {
		l.unsent, l.why = true, err.Error()
		s.ladder.note("gateway ", string(l.gateway.id), ": ", l.why)
		return false
	}
	if l.key != 0 {
		delete(s.txs.clients, l.key)
	}
	l.flow = flow
	l.seal(m, out)
	attempt := l.n
	if t.Proto != l.target().Proto {
		attempt |= 0x80 // the same attempt over UDP has a branch of its own
	}
	o := originOf(inv.flow, m, rewrite.ClassInvite, inv.loop)
	o.Source = inv.source
	l.branch, l.key = s.rewrite.Branch(s.border(), &o, attempt)
	s.txs.clients[l.key] = client{inv, l.n}
	s.out = l.write(m, out, s.out[:0])
	if !l.translateInvite(m) {
		return false
	}
	l.sent = s.buffers.keep(l.sent, s.out)
	l.send()
	return true
}

// leavesBy is the listener by which the INVITE goes to a target, -1 when there is none.
func (l *leg) leavesBy(t *gateway.Target) int {
	top := l.inv.topology
	switch {
	case t.Proto == transport.Inside:
		return int(l.inv.flow.Listener)
	case l.tcpFirst:
		return top.tcpListener(l.gateway.route, t.Addr.Addr())
	}
	return top.listenerFor(l.gateway.route.listener, t.Proto, t.Addr.Addr())
}

// write is the INVITE as the gateway gets it.
func (l *leg) write(m *message.Message, out int, dst []byte) []byte {
	inv, s := l.inv, l.inv.shard
	e := rewrite.Invite{
		Trunk: &inv.trunk.Trunk, To: inv.asked.To, Sips: inv.sips, Source: inv.source, In: int(inv.flow.Listener),
		Out: out, Branch: &l.branch, Token: l.token, Format: l.gateway.format, Trusted: l.marks()&flagTrusted != 0,
	}
	if l.flow.Proto != transport.Inside { // a test line is called as it was dialled: maybe by name
		e.Gateway = l.gateway.uri
	}
	if l.gateway.strip != nil {
		e.Strip = l.gateway.strip[inv.trunk.manner()]
	}
	if l.gateway.secret && s.ladder.tape != nil {
		s.ladder.tape.Guard(inv.id)
	}
	s.lines = append(s.lines[:0], l.gateway.add...)
	if l.gateway.trace {
		s.lines = s.appendTrace(s.lines, inv, m, l.n)
	}
	e.Add = s.lines
	if inv.media != nil {
		body, err := s.media.offer(inv.media, quality.Caller, m, false)
		if err != nil { // it was carried once; a gateway of another family may find no ports
			s.media.faulty(inv.media, quality.Caller, err)
			body = s.media.plain(inv.media, quality.Caller, m)
		}
		e.Body = body
	}
	return s.rewrite.ToGateway(&inv.topology.border, m, &e, dst)
}

// send sends the INVITE, for the first time or again.
func (l *leg) send() {
	s := l.inv.shard
	err := s.wire.send(l.flow, l.actor(), l.sent)
	s.edge.sent(l.flow, err)
	if l.unsent = err != nil; l.unsent {
		l.fail()
	}
}

// fail ends a leg that cannot be sent on. A large INVITE that was tried over TCP goes over
// UDP after all.
func (l *leg) fail() {
	inv, s := l.inv, l.inv.shard
	l.unsent = true
	if l.tcpFirst && inv.call.State() == call.Proceeding {
		l.tcpFirst = false
		s.edge.bigTCP.fail(l.addr, s.edge.now())
		if l.open(inv.request, l.target()) {
			return
		}
	}
	s.enqueue(call.Event{Kind: call.Broken, Branch: l.n})
}

// broken tells a leg that its connection has ended, and why.
func (l *leg) broken(why error, now call.Instant) {
	inv, s := l.inv, l.inv.shard
	s.current = inv
	if closed(why) && l.survivesClose() {
		return
	}
	if l.gateway != nil {
		l.unsent = !l.heard
		if why != nil {
			l.why = why.Error()
			s.ladder.note("gateway ", string(l.gateway.id), ": ", l.why)
		}
	}
	if l.tcpFirst {
		s.events = s.events[:0]
		l.fail()
		if len(s.events) == 0 {
			return
		}
	}
	inv.step(call.Event{Kind: call.Broken, Branch: l.n}, nil, now)
}

// closed says whether the loss of a connection was the end of one that was up: one that
// could not be made has no second try.
func closed(why error) bool { return why != nil && !errors.Is(why, transport.ErrNotMade) }

// survivesClose says whether a leg goes on although its connection has ended. Peers close
// connections when they like, also the one on which a request has just been written. That
// alone is no failure of theirs: what had no answer yet is sent once more over a new
// connection, in the same transaction, so that a peer which has read it sees a
// retransmission; and whoever has answered provisionally opens a connection for the rest
// (RFC 3261 section 18.2.2).
func (l *leg) survivesClose() bool {
	switch {
	case l.code != 0 || l.inv.call.State() != call.Proceeding:
		return false
	case l.heard:
		return true
	case l.resent:
		return false
	}
	l.resent = true
	return l.reopen() && l.inv.shard.wire.send(l.flow, l.actor(), l.sent) == nil
}

// reopen gives a leg a new connection to where it went.
func (l *leg) reopen() bool {
	s := l.inv.shard
	var flow transport.Flow
	var err error
	if l.inv.reinvite.on {
		flow, err = s.wire.flowBack(l.inv.reinvite.next)
	} else {
		flow, err = s.edge.layer.Connect(l.flow.Proto, l.flow.Listener, l.flow.Peer, l.target().TLS)
	}
	if err != nil {
		return false
	}
	l.flow = flow
	return true
}

// sendOn sends an ACK or a CANCEL of the leg: the INVITE's connection may be gone by then.
func (l *leg) sendOn(b []byte) {
	s := l.inv.shard
	err := s.wire.send(l.flow, l.actor(), b)
	if l.flow.Proto != transport.UDP && errors.Is(err, transport.ErrGone) && l.reopen() {
		err = s.wire.send(l.flow, l.actor(), b)
	}
	s.edge.sent(l.flow, err)
}

// cancel sends or repeats the CANCEL, to the very address of the INVITE.
func (l *leg) cancel() {
	s := l.inv.shard
	if err := s.spare.Parse(l.sent); err != nil {
		return
	}
	s.out = s.spare.AppendCancel(s.out[:0], l.inv.reason)
	l.given = true
	l.sendOn(s.out)
}

// acknowledge sends the ACK of a non-2xx final; a repeated final gets the same ACK.
// The word of a leg that was given up already changes nothing.
func (l *leg) acknowledge(code int, m *message.Message, now call.Instant) {
	inv, s := l.inv, l.inv.shard
	if len(l.ack) == 0 && m != nil {
		if err := s.spare.Parse(l.sent); err != nil {
			return
		}
		s.out = s.spare.AppendAck(s.out[:0], ackTo(&s.spare, m))
		l.ack = bytes.Clone(s.out) // a quarter of a buffer, kept for timer D
		if code != 0 {
			l.code, l.took = m.Status, time.Duration(now-l.began)
		}
		if l.why = ""; s.ladder.tape != nil {
			l.why = saysWhy(m)
		}
		s.buffers.free(l.sent)
		l.sent = nil
		s.reporter.legFinal(inv, l, m)
	}
	l.sendOn(l.ack)
}

// reap ends the dialog of a 2xx that nobody upstream will acknowledge: ACK, then
// BYE (RFC 3261 section 13.2.2.4 for a UAC that does not want it).
func (l *leg) reap(m *message.Message, now call.Instant) {
	next := nextHop{addr: l.flow.Peer, proto: l.flow.Proto, listener: int(l.flow.Listener)}
	if l.flow.Proto == transport.TLS {
		next.tls = l.target().TLS
	}
	l.inv.shard.late.endAnswer(m, l.flow, l.actor(), next, now)
}

// result is one word for how an attempt went.
func (l *leg) result() string {
	switch {
	case l.auth.Rejected():
		return string(health.CredentialsRejected)
	case l.code >= 300:
		return profile.OutcomeOf(l.code).String()
	case l.code >= 200:
		return resultAnswered
	case l.unsent:
		return resultUnreachable
	case l.ringing:
		return resultRang
	case l.heard:
		return resultStalled
	}
	return resultSilent
}

// listAttempts lists the gateways that a call has tried; the list lives until that of the
// next call.
func (inv *invite) listAttempts(now call.Instant) {
	s := inv.shard
	list := s.tries[:0]
	for i := range inv.legs {
		l := &inv.legs[i]
		a := records.Attempt{Gateway: l.gateway.id, Address: l.addr, Code: l.code, Took: l.took, Result: l.result()}
		a.After = max(0, s.edge.wall(l.began).Sub(inv.arrived))
		if a.Took == 0 {
			a.Took = time.Duration(now - l.began)
		}
		list = append(list, a)
	}
	s.tries, inv.attempts = list, list
}
