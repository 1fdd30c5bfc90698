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
	"order_planned":         {"wrote the order", ""},
	"order_details":         {"added something to the order", ""},
	"customer_told":         {"The customer was told how the port stands", ""},
	"planned":               {"planned the cutover", ""},
	"acknowledged_warnings": {"took warnings upon themselves", ""},
	"rehearsed":             {"rehearsed it", ""},
	"approved":              {"approved it", ""},
	"approval_requested":    {"requested an approval, which arms it", ""},
	"preflight_held":        {"Held by the preflight check", "bad"},
	"preflight_failed":      {"The preflight check failed", "bad"},
	"asked":                 {"asked for a change", ""},
	"arm_started":           {"sent the plan to every edge", ""},
	"arm_committed":         {"armed it: every edge has it on disk", "good"},
	"arm_failed":            {"could not arm it", "bad"},
	"cutover_cancelled":     {"cancelled the flip", "warn"},
	"cancel_failed":         {"could not cancel it", "bad"},
	"flipped":               {"The numbers changed sides", "good"},
	"first_call":            {"First call answered on the new side", "good"},
	"first_call_failed":     {"First call on the new side failed", "bad"},
	"cutover_rolled_back":   {"rolled it back", "legacy"},
	"cutover_settled":       {"Settled: the number records match the routing", "good"},
	"note":                  {"wrote", ""},
	"window_closed":         {"The window closed", ""},
	"native_call":           {"A first call came by the new way", ""},
	"ported_early":          {"Calls come by the new way ahead of the flip", ""},
	"ported_unplanned":      {"A port without a cutover", "bad"},
	"port_out_unauthorized": {"Unauthorized port-out", "bad"},
	"watched":               {"", ""},
	"watch_over":            {"The watch is over. ", ""},
	"auto_rollback":         {"By the plan's rule", "legacy"},
	"auto_rollback_done":    {"By the plan's rule", "legacy"},
	"auto_rollback_refused": {"No automatic rollback", "warn"},
	"auto_rollback_failed":  {"No automatic rollback", "bad"},
	"activation_seen":       {"said that the port is active", "good"},
	"foc_received":          {"entered the date that the carrier confirmed", ""},
	"cutover_deleted":       {"deleted the plan", "warn"},
	"declared_off":          {"declared an edge off", "warn"},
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
		r.Text += ", " + (time.Duration(d.After) * time.Microsecond).Round(time.Millisecond).String() + " after the flip, at " + NameOf(d.Edge)
		if d.Outcome != "" {
			r.Text += ": " + Outcome(d.Outcome)
		}
		r.Edge, r.Call = NameOf(d.Edge), d.Call
	case "rehearsed":
		if d.Failures > 0 {
			r.Text, r.Class = r.Text+", and the rehearsal failed", "bad"
		}
	case "approved":
		if d.Action == "rollback" {
			r.Text = "approved a rollback"
		}
	case "asked":
		r.Text = "asked the edges to " + map[string]string{"rollback": "roll it back", "flip": "flip now", "move": "move the flip", "cancel": "cancel the flip", "arm": "arm it",
			"hold": "hold the flip", "resume": "resume the flip"}[d.Action]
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
