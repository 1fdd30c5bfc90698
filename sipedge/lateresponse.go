package sipedge

import (
	"bytes"
	"hash/maphash"
	"net/netip"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// lateResponses takes care of responses whose client transaction is over.
type lateResponses struct {
	shard *shard
	ended ttlMap[uint64, struct{}] // 2xx that were ended by BYE, by Call-ID and tags
}

func newLateResponses(s *shard) lateResponses {
	return lateResponses{shard: s, ended: newTTLMap[uint64, struct{}](maxEndings, func(key uint64) uint64 { return key })}
}

// handle takes a response that finds no client transaction: a 2xx sent again
// after the call came to rest, one of a second callee, or anything that was on
// its way when this edge was restarted. It is forwarded by its Vias alone
// (RFC 3261 section 16.11), and only if the branch proves that this edge, or one
// with its key, has sent the request for exactly the Via below. Everything else
// is dropped: an edge that reflected strays would be anybody's mirror.
func (lr *lateResponses) handle(f transport.Flow, m *message.Message, raw rewrite.BranchData, now call.Instant) {
	below, ok := m.ViaBelow()
	if !ok || m.Method == message.CANCEL || m.Status == 100 || insideVia(&below) {
		lr.shard.edge.alerts.meter.stray()
		return
	}
	source, ok := below.Target()
	if !ok {
		lr.shard.edge.alerts.meter.stray()
		return
	}
	class := rewrite.ClassOther
	if m.Method == message.INVITE {
		class = rewrite.ClassInvite
	}
	if !lr.shard.rewrite.Made(lr.shard.border(), &raw, &below, m.CallID, source, class) {
		lr.shard.edge.alerts.meter.stray()
		return
	}
	if lr.shard.txs.answeredAlready(m) {
		return
	}
	up := flowOf(raw, source)
	top := lr.shard.edge.topology.Load()
	if int(up.Listener) >= len(top.listeners) {
		return
	}
	up.Proto = top.listeners[up.Listener].proto
	up.Local = top.listeners[up.Listener].floating
	old, t := top.border.CalleeToken(m)
	var callee server
	if t != nil {
		var missing *locate.Query
		if callee, missing = lr.callee(f, m, t, top); missing != nil {
			lr.shard.names.retry(f, m, missing)
			return
		}
		lr.shard.ladder.belongs(t.Call, 0)
		if d := lr.shard.dialogs.up[t.Call]; d != nil && d.flows[byCaller].Local.IsValid() {
			up.Local = d.flows[byCaller].Local
		}
	}
	if t == nil {
		trunk := top.trunkInDialog(up, lr.shard.edge.namesOf(up), nil)
		body := lr.shard.media.hidden(trunk, f, m)
		if a, from := lr.mediaOfLastRun(m, now); a != nil {
			body = lr.shard.media.plain(a, from, m)
		}
		lr.shard.out = lr.shard.rewrite.ToCaller(&top.border, trunk.written(), m, nil, nil, body, int(up.Listener), lr.shard.out[:0])
	} else if lr.reapStray(f, m, t, top, now) {
		return
	} else {
		seal := *t
		seal.Direction, seal.Flags = token.ToCallee, seal.Flags|secrecy(m)
		seal.Hop, seal.HopProto = callee.addr, uint8(callee.proto)
		if m.Status >= 200 {
			answered := lr.shard.edge.wall(now)
			if r, ok := lr.shard.dialogs.record(t.Call); ok {
				answered = r.Answered
			}
			seal.Answered = uint32(answered.Unix())
			lr.shard.dialogs.noteRepeatedAnswer(t.Call, m, lr.shard.edge.wall(now).Sub(answered), now)
		}
		trunk := top.trunkByHash[t.Trunk]
		body := lr.shard.media.hidden(trunk, f, m)
		if a := lr.shard.media.calls[t.Call]; a != nil && len(m.Body) > 0 {
			body = lr.shard.media.plain(a, quality.Callee, m)
		}
		sw := rewrite.Swap{Old: old, Token: seal, CallerTag: m.FromTag}
		lr.shard.out = lr.shard.rewrite.ToCaller(&top.border, trunk.written(), m, &sw, nil, body, int(up.Listener), lr.shard.out[:0])
	}
	lr.shard.wire.respond(&returnPath{flow: up, viaPort: below.Port}, lr.shard.out)
}

// callee returns the server of a response to the INVITE of a call. A copy of the answer leads where the first one did.
func (lr *lateResponses) callee(f transport.Flow, m *message.Message, t *token.Token, top *topology) (server, *locate.Query) {
	if r, ok := lr.shard.dialogs.record(t.Call); ok && bytes.Equal(r.Callee.Tag, m.ToTag) && bytes.Equal(nextURI(&r.Callee), top.nextToOurs(m)) {
		addr, proto := top.recordedHop(&r.Callee)
		return server{addr: addr, proto: proto}, nil
	}
	return lr.shard.hops.callee(top, m, f, nil)
}

// mediaOfLastRun finds the media of a dialog that was taken over from the last
// run, for a response in it that was on its way during the restart or is sent
// again, and the end that sends it. Nothing in the response but its Call-ID and
// tags names the dialog, and nothing of this run is looked for that way.
func (lr *lateResponses) mediaOfLastRun(m *message.Message, now call.Instant) (*anchor, quality.End) {
	if now > call.Instant(call.Lifetime) || len(m.Body) == 0 {
		return nil, 0
	}
	for id, a := range lr.shard.media.calls {
		d := lr.shard.dialogs.up[id]
		var r records.Dialog
		if d == nil || !d.taken || r.Decode(d.record) != nil || !bytes.Equal(r.SIPCallID, m.CallID) {
			continue
		}
		switch {
		case bytes.Equal(r.Callee.Tag, m.ToTag):
			return a, quality.Callee
		case bytes.Equal(r.Caller.Tag, m.ToTag):
			return a, quality.Caller
		}
	}
	return nil, 0
}

// insideVia says that a request came from a test line of this edge, or of one of
// its site: nobody but its transaction wants the response.
func insideVia(v *message.Via) bool {
	at, ok := v.Target()
	return ok && at == insidePeer
}

// answeredAlready says whether the caller has had its final response: only a 2xx to
// an INVITE is worth sending again then, since its caller must acknowledge it.
func (ts *transactions) answeredAlready(m *message.Message) bool {
	if m.Method == message.INVITE && m.Status >= 200 && m.Status < 300 {
		return false
	}
	key := ts.key(m)
	_, _, buried := ts.completed.get(key)
	return buried || ts.servers[key] != nil
}

// flowOf is the way up that a branch of ours names.
func flowOf(raw rewrite.BranchData, source netip.AddrPort) transport.Flow {
	listener, conn := raw.Way()
	return transport.Flow{Listener: listener, Conn: conn, Peer: source}
}

// otherCallee says whether a 2xx to the INVITE of a call is of another callee than the
// one that answered first: a gateway that forks sends both under one branch.
func (ds *dialogTable) otherCallee(id callID, m *message.Message) bool {
	d := ds.up[id]
	return d != nil && m.Status/100 == 2 && m.Method == message.INVITE && !d.owns(token.ToCallee, m)
}

// reapStray is reap for a call that has come to rest; false when the 2xx is one to
// forward.
func (lr *lateResponses) reapStray(f transport.Flow, m *message.Message, t *token.Token, top *topology, now call.Instant) bool {
	trunk := top.trunkByHash[t.Trunk]
	second := trunk != nil && trunk.Profile.Late == profile.LateAckBye && lr.shard.dialogs.otherCallee(t.Call, m)
	if !second && !lr.answersFailedCall(t, m, now) {
		return false
	}
	next := nextHop{addr: f.Peer, proto: f.Proto, listener: int(f.Listener)}
	if f.Proto == transport.TLS {
		next.tls = top.tlsFor(f.Peer, &farEnd{side: token.ToCallee, route: t.Route})
	}
	lr.endAnswer(m, f, 0, next, now)
	return true
}

// answersFailedCall reports whether m is a 2xx for a call that this run has recorded as failed.
// Forwarding it would set up a call without a slot or a CDR.
func (lr *lateResponses) answersFailedCall(t *token.Token, m *message.Message, now call.Instant) bool {
	ds := &lr.shard.dialogs
	return m.Status/100 == 2 && lr.shard.edge.began(t) && ds.up[t.Call] == nil && !ds.ended.lately(t.Call, now)
}

// endAnswer sends the ACK of a 2xx, and the first time a BYE behind it.
func (lr *lateResponses) endAnswer(m *message.Message, f transport.Flow, who ladder.Actor, next nextHop, now call.Instant) {
	contact := contactURI(m)
	if contact == nil || m.ToTag == nil {
		return
	}
	top := lr.shard.edge.topology.Load()
	req := message.Request{
		Method: message.ACK, URI: contact, From: m.Value(message.KFrom), To: m.Value(message.KTo),
		CallID: m.CallID, CSeq: m.CSeq, Routes: top.border.CalleeRoutes(m),
	}
	b, _ := ownBranch()
	req.Via = lr.shard.rewrite.Via(&top.border, int(f.Listener), &b)
	lr.shard.out = req.Append(lr.shard.out[:0])
	var o ownOptions
	if d, ok := egress.FromRecordRoute(&top.border, m); ok {
		o.dialog = &d
		lr.shard.translateOwn(top, o.dialog)
	}
	lr.shard.edge.sent(f, lr.shard.wire.send(f, who, lr.shard.out))
	lr.ended.sweep(now)
	key := maphash.Bytes(lr.shard.txs.seed, bytes.Join([][]byte{m.CallID, m.FromTag, m.ToTag}, []byte{0}))
	if _, until, again := lr.ended.get(key); again && until > now {
		return
	}
	lr.ended.put(key, struct{}{}, now+call.Instant(call.Lifetime))
	req.Method, req.CSeq = message.BYE, m.CSeq+1
	current := lr.shard.current
	lr.shard.sendOwn(&req, next, o, now)
	lr.shard.current = current
}
