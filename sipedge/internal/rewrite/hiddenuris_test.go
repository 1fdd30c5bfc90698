package rewrite

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
)

var testHider = hider{
	ours: []byte("edge.example.com:5061;transport=tls"),
	inside: func(host []byte) bool {
		return strings.HasPrefix(string(host), "10.") || string(host) == "pbx" || string(host) == "fd00::9"
	},
}

// Inside hosts in URIs become this edge, and all else passes as it is.
func TestHiddenHosts(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{text: "<sip:+12025550177@10.0.0.5:5070;user=phone;transport=udp>;x=1", want: "<sip:+12025550177@edge.example.com:5061;transport=tls;user=phone>;x=1"},
		{text: "<sip:10.0.0.5;lr>, <sips:[fd00::9]:5061;maddr=10.0.0.6;lr>", want: "<sip:edge.example.com:5061;transport=tls;lr>, <sips:edge.example.com:5061;transport=tls;lr>"},
		{text: "<sip:+14155550123@carrier.example:5070;transport=tcp>", want: "<sip:+14155550123@carrier.example:5070;transport=tcp>"},
		{text: "<sip:+14155550123@carrier.example;maddr=10.0.0.5;lr?Subject=a&Referred-By=%3Csip%3Ab%4010.0.0.5%3E&Priority=urgent>", want: "<sip:+14155550123@carrier.example;lr?Subject=a&Priority=urgent>"},
		{text: "<tel:+12025550177>, <urn:service:help>", want: "<tel:+12025550177>, <urn:service:help>"},
		{text: "Q.850;cause=16;text=\"Normal: sip is over\"", want: "Q.850;cause=16;text=\"Normal: sip is over\""},
		{text: "sip:agent@pbx, \"B\" <SIP:c;x=1@pbx>", want: "sip:agent@edge.example.com:5061;transport=tls, \"B\" <SIP:c;x=1@edge.example.com:5061;transport=tls>"},
		{text: "<sip:bob@pbx?Replaces=a%40pbx%3Bto-tag%3D1>", want: "<sip:bob@edge.example.com:5061;transport=tls?Replaces=a%40pbx%3Bto-tag%3D1>"},
		{text: "<https://10.0.0.5:8443/a?b=1>", want: "<https://edge.example.com/a?b=1>"},
		{text: "<sip:desk@partner.example;transport=tls>"},
		{text: "<https://lis.example/a?b=1>"},
		{text: "<cid:one@10.0.0.5>, ops@pbx, version 10.2.3.4, gossip:pbx, sip:@"},
	} {
		if got, want := string(testHider.append(nil, []byte(c.text), true)), cmp.Or(c.want, c.text); got != want {
			t.Errorf("%s\nbecomes %s\nwant    %s", c.text, got, want)
		}
	}
}

const (
	binaryPart = "--b\r\nContent-Type: application/isup\r\n\r\n\x09V@U sip:a@pbx \xff\r\n"
	nested     = binaryPart + "--b\r\nContent-Type: multipart/related;\r\n boundary=\"c\"\r\n\r\n--c\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n\r\n%s\r\n--c--\r\n--b--\r\n"
)

var hiddenBodies = []struct{ kind, body, want string }{
	{"message/sipfrag;version=2.0", "SIP/2.0 200 OK\r\nVia: SIP/2.0/UDP pbx:5060\r\n ;received=10.0.0.5\r\nContact: <sip:b@10.0.0.5>\r\n", "SIP/2.0 200 OK\r\nContact: <sip:b@edge.example.com:5061;transport=tls>\r\n"},
	{"application/dialog-info+xml", `<a xmlns="http://www.w3.org/1" entity="sip:b@10.0.0.5">&lt;sip:c@pbx&gt;</a>`, `<a xmlns="http://www.w3.org/1" entity="sip:b@edge.example.com:5061;transport=tls">&lt;sip:c@edge.example.com:5061;transport=tls&gt;</a>`},
	{"multipart/mixed;boundary=b", fmt.Sprintf(nested, 7, "sip:pbx"), fmt.Sprintf(nested, 39, "sip:edge.example.com:5061;transport=tls")},
	{"multipart/signed;boundary=b", fmt.Sprintf(nested, 7, "sip:pbx"), ""},
	{"application/isup", "\x09V@U sip:a@pbx \xff", ""},
	{"application/octet-stream", "sip:a@pbx", ""},
}

func TestHiddenBodies(t *testing.T) {
	for _, c := range hiddenBodies {
		if got, want := string(testHider.body([]byte(c.kind), []byte(c.body), 0)), cmp.Or(c.want, c.body); got != want {
			t.Errorf("%s becomes\n%q, want\n%q", c.kind, got, want)
		}
	}
}

// Hiding never adds a line end to a header, and never changes a binary part.
func FuzzHide(f *testing.F) {
	for _, c := range hiddenBodies {
		f.Add(c.kind, []byte(c.body))
	}
	f.Fuzz(func(t *testing.T, kind string, text []byte) {
		testHider.body([]byte(kind), text, 0)
		if got := testHider.append(nil, text, true); bytes.Count(got, []byte("\n")) > bytes.Count(text, []byte("\n")) {
			t.Errorf("%q becomes %q", text, got)
		}
		if bytes.Contains(text, []byte("--b")) {
			return
		}
		body := slices.Concat([]byte(strings.TrimSuffix(binaryPart, "\r\n")), text, []byte("\r\n--b--"))
		if got := testHider.body([]byte("multipart/mixed;boundary=b"), body, 0); !bytes.Equal(got, body) {
			t.Errorf("%q becomes %q", body, got)
		}
	})
}
