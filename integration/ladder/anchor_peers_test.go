package ladder

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"
)

var behindNAT = []string{"    media: anchor\n", "    media: anchor\n    nat: true\n"}

// A caller behind NAT is heard when it starts long after the SDP: from the address that it
// signals from at any time, and from another one when the call is answered.
func TestNATCallerStartsLate(t *testing.T) {
	for source, afterAnswer := range map[string]time.Duration{"192.0.2.100:41000": 30 * time.Second, "198.18.0.7:41000": time.Second} {
		runAnchored(t, func(s *anchorScene) {
			a := s.Phone(source)
			c := s.caller.InviteWith(speakops, strings.ReplaceAll(s.a.SDP(), "192.0.2.100", "192.168.1.5"))
			s.caller.Want("100")
			invite := s.s1.Want("INVITE")
			s.b.Told(invite)
			s.s1.ReplyWith(invite, 183, s.b.SDP())
			a.Told(s.caller.Want("183"))
			s.After(30 * time.Second)
			s.s1.ReplyWith(invite, 200, "")
			c.Ack(s.caller.Want("200"))
			s.s1.Want("ACK")
			s.After(afterAnswer)
			a.TalkTo(s.b, time.Second)
			s.HangUp(c, s.s1)
		}, behindNAT...)
	}
}

func TestAsymmetricPeers(t *testing.T) {
	runAnchored(t, func(s *anchorScene) {
		c, _ := s.talk()
		aSender, bSender := s.Phone("192.0.2.100:41000"), s.Phone("203.0.113.9:42000")
		aSender.To, bSender.To = s.a.To, s.b.To
		for i := range 3 {
			if i == 2 {
				s.Crash()
				s.Start()
			}
			aSender.Says("a")
			s.b.Hears("a")
			bSender.Says("b")
			s.a.Hears("b")
		}
		aSender.Deaf()
		bSender.Deaf()
		s.HangUp(c, s.s1)
	}, egress("asymmetric_rtp: true", "", "    media: anchor\n", "    media: anchor\n    asymmetric_rtp: true\n")...)
}

// insideListener makes SpeakOps's gateways use a listener with its own media address.
var insideListener = []string{
	"  listen:\n", "  listen:\n    - { name: inside, transport: udp, address: \"10.20.0.1:5060\", media_address: \"10.20.0.1\" }\n",
	"    authority: speakops\n", "    authority: speakops\n    listener: inside\n",
}

func TestListenerMediaAddress(t *testing.T) {
	runAnchored(t, func(s *anchorScene) {
		s.s1.Edge = netip.MustParseAddrPort("10.20.0.1:5060")
		c, invite := s.talk()
		toA, toB := s.a.To, s.b.To
		if toA.Addr().String() != "192.0.2.1" || toB.Addr().String() != "10.20.0.1" {
			s.T.Errorf("the caller sends to %s and the gateway to %s", toA, toB)
		}
		s.a.TalkTo(s.b, time.Second)
		s.Crash()
		s.Start()
		s.a.TalkTo(s.b, time.Second)

		s.s1.CalleeWith(invite, "UPDATE", 1, s.b.SDP("a=sendrecv"))
		update := s.caller.Want("UPDATE")
		s.a.Told(update)
		s.caller.ReplyWith(update, 200, s.a.SDP())
		if s.b.Told(s.s1.Want("200 UPDATE")); s.a.To != toA || s.b.To != toB {
			s.T.Errorf("after the gateway's offer, the caller sends to %s and the gateway to %s", s.a.To, s.b.To)
		}
		s.a.TalkTo(s.b, time.Second)
		s.HangUp(c, s.s1)
		s.free()

		changed := load(s.T, append(slices.Clone(insideListener), `media_address: "10.20.0.1"`, `media_address: "10.20.0.2"`))
		if err := s.Edge.Reload(changed); err == nil || !strings.Contains(err.Error(), "media_address") {
			s.T.Errorf("reloading with another media_address: %v", err)
		}
	}, insideListener...)
}

func TestSDPInNestedMultipart(t *testing.T) {
	runAnchored(t, func(s *anchorScene) {
		part := "--inner\r\nContent-Type: application/sdp\r\n\r\n" + s.a.SDP() + "\r\n"
		const isup = "--outer\r\nContent-Type: application/isup\r\n\r\n\x01\x00\x49\r\n--outer--\r\n"
		body := fmt.Sprintf("--outer\r\nContent-Type: multipart/alternative;boundary=inner\r\n\r\n%[1]s%[1]s--inner--\r\n%s", part, isup)
		c := s.caller.call(speakops)
		c.Invite = strings.Replace(WithBody(c.Invite, body), "application/sdp", "multipart/mixed;boundary=outer", 1)
		s.caller.SendRaw(c.Invite)
		s.caller.Want("100")
		invite := s.s1.Want("INVITE")
		if got := string(invite.Body()); strings.Contains(got, "192.0.2.100") || !strings.HasSuffix(got, isup) {
			s.T.Errorf("the gateway received\n%s", got)
		}
		s.b.Told(invite)
		s.s1.ReplyWith(invite, 200, s.b.SDP())
		ok := s.caller.Want("200")
		s.a.Told(ok)
		c.Ack(ok)
		s.s1.Want("ACK")
		s.a.TalkTo(s.b, time.Second)
		s.HangUp(c, s.s1)
	})
}
