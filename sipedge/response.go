package sipedge

import (
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// handleResponse takes one response to the client transaction whose branch is in its
// topmost Via (RFC 3261 section 17.1.3).
func (s *shard) handleResponse(f transport.Flow, m *message.Message, now call.Instant) {
	raw, key, ok := rewrite.ParseBranch(m.Via.Branch)
	if !ok || !s.border().OwnVia(&m.Via) {
		s.edge.alerts.meter.stray()
		return
	}
	authenticates := false
	if egress.IsTranslated(&m.Via) {
		if m, authenticates = s.restoreResponse(m); m == nil {
			s.edge.alerts.meter.stray()
			return
		}
	}
	c, ok := s.txs.clients[key]
	if !ok && authenticates && egress.IsChallenge(m.Status) {
		return // the request was lost in a restart, and the challenge is not the caller's to answer
	}
	if !ok {
		s.late.handle(f, m, raw, now)
		return
	}
	switch tx := c.tx.(type) {
	case *invite:
		if tx.legs[c.leg].absorb(key, m) {
			return
		}
		// A branch of ours under another Call-ID or CSeq answers nothing we sent.
		if s.txs.key(m) != tx.key || string(tx.legs[c.leg].branch[:]) != string(m.Via.Branch) || m.Method != message.INVITE && m.Method != message.CANCEL {
			s.edge.alerts.meter.stray()
			return
		}
		ev := call.Event{Kind: call.Response, Branch: c.leg, Code: m.Status, Other: s.dialogs.otherCallee(tx.id, m)}
		if m.Method == message.CANCEL {
			if m.Status < 200 {
				return
			}
			ev.Kind = call.CancelResponse
		}
		l := &tx.legs[c.leg]
		if ev.Kind == call.Response && m.Status > 100 && m.Status < 300 && !tx.reinvite.on {
			var missing *locate.Query
			if l.callee, missing = s.hops.callee(tx.topology, m, l.flow, l.gateway); missing != nil {
				s.names.retry(f, m, missing)
				s.ladder.resume(tx.id, now)
				tx.step(call.Event{Kind: call.Response, Branch: c.leg, Code: 100}, nil, now) // the gateway is not silent
				return
			}
		}
		s.ladder.belongs(tx.id, l.actor())
		if !l.heard && !tx.reinvite.on { // a re-INVITE may be answered by a trunk
			s.edge.queues.gatewayResponded(f)
		}
		l.tcpFirst = false // it got through
		l.heard = true
		l.ringing = l.ringing || m.Status > 100 && m.Status < 200
		if l.auth != nil && ev.Kind == call.Response {
			if egress.IsChallenge(m.Status) && l.answerChallenge(m, now) {
				return
			}
			ev.Code = finalCode(l.auth, m)
		}
		tx.step(ev, m, now)
	case *exchange:
		if m.Method != tx.method || tx.done == nil && s.txs.key(m) != tx.key {
			s.edge.alerts.meter.stray()
			return
		}
		s.ladder.belongs(tx.forCall, 0)
		if tx.auth != nil && egress.IsChallenge(m.Status) && tx.answerChallenge(m, now) {
			return
		}
		tx.step(call.Event{Kind: call.Response, Code: finalCode(tx.auth, m)}, m, now)
	}
}

// relay forwards a response of a leg to the caller: every 1xx but 100, and every 2xx.
func (inv *invite) relay(ef call.Effect, m *message.Message, now call.Instant) {
	s := inv.shard
	if inv.reinvite.on {
		reinvite{inv}.relay(m, ef.Code)
		return
	}
	l := &inv.legs[ef.Branch]
	wall := s.edge.wall(now)
	first := ef.Code >= 200 && inv.code == 0
	if ef.Code < 200 && inv.rang.IsZero() {
		inv.rang = wall
		s.edge.metrics.PostDialDelay.ObserveTraced(wall.Sub(inv.arrived), inv.exemplar())
	}
	t := token.Token{
		Direction: token.ToCallee,
		Call:      inv.id, Edge: inv.topology.edgeHash, Trunk: inv.trunk.hash, Route: l.gateway.route.hash,
		Authority: uint8(l.gateway.route.Authority), Flags: l.marks() | secrecy(m), Revision: inv.decision.Revision, Number: uint64(inv.decision.PublicNumber),
		In: inv.topology.listeners[inv.flow.Listener].hash, Out: inv.topology.listeners[l.flow.Listener].hash,
		Expires: inv.expires(),
	}
	t.Hop, t.HopProto = l.callee.addr, uint8(l.callee.proto)
	if ef.Code >= 200 {
		t.Answered = uint32(wall.Unix())
	}
	add, _ := s.rewrite.Refresher(&inv.trunk.Trunk, l.sent, m)
	if inv.trunk.diagnostics {
		add = inv.appendHeader(add)
	}
	// The gateway keeps the token of the INVITE, which leads to the caller. The caller gets this
	// one in its place, so that its ACK and BYE lead to the callee.
	sw := rewrite.Swap{Old: l.token, Token: t, CallerTag: m.FromTag}
	s.out = s.rewrite.ToCaller(&inv.topology.border, &inv.trunk.Trunk, m, &sw, add, s.media.response(inv, m), int(inv.flow.Listener), s.out[:0])
	if ef.Code < 200 {
		inv.last = s.buffers.keep(inv.last, s.out)
	}
	s.wire.respond(&inv.returnPath, s.out)
	if first {
		l.code, l.took = ef.Code, time.Duration(now-l.began)
		s.dialogs.establish(inv, l, m, now)
	} else if ef.Code >= 200 {
		s.dialogs.noteRepeatedAnswer(inv.id, m, s.edge.wall(now).Sub(inv.answered), now)
	}
}

// finish sends the final non-2xx response of the call.
func (inv *invite) finish(ef call.Effect, now call.Instant) {
	s := inv.shard
	m := inv.request
	if inv.reinvite.on {
		reinvite{inv}.finish(m, ef)
		to := inv.reinvite.token.Direction
		s.dialogs.noteResult(s.dialogs.owning(inv.id, to, m), to, message.INVITE, int(statusOf(inv.last)), now)
		return
	}
	if n := len(inv.legs); n > 0 && ef.Ending == call.GatewaysFailed {
		s.reporter.legSilent(inv, &inv.legs[n-1])
	}
	answer := inv.answer(ef.Ending)
	relay := false
	if ef.Kept {
		answer, relay = inv.trunk.Profile.Translate(ef.Code)
		inv.outcome = profile.OutcomeOf(ef.Code)
	}
	because := inv.because()
	if ef.Ending != call.Refused {
		// The decision was carried out; what the caller wants to know is why that failed.
		because = routing.Because(inv.outcome.String())
	}
	inv.code = answer.Code
	if relay {
		inv.relayKept()
	} else {
		tag, lines := s.rewrite.Tag(s.border(), m), s.replies.finalLines(inv.trunk, answer, because)
		if inv.trunk.diagnostics {
			lines = inv.appendHeader(lines)
		}
		s.out = m.AppendReply(s.out[:0], answer.Code, answer.Reason, tag[:], inv.source, lines)
	}
	inv.last = s.buffers.keep(inv.last, s.out)
	s.wire.respond(&inv.returnPath, s.out)
	inv.failed(ef.Ending, answer.Cause, now)
	inv.release()
	inv.forgetRequest()
}

// failed tells that the call has ended without an answer.
func (inv *invite) failed(ending call.Ending, cause int, now call.Instant) {
	s := inv.shard
	counted := ending == call.Refused || !inv.recorded // with its decision
	inv.cause, inv.ended, inv.hungUpBy = cause, s.edge.wall(now), records.ByEdge
	switch ending {
	case call.Canceled:
		inv.hungUpBy = records.ByCaller
	case call.Rejected:
		inv.hungUpBy = records.ByCallee
	}
	inv.listAttempts(now)
	inv.record()
	var why []byte
	if s.ladder.tape != nil {
		why = appendWhyFailed(s.ladder.text[:0], inv, ending)
	}
	s.reporter.failed(&inv.report, inv.trunk, ending, counted, why)
}

// forgetRequest frees what a finished call no longer needs while it waits for
// its ACK and for strays: a flood of failing calls lives on little.
func (inv *invite) forgetRequest() {
	s := inv.shard
	s.buffers.freeMessage(inv.request)
	s.buffers.free(inv.kept)
	inv.request, inv.kept = nil, nil
}

// relayKept writes the best final of the gateways as the caller gets it.
func (inv *invite) relayKept() {
	s := inv.shard
	if err := s.spare.Parse(inv.kept); err != nil {
		panic("sipedge: cannot reparse a saved response: " + err.Error())
	}
	var add []byte
	if inv.trunk.diagnostics {
		add = inv.appendHeader(nil)
	}
	s.out = s.rewrite.ToCaller(&inv.topology.border, &inv.trunk.Trunk, &s.spare, nil, add, s.media.response(inv, &s.spare), int(inv.flow.Listener), s.out[:0])
}

// answer is the final response of an ending that is not a gateway's own.
func (inv *invite) answer(e call.Ending) profile.Answer {
	switch e {
	case call.Canceled:
		inv.outcome = profile.Canceled
	case call.Unanswered:
		inv.outcome = profile.NoAnswer
	case call.GatewaysFailed:
		inv.outcome = profile.GatewaysFailed
	}
	return inv.final()
}
