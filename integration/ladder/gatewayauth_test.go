package ladder

import (
	"crypto/md5"
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/emiago/sipgo/sip"
)

var withCredentials = l1Gateway(`uri: "sip:198.51.100.1", auth: { username: edge, password: secret }`)

const (
	proxyChallenge  = `Proxy-Authenticate: Digest realm="carrier", nonce="n1", qop="auth-int, auth", opaque="o"`
	staleChallenge  = `Proxy-Authenticate: Digest realm="carrier", nonce="n2", qop="auth", stale=TRUE`
	serverChallenge = `WWW-Authenticate: Digest realm="pbx", nonce="n3", algorithm=SHA-256`
)

var digestParam = regexp.MustCompile(`(\w+)="?([^",]*)"?`)

// checkDigest verifies a request's credentials by RFC 7616 section 3.4.1.
func (h *H) checkDigest(m sip.Message, header, nonce string) {
	h.T.Helper()
	p := map[string]string{}
	for _, match := range digestParam.FindAllStringSubmatch(Header(m, header), -1) {
		p[match[1]] = match[2]
	}
	hash := func(parts ...string) string {
		if p["algorithm"] == "SHA-256" {
			return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(parts, ":"))))
		}
		return fmt.Sprintf("%x", md5.Sum([]byte(strings.Join(parts, ":"))))
	}
	line := strings.Fields(m.String())
	a1, a2 := hash("edge", p["realm"], "secret"), hash(line[0], line[1])
	want := hash(a1, nonce, a2)
	if p["qop"] != "" {
		want = hash(a1, nonce, p["nc"], p["cnonce"], "auth", a2)
	}
	if p["response"] != want || len(headersOf(m, header)) != 1 {
		h.T.Errorf("wrong %s:\n%s", header, m)
	}
}

// challenge answers a request with a challenge, and returns the retry after checking that it
// is a new transaction with the next CSeq.
func (h *H) challenge(gateway *Actor, m sip.Message, code int, lines ...string) sip.Message {
	h.T.Helper()
	method, cseq := string(m.CSeq().MethodName), m.CSeq().SeqNo
	gateway.Reply(m, code, lines...)
	if method == "INVITE" {
		ack := gateway.Want("ACK")
		h.Check(ack, "CSeq", fmt.Sprint(cseq, " ACK"))
		h.Check(ack, "Via", Header(m, "Via"))
	}
	retry := gateway.Want(method)
	h.Check(retry, "CSeq", fmt.Sprint(cseq+1, " ", method))
	if Header(retry, "Via") == Header(m, "Via") {
		h.T.Error("the retry has the branch of the challenged request")
	}
	return retry
}

// increasing returns a function that receives a gateway's next request and checks that its
// CSeq is higher than any before it.
func (h *H) increasing(gateway *Actor, last sip.Message) func(method string) sip.Message {
	return func(method string) sip.Message {
		h.T.Helper()
		m := gateway.Want(method)
		if m.CSeq().SeqNo <= last.CSeq().SeqNo {
			h.T.Errorf("%s has CSeq %d after %d", method, m.CSeq().SeqNo, last.CSeq().SeqNo)
		}
		last = m
		return m
	}
}

func TestChallengesToAWholeCall(t *testing.T) {
	Run(t, func(h *H) {
		caller, l1 := h.Caller(), h.L1()
		c, first := h.Offer(caller, l1, legacy)
		invite := h.challenge(l1, first, 407, `Proxy-Authenticate: Digest realm="carrier", nonce="n0", algorithm=AKAv1-MD5`, proxyChallenge)
		h.checkDigest(invite, "Proxy-Authorization", "n1")
		l1.Reply(first, 407, proxyChallenge) // the ACK was lost
		h.Check(l1.Want("ACK"), "CSeq", "1 ACK")
		invite = h.challenge(l1, invite, 407, staleChallenge)
		invite = h.challenge(l1, invite, 401, serverChallenge)
		h.checkDigest(invite, "Proxy-Authorization", "n2")
		h.checkDigest(invite, "Authorization", "n3")

		l1.Reply(invite, 183, "Require: 100rel", "RSeq: 7")
		early := caller.Want("183")
		h.Check(early, "CSeq", "1 INVITE")
		c.Dialog(early)
		c.Inside("PRACK", "RAck: 7 1 INVITE")
		next := h.increasing(l1, invite)
		prack := h.challenge(l1, next("PRACK"), 407, proxyChallenge)
		h.Check(prack, "RAck", "7 4 INVITE")
		l1.Reply(prack, 200)
		h.Check(caller.Want("200 PRACK"), "CSeq", "2 PRACK")

		l1.Reply(invite, 200)
		ok := caller.Want("200")
		h.Check(ok, "CSeq", "1 INVITE")
		c.cseq = 1
		c.Ack(ok)
		c.cseq = 2
		ack := l1.Want("ACK")
		h.Check(ack, "CSeq", "4 ACK")
		h.Check(ack, "Authorization", Header(invite, "Authorization"))

		c.Inside("INVITE")
		caller.Want("100")
		reinvite := h.challenge(l1, h.increasing(l1, prack)("INVITE"), 407, proxyChallenge)
		h.checkDigest(reinvite, "Proxy-Authorization", "n1")
		l1.Reply(reinvite, 200)
		ok = caller.Want("200")
		h.Check(ok, "CSeq", "3 INVITE")
		c.Ack(ok)
		h.Check(l1.Want("ACK"), "CSeq", fmt.Sprint(reinvite.CSeq().SeqNo, " ACK"))

		l1.Callee(invite, "INFO", 9) // the gateway's own numbers are not mapped
		info := caller.Want("INFO")
		h.Check(info, "CSeq", "9 INFO")
		caller.Reply(info, 200)
		h.Check(l1.Want("200 INFO"), "CSeq", "9 INFO")

		c.Inside("BYE")
		bye := h.challenge(l1, h.increasing(l1, reinvite)("BYE"), 401, serverChallenge)
		h.checkDigest(bye, "Authorization", "n3")
		l1.Reply(bye, 200)
		h.Check(caller.Want("200 BYE"), "CSeq", "4 BYE")
		h.Quiet(time.Minute, caller, l1)
		h.CDR(`"outcome":"answered"`)
	}, withCredentials...)
}

func TestCancelAfterAChallenge(t *testing.T) {
	Run(t, func(h *H) {
		caller, l1 := h.Caller(), h.L1()
		c, invite := h.Offer(caller, l1, legacy)
		invite = h.challenge(l1, invite, 407, proxyChallenge)
		c.Cancel()
		caller.Want("200 CANCEL")
		l1.Silent() // not before a provisional response to the retry
		l1.Reply(invite, 100)
		cancel := l1.Want("CANCEL")
		h.Check(cancel, "CSeq", "2 CANCEL")
		h.Check(cancel, "Via", Header(invite, "Via"))
		l1.Reply(cancel, 200)
		l1.Reply(invite, 487)
		h.Check(l1.Want("ACK"), "CSeq", "2 ACK")
		final := caller.Want("487")
		h.Check(final, "CSeq", "1 INVITE")
		c.AckFailure(final)

		c, invite = h.Offer(caller, l1, legacy) // a canceled call answers no challenge
		c.Cancel()
		caller.Want("200 CANCEL")
		l1.Reply(invite, 407, proxyChallenge)
		l1.Want("ACK")
		c.AckFailure(caller.Want("487"))
		h.Quiet(time.Minute, caller, l1)
	}, withCredentials...)
}

func TestRetryIsRetransmitted(t *testing.T) {
	Run(t, func(h *H) {
		caller, l1 := h.Caller(), h.L1()
		_, invite := h.Offer(caller, l1, legacy)
		l1.Reply(invite, 100)
		retry := h.challenge(l1, invite, 407, proxyChallenge)
		if again := l1.Want("INVITE"); again.String() != retry.String() {
			t.Errorf("the retransmission differs:\n%s", again)
		}
	}, withCredentials...)
}

func TestRejectedCredentialsFailOverAndAreReported(t *testing.T) {
	Run(t, func(h *H) {
		caller, l1, l2 := h.Caller(), h.L1(), h.Who("l2", "198.51.100.2:5060")
		c, invite := h.Offer(caller, l1, legacy)
		l1.Reply(h.challenge(l1, invite, 407, proxyChallenge), 407, proxyChallenge)
		l1.Want("ACK")
		invite = l2.Want("INVITE")
		h.Check(invite, "CSeq", "1 INVITE")
		h.Check(invite, "Proxy-Authorization", "")
		l2.Reply(invite, 200)
		c.Ack(caller.Want("200"))
		h.Check(l2.Want("ACK"), "CSeq", "1 ACK")
		h.HangUp(c, l2)
		h.Quiet(time.Minute, l1)
		h.CDR(`"code":407,"result":"credentials_rejected"`)
		if g := h.Edge.Gateways()[0]; g.State == "up" || g.Because != "credentials_rejected" {
			t.Errorf("%+v", g)
		}
	}, withCredentials...)
}

func TestRejectedCredentialsInADialogAreNotTheCallersProblem(t *testing.T) {
	Run(t, func(h *H) {
		caller, l1 := h.Caller(), h.L1()
		c, _ := h.Talk(caller, l1, legacy)
		c.Inside("INFO")
		l1.Reply(h.challenge(l1, l1.Want("INFO"), 407, proxyChallenge), 407, proxyChallenge)
		h.Check(caller.Want("500 INFO"), "Proxy-Authenticate", "")
	}, withCredentials...)
}

func TestMappedCSeqSurvivesRestarts(t *testing.T) {
	Run(t, func(h *H) {
		caller, l1 := h.Caller(), h.L1()
		c, invite := h.Offer(caller, l1, legacy)
		invite = h.challenge(l1, invite, 407, proxyChallenge)
		l1.Reply(invite, 180)
		caller.Want("180")
		h.Crash() // while it rings: no edge ever has a record of this dialog
		h.Start()
		l1.Reply(invite, 200)
		ok := caller.Want("200")
		h.Check(ok, "CSeq", "1 INVITE")
		c.Ack(ok)
		h.Check(l1.Want("ACK"), "CSeq", "2 ACK")
		c.Inside("INFO")
		info := h.challenge(l1, h.increasing(l1, invite)("INFO"), 407, proxyChallenge)
		h.Crash()
		h.Start()
		l1.Reply(info, 200)
		h.Check(caller.Want("200 INFO"), "CSeq", "2 INFO")
		c.Inside("BYE")
		l1.Reply(h.challenge(l1, h.increasing(l1, info)("BYE"), 407, proxyChallenge), 200)
		caller.Want("200 BYE")
	}, withCredentials...)
}

func TestEdgeHangsUpWithCredentials(t *testing.T) {
	Run(t, func(h *H) {
		caller, l1 := h.Caller(), h.L1()
		c, invite := h.Offer(caller, l1, legacy)
		invite = h.challenge(l1, invite, 407, proxyChallenge)
		l1.Reply(invite, 200)
		c.Ack(caller.Want("200"))
		l1.Want("ACK")
		h.Crash()
		h.Start()
		h.After(time.Hour)
		caller.Reply(caller.Want("BYE"), 200)
		bye := h.challenge(l1, h.increasing(l1, invite)("BYE"), 407, proxyChallenge)
		h.checkDigest(bye, "Proxy-Authorization", "n1")
		h.Check(bye, "From", Header(invite, "From"))
		l1.Reply(bye, 200)
		h.Quiet(time.Minute, l1)
	}, append(l1Gateway(`uri: "sip:198.51.100.1", auth: { username: edge, password: secret }, egress: { from_host: edge.example }`),
		"defaults: {", "limits: { max_call_duration: 1h }\ndefaults: {")...)
}

func TestProbesAnswerChallenges(t *testing.T) {
	Run(t, func(h *H) {
		l1 := h.L1()
		probe := func(code int, lines ...string) (state, because string) {
			options := h.challenge(l1, l1.Want("OPTIONS"), 401, serverChallenge)
			h.checkDigest(options, "Authorization", "n3")
			l1.Reply(options, code, lines...)
			h.After(time.Millisecond)
			g := h.Edge.Gateways()[0]
			return g.State, g.Because
		}
		if state, _ := probe(200); state != "up" {
			t.Errorf("the gateway is %s", state)
		}
		if state, because := probe(401, serverChallenge); state != "dark" || because != "credentials_rejected" {
			t.Errorf("the gateway is %s (%s)", state, because)
		}
		probe(200)
		if state, _ := probe(200); state != "up" {
			t.Errorf("the gateway is %s after the password was fixed", state)
		}
	}, append(withCredentials, "priority: 2 }\n    probe: { method: none }\n  - id: speakops", "priority: 2 }\n  - id: speakops")...)
}
