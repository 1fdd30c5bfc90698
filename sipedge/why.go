package sipedge

import (
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/profile"
)

// sentences say for people what a reason for a refusal means, and where to look.
var sentences = map[routing.Because]string{
	routing.NotANumber:         "the dialed value is not a public number; check default_country, and the \"called\" key in the trunk's profile",
	routing.NumberUnknown:      "the number has no record (the number table is up to date)",
	routing.TableStale:         "the number has no record on this edge, whose number table is out of date; check that Redis is reachable",
	routing.NoAuthority:        "the number's routing_authority is \"none\"",
	routing.OverrideBlock:      "an override blocks the number",
	routing.NoRoute:            "no route is configured for the number's routing_authority, or the route has no gateway",
	routing.WrongRoute:         "the number record specifies a legacy route for SpeakOps calls, or a SpeakOps route for legacy calls",
	routing.PSTNComesBack:      "the route dials the number over the PSTN, which would loop the call back to this edge",
	routing.DestinationRefused: "the route does not allow the number record's destination or the address that it resolves to; see cutoverctl explain and destinations.allow",
	routing.ClockTooWide:       "the number is about to flip, and this edge's clock uncertainty is too high for it to choose between legacy and SpeakOps",

	routing.RescueEarlyDisconnect: "the losing carrier may have disconnected the number before its flip; if the port completed early, run cutoverctl flip",
	routing.FallbackAfterCut:      "all SpeakOps gateways are down; falling back to the losing carrier",

	becauseNumberLimit:   "too many calls to this number (limits.per_number)",
	becauseEmergency:     "an emergency number was dialed on a trunk; the edge never routes emergency calls",
	becauseHeldFull:      "too many calls are already waiting for a flip or a DNS lookup (clock.max_held)",
	becauseLoop:          "the Via headers show that the call has looped",
	becauseOverload:      "the edge is overloaded: messages are queued too long, or too many calls are in setup (limits.overload)",
	becauseCallerLimit:   "too many calls from this caller (limits.per_caller)",
	becauseCallerBlocked: "this caller is blocked (limits.blocked_callers)",
	"not_in_fleet":       "this edge is not a serving member of the fleet; run cutoverctl edges to see why",
	becauseMediaPorts:    "no media ports are free (media.ports)",
	becauseSDP:           "the SDP is invalid or violates the media policy",
	becauseLinesFull:     "the edge has reached its limit of test line calls",
	becauseDialogs:       "the edge has reached its limit of active calls",
	becausePanic:         "internal error; see the log for the stack trace",
	"over_rate":          "the trunk exceeded its calls-per-second limit",
	"over_concurrent":    "the trunk exceeded its concurrent call limit",
	refusedRoute:         "the request has a Route header that this edge did not issue; if the sender has an outbound proxy setting, it must contain only this edge's address",
	refusedMerged:        "the same request arrived over two paths, and the first copy is being handled (RFC 3261 section 8.2.2.2)",
	becauseGatewayInvite: "the INVITE came from a gateway, not a trunk; to accept calls from this gateway, add a trunk with its address as a source",
	refusedForged:        "the token in the Route header is valid, but the request's source or target address does not match the dialog",
	refusedPassword:      "the trunk sent a wrong username or password, or a stale nonce",
	"draining":           "the edge is shutting down",
	"table_not_loaded":   "the numbers have not been loaded from Redis yet",
	becauseReplaces:      "the call replaces or joins an existing call on this gateway",
	becauseTestLine:      "the caller dialed a test line by name",
	becauseFault:         "",
}

// sentenceOf explains a refusal; a reason of routing that needs no hint is explained by what
// it means.
func sentenceOf(because routing.Because) string {
	if s, ok := sentences[because]; ok {
		return s
	}
	return because.Meaning()
}

// appendWhyFailed appends a sentence for a call that ended without an answer.
func appendWhyFailed(b []byte, inv *invite, ending call.Ending) []byte {
	switch ending {
	case call.Canceled:
		b = append(b, "the caller canceled after "...)
		b = append(b, inv.ended.Sub(inv.arrived).Round(time.Millisecond).String()...)
	case call.Refused:
		b = append(b, sentenceOf(inv.because())...)
		if inv.because() == routing.NotANumber && inv.request != nil {
			b = strconv.AppendQuoteToASCII(append(b, "; dialed: "...), string(cut(inv.request.Target.User)))
		}
		if inv.mediaWhy != "" {
			b = append(append(b, ": "...), inv.mediaWhy...)
		}
	case call.Unanswered:
		b = append(b, "the call rang but was not answered in time"...)
	}
	for i := range inv.legs {
		l := &inv.legs[i]
		if l.gateway == nil {
			continue
		}
		if len(b) > 0 {
			b = append(b, "; "...)
		}
		b = append(append(append(b, "gateway "...), l.gateway.id...), ' ')
		b = l.appendSays(b)
	}
	if ending == call.GatewaysFailed {
		b = appendMissing(b, inv)
	}
	return b
}

// appendMissing names the gateways of the route that could not even be tried.
func appendMissing(b []byte, inv *invite) []byte {
	if inv.route == nil {
		return b
	}
	if res := inv.resolution(inv.route); res != nil {
		if !res.isDone() || len(res.targets) == 0 {
			b = append(b, "the destination has no address"...)
		}
		return b
	}
	for _, h := range inv.route.gateways {
		why := inv.topology.set.Missing(h.index)
		if why == "" {
			continue
		}
		if len(b) > 0 {
			b = append(b, "; "...)
		}
		b = append(append(append(b, "gateway "...), h.id...), " has no address: "...)
		b = append(b, why...)
	}
	return b
}

// maxTold bounds what is repeated of somebody else's words.
const maxTold = 120

func cut(b []byte) []byte { return b[:min(len(b), maxTold)] }

// saysWhy is what a gateway's final says beside its code: a Warning or a Reason
// (RFC 3261 section 20.43, RFC 3326), or a phrase that is not the usual one.
func saysWhy(m *message.Message) string {
	for _, k := range [...]message.Kind{message.KWarning, message.KReason} {
		if v := m.Value(k); len(v) > 0 {
			return string(cut(v))
		}
	}
	if phrase := string(cut(m.Reason)); !strings.EqualFold(phrase, profile.Phrase(m.Status)) {
		return phrase
	}
	return ""
}

// appendSays writes how an attempt went. A 487 that answers our own CANCEL is no word of the
// gateway about the call.
func (l *leg) appendSays(b []byte) []byte {
	if l.given && l.code == 487 {
		if l.ringing {
			return append(b, "rang"...)
		}
		return append(b, "sent only 100 Trying"...)
	}
	if l.code != 0 {
		b = append(b, "returned "...)
		b = strconv.AppendInt(b, int64(l.code), 10)
		b = append(append(b, ' '), profile.Phrase(l.code)...)
		if l.why != "" {
			b = append(append(append(b, " ("...), l.why...), ')')
		}
		return b
	}
	switch l.result() {
	case resultUnreachable:
		b = append(b, "was unreachable"...)
		if l.why != "" {
			b = append(append(b, ": "...), l.why...)
		}
		return b
	case resultRang:
		return append(b, "rang"...)
	case resultStalled:
		return append(b, "sent only 100 Trying"...)
	}
	return append(b, "did not respond"...)
}
