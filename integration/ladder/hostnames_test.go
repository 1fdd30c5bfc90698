package ladder

import (
	"cmp"
	"context"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/speakops/sipedge/sipedge/gateway/locate"
)

// zone is a name server that answers after 100 ms, and never for slow.example.
type zone struct{ sync.Map } // name to address

// Refresh implements gateway.Locator.
func (z *zone) Refresh(ctx context.Context, q locate.Query) (locate.Answer, error) {
	delay := 100 * time.Millisecond
	if q.Host == "slow.example" {
		delay = time.Hour
	}
	select {
	case <-time.After(delay):
	case <-ctx.Done():
		return locate.Answer{}, ctx.Err()
	}
	list, ok := z.Load(q.Host)
	if !ok {
		return locate.Answer{}, locate.ErrNotFound
	}
	if list == "timeout" {
		return locate.Answer{}, context.DeadlineExceeded
	}
	server := locate.Server{Name: q.Host, Proto: q.Proto}
	for addr := range strings.FieldsSeq(list.(string)) {
		server.Addrs = append(server.Addrs, netip.AddrPortFrom(netip.MustParseAddr(addr), cmp.Or(q.Port, 5060)))
	}
	return locate.Answer{Servers: []locate.Server{server}, RefreshAt: time.Now().Add(time.Minute)}, nil
}

// runWithNames is Run with a name server.
func runWithNames(t *testing.T, play func(h *H, z *zone), edits ...string) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		h, z := New(t, edits...), new(zone)
		for name, addrs := range map[string]string{
			"gw.example": "203.0.113.1", "node7.example": "203.0.113.77", "node8.example": "203.0.113.78", "pool.example": "203.0.113.77 203.0.113.1",
			"private.example": "10.9.9.9", "edge.example": "192.0.2.1", "sbc.example": "192.0.2.101", "elsewhere.example": "198.18.0.9",
		} {
			z.Store(name, addrs)
		}
		h.Names = z
		h.Start()
		defer h.Stop()
		h.After(time.Second)
		play(h, z)
	})
}

func TestServerNamedByName(t *testing.T) {
	for _, line := range []string{"Contact: <sip:s1@node7.example:5080>", "Record-Route: <sip:node7.example:5080;lr>"} {
		runWithNames(t, func(h *H, z *zone) {
			caller, s1, server := h.Caller(), h.S1(), h.Who("s1", "203.0.113.77:5080")
			c, invite := h.Offer(caller, s1, speakops)
			h.answers(c, s1, server, invite, line)
			z.Store("node7.example", "203.0.113.78")
			h.Crash()
			h.Start()
			c.Inside("INFO")
			server.Reply(server.Want("INFO"), 200)
			caller.Want("200 INFO")
			h.byCallee(server, caller, invite)
			h.Quiet(40*time.Second, caller, s1, server)
		})
	}
}

// Names get no further than addresses would, and a pool's name means the host that took the call.
func TestNamesThatLeadToTheGateway(t *testing.T) {
	for _, name := range []string{"private.example", "edge.example", "pool.example", "unknown.example", "slow.example"} {
		runWithNames(t, func(h *H, _ *zone) {
			caller, s1 := h.Caller(), h.S1()
			c, invite := h.Offer(caller, s1, speakops)
			h.answers(c, s1, s1, invite, "Contact: <sip:s1@"+name+">")
			caller.SendRaw(strings.Replace(c.InsideText("BYE"), name, "node7.example", 1)) // the caller cannot choose
			s1.Reply(s1.Want("BYE"), 200)
			caller.Want("200 BYE")
		})
	}
}

func TestMessagesKeepTheirOrderWhileANameIsResolved(t *testing.T) {
	runWithNames(t, func(h *H, _ *zone) {
		caller, s1 := h.Caller(), h.S1()
		_, invite := h.Offer(caller, s1, speakops)
		s1.SendRaw(strings.Replace(s1.ReplyText(invite, 183, "s1"), "s1@203.0.113.1:5060", "s1@node7.example", 1))
		s1.Reply(invite, 486)
		caller.Want("183")
		caller.Want("486")
	})
}

func TestCalleeMovesToAName(t *testing.T) {
	for _, method := range []string{"INVITE", "UPDATE"} {
		for _, host := range []string{"node8.example", "203.0.113.78"} {
			runWithNames(t, func(h *H, _ *zone) {
				caller, s1, server := h.Caller(), h.S1(), h.Who("server", "203.0.113.78:5060")
				c, invite := h.Talk(caller, s1, speakops)
				s1.SendRaw(strings.Replace(s1.CalleeText(invite, method, 5), "s1@203.0.113.1:5060", "s1@"+host, 1))
				caller.Reply(caller.Want(method), 200)
				h.After(time.Millisecond)
				caller.SendRaw(strings.Replace(c.InsideText("BYE"), "203.0.113.1:5060", host, 1))
				server.Reply(server.Want("BYE"), 200)
				caller.Want("200 BYE")
			})
		}
	}
}

func TestGatewayNameMovesDuringACall(t *testing.T) {
	for _, name := range []string{"restart", "hours later"} {
		t.Run(name, func(t *testing.T) {
			runWithNames(t, func(h *H, z *zone) {
				caller, s1 := h.Caller(), h.S1()
				c, invite := h.Offer(caller, s1, speakops)
				z.Store("gw.example", "203.0.113.78")
				h.answers(c, s1, s1, invite, "Contact: <sip:s1@gw.example>")
				if name == "restart" {
					h.Crash()
					h.Start()
				} else {
					h.After(2 * time.Hour)
				}
				c.Inside("INFO")
				s1.Reply(s1.Want("INFO"), 200)
				caller.Want("200 INFO")
				h.byCallee(s1, caller, invite)
			}, "sip:203.0.113.1:5060", "sip:gw.example:5060")
		})
	}
}

// A caller's name is followed within the trunk's own addresses, also by a BYE of the edge.
func TestCallerNamedByName(t *testing.T) {
	for name, at := range map[string]string{"sbc.example:5070": "192.0.2.101:5070", "elsewhere.example": "", "slow.example": ""} {
		runWithNames(t, func(h *H, _ *zone) {
			caller, s1 := h.Caller(), h.S1()
			target := caller
			if at != "" {
				target = h.Who("sbc", at)
			}
			c, invite := h.offers(caller, s1, "caller@192.0.2.100:5060", "caller@"+name)
			h.answers(c, s1, s1, invite)
			s1.Callee(invite, "INFO", 1)
			target.Reply(target.Want("INFO"), 200)
			s1.Want("200 INFO")
			h.After(4*time.Hour - time.Minute)
			s1.Reply(s1.Want("BYE"), 200)
			target.Reply(target.Want("BYE"), 200)
		})
	}
}

func TestCallerSendsFromAPortItDoesNotListenOn(t *testing.T) {
	for _, contact := range []string{"192.0.2.100:5060", "unknown.example", "10.1.2.3:5060"} {
		runWithNames(t, func(h *H, _ *zone) {
			caller, sender, s1 := h.Caller(), h.Who("sender", "192.0.2.100:40000"), h.S1()
			c := caller.call(speakops)
			sender.SendRaw(strings.Replace(c.Invite, "caller@192.0.2.100:5060", "caller@"+contact, 1))
			caller.Want("100")
			invite := s1.Want("INVITE")
			h.answers(c, s1, s1, invite)
			h.byCallee(s1, caller, invite)
			sender.Silent()
		})
	}
}

// Via and Contact have a port that the NAT does not forward, and the mapping changes during the call.
func TestSignalingBehindNAT(t *testing.T) {
	for _, claimed := range []string{"192.168.1.5:5060", "192.0.2.100:5060"} {
		Run(t, func(h *H) {
			caller, remapped, s1 := h.Who("caller", "192.0.2.100:40000"), h.Who("remapped", "192.0.2.100:40002"), h.S1()
			c, invite := h.offers(caller, s1, "192.0.2.100:40000", claimed)
			if via := headersOf(invite, "Via")[1]; !strings.Contains(via, ";rport=40000") {
				t.Errorf("the caller's Via is %s", via)
			}
			h.answers(c, s1, s1, invite)
			s1.Callee(invite, "INFO", 1)
			caller.Reply(caller.Want("INFO"), 200)
			s1.Want("200 INFO")
			remapped.SendRaw(c.InsideText("INFO"))
			s1.Reply(s1.Want("INFO"), 200)
			remapped.Want("200 INFO")
			h.byCallee(s1, remapped, invite)
			caller.Silent()
		}, "  - id: caller\n", "  - id: caller\n    nat: true\n")
	}
}

func TestTrunkSourceByName(t *testing.T) {
	for _, name := range []string{"running", "restarted"} {
		t.Run(name, func(t *testing.T) {
			byName := []string{`[ "192.0.2.100", "192.0.2.101" ]`, `[ sbc.example, unknown.example ]`}
			runWithNames(t, func(h *H, z *zone) {
				first, second, s1 := h.Who("first", "192.0.2.101:5060"), h.Who("second", "192.0.2.102:5060"), h.S1()
				second.Invite(speakops)
				second.Silent()
				c, _ := h.Talk(first, s1, speakops)
				z.Store("sbc.example", "192.0.2.102")
				if name == "restarted" {
					h.Crash()
					h.Start()
				}
				h.After(2 * time.Hour)
				other, _ := h.Talk(second, s1, speakops)
				h.HangUp(other, s1)
				refused := first.Invite(speakops)
				refused.AckFailure(first.Want("403"))
				h.HangUp(c, s1) // its call goes on

				z.Store("sbc.example", "timeout")
				h.After(time.Hour)
				other, _ = h.Talk(second, s1, speakops)
				h.HangUp(other, s1)
			}, byName...)
		})
	}
}

func TestSourceNameTakesNoListedAddress(t *testing.T) {
	runWithNames(t, func(h *H, _ *zone) {
		caller, s1 := h.Who("caller", "192.0.2.101:5060"), h.S1()
		c, _ := h.Talk(caller, s1, speakops)
		h.HangUp(c, s1)
		h.CDR(`"trunk":"caller"`)
	}, `"192.0.2.100", "192.0.2.101"`, `"192.0.2.0/24"`, "trunks:\n", "trunks:\n  - { id: named, sources: [ sbc.example ] }\n")
}
