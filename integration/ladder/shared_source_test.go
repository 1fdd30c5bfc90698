package ladder

import (
	"testing"

	"github.com/emiago/sipgo/sip"
)

// sharedSource puts a trunk with more trust and another dial plan before the caller's, at the same address.
var sharedSource = append(password("secret"), "trunks:\n", `trunks:
  - { id: qa, sources: [ "192.0.2.100" ], default_country: GB, digest: { username: qa, password: word }, trust: { test_override: true, psap_callback: true } }
`)

// Trust, dial plan and records are those of the trunk whose password the call has.
func TestTrunksAtOneSourceKeepTheirOwnRules(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1, l1 := h.Caller(), h.S1(), h.L1()
		dial := func(number string, lines ...string) (*Call, sip.Message) {
			c := caller.Invite(number, lines...)
			challenge := caller.Want("407")
			c.AckFailure(challenge)
			caller.SendRaw(prove(t, c, challenges(challenge)[0], "secret", 1))
			return c, caller.Next()
		}
		c, refusal := dial(speakops, "Route: <sip:198.51.100.9;lr>")
		c.AckFailure(refusal)
		h.Decision(`"trunk":"caller"`, `"code":403`)

		c, _ = dial("2025550100", "X-SpeakOps-Route: speakops")
		l1.Reply(l1.Want("INVITE +12025550100"), 486)
		l1.Want("ACK")
		c.AckFailure(caller.Want("486"))
		s1.Silent()
	}, sharedSource...)
}
