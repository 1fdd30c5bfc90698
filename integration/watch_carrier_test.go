package integration

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/emiago/sipgo"
	"github.com/emiago/sipgo/sip"
	"github.com/icholy/digest"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/testcall"
)

// network is a carrier and its network. It takes calls of one account, and brings each to where
// it believes that the number lives, as a call of its own: of the INVITE nothing arrives but who
// calls whom, and the SDP.
type network struct {
	port  int
	leads atomic.Int64 // to the SIP port where the number lives; 0: somebody answers who is no edge
}

const (
	networkIP = "127.0.0.7"
	account   = "acme"
)

func openNetwork(t *testing.T) *network {
	t.Helper()
	testcall.Quieten()
	n := &network{}
	conn, err := net.ListenPacket("udp", networkIP+":0")
	must(t, err)
	n.port = conn.LocalAddr().(*net.UDPAddr).Port
	ua, err := sipgo.NewUA()
	must(t, err)
	server, err := sipgo.NewServer(ua)
	must(t, err)
	client, err := sipgo.NewClient(ua, sipgo.WithClientAddr(conn.LocalAddr().String()), sipgo.WithClientConnectionAddr(conn.LocalAddr().String()))
	must(t, err)
	contact := sip.ContactHeader{Address: sip.Uri{Scheme: "sip", Host: networkIP, Port: n.port}}
	in, out := sipgo.NewDialogServerCache(client, contact), sipgo.NewDialogClientCache(client, contact)
	ctx, stop := context.WithCancel(context.Background())
	server.OnInvite(func(req *sip.Request, tx sip.ServerTransaction) {
		caller, err := in.ReadInvite(req, tx)
		if err != nil {
			return
		}
		defer caller.Close()
		if req.GetHeader("Proxy-Authorization") == nil {
			ask := digest.Challenge{Realm: "acme", Nonce: "n", Algorithm: "MD5"}
			_ = caller.Respond(407, "Proxy Authentication Required", nil, sip.NewHeader("Proxy-Authenticate", ask.String()))
			return
		}
		if !strings.Contains(req.GetHeader("Proxy-Authorization").Value(), `username="`+account+`"`) {
			_ = caller.Respond(403, "Forbidden", nil)
			return
		}
		port := int(n.leads.Load())
		if port == 0 {
			sdp := fmt.Sprintf("v=0\r\no=- 1 1 IN IP4 %s\r\ns=-\r\nc=IN IP4 %[1]s\r\nt=0 0\r\nm=audio 9 RTP/AVP 0\r\n", networkIP)
			if caller.RespondSDP([]byte(sdp)) == nil {
				<-caller.Context().Done()
			}
			return
		}
		from := sip.FromHeader{Address: sip.Uri{Scheme: "sip", User: req.From().Address.User, Host: networkIP}}
		from.Params.Add("tag", sip.GenerateTagN(12))
		called, err := out.Invite(ctx, sip.Uri{Scheme: "sip", User: req.Recipient.User, Host: "127.0.0.1", Port: port}, req.Body(), &from, sip.NewHeader("Content-Type", "application/sdp"))
		if err != nil {
			_ = caller.Respond(503, "Service Unavailable", nil)
			return
		}
		defer called.Close()
		if err = called.WaitAnswer(ctx, sipgo.AnswerOptions{}); err != nil {
			_ = caller.Respond(480, "Temporarily Unavailable", nil)
			return
		}
		_ = called.Ack(ctx)
		if caller.RespondSDP(called.InviteResponse.Body()) == nil {
			<-caller.Context().Done()
		}
		_ = called.Bye(ctx)
	})
	server.OnAck(func(req *sip.Request, tx sip.ServerTransaction) { _ = in.ReadAck(req, tx) })
	server.OnBye(func(req *sip.Request, tx sip.ServerTransaction) { _ = in.ReadBye(req, tx) })
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = server.ServeUDP(conn)
	}()
	t.Cleanup(func() {
		stop()
		ua.Close()
		conn.Close()
		<-ended
	})
	return n
}

// get asks an edge's admin API as somebody who looks on.
func (p *party) get(edge int, path string) []byte {
	p.t.Helper()
	ask, err := http.NewRequestWithContext(p.t.Context(), http.MethodGet, fmt.Sprintf("http://127.0.0.1:%d%s", p.labs[edge].Port("8080"), path), http.NoBody)
	must(p.t, err)
	ask.Header.Set("Authorization", "Bearer "+viv)
	res, err := http.DefaultClient.Do(ask)
	must(p.t, err)
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	must(p.t, err)
	if res.StatusCode != http.StatusOK {
		p.t.Fatalf("GET %s: %s\n%s", path, res.Status, text)
	}
	return text
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// After a flip the edges call the number by a carrier too, which brings the calls to another
// edge, on a trunk that may choose no side. They are recognised there, and count for no customer.
// When the network leads elsewhere, that is told apart from a new side that does not answer. The
// shortest pace that a plan may have makes this long; it is spent waiting.
func TestTheWatchCallsByACarrier(t *testing.T) {
	t.Parallel()
	n := openNetwork(t)
	carrier := fmt.Sprintf(`settle_grace: 1s, test_trunk: qa-side, test_carrier: { name: acme, uri: "sip:%s:%d", username: %s, password: secret, callers: [ "+12025550199" ] } }`, networkIP, n.port, account)
	p := openParty(t, 1, append([]lab.Edit{
		{Old: "settle_grace: 1s }", New: carrier},
		{Old: `sources: [ "127.0.0.200" ]`, New: `sources: [ "127.0.0.200", "127.0.0.1" ]`}, // of the edges' own straight calls
	}, anchorEdits...)...)
	p.labs[0].Gateway("legacy-a", "uas_echo", 0, "-rtp_echo", "-timeout", "300s")
	p.labs[0].Gateway("speakops-a", "uas_echo", 0, "-rtp_echo", "-timeout", "300s")
	n.leads.Store(int64(p.labs[1].Port("5060")))
	text, err := os.ReadFile(p.plan(later()))
	must(t, err)
	watch := "within: 4h }\n  watch: { test_numbers: [ \"+12025550000\" ], by_carrier: { every: 10s } }"
	p.does(anna, 0, 1, "plan", p.file("order.yaml", strings.Replace(string(text), "within: 4h }", watch, 1)))
	p.acknowledge("c-7")
	p.does(anna, 1, 0, "rehearse", "c-7")
	p.does(bo, 1, 0, "approve", "c-7", "--yes")
	p.does(anna, 0, 0, "arm", "c-7", "--yes")
	p.soon()

	var c admin.Cutover
	calls := func() (all admin.CarrierTests) {
		c = admin.Cutover{}
		must(t, json.Unmarshal(p.get(2, "/v1/cutovers/c-7"), &c))
		if c.Watch == nil {
			return all
		}
		for _, e := range c.Watch.Tests {
			if by := e.ByCarrier; by != nil {
				all.Here, all.Elsewhere, all.Last = all.Here+by.Here, all.Elsewhere+by.Elsewhere, all.Last+by.Last
				all.Failed, all.Uncarried, all.Unclear = all.Failed+by.Failed, all.Uncarried+by.Uncarried, all.Unclear+by.Unclear
			}
		}
		return all
	}
	lab.Until(t, patience, "a call by the carrier to come back", func() bool { return calls() != admin.CarrierTests{} })
	if got := calls(); got != (admin.CarrierTests{Here: got.Here}) {
		t.Errorf("%+v", got)
	}
	n.leads.Store(0)
	if c.Watch.After != (admin.WatchedCalls{}) {
		t.Errorf("a test call counts for customers: %+v", c.Watch.After)
	}
	counted := regexp.MustCompile(`(?m)^sipedge_test_calls_total{result="answered"} [1-9]`)
	lab.Until(t, patience, "the test call to be counted where it came in", func() bool { return counted.Match(p.get(1, "/metrics")) })
	if networks := answer[admin.CutoverNetworks](p, viv, 0, "evidence", "c-7"); len(networks.Networks) > 0 {
		t.Errorf("a test call is evidence: %+v", networks)
	}

	lab.Until(t, patience, "a call to go elsewhere", func() bool { return calls().Elsewhere > 0 })
	if got := calls(); got.Failed+got.Uncarried+got.Unclear > 0 || !strings.Contains(got.Last, "without reaching an edge") {
		t.Errorf("%+v", got)
	}
	if c.Phase != "flipped" || c.Watch.Finding != "works" {
		t.Errorf("%s: %+v", c.Phase, c.Watch)
	}
}
