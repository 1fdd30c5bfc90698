package sipedge

import (
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/transport"
)

// callLadder writes the messages of one step of a shard into the ladder of the call that
// they belong to. Which call that is shows after the first message has been read: until
// then it is pending.
type callLadder struct {
	tape    *ladder.Tape // nil: nobody looks
	at      call.Instant
	call    callID
	flow    transport.Flow
	pending *message.Message
	peer    ladder.Actor // who has sent the message that began the step
	text    []byte
}

// arrived begins a step with a message.
func (c *callLadder) arrived(f transport.Flow, m *message.Message, now call.Instant) {
	c.at, c.flow, c.pending = now, f, m
}

// belongs says which call the step is about: the message that began it, if one
// did, belongs to its ladder, and so does what is sent from now on.
func (c *callLadder) belongs(id callID, from ladder.Actor) {
	c.call, c.peer = id, from
	if c.pending != nil {
		if c.tape != nil {
			c.message(false, c.flow, from, c.pending.Raw, ladder.Plain(c.pending))
		}
		c.pending = nil
	}
}

// resume begins a step that no message has begun: a timer, or a lost connection.
func (c *callLadder) resume(id callID, now call.Instant) {
	c.at, c.pending, c.call, c.peer = now, nil, id, 0
}

// done ends a step.
func (c *callLadder) done() { c.call, c.pending, c.peer = callID{}, nil, 0 }

// silent says that nothing of the step is written down.
func (c *callLadder) silent() bool { return c.tape == nil || c.call == (callID{}) }

// message writes one message of the call; plain is as in ladder.Message.
func (c *callLadder) message(out bool, f transport.Flow, who ladder.Actor, raw []byte, plain bool) {
	if c.silent() {
		return
	}
	c.tape.Message(c.call, &ladder.Message{
		At: time.Duration(c.at), Out: out, Proto: uint8(f.Proto), Listener: f.Listener, Peer: f.Peer, Actor: who, Raw: raw, Plain: plain,
	})
}

// note puts a line between the arrows.
func (c *callLadder) note(parts ...string) {
	if c.silent() {
		return
	}
	c.text = c.text[:0]
	for _, p := range parts {
		c.text = append(c.text, p...)
	}
	c.tape.Note(c.call, time.Duration(c.at), c.text)
}

// noteNext says why the attempt before is given up for another one.
func (c *callLadder) noteNext(l *leg) {
	if c.silent() || l.gateway == nil {
		return
	}
	b := append(append(c.text[:0], "gateway "...), l.gateway.id...)
	b = append(l.appendSays(append(b, ' ')), "; failing over"...)
	c.text = b
	c.tape.Note(c.call, time.Duration(c.at), b)
}

// epoch is instant 0 of the edge, which its ladders share.
func (p *Parts) epoch() time.Time {
	if p.Ladders != nil {
		return p.Ladders.Epoch()
	}
	return time.Now()
}

// openLadders gives every shard its tape.
func (e *Edge) openLadders() {
	if e.parts.Ladders == nil {
		return
	}
	var list []ladder.Listener
	for i := range e.topology.Load().listeners {
		l := &e.topology.Load().listeners[i]
		list = append(list, ladder.Listener{Name: l.name, Local: l.shown})
	}
	e.parts.Ladders.SetListeners(list)
	for i, s := range e.shards {
		s.ladder.tape = e.parts.Ladders.Tape(i)
	}
}

// actor numbers a name for ladders.
func (e *Edge) actor(name string) ladder.Actor {
	if e.parts.Ladders == nil {
		return 0
	}
	return e.parts.Ladders.Actor(name)
}

// refused keeps a request that was answered without becoming a call.
func (c *callLadder) refused(r *report, f transport.Flow, m *message.Message, no *refusal, response []byte) {
	sentence := sentences[no.because]
	if sentence == "" {
		sentence = no.phrase
	}
	if no.detail != nil {
		sentence += ": " + string(cut(no.detail))
	}
	one := ladder.Refusal{
		Start: r.ladderStart(time.Duration(c.at), false), Because: string(r.refused), Code: r.code, Reason: sentence,
		Request:  ladder.Message{At: time.Duration(c.at), Proto: uint8(f.Proto), Listener: f.Listener, Peer: f.Peer, Raw: m.Raw},
		Response: response,
	}
	if no.trunk != nil {
		one.Request.Actor = no.trunk.actor
	}
	c.tape.Refuse(r.id, &one)
}

// showUnproven keeps a TLS handshake of a trunk that failed; nothing was said yet.
func showUnproven(tape *ladder.Tape, id callID, t *trunk, f transport.Flow, at call.Instant, why string) {
	if !tape.Refusable(time.Duration(at)) {
		return
	}
	text := "the TLS handshake with " + f.Peer.String() + " failed: " + why
	tape.Refuse(id, &ladder.Refusal{
		Start:   ladder.Start{At: time.Duration(at), Trunk: string(t.id)},
		Because: refusedTLS, Reason: text[:min(len(text), 2*maxTold)],
	})
}
