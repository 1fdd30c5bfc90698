package integration

import (
	"crypto/tls"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// A carrier that is known by certificate calls over TLS from a port of the moment and
// names another in its Contact. The called side hangs up: the BYE comes over the call's
// connection while it is up, else over another one of the carrier, and else over a new
// one to the named port, where the certificate has a name in it and no address.
func TestCalledSideHangsUpOverTLS(t *testing.T) {
	t.Parallel()
	l, ca, port := sharedListener(t)
	l.Serve("edge")
	pair := ca.sign(t, leafFor("sbc.wholesale.example"))
	listen, err := tls.Listen("tcp", byCertificate+":0", &tls.Config{Certificates: []tls.Certificate{*pair}})
	if err != nil {
		t.Fatal(err)
	}
	defer listen.Close()
	opened := make(chan net.Conn, 8)
	go func() {
		for {
			c, err := listen.Accept()
			if err != nil {
				return
			}
			opened <- c
		}
	}()
	gateway := l.Gateway("legacy-a", "uas_hangs_up", 3)
	var before *lab.Peer
	var connections []net.Conn
	for _, over := range []string{"the same connection", "another connection", "a new connection"} {
		d := &net.Dialer{Timeout: patience, LocalAddr: &net.TCPAddr{IP: net.ParseIP(byCertificate)}}
		c, err := tls.DialWithDialer(d, "tcp", fmt.Sprintf("127.0.0.1:%d", port), &tls.Config{RootCAs: ca.pool(), ServerName: "edge.example.com", Certificates: []tls.Certificate{*pair}})
		if err != nil {
			t.Fatal(err)
		}
		connections = append(connections, c)
		p, id := lab.NewPeer(t, c), lab.Serial()
		invite := strings.NewReplacer("SIP/2.0/TCP", "SIP/2.0/TLS", "Contact: <sip:peer@"+p.Local()+">", "Contact: <sip:"+id+"@"+listen.Addr().String()+";transport=tls>").
			Replace(p.Request("INVITE", legacyNumber, id, ""))
		p.Send(invite)
		code, answer := p.Final(id, patience)
		if code != 200 {
			t.Fatalf("%s: the call: %d, want 200\n%s", over, code, answer)
		}
		p.Send(ackOf(invite, answer))
		switch over {
		case "another connection":
			c.Close()
			p = before
		case "a new connection":
			for _, c := range connections {
				c.Close()
			}
			select {
			case anew := <-opened:
				p = lab.NewPeer(t, anew)
			case <-time.After(patience):
				t.Fatal("nobody connects to the port that the carrier has named")
			}
		}
		lab.Until(t, patience, "the called side's BYE over "+over, func() bool { return len(p.Heard("BYE sip:"+id)) > 0 })
		p.Send(lab.Echo(p.Heard("BYE sip:" + id)[0], "200 OK"))
		before = p
	}
	gateway.Passed()
}

// ackOf acknowledges a 2xx along its route set (RFC 3261 section 13.2.2.4).
func ackOf(invite, answer string) string {
	routes := strings.Split(lab.Header(answer, "Record-Route"), ", ")
	slices.Reverse(routes)
	target, _, _ := strings.Cut(strings.TrimPrefix(lab.Header(answer, "Contact"), "<"), ">")
	return "ACK " + target + " SIP/2.0\r\nVia: " + lab.Header(invite, "Via") + "ack\r\nMax-Forwards: 70\r\nRoute: " + strings.Join(routes, ", ") +
		"\r\nFrom: " + lab.Header(invite, "From") + "\r\nTo: " + lab.Header(answer, "To") + "\r\nCall-ID: " + lab.Header(invite, "Call-ID") +
		"\r\nCSeq: 1 ACK\r\nContent-Length: 0\r\n\r\n"
}
