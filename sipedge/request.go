package sipedge

import (
	"bytes"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/transport"
)

// handleRequest finds what a request belongs to. The order of the checks is that of
// RFC 3261 section 16.3. The transaction match comes first, because ACK and CANCEL belong to
// a transaction whatever else is wrong with them.
func (s *shard) handleRequest(f transport.Flow, m *message.Message, now call.Instant) {
	key, id := s.txs.key(m), s.txs.id(&m.Via)
	match := s.txs.find(key, id)
	switch {
	case match != nil:
		s.handleMatched(match, f, m, now)
		return
	case m.Method == message.CANCEL:
		s.handleStrayCancel(f, m, key, id)
		return
	}
	if t, ok := s.txs.completed.find(key, id); ok {
		s.handleRetransmission(t, f, m, now)
		return
	}
	top := s.edge.topology.Load()
	if code, reason, extra := s.validate(m, top); code != 0 {
		if m.Method != message.ACK {
			why := refusedRequest
			if code == 420 {
				why = refusedExtension
			}
			s.replies.reject(f, m, top.trunkOf(f, s.edge.namesOf(f)), why, refusal{code: code, phrase: reason, lines: extra, detail: offendingPart(m, code)}, now)
		}
		return
	}
	if m.ToTag != nil {
		s.inDialog.handle(f, m, top, key, id, now)
		return
	}
	switch m.Method {
	case message.ACK: // without a To tag it acknowledges nothing
	case message.INVITE:
		s.handleNewInvite(f, m, top, key, id, now)
	case message.OPTIONS:
		s.handleOptions(f, m, top, now)
	default:
		s.replies.reject(f, m, top.trunkOf(f, s.edge.namesOf(f)), refusedMethod, refusal{code: 405, phrase: "Method Not Allowed", lines: allowLine, detail: firstWord(m.Raw)}, now)
	}
}

var allowLine = []byte("Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, PRACK, UPDATE, INFO, REFER, NOTIFY\r\n")

// handleMatched hands a retransmission, an ACK of a non-2xx or a CANCEL to its transaction.
func (s *shard) handleMatched(tx transaction, f transport.Flow, m *message.Message, now call.Instant) {
	s.current = tx
	inv, isInvite := tx.(*invite)
	s.ladder.belongs(tx.head().forCall, tx.head().actor)
	switch {
	case m.Method == message.ACK:
		if isInvite && inv.call.Ending() == call.Answered {
			// An ACK for a 2xx should have had a branch of its own (section
			// 13.2.2.4); some peers reuse the INVITE's.
			s.inDialog.ackAnswer(f, m, now)
		} else if isInvite {
			inv.step(call.Event{Kind: call.Ack}, nil, now)
			if !inv.dead {
				s.buffers.free(inv.last) // confirmed: it is never sent again
				inv.last = nil
			}
		}
	case m.Method == message.CANCEL:
		s.replies.answer(f, m, 200, "OK", nil)
		if isInvite {
			inv.setReason(s, m)
			inv.step(call.Event{Kind: call.Cancel}, nil, now)
		}
	case isInvite:
		inv.flow = returnFlow(f, &m.Via) // a retransmission over a new connection is answered there
		inv.step(call.Event{Kind: call.Again}, nil, now)
	default:
		tx.(*exchange).step(call.Event{Kind: call.Again}, nil, now)
	}
}

// handleStrayCancel answers a CANCEL that finds no INVITE in progress: one that is
// over is past cancelling, which is no error (section 9.2).
func (s *shard) handleStrayCancel(f transport.Flow, m *message.Message, key, id uint64) {
	if _, ok := s.txs.completed.find(key, id); ok {
		s.replies.answer(f, m, 200, "OK", nil)
		return
	}
	s.replies.answer(f, m, 481, "Call/Transaction Does Not Exist", nil)
}

// handleRetransmission handles a request that was sent again to a completed transaction.
func (s *shard) handleRetransmission(t completedTx, f transport.Flow, m *message.Message, now call.Instant) {
	switch {
	case m.Method == message.ACK:
		if t.answered {
			s.inDialog.ackAnswer(f, m, now)
		}
	case t.code != 0:
		s.replies.repeat(f, m, t)
	}
}

// ackAnswer sends the ACK of a 2xx on to the callee.
func (d *dialogRouter) ackAnswer(f transport.Flow, m *message.Message, now call.Instant) {
	if m.ToTag != nil {
		d.handle(f, m, d.shard.edge.topology.Load(), 0, 0, now)
	}
}

// validate is the request validation of section 16.3, code 0 when it passes.
func (s *shard) validate(m *message.Message, top *topology) (code int, reason string, extra []byte) {
	switch {
	case m.Method == message.INVITE && m.ToTag == nil && profile.EmergencyURN(m.URI):
		// Goes on to be refused by name: a 416 would only say that the number is
		// written strangely.
	case !isScheme(m, "sip") && !isScheme(m, "sips") && !isScheme(m, "tel"):
		return 416, "Unsupported URI Scheme", nil
	case m.MaxForwards == 0 && m.Method != message.OPTIONS: // an OPTIONS may be answered here (16.3 step 3)
		return 483, "Too Many Hops", nil
	case m.MaxForwards == 0 && m.ToTag != nil:
		return 483, "Too Many Hops", nil
	case m.Method == message.INVITE && string(m.Value(message.KMaxBreadth)) == "0":
		return 440, "Max-Breadth Exceeded", nil // RFC 5393 section 5.3.3
	}
	if m.Has(message.KProxyRequire) {
		if extra := s.unsupported(m, message.KProxyRequire); extra != nil {
			return 420, "Bad Extension", extra
		}
	}
	return 0, "", nil
}

// offendingPart is the part of a request that a refusal with this code is about.
func offendingPart(m *message.Message, code int) []byte {
	switch code {
	case 416:
		return m.Target.Scheme
	case 420:
		return m.Value(message.KProxyRequire)
	}
	return nil
}

// firstWord is the method of a request as it was written.
func firstWord(raw []byte) []byte {
	word, _, _ := bytes.Cut(raw, []byte(" "))
	return word
}

// unsupported is the Unsupported line of a 420: every option a request asks for,
// out of all lines of the header, but for those that known names (section 16.3
// step 5, 8.2.2.3); nil when nothing is left.
func (s *shard) unsupported(m *message.Message, k message.Kind, known ...string) []byte {
	b := append(s.lines[:0], "Unsupported: "...)
	none := len(b)
	for tag := range m.Values(k) {
		if slices.ContainsFunc(known, func(n string) bool { return strings.EqualFold(n, string(tag)) }) {
			continue
		}
		if len(b) > none {
			b = append(b, ", "...)
		}
		b = append(b, tag...)
	}
	s.lines = b
	if len(b) == none {
		return nil
	}
	s.lines = append(b, "\r\n"...)
	return s.lines
}

func isScheme(m *message.Message, scheme string) bool {
	return strings.EqualFold(string(m.Target.Scheme), scheme)
}

// handleOptions answers a trunk's or gateway's OPTIONS: ready or draining.
func (s *shard) handleOptions(f transport.Flow, m *message.Message, top *topology, now call.Instant) {
	t := top.trunkOf(f, s.edge.namesOf(f))
	if t != nil {
		if t = s.authenticate(f, m, top, t, now); t == nil {
			return
		}
	}
	if why := s.edge.unready(); why != "" {
		p := top.profileOf(t)
		s.lines = profile.AppendRetryAfter(s.lines[:0], p.Final(profile.Draining))
		s.replies.answer(f, m, 503, "Service Unavailable", s.lines)
		return
	}
	if m.Has(message.KRequire) { // here the edge is the UAS that is asked (section 8.2.2.3)
		if extra := s.unsupported(m, message.KRequire, "100rel", "timer"); extra != nil {
			s.replies.answer(f, m, 420, "Bad Extension", extra)
			return
		}
	}
	s.replies.answer(f, m, 200, "OK", optionsLines)
}

var optionsLines = append(allowLine[:len(allowLine):len(allowLine)], "Accept: application/sdp\r\nSupported: 100rel, timer\r\n"...)
