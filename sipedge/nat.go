package sipedge

import (
	"slices"

	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/transport"
)

// A trunk with nat: true is reached only where its messages come from. The ports in its Via and
// the addresses in its Contact and Record-Route are passed on, but nothing is sent to them.

// forceRPort treats a request from behind a NAT as if it had asked for rport (RFC 3581). A challenge
// must arrive before the trunk is known, so one trunk with nat at the source is enough.
func (e *Edge) forceRPort(f transport.Flow, m *message.Message) {
	if top := e.topology.Load(); top.hasNAT && !m.Via.RPort {
		m.Via.RPort = slices.ContainsFunc(top.trunksAt(f, e.namesOf(f)), func(t *trunk) bool { return t.nat })
	}
}

// followNAT sends later requests for the caller to the source of its newest request, because a NAT
// may change its mapping during a call. It must run before the request's CSeq is recorded.
func (d *dialogRouter) followNAT(f transport.Flow, m *message.Message, top *topology, p *dialogRequest) {
	if p.dialog == nil || p.trunk == nil || !p.trunk.nat || p.Token.Direction != token.ToCallee {
		return
	}
	// After a restart the recorded CSeq is a guess.
	newest := m.CSeq > p.dialog.cseq[byCaller] || p.dialog.taken
	if flow := &p.dialog.flows[byCaller]; newest && f.Proto == transport.UDP && flow.Proto == transport.UDP && slices.Contains(top.trunksAt(f, nil), p.trunk) {
		*flow = f
	}
}
