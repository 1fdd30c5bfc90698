package sipedge

import (
	"bytes"
	"errors"

	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/transport"
)

// wire is how a shard's messages leave: over the connection that there is, or a new one.
type wire struct {
	shard   *shard
	patched []byte
}

// next sends one request to a next hop, and says by which flow. A connection
// that turns out to be gone is replaced once.
func (wr *wire) next(n nextHop, b []byte) (transport.Flow, error) {
	flow, err := wr.flowBack(n)
	if err == nil {
		if err = wr.send(flow, 0, b); errors.Is(err, transport.ErrGone) {
			if flow, err = wr.flowBack(n); err == nil {
				err = wr.send(flow, 0, b)
			}
		}
	}
	wr.shard.edge.sent(flow, err)
	return flow, err
}

// flowBack is the flow to a next hop: a connection that its peer has opened to us,
// before one of our own.
func (wr *wire) flowBack(n nextHop) (transport.Flow, error) {
	switch n.proto {
	case transport.UDP:
		return transport.Flow{Listener: uint8(n.listener), Peer: n.addr, Local: n.local}, nil
	case transport.Inside:
		return inside(uint8(n.listener)), nil
	}
	if f, ok := wr.accepted(n); ok {
		return f, nil
	}
	return wr.shard.edge.layer.Connect(n.proto, uint8(n.listener), n.addr, n.tls)
}

// accepted finds a live connection that the peer of a next hop has opened: of the
// other server that its route names, the one that the call came over, or any other
// of the same peer.
func (wr *wire) accepted(n nextHop) (transport.Flow, bool) {
	layer := wr.shard.edge.layer
	if !n.over.IsValid() {
		return layer.Accepted(n.proto, n.addr)
	}
	if n.addr.Addr() != n.over.Addr() {
		if f, ok := layer.From(n.proto, n.addr.Addr()); ok {
			return f, true
		}
	}
	if f, ok := layer.Accepted(n.proto, n.over); ok {
		return f, true
	}
	switch {
	case n.subject != "" && n.proto == transport.TLS:
		return layer.Proving(n.subject)
	case n.shared:
		return transport.Flow{}, false
	}
	return layer.From(n.proto, n.over.Addr())
}

// flowTo is the flow of a request to a target.
func (wr *wire) flowTo(t gateway.Target, out int) (transport.Flow, error) {
	if t.Proto == transport.Inside {
		return inside(uint8(out)), nil
	}
	if t.Proto == transport.UDP {
		return transport.Flow{Listener: uint8(out), Peer: t.Addr}, nil
	}
	return wr.shard.edge.layer.Connect(t.Proto, uint8(out), t.Addr, t.TLS)
}

// respond sends a response back to where the request came from (section
// 18.2.2): over the same connection, or when that is gone over another one of the
// same peer, or a new one to the port that its Via names.
func (wr *wire) respond(to *returnPath, b []byte) {
	f := to.flow
	b = wr.feedback(f, b)
	err := wr.send(f, to.actor, b)
	if f.Proto == transport.UDP || !errors.Is(err, transport.ErrGone) {
		wr.shard.edge.sent(f, err)
		return
	}
	port := to.viaPort
	if port == 0 {
		port = defaultPort(f.Proto)
	}
	next := nextHop{addr: netipPort(f.Peer, port), proto: f.Proto, listener: int(f.Listener), over: f.Peer, tls: wr.shard.edge.topology.Load().upstreamTLS}
	if to.fromTrunk != nil {
		next.expect(to.fromTrunk)
	}
	flow, err := wr.flowBack(next)
	if err == nil {
		err = wr.send(flow, to.actor, b)
	}
	wr.shard.edge.sent(flow, err)
}

// send sends one message on a flow and shows it.
func (wr *wire) send(f transport.Flow, who ladder.Actor, b []byte) error {
	wr.shard.ladder.message(true, f, who, b, true)
	if f.Proto == transport.Inside {
		wr.shard.testlines.inbox = append(wr.shard.testlines.inbox, posted{bytes.Clone(b), f.Listener})
		return nil
	}
	err := wr.shard.edge.layer.Send(f, b)
	if err != nil {
		wr.shard.ladder.note("not sent: ", err.Error())
	}
	return err
}

// returnPath is where the responses to a request go.
type returnPath struct {
	flow      transport.Flow
	viaPort   uint16       // port of the request's Via, for a connection that must be made anew
	fromTrunk *trunk       // nil when the request came from the called side
	actor     ladder.Actor // the trunk in ladders; none inside a dialog, where its address tells
}

// returnFlow is the way of a response: over UDP to the source address, and to the
// port of the sent-by unless rport asks for the source port (section 18.2.2,
// RFC 3581 section 4).
func returnFlow(f transport.Flow, v *message.Via) transport.Flow {
	if f.Proto != transport.UDP || v.RPort {
		return f
	}
	port := v.Port
	if port == 0 {
		port = defaultPort(f.Proto)
	}
	f.Peer = netipPort(f.Peer, port)
	return f
}
