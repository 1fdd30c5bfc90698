package sipedge

import (
	"math/rand/v2"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/transport"
)

// responder sends responses of this edge's own to requests for which there is no
// transaction.
type responder struct{ shard *shard }

// reject refuses a request that cannot be served as it is. On a trunk whose sources are wide
// the sender may be anybody, and only so many per second are answered.
func (r *responder) reject(f transport.Flow, m *message.Message, t *trunk, why string, no refusal, now call.Instant) {
	if t != nil && t.anywhere && !r.shard.edge.strangers.mayAnswer(t, f, r.shard.edge.wall(now)) {
		return
	}
	r.shard.edge.alerts.refusal(t, why, "", f)
	no.because, no.trunk = routing.Because(why), t
	r.refuse(f, m, no)
}

// answer sends a response without keeping a transaction. Its To tag is a keyed hash, by which
// its ACK is recognised.
func (r *responder) answer(f transport.Flow, m *message.Message, code int, phrase string, lines []byte) {
	r.refuse(f, m, refusal{code: code, phrase: phrase, lines: lines})
}

// refuse is answer for a request that is not served; the refusal is recorded with its reason.
// The name under which it is found is returned, nothing when it is one too many to be kept.
func (r *responder) refuse(f transport.Flow, m *message.Message, no refusal) (kept callID) {
	b := r.reply(f, m, no.code, no.phrase, no.lines)
	kept = r.shard.reporter.refused(f, m, &no, b)
	r.sendReply(f, m, b)
	return kept
}

func (r *responder) reply(f transport.Flow, m *message.Message, code int, phrase string, lines []byte) []byte {
	tag := r.shard.rewrite.Tag(r.shard.border(), m)
	r.shard.out = m.AppendReply(r.shard.out[:0], code, phrase, tag[:], f.Peer, lines)
	return r.shard.out
}

func (r *responder) sendReply(f transport.Flow, m *message.Message, b []byte) {
	// The response goes over the connection that the request came on, or not at all: a peer
	// that closes it must not make the edge open one to a port of the peer's choice.
	to := returnFlow(f, &m.Via)
	r.shard.edge.sent(to, r.shard.wire.send(to, r.shard.ladder.peer, r.shard.wire.feedback(f, b)))
}

// refuseCall refuses a call before it is decided, and its retransmissions too, which may be
// queued already. Were one of them carried when there is room again, a telephone would ring
// although the upstream has gone on to its next route.
func (r *responder) refuseCall(f transport.Flow, m *message.Message, t *trunk, asked *routing.Call, o profile.Outcome, because routing.Because, key, id uint64, now call.Instant) {
	a := t.Profile.Final(o)
	r.shard.edge.alerts.turnedAway(t, o, because)
	kept := r.refuse(f, m, refusal{code: a.Code, phrase: a.Reason, lines: r.finalLines(t, a, because), because: because, outcome: o.String(), trunk: t})
	r.shard.txs.completed.remember(key, completedTx{id: id, code: uint16(a.Code), outcome: o, trunk: t.hash}, now)
	if o != profile.Loop { // that call was told of when it first came
		r.shard.reporter.turnedAway(CallLine{Trunk: t.id, From: asked.From, To: asked.To, Decision: routing.Refuse(routing.RetryElsewhere, because), Because: because, Outcome: o.String(), Code: a.Code}, kept)
	}
}

// repeat answers a retransmission with the status of its completed transaction. A refused call gets its
// cause and a Retry-After again: a 503 without one counts as a 500 (RFC 3261 section 21.5.4).
func (r *responder) repeat(f transport.Flow, m *message.Message, done completedTx) {
	code := int(done.code)
	phrase, lines := message.ReasonPhrase(code), []byte(nil)
	if t := r.shard.edge.topology.Load().trunkByHash[done.trunk]; t != nil {
		if a := t.Profile.Final(done.outcome); a.Code == code { // a reload may have changed the profile
			phrase, lines = a.Reason, r.finalLines(t, a, "")
		}
	}
	r.sendReply(f, m, r.reply(f, m, code, phrase, lines))
}

// finalLines are the header lines of a final response of our own.
func (r *responder) finalLines(t *trunk, a profile.Answer, because routing.Because) []byte {
	a.RetryAfter = retryAfterSpread(a.RetryAfter, rand.Int64N)
	r.shard.lines = profile.AppendRetryAfter(r.shard.lines[:0], a)
	if t == nil || !t.diagnostics {
		because = ""
	}
	r.shard.lines = profile.AppendReason(r.shard.lines, a, because)
	return r.shard.lines
}

// line returns one header line; it is valid until the next call.
func (r *responder) line(name string, value []byte) []byte {
	r.shard.lines = append(append(append(r.shard.lines[:0], name...), value...), "\r\n"...)
	return r.shard.lines
}

// retryAfterSpread adds a random part to Retry-After, so that peers do not all come back in the
// same second.
func retryAfterSpread(d time.Duration, chance func(int64) int64) time.Duration {
	if d < time.Second {
		return d
	}
	return d + time.Duration(chance(int64(d/time.Second)+1))*time.Second
}

// refusal is a response of our own to a request that becomes no call, and why.
type refusal struct {
	code    int
	phrase  string
	lines   []byte          // further header lines
	because routing.Because // "": the request cannot be served as it is
	detail  []byte          // what of the request that is about
	outcome string          // "": refusedOutcome
	trunk   *trunk          // nil: the one that the source belongs to
}
