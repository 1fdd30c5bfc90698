package sipedge

import (
	"crypto/rand"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/transport"
)

// ownOptions are the optional settings of a request that the edge originates.
type ownOptions struct {
	done   func(code int)        // receives the final status code, or 0 for none
	dialog *egress.Dialog        // translates a request to a gateway, and finds its credentials
	auth   *egress.Authenticator // answers challenges outside a dialog
}

// sendOwn sends a request of our own.
func (s *shard) sendOwn(req *message.Request, next nextHop, o ownOptions, now call.Instant) {
	top := s.edge.topology.Load()
	if o.dialog != nil {
		o.auth = s.prepareHop(top, o.dialog, &next)
	}
	x := &exchange{topology: top, method: req.Method, done: o.done, next: next, auth: o.auth}
	x.forCall = s.ladder.call
	if o.done == nil {
		x.done = func(int) {}
	}
	x.branch, x.client = ownBranch()
	req.Via = s.rewrite.Via(&top.border, next.listener, &x.branch)
	s.out = req.Append(s.out[:0])
	if o.dialog != nil {
		s.translateOwn(top, o.dialog)
	}
	x.request.Sent = s.buffers.hold(s.out)
	s.txs.adopt(x, x.client, x.client, transport.Flow{})
	s.txs.clients[x.client] = client{x, 0}
	x.state.Begin(now, true, next.proto != transport.UDP, true)
	flow, err := s.wire.next(next, x.request.Sent)
	x.down = flow
	if err != nil {
		x.step(call.Event{Kind: call.Broken}, nil, now)
		return
	}
	s.txs.timers.set(x, x.state.Next())
}

// ownBranch is a branch of a request of our own: nothing but chance in it.
func ownBranch() (rewrite.Branch, uint64) {
	var chance rewrite.BranchData
	rand.Read(chance[:])
	return chance.Branch()
}
