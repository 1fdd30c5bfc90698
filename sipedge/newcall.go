package sipedge

import (
	"math/rand/v2"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// handleNewInvite checks an INVITE that begins a call: which trunk sends it, whether it may,
// and whether there is room for one more. What passes becomes an invite, which is decided at
// once. Refusals before the decision keep no transaction.
func (s *shard) handleNewInvite(f transport.Flow, m *message.Message, top *topology, key, id uint64, now call.Instant) {
	t := top.trunkOf(f, s.edge.namesOf(f))
	if t == nil {
		s.edge.alerts.strangeInvite(f)
		s.replies.refuse(f, m, refusal{code: 403, phrase: "Forbidden", because: becauseGatewayInvite})
		return
	}
	// Trunks may share a source, so nothing of t applies to the call before this.
	if t = s.authenticate(f, m, top, t, now); t == nil {
		return
	}
	asked, emergency := t.routingCall(m)
	if s.edge.shed(top, f, m) && !asked.PSAP && !emergency && s.edge.unready() == "" {
		// This check comes early, because it must stay cheap under overload.
		s.replies.refuseCall(f, m, t, &asked, profile.Overload, becauseOverload, key, id, now)
		return
	}
	if code, reason := s.checkRoutes(m, top); code != 0 {
		s.replies.reject(f, m, t, refusedRoute, refusal{code: code, phrase: reason, detail: m.Value(message.KRoute)}, now)
		return
	}
	loop := s.rewrite.Loop(&top.border, m)
	if top.border.Looped(m, loop) {
		s.replies.refuseCall(f, m, t, &asked, profile.Loop, becauseLoop, key, id, now)
		return
	}
	if s.txs.merged(key, f) && !top.border.Spiral(m) {
		s.replies.reject(f, m, t, refusedMerged, refusal{code: 482, phrase: "Merged Request"}, now)
		return
	}
	if o, because, full := s.checkRoom(t, asked.PSAP, now); full {
		if emergency && o != profile.Draining {
			// A limit is no reason to be quiet about it.
			s.edge.alerts.emergency(t, callID{}, f.Peer)
			o, because = profile.NotOurs, becauseEmergency
		}
		s.replies.refuseCall(f, m, t, &asked, o, because, key, id, now)
		return
	}
	inv := s.beginCall(f, m, top, t, key, id, now)
	inv.asked, inv.emergency, inv.loop = asked, emergency, loop
	inv.trace = s.edge.traced(inv, m)
	if s.ladder.tape != nil {
		s.ladder.tape.Begin(inv.id, inv.ladderStart(time.Duration(now), t.override))
	}
	s.ladder.belongs(inv.id, t.actor)
	s.edge.queues.began()
	inv.trying(m)
	// decide returns Carry, Refuse or Wait; on Carry, step sends the INVITE to the first gateway.
	inv.step(inv.decide(now), nil, now)
}

// beginCall makes the transaction. The trunk's limit is already charged.
func (s *shard) beginCall(f transport.Flow, m *message.Message, top *topology, t *trunk, key, id uint64, now call.Instant) *invite {
	inv := s.newInvite()
	s.txs.adopt(inv, key, id, returnFlow(f, &m.Via))
	s.current = inv
	inv.topology, inv.trunk, inv.source, inv.viaPort = top, t, f.Peer, m.Via.Port
	inv.id, inv.trunkID = s.edge.newCallID(), t.id
	inv.forCall, inv.fromTrunk, inv.actor = inv.id, t, t.actor
	inv.transport, inv.listener = f.Proto.String(), top.listeners[f.Listener].name
	inv.request = s.buffers.holdMessage(m)
	inv.arrived = s.edge.wall(now)
	inv.tcpUntil = call.Never
	inv.sips = isScheme(m, "sips")
	inv.places.held, inv.inflight = records.HeldTrunk, true
	s.edge.metrics.InFlight.Add(1)
	inv.call.Begin(now, f.Proto != transport.UDP, top.setup)
	return inv
}

// trying sends the immediate 100 (section 8.2.6.1): upstreams try elsewhere
// when they have heard nothing for a second or three.
func (inv *invite) trying(m *message.Message) {
	s := inv.shard
	s.out = m.AppendReply(s.out[:0], 100, "Trying", nil, inv.source, nil)
	inv.last = s.buffers.keep(inv.last, s.out)
	s.wire.respond(&inv.returnPath, s.out)
}

// routingCall is what routing.Decide needs to know of an INVITE.
func (t *trunk) routingCall(m *message.Message) (rc routing.Call, emergency bool) {
	rc = routing.Call{Trunk: t.id, Draw: rand.Uint64()}
	dialled, err := t.Profile.Called(m, t.Plan)
	if err == nil {
		rc.To = dialled.Number
	}
	rc.From = t.Profile.Caller(m, t.Plan, t.identity)
	if t.override {
		rc.Forced = t.Profile.Forced(m)
	}
	rc.PSAP = t.psap && profile.PSAPCallback(m)
	return rc, err == profile.ErrEmergency
}

// checkRoutes refuses routes that this edge has not given out (section 16.4; an
// edge that followed them would be an open relay). A Route that names only us
// is what an outbound-proxy setting writes, and harmless.
func (s *shard) checkRoutes(m *message.Message, top *topology) (code int, reason string) {
	for value := range m.Values(message.KRoute) {
		na, err := message.ParseNameAddr(value)
		if err != nil {
			return 400, "Bad Route"
		}
		u, err := message.ParseURI(na.URI)
		if err != nil {
			return 400, "Bad Route"
		}
		if top.border.Own(u.Host, u.Port) < 0 || len(u.User) > 0 {
			return 403, "Preloaded Route Refused"
		}
	}
	return 0, ""
}

// merged recognises a request that came on two ways (section 8.2.2.2). From
// another address of the trunk it is the provider's own retry, and a new call:
// so there may be several under the key, and any of them counts.
func (ts *transactions) merged(key uint64, f transport.Flow) bool {
	for tx := ts.servers[key]; tx != nil; tx = tx.head().next {
		inv, ok := tx.(*invite)
		if ok && inv.call.State() == call.Proceeding && inv.source.Addr() == f.Peer.Addr() {
			return true
		}
	}
	return false
}
