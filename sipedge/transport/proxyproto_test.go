package transport

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/netip"
	"strings"
	"testing"
)

const (
	proxyV1 = "PROXY TCP4 192.0.2.7 192.0.2.1 40000 5060\r\n"
	proxyV2 = proxyV2Signature + "\x21\x11\x00\x10" + "\xc0\x00\x02\x07\xc0\x00\x02\x01\x9c\x40\x13\xc4" + "\x04\x00\x01x"
)

// proxyHeaders maps headers to their client, "" for none.
var proxyHeaders = map[string]string{
	proxyV1: "192.0.2.7:40000",
	proxyV2: "192.0.2.7:40000",
	"PROXY TCP6 2001:db8::7 2001:db8::1 40000 5060\r\n": "[2001:db8::7]:40000",
	proxyV2Signature + "\x21\x21\x00\x24" + strings.Repeat("\x20\x01\x0d\xb8"+strings.Repeat("\x00", 11)+"\x07", 2) + "\x9c\x40\x13\xc4": "[2001:db8::7]:40000",
	"PROXY UNKNOWN\r\n":                   "",
	proxyV2Signature + "\x20\x00\x00\x00": "",

	"OPTIONS sip:edge SIP/2.0\r\n":                  "error",
	"PROXY TCP4 2001:db8::7 192.0.2.1 1 5060\r\n":   "error",
	"PROXY TCP4 192.0.2.7 192.0.2.1 70000 5060\r\n": "error",
	"PROXY TCP4 192.0.2.7\r\n":                      "error",
	"PROXY " + strings.Repeat("x", 200) + "\r\n":    "error",
	proxyV2Signature + "\x21\x11\x00\x02ab":         "error",
	proxyV2Signature + "\x31\x11\x00\x00":           "error",
}

func TestReadProxyHeader(t *testing.T) {
	for header, want := range proxyHeaders {
		r := strings.NewReader(header + "rest")
		client, err := readProxyHeader(r)
		got := ""
		if err != nil {
			got = "error"
		} else if client.IsValid() {
			got = client.String()
		}
		if rest, _ := io.ReadAll(r); got != want || err == nil && string(rest) != "rest" {
			t.Errorf("%q: got %q (%v) with %q unread, want %q", header, got, err, rest, want)
		}
	}
}

func FuzzReadProxyHeader(f *testing.F) {
	for header := range proxyHeaders {
		f.Add(header)
	}
	f.Fuzz(func(t *testing.T, text string) {
		r := strings.NewReader(text)
		client, err := readProxyHeader(r)
		if err != nil {
			return
		}
		if again, err := readProxyHeader(strings.NewReader(text[:len(text)-r.Len()])); err != nil || again != client {
			t.Errorf("the header alone gives %v (%v), want %v", again, err, client)
		}
	})
}

func TestProxyProtocol(t *testing.T) {
	ca := newCA(t)
	open := func(t *testing.T, transport string, listed bool) (net.Conn, *recorder) {
		ls, r := listeners(transport+" 127.0.0.1:0"), &recorder{answer: true}
		ls[0].TLS = &tls.Config{Certificates: []tls.Certificate{ca.leaf(t, &x509.Certificate{DNSNames: []string{"edge.example.com"}})}}
		ls[0].Proxied = func(a netip.Addr) bool { return listed && a.IsLoopback() }
		return dialTCP(t, start(t, Options{Listeners: ls}, r).Addr(0)), r
	}
	for transport, header := range map[string]string{"tcp": proxyV1, "tls": proxyV2} {
		t.Run(transport, func(t *testing.T) {
			c, r := open(t, transport, true)
			io.WriteString(c, header)
			if transport == "tls" {
				c = tls.Client(c, client(ca, nil))
			}
			c.Write(request("OPTIONS", 0))
			if peer := r.want(t, "OPTIONS").flow.Peer.String(); peer != "192.0.2.7:40000" {
				t.Errorf("peer is %s", peer)
			}
			if got := read(t, c); !strings.HasPrefix(got, "SIP/2.0") {
				t.Errorf("response is %q", got)
			}
		})
	}
	t.Run("a header from an unlisted address", func(t *testing.T) {
		c, r := open(t, "tcp", false)
		c.Write(append([]byte(proxyV1), request("OPTIONS", 0)...))
		if got := r.next(t); got.line == "OPTIONS" || !got.flow.Peer.Addr().IsLoopback() {
			t.Errorf("got %s from %v", got.line, got.flow.Peer)
		}
	})
	t.Run("no header from a load balancer", func(t *testing.T) {
		c, _ := open(t, "tcp", true)
		c.Write(request("OPTIONS", 0))
		if got := closed(t, c); got != "" {
			t.Errorf("response is %q", got)
		}
	})
}
