package sipedge

import (
	"slices"

	"github.com/speakops/sipedge/sipedge/records"
)

// keySealer encrypts the SRTP keys in dialog records with edge.token_keys.
type keySealer struct{ edge *Edge }

// keySealerContext takes the place of the Call-ID that sealed text is bound to. No header
// can contain an empty line, so a peer cannot have saved keys opened as a hidden Contact.
var keySealerContext = []byte("\n\nsrtp keys")

func (s keySealer) Seal(dst, plain []byte) []byte {
	return s.edge.topology.Load().border.Ring.SealText(dst, plain, keySealerContext)
}

func (s keySealer) Open(sealed []byte) ([]byte, error) {
	return s.edge.topology.Load().border.Ring.OpenText(nil, sealed, keySealerContext)
}

// restore reopens the media of a dialog from the previous run, and returns nil if it had
// none. A dialog whose media cannot be restored is anchored again by its next offer.
func (as *anchors) restore(r *records.Dialog, t *trunk) *anchor {
	e := as.shard.edge
	if len(r.Media) == 0 || t == nil || e.relay == nil {
		return nil
	}
	top := e.topology.Load()
	var g *gatewayPeer
	if i := slices.IndexFunc(top.gateways, func(g *gatewayPeer) bool { return g.id == r.Gateway }); i >= 0 {
		g = top.gateways[i]
	}
	a := &anchor{
		id: r.Call, shard: as.shard, trunk: t,
		caller: e.callerSide(top, t, top.listenerByName(r.Caller.Flow.Listener), r.Caller.Flow.Peer.Addr()),
		callee: e.calleeSide(top, g, top.listenerByName(r.Callee.Flow.Listener), r.Callee.Flow.Peer.Addr()),
	}
	as.shard.mu.Lock() // the relay may report on the session as soon as it exists
	defer as.shard.mu.Unlock()
	var err error
	if a.session, err = e.relay.Restore(a, a.caller, a.callee, r.Media); err != nil {
		e.log.Warn("cannot restore media after restart; the call has no audio until its next SDP offer", "call", r.Call.String(), "error", err)
	}
	as.calls[a.id] = a
	return a
}
