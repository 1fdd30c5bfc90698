package sipedge

import (
	"bytes"
	"encoding/base32"
	"math/rand/v2"
	"net/netip"
	"runtime/debug"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/media"
	"github.com/speakops/sipedge/sipedge/media/quality"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/testline"
	"github.com/speakops/sipedge/sipedge/transport"
)

// A test line is a gateway inside of the edge. Calls are carried to it as to any
// other, so decisions, records and ladders tell of them in the same words; only
// that what is sent to it goes into the inbox of the shard, which is emptied
// before the shard's key is given back, and what it says comes out as if a
// reader had brought it. No socket, no goroutine, no lock lies between.

// lineGateway is what a test line is called where gateways have names.
const lineGateway routing.GatewayID = "testline"

// Reasons of calls to test lines.
const (
	becauseTestLine  routing.Because = "test_line"       // called by its name; the auditor knows it as an exception
	becauseLinesFull routing.Because = "test_lines_full" // maxTestLines calls are up
)

// maxTestLines bounds the calls to test lines at once: they are for trying out,
// and each one costs 50 packets a second.
const maxTestLines = 100

// inside is how messages to and from test lines travel.
func inside(listener uint8) transport.Flow {
	return transport.Flow{Proto: transport.Inside, Listener: listener, Peer: insidePeer}
}

var insidePeer = netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), 1)

// posted is a message on its way to a test line.
type posted struct {
	raw      []byte
	listener uint8
}

// lineCall is one call to a test line.
type lineCall struct {
	txHead
	id       callID
	tag      string
	branch   []byte // of its INVITE, by which CANCEL finds it
	listener uint8
	call     *testline.Call
	voice    *testline.Voice
	media    *anchor // nil: it has none
}

// testLines are a shard's calls to test lines.
type testLines struct {
	shard *shard
	calls map[string]*lineCall // by the line's tag
	inbox []posted
}

// named says whether an INVITE asks for a test line by name, on a trunk that may choose
// where its calls go, and then decides for it: there is no number to decide about.
func (ls *testLines) named(inv *invite) bool {
	r := inv.topology.lines
	if r == nil || inv.asked.To != 0 || !inv.trunk.override {
		return false
	}
	line, err := testline.Parse(string(inv.request.Target.User))
	if err != nil {
		return false
	}
	inv.line, inv.at = line, ls.shard.edge.clock.Now()
	inv.decision = routing.RouteTo(&r.Route, routing.Order{}, becauseTestLine)
	inv.useRoute(r)
	return true
}

// target lists the line of a route that answers itself as the one address to try.
func (ls *testLines) target(inv *invite) call.Event {
	if ls.shard.edge.testLines.Load() >= maxTestLines {
		inv.outcome, inv.refused = profile.NumberLimit, becauseLinesFull
		return call.Event{Kind: call.Refuse}
	}
	inv.targets.cut(0)
	inv.targets.addLine(inv.route)
	return call.Event{Kind: call.Carry, Targets: inv.targets.list, Rules: inv.rules()}
}

// serve empties the inbox; what the lines say may fill it again.
func (ls *testLines) serve(now call.Instant) {
	for len(ls.inbox) > 0 {
		p := ls.inbox[0]
		ls.inbox = ls.inbox[1:]
		ls.shard.guarded(func() { ls.deliver(p, now) })
	}
	ls.inbox = nil
}

// guarded keeps a panic to the call in hand.
func (s *shard) guarded(do func()) {
	defer func() {
		if p := recover(); p != nil {
			s.edge.alerts.panicked(p, debug.Stack())
			if tx := s.current; tx != nil {
				s.abandon(tx)
			}
		}
	}()
	do()
}

// deliver hands a message over to the line it belongs to.
func (ls *testLines) deliver(p posted, now call.Instant) {
	m := new(message.Message)
	if m.Parse(p.raw) != nil {
		return
	}
	switch {
	case !m.Request:
		if c := ls.calls[string(m.FromTag)]; c != nil {
			ls.step(c, testline.Event{Kind: testline.Response, Message: m}, now)
		}
	case m.Method == message.INVITE && m.ToTag == nil:
		ls.open(p, m, now)
	default:
		if c := ls.of(m); c != nil {
			ls.step(c, testline.Event{Kind: testline.Request, Message: m}, now)
		} else if m.Method != message.ACK {
			// Of a call that is over, or of a run of this edge before.
			ls.say(m.AppendReply(nil, 481, "", nil, netip.AddrPort{}, nil), p.listener, now)
		}
	}
}

func (ls *testLines) of(m *message.Message) *lineCall {
	if m.ToTag != nil {
		return ls.calls[string(m.ToTag)]
	}
	for _, c := range ls.calls {
		if bytes.Equal(c.branch, m.Via.Branch) {
			return c
		}
	}
	return nil
}

// open begins a call to a line.
func (ls *testLines) open(p posted, m *message.Message, now call.Instant) {
	_, key, _ := rewrite.ParseBranch(m.Via.Branch)
	inv, ok := ls.shard.txs.clients[key].tx.(*invite)
	if !ok {
		return // given up meanwhile
	}
	e := ls.shard.edge
	l := inv.line
	if inv.decision.Because != becauseTestLine {
		l = inv.route.lineIs
	}
	c := &lineCall{id: inv.id, tag: random(), branch: bytes.Clone(m.Via.Branch), listener: p.listener}
	c.shard, c.forCall, c.pos, c.due = ls.shard, c.id, -1, call.Never
	at := &inv.topology.border.Listeners[p.listener]
	o := testline.Options{
		Contact: at.Contact(inv.sips, "testline"),
		Via:     []byte("SIP/2.0/UDP " + insidePeer.String()), Tag: c.tag, Session: uint64(rand.Uint32()),
	}
	if l.Talks() && e.relay != nil {
		a := &anchor{id: inv.id, shard: ls.shard, trunk: inv.trunk, line: true}
		a.caller = e.callerSide(inv.topology, inv.trunk, int(inv.flow.Listener), inv.source.Addr())
		a.caller.Addr = e.mediaAddress(m, &a.caller)
		ssrc := rand.Uint32()
		c.voice = testline.NewVoice(l, testline.Chance{SSRC: ssrc, Seq: uint16(rand.Uint32()), Stamp: rand.Uint32()}, e.relay.Now())
		var err error
		if a.session, err = e.relay.Line(a, a.caller, c.voice, ssrc); err != nil {
			e.mediaRefused(nil, quality.Callee, err)
		} else {
			c.media, o.Policy = a, a.caller.Policy
			o.Place.Addr, o.Place.Port = a.session.Place()
		}
	}
	ls.calls[c.tag] = c
	e.testLines.Add(1)
	ls.shard.current = c
	var out []testline.Effect
	c.call, out = testline.Begin(l, o, m, now, nil)
	if e.state.Load() == draining {
		out = c.call.Step(testline.Event{Kind: testline.Drain}, now, out)
	}
	ls.apply(c, out, now)
}

// random is a tag: 80 bits that nobody can guess.
func random() string {
	var b [10]byte
	for i := range b {
		b[i] = byte(rand.Uint32())
	}
	return base32.HexEncoding.EncodeToString(b[:])
}

// step drives a call to a line with one event.
func (ls *testLines) step(c *lineCall, ev testline.Event, now call.Instant) {
	ls.shard.current = c
	ev.Heard = c.heard()
	ls.apply(c, c.call.Step(ev, now, nil), now)
}

// heard is what the line has heard so far, "" where nothing could be.
func (c *lineCall) heard() string {
	if c.media == nil {
		return ""
	}
	if c.media.session != nil {
		r := c.media.session.Heard()
		return testline.Heard(&r)
	}
	for i := range c.media.reports {
		return testline.Heard(&c.media.reports[i].From[quality.Caller])
	}
	return ""
}

func (ls *testLines) apply(c *lineCall, effects []testline.Effect, now call.Instant) {
	for i := range effects {
		switch ef := &effects[i]; ef.Kind {
		case testline.Send:
			ls.say(ef.Bytes, c.listener, now)
		case testline.Agree:
			c.agree(&ef.Terms)
		case testline.Hush:
			ls.shard.media.close(c.media)
		case testline.Over:
			ls.shard.txs.drop(c)
		}
	}
	if !c.dead {
		ls.shard.txs.timers.set(c, c.call.Next())
	}
}

// agree puts the terms of offer and answer into force.
func (c *lineCall) agree(t *testline.Terms) {
	if c.media == nil || c.media.session == nil {
		return
	}
	c.media.session.Talk(media.LineTerms{
		RTP: t.RTP, RTCP: t.RTCP, Mux: t.Mux, Held: t.Held, Send: t.Send, Receive: t.Receive, Formats: t.Formats,
	}, false, func(at time.Duration) { c.voice.Agree(*t, at) })
}

// say takes what a line says as if a reader had brought it.
func (ls *testLines) say(raw []byte, listener uint8, now call.Instant) {
	m := new(message.Message)
	if err := m.Parse(raw); err != nil {
		panic("sipedge: a test line generated an invalid message: " + err.Error())
	}
	f := inside(listener)
	ls.shard.ladder.arrived(f, m, now)
	if m.Request {
		ls.shard.handleRequest(f, m, now)
	} else {
		ls.shard.handleResponse(f, m, now)
	}
}

// expire implements transaction.
func (c *lineCall) expire(now call.Instant) {
	c.shard.testlines.step(c, testline.Event{Kind: testline.Tick}, now)
}

// broken implements transaction.
func (c *lineCall) broken(transport.Flow, error, call.Instant) {}

// gone implements transaction.
func (c *lineCall) gone() {
	s := c.shard
	delete(s.testlines.calls, c.tag)
	s.media.close(c.media)
	s.edge.testLines.Add(-1)
}

// media is the media of a call that a test line has answered, for its record.
func (ls *testLines) media(id callID) *anchor {
	for _, c := range ls.calls {
		if c.id == id {
			if c.media != nil && c.media.session != nil {
				c.media.session.Up()
			}
			return c.media
		}
	}
	return nil
}

// closeLines hangs up every call to a test line: an edge that is being stopped
// waits for calls of people.
func (e *Edge) closeLines() {
	for _, s := range e.shards {
		now := e.now()
		func() {
			s.mu.Lock()
			defer s.finishStep(now)
			for _, c := range s.testlines.calls {
				s.ladder.resume(c.id, now)
				s.testlines.step(c, testline.Event{Kind: testline.Drain}, now)
			}
		}()
	}
}
