package ladder

import (
	"cmp"
	"strings"
	"testing"

	"github.com/emiago/sipgo/sip"
)

// Vias that were hidden come back complete (RFC 3261 section 18.2.1, RFC 3581
// section 4): the gateway behind a translator learns its port from them.
func TestHiddenViasComeBackComplete(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, invite := h.Ring(caller, s1, speakops)
		s1.Reply(invite, 200)
		c.Ack(caller.Want("200"))
		s1.Want("ACK")
		s1.SendRaw(strings.Replace(s1.CalleeText(invite, "INFO", 1), ";branch=", ";rport;branch=", 1))
		caller.Reply(caller.Want("INFO"), 200)
		via := Header(s1.Want("200 INFO"), "Via")
		if !strings.Contains(via, ";received=203.0.113.1") || !strings.Contains(via, ";rport=5060") {
			t.Errorf("Via came back as %q", via)
		}
		h.HangUp(c, s1)
	}, "  - id: caller\n", hidden)
}

func TestHiddenFailureHasNoRoutes(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, invite := h.Offer(caller, s1, speakops)
		s1.Reply(invite, 484, "Record-Route: <sip:203.0.113.1;lr;proxy=inside>")
		s1.Want("ACK")
		final := caller.Want("484")
		h.Check(final, "Record-Route", "") // neither the inside's nor the callee's token
		c.AckFailure(final)
	}, "  - id: caller\n", hidden)
}

// Two networks, and URIs of the inside in whatever header or body may hold one: the
// trunk sees one address of the edge, and calls in it can be held and ended as ever.
func TestNothingOfTheInsideLeaves(t *testing.T) {
	tell := []string{
		"Path: <sip:10.20.0.9;lr>", "Referred-By: <sip:agent@pbx.corp.example>", "Geolocation: <https://lis.corp.example/a>",
		"P-Preferred-Identity: <sip:agent@203.0.113.1>", "Reply-Info: sip:agent@10.20.0.9", "Record-Route: <sip:10.20.0.9;lr>",
	}
	within := func(t *testing.T, m sip.Message) sip.Message {
		t.Helper()
		for _, word := range append(inside, "10.20.", "corp") {
			if strings.Contains(m.String(), word) {
				t.Errorf("%q shows in\n%s", word, m)
			}
		}
		return m
	}
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, invite := h.Offer(caller, s1, speakops)
		s1.Reply(invite, 180, tell...)
		ringing := clean(t, within(t, caller.Want("180")))
		if rr := headersOf(ringing, "Record-Route"); len(rr) != 1 || !strings.HasSuffix(rr[0], "@192.0.2.1:5060;lr>") {
			t.Errorf("the trunk's Record-Route is %q", rr)
		}
		s1.Reply(invite, 200, tell...)
		ok := within(t, caller.Want("200"))
		c.Ack(ok)
		s1.Want("ACK")

		agent := strings.Replace(s1.CalleeText(invite, "UPDATE", 7), "From: <sip:"+speakops+"@"+EdgeAddr+">", "From: \"Agent 7\" <sip:agent7@10.20.0.9:5070>", 1)
		s1.SendRaw(agent)
		update := within(t, caller.Want("UPDATE"))
		h.Check(update, "From", "\"Agent 7\" <sip:agent7@192.0.2.1:5060>;tag=s1")
		caller.Reply(update, 200)
		h.Check(s1.Want("200 UPDATE"), "From", "\"Agent 7\" <sip:agent7@10.20.0.9:5070>;tag=s1")

		s1.Callee(invite, "REFER", 1, append(tell, "Refer-To: <sip:+12025550177@10.20.0.9:5070;transport=tcp>")...)
		refer := within(t, caller.Want("REFER"))
		h.Check(refer, "Refer-To", "<sip:+12025550177@192.0.2.1:5060>")
		caller.Reply(refer, 202)
		s1.Want("202 REFER")
		frag := "SIP/2.0 100 Trying\r\nVia: SIP/2.0/UDP 10.20.0.9;branch=z9hG4bKa\r\nContact: <sip:agent@10.20.0.9>\r\n"
		s1.SendRaw(strings.Replace(WithBody(s1.CalleeText(invite, "NOTIFY", 2, "Event: refer"), frag), "application/sdp", "message/sipfrag;version=2.0", 1))
		notify := within(t, caller.Want("NOTIFY"))
		if !strings.HasPrefix(string(notify.Body()), "SIP/2.0 100 Trying\r\n") {
			t.Errorf("the caller is notified of %q", notify.Body())
		}
		caller.Reply(notify, 200)
		s1.Want("200 NOTIFY")

		c.Inside("INVITE")
		caller.Want("100")
		s1.Reply(s1.Want("INVITE"), 200, tell...)
		c.Ack(within(t, caller.Want("200")))
		s1.Want("ACK")
		h.HangUp(c, s1)
	}, "  - id: caller\n", hidden, "trunks:\n", "    - { name: inside, transport: udp, address: \"10.20.0.1:5060\" }\n  inside: [ corp.example ]\ntrunks:\n", "    authority: speakops\n", insideRoute)
}

func TestHideLeavesWhatIsNotInside(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, invite := h.Talk(caller, s1, speakops)
		const ours = "<sip:7@" + EdgeAddr + ">"
		cseq := 0
		for target, want := range map[string]string{
			"acme.pstn.carrier.example": "", "pbx.partner.example;transport=tls": "", "198.18.0.9": "", "10.99.0.7": "",
			"10.20.0.9": ours, "203.0.113.2": ours, "pbx": ours, "pbx.internal": ours, "gw2.voice.example": ours,
		} {
			cseq++
			credentials := `Digest username="bob@10.20.0.9", realm="pbx", uri="sip:7@10.20.0.9"`
			s1.Callee(invite, "REFER", cseq, "Refer-To: <sip:7@"+target+">", "Proxy-Authorization: "+credentials, "Path: <sip:10.20.0.9>", "Path: <sip:partner.example>")
			refer := caller.Want("REFER")
			h.Check(refer, "Refer-To", cmp.Or(want, "<sip:7@"+target+">"))
			h.Check(refer, "Proxy-Authorization", credentials)
			h.Check(refer, "Path", "<sip:"+EdgeAddr+">") // still the first
			caller.Reply(refer, 202)
			s1.Want("202 REFER")
		}
		h.HangUp(c, s1)

		const reason, card = `Q.850;cause=21;text="v=analytics1;url=https://gw2.voice.example/redress;email=ops@voice.example"`, "<https://voice.example/card>;purpose=jwscard"
		c, invite = h.Offer(caller, s1, speakops)
		s1.Reply(invite, 603, "Reason: "+reason, "Call-Info: "+card)
		rejection := caller.Want("603")
		h.Check(rejection, "Reason", reason)
		h.Check(rejection, "Call-Info", card)
		c.AckFailure(rejection)
	}, "  - id: caller\n", hidden, `"192.0.2.101"`, `"10.99.0.0/24"`, "sip:198.51.100.2:5060", "sip:gw2.voice.example:5060")
}

func TestProfileDecidesOnXHeadersOfByeAndRefer(t *testing.T) {
	for headers, want := range map[string][2]string{
		"{}":                          {"1", "2"},
		`{ strip_upstream: ["X-*"] }`: {"", ""},
		`{ strip_upstream: ["X-*"], pass_bye_refer: [ X-Context, "X-Speak*" ] }`: {"1", ""},
	} {
		Run(t, func(h *H) {
			caller, s1 := h.Caller(), h.S1()
			_, invite := h.Talk(caller, s1, speakops)
			for i, method := range []string{"INFO", "REFER", "BYE"} {
				s1.Callee(invite, method, i+1, "X-Context: 1", "X-Node: 2", "X-SpeakOps-Route: legacy", "Refer-To: <tel:+12025550177>")
				request, want := caller.Want(method), want
				if method == "INFO" {
					want = [2]string{}
				}
				h.Check(request, "X-Context", want[0])
				h.Check(request, "X-Node", want[1])
				h.Check(request, "X-SpeakOps-Route", "")
				caller.Reply(request, 200)
				s1.Want("200 " + method)
			}
		}, "  - id: caller\n", hidden, "\nroutes:\n", "\nprofiles: [ { name: generic, headers: "+headers+" } ]\nroutes:\n")
	}
}
