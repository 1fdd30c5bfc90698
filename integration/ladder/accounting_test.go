package ladder

import (
	"testing"
	"time"
)

var (
	oneCall = []string{"  - id: caller\n", "  - id: caller\n    limits: { concurrent: 1 }\n"}
	onlyS1  = []string{"      - { id: s2, uri: \"sip:203.0.113.2:5060;transport=udp\", priority: 2 }\n", ""}
)

func (h *H) wantDialogs(n int64) {
	h.T.Helper()
	h.After(time.Millisecond) // what is under way arrives
	if got := h.Edge.Metrics().Dialogs.Value(); got != n {
		h.T.Fatalf("%d dialogs are up, want %d", got, n)
	}
}

func TestUnacknowledgedCallIsHungUp(t *testing.T) {
	for _, name := range []string{"same run", "restarted"} {
		t.Run(name, func(t *testing.T) {
			Run(t, func(h *H) {
				caller, s1 := h.Caller(), h.S1()
				_, invite := h.Offer(caller, s1, speakops)
				for i := range 8 {
					s1.Reply(invite, 200)
					caller.Want("200")
					if i == 0 && name == "restarted" {
						h.Crash()
						h.Start()
					}
					h.After(4 * time.Second)
				}
				caller.Reply(caller.Want("BYE"), 481)
				s1.Reply(s1.Want("BYE"), 200)
				h.CDR(`"hung_up_by":"edge"`, `"cause":102`)
				c, _ := h.Talk(caller, s1, speakops) // the slot is free
				h.HangUp(c, s1)
			}, oneCall...)
		})
	}
}

// A callee that does not repeat its 200 may have got the ACK by another path, so no BYE is sent.
func TestUnacknowledgedCallIsReleased(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, invite := h.Offer(caller, s1, speakops)
		s1.Reply(invite, 200)
		c.Dialog(caller.Want("200"))
		h.Quiet(10*time.Minute, caller, s1)
		h.wantDialogs(0)
		h.HangUp(c, s1)
		h.CDR(`"hung_up_by":"edge"`, `"duration_ms":60000`)
	})
}

func TestUnacknowledgedCallWithAudioStaysUp(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1, alice, bob := h.Caller(), h.S1(), h.Phone("192.0.2.100:20000"), h.Phone("203.0.113.1:20000")
		caller.InviteWith(speakops, alice.SDP())
		caller.Want("100")
		invite := s1.Want("INVITE")
		bob.Told(invite)
		s1.ReplyWith(invite, 200, bob.SDP())
		alice.Told(caller.Want("200"))
		for range 10 {
			alice.TalkTo(bob, 100*time.Millisecond)
			h.After(10 * time.Second)
		}
		h.wantDialogs(1)
		h.After(3 * time.Minute)
		h.wantDialogs(0)
	}, "  - id: caller\n", "  - id: caller\n    media: anchor\n")
}

func TestDialogEndsWithoutBye(t *testing.T) {
	for _, c := range []struct {
		name, method  string
		code          int // 0: no response
		atOnce, later int64
	}{
		{"481 to a re-INVITE", "INVITE", 481, 0, 0},
		{"481 to UPDATE", "UPDATE", 481, 0, 0},
		{"481 to OPTIONS", "OPTIONS", 481, 1, 0},
		{"408 to a re-INVITE", "INVITE", 408, 1, 0},
		{"no response to UPDATE", "UPDATE", 0, 1, 0},
		{"481 to NOTIFY", "NOTIFY", 481, 1, 1},
		{"488 to a re-INVITE", "INVITE", 488, 1, 1},
		{"no response to OPTIONS", "OPTIONS", 0, 1, 1},
	} {
		for _, from := range []string{"caller", "callee"} {
			t.Run(c.name+"/"+from, func(t *testing.T) {
				Run(t, func(h *H) {
					caller, s1 := h.Caller(), h.S1()
					call, invite := h.Talk(caller, s1, speakops)
					responder, send := s1, func(method string, _ int) { call.Inside(method) }
					if from == "callee" {
						responder, send = caller, func(method string, cseq int) { s1.Callee(invite, method, cseq) }
					}
					send(c.method, 1)
					if request := responder.Want(c.method); c.code != 0 {
						responder.Reply(request, c.code)
					}
					h.wantDialogs(c.atOnce)
					h.After(3 * time.Minute)
					h.wantDialogs(c.later)
					send("BYE", 2)
					h.After(time.Minute)
					h.CDR(`"outcome":"answered"`)
				})
			})
		}
	}
}

func TestDialogOutlivesATimeoutIfThePeerReturns(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, invite := h.Talk(caller, s1, speakops)
		c.Inside("UPDATE")
		s1.Reply(s1.Want("UPDATE"), 408)
		caller.Want("408 UPDATE")
		s1.Callee(invite, "INFO", 1)
		caller.Reply(caller.Want("INFO"), 200)
		s1.Want("200 INFO")
		h.Quiet(10*time.Minute, caller, s1)
		h.HangUp(c, s1)
		h.CDR(`"hung_up_by":"caller"`)
	})
}

// The caller has had its 500, so the call has one CDR that says so, however late the 200 and the gateway's BYE come.
func TestLateAnswerLeavesOneCDR(t *testing.T) {
	for _, delay := range []time.Duration{time.Second, 2 * time.Minute} {
		t.Run(delay.String(), func(t *testing.T) {
			Run(t, func(h *H) {
				caller, s1 := h.Caller(), h.S1()
				c, invite := h.Offer(caller, s1, speakops)
				c.AckFailure(caller.Want("500"))
				s1.discard()
				h.After(delay)
				s1.Reply(invite, 200)
				s1.Want("ACK")
				s1.Reply(s1.Want("BYE"), 200)
				s1.Callee(invite, "BYE", 1)
				caller.Reply(caller.Want("BYE"), 481)
				h.CDR(`"code":500`)
			}, onlyS1...)
		})
	}
}

// discard drops the messages that an actor has received so far.
func (a *Actor) discard() {
	wait()
	for len(a.inbox) > 0 {
		<-a.inbox
	}
}

func TestLastAddressIsRetried(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		h.Lose(7, nil, s1, "INVITE")
		c, _ := h.Talk(caller, s1, speakops)
		h.HangUp(c, s1)
		h.Golden("last_address_is_retried")
	}, onlyS1...)
}

func TestCancelEndsRetriesAtOnce(t *testing.T) {
	Run(t, func(h *H) {
		caller, s1 := h.Caller(), h.S1()
		c, _ := h.Offer(caller, s1, speakops)
		h.After(3 * time.Second)
		c.Cancel()
		caller.Want("200 CANCEL")
		c.AckFailure(caller.Want("487"))
		h.After(40 * time.Second)
		h.Golden("cancel_ends_retries_at_once")
	}, onlyS1...)
}

// The gateway's last copy of its 200 gets no ACK, so the ACK before it was lost and the caller has since left.
func TestCallWhoseACKNeverArrivesIsReleased(t *testing.T) {
	for name, lastAcked := range map[string]bool{"caller is gone": false, "caller is there": true} {
		t.Run(name, func(t *testing.T) {
			Run(t, func(h *H) {
				caller, s1 := h.Caller(), h.S1()
				c, invite := h.Talk(caller, s1, speakops)
				h.After(20 * time.Second)
				s1.Reply(invite, 200)
				ok := caller.Want("200")
				want := int64(0)
				if lastAcked {
					c.Ack(ok)
					s1.Want("ACK")
					want = 1
				}
				h.Quiet(2*time.Minute, caller, s1)
				h.wantDialogs(want)
				h.HangUp(c, s1)
			})
		})
	}
}
