package sipedge

import (
	"bytes"
	"net/netip"
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// cseqGap is more than the requests of one call that may have passed since its
// record was written. A CSeq may leave numbers out (RFC 3261 section 12.2.2),
// but a BYE of ours whose number is too low would be refused.
const cseqGap = 1 << 10

// lineGrace is when a call to a test line of the last run is hung up: once the
// sockets are there, and before anybody wonders at the silence.
const lineGrace = 2 * time.Second

// readopt takes over the dialogs of the last run: their places in limits, their
// longest duration, their CDR.
func (e *Edge) readopt(list []records.Dialog) {
	top := e.topology.Load()
	now := e.now()
	for i := range list {
		r := &list[i]
		s := e.shardOf(r.SIPCallID)
		d := &dialog{id: r.Call, trunk: top.trunkNamed(r.Trunk), tag: bytes.Clone(r.Callee.Tag), taken: true}
		d.cseq = [2]uint32{r.Caller.CSeq + cseqGap, r.Callee.CSeq + cseqGap}
		d.sipKey = s.dialogs.dialogKey(r.SIPCallID, r.Caller.Tag, r.Callee.Tag)
		d.record, _ = r.Append(nil)
		d.media = s.media.restore(r, d.trunk)
		d.flows = [2]transport.Flow{flowIn(&r.Caller), flowIn(&r.Callee)}
		if named, proto := top.recordedHop(&r.Callee); proto != transport.Inside {
			// The gateway may no longer be configured, or its name may lead elsewhere.
			e.named.note(r.Callee.Flow.Peer.Addr(), r.Expires)
			e.named.note(named.Addr(), r.Expires)
		}
		if a := r.Caller.Flow.Peer.Addr(); d.trunk != nil && d.trunk.resolved.Load() != nil { // its names may have moved
			if until, _ := top.formerSource(a); until.Before(r.Expires) {
				top.former.Insert(netip.PrefixFrom(a, a.BitLen()), r.Expires)
			}
		}
		d.places.retake(e, d.trunk, r)
		d.session.insert = d.trunk != nil && d.trunk.SessionTimer
		left := r.Expires.Sub(e.epoch)
		s.mu.Lock()
		until := max(now, call.Instant(left))
		if d.toTestLine = transport.Proto(r.Callee.Flow.Proto) == transport.Inside; d.toTestLine {
			until = min(until, now+call.Instant(lineGrace))
		}
		s.dialogs.remember(d, until)
		s.arm(now)
		s.mu.Unlock()
	}
	if len(list) > 0 {
		e.log.Info("dialogs restored after restart", "dialogs", len(list))
	}
}

// flowIn is the flow that a record knows: its connection is gone with the last run.
func flowIn(end *records.End) transport.Flow {
	return transport.Flow{Proto: transport.Proto(end.Flow.Proto), Peer: end.Flow.Peer}
}
