package ladder

import (
	"bytes"
	"encoding/base64"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/emiago/sipgo/sip"
	"github.com/pion/rtp"
	"github.com/pion/srtp/v3"
)

// egress returns the edits that give gateways s1 and s2 these egress settings.
func egress(s1, s2 string, more ...string) []string {
	return append([]string{"{ id: s1,", "{ id: s1, egress: { " + s1 + " },", "{ id: s2,", "{ id: s2, egress: { " + s2 + " },"}, more...)
}

// srtpEnd is a Phone that uses AES_CM_128_HMAC_SHA1_80, or plain RTP if it has no key.
type srtpEnd struct {
	*Phone
	key, remoteKey string
	out, in        *srtp.Context
}

const cryptoLine = "a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:"

func (h *H) srtpEnd(at string, secure bool) *srtpEnd {
	e := &srtpEnd{Phone: h.Phone(at)}
	if secure {
		e.key = base64.StdEncoding.EncodeToString([]byte(strings.Repeat(at, 2)[:30]))
		e.out = e.context(e.key)
	}
	return e
}

func (e *srtpEnd) context(key string) *srtp.Context {
	master, _ := base64.StdEncoding.DecodeString(key)
	c, err := srtp.CreateContext(master[:16], master[16:], srtp.ProtectionProfileAes128CmHmacSha1_80, srtp.SRTPReplayProtection(64))
	if err != nil {
		e.h.T.Fatal(err)
	}
	return c
}

func (e *srtpEnd) SDP() string {
	if e.key == "" {
		return e.Phone.SDP()
	}
	return strings.Replace(e.Phone.SDP(cryptoLine+e.key), "RTP/AVP", "RTP/SAVP", 1)
}

// Told reads SDP, which must match the end's protection, and returns the message.
func (e *srtpEnd) Told(m sip.Message) sip.Message {
	e.h.T.Helper()
	e.Phone.Told(m)
	key, secure := sdpLine(m, cryptoLine), e.key != ""
	if (key != "") != secure || strings.Contains(sdpLine(m, "m=audio "), "SAVP") != secure {
		e.h.T.Fatalf("%s (SRTP: %v) received\n%s", e.At, secure, m.Body())
	}
	if key != e.remoteKey {
		e.remoteKey, e.in = key, e.context(key)
	}
	return m
}

// reaches sends a packet that the other end must be able to decrypt.
func (e *srtpEnd) reaches(other *srtpEnd) {
	e.h.T.Helper()
	e.seq++
	p := rtp.Packet{Header: rtp.Header{Version: 2, SequenceNumber: e.seq, SSRC: uint32(e.At.Port())}, Payload: []byte("audio")}
	if e.out != nil {
		b, _ := p.Marshal()
		b, _ = e.out.EncryptRTP(nil, b, nil)
		p.Payload = b[12:]
	}
	e.Plays(p)
	e.h.After(20 * time.Millisecond)
	got := other.Drain()
	if len(got) != 1 {
		e.h.T.Fatalf("%s received %d packets from %s", other.At, len(got), e.At)
	}
	b, err := got[0].Marshal()
	if other.in != nil {
		b, err = other.in.DecryptRTP(nil, b, nil)
	}
	if err != nil || string(b[12:]) != "audio" {
		e.h.T.Fatalf("%s received %q from %s: %v", other.At, b, e.At, err)
	}
}

func (e *srtpEnd) talksWith(other *srtpEnd) {
	e.h.T.Helper()
	e.reaches(other)
	other.reaches(e)
}

// connect sets up a call through gateway s1.
func (h *H) connect(caller, s1 *Actor, a, b *srtpEnd) (*Call, sip.Message) {
	h.T.Helper()
	c := caller.InviteWith(speakops, a.SDP())
	caller.Want("100")
	invite := b.Told(s1.Want("INVITE"))
	s1.ReplyWith(invite, 200, b.SDP())
	c.Ack(a.Told(caller.Want("200")))
	s1.Want("ACK")
	a.talksWith(b)
	return c, invite
}

// bridges runs play for an SRTP caller with a plain gateway, and the reverse. The trunk
// does not ask for anchoring: egress.srtp implies it.
func bridges(t *testing.T, play func(h *H, caller, s1 *Actor, a, b *srtpEnd)) {
	for _, policy := range []string{"never", "required"} {
		t.Run(policy, func(t *testing.T) {
			Run(t, func(h *H) {
				play(h, h.Caller(), h.S1(), h.srtpEnd("192.0.2.100:20000", policy == "never"), h.srtpEnd("203.0.113.9:30000", policy == "required"))
			}, egress("srtp: "+policy, "")...)
		})
	}
}

func TestBridgedAnswerIsRetransmitted(t *testing.T) {
	bridges(t, func(h *H, caller, s1 *Actor, a, b *srtpEnd) {
		c := caller.InviteWith(speakops, a.SDP())
		caller.Want("100")
		invite := b.Told(s1.Want("INVITE"))
		s1.ReplyWith(invite, 183, b.SDP())
		early := a.Told(caller.Want("183"))
		b.reaches(a)
		var ok sip.Message
		for range 2 {
			s1.ReplyWith(invite, 200, b.SDP())
			if ok = caller.Want("200"); !bytes.Equal(ok.Body(), early.Body()) {
				h.T.Errorf("the answer changed from\n%sto\n%s", early.Body(), ok.Body())
			}
		}
		c.Ack(ok)
		s1.Want("ACK")
		a.talksWith(b)
		h.HangUp(c, s1)
		h.After(time.Second)
		h.CDR(`"secure":true`)
	})
}

func TestBridgedReinviteWithoutOffer(t *testing.T) {
	bridges(t, func(h *H, caller, s1 *Actor, a, b *srtpEnd) {
		c, _ := h.connect(caller, s1, a, b)
		c.InsideWith("INVITE", "")
		caller.Want("100")
		s1.ReplyWith(s1.Want("INVITE"), 200, b.SDP())
		c.AckWith(a.Told(caller.Want("200")), a.SDP())
		b.Told(s1.Want("ACK"))
		a.talksWith(b)
		h.HangUp(c, s1)
	})
}

// The journal as it stands at any moment is enough to continue, even after a rollover.
func TestBridgedCallOutlivesAKill(t *testing.T) {
	bridges(t, func(h *H, caller, s1 *Actor, a, b *srtpEnd) {
		c, _ := h.connect(caller, s1, a, b)
		for range 10 {
			a.seq, b.seq = a.seq+15000, b.seq+15000
			a.talksWith(b)
		}
		h.After(time.Second)
		beforeShutdown := h.Kept.Live(time.Now())[0]
		beforeShutdown.Media = bytes.Clone(beforeShutdown.Media)
		a.talksWith(b)
		h.Crash()
		if err := h.Kept.Answered(&beforeShutdown); err != nil {
			h.T.Fatal(err)
		}
		h.Start()
		a.talksWith(b)
		h.HangUp(c, s1)
	})
}

func TestAnotherEdgeBridgesWithTheNextOffer(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1, a, b := h.Caller(), h.S1(), h.srtpEnd("192.0.2.100:20000", true), h.srtpEnd("203.0.113.9:30000", false)
		c, _ := h.connect(caller, s1, a, b)
		two := h.Another("192.0.2.2:5060", egress("srtp: never", "srtp: required")...)
		defer two.StopAlone()
		h.Crash()
		caller.Edge, s1.Edge = netip.MustParseAddrPort("192.0.2.2:5060"), netip.MustParseAddrPort("192.0.2.2:5060")
		toTwo := strings.NewReplacer("192.0.2.1:5060", "192.0.2.2:5060").Replace
		caller.SendRaw(toTwo(WithBody(c.InsideText("INVITE"), a.SDP())))
		caller.Want("100")
		s1.ReplyWith(b.Told(s1.Want("INVITE")), 200, b.SDP())
		a.Told(caller.Want("200"))
		a.talksWith(b)
		caller.SendRaw(toTwo(c.InsideText("BYE")))
		s1.Reply(s1.Want("BYE"), 200)
		caller.Want("200 BYE")
		h.Start()
	}, egress("srtp: never", "srtp: required")...)
}

// Each gateway is offered what its own setting says, and the call works with whichever
// answers: the second one, or the first one after the edge has given up on it.
func TestFailoverBetweenSRTPPolicies(t *testing.T) {
	policies := []string{"passthrough", "required", "never"}
	for _, secure := range []bool{false, true} {
		for _, first := range policies {
			for _, second := range policies {
				for _, firstAnswers := range []bool{false, true} {
					Run(t, func(h *H) {
						h.T.Logf("SRTP caller: %v, gateways: %s and %s, the first answers late: %v", secure, first, second, firstAnswers)
						uses := map[string]bool{"passthrough": secure, "required": true}
						caller, s1, s2 := h.Caller(), h.S1(), h.S2()
						a, b1, b2 := h.srtpEnd("192.0.2.100:20000", secure), h.srtpEnd("203.0.113.9:30000", uses[first]), h.srtpEnd("203.0.113.8:31000", uses[second])
						c := caller.InviteWith(speakops, a.SDP())
						caller.Want("100")
						invite := b1.Told(s1.Want("INVITE"))
						winner, b := s2, b2
						if firstAnswers {
							h.After(2100 * time.Millisecond)
							s1.Want("INVITE")
							s1.Want("INVITE")
							other := b2.Told(s2.Want("INVITE"))
							s2.Reply(other, 100)
							s1.ReplyWith(invite, 200, b1.SDP())
							s2.Reply(s2.Want("CANCEL"), 200)
							s2.Reply(other, 487)
							s2.Want("ACK")
							winner, b = s1, b1
						} else {
							s1.ReplyWith(invite, 183, b1.SDP())
							a.Told(caller.Want("183"))
							b1.reaches(a)
							s1.Reply(invite, 503)
							s1.Want("ACK")
							s2.ReplyWith(b2.Told(s2.Want("INVITE")), 200, b2.SDP())
						}
						if second == "required" && b1.remoteKey == b2.remoteKey {
							h.T.Error("both gateways were given the same key")
						}
						c.Ack(a.Told(caller.Want("200")))
						winner.Want("ACK")
						a.talksWith(b)
						h.HangUp(c, winner)
					}, egress("srtp: "+first, "srtp: "+second, "  - id: caller\n", anchorEdit,
						"    authority: speakops\n", "    authority: speakops\n    failover_after_progress: announcement\n")...)
				}
			}
		}
	}
}

// DTLS-SRTP cannot be converted to plain RTP, so such a call skips gateways that need that.
func TestUnbridgeableOffer(t *testing.T) {
	const offer = "v=0\r\no=- 1 1 IN IP4 192.0.2.100\r\ns=-\r\nc=IN IP4 192.0.2.100\r\nt=0 0\r\nm=audio 4000 UDP/TLS/RTP/SAVP 0\r\na=fingerprint:sha-256 AB\r\n"
	Run(t, func(h *H) {
		caller, s1, s2 := h.Caller(), h.S1(), h.S2()
		c := caller.InviteWith(speakops, offer)
		caller.Want("100")
		c.AckFailure(caller.Want("488"))
		h.Quiet(time.Second, s1, s2)
	}, egress("srtp: never", "srtp: never")...)
	Run(t, func(h *H) {
		caller, s1, s2 := h.Caller(), h.S1(), h.S2()
		for range 10 {
			c := caller.InviteWith(speakops, offer)
			caller.Want("100")
			invite := s2.Want("INVITE")
			if sdpLine(invite, "a=fingerprint:") == "" {
				h.T.Errorf("the gateway was offered\n%s", invite.Body())
			}
			s2.Reply(invite, 486)
			s2.Want("ACK")
			c.AckFailure(caller.Want("486"))
		}
		h.connect(caller, s1, h.srtpEnd("192.0.2.100:20000", true), h.srtpEnd("203.0.113.9:30000", false)) // s1 still counts as up
	}, egress("srtp: never", "")...)
}

func TestBridgedCallToAGatewayWithCredentials(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1, a, b := h.Caller(), h.S1(), h.srtpEnd("192.0.2.100:20000", false), h.srtpEnd("203.0.113.9:30000", true)
		c := caller.InviteWith(speakops, a.SDP())
		for range 2 { // the INVITE, then a re-INVITE
			caller.Want("100")
			invite := b.Told(h.challenge(s1, s1.Want("INVITE"), 407, proxyChallenge))
			h.checkDigest(invite, "Proxy-Authorization", "n1")
			s1.ReplyWith(invite, 200, b.SDP())
			c.Ack(a.Told(caller.Want("200")))
			s1.Want("ACK")
			a.talksWith(b)
			c.InsideWith("INVITE", a.SDP())
		}
	}, "{ id: s1,", "{ id: s1, auth: { username: edge, password: secret }, egress: { srtp: required },")
}
