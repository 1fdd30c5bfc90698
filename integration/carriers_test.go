package integration

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// habit is something that a carrier does, as one request and what must come of it.
type habit struct {
	carrier string
	known   evidence
	habit   string

	method  string                // INVITE when empty
	user    string                // of the Request-URI; legacyNumber when empty
	to      string                // user of To; as in the Request-URI when empty
	headers string                // further lines, without the last line's end
	edit    func(r string) string // what headers cannot say
	again   bool                  // after the final answer the same call comes from the carrier's second address

	gateway string // what the gateways answer; 486 Busy Here when empty
	code    int    // what the carrier hears; 486 when 0
	reaches string // text of the INVITE that the gateway gets
	stays   string // text that it does not get
}

// carriers is an edge with a trunk for each carrier.
type carriers struct {
	l      *lab.Lab
	from   map[string]string // where each carrier's calls come from; its second address is that with 127.0.2
	ca     *authority
	secure int // port of the TLS listener
}

// newCarriers makes the edge, and starts it once its gateways are there.
func newCarriers(t *testing.T, gateway func(request string) string) (*carriers, []*lab.Peer) {
	b := &carriers{from: map[string]string{}, ca: newCA(t), secure: lab.FreePort(t)}
	var trunks strings.Builder
	for _, h := range habits {
		if b.from[h.carrier] == "" {
			b.from[h.carrier] = fmt.Sprintf("127.0.1.%d", len(b.from)+1)
			fmt.Fprintf(&trunks, "  - { id: %s, profile: %[1]s, sources: [ %q, %q ], default_country: US, trust: { identity: true } }\n",
				h.carrier, b.from[h.carrier], second(b.from[h.carrier]))
		}
	}
	dir := t.TempDir()
	cert, key := b.ca.issue(t, dir, "edge.example.com")
	writePEM(t, dir+"/ca.crt", "CERTIFICATE", b.ca.der)
	b.l = lab.New(t, patientLegacy, lab.Edit{Old: `[ "127.0.0.0/8" ]`, New: `[ "127.0.0.1" ]`}, lab.Edit{Old: "\ntrunks:\n", New: "\ntrunks:\n" + trunks.String() + provenTrunks}, lab.Edit{Old: "    - { name: tcp,",
		New: fmt.Sprintf("    - { name: tls, transport: tls, address: \"127.0.0.1:%d\", cert: %q, key: \"file:%s\", client_ca: %q }\n    - { name: tcp,", b.secure, cert, key, dir+"/ca.crt")})
	var gateways []*lab.Peer
	for _, id := range []string{"legacy-a", "legacy-b", "speakops-a", "speakops-b"} {
		gateways = append(gateways, lab.NewGateway(t, b.l.GatewayPort(id), gateway))
	}
	b.l.Import()
	b.l.Serve("edge")
	return b, gateways
}

func second(address string) string { return strings.Replace(address, "127.0.1.", "127.0.2.", 1) }

// peer is a carrier's side of a transport, at one of its addresses.
func (b *carriers) peer(t *testing.T, from, transport string) *lab.Peer {
	if transport != "tls" {
		return b.l.For(t).Peer(transport, from, 0)
	}
	d := &net.Dialer{Timeout: patience, LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	c, err := tls.DialWithDialer(d, "tcp", fmt.Sprintf("127.0.0.1:%d", b.secure), &tls.Config{RootCAs: b.ca.pool(), ServerName: "edge.example.com"})
	if err != nil {
		t.Fatal(err)
	}
	return lab.NewPeer(t, c)
}

// Each carrier's calls arrive as it is known to send them, over each transport.
func TestCarriers(t *testing.T) {
	t.Parallel()
	b, gateways := newCarriers(t, asTold)
	rows := slices.Clone(habits)
	for carrier := range b.from {
		rows = append(rows, habit{carrier: carrier, known: assumed, habit: "OPTIONS ask whether the edge is there", method: "OPTIONS", code: 200})
	}
	for _, transport := range []string{"udp", "tcp", "tls"} {
		for _, h := range rows {
			t.Run(transport+"/"+h.carrier+"/"+h.habit, func(t *testing.T) { h.play(t, b, transport, gateways) })
		}
	}
}

// told is the header by which a habit tells the gateway what to answer, or to say nothing.
const (
	told = "Organization"
	mute = "nothing"
)

func asTold(request string) string {
	answer := lab.Header(request, told)
	if !strings.HasPrefix(request, "INVITE ") || answer == mute {
		return ""
	}
	return lab.Echo(request, answer)
}

func (h habit) play(t *testing.T, b *carriers, transport string, gateways []*lab.Peer) {
	p := b.peer(t, b.from[h.carrier], transport)
	method, user, answer, want := cmp.Or(h.method, "INVITE"), cmp.Or(h.user, legacyNumber), cmp.Or(h.gateway, "486 Busy Here"), cmp.Or(h.code, 486)
	id, more := lab.Serial(), told+": "+answer+"\r\n"
	if h.headers != "" {
		more += h.headers + "\r\n"
	}
	request := p.Request(method, user, id, more)
	request = strings.Replace(request, "SIP/2.0/TCP", "SIP/2.0/"+strings.ToUpper(transport), 1)
	if h.to != "" {
		request = strings.Replace(request, "To: <sip:"+user, "To: <sip:"+h.to, 1)
	}
	if h.edit != nil {
		request = h.edit(request)
	}
	p.Send(request)
	code, final := p.Final(id, patience)
	if code != want {
		t.Errorf("%s: it hears %d, want %d\n%s\n%s", h.known, code, want, request, final)
	}
	if method == "INVITE" {
		p.Send(p.Ack(final))
	}
	if h.again {
		p := b.peer(t, second(b.from[h.carrier]), transport)
		p.Send(strings.Replace(request, "branch=z9hG4bK", "branch=z9hG4bK2", 1))
		if code, final := p.Final(id, patience); code != want {
			t.Errorf("%s: its second address hears %d, want %d\n%s", h.known, code, want, final)
		}
	}
	if h.reaches == "" && h.stays == "" {
		return
	}
	var got string
	for _, g := range gateways {
		got += strings.Join(g.Heard(id), "")
	}
	if !strings.Contains(got, h.reaches) || h.stays != "" && strings.Contains(got, h.stays) {
		t.Errorf("%s: the gateway got, with %q missing or %q too much:\n%s", h.known, h.reaches, h.stays, got)
	}
}
