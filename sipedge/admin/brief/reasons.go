package brief

import "github.com/speakops/sipedge/routing"

// outcomes are what becomes of calls, as people say it.
var outcomes = map[string]string{
	"not_ours": "no such number", "retry_elsewhere": "left to another edge", "no_answer": "nobody answered", "loop": "it went in a circle",
	"trunk_limit": "over a limit of the trunk", "number_limit": "over a limit", "overload": "the edge was overloaded", "draining": "the edge takes no calls",
	"gateways_failed": "no gateway took it", "canceled": "the caller gave up", "relayed": "the other side refused it", "internal_error": "the edge failed",
	"password": "wrong password", "merged": "it came twice", "no_dialog": "no such call", "preloaded_route": "a foreign route", "tls_handshake": "no TLS connection",
	"noise": "no SIP message", "per_source": "too many from one address",
}

// Outcome says what became of a call.
func Outcome(word string) string {
	if text := outcomes[word]; text != "" {
		return text
	}
	return Plain(word)
}

// reasons are those that an edge has beside the ones of routing, in half a sentence.
var reasons = map[string]string{
	"number_limit": "too many calls to this number", "caller_limit": "too many calls from this caller", "caller_blocked": "calls of this caller are blocked", "over_rate": "too many calls per second on its trunk",
	"over_concurrent": "too many calls at once on its trunk", "overload": "the edge had too much to do", "max_dialogs": "as many calls are up as an edge can remember",
	"held_calls_full": "too many calls waited for the clock", "emergency_number": "an emergency number is never routed by table", "loop_detected": "the call had been here before",
	"media_ports": "no media ports were left", "sdp_refused": "its SDP was refused", "test_line": "a test line was called", "test_lines_full": "too many calls to test lines are up",
	"replaces":       "it replaces a call at that gateway",
	"internal_error": "a bug of the edge", "draining": "the edge was stopping", "table_not_loaded": "the edge had no numbers yet", "not_in_fleet": "the fleet did not count on this edge",
}

// Because says a reason of the records in half a sentence.
func Because(word string) string {
	if text := reasons[word]; text != "" {
		return text
	}
	return Plain(routing.Because(word).Meaning())
}
