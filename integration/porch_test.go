package integration

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// A stranger hears nothing: no 403, no 404, no byte that would tell him that
// somebody is there, or that he could multiply.
func TestStrangersHearNothing(t *testing.T) {
	t.Parallel()
	l, _ := lab.Open(t, lab.Edit{Old: `[ "127.0.0.0/8" ]`, New: `[ "127.0.0.1/32" ]`})
	gateway := l.Gateway("legacy-a", "uas_answered", 0)
	stranger := l.Peer("udp", "127.0.0.2", 0)
	trunk := l.Peer("udp", "127.0.0.1", 0)
	for _, method := range []string{"OPTIONS", "INVITE", "REGISTER", "BYE"} {
		stranger.Send(stranger.Request(method, legacyNumber, lab.Serial(), ""))
	}
	stranger.Send("\r\n\r\n")
	stranger.Send("not SIP at all")
	if code := trunk.PingWithin(patience); code != 200 {
		t.Errorf("the trunk's OPTIONS: %d, want 200", code)
	}
	time.Sleep(500 * time.Millisecond)
	if heard := stranger.Heard(""); len(heard) != 0 {
		t.Errorf("a stranger heard %q", heard)
	}
	gateway.Untouched()
}

// A gateway belongs to the house but opens no calls: it is told so.
func TestGatewayMayNotCall(t *testing.T) {
	t.Parallel()
	l, _ := lab.Open(t, lab.Edit{Old: `[ "127.0.0.0/8" ]`, New: `[ "127.0.0.9/32" ]`})
	gateway := l.Peer("udp", "127.0.0.1", l.GatewayPort("legacy-a"))
	id := lab.Serial()
	gateway.Send(gateway.Request("INVITE", legacyNumber, id, ""))
	if code, answer := gateway.Final(id, patience); code != 403 {
		t.Errorf("an INVITE from a gateway: %d, want 403\n%s", code, answer)
	}
}

// Nobody rides on a route that this edge did not give out, and nobody speaks in
// a dialog he has no token for.
func TestForeignRoutesAreRefused(t *testing.T) {
	t.Parallel()
	l, _ := lab.Open(t)
	elsewhere := l.Peer("udp", "127.0.0.1", 0) // where the routes lead
	gateway := l.Gateway("legacy-a", "uas_answered", 0)
	p := l.Peer("udp", "127.0.0.1", 0)
	edge := fmt.Sprintf("127.0.0.1:%d", l.Port("5060"))
	for _, c := range []struct{ name, method, to, route string }{
		{"foreign_route", "INVITE", "", "<sip:" + elsewhere.Local() + ";lr>"},
		{"own_route_then_foreign", "INVITE", "", "<sip:" + edge + ";lr>, <sip:" + elsewhere.Local() + ";lr>"},
		{"forged_token", "INVITE", ";tag=x", "<sip:" + strings.Repeat("A", 100) + "@" + edge + ";lr>, <sip:" + elsewhere.Local() + ";lr>"},
		{"bye_without_token", "BYE", ";tag=x", ""},
		{"bye_forged_token", "BYE", ";tag=x", "<sip:" + strings.Repeat("A", 100) + "@" + edge + ";lr>"},
		{"bye_foreign_route", "BYE", ";tag=x", "<sip:" + elsewhere.Local() + ";lr>"},
	} {
		t.Run(c.name, func(t *testing.T) {
			id, more := lab.Serial(), ""
			if c.route != "" {
				more = "Route: " + c.route + "\r\n"
			}
			request := p.Request(c.method, legacyNumber, id, more)
			request = strings.Replace(request, "To: <sip:"+legacyNumber+"@127.0.0.1>", "To: <sip:"+legacyNumber+"@127.0.0.1>"+c.to, 1)
			p.Send(request)
			if code, answer := p.Final(id, patience); code != 403 && code != 481 {
				t.Errorf("got %d, want 403 or 481\n%s", code, answer)
			}
		})
	}
	if heard := elsewhere.Heard(""); len(heard) != 0 {
		t.Errorf("the edge sent to a foreign route: %q", heard)
	}
	gateway.Untouched()
}

// What begins no call here is refused by name.
func TestMethodsOutsideDialogs(t *testing.T) {
	t.Parallel()
	l, _ := lab.Open(t)
	p := l.Peer("udp", "127.0.0.1", 0)
	for _, method := range []string{"REGISTER", "SUBSCRIBE", "PUBLISH", "REFER", "MESSAGE", "INFO"} {
		id := lab.Serial()
		p.Send(p.Request(method, legacyNumber, id, ""))
		code, answer := p.Final(id, patience)
		if code != 405 || !strings.Contains(lab.Header(answer, "Allow"), "INVITE") {
			t.Errorf("%s: %d, want 405 with Allow\n%s", method, code, answer)
		}
	}
}

// Two CRLFs are a keep-alive and answered with one (RFC 5626 4.4.1), and a
// message may come in as many pieces as TCP likes.
func TestTCPStreams(t *testing.T) {
	t.Parallel()
	l, _ := lab.Open(t)
	c, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", l.Port("5060")))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	c.SetDeadline(time.Now().Add(patience))
	c.Write([]byte("\r\n\r\n"))
	pong := make([]byte, 2)
	if _, err := c.Read(pong); err != nil || string(pong) != "\r\n" {
		t.Errorf("keep-alive answered with %q, %v", pong, err)
	}
	p := lab.NewPeer(t, c)
	one, two, three := lab.Serial(), lab.Serial(), lab.Serial()
	for _, b := range []byte(p.Request("OPTIONS", "", one, "")) {
		p.Send(string(b))
	}
	p.Send(p.Request("OPTIONS", "", two, "") + "\r\n\r\n" + p.Request("OPTIONS", "", three, ""))
	for _, id := range []string{one, two, three} {
		if code, _ := p.Final(id, patience); code != 200 {
			t.Errorf("OPTIONS in a stream: %d, want 200", code)
		}
	}
}

// Over TLS a trunk is known by its certificate, wherever it comes from; without
// one nobody gets as far as a message.
func TestTLSTrunk(t *testing.T) {
	t.Parallel()
	l := lab.New(t, lab.Edit{Old: `    sources: [ "127.0.0.0/8" ]`, New: "    tls_subject: carrier.example.net"})
	ca := newCA(t)
	cert, key := ca.issue(t, l.Dir, "edge.example.com")
	root := l.Dir + "/ca.crt"
	writePEM(t, root, "CERTIFICATE", ca.der)
	port := lab.FreePort(t)
	l.Edit("    - { name: tcp, ", fmt.Sprintf(
		"    - { name: tls, transport: tls, address: \"127.0.0.1:%d\", cert: %s, key: \"file:%s\", client_ca: %s }\n    - { name: tcp, ", port, cert, key, root))
	l.Import()
	l.Serve("edge")
	gateway := l.Gateway("legacy-a", "uas_busy", 1)
	dial := func(name string) (*tls.Conn, error) {
		c := &tls.Config{RootCAs: ca.pool(), ServerName: "edge.example.com"}
		if name != "" {
			certFile, keyFile := ca.issue(t, l.Dir, name)
			pair, err := tls.LoadX509KeyPair(certFile, keyFile)
			if err != nil {
				t.Fatal(err)
			}
			c.Certificates = []tls.Certificate{pair}
		}
		// Not from 127.0.0.1, where the gateways live: they may knock without a certificate.
		d := &net.Dialer{Timeout: patience, LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}}
		return tls.DialWithDialer(d, "tcp", fmt.Sprintf("127.0.0.1:%d", port), c)
	}

	known, err := dial("carrier.example.net")
	if err != nil {
		t.Fatal(err)
	}
	p, id := lab.NewPeer(t, known), lab.Serial()
	request := strings.Replace(p.Request("INVITE", legacyNumber, id, ""), "SIP/2.0/TCP", "SIP/2.0/TLS", 1)
	p.Send(request)
	code, answer := p.Final(id, patience)
	if code != 486 {
		t.Errorf("the carrier's call: %d, want the gateway's 486\n%s", code, answer)
	}
	p.Send(p.Ack(answer))
	gateway.Passed()

	for _, name := range []string{"", "stranger.example.org"} {
		c, err := dial(name)
		if err != nil {
			continue // refused in the handshake
		}
		p := lab.NewPeer(t, c)
		if code := p.Ping(); code != 0 {
			t.Errorf("certificate %q: OPTIONS answered %d, want silence", name, code)
		}
	}
}

// What a client certificate is good for, on one listener for trunks known by address
// and by certificate: a bad one counts as none, and the operator is told what is wrong
// with it. A resumed session is no different.
func TestClientCertificates(t *testing.T) {
	t.Parallel()
	l, ca, port := sharedListener(t)
	other := newCA(t)
	edge := l.Serve("edge")
	certificate := func(by *authority, name string, edit func(*x509.Certificate)) *tls.Certificate {
		c := leafFor(name)
		edit(c)
		return by.sign(t, c)
	}
	const wholesale = "sbc.wholesale.example"
	plain := func(*x509.Certificate) {}
	old := func(c *x509.Certificate) { c.NotAfter = time.Now().Add(-time.Minute) }
	server := func(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth} }
	for _, c := range []struct {
		name, from string
		shown      *tls.Certificate
		known      bool
		told       string // in the log, and to cutoverctl
	}{
		{"address, other authority", byAddress, certificate(other, "sbc.carrier.example", plain), true, ""},
		{"address, expired", byAddress, certificate(ca, "sbc.carrier.example", old), true, ""},
		{"address, nothing", byAddress, nil, true, ""},
		{"certificate, good", byCertificate, certificate(ca, wholesale, plain), true, ""},
		{"certificate, for servers only", byCertificate, certificate(ca, wholesale, server), true, ""},
		{"certificate, expired", byCertificate, certificate(ca, wholesale, old), false, "the client certificate expired on 20"},
		{"certificate, other authority", byCertificate, certificate(other, wholesale, plain), false, "was issued by a CA that is not in client_ca"},
		{"certificate, self-signed", byCertificate, certificate(new(authority), wholesale, plain), false, "is self-signed"},
		{"certificate, wildcard", byCertificate, certificate(ca, "*.wholesale.example", plain), false, "was not issued for " + wholesale},
		{"certificate, nothing", byCertificate, nil, false, ""},
	} {
		var cfg *tls.Config
		for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
			cfg = &tls.Config{RootCAs: ca.pool(), ServerName: "edge.example.com", MaxVersion: version, ClientSessionCache: tls.NewLRUClientSessionCache(1)}
			cfg.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
				if c.shown == nil {
					return new(tls.Certificate), nil
				}
				return c.shown, nil
			}
			for _, visit := range []string{"first", "second"} {
				if known, _ := knownOverTLS(t, c.from, port, cfg); known != c.known {
					t.Errorf("%s, %s, %s connection: known %v, want %v", c.name, tls.VersionName(version), visit, known, c.known)
				}
			}
		}
		if c.told == "" {
			continue
		}
		lab.Until(t, patience, "the log to say "+c.told, func() bool { // a line a second, however many come
			knownOverTLS(t, c.from, port, cfg)
			return strings.Contains(edge.Text(), c.told)
		})
		lab.Until(t, patience, "cutoverctl calls to show "+c.told, func() bool {
			shown, code := l.Cutoverctl("calls", "--because", "tls_handshake", "--limit", "100")
			return code == 0 && strings.Contains(shown, c.told) && strings.Contains(shown, "wholesale")
		})
	}
}

// A client that resumes its session after client_ca has changed is asked for its
// certificate again: the ticket holds the one for the former authority.
func TestClientAuthorityChanges(t *testing.T) {
	t.Parallel()
	l, before, port := sharedListener(t)
	after := newCA(t)
	edge := l.Serve("edge")
	both := []tls.Certificate{*before.sign(t, leafFor("sbc.wholesale.example")), *after.sign(t, leafFor("sbc.wholesale.example"))}
	clients := map[uint16]*tls.Config{}
	for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
		clients[version] = &tls.Config{RootCAs: before.pool(), ServerName: "edge.example.com", MaxVersion: version,
			ClientSessionCache: tls.NewLRUClientSessionCache(1), Certificates: both}
	}
	visit := func(when string, resumes bool) {
		for version, cfg := range clients {
			if known, resumed := knownOverTLS(t, byCertificate, port, cfg); !known || resumed != resumes {
				t.Errorf("%s, %s: known %v, resumed %v", when, tls.VersionName(version), known, resumed)
			}
		}
	}
	visit("at first", false)
	visit("again", true)
	writePEM(t, l.Dir+"/trunks-ca.crt", "CERTIFICATE", after.der)
	edge.Reload()
	untilReloaded(t, edge, 1)
	visit("after the change", false)
	visit("and again", true)
}

// Who comes to a sharedListener from where.
const (
	byAddress     = "127.0.0.2" // trunk carrier
	byCertificate = "127.0.0.3" // nobody, without the certificate of trunk wholesale
)

// sharedListener is a laboratory with a TLS port for a trunk known by address and
// one known by certificate. Its client_ca is trunks-ca.crt, of the authority that
// has also issued the edge's own certificate.
func sharedListener(t *testing.T) (l *lab.Lab, ca *authority, port int) {
	t.Helper()
	l = lab.New(t, lab.Edit{Old: "  - id: qa\n", New: "  - { id: wholesale, listener: tls, tls_subject: sbc.wholesale.example, default_country: US }\n  - id: carrier\n"},
		lab.Edit{Old: `[ "127.0.0.0/8" ]`, New: `[ "` + byAddress + `/32" ]`})
	ca, port = newCA(t), lab.FreePort(t)
	cert, key := ca.issue(t, l.Dir, "edge.example.com")
	writePEM(t, l.Dir+"/trunks-ca.crt", "CERTIFICATE", ca.der)
	l.Edit("    - { name: tcp, ", fmt.Sprintf("    - { name: tls, transport: tls, address: \"127.0.0.1:%d\", cert: %s, key: \"file:%s\", client_ca: %s/trunks-ca.crt }\n    - { name: tcp, ",
		port, cert, key, l.Dir))
	l.Import()
	return l, ca, port
}

// knownOverTLS says whether an OPTIONS over a new connection is answered, and not
// met with silence and a closed connection.
func knownOverTLS(t *testing.T, from string, port int, cfg *tls.Config) (known, resumed bool) {
	t.Helper()
	c := dialTLS(from, port, cfg)
	if c == nil {
		return false, false
	}
	defer c.Close()
	return answered(t, c), c.ConnectionState().DidResume
}

// dialTLS is nil when the handshake fails.
func dialTLS(from string, port int, cfg *tls.Config) *tls.Conn {
	d := &net.Dialer{Timeout: patience, LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	c, err := tls.DialWithDialer(d, "tcp", fmt.Sprintf("127.0.0.1:%d", port), cfg)
	if err != nil {
		return nil
	}
	return c
}

// answered says whether an OPTIONS is answered before the connection ends.
func answered(t *testing.T, c net.Conn) bool {
	t.Helper()
	p, id := lab.NewPeer(t, c), lab.Serial()
	p.Send(p.Request("OPTIONS", "", id, ""))
	lab.Until(t, patience, "an answer or the end of the connection", func() bool { return len(p.Heard(id)) > 0 || p.Closed() })
	return len(p.Heard(id)) > 0
}

// Some carriers open a connection for each call. A trunk may have as many as its limit
// of calls, and a few more; when it has too many, the log says what to raise. Good
// handshakes don't use up what strangers are allowed.
func TestConnectionPerCall(t *testing.T) {
	t.Parallel()
	l, ca, port := sharedListener(t)
	l.Edit("  - id: carrier\n", "  - id: carrier\n    limits: { concurrent: 20 }\n")
	l.Edit("tls_subject: sbc.wholesale.example,", "tls_subject: sbc.wholesale.example, limits: { concurrent: 20 },")
	l.Edit("  per_source: { cps: 0 }", "  per_source_conns: 3\n  per_source: { cps: 2 }")
	edge := l.Serve("edge")
	good := &tls.Config{RootCAs: ca.pool(), ServerName: "edge.example.com", Certificates: []tls.Certificate{*ca.sign(t, leafFor("sbc.wholesale.example"))}}
	for trunk, dial := range map[string]func() net.Conn{
		"carrier": func() net.Conn {
			d := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(byAddress)}}
			c, err := d.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", l.Port("5060")))
			if err != nil {
				t.Fatal(err)
			}
			return c
		},
		"wholesale": func() net.Conn {
			if c := dialTLS(byCertificate, port, good); c != nil {
				return c
			}
			return nil
		},
	} {
		for n := range 24 {
			c := dial()
			if known := c != nil && answered(t, c); known != (n < 23) {
				t.Errorf("%s: connection %d is answered: %v", trunk, n+1, known)
			}
		}
		told := `"of":"trunk ` + trunk + `","most":23,"raise":"the trunk's limits.concurrent, or limits.per_source_conns"`
		lab.Until(t, patience, "the log to say "+told, func() bool { return strings.Contains(edge.Text(), told) })
	}
	edge.UntilMetrics(`sipedge_drops_total{reason="connections"} 2`)
}

// A carrier that is here already may open many more connections at once: only the first
// one has to come from an address of which nothing is known.
func TestConnectionsAtOnce(t *testing.T) {
	t.Parallel()
	l, ca, port := sharedListener(t)
	l.Edit("  per_source: { cps: 0 }", "  per_source_conns: 3\n  per_source: { cps: 2 }")
	l.Serve("edge")
	good := &tls.Config{RootCAs: ca.pool(), ServerName: "edge.example.com", Certificates: []tls.Certificate{*ca.sign(t, leafFor("sbc.wholesale.example"))}}
	first := dialTLS(byCertificate, port, good)
	if first == nil || !answered(t, first) {
		t.Fatal("the first connection is not answered")
	}
	var all sync.WaitGroup
	var refused atomic.Int32
	for range 60 {
		all.Go(func() {
			if c := dialTLS(byCertificate, port, good); c == nil || !answered(t, c) {
				refused.Add(1)
			}
		})
	}
	if all.Wait(); refused.Load() > 0 {
		t.Errorf("%d of 60 connections are refused", refused.Load())
	}
}

type authority struct {
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
	der  []byte
}

func newCA(t *testing.T) *authority {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c := &x509.Certificate{SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "laboratory " + lab.Serial()}, IsCA: true, BasicConstraintsValid: true,
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour), KeyUsage: x509.KeyUsageCertSign}
	der, err := x509.CreateCertificate(rand.Reader, c, c, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	if c, err = x509.ParseCertificate(der); err != nil {
		t.Fatal(err)
	}
	return &authority{c, key, der}
}

func (a *authority) pool() *x509.CertPool {
	p := x509.NewCertPool()
	p.AddCert(a.cert)
	return p
}

// leafFor is a certificate for a name, good for both ends of a connection.
func leafFor(name string) *x509.Certificate {
	return &x509.Certificate{Subject: pkix.Name{CommonName: name}, DNSNames: []string{name},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour), KeyUsage: x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}}
}

// sign makes a key and a certificate for it; nobody's authority signs by that key itself.
func (a *authority) sign(t *testing.T, c *x509.Certificate) *tls.Certificate {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c.SerialNumber = big.NewInt(time.Now().UnixNano())
	parent, signer := a.cert, a.key
	if parent == nil {
		parent, signer = c, key
	}
	der, err := x509.CreateCertificate(rand.Reader, c, parent, &key.PublicKey, signer)
	if err != nil {
		t.Fatal(err)
	}
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}
}

// issue writes a certificate for a name, good for both ends of a connection.
func (a *authority) issue(t *testing.T, dir, name string) (certFile, keyFile string) {
	t.Helper()
	pair := a.sign(t, leafFor(name))
	private, err := x509.MarshalPKCS8PrivateKey(pair.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	certFile, keyFile = dir+"/"+name+".crt", dir+"/"+name+".key"
	writePEM(t, certFile, "CERTIFICATE", pair.Certificate[0])
	writePEM(t, keyFile, "PRIVATE KEY", private)
	return certFile, keyFile
}

func writePEM(t *testing.T, file, kind string, der []byte) {
	t.Helper()
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600); err != nil {
		t.Fatal(err)
	}
}
