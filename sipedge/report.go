package sipedge

import (
	"encoding/hex"
	"log/slog"
	"net/netip"
	"strconv"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/observe/spans"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/records"
)

// report is what a call was and what became of it. Each fact is kept here once, from when
// it is known. Decision record, CDR, dialog record, span, log line, ladder, and what
// operators and trusted trunks are told are views of it: this file has all of them. The CDR of
// an answered call is written when it ends, from its dialog record: a new field of the CDR
// goes into records.Dialog, dialogRecord and reportOf too.
type report struct {
	id        callID
	sipCallID []byte // lies in the INVITE, and lives as long as that is kept; so do the next four
	branch    []byte
	callKey   []byte // the provider's own id of the call
	dialled   []byte // what was called, where that names no number
	verstat   []byte // the carrier's STIR/SHAKEN verdict

	forwardedFrom e164.Number // the number that forwarded the call to the public number

	source    netip.AddrPort
	transport string
	listener  string
	trunkID   routing.TrunkID
	asked     routing.Call // who calls whom, and what the trunk may ask for
	trace     trace

	at       routing.Interval // store time of the decision
	decision routing.Decision
	refused  routing.Because // why, where the decision does not say
	carried  bool            // there was somewhere to carry it to
	crossed  bool            // an exception took it to the other side
	chain    []callID        // calls by whose legacy legs this one came back to us
	known    tableEntry

	outcome     profile.Outcome // of a call without an answer
	word        string          // in its place, where a profile knows no such outcome
	code        int             // the final response sent upstream
	cause       int             // Q.850
	routeID     routing.RouteID
	gateway     routing.GatewayID
	destination routing.Destination // on that route
	attempts    []records.Attempt
	hungUpBy    records.Side
	held        time.Duration // for the clock, or for a name

	arrived  time.Time
	rang     time.Time
	answered time.Time
	ended    time.Time

	media     []records.Stream
	readopted bool // taken over from the last run
	byToken   bool // nothing but the route token is known
}

// tableEntry is what the table believed of the called number when the call was decided.
type tableEntry struct {
	numberType routing.NumberType
	serving    routing.ProviderID
	carrier    routing.CarrierID
	customer   routing.CustomerID
	override   routing.Override // in force, when it decided
}

func entryOf(table *routing.Table, to e164.Number, d *routing.Decision) (t tableEntry) {
	n, ok := table.Get(to)
	if !ok {
		return t
	}
	t = tableEntry{numberType: n.NumberType, serving: n.CurrentServingProvider, carrier: n.UnderlyingCarrier, customer: n.CustomerAssignment}
	if forced := d.Because == routing.OverrideForceLegacy || d.Because == routing.OverrideForceSpeakOps; forced && n.Revision == d.Revision {
		t.override = n.Override
	}
	return t
}

// because is the one word for why this call went the way it did.
func (r *report) because() routing.Because {
	switch {
	case r.refused != "":
		return r.refused
	case r.crossed && r.decision.RescueBecause != "":
		return r.decision.RescueBecause
	}
	return r.decision.Because
}

// authority is the side that a call went to last: the decision's, but for an
// exception that has taken it to the other one.
func (r *report) authority() routing.RoutingAuthority {
	if r.crossed {
		return r.decision.Authority.Other()
	}
	return r.decision.Authority
}

// result is the one word for what became of the call, "" while that is open.
func (r *report) result() string {
	switch {
	case !r.answered.IsZero():
		return resultAnswered
	case r.word != "":
		return r.word
	case r.code == 0:
		return ""
	}
	return r.outcome.String()
}

// decisionRecord is the record of one INVITE.
func (r *report) decisionRecord() records.Decision {
	return records.Decision{
		At: r.arrived, Call: r.id, SIPCallID: r.sipCallID, Branch: r.branch, CallKey: r.callKey,
		Source: r.source, Transport: r.transport, Listener: r.listener, Trunk: r.trunkID,
		PublicNumber: r.asked.To, Dialled: r.dialled, Caller: r.asked.From,
		NumberType: r.known.numberType, CurrentServingProvider: r.known.serving, UnderlyingCarrier: r.known.carrier, CustomerAssignment: r.known.customer,
		Forced: r.asked.Forced, PSAP: r.asked.PSAP, Looped: r.decision.Looped, Chain: r.chain, Override: r.known.override,
		Interval: r.at, Held: r.held, Answer: r.decision, Because: r.refused, Outcome: r.result(), Code: r.code,
	}
}

// cdr is the record of a call that is over.
func (r *report) cdr() records.CDR {
	return records.CDR{
		Call: r.id, SIPCallID: r.sipCallID, CallKey: r.callKey, Trunk: r.trunkID, Source: r.source, Route: r.routeID, Gateway: r.gateway,
		PublicNumber: r.asked.To, Caller: r.asked.From, RoutingAuthority: r.authority(), PortingState: r.decision.PortingState,
		CurrentServingProvider: r.known.serving, UnderlyingCarrier: r.known.carrier, CustomerAssignment: r.known.customer,
		Because: r.because(), Revision: r.decision.Revision, Interval: r.at, Outcome: r.result(), Code: r.code, Cause: r.cause,
		Invited: r.arrived, Ringing: r.rang, Answered: r.answered, Ended: r.ended, HungUpBy: r.hungUpBy,
		Destination: r.destination, Verstat: r.verstat, ForwardedFrom: r.forwardedFrom,
		Attempts: r.attempts, Media: r.media, Readopted: r.readopted, ByToken: r.byToken,
	}
}

// dialogRecord is what is remembered of an answered call until it ends; both ends are
// added to it.
func (r *report) dialogRecord() records.Dialog {
	return records.Dialog{
		Call: r.id, SIPCallID: r.sipCallID, CallKey: r.callKey, Trunk: r.trunkID, Route: r.routeID, Gateway: r.gateway,
		Authority: r.authority(), PortingState: r.decision.PortingState, Because: r.because(), Revision: r.decision.Revision,
		PublicNumber: r.asked.To, CallerNumber: r.asked.From,
		Invited: r.arrived, Ringing: r.rang, Answered: r.answered,
		CurrentServingProvider: r.known.serving, UnderlyingCarrier: r.known.carrier, CustomerAssignment: r.known.customer,
		Interval: r.at, Attempts: r.attempts, Destination: r.destination, Verstat: r.verstat, ForwardedFrom: r.forwardedFrom,
	}
}

// reportOf is the report of an answered call from what was remembered of it.
func reportOf(d *records.Dialog) report {
	return report{
		id: d.Call, sipCallID: d.SIPCallID, callKey: d.CallKey, source: d.Caller.Flow.Peer, trunkID: d.Trunk, routeID: d.Route, gateway: d.Gateway,
		asked:    routing.Call{To: d.PublicNumber, From: d.CallerNumber},
		decision: routing.Decision{Authority: d.Authority, PortingState: d.PortingState, Because: d.Because, Revision: d.Revision},
		known:    tableEntry{serving: d.CurrentServingProvider, carrier: d.UnderlyingCarrier, customer: d.CustomerAssignment},
		at:       d.Interval, attempts: d.Attempts, arrived: d.Invited, rang: d.Ringing, answered: d.Answered, code: 200,
		destination: d.Destination, verstat: d.Verstat, forwardedFrom: d.ForwardedFrom,
	}
}

// fillSpan is the call as a trace shows it. failed marks the span as an error.
func (r *report) fillSpan(c *spans.Call, failed bool) {
	*c = spans.Call{
		Context: r.trace.context, Parent: r.trace.parent, Call: r.id, Trunk: string(r.trunkID), Decision: r.decision.Kind.String(),
		Authority: r.authority().String(), PortingState: r.decision.PortingState.String(), Because: string(r.because()), Outcome: r.result(),
		Route: string(r.routeID), Gateway: string(r.gateway), PublicNumber: r.asked.To, Caller: r.asked.From,
		Revision: r.decision.Revision, Code: r.code, Failed: failed, Held: r.held,
		Begun: r.arrived, Rang: r.rang, Ended: r.ended, SIPCallID: string(r.sipCallID),
	}
	c.N = min(len(r.attempts), len(c.Attempts))
	for i := range r.attempts[:c.N] {
		a, address := &r.attempts[i], ""
		if a.Address.IsValid() {
			address = a.Address.String()
		}
		c.Attempts[i] = spans.Attempt{
			Gateway: string(a.Gateway), Address: address, Result: a.Result, Begun: r.arrived.Add(a.After), Took: a.Took, Code: a.Code, Index: i,
		}
	}
}

// exemplar is the trace that a measured time may be looked up in.
func (r *report) exemplar() *[16]byte {
	if r.trace.context.Sampled && r.trace.context.Valid() {
		return &r.trace.context.Trace
	}
	return nil
}

// appendLog is the log line of the decision.
func (r *report) appendLog(attrs []slog.Attr) []slog.Attr {
	d := &r.decision
	attrs = append(attrs,
		slog.String("call", r.id.String()), slog.String("trunk", string(r.trunkID)),
		slog.Any("public_number", r.asked.To), slog.String("decision", d.Kind.String()),
		slog.String("routing_authority", d.Authority.String()), slog.String("porting_state", d.PortingState.String()),
		slog.String("because", string(r.because())), slog.Uint64("revision", d.Revision),
	)
	if d.Route != nil {
		attrs = append(attrs, slog.String("route", string(d.Route.ID)))
	}
	if c := &r.trace.context; c.Valid() {
		attrs = append(attrs, slog.String(observe.KeyTraceID, hex.EncodeToString(c.Trace[:])), slog.String(observe.KeySpanID, hex.EncodeToString(c.Span[:])))
	}
	return attrs
}

// line is the decision as the live view of calls has it.
func (r *report) line() CallLine {
	return CallLine{
		Call: r.id.String(), Trunk: r.trunkID, From: r.asked.From, To: r.asked.To,
		Decision: r.decision, Because: r.because(), Outcome: r.result(), Code: r.code, At: r.at.Mid(), Held: r.held,
	}
}

// results passes tell one CallResult for each side that was tried.
func (r *report) results(tell func(CallResult)) {
	d := &r.decision
	if r.crossed && d.RescueBecause != becauseReplaces {
		tell(CallResult{r.id, r.asked.To, d.Authority, d.Because, profile.GatewaysFailed.String(), false, r.at.Mid(), r.asked.From})
	}
	tell(CallResult{r.id, r.asked.To, r.authority(), r.because(), r.result(), !r.rang.IsZero(), r.at.Mid(), r.asked.From})
}

// ladderStart begins the ladder of the call.
func (r *report) ladderStart(at time.Duration, test bool) ladder.Start {
	return ladder.Start{At: at, Trunk: string(r.trunkID), To: r.asked.To, From: r.asked.From, Test: test, TraceID: r.trace.context.Trace}
}

// ladderFinal is the final response in the ladder of the call; epoch is its instant 0.
func (r *report) ladderFinal(at time.Duration, epoch time.Time) ladder.Final {
	f := ladder.Final{At: at, Outcome: r.result(), Code: r.code, Gateway: string(r.gateway), Attempts: len(r.attempts), Answered: !r.answered.IsZero()}
	if !r.rang.IsZero() {
		f.Rang = r.rang.Sub(epoch)
	}
	return f
}

// ladderDecision is the decision between the arrows of the ladder, as fields and as text.
func ladderDecision(at time.Duration, d *routing.Decision, because routing.Because, outcome string, code int, b []byte) (ladder.Decided, []byte) {
	one := ladder.Decided{
		At: at, To: d.PublicNumber, Kind: d.Kind.String(), Authority: d.Authority.String(), PortingState: d.PortingState.String(),
		Because: string(because), Revision: d.Revision,
	}
	b = append(b, one.Kind...)
	if d.Route != nil && outcome == "" {
		one.Route = string(d.Route.ID)
		b = append(append(append(append(b, ' '), one.Authority...), " route="...), one.Route...)
		b = append(b, " via="...)
		for i, at := range d.Order.At[:d.Order.N] {
			if int(at) >= len(d.Route.Gateways) {
				break
			}
			if i > 0 {
				b = append(b, ',')
			}
			b = append(b, d.Route.Gateways[at].ID...)
		}
		b = append(b, d.Route.Builtin...)
		if to := d.Destination(); to != "" {
			b = append(append(b, " destination="...), to...)
		}
	}
	if outcome != "" {
		one.Kind = "refuse"
		b = append(append(b, ' '), outcome...)
		b = strconv.AppendInt(append(b, ' '), int64(code), 10)
	}
	if d.Revision != 0 {
		b = strconv.AppendUint(append(b, " revision="...), d.Revision, 10)
	}
	return one, append(append(b, " because="...), one.Because...)
}

// appendHeader is the header line that tells a trunk trusted with diagnostics where its
// call went. Every word in it is this edge's own: ids of the configuration, and words of
// package routing.
func (r *report) appendHeader(b []byte) []byte {
	authority := routing.AuthorityNone
	if r.carried {
		authority = r.authority()
	}
	b = append(append(b, profile.DecisionHeader+": "...), authority.String()...)
	b = append(append(b, ";because="...), r.because()...)
	if r.routeID != "" {
		b = append(append(b, ";route="...), r.routeID...)
	}
	if r.gateway != "" {
		b = append(append(b, ";gateway="...), r.gateway...)
	}
	if r.decision.Revision != 0 {
		b = strconv.AppendUint(append(b, ";revision="...), r.decision.Revision, 10)
	}
	return append(hex.AppendEncode(append(b, ";call="...), r.id[:]), "\r\n"...)
}
