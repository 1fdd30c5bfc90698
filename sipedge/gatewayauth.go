package sipedge

import (
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/egress"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
)

// This file answers the digest challenges of gateways. prove.go challenges trunks.

// challenged is an INVITE transaction that ended with a challenge and was replaced by a
// retry. It remains to acknowledge retransmissions of the challenge.
type challenged struct {
	key uint64
	ack []byte
}

// retry returns the request sent with credentials for the challenge m, and its new branch and
// key. The result is nil if the credentials are rejected. sent remains parsed in s.spare.
func (s *shard) retry(auth *egress.Authenticator, sent []byte, m *message.Message, id callID) ([]byte, rewrite.Branch, uint64) {
	if s.spare.Parse(sent) != nil {
		return nil, rewrite.Branch{}, 0
	}
	branch, key, forwarded := s.rewrite.RetryBranch(s.border(), &s.spare)
	if !forwarded {
		branch, key = ownBranch()
	}
	request, ok := auth.Retry(nil, &s.spare, m, &branch)
	if !ok {
		return nil, branch, key
	}
	if s.ladder.tape != nil && id != (callID{}) {
		s.ladder.tape.Guard(id)
	}
	return request, branch, key
}

// answerChallenge acknowledges the challenge m and sends the leg's INVITE again with
// credentials. It returns false if the challenge is the leg's final response.
func (l *leg) answerChallenge(m *message.Message, now call.Instant) bool {
	inv, s := l.inv, l.inv.shard
	if !inv.call.MayRetry(l.n) {
		return false
	}
	request, branch, key := s.retry(l.auth, l.sent, m, inv.id)
	if request == nil {
		s.ladder.note("the gateway rejected the credentials")
		return false
	}
	ack := s.spare.AppendAck(nil, ackTo(&s.spare, m))
	l.challenged = append(l.challenged, challenged{l.key, ack})
	l.sendOn(ack)
	l.branch, l.key, l.sent = branch, key, s.buffers.keep(l.sent, request)
	l.heard, l.ringing, l.resent = false, false, false
	s.txs.clients[key] = client{inv, l.n}
	l.sendOn(l.sent)
	inv.step(call.Event{Kind: call.Retry, Branch: l.n}, nil, now)
	return true
}

// absorb handles a response to a transaction of the leg that a retry has replaced, and
// reports whether m was one.
func (l *leg) absorb(key uint64, m *message.Message) bool {
	for _, c := range l.challenged {
		if c.key == key {
			l.inv.shard.ladder.belongs(l.inv.id, l.actor())
			if m.Status >= 300 {
				l.sendOn(c.ack)
			}
			return true
		}
	}
	return false
}

// answerChallenge sends the exchange's request again with credentials. It returns false if
// the challenge m is the final response.
func (x *exchange) answerChallenge(m *message.Message, now call.Instant) bool {
	s := x.shard
	if !x.state.MayRetry() {
		return false
	}
	request, branch, key := s.retry(x.auth, x.request.Sent, m, x.forCall)
	if request == nil {
		return false
	}
	delete(s.txs.clients, x.client)
	x.branch, x.client, x.resent, x.request.Sent = branch, key, false, s.buffers.keep(x.request.Sent, request)
	s.txs.clients[key] = client{x, 0}
	ev := call.Event{Kind: call.Retry}
	var err error
	if x.down, err = s.wire.next(x.next, x.request.Sent); err != nil {
		ev.Kind = call.Broken
	}
	x.step(ev, nil, now)
	return true
}

// finalCode returns the code by which the state machines judge a response. A gateway that
// rejects the edge's credentials is as unusable as one that sends 503: the call fails over,
// and the challenge never reaches the caller, who could not answer it.
func finalCode(auth *egress.Authenticator, m *message.Message) int {
	if auth != nil && egress.IsChallenge(m.Status) {
		return 503
	}
	return m.Status
}
