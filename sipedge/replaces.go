package sipedge

import (
	"bytes"
	"context"
	"hash/maphash"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/records"
)

// An INVITE with Replaces (RFC 3891) or Join (RFC 3911) refers to a dialog that only one gateway
// has. It goes to that gateway, whichever side serves the number by now.

const becauseReplaces routing.Because = "replaces"

// replacesWait bounds the wait for the shard of the replaced call.
const replacesWait = time.Second

var dialogHeaders = message.NewHeaderSet("Replaces", "Join")

// replacement is the state of an INVITE that refers to another call.
type replacement struct {
	found  atomic.Pointer[replacedCall] // written without the shard's lock
	pinned *replacedCall                // the decision follows it; nil if not
}

// replacedCall is where the call that an INVITE refers to has gone.
type replacedCall struct {
	route       routing.RouteID
	gateway     routing.GatewayID
	addr        netip.AddrPort
	number      e164.Number
	destination routing.Destination
}

// findReplaced parks an INVITE that refers to another call while that call is looked up. It may
// belong to another shard, and a shard never takes a second lock.
func (inv *invite) findReplaced(now call.Instant) (ev call.Event, parked bool) {
	headers := inv.request.Headers
	i := slices.IndexFunc(headers, func(h message.Header) bool { return dialogHeaders.Has(&h) })
	if i < 0 || inv.replaces != nil {
		return ev, false
	}
	callID, params, _ := bytes.Cut(bytes.Clone(headers[i].Value), []byte(";"))
	callID = bytes.TrimSpace(callID)
	fromTag, _ := message.Param(params, "from-tag")
	toTag, _ := message.Param(params, "to-tag")
	r, owner, trunk := new(replacement), inv.shard.edge.shardOf(callID), inv.trunkID
	inv.replaces = r
	inv.decideAfter(replacesWait, func(context.Context) {
		owner.mu.Lock()
		defer owner.mu.Unlock()
		// Some user agents swap the tags.
		found := owner.dialogs.confirmed(callID, fromTag, toTag)
		if found == nil {
			found = owner.dialogs.confirmed(callID, toTag, fromTag)
		}
		if found == nil {
			found = owner.txs.early(callID, fromTag, trunk)
		}
		r.found.Store(found)
	})
	return call.Event{Kind: call.Wait, At: now + call.Instant(replacesWait)}, true
}

// dialogKey hashes a SIP dialog ID.
func (ds *dialogTable) dialogKey(callID, callerTag, calleeTag []byte) uint64 {
	seed := ds.shard.txs.seed
	return maphash.Bytes(seed, callID) ^ maphash.Bytes(seed, callerTag)<<1 ^ maphash.Bytes(seed, calleeTag)<<2
}

// confirmed finds an answered call by its SIP dialog ID.
func (ds *dialogTable) confirmed(callID, callerTag, calleeTag []byte) *replacedCall {
	d := ds.bySIP[ds.dialogKey(callID, callerTag, calleeTag)]
	var r records.Dialog
	if d == nil || r.Decode(d.record) != nil || !bytes.Equal(r.SIPCallID, callID) {
		return nil
	}
	found := &replacedCall{r.Route, r.Gateway, r.Callee.Flow.Peer, r.PublicNumber, r.Destination}
	if i := slices.IndexFunc(r.Attempts, func(a records.Attempt) bool { return a.Code/100 == 2 }); i >= 0 {
		found.addr = r.Attempts[i].Address // the gateway, not a server behind it
	}
	return found
}

// early finds a ringing call of a trunk. Such lookups are rare, so there is no index for them.
func (ts *transactions) early(callID, callerTag []byte, trunk routing.TrunkID) *replacedCall {
	for _, tx := range ts.servers {
		for ; tx != nil; tx = tx.head().next {
			inv, ok := tx.(*invite)
			if ok && inv.trunkID == trunk && !inv.rang.IsZero() && inv.call.State() == call.Proceeding &&
				bytes.Equal(inv.request.CallID, callID) && bytes.Equal(inv.request.FromTag, callerTag) {
				l := &inv.legs[len(inv.legs)-1]
				return &replacedCall{l.gateway.route.ID, l.gateway.id, l.addr, inv.asked.To, inv.destination}
			}
		}
	}
	return nil
}

// pinToReplaced overrides the decision with the gateway of the replaced call, unless the number is
// blocked. A Request-URI that is no number of ours, such as the callee's Contact, gets the number of
// the replaced call: a gateway that ignores Replaces must not be made to dial anything else.
func (inv *invite) pinToReplaced() {
	if inv.replaces == nil {
		return
	}
	found := inv.replaces.found.Load()
	if found == nil {
		inv.searchOtherSide()
		return
	}
	r, d := inv.topology.routes[found.route], &inv.decision
	order, ok := found.order(r)
	if !ok {
		return
	}
	if d.Kind == routing.KindRefuse && d.Intent != routing.Blocked && inv.asked.To != found.number {
		inv.asked.To = found.number
		*d = routing.Decide(&inv.topology.routing, inv.at, inv.asked)
	}
	if d.Intent == routing.Blocked {
		return
	}
	pinned := routing.RouteTo(&r.Route, order, becauseReplaces)
	if r.Authority == routing.Legacy {
		pinned.Destinations.Legacy = found.destination
	} else {
		pinned.Destinations.SpeakOps = found.destination
	}
	pinned.PublicNumber, pinned.PortingState, pinned.Revision = inv.asked.To, d.PortingState, d.Revision
	*d, inv.replaces.pinned = pinned, found
}

// order returns the gateway order that leads to the call. It returns false if a reload has removed that path.
func (c *replacedCall) order(r *route) (routing.Order, bool) {
	switch {
	case r == nil:
		return routing.Order{}, false
	case c.destination.IsURI():
		return routing.Order{}, r.destinationPeer != nil
	}
	at := slices.IndexFunc(r.gateways, func(g *gatewayPeer) bool { return g.id == c.gateway })
	return routing.Order{N: 1, At: [routing.MaxAttempts]uint16{uint16(max(at, 0))}}, at >= 0
}

// searchOtherSide prepares a rescue for an INVITE that refers to a call of another edge. If the
// number has flipped, that call may have begun on the other side.
func (inv *invite) searchOtherSide() {
	d := &inv.decision
	if d.Kind != routing.KindRoute || d.Because != routing.Cut && d.Because != routing.RolledBack || inv.asked.PSAP {
		return
	}
	asked := inv.asked
	asked.Forced = d.Authority.Other()
	if other := routing.Decide(&inv.topology.routing, inv.at, asked); other.Kind == routing.KindRoute && other.Authority == asked.Forced {
		d.Rescue, d.RescueOrder, d.RescueBecause = other.Route, other.Order, becauseReplaces
	}
}

// adjust narrows the targets of a pinned INVITE to the address that has the call. If this edge does
// not know the call, each address is tried until one does not answer 481.
func (r *replacement) adjust(t *targetList, d *routing.Decision, rules *call.Rules) *call.Rules {
	if r == nil || len(t.plans) == 0 {
		return rules
	}
	if r.pinned != nil {
		i := max(0, slices.IndexFunc(t.plans, func(p plan) bool { return p.target.Addr == r.pinned.addr }))
		t.list[0], t.plans[0] = t.list[i], t.plans[i]
		t.plans[0].target.Addr = r.pinned.addr // DNS may no longer list it
		t.cut(1)
		return rules
	}
	searching, unknown := *rules, call.NewCodes(481)
	for i, bits := range unknown {
		searching.FailoverOn[i] |= bits
	}
	if d.RescueBecause == becauseReplaces {
		searching.RescueOn, searching.RescueSilent = unknown, false
	}
	for i := range t.list {
		t.list[i].Gateway = i
	}
	return &searching
}
