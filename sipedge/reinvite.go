package sipedge

import (
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/transport"
)

// forwardReinvite carries an INVITE inside a dialog: to the one place its token leads
// to, without a decision, a limit or another gateway. What was decided once is
// pinned for the whole dialog.
func (d *dialogRouter) forwardReinvite(f transport.Flow, m *message.Message, top *topology, p *dialogRequest, key, id uint64, now call.Instant) {
	inv := d.shard.newInvite()
	inv.reinvite = reinviteState{on: true, token: p.Token}
	d.shard.exchanges++
	d.shard.txs.adopt(inv, key, id, returnFlow(f, &m.Via))
	d.shard.current = inv
	inv.topology, inv.trunk, inv.source, inv.viaPort = top, p.trunk, f.Peer, m.Via.Port
	inv.id, inv.forCall, inv.tcpUntil = p.Token.Call, p.Token.Call, call.Never
	inv.fromTrunk = p.fromTrunk()
	inv.request = d.shard.buffers.holdMessage(m)
	inv.arrived = d.shard.edge.wall(now)
	inv.loop = p.loop
	inv.call.Begin(now, f.Proto != transport.UDP, 0)
	inv.trying(m)
	o := originOf(f, m, rewrite.ClassInvite, inv.loop)
	b, key2 := d.shard.rewrite.Branch(d.shard.border(), &o, 0)
	d.shard.out = d.shard.rewrite.Forward(&top.border, m, &p.InDialog, &b, d.shard.out[:0])
	auth := d.shard.translateRequest(m, top, p)
	inv.reinvite.next = p.next
	inv.legs = append(inv.legs[:0], leg{inv: inv, auth: auth, branch: b, key: key2, sent: d.shard.buffers.hold(d.shard.out), began: now})
	d.shard.txs.clients[key2] = client{inv, 0}
	inv.targets.list = append(inv.targets.list[:0], call.Target{Reliable: p.next.proto != transport.UDP})
	inv.step(call.Event{Kind: call.Carry, Targets: inv.targets.list, Rules: &top.reinvite}, nil, now)
}

// reinvite is an invite inside a dialog: one leg, and both ends understand each other.
type reinvite struct{ *invite }

// forward sends it, as forwardReinvite has built it.
func (inv reinvite) forward() {
	s := inv.shard
	l := &inv.legs[0]
	flow, err := s.wire.next(inv.reinvite.next, l.sent)
	l.flow = flow
	if err != nil {
		s.enqueue(call.Event{Kind: call.Broken})
	}
}

// relay forwards a response; nothing of it is ours to change.
func (inv reinvite) relay(m *message.Message, code int) {
	s := inv.shard
	if inv.answerAgain(code) {
		return
	}
	body := s.media.back(inv.id, inv.reinvite.token.Direction, inv.trunk, inv.legs[0].flow, m)
	to := rewrite.RequestContext{Trunk: inv.trunk.written(), Trusted: inv.reinvite.token.Flags&flagTrusted != 0, Source: inv.source, Raw: inv.request.Raw, Sent: inv.legs[0].sent}
	if inv.reinvite.token.Direction == token.ToCaller {
		s.out = s.rewrite.ToCallee(s.border(), &to, m, body, s.out[:0])
	} else {
		s.out = s.rewrite.Back(s.border(), &to, m, body, int(inv.flow.Listener), s.out[:0])
	}
	inv.last = s.buffers.keep(inv.last, s.out)
	s.wire.respond(&inv.returnPath, s.out)
	if code >= 200 {
		s.dialogs.noteTarget(inv.invite, m)
	}
}

// finish ends it without an answer: with the other side's own final (500 for its 503), or
// with 487 after CANCEL and 408 after silence. No profile is asked: the dialog lives on,
// and its ends must understand each other.
func (inv reinvite) finish(m *message.Message, ef call.Effect) {
	s := inv.shard
	if ef.Kept && ef.Code != 503 {
		if err := s.spare.Parse(inv.kept); err != nil {
			return
		}
		inv.relay(&s.spare, 0)
		return
	}
	code := 408
	switch {
	case ef.Kept: // section 16.7 step 6: the other end is out of service, this edge is not
		code = 500
	case ef.Ending == call.Canceled:
		code = 487
	}
	s.media.refused(inv.id, inv.reinvite.token.Direction, m.CSeq)
	tag := s.rewrite.Tag(s.border(), m)
	s.out = m.AppendReply(s.out[:0], code, message.ReasonPhrase(code), tag[:], inv.source, nil)
	inv.last = s.buffers.keep(inv.last, s.out)
	s.wire.respond(&inv.returnPath, s.out)
}

// A 2xx is sent again until its ACK has come, for up to 32 s (RFC 3261 section
// 13.3.1.4), and each copy must say the same. The one that answers a first INVITE
// has a route token in it, by which a copy is treated like the first. The answer
// to a re-INVITE has none, so its transaction stays, with what was sent upstream.

// keepAnswer frees what only the first copy of its 2xx needed; the rest stays until timer L.
func (inv reinvite) keepAnswer() {
	inv.forgetRequest()
	for i := range inv.legs {
		l := &inv.legs[i]
		inv.shard.buffers.free(l.sent)
		l.sent = nil
	}
}

// answerAgain sends the 2xx as it was sent before; false when it has not been sent yet.
func (inv reinvite) answerAgain(code int) bool {
	s := inv.shard
	if code < 200 || statusOf(inv.last)/100 != 2 {
		return false
	}
	s.wire.respond(&inv.returnPath, inv.last)
	return true
}
