package sipedge

import (
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/transport"
)

// exchange is a non-INVITE transaction: a request in a dialog that is forwarded, or a request
// of this edge's own.
type exchange struct {
	txHead
	state    call.Exchange
	request  rewrite.RequestContext // what its response depends on
	trunk    *trunk
	topology *topology
	method   message.Method
	toCaller bool
	inDialog bool // it belongs to the remembered dialog of its call
	cseq     uint32
	branch   rewrite.Branch
	client   uint64
	down     transport.Flow
	next     nextHop
	auth     *egress.Authenticator // nil unless the edge answers challenges to it
	resent   bool                  // it was sent once more over a new connection
	done     func(code int)        // of a request of our own: its final response, 0 for none
}

// maxExchanges bounds the in-dialog transactions of one shard, re-INVITEs among
// them. Most last milliseconds; those with an answer worth repeating stay for 32 s.
const maxExchanges = 1 << 17

// gone implements transaction.
func (x *exchange) gone() {
	s := x.shard
	delete(s.txs.clients, x.client)
	s.buffers.free(x.request.Sent)
	s.buffers.free(x.request.Raw)
	x.request.Sent, x.request.Raw = nil, nil
	if x.done == nil {
		s.exchanges--
		*x = exchange{txHead: txHead{dead: true, pos: -1}} // a step may still hold it
		s.buffers.exchanges.put(x)
	}
}

// expire implements transaction.
func (x *exchange) expire(now call.Instant) {
	x.step(call.Event{Kind: call.Tick}, nil, now)
}

// broken implements transaction.
func (x *exchange) broken(f transport.Flow, why error, now call.Instant) {
	if x.down == f && x.request.Sent != nil && !(closed(why) && x.survivesClose()) {
		x.step(call.Event{Kind: call.Broken}, nil, now)
	}
}

// forwardInDialog carries one in-dialog request other than INVITE and ACK.
func (d *dialogRouter) forwardInDialog(f transport.Flow, m *message.Message, top *topology, p *dialogRequest, key, id uint64, now call.Instant) {
	d.shard.exchanges++
	x := d.shard.buffers.exchanges.get()
	*x = exchange{topology: top, trunk: p.trunk, request: p.requestContext(), method: m.Method, toCaller: p.Token.Direction == token.ToCaller, cseq: m.CSeq}
	d.shard.txs.adopt(x, key, id, returnFlow(f, &m.Via))
	x.viaPort, x.inDialog = m.Via.Port, p.dialog != nil
	d.shard.current = x
	x.forCall, x.fromTrunk = p.Token.Call, p.fromTrunk()
	x.request.Raw = d.shard.buffers.hold(m.Raw)
	if m.Method == message.BYE {
		d.shard.dialogs.bye(p, m, now)
	}
	o := originOf(f, m, rewrite.ClassOther, p.loop)
	x.branch, x.client = d.shard.rewrite.Branch(d.shard.border(), &o, 0)
	d.shard.out = d.shard.rewrite.Forward(&top.border, m, &p.InDialog, &x.branch, d.shard.out[:0])
	x.auth = d.shard.translateRequest(m, top, p)
	x.request.Sent = d.shard.buffers.hold(d.shard.out)
	d.shard.txs.clients[x.client] = client{x, 0}
	x.state.Begin(now, f.Proto != transport.UDP, p.next.proto != transport.UDP, false)
	x.next = p.next
	flow, err := d.shard.wire.next(x.next, x.request.Sent)
	x.down = flow
	if err != nil {
		x.step(call.Event{Kind: call.Broken}, nil, now)
		return
	}
	d.shard.txs.timers.set(x, x.state.Next())
}

// step drives an exchange with one event.
func (x *exchange) step(ev call.Event, m *message.Message, now call.Instant) {
	s := x.shard
	s.current = x
	effects := x.state.Step(ev, now, s.xeffects[:0])
	s.xeffects = effects[:0]
	for _, ef := range effects {
		x.apply(ef, m, now)
		if x.dead {
			return
		}
	}
	s.txs.timers.set(x, x.state.Next())
}

func (x *exchange) apply(ef call.Effect, m *message.Message, now call.Instant) {
	s := x.shard
	switch ef.Kind {
	case call.Repeat:
		s.edge.sent(x.down, s.wire.send(x.down, 0, x.request.Sent))
	case call.Relay:
		if x.done != nil {
			if ef.Code >= 200 {
				x.done(ef.Code)
			}
			return
		}
		s.dialogs.refreshedBy(x, m, now)
		x.relay(m, ef.Code)
		x.noteResult(ef.Code, now)
	case call.Respond:
		if x.done != nil {
			x.done(0)
			return
		}
		x.respond(ef.Code)
	case call.Resend:
		if len(x.last) > 0 {
			s.wire.respond(&x.returnPath, x.last)
		}
	case call.Finish: // silence to the last: RFC 4320 forbids a 408
		if x.done != nil {
			x.done(0)
		}
		x.noteResult(408, now)
	case call.Rest:
		x.complete(now)
	case call.Gone:
		s.txs.drop(x)
	}
}

func (x *exchange) direction() token.Direction {
	if x.toCaller {
		return token.ToCaller
	}
	return token.ToCallee
}

// noteResult passes a final status on to the dialog.
func (x *exchange) noteResult(code int, now call.Instant) {
	if x.inDialog && code >= 200 && x.method != message.BYE {
		x.shard.dialogs.noteResult(x.shard.dialogs.up[x.forCall], x.direction(), x.method, code, now)
	}
}

// respond answers with a response of our own.
func (x *exchange) respond(code int) {
	s := x.shard
	if err := s.spare.Parse(x.request.Raw); err != nil {
		return
	}
	tag := s.rewrite.Tag(s.border(), &s.spare)
	s.out = s.spare.AppendReply(s.out[:0], code, message.ReasonPhrase(code), tag[:], x.request.Source, nil)
	x.sendLast()
}

func (x *exchange) relay(m *message.Message, code int) {
	s := x.shard
	to := x.direction()
	if code == 503 {
		s.media.refused(x.forCall, to, x.cseq)
		// Section 16.7 step 6: the other end is out of service, this edge is not.
		x.respond(500)
		return
	}
	body := s.media.back(x.forCall, to, x.trunk, x.down, m)
	if x.toCaller {
		// The response comes from the trunk and goes to the gateway.
		s.out = s.rewrite.ToCallee(s.border(), &x.request, m, body, s.out[:0])
	} else {
		s.out = s.rewrite.Back(s.border(), &x.request, m, body, int(x.flow.Listener), s.out[:0])
	}
	x.sendLast()
}

func (x *exchange) sendLast() {
	s := x.shard
	x.last = s.buffers.keep(x.last, s.out)
	s.wire.respond(&x.returnPath, x.last)
}

// complete shrinks a finished exchange. The answer to a BYE has nothing in
// it that its status does not say, so a completedTx is enough, also for what a gateway
// sends again to a caller who would not; any other response is kept for the
// retransmissions that timer J waits for.
func (x *exchange) complete(now call.Instant) {
	s := x.shard
	if x.method == message.BYE && len(x.last) > 0 {
		code := statusOf(x.last)
		key, id := x.key, x.txID
		s.txs.drop(x)
		s.txs.completed.remember(key, completedTx{id: id, code: code}, now)
		return
	}
	delete(s.txs.clients, x.client)
	s.buffers.free(x.request.Sent)
	s.buffers.free(x.request.Raw)
	x.request.Sent, x.request.Raw = nil, nil
}

// statusOf reads the code of a response we have written ourselves: "SIP/2.0 200 OK".
func statusOf(b []byte) uint16 {
	if len(b) < 12 {
		return 0
	}
	return uint16(b[8]-'0')*100 + uint16(b[9]-'0')*10 + uint16(b[10]-'0')
}

// survivesClose says whether an exchange goes on although the connection of its request
// has ended.
func (x *exchange) survivesClose() bool {
	if x.state.Answered() || x.resent {
		return false
	}
	x.resent = true
	flow, err := x.shard.wire.next(x.next, x.request.Sent)
	x.down = flow
	return err == nil
}
