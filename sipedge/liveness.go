package sipedge

import (
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/records"
)

// A dialog can end without a BYE: its 2xx is never acknowledged (RFC 3261 section 13.3.1.4), or a
// request in it gets 481 or times out (section 12.2.1.2). The edge then frees the call's slots and
// writes its CDR. Route tokens stay valid, so parties that still talk can still hang up.

// livenessTimeout is how long a party may take to show that it has the dialog. It covers the 32 s
// of retransmissions of a 2xx.
const livenessTimeout = call.Instant(time.Minute)

// Q.850 causes in the CDRs of answered calls.
const (
	causeNormal           = 16
	causeTemporaryFailure = 41 // what RFC 3398 maps 481 to
	causeTimerExpired     = 102
)

// liveness is a pending check that one party of a dialog is still there.
type liveness struct {
	deadline call.Instant // 0: no check is pending
	party    int          // byCaller or byCallee
	acked    bool         // the caller has confirmed the dialog
	unacked  bool         // the callee has retransmitted its 2xx for 16 s or more
	packets  [2]uint64    // RTP of each party at the previous deadline
}

var overUnresponsive = tooLong{"call party is not responding", "no ACK or no response"}

// sender returns the party that sends requests in a direction.
func sender(to token.Direction) int {
	if to == token.ToCaller {
		return byCallee
	}
	return byCaller
}

// owning returns the dialog that a request in a direction, or its response, belongs to. It returns
// nil if the dialog is not remembered here, or the message belongs to another fork.
func (ds *dialogTable) owning(id callID, to token.Direction, m *message.Message) *dialog {
	if d := ds.up[id]; d != nil && d.owns(to, m) {
		return d
	}
	return nil
}

// arm sets the dialog's timer to its earliest deadline.
func (ds *dialogTable) arm(d *dialog) {
	due := min(d.until, d.session.until)
	if d.live.deadline != 0 {
		due = min(due, d.live.deadline)
	}
	ds.shard.txs.timers.set(d, due)
}

// suspect starts a check of a party, unless one is pending.
func (ds *dialogTable) suspect(d *dialog, party int, now call.Instant) {
	if d.live.deadline == 0 {
		d.live.deadline, d.live.party, d.live.packets = now+livenessTimeout, party, d.packets()
		ds.arm(d)
	}
}

// confirm records that a party has the dialog. The timer is left to expire, which is cheaper than moving it.
func (l *liveness) confirm(party int) {
	l.acked = l.acked || party == byCaller
	if l.party == party {
		l.deadline, l.unacked = 0, false
	}
}

// noteRepeatedAnswer records a retransmission of the 2xx that established a dialog age ago. After a
// restart it is the only sign that the ACK is still missing. A late one shows that the ACKs forwarded
// so far were lost, and the caller must send another.
func (ds *dialogTable) noteRepeatedAnswer(id callID, m *message.Message, age time.Duration, now call.Instant) {
	switch d := ds.owning(id, token.ToCallee, m); {
	case d == nil || m.Status/100 != 2:
	case !d.live.acked:
		ds.suspect(d, byCaller, now)
		d.live.unacked = now >= d.live.deadline-livenessTimeout+call.Instant(call.Lifetime/2)
	case age >= call.Lifetime/2:
		ds.suspect(d, byCaller, now)
	}
}

// noteResult applies the final status of a request in a dialog; a timeout counts as 408.
func (ds *dialogTable) noteResult(d *dialog, to token.Direction, method message.Method, code int, now call.Instant) {
	if d == nil {
		return
	}
	responder := byCaller + byCallee - sender(to)
	refresh := method == message.INVITE || method == message.UPDATE
	switch {
	case code == 481 && refresh:
		ds.shard.ladder.note("released: the peer no longer has the dialog")
		ds.endWithCause(d, records.ByEdge, causeTemporaryFailure, now)
	case code == 408 && refresh, code == 481 && (method == message.INFO || method == message.OPTIONS):
		ds.suspect(d, responder, now)
	case code != 408 && code != 481: // of other methods these concern only a subscription or a transaction (RFC 5057)
		d.live.confirm(responder)
	}
}

// checkLiveness ends a dialog whose check has expired. A BYE is sent only if the callee evidently
// got no ACK or the call loses its media relay; otherwise it may go on through another edge.
func (ds *dialogTable) checkLiveness(d *dialog, now call.Instant) {
	l := &d.live
	if l.deadline == 0 || now < l.deadline {
		ds.arm(d)
		return
	}
	if p := d.packets(); p[byCaller] > l.packets[byCaller] && p[byCallee] > l.packets[byCallee] {
		l.deadline, l.packets = now+livenessTimeout, p // the parties are talking
		ds.arm(d)
		return
	}
	if l.unacked || d.media != nil {
		ds.hangUp(d, overUnresponsive, now)
	} else {
		ds.shard.edge.log.Info("call released: a party is not responding", "call", d.id.String(), "acknowledged", l.acked)
	}
	ds.endWithCause(d, records.ByEdge, causeTimerExpired, now)
}

// packets returns the number of RTP packets that each party of an anchored call has sent.
func (d *dialog) packets() (n [2]uint64) {
	if d.media == nil || d.media.line || d.media.session == nil {
		return n
	}
	for _, s := range streams(d.media.session) {
		n[byCaller] += s.Caller.Packets
		n[byCallee] += s.Callee.Packets
	}
	return n
}
