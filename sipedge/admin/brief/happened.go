package brief

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// happened is what an entry of the journal means, for those kinds that people want to
// read. %n are numbers, and %d a field of the entry's detail by its name.
var happened = map[string]struct{ text, class string }{
	"order_planned":         {"saved the order", ""},
	"order_details":         {"updated the order details", ""},
	"customer_told":         {"Customer notified of the port status", ""},
	"planned":               {"planned the cutover", ""},
	"acknowledged_warnings": {"accepted warnings", ""},
	"rehearsed":             {"rehearsed the cutover", ""},
	"approved":              {"approved the cutover", ""},
	"approval_requested":    {"requested approval to arm the cutover", ""},
	"preflight_held":        {"Cutover put on hold by the preflight check", "bad"},
	"preflight_failed":      {"Preflight check failed", "bad"},
	"asked":                 {"requested a change", ""},
	"arm_started":           {"sent the plan to every edge", ""},
	"arm_committed":         {"armed the cutover on every edge", "good"},
	"arm_failed":            {"could not arm the cutover", "bad"},
	"cutover_cancelled":     {"canceled the cutover", "warn"},
	"cancel_failed":         {"could not cancel the cutover", "bad"},
	"flipped":               {"Calls flipped to the new side", "good"},
	"first_call":            {"First call answered on the new side", "good"},
	"first_call_failed":     {"First call on the new side failed", "bad"},
	"cutover_rolled_back":   {"rolled back the cutover", "legacy"},
	"cutover_settled":       {"Settled: number records updated to match the routing", "good"},
	"note":                  {"added a note", ""},
	"window_closed":         {"Cutover window closed", ""},
	"native_call":           {"First call arrived through the gaining carrier without forwarding", ""},
	"ported_early":          {"Calls are arriving from the gaining carrier before the flip", ""},
	"ported_unplanned":      {"Port detected without a cutover", "bad"},
	"port_out_unauthorized": {"Unauthorized port-out", "bad"},
	"watched":               {"", ""},
	"watch_over":            {"Monitoring ended. ", ""},
	"auto_rollback":         {"Automatic rollback", "legacy"},
	"auto_rollback_done":    {"Automatic rollback", "legacy"},
	"auto_rollback_refused": {"Automatic rollback blocked", "warn"},
	"auto_rollback_failed":  {"Automatic rollback failed", "bad"},
	"activation_seen":       {"recorded the port activation", "good"},
	"foc_received":          {"recorded the FOC date", ""},
	"cutover_deleted":       {"deleted the cutover", "warn"},
	"declared_off":          {"removed an edge from the fleet", "warn"},

	"customer_message_failed": {"The mail server rejected an email to the customer", "bad"},
	"customer_message_resent": {"resent a message to the customer", ""},
	"status_link_created":     {"created a link to the customer's status page", ""},
	"status_link_revoked":     {"revoked the link to the customer's status page", "warn"},
}

// machines are who did what no person did.
var machines = map[string]bool{"edges": true, "reconciler": true, "clerk": true, "office": true, "settler": true, "evidence": true, "watch": true, "preflight": true, "": true}

// Happened is an entry of the journal in words.
type Happened struct {
	Who, Text, Class string
	Edge, Call       string // of a call that it speaks of
}

// HappenedIn reads an entry; false for a step of the protocol, which means nothing to people.
func HappenedIn(e *admin.JournalEntry) (Happened, bool) {
	is, ok := happened[e.Kind]
	if !ok {
		return Happened{}, false
	}
	r := Happened{Who: e.Who, Text: is.text, Class: is.class}
	if machines[e.Who] {
		r.Who, r.Text = "", Upper(is.text)
	}
	d := detailOf(e)
	switch e.Kind {
	case "watched", "watch_over": // whole sentences, as the page of the cutover has them
		r.Text += Upper(d.Text)
		r.Class = findingClasses[d.Finding]
	case "note", "preflight_held", "preflight_failed", "ported_unplanned", "port_out_unauthorized", "auto_rollback", "auto_rollback_done", "auto_rollback_refused", "auto_rollback_failed":
		r.Text += ": " + d.Text
	case "first_call", "first_call_failed":
		r.Text += ", " + (time.Duration(d.After) * time.Microsecond).Round(time.Millisecond).String() + " after the flip, on " + NameOf(d.Edge)
		if d.Outcome != "" {
			r.Text += ": " + Outcome(d.Outcome)
		}
		r.Edge, r.Call = NameOf(d.Edge), d.Call
	case "rehearsed":
		if d.Failures > 0 {
			r.Text, r.Class = r.Text+" (failed)", "bad"
		}
	case "approved":
		if d.Action == "rollback" {
			r.Text = "approved a rollback"
		}
	case "asked":
		r.Text = "requested " + map[string]string{"rollback": "a rollback", "flip": "an immediate flip", "move": "a new flip time", "cancel": "cancellation", "arm": "arming",
			"hold": "a hold on the cutover", "resume": "that the cutover be resumed"}[d.Action]
	}
	if d.Reason != "" {
		r.Text += ": " + d.Reason
	}
	return r, true
}

// ActionOf is the action that an entry asks for or approves; "" for other entries.
func ActionOf(e *admin.JournalEntry) string { return detailOf(e).Action }

// detail is what the entries of many kinds have in their detail.
type detail struct {
	Action   string `json:"action"`
	Reason   string `json:"reason"`
	Text     string `json:"text"`
	Edge     string `json:"edge"`
	Call     string `json:"call"`
	After    int64  `json:"after_us"`
	Outcome  string `json:"outcome"`
	Number   string `json:"public_number"`
	Finding  string `json:"finding"`
	Failures int    `json:"failures"`
}

func detailOf(e *admin.JournalEntry) (d detail) {
	for _, f := range e.Fields {
		if f.Name == "detail" {
			_ = json.NewDecoder(strings.NewReader(f.Value)).Decode(&d) // one of another kind has none of these
		}
	}
	return d
}
