package integration

import (
	"crypto/tls"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/icholy/digest"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// Trunks of carriers that are known by more, or by something else, than their address.
const (
	withPassword = "127.0.3.1"           // Plivo (plivoTrunk): a URI has a user name and a password
	certified    = "sbc.carrier.example" // assumed of Bandwidth: its certificate names it, wherever it calls from
)

var provenTrunks = fmt.Sprintf("  - { id: password, profile: plivo, sources: [ %q ], default_country: US, digest: { username: acme, password: \"a laboratory's\" } }\n"+
	"  - { id: certified, profile: bandwidth, listener: tls, tls_subject: %s, default_country: US }\n", withPassword, certified)

// A carrier that is asked for a password gives it, over each transport.
func TestCarriersGiveThePassword(t *testing.T) {
	t.Parallel()
	b, _ := newCarriers(t, asTold)
	for _, transport := range []string{"udp", "tcp", "tls"} {
		t.Run(transport, func(t *testing.T) {
			p := b.peer(t, withPassword, transport)
			invite := func(more string) (code int, answer string) {
				id := lab.Serial()
				p.Send(strings.Replace(p.Request("INVITE", legacyNumber, id, told+": 486 Busy Here\r\n"+more), "SIP/2.0/TCP", "SIP/2.0/"+strings.ToUpper(transport), 1))
				code, answer = p.Final(id, patience)
				p.Send(p.Ack(answer))
				return code, answer
			}
			code, asked := invite("")
			challenge, err := digest.ParseChallenge(lab.Header(asked, "Proxy-Authenticate"))
			if code != 407 || err != nil {
				t.Fatalf("%d, want 407 (%v)\n%s", code, err, asked)
			}
			c, err := digest.Digest(challenge, digest.Options{Method: "INVITE", URI: "sip:" + legacyNumber + "@127.0.0.1", Username: "acme", Password: "a laboratory's", Count: 1})
			if err != nil {
				t.Fatal(err)
			}
			if code, answer := invite("Proxy-Authorization: " + c.String() + "\r\n"); code != 486 {
				t.Errorf("with the password: %d, want the gateway's 486\n%s", code, answer)
			}
		})
	}
}

// A listener asks for certificates because one trunk is known by its own. Carriers that
// are known by address call over it with none, and with one of an authority that the edge
// does not know (assumed: which certificates they show is not published).
func TestCarriersShowCertificates(t *testing.T) {
	t.Parallel()
	b, _ := newCarriers(t, asTold)
	other := newCA(t)
	for _, c := range []struct {
		what, from string
		shows      *tls.Certificate
	}{
		{"none, known by address", b.from["twilio"], nil},
		{"a public authority's, known by address", b.from["twilio"], other.sign(t, leafFor("sip.carrier.example"))},
		{"the one it is known by", "127.0.4.1", b.ca.sign(t, leafFor(certified))},
	} {
		t.Run(c.what, func(t *testing.T) {
			cfg := &tls.Config{RootCAs: b.ca.pool(), ServerName: "edge.example.com"}
			if c.shows != nil {
				cfg.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return c.shows, nil }
			}
			d := &net.Dialer{Timeout: patience, LocalAddr: &net.TCPAddr{IP: net.ParseIP(c.from)}}
			conn, err := tls.DialWithDialer(d, "tcp", fmt.Sprintf("127.0.0.1:%d", b.secure), cfg)
			if err != nil {
				t.Fatal(err)
			}
			p, id := lab.NewPeer(t, conn), lab.Serial()
			p.Send(strings.Replace(p.Request("INVITE", legacyNumber, id, told+": 486 Busy Here\r\n"), "SIP/2.0/TCP", "SIP/2.0/TLS", 1))
			code, answer := p.Final(id, patience)
			if code != 486 {
				t.Errorf("%d, want the gateway's 486\n%s", code, answer)
			}
			p.Send(p.Ack(answer))
		})
	}
}
