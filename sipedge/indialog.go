package sipedge

import (
	"slices"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/transport"
)

// dialogRouter sends requests inside dialogs on, each by its route token.
type dialogRouter struct{ shard *shard }

// dialogRequest is an in-dialog request that may pass: how it is rewritten, and where it goes.
type dialogRequest struct {
	rewrite.InDialog
	next    nextHop
	trunk   *trunk
	media   *anchor
	dialog  *dialog       // nil if it is not remembered here, or is another fork
	missing *locate.Query // a name that must be resolved before next is known
	loop    rewrite.Loop
}

// requestContext is what the response to the request depends on. The request as it came and as
// it left is added later.
func (p *dialogRequest) requestContext() rewrite.RequestContext {
	return rewrite.RequestContext{Trunk: p.Trunk, Trusted: p.Trusted, Source: p.Source}
}

// fromTrunk is the trunk that has sent the request, nil when the called side has.
func (p *dialogRequest) fromTrunk() *trunk {
	if p.Token.Direction == token.ToCaller {
		return nil
	}
	return p.trunk
}

// Why a request in a dialog finds none.
var (
	lost   = []byte("the request has no Route header with a token from this edge; either the peer ignores Record-Route or the call did not pass through this edge")
	sealed = []byte("the Route header's token belongs to another dialog or was issued with a key that is not in edge.token_keys")
)

// handle sends a request with a To tag to where its token leads. That works after a restart too, and
// on another edge with the same key. What is remembered of the dialog serves records, media and
// hidden addresses only, and may be missing.
func (d *dialogRouter) handle(f transport.Flow, m *message.Message, top *topology, key, id uint64, now call.Instant) {
	p, code, reason := d.admit(f, m, top, now)
	if p.missing != nil {
		d.shard.names.retry(f, m, p.missing)
		return
	}
	if p.Token.Call != (callID{}) {
		d.shard.ladder.belongs(p.Token.Call, 0)
		if code != 0 {
			d.shard.ladder.note("refused: ", reason)
		}
	}
	if m.Method == message.ACK {
		if code == 0 {
			d.shard.dialogs.noteRequest(&p, m)
			d.shard.media.inside(f, m, top, &p)
			d.forwardAck(f, m, top, &p)
		}
		return // an ACK is never answered; without a token it ends one of our own finals
	}
	if code != 0 {
		why, detail := refusedDialog, lost
		switch {
		case code == 403:
			why, detail = refusedForged, nil
		case p.Token.Call != (callID{}):
			detail = nil // it has expired, as the phrase says
		case p.Foreign:
			detail = sealed
		}
		d.shard.replies.reject(f, m, top.trunkInDialog(f, d.shard.edge.namesOf(f), p.trunk), why, refusal{code: code, phrase: reason, detail: detail}, now)
		return
	}
	if m.Method == message.CANCEL { // handled before; nothing to cancel
		return
	}
	if p.loop = d.shard.rewrite.Loop(&top.border, m); top.border.Looped(m, p.loop) {
		d.shard.replies.answer(f, m, 482, "Loop Detected", nil)
		return
	}
	if d.shard.exchanges >= maxExchanges {
		d.shard.replies.answer(f, m, 500, "Too Many Requests In Progress", nil)
		return
	}
	d.shard.dialogs.noteRequest(&p, m)
	if code, reason := d.shard.media.inside(f, m, top, &p); code != 0 {
		d.shard.replies.answer(f, m, code, reason, nil)
		d.shard.txs.completed.remember(key, completedTx{id: id, code: uint16(code)}, now) // its ACK is for this edge alone
		return
	}
	if m.Method == message.INVITE {
		d.forwardReinvite(f, m, top, &p, key, id, now)
		return
	}
	d.forwardInDialog(f, m, top, &p, key, id, now)
}

// admit finds the token, opens it, and works out the next hop; code is 0
// when the request may pass.
func (d *dialogRouter) admit(f transport.Flow, m *message.Message, top *topology, now call.Instant) (p dialogRequest, code int, reason string) {
	if !p.Open(&top.border, m) {
		return p, 481, "Call/Transaction Does Not Exist"
	}
	if uint32(d.shard.edge.wall(now).Unix()) > p.Token.Expires {
		return p, 481, "Dialog Expired"
	}
	p.trunk, p.dialog = top.trunkByHash[p.Token.Trunk], d.shard.dialogs.owning(p.Token.Call, p.Token.Direction, m)
	if !d.comesFromItsSide(f, top, &p) {
		d.shard.edge.alerts.forged(f, m, "source")
		return p, 403, "Forbidden"
	}
	if !d.findNextHop(m, top, &p) {
		d.shard.edge.alerts.forged(f, m, "next_hop")
		return p, 403, "Route Refused"
	}
	d.followNAT(f, m, top, &p)
	p.Trunk, p.Trusted, p.Source, p.Out = p.trunk.written(), p.Token.Flags&flagTrusted != 0, f.Peer, p.next.listener
	p.Secret = p.Token.Flags&flagSecret != 0
	_, p.Known = d.shard.dialogs.up[p.Token.Call]
	if p.Token.Direction == token.ToCaller && p.trunk != nil && p.trunk.Hide {
		p.Begun = d.shard.dialogs.begunBy(p.Token.Call)
	}
	return p, 0, ""
}

// comesFromItsSide says whether the request comes from the side its token belongs to:
// the caller's trunk, or the addresses of gateways and of what they have named. A forged source cannot know
// a token, and a known token is of no use from elsewhere.
func (d *dialogRouter) comesFromItsSide(f transport.Flow, top *topology, p *dialogRequest) bool {
	addr := f.Peer.Addr()
	if p.Token.Direction == token.ToCaller {
		return f.Proto == transport.Inside || top.set.Owns(addr) || d.shard.edge.named.has(addr) || top.mayBeDestination(addr)
	}
	if t := top.trunkOf(f, d.shard.edge.namesOf(f)); t != nil {
		return t.hash == p.Token.Trunk || p.trunk == nil || t.Profile == p.trunk.Profile || slices.Contains(top.trunksAt(f, d.shard.edge.namesOf(f)), p.trunk)
	}
	_, former := top.formerSource(addr)
	return former || p.trunk == nil
}

// findNextHop works out the next hop (section 16.6 steps 5 to 7); false when the request
// must not go there.
func (d *dialogRouter) findNextHop(m *message.Message, top *topology, p *dialogRequest) (ok bool) {
	u, err := message.ParseURI(d.shard.rewrite.Next(&top.border, m, &p.Passage))
	if err != nil {
		return false
	}
	listener := p.Token.Out
	if p.Token.Direction == token.ToCaller {
		listener = p.Token.In
	}
	end := farEnd{side: p.Token.Direction, at: p.Token.Hop, proto: transport.Proto(p.Token.HopProto), trunk: p.trunk, route: p.Token.Route, call: p.Token.Call, dialog: p.dialog}
	if p.missing = d.shard.hops.resolve(&end, &u); p.missing != nil {
		return true
	}
	p.next, ok = d.shard.hops.to(&end, &u, top.listenerByHash(listener), top)
	return ok
}

// forwardAck sends on the ACK of a 2xx; it has no transaction (section 16.11).
func (d *dialogRouter) forwardAck(f transport.Flow, m *message.Message, top *topology, p *dialogRequest) {
	o := originOf(f, m, rewrite.ClassOther, rewrite.Loop{})
	b, _ := d.shard.rewrite.Branch(d.shard.border(), &o, 0)
	d.shard.out = d.shard.rewrite.Forward(&top.border, m, &p.InDialog, &b, d.shard.out[:0])
	d.shard.translateRequest(m, top, p)
	_, _ = d.shard.wire.next(p.next, d.shard.out) // which reports what went wrong
}
