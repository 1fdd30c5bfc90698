package ladder

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/emiago/sipgo/sip"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
)

const (
	forwardedNumber = "+12025550160"
	shadowNumber    = "+12025550177"
)

// legacyRoute edits the legacy route: keys is a list of YAML lines.
func legacyRoute(keys ...string) []string {
	return []string{"    authority: legacy\n", "    authority: legacy\n    " + strings.Join(keys, "\n    ") + "\n"}
}

// l1Gateway replaces the keys of gateway l1, apart from its ID and priority.
func l1Gateway(keys string) []string {
	return []string{`uri: "sip:198.51.100.1:5060;transport=udp"`, keys}
}

func (h *H) forward(to routing.Destination) {
	h.Number(routing.Number{PublicNumber: 12025550160, RoutingAuthority: routing.Legacy, CustomerAssignment: `Acme, "West"`, LegacyDestination: to})
}

func (h *H) checkRequestURI(m sip.Message, want string) {
	h.T.Helper()
	if got := strings.Fields(m.String())[1]; got != want {
		h.T.Errorf("the Request-URI is %s, want %s", got, want)
	}
}

func (h *H) checkValues(m sip.Message, name string, want ...string) {
	h.T.Helper()
	if got := headersOf(m, name); !slices.Equal(got, want) {
		h.T.Errorf("%s is %q, want %q", name, got, want)
	}
}

func TestShadowNumberIsDialed(t *testing.T) {
	Run(t, func(h *H) {
		h.forward(shadowNumber)
		caller, l1 := h.Caller(), h.L1()
		c, invite := h.Talk(caller, l1, forwardedNumber, "X-Twilio-CallToken: abc",
			"Diversion: <sip:+12025550160@twilio.example>;reason=unconditional", "Diversion: <sip:+13035550111@carrier.example>;reason=no-answer")
		h.checkRequestURI(invite, "sip:+12025550177@198.51.100.1:5060;transport=udp")
		h.Check(invite, "From", "<sip:+14155550123@192.0.2.100>;tag=from1")
		h.Check(invite, "X-Twilio-CallToken", "abc")
		h.checkValues(invite, "Diversion", "<sip:+12025550160@198.51.100.1>;reason=unconditional;counter=1", "<sip:+13035550111@carrier.example>;reason=no-answer")
		h.HangUp(c, l1)
		h.Decision(`"destination":"+12025550177"`)
		h.CDR(`"public_number":"+12025550160"`, `"destination":"+12025550177"`, `"forwarded_from":"+13035550111"`)
	}, append(legacyRoute("target: shadow_did"), "  - id: caller\n", "  - id: caller\n    profile: twilio\n")...)
}

// An untrusted trunk loses its X- headers, but a forwarded call needs the token. A withheld
// caller's token would reveal the number.
func TestForwardingTokenPassesUnlessTheCallerIsWithheld(t *testing.T) {
	Run(t, func(h *H) {
		h.forward(shadowNumber)
		caller, l1 := h.Caller(), h.L1()
		_, invite := h.Talk(caller, l1, forwardedNumber, "X-Twilio-CallToken: abc")
		h.Check(invite, "X-Twilio-CallToken", "abc")
		h.Check(invite, "X-Caller", "+14155550123")
		_, invite = h.Talk(caller, l1, forwardedNumber, "X-Twilio-CallToken: abc", "Privacy: id")
		h.Check(invite, "X-Twilio-CallToken", "")
		h.Check(invite, "X-Caller", "anonymous")
		if from := Header(invite, "From"); !strings.Contains(from, "anonymous.invalid") {
			t.Errorf("From is %s", from)
		}
		_, invite = h.Talk(caller, l1, legacy, "X-Twilio-CallToken: abc")
		h.Check(invite, "X-Twilio-CallToken", "") // not forwarded
	}, append(l1Gateway(`uri: "sip:198.51.100.1", egress: { from_host: edge.example, headers_add: { X-Caller: "{caller}" } }`),
		"  - id: caller\n", "  - id: caller\n    profile: twilio\n", "identity: true, ", "")...)
}

func TestHistoryInfoContinuesTheInboundHistory(t *testing.T) {
	Run(t, func(h *H) {
		h.forward(shadowNumber)
		caller, l1 := h.Caller(), h.L1()
		_, invite := h.Talk(caller, l1, forwardedNumber, "History-Info: <sip:+13035550111@carrier.example>;index=1")
		h.checkValues(invite, "Diversion")
		h.checkValues(invite, "History-Info", "<sip:+13035550111@carrier.example>;index=1", "<sip:+12025550160@198.51.100.1>;index=1.1",
			"<sip:+12025550177@198.51.100.1;cause=302>;index=1.1.1;mp=1.1")
	}, l1Gateway(`uri: "sip:198.51.100.1", egress: { forwarding_header: history_info }`)...)
}

func TestRoutingNumberIsPinned(t *testing.T) {
	Run(t, func(h *H) {
		h.forward("+12025550000")
		_, invite := h.Talk(h.Caller(), h.L1(), forwardedNumber)
		h.checkRequestURI(invite, "sip:+12025550160;npdi;rn=+12025550000@198.51.100.1:5060;transport=udp;user=phone")
		h.checkValues(invite, "Diversion")
	}, legacyRoute("target: rn_pinned")...)
}

func TestShadowRouteWithoutDestinationDialsThePublicNumber(t *testing.T) {
	Run(t, func(h *H) {
		_, invite := h.Talk(h.Caller(), h.L1(), legacy)
		h.checkRequestURI(invite, "sip:"+legacy+"@198.51.100.1:5060;transport=udp")
	}, legacyRoute("target: shadow_did")...)
}

func TestBothSidesShareACarrierOnlyWithDifferentDestinations(t *testing.T) {
	Run(t, func(h *H) {
		h.forward(shadowNumber)
		caller, carrier := h.Caller(), h.L1()
		h.Talk(caller, carrier, forwardedNumber)
		c := caller.Invite(legacy) // it would reach SpeakOps' line
		caller.Want("100")
		c.AckFailure(caller.Want("503"))
		carrier.Silent()
	}, append(legacyRoute("target: shadow_did"), "203.0.113.1:5060", "198.51.100.1:5060")...)
}

func TestGatewayTemplates(t *testing.T) {
	Run(t, func(h *H) {
		h.forward(shadowNumber)
		_, invite := h.Talk(h.Caller(), h.L1(), forwardedNumber)
		h.checkRequestURI(invite, "sip:9912025550177@198.51.100.1;user=phone")
		h.Check(invite, "X-Customer", "Acme%2C%20%22West%22")
		h.Check(invite, "X-Call", `{"to":"12025550160"}`)
		h.Check(invite, "To", "<sip:12025550160@pbx.example>")
	}, l1Gateway(`uri: "sip:99{destination}@198.51.100.1;user=phone", egress: { number_format: digits, to_uri: "sip:{number}@pbx.example",
          headers_add: { X-Customer: "{customer}", X-Call: '{"to":"{number}"}' } }`)...)
}

// Each side sees one From and one To for the whole dialog, whichever party sends and whichever edge
// carries the request.
func TestRewrittenAddressesStayOnTheirSide(t *testing.T) {
	const callerFrom, callerTo = "<sip:+14155550123@192.0.2.100>;tag=from1", "<sip:+12025550100@192.0.2.1:5060>;tag=l1"
	const gatewayFrom, gatewayTo = "<sip:+14155550123@edge.example>;tag=from1", "<sip:proj_1@198.51.100.1>;tag=l1"
	for name, edits := range map[string][]string{"plain": nil, "hidden": {"  - id: caller\n", "  - id: caller\n    hide: true\n    media: anchor\n"}} {
		t.Run(name, func(t *testing.T) {
			Run(t, func(h *H) {
				addresses := func(m sip.Message, from, to string) sip.Message {
					t.Helper()
					h.Check(m, "From", from)
					h.Check(m, "To", to)
					return m
				}
				caller, l1 := h.Caller(), h.L1()
				c, invite := h.Offer(caller, l1, legacy)
				addresses(invite, gatewayFrom, "<sip:proj_1@198.51.100.1>")
				l1.Reply(invite, 180)
				addresses(caller.Want("180"), callerFrom, callerTo)
				l1.Reply(invite, 200)
				ok := addresses(caller.Want("200"), callerFrom, callerTo)
				l1.Reply(invite, 200) // a retransmission finds no transaction
				addresses(caller.Want("200"), callerFrom, callerTo)
				c.Ack(ok)
				addresses(l1.Want("ACK"), gatewayFrom, gatewayTo)

				h.Crash()
				h.Start()
				l1.Callee(invite, "INFO", 1)
				caller.Reply(addresses(caller.Want("INFO"), callerTo, callerFrom), 200)
				addresses(l1.Want("200 INFO"), gatewayTo, gatewayFrom)
				c.Inside("INVITE")
				caller.Want("100")
				l1.Reply(addresses(l1.Want("INVITE"), gatewayFrom, gatewayTo), 488)
				addresses(l1.Want("ACK"), gatewayFrom, gatewayTo)
				addresses(caller.Want("488"), callerFrom, callerTo)
				c.AckInside()
				c.Inside("BYE")
				l1.Reply(addresses(l1.Want("BYE"), gatewayFrom, gatewayTo), 200)
				addresses(caller.Want("200 BYE"), callerFrom, callerTo)

				busy, invite := h.Offer(caller, l1, legacy)
				l1.Reply(invite, 486)
				h.Check(l1.Want("ACK"), "To", gatewayTo)
				refusal := caller.Want("486")
				h.Check(refusal, "To", callerTo)
				busy.AckFailure(refusal)
			}, append(l1Gateway(`uri: "sip:proj_1@198.51.100.1", egress: { to_uri: request_uri, from_host: edge.example }`), edits...)...)
		})
	}
}

// hosts resolves names to one address each, on port 5060 over UDP.
type hosts map[string]string

func (h hosts) Refresh(_ context.Context, q locate.Query) (locate.Answer, error) {
	if h[q.Host] == "" {
		return locate.Answer{}, locate.ErrNotFound
	}
	return locate.Answer{Servers: []locate.Server{{Name: q.Host, Addrs: []netip.AddrPort{netip.MustParseAddrPort(h[q.Host] + ":5060")}}}}, nil
}

// runWithPBXs plays a test in which the legacy route allows customers' PBXs.
func runWithPBXs(t *testing.T, play func(h *H), edits ...string) {
	synctest.Test(t, func(t *testing.T) {
		h := New(t, append(legacyRoute("destinations: { allow: [ 198.18.0.0/24, pbx.example ] }"), edits...)...)
		h.Names = hosts{"a.pbx.example": "198.19.0.1", "inside.pbx.example": "10.0.0.9", "metadata.pbx.example": "169.254.0.9", "self.pbx.example": "192.0.2.1"}
		h.Start()
		defer h.Stop()
		play(h)
	})
}

func TestURIDestinationIsCalledDirectly(t *testing.T) {
	for destination, c := range map[routing.Destination]struct{ addr, uri string }{
		"sip:198.18.0.7:5070":   {"198.18.0.7:5070", "sip:" + forwardedNumber + "@198.18.0.7:5070"},
		"sip:200@a.pbx.example": {"198.19.0.1:5060", "sip:200@a.pbx.example"},
	} {
		runWithPBXs(t, func(h *H) {
			h.forward(destination)
			caller, l1, pbx := h.Caller(), h.L1(), h.Who("pbx", c.addr)
			h.Quiet(time.Hour, pbx) // no idle probing
			_, invite := h.Talk(caller, pbx, forwardedNumber)
			h.checkRequestURI(invite, c.uri)
			h.Crash()
			h.Start()
			pbx.Callee(invite, "BYE", 1)
			caller.Reply(caller.Want("BYE"), 200)
			pbx.Want("200 BYE")
			l1.Silent()
			h.CDR(fmt.Sprintf(`"destination":%q`, destination), `"gateway":"destination"`, `"readopted":true`)
		})
	}
}

func TestDeadPBXAffectsNoOtherNumber(t *testing.T) {
	runWithPBXs(t, func(h *H) {
		h.forward("sip:198.18.0.66")
		h.Number(routing.Number{PublicNumber: 12025550161, RoutingAuthority: routing.Legacy, LegacyDestination: "sip:198.18.0.7"})
		caller, l1, pbx := h.Caller(), h.L1(), h.Who("pbx", "198.18.0.7:5060")
		for range 5 {
			c := caller.Invite(forwardedNumber)
			caller.Want("100")
			c.AckFailure(caller.Want("500"))
		}
		l1.Silent()
		h.Talk(caller, pbx, "+12025550161")
		for _, g := range h.Edge.Gateways() {
			if g.State == "dark" {
				t.Errorf("gateway %s is down", g.Gateway)
			}
		}
	})
}

func TestForbiddenDestinationsAreRefusedOnTheCallPath(t *testing.T) {
	for _, destination := range []routing.Destination{
		"sip:198.18.1.7", "sip:other.example", "sip:911@198.18.0.7", "+19005550100", shadowNumber, // the list has no prefix
		"sip:inside.pbx.example", "sip:metadata.pbx.example", "sip:self.pbx.example",
	} {
		runWithPBXs(t, func(h *H) {
			h.forward(destination)
			caller := h.Caller()
			c := caller.Invite(forwardedNumber)
			caller.Want("100")
			c.AckFailure(caller.Want("503"))
			h.After(time.Second)
			h.Decision(`"because":"destination_refused"`)
			if n := h.wire[c.ID]; n != 4 {
				t.Errorf("%s: %d messages, want only the caller's 4", destination, n)
			}
		})
	}
}

func TestAnotherEdgeTakesOverACallToAPBX(t *testing.T) {
	runWithPBXs(t, func(h *H) {
		h.forward("sip:a.pbx.example")
		caller, pbx := h.Caller(), h.Who("pbx", "198.19.0.1:5060")
		c, _ := h.Talk(caller, pbx, forwardedNumber)
		h.Crash()
		h.Kept.Ended(h.Kept.Live(time.Now())[0].Call) // the successor has no journal
		h.Start()
		h.HangUp(c, pbx)
	})
}

func TestRescueReachesTheDestination(t *testing.T) {
	runWithPBXs(t, func(h *H) {
		h.Number(routing.Number{PublicNumber: 12025550160, RoutingAuthority: routing.SpeakOps, PortingState: routing.Activating, CustomerAssignment: "acme", LegacyDestination: "sip:a.pbx.example"})
		caller, s1, s2, pbx := h.Caller(), h.S1(), h.S2(), h.Who("pbx", "198.19.0.1:5060")
		c, invite := h.Offer(caller, s1, forwardedNumber)
		s1.Reply(invite, 503)
		s2.Reply(s2.Want("INVITE"), 503)
		pbx.Reply(pbx.Want("INVITE"), 200)
		c.Ack(caller.Want("200"))
		pbx.Want("ACK")
		h.HangUp(c, pbx)
		h.CDR(`"because":"fallback_after_cut"`, `"destination":"sip:a.pbx.example"`)
	}, "    authority: speakops\n", "    authority: speakops\n    rescue: { cps: 5 }\n")
}

func TestProbeDestination(t *testing.T) {
	runWithPBXs(t, func(h *H) {
		pbx := h.Who("pbx", "198.19.0.1:5060")
		result := make(chan error, 1)
		go func() { result <- h.Edge.ProbeDestination(h.T.Context(), "legacy-main", "sip:200@a.pbx.example") }()
		pbx.Reply(pbx.Want("OPTIONS"), 200)
		if err := <-result; err != nil {
			t.Error(err)
		}
		for d, want := range map[routing.Destination]string{"sip:198.18.0.66": "did not respond", "sip:inside.pbx.example": "internal address", "sip:none.pbx.example": "no address"} {
			if err := h.Edge.ProbeDestination(h.T.Context(), "legacy-main", d); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v, want %q", d, err, want)
			}
		}
		h.After(time.Minute)
	})
}

func TestIdentityPassesFromAnUntrustedTrunk(t *testing.T) {
	const identity = "eyJhbGciOiJFUzI1NiJ9.e30.c2ln;info=<https://cert.example/a.pem>;alg=ES256;ppt=shaken"
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, invite := h.Talk(caller, s1, speakops, "Identity: "+identity, "P-Asserted-Identity: <sip:+14155550123;verstat=TN-Validation-Passed@carrier.example>")
		h.Check(invite, "Identity", identity)
		h.Check(invite, "P-Asserted-Identity", "")
		h.HangUp(c, s1)
		h.CDR(`"verstat":"TN-Validation-Passed"`)
		_, invite = h.Talk(caller, s1, speakops, "Identity: "+identity, "Privacy: id")
		h.Check(invite, "Identity", "") // it names the caller
	}, "identity: true, ", "")
}
