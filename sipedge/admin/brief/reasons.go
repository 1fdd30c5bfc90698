package brief

import "github.com/speakops/sipedge/routing"

// outcomes are what becomes of calls, as people say it.
var outcomes = map[string]string{
	"not_ours": "unknown number", "retry_elsewhere": "redirected to another edge", "no_answer": "no answer", "loop": "routing loop",
	"trunk_limit": "trunk limit exceeded", "number_limit": "number or caller limit exceeded", "overload": "edge overloaded", "draining": "edge not accepting calls",
	"gateways_failed": "all gateways failed", "canceled": "canceled by the caller", "relayed": "rejected by the far end", "internal_error": "internal error",
	"password": "authentication failed", "merged": "duplicate request", "no_dialog": "unknown dialog", "preloaded_route": "unauthorized Route header", "tls_handshake": "TLS handshake failed",
	"noise": "not a SIP message", "per_source": "source rate limit exceeded",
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
	"number_limit": "the called number exceeded its call limit", "caller_limit": "the caller exceeded its call limit", "caller_blocked": "the caller is blocked", "over_rate": "the trunk exceeded its CPS limit",
	"over_concurrent": "the trunk reached its concurrent call limit", "overload": "the edge was overloaded", "max_dialogs": "the edge reached its dialog limit",
	"held_calls_full": "too many calls were already waiting for a flip or a DNS lookup", "emergency_number": "the edge does not route emergency numbers", "loop_detected": "a routing loop was detected",
	"media_ports": "no media ports were available", "sdp_refused": "the SDP offer was rejected", "test_line": "the number is a test line", "test_lines_full": "all test lines were busy",
	"replaces":       "the call replaces an existing call, so it was sent to that call's gateway",
	"internal_error": "an internal error occurred", "draining": "the edge was draining", "table_not_loaded": "the edge had not loaded its numbers yet", "not_in_fleet": "the edge was not a member of the fleet",
}

// Because says a reason of the records in half a sentence.
func Because(word string) string {
	if text := reasons[word]; text != "" {
		return text
	}
	return Plain(routing.Because(word).Meaning())
}
