package ladder

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// oldSuite has no forward secrecy, and is not among Go's defaults.
const oldSuite = tls.TLS_RSA_WITH_AES_128_CBC_SHA

// writeCertificate writes a self-signed certificate and its key into one file.
func writeCertificate(t *testing.T, key *rsa.PrivateKey, name string) (file string) {
	c := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{name}, NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, c, c, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	file = filepath.Join(t.TempDir(), name+".pem")
	text := append(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})...)
	if err := os.WriteFile(file, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestTLSOptions(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	first, second := writeCertificate(t, key, "edge.example.com"), writeCertificate(t, key, "edge.other.example")
	listener := fmt.Sprintf(`    - { transport: tls, address: "192.0.2.1:5061", cert: %q, key: "file:%[1]s", certificates: [ { cert: %q, key: "file:%[2]s" } ],
        cipher_suites: [ TLS_RSA_WITH_AES_128_CBC_SHA ], proxy_protocol_from: [ 10.0.0.8 ] }
trunks:
`, first, second)
	Run(t, func(h *H) {
		// options sends an OPTIONS, and returns the name in the edge's certificate if the response is 200.
		options := func(from, header string, config *tls.Config) string {
			addr := netip.MustParseAddr(from)
			raw, err := h.Net.Host(addr).Dial(context.Background(), "tcp", addr, netip.MustParseAddrPort("192.0.2.1:5061"))
			if err != nil {
				h.T.Fatal(err)
			}
			defer raw.Close()
			io.WriteString(raw, header)
			config.InsecureSkipVerify = true
			c := tls.Client(raw, config)
			io.WriteString(c, "OPTIONS sip:edge SIP/2.0\r\nVia: SIP/2.0/TLS a;branch=z9hG4bK1\r\nFrom: <sip:a>;tag=1\r\nTo: <sip:b>\r\nCall-ID: 1\r\nCSeq: 1 OPTIONS\r\nContent-Length: 0\r\n\r\n")
			if line, _ := bufio.NewReader(c).ReadString('\n'); !strings.HasPrefix(line, "SIP/2.0 200") {
				return ""
			}
			return c.ConnectionState().PeerCertificates[0].DNSNames[0]
		}
		const trunk, ofTrunk, ofUnknown = "192.0.2.100", "PROXY TCP4 192.0.2.100 192.0.2.1 40000 5061\r\n", "PROXY TCP4 198.18.0.9 192.0.2.1 40000 5061\r\n"
		for _, c := range []struct {
			name, from, header string
			config             *tls.Config
			want               string
		}{
			{"no SNI", trunk, "", &tls.Config{}, "edge.example.com"},
			{"SNI", trunk, "", &tls.Config{ServerName: "edge.other.example"}, "edge.other.example"},
			{"unknown SNI", trunk, "", &tls.Config{ServerName: "unknown.example"}, "edge.example.com"},
			{"a listed suite", trunk, "", &tls.Config{MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{oldSuite}}, "edge.example.com"},
			{"SNI and a listed suite", trunk, "", &tls.Config{ServerName: "edge.other.example", MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{oldSuite}}, "edge.other.example"},
			{"unlisted suites", trunk, "", &tls.Config{MaxVersion: tls.VersionTLS12}, ""},
			{"a trunk behind the load balancer", "10.0.0.8", ofTrunk, &tls.Config{}, "edge.example.com"},
			{"an unknown source behind it", "10.0.0.8", ofUnknown, &tls.Config{}, ""},
			{"an unlisted load balancer", "10.0.0.9", ofTrunk, &tls.Config{}, ""},
		} {
			if got := options(c.from, c.header, c.config); got != c.want {
				h.T.Errorf("%s: got %q, want %q", c.name, got, c.want)
			}
		}

		gateway := netip.MustParseAddrPort("203.0.113.1:5061")
		ln, err := h.Net.Host(gateway.Addr()).Listen(context.Background(), "tcp", gateway)
		if err != nil {
			h.T.Fatal(err)
		}
		defer ln.Close()
		pair, _ := tls.LoadX509KeyPair(first, first)
		h.Caller().Invite(speakops)
		var c net.Conn
		if c, err = tls.NewListener(ln, &tls.Config{Certificates: []tls.Certificate{pair}, MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{oldSuite}}).Accept(); err != nil {
			h.T.Fatal(err)
		}
		defer c.Close()
		if line, err := bufio.NewReader(c).ReadString('\n'); !strings.HasPrefix(line, "INVITE ") {
			h.T.Errorf("a gateway with an old suite got %q: %v", line, err)
		}
	}, "\ntrunks:\n", listener, `203.0.113.1:5060;transport=udp"`,
		fmt.Sprintf(`203.0.113.1:5061;transport=tls", egress: { tls: { ca: %q, server_name: edge.example.com, cipher_suites: [ TLS_RSA_WITH_AES_128_CBC_SHA ] } }`, first))
}
