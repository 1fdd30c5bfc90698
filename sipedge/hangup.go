package sipedge

import (
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// tooLong is why the edge hangs up a call.
type tooLong struct{ log, text string }

var (
	overDuration = tooLong{"call exceeded its maximum duration", "call duration limit"}
	overSession  = tooLong{"session timer expired", "session timer expired"}
	overRestart  = tooLong{"test line call was interrupted by a restart", "edge was restarted"}
	overSilence  = tooLong{"media inactivity timeout", "no media"}
)

// hangUp sends a BYE to both sides, as each would get it from the other
// (section 15.1.1): the other's tag, and one more than its last CSeq.
func (ds *dialogTable) hangUp(d *dialog, why tooLong, now call.Instant) {
	var r records.Dialog
	if err := r.Decode(d.record); err != nil || r.Cut {
		ds.shard.edge.log.Warn(why.log+"; releasing the call without BYE because its dialog record is incomplete", "call", d.id.String())
		return
	}
	ds.shard.edge.log.Info(why.log+"; hanging up", "call", d.id.String(), "trunk", r.Trunk)
	ds.sendBye(d, &r, &r.Caller, r.To, r.From, d.cseq[byCallee]+1, why, now)
	ds.sendBye(d, &r, &r.Callee, r.From, r.To, d.cseq[byCaller]+1, why, now)
}

func (ds *dialogTable) sendBye(d *dialog, r *records.Dialog, to *records.End, from, toValue []byte, cseq uint32, why tooLong, now call.Instant) {
	if len(to.Contact) == 0 {
		return
	}
	top := ds.shard.edge.topology.Load()
	uri := to.Contact
	req := message.Request{
		Method: message.BYE, URI: to.Contact, From: from, To: toValue, CallID: r.SIPCallID, CSeq: cseq,
		Extra: []byte("Reason: Q.850;cause=102;text=\"" + why.text + "\"\r\n"),
	}
	for first := range message.SplitValues(to.Routes) {
		req.Routes, uri = [][]byte{to.Routes}, rewrite.FirstURI(first)
		break
	}
	u, err := message.ParseURI(uri)
	if err != nil {
		return
	}
	end := farEnd{side: token.ToCaller, at: to.Flow.Peer, proto: transport.Proto(to.Flow.Proto), trunk: top.trunkNamed(r.Trunk), route: token.ID(string(r.Route)), call: r.Call, dialog: d}
	var o ownOptions
	if to == &r.Callee {
		if d, ok := egress.Decode(r.Egress); ok {
			o.dialog = &d
		}
		end.side = token.ToCallee
		end.at, end.proto = top.recordedHop(to)
	} else {
		end.at = d.flows[byCaller].Peer
	}
	if missing := ds.shard.hops.resolve(&end, &u); missing != nil {
		ds.shard.names.wait(r.SIPCallID, missing, func(now call.Instant) {
			ds.shard.ladder.resume(r.Call, now)
			ds.sendBye(d, r, to, from, toValue, cseq, why, now)
		})
		return
	}
	if next, ok := ds.shard.hops.to(&end, &u, top.listenerByName(to.Flow.Listener), top); ok {
		ds.shard.sendOwn(&req, next, o, now)
	}
}
