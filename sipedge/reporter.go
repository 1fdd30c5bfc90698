package sipedge

import (
	"context"
	"log/slog"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/gateway/health"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/observe/spans"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// CallLine is one decision as people read it.
type CallLine struct {
	Call     string // "" for one of many that were refused at once
	Trunk    routing.TrunkID
	From, To e164.Number
	Decision routing.Decision
	Because  routing.Because
	Outcome  string // of a refusal
	Code     int
	At       time.Time     // store time of the decision
	Held     time.Duration // it waited so long to be decided
}

// CallResult is what became of a call that was carried to a side. One that was rescued
// by the other side has a result for each.
type CallResult struct {
	Call      records.CallID
	To        e164.Number
	Authority routing.RoutingAuthority
	Because   routing.Because
	Outcome   string // answered, or why not
	Rang      bool
	At        time.Time   // store time of the decision
	From      e164.Number // 0 where the caller is withheld
}

// reporter writes what became of the calls of one shard: records, log, ladder, metrics, spans,
// and the health of gateways.
type reporter struct {
	edge    *Edge
	ladder  *callLadder
	lines   []byte
	span    spans.Call
	turned  turnedAway
	reading clockReading
}

// decided reports the decision about an INVITE, once.
func (p *reporter) decided(r *report, t *trunk) {
	e, because, result := p.edge, r.because(), r.result()
	p.showDecision(r.id, &r.decision, because, result, r.code)
	t.stats.Decided(because)
	if result != "" {
		t.stats.Refused(result)
	}
	p.recordDecision(r)
	if e.log.Enabled(context.Background(), slog.LevelInfo) {
		p.logDecision(r)
	}
	if e.parts.OnCall != nil {
		e.parts.OnCall(r.line())
	}
}

func (p *reporter) recordDecision(r *report) {
	if p.edge.parts.Decisions == nil {
		return
	}
	d := r.decisionRecord()
	p.lines = p.edge.parts.Encoder.AppendDecision(p.lines[:0], &d)
	p.edge.parts.Decisions.Append(p.lines)
}

func (p *reporter) recordCDR(r *report) {
	if p.edge.parts.CDRs == nil {
		return
	}
	c := r.cdr()
	p.lines = p.edge.parts.Encoder.AppendCDR(p.lines[:0], &c)
	p.edge.parts.CDRs.Append(p.lines)
}

func (p *reporter) logDecision(r *report) {
	left, ok := p.edge.lines.Allow(slog.LevelInfo, r.decision.Kind.String(), "decision")
	if !ok {
		return
	}
	attrs := r.appendLog(make([]slog.Attr, 0, 14))
	if left > 0 {
		attrs = append(attrs, slog.Uint64(observe.KeySuppressed, left))
	}
	if result := r.result(); result != "" {
		attrs = append(attrs, slog.String("outcome", result), slog.Int("code", r.code))
	}
	p.edge.log.LogAttrs(context.Background(), slog.LevelInfo, "decision", attrs...)
}

// showDecision puts a decision between the arrows of a call's ladder.
func (p *reporter) showDecision(id callID, d *routing.Decision, because routing.Because, outcome string, code int) {
	if p.ladder.tape == nil {
		return
	}
	one, text := ladderDecision(time.Duration(p.ladder.at), d, because, outcome, code, p.ladder.text[:0])
	p.ladder.text = text
	p.ladder.tape.Decided(id, &one, text)
}

// answered reports that a call was answered, and by which gateway.
func (p *reporter) answered(r *report, t *trunk, l *leg) {
	e := p.edge
	t.stats.Answered(r.code)
	e.metrics.SetupTime.ObserveTraced(r.answered.Sub(r.arrived), r.exemplar())
	l.gateway.stats.Attempted(resultAnswered)
	p.found(l.inv, l, health.Outcome{Result: health.Answered, Sent: e.wall(l.began)})
	p.finished(r, call.Answered, nil)
}

// failed reports that a call has ended without an answer; why is a sentence for people.
func (p *reporter) failed(r *report, t *trunk, ending call.Ending, counted bool, why []byte) {
	t.stats.Answered(r.code)
	if !counted {
		t.stats.Refused(r.result())
	}
	p.finished(r, ending, why)
	p.recordCDR(r)
}

// finished reports that the final response of a call was sent. A span that is not sampled costs
// nothing.
func (p *reporter) finished(r *report, ending call.Ending, why []byte) {
	e := p.edge
	if p.ladder.tape != nil {
		f := r.ladderFinal(time.Duration(p.ladder.at), e.epoch)
		f.Reason = why
		p.ladder.tape.Final(r.id, &f)
	}
	if e.parts.OnResult != nil && ending != call.Refused {
		r.results(e.parts.OnResult)
	}
	failed := ending == call.Refused || ending == call.GatewaysFailed || ending == call.Unanswered ||
		ending == call.Rejected && r.outcome != profile.Busy && r.outcome != profile.Declined && r.outcome != profile.NoAnswer
	if e.parts.Tracer != nil && (r.trace.context.Sampled || failed) {
		r.fillSpan(&p.span, failed)
		e.parts.Tracer.Finished(&p.span)
	}
}

// turnedAway bounds how many refusals without a decision are written down in
// one second of one shard: whoever sends them decides how many there are.
type turnedAway struct {
	second int64
	n      int
}

const maxTurnedAway = 200

func (t *turnedAway) allow(now call.Instant) bool {
	if second := int64(time.Duration(now) / time.Second); second != t.second {
		t.second, t.n = second, 0
	}
	t.n++
	return t.n <= maxTurnedAway
}

// refusedOutcome is the outcome of a request that is no call.
const refusedOutcome = "refused"

// turnedAway tells of a call that was refused before it could be decided.
func (p *reporter) turnedAway(l CallLine, kept callID) {
	if p.edge.parts.OnCall == nil {
		return
	}
	if kept != (callID{}) {
		l.Call = kept.String()
	}
	l.At = p.storeTime(p.ladder.at)
	p.edge.parts.OnCall(l)
}

// clockReading is the store time of one instant.
type clockReading struct {
	at    call.Instant
	store time.Time
}

// storeTime is the time of a refusal, which decides nothing. It is counted on from a reading of
// the last 10 ms: reading the clock takes two system calls, a tenth of all that a refusal costs.
func (p *reporter) storeTime(now call.Instant) time.Time {
	if p.reading.store.IsZero() || time.Duration(now-p.reading.at) > 10*time.Millisecond {
		p.reading = clockReading{now, p.edge.clock.Now().Mid()}
	}
	return p.reading.store.Add(time.Duration(now - p.reading.at))
}

// refused reports a request that was answered without becoming a call. A challenge is no
// refusal. Only so many are written down, under the name that is returned.
func (p *reporter) refused(f transport.Flow, m *message.Message, no *refusal, response []byte) (kept callID) {
	asks := (no.code == 401 || no.code == 407) && no.because == ""
	if no.code < 300 || asks || p.ladder.call != (callID{}) {
		return kept
	}
	begins := m.Method == message.INVITE && m.ToTag == nil
	record := m.Method == message.INVITE && no.code >= 400 && no.code != 401 && no.code != 407 && p.edge.parts.Decisions != nil && p.turned.allow(p.ladder.at)
	show := m.Method != message.OPTIONS && p.ladder.tape != nil && p.ladder.tape.Refusable(time.Duration(p.ladder.at))
	if !record && !show {
		return kept
	}
	r := p.refusalReport(f, m, no, p.ladder.at)
	if begins && no.trunk != nil {
		asked, _ := no.trunk.routingCall(m)
		r.asked.To, r.asked.From = asked.To, asked.From
	}
	if r.asked.To == 0 {
		r.dialled = m.Target.User
	}
	if record {
		p.recordDecision(&r)
	}
	if !show {
		return kept
	}
	p.ladder.refused(&r, f, m, no, response)
	return r.id
}

// refusalReport is the report of a request that was refused; no gets the trunk that it
// came from.
func (p *reporter) refusalReport(f transport.Flow, m *message.Message, no *refusal, now call.Instant) report {
	top := p.edge.topology.Load()
	r := report{
		id: p.edge.newCallID(), sipCallID: m.CallID, branch: m.Via.Branch, source: f.Peer, transport: f.Proto.String(), listener: top.listeners[f.Listener].name,
		at: p.edge.clock.Now(), arrived: p.edge.wall(now), refused: no.because, code: no.code, word: no.outcome,
	}
	if r.refused == "" {
		r.refused = becauseFault
	}
	if r.word == "" {
		r.word = refusedOutcome
	}
	if no.trunk == nil {
		no.trunk = top.trunkOf(f, p.edge.namesOf(f))
	}
	if no.trunk != nil {
		r.trunkID = no.trunk.id
	}
	return r
}

// found passes the result of an attempt on to the health of its gateway.
func (p *reporter) found(inv *invite, l *leg, o health.Outcome) {
	if l.gateway != nil && l.gateway.index >= 0 { // test lines and URI destinations have no health state
		inv.topology.set.Report(l.gateway.index, l.flow.Proto, l.addr, o)
	}
}

// legFinal is what a non-2xx final says about its gateway.
func (p *reporter) legFinal(inv *invite, l *leg, m *message.Message) {
	if l.gateway == nil {
		return
	}
	result := resultRejected
	if m.Status/100 == 5 {
		result = resultFailed
	}
	l.gateway.stats.Attempted(result)
	o := health.Outcome{Result: health.Answered, Sent: p.edge.wall(l.began)}
	switch m.Status {
	case 503:
		o.Result, o.RetryAfter = health.Unavailable, rewrite.Seconds(m.Value(message.KRetryAfter))
	case 408:
		o.Result = health.Stalled
	}
	if l.auth.Rejected() {
		o.Result = health.Unauthorized
	}
	p.found(inv, l, o)
}

// legSilent is an attempt given up without a final response.
func (p *reporter) legSilent(inv *invite, l *leg) {
	if l.gateway == nil || l.code != 0 || l.told {
		return
	}
	l.told = true
	o := health.Outcome{Result: health.Silent, Sent: p.edge.wall(l.began)}
	result := resultSilent
	switch {
	case l.unsent:
		o.Result, result = health.Unreachable, resultUnreachable
	case l.ringing:
		l.gateway.stats.Attempted(resultRang)
		return
	case l.heard:
		o.Result, result = health.Stalled, resultStalled
	}
	l.gateway.stats.Attempted(result)
	p.found(inv, l, o)
}

// gatewayChanged logs a gateway's change of state, once, and passes it on.
func (a *alerts) gatewayChanged(c gateway.Change) {
	level := slog.LevelInfo
	if c.To == health.Dark {
		level = slog.LevelWarn
	}
	attrs := []slog.Attr{
		slog.String(observe.KeyRoute, c.RouteID), slog.String(observe.KeyGateway, c.GatewayID),
		slog.String(observe.KeyState, c.To.String()), slog.String("was", c.From.String()), slog.String(observe.KeyReason, string(c.Reason)),
	}
	if !c.Whole && c.Addr.At.IsValid() {
		attrs = append(attrs, slog.String(observe.KeyAddress, c.Addr.At.String()))
	}
	if c.Detail != "" {
		attrs = append(attrs, slog.String("detail", c.Detail))
	}
	a.edge.log.LogAttrs(context.Background(), level, "gateway state changed", attrs...)
	if tell := a.edge.parts.OnGateway; tell != nil {
		tell()
	}
}
