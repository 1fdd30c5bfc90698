package sipedge

import (
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/testline"
	"github.com/speakops/sipedge/sipedge/transport"
)

// invite is one INVITE server transaction: the state machine call.Call, and the messages,
// flows and counters that its effects need.
type invite struct {
	txHead
	report
	call     call.Call
	topology *topology
	trunk    *trunk // nil for a re-INVITE of the callee

	request  *message.Message // the INVITE as it came, until the call is finished
	kept     []byte           // the best final response so far
	reason   []byte           // Reason header of the caller's CANCEL
	loop     rewrite.Loop
	sips     bool
	legs     []leg
	tcpUntil call.Instant // a leg tried over TCP for its size goes over UDP now, unless it is connected
	reinvite reinviteState
	media    *anchor // until it is answered
	badSDP   bool    // refused for what its SDP says
	mediaWhy string  // what was wrong with its media, in words

	resolutions []*resolution // of SIP URI destinations

	targets   targetList
	route     *route        // of the last attempt: the decision's, but for an exception
	line      testline.Line // that it asks for by name
	open      openCall      // as the loop guard counts it
	replaces  *replacement  // nil unless it refers to another call
	emergency bool
	resolved  bool         // names were waited for once
	sought    bool         // the store was asked for its number, once
	recorded  bool         // the decision record is written
	isHeld    bool         // it waits for the clock, a name or the store
	heldSince call.Instant // when it was held first, 0 for never

	inflight bool // counts in the edge's load
	places   places
}

// reinviteState is what a re-INVITE knows from its token.
type reinviteState struct {
	on    bool
	token token.Token
	next  nextHop
}

func (s *shard) newInvite() *invite {
	inv := s.buffers.invites.get()
	inv.dead = false
	return inv
}

// gone implements transaction: it frees everything that the invite has.
func (inv *invite) gone() {
	s := inv.shard
	if inv.reinvite.on {
		s.exchanges--
	}
	inv.shrink()
	inv.targets.cut(0)
	*inv = invite{call: inv.call, legs: inv.legs[:0], targets: inv.targets}
	inv.dead, inv.pos = true, -1 // until somebody takes it again: a step may still hold it
	s.buffers.invites.put(inv)
}

// shrink frees what only an unfinished call needs.
func (inv *invite) shrink() {
	s := inv.shard
	for i := range inv.legs {
		l := &inv.legs[i]
		delete(s.txs.clients, l.key)
		for _, c := range l.challenged {
			delete(s.txs.clients, c.key)
		}
		s.buffers.free(l.sent)
		s.buffers.free(l.ack)
		s.buffers.free(l.token)
		*l = leg{}
	}
	s.buffers.freeMessage(inv.request)
	s.buffers.free(inv.kept)
	s.buffers.free(inv.reason)
	inv.request, inv.kept, inv.reason = nil, nil, nil
	inv.release()
}

// release ends what the call still counts in: load, limits, media, the loop guard.
func (inv *invite) release() {
	s := inv.shard
	inv.releaseHold()
	s.edge.guard.leave(&inv.open)
	s.media.close(inv.media)
	inv.media = nil
	if inv.inflight {
		inv.inflight = false
		s.edge.metrics.InFlight.Add(-1)
	}
	inv.places.leave(s.edge, inv.trunk)
}

// expire implements transaction.
func (inv *invite) expire(now call.Instant) {
	inv.step(call.Event{Kind: call.Tick}, nil, now)
	if !inv.dead && now >= inv.tcpUntil {
		inv.tcpUntil = call.Never
		inv.tcpTooSlow(now)
	}
}

// broken implements transaction.
func (inv *invite) broken(f transport.Flow, why error, now call.Instant) {
	for i := range inv.legs {
		if inv.dead {
			return
		}
		if l := &inv.legs[i]; l.flow == f && l.sent != nil {
			l.broken(why, now)
		}
	}
}

// step feeds one event to the state machine and carries out the effects, together with the
// events that these cause. m is the message of the event, nil for a timer.
func (inv *invite) step(ev call.Event, m *message.Message, now call.Instant) {
	s := inv.shard
	s.current = inv
	inv.watchForLoop(ev)
	s.events = append(s.events[:0], ev)
	for i := 0; i < len(s.events) && !inv.dead; i++ {
		effects := inv.call.Step(s.events[i], now, s.effects[:0])
		s.effects = effects[:0]
		for _, ef := range effects {
			inv.apply(ef, m, now)
			if inv.dead {
				return
			}
		}
		m = nil
	}
	if !inv.dead {
		s.txs.timers.set(inv, min(inv.call.Next(), inv.tcpUntil))
	}
}

// watchForLoop tells the loop guard when a call is open: a legacy gateway has said 100,
// and the caller has heard nothing since and has not given up.
func (inv *invite) watchForLoop(ev call.Event) {
	s := inv.shard
	switch {
	case inv.reinvite.on:
	case ev.Kind == call.Cancel:
		s.edge.guard.leave(&inv.open)
	case ev.Kind == call.Response && ev.Code == 100 && ev.Branch == inv.call.Attempts()-1 && inv.route.Authority == routing.Legacy &&
		inv.call.State() == call.Proceeding && !inv.call.Canceled() && inv.rang.IsZero():
		s.edge.guard.enter(&inv.open)
	}
}

// noteRinging tells the loop guard of the first ring that a caller hears, or of an
// answer without one.
func (inv *invite) noteRinging(l *leg, now call.Instant) {
	s := inv.shard
	switch {
	case inv.reinvite.on || !inv.rang.IsZero() || inv.code != 0:
	case l.gateway.route.Authority == routing.Legacy:
		s.edge.guard.rings(&inv.open, now)
	case inv.decision.Because == routing.LoopGuard:
		s.edge.guard.loopRings(&inv.open, now)
	}
}

// enqueue adds an event that follows from the effect being carried out.
func (s *shard) enqueue(ev call.Event) { s.events = append(s.events, ev) }

// apply carries out one effect.
func (inv *invite) apply(ef call.Effect, m *message.Message, now call.Instant) {
	s := inv.shard
	switch ef.Kind {
	case call.Decide:
		s.enqueue(inv.decide(now))
	case call.Rescue:
		s.enqueue(inv.rescue(now))
	case call.Attempt:
		s.edge.guard.leave(&inv.open) // until this gateway has said 100 too
		inv.attempt(ef, now)
	case call.Repeat:
		if l := &inv.legs[ef.Branch]; !l.tcpFirst { // over TCP for now
			l.send()
		}
	case call.SendCancel, call.RepeatCancel:
		inv.legs[ef.Branch].cancel()
	case call.SendAck:
		inv.legs[ef.Branch].acknowledge(ef.Code, m, now)
	case call.Relay:
		inv.noteRinging(&inv.legs[ef.Branch], now)
		inv.relay(ef, m, now)
	case call.Keep:
		inv.kept = s.buffers.keep(inv.kept, m.Raw)
	case call.Finish:
		inv.finish(ef, now)
	case call.Resend:
		if len(inv.last) > 0 {
			s.wire.respond(&inv.returnPath, inv.last)
		}
	case call.Reap:
		inv.legs[ef.Branch].reap(m, now)
	case call.Rest:
		inv.complete(now)
	case call.Gone:
		s.txs.drop(inv)
	}
}

// setReason keeps the Reason of the caller's CANCEL for ours (RFC 3326 section 3.1).
func (inv *invite) setReason(s *shard, m *message.Message) {
	if h := m.First(message.KReason); h != nil && len(inv.reason) == 0 {
		inv.reason = s.buffers.keep(inv.reason, s.replies.line("Reason: ", h.Value))
	}
}

// complete ends the transaction, after a 2xx at once, and keeps only a completedTx: it absorbs retransmissions, and
// late 2xx are forwarded by their Vias alone.
func (inv *invite) complete(now call.Instant) {
	s := inv.shard
	if inv.reinvite.on && inv.call.Ending() == call.Answered {
		reinvite{inv}.keepAnswer()
		return
	}
	key, t := inv.key, completedTx{id: inv.txID, answered: inv.call.Ending() == call.Answered}
	s.txs.drop(inv)
	s.txs.completed.remember(key, t, now)
}
