package ladder

import (
	"slices"
	"testing"
)

// The order of these lines is the order of the forwardings (RFC 5806, RFC 7044).
func TestEditedLinesKeepTheirOrder(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		_, invite := h.Offer(caller, s1, speakops,
			"Diversion: <sip:3@x.example>, <sip:private@x.example>;privacy=full", "Diversion: <sip:2@x.example>", "Diversion: <sip:1@x.example>",
			"History-Info: <sip:1@x.example>;index=1, <sip:private@x.example?Privacy=history>;index=1.1", "History-Info: <sip:3@x.example>;index=1.1.1")
		for name, want := range map[string][]string{
			"Diversion":    {"<sip:3@x.example>", "<sip:2@x.example>", "<sip:1@x.example>"},
			"History-Info": {"<sip:1@x.example>;index=1", "<sip:3@x.example>;index=1.1.1"},
		} {
			if got := headersOf(invite, name); !slices.Equal(got, want) {
				t.Errorf("%s is %q, want %q", name, got, want)
			}
		}
	})
}
