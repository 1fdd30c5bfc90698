package ladder

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/routing"
)

func (c *Call) replaces(toTag string) string {
	return fmt.Sprintf("Replaces: %s;to-tag=%s;from-tag=%s", c.ID, toTag, c.Tag)
}

// declines checks that a gateway gets the INVITE of a call, and ends the call.
func (h *H) declines(gateway *Actor, c *Call, number string) {
	h.T.Helper()
	c.A.Want("100")
	gateway.Reply(gateway.Want("INVITE "+number), 486)
	gateway.Want("ACK")
	c.AckFailure(c.A.Want("486"))
}

// The call is at SpeakOps' second gateway, and the number has gone to legacy since.
func TestReplacesFollowsTheCall(t *testing.T) {
	for _, name := range []string{"answered", "ringing", "restarted"} {
		t.Run(name, func(t *testing.T) {
			Run(t, func(h *H) {
				caller, s2, l1 := h.Caller(), h.S2(), h.L1()
				start := h.Talk
				if name == "ringing" {
					start = h.Ring
				}
				c, _ := start(caller, s2, speakops)
				h.Number(routing.Number{PublicNumber: 12025550143, RoutingAuthority: routing.Legacy, PortingState: routing.Draft})
				if name == "restarted" {
					h.Crash()
					h.Start()
				}
				for _, target := range []string{speakops, "s2", "+19005550123"} {
					h.declines(s2, caller.Invite(target, c.replaces("s2")), speakops)
					if all := h.Decisions.All(); !strings.Contains(all[len(all)-1], `"because":"replaces"`) {
						t.Errorf("the decision is %s", all[len(all)-1])
					}
				}
				c.Tag = "guessed"
				h.declines(l1, caller.Invite(speakops, c.replaces("s2")), speakops)
			})
		})
	}
}

func TestReplacesOfAnUnknownCallTriesEachGateway(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1, s2 := h.Caller(), h.S1(), h.S2()
		c := caller.Invite(speakops, "Replaces: at-another-edge;to-tag=a;from-tag=b")
		s1.Reply(s1.Want("INVITE"), 481)
		h.declines(s2, c, speakops)
	})
}

func TestReplacesDoesNotPassABlock(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, _ := h.Talk(caller, s1, speakops)
		h.Number(routing.Number{PublicNumber: 12025550143, RoutingAuthority: routing.SpeakOps, PortingState: routing.Settled,
			Override: routing.Override{Kind: routing.Block, From: time.Now().Add(-time.Hour), Until: time.Now().Add(time.Hour)}})
		again := caller.Invite(speakops, c.replaces("s1"))
		caller.Want("100")
		again.AckFailure(caller.Want("603"))
		h.HangUp(c, s1)
	})
}

// The pinned INVITE must dial what the replaced call dialed: the public number would come back to the edge.
func TestReplacesDialsTheShadowNumber(t *testing.T) {
	Run(t, func(h *H) {
		h.forward(shadowNumber)
		caller, l1 := h.Caller(), h.L1()
		c, _ := h.Talk(caller, l1, forwardedNumber)
		h.Number(routing.Number{PublicNumber: 12025550160, RoutingAuthority: routing.SpeakOps})
		h.declines(l1, caller.Invite(forwardedNumber, c.replaces("l1")), shadowNumber)
	}, legacyRoute("target: shadow_did")...)
}

func TestReplacesFollowsTheCallToAPBX(t *testing.T) {
	runWithPBXs(t, func(h *H) {
		h.forward("sip:200@a.pbx.example")
		caller, pbx := h.Caller(), h.Who("pbx", "198.19.0.1:5060")
		c, _ := h.Talk(caller, pbx, forwardedNumber)
		h.Number(routing.Number{PublicNumber: 12025550160, RoutingAuthority: routing.SpeakOps})
		h.declines(pbx, caller.Invite(forwardedNumber, c.replaces("pbx")), "200")
	})
}

// Another edge set up the replaced call. It can be on the other side only if the number has flipped.
func TestReplacesOfAnUnknownCallCrossesAFlip(t *testing.T) {
	for _, c := range []struct {
		name    string
		flipped bool
		code    int // of the second SpeakOps gateway
		crosses bool
	}{
		{"flipped", true, 481, true},
		{"flipped, but refused for another reason", true, 403, false},
		{"not in a cutover", false, 481, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			Run(t, func(h *H) {
				if c.flipped {
					line, _ := routing.NewTimeline(7, routing.Legacy, routing.Turn{At: time.Now().Add(-time.Minute), Authority: routing.SpeakOps})
					h.Timeline = &line
				}
				caller, s1, s2, l1 := h.Caller(), h.S1(), h.S2(), h.L1()
				call := caller.Invite(speakops, "Replaces: at-another-edge;to-tag=a;from-tag=b")
				caller.Want("100")
				s1.Reply(s1.Want("INVITE"), 481)
				s2.Reply(s2.Want("INVITE"), c.code)
				if !c.crosses {
					call.AckFailure(caller.Want(fmt.Sprint(c.code)))
					h.Quiet(time.Minute, l1)
					return
				}
				l1.Reply(l1.Want("INVITE"), 200)
				call.Ack(caller.Want("200"))
				l1.Want("ACK")
				h.HangUp(call, l1)
				h.CDR(`"because":"replaces"`, `"routing_authority":"legacy"`)
				if got := strings.Join(h.Results.All(), ","); got != "legacy replaces answered" {
					t.Errorf("the call counts as %q; it is no failure of SpeakOps", got)
				}
			})
		})
	}
}
