package sipedge

import (
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
)

// seal makes the route token by which the callee's requests find the caller: where it receives
// responses, which need not be the port that it sends from.
func (l *leg) seal(m *message.Message, out int) {
	inv, top := l.inv, l.inv.topology
	t := token.Token{
		Direction: token.ToCaller,
		Call:      inv.id, Edge: top.edgeHash, Trunk: inv.trunk.hash, Route: l.gateway.route.hash,
		Authority: uint8(l.gateway.route.Authority), Flags: l.marks(), Revision: inv.decision.Revision, Number: uint64(inv.decision.PublicNumber),
		In: top.listeners[inv.flow.Listener].hash, Out: top.listeners[out].hash,
		Hop: inv.flow.Peer, HopProto: uint8(inv.flow.Proto),
		Expires: inv.expires(),
	}
	l.token = top.border.Ring.Seal(inv.shard.buffers.keep(l.token, nil), &t, m.CallID, m.FromTag)
}

// expires is when the route tokens of a call do: all of them at one time, so that a copy
// of an answer has the very token of the first.
func (inv *invite) expires() uint32 {
	return uint32(inv.arrived.Add(inv.topology.maxDuration + time.Hour).Unix())
}

// Marks in a route token.
const (
	flagRescued  = 1 << iota // an exception took the call to the other side
	flagPSAP                 // so did this one
	flagTrusted              // the gateway may know a caller who withholds its number
	flagSecret               // the caller withholds it, and the carrier has named it in From
	flagReplaces             // the call followed the one that it replaces to the other side
)

// marks are those of a leg in its route token.
func (l *leg) marks() (flags uint8) {
	inv := l.inv
	if l.gateway.trusted || inv.asked.PSAP { // an emergency service that calls back is to be known
		flags = flagTrusted
	}
	switch d := &inv.decision; {
	case l.gateway.route.Authority == d.Authority:
		return flags
	case d.RescueBecause == routing.PSAP:
		return flags | flagPSAP
	case d.RescueBecause == becauseReplaces:
		return flags | flagReplaces
	}
	return flags | flagRescued
}

// secrecy is the mark of a response in which the caller is anonymous.
func secrecy(m *message.Message) uint8 {
	if rewrite.Withheld(m.Value(message.KFrom)) {
		return flagSecret
	}
	return 0
}

// exceptionOf is the reason that a token's marks stand for, "" without one.
func exceptionOf(t *token.Token) routing.Because {
	switch {
	case t.Flags&flagPSAP != 0:
		return routing.PSAP
	case t.Flags&flagReplaces != 0:
		return becauseReplaces
	case t.Flags&flagRescued == 0:
		return ""
	case routing.RoutingAuthority(t.Authority) == routing.SpeakOps:
		return routing.RescueEarlyDisconnect
	}
	return routing.FallbackAfterCut
}
