package transport

import (
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"net"
	"net/url"
	"testing"
	"time"
)

func TestServerCertificateIdentities(t *testing.T) {
	const name = "gw.voice.example"
	ca := newCA(t)
	uri := func(scheme, rest string) []*url.URL { return []*url.URL{{Scheme: scheme, Opaque: rest}} }
	for _, c := range []struct {
		name string
		by   *authority
		cert x509.Certificate
		good bool
	}{
		{"DNS name", ca, x509.Certificate{DNSNames: []string{name}}, true},
		{"wildcard", ca, x509.Certificate{DNSNames: []string{"*.voice.example"}}, true},
		{"sip URI", ca, x509.Certificate{URIs: uri("sip", "GW.voice.example")}, true},
		{"common name alone", ca, x509.Certificate{Subject: pkix.Name{CommonName: name}}, true},
		{"alias", ca, x509.Certificate{DNSNames: []string{"node7.voice.example"}}, true},
		{"common name beside another name", ca, x509.Certificate{Subject: pkix.Name{CommonName: name}, DNSNames: []string{"other.example"}}, false},
		{"sip URI of a user", ca, x509.Certificate{URIs: uri("sip", "bob@"+name)}, false},
		{"another scheme", ca, x509.Certificate{URIs: uri("im", name)}, false},
		{"another common name", ca, x509.Certificate{Subject: pkix.Name{CommonName: "other.example"}}, false},
		{"only the address", ca, x509.Certificate{IPAddresses: []net.IP{{127, 0, 0, 1}}}, false},
		{"another authority", newCA(t), x509.Certificate{URIs: uri("sip", name)}, false},
		{"expired", ca, x509.Certificate{URIs: uri("sip", name), NotAfter: time.Now().Add(-time.Minute)}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			ls := listeners("tls 127.0.0.1:0")
			ls[0].TLS = &tls.Config{Certificates: []tls.Certificate{c.by.leaf(t, &c.cert)}}
			gateway, r := start(t, Options{Listeners: ls}, &recorder{answer: true}), &recorder{}
			l := start(t, Options{Listeners: ls}, r)
			f, err := l.Connect(TLS, 0, gateway.Addr(0), &TLSTarget{Config: &tls.Config{RootCAs: ca.pool, ServerName: name}, Alias: "node7.voice.example"})
			if err != nil {
				t.Fatal(err)
			}
			l.Send(f, request("OPTIONS", 0))
			if got := r.next(t); (got.line != "lost") != c.good {
				t.Errorf("got %s: %v", got.line, got.err)
			}
		})
	}
}
