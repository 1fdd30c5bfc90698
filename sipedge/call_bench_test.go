package sipedge

import (
	"bytes"
	"context"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
	"github.com/speakops/sipedge/sipedge/transport/gate"
)

// BenchmarkCall is all that the edge does for an answered call, from the gate to the records, without
// the kernel. The time of caller and gateway is left out.
func BenchmarkCall(b *testing.B) {
	e := newBenchEdge(b, "")
	e.measure(b, func() {
		e.invite()
		e.respond(180, "")
		e.respond(200, benchSDP)
		e.inDialog("ACK", "1")
		e.inDialog("BYE", "2")
		e.respond(200, "")
		e.wantLast("SIP/2.0 200")
	})
}

// BenchmarkRefusal is an INVITE that a limit refuses, and its ACK: what each call of a flood costs.
func BenchmarkRefusal(b *testing.B) {
	e := newBenchEdge(b, ", limits: { concurrent: 1 }")
	e.invite()
	e.respond(200, benchSDP) // this call stays up
	e.measure(b, func() {
		e.invite()
		e.wantLast("SIP/2.0 503")
		e.request("ACK", benchNumber, "0", "1", e.parse(e.toCaller).Value(message.KTo))
		e.receive(benchCaller, append(e.text, "Content-Length: 0\r\n\r\n"...))
	})
}

var (
	benchCaller  = netip.MustParseAddrPort("192.0.2.100:5060")
	benchGateway = netip.MustParseAddrPort("203.0.113.1:5060")
	benchNumber  = []byte("sip:+12025550143@192.0.2.1:5060;user=phone")
	benchTo      = []byte("<sip:+12025550143@192.0.2.1:5060;user=phone>")
)

const (
	benchConfig = `
edge: { id: bench, data_dir: /unused, token_keys: [ "one key for a bench of 32 bytes." ] }
sip: { listen: [ { name: outside, transport: udp, address: "192.0.2.1:5060" } ] }
trunks: [ { id: caller, sources: [ 192.0.2.100 ], trust: { identity: true } LIMITS } ]
routes: [ { id: main, authority: speakops, gateways: [ { id: one, uri: "sip:203.0.113.1:5060" } ], probe: { method: none } } ]
defaults: { speakops: main }
limits: { per_number: { cps: 0, concurrent: 0 } }
`
	benchSDP = "v=0\r\no=qa 53655765 1 IN IP4 192.0.2.100\r\ns=-\r\nc=IN IP4 192.0.2.100\r\nt=0 0\r\nm=audio 20000 RTP/AVP 0 8 101\r\n" +
		"a=rtpmap:0 PCMU/8000\r\na=rtpmap:8 PCMA/8000\r\na=rtpmap:101 telephone-event/8000\r\na=fmtp:101 0-15\r\na=ptime:20\r\na=sendrecv\r\n"
	benchAbilities = "Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, UPDATE, PRACK, INFO, REFER, NOTIFY\r\nSupported: 100rel, timer\r\n"
)

// benchEdge is an edge whose caller and gateway are played on the benchmark's goroutine.
type benchEdge struct {
	benchSocket
	tb       testing.TB
	edge     *Edge
	calls    int64
	spent    time.Duration // in the edge
	in, read message.Message
	text     []byte
}

func newBenchEdge(tb testing.TB, limits string) *benchEdge {
	tb.Helper()
	config, _, err := configs.Parse("edge.yaml", []byte(strings.Replace(benchConfig, "LIMITS", limits, 1)), os.LookupEnv, os.ReadFile)
	if err != nil {
		tb.Fatal(err)
	}
	e := &benchEdge{tb: tb}
	p := Parts{
		Config: config, Table: new(routing.Table), Freshness: new(routing.Freshness), Clock: machineClock{}, Net: &e.benchSocket, Log: slog.New(slog.DiscardHandler),
		Keeper: discarded{}, Encoder: &records.Encoder{Edge: "bench"}, Decisions: discarded{}, CDRs: discarded{},
		Ladders: ladder.New(ladder.Options{}), Shards: 1,
	}
	p.Table.Put(routing.Number{PublicNumber: 12025550143, RoutingAuthority: routing.SpeakOps, PortingState: routing.Settled, Revision: 1})
	p.Freshness.Confirm(time.Now())
	if e.edge, err = New(p); err == nil {
		err = e.edge.Open(tb.Context())
	}
	if err != nil {
		tb.Fatal(err)
	}
	e.edge.state.Store(serving)
	tb.Cleanup(e.edge.shards[0].close)
	return e
}

// machineClock is store time without a store.
type machineClock struct{}

func (machineClock) Now() routing.Interval { return routing.Around(time.Now(), time.Millisecond) }

// discarded takes records and dialogs, and keeps none.
type discarded struct{}

func (discarded) Append([]byte) bool             { return true }
func (discarded) Answered(*records.Dialog) error { return nil }
func (discarded) Ended(records.CallID)           {}
func (discarded) Close(context.Context) error    { return nil }

func (e *benchEdge) measure(b *testing.B, call func()) {
	for range 20_000 { // until the ladders' ring has come round
		call()
	}
	e.spent = 0
	b.ReportAllocs()
	for b.Loop() {
		call()
	}
	b.ReportMetric(float64(e.spent)/float64(b.N), "ns/op")
}

// receive does what a socket's reader does with a datagram.
func (e *benchEdge) receive(from netip.AddrPort, raw []byte) {
	e.text = raw
	at, f := time.Now(), transport.Flow{Peer: from}
	if (sink{e.edge}).Standing(f, nil) == transport.Stranger || gate.Datagram(raw).Action != gate.Pass || e.in.Parse(raw) != nil {
		e.tb.Fatalf("the edge does not take:\n%s", raw)
	}
	sink{e.edge}.Receive(f, &e.in, at)
	e.spent += time.Since(at)
}

func (e *benchEdge) wantLast(begins string) {
	if !bytes.HasPrefix(e.toCaller, []byte(begins)) {
		e.tb.Fatalf("the caller got no %s, but:\n%s", begins, e.toCaller)
	}
}

func (e *benchEdge) parse(raw []byte) *message.Message {
	if err := e.read.Parse(raw); err != nil {
		e.tb.Fatalf("%v:\n%s", err, raw)
	}
	return &e.read
}

// request begins a request of the caller in e.text.
func (e *benchEdge) request(method string, uri []byte, branch, cseq string, to []byte) {
	t := append(append(append(e.text[:0], method...), ' '), uri...)
	t = strconv.AppendInt(append(t, " SIP/2.0\r\nVia: SIP/2.0/UDP 192.0.2.100:5060;branch=z9hG4bK-4711-"...), e.calls, 10)
	t = append(append(t, '-'), branch...)
	t = strconv.AppendInt(append(t, "\r\nMax-Forwards: 70\r\nFrom: \"QA\" <sip:+13125550100@192.0.2.100:5060;user=phone>;tag=4711c"...), e.calls, 10)
	t = append(append(t, "\r\nTo: "...), to...)
	t = strconv.AppendInt(append(t, "\r\nCall-ID: "...), e.calls, 10)
	t = append(append(append(append(t, "-4711@192.0.2.100\r\nCSeq: "...), cseq...), ' '), method...)
	e.text = append(t, "\r\n"...)
}

func withBody(head []byte, sdp string) []byte {
	if sdp != "" {
		head = append(head, benchAbilities+"Content-Type: application/sdp\r\n"...)
	}
	head = strconv.AppendInt(append(head, "Content-Length: "...), int64(len(sdp)), 10)
	return append(append(head, "\r\n\r\n"...), sdp...)
}

func (e *benchEdge) invite() {
	e.calls++
	e.request("INVITE", benchNumber, "0", "1", benchTo)
	e.receive(benchCaller, withBody(append(e.text, "Contact: <sip:+13125550100@192.0.2.100:5060;transport=UDP>\r\n"...), benchSDP))
}

// inDialog sends a request by the route of the answer.
func (e *benchEdge) inDialog(method, cseq string) {
	answer := e.parse(e.toCaller)
	e.request(method, contactURI(answer), cseq, cseq, answer.Value(message.KTo))
	head := append(append(append(e.text, "Route: "...), answer.Value(message.KRecordRoute)...), "\r\n"...)
	e.receive(benchCaller, withBody(head, ""))
}

// respond is the gateway's response to the last request.
func (e *benchEdge) respond(code int, sdp string) {
	m := e.parse(e.toGateway)
	head := m.AppendReply(e.text[:0], code, "", []byte("4712s1"), netip.AddrPort{}, nil)
	head = bytes.TrimSuffix(head, []byte("Content-Length: 0\r\n\r\n"))
	if route := m.Value(message.KRecordRoute); route != nil {
		head = append(append(append(head, "Record-Route: "...), route...), "\r\n"...)
	}
	e.receive(benchGateway, withBody(append(head, "Contact: <sip:gw@203.0.113.1:5060;transport=UDP>\r\n"...), sdp))
}

// benchSocket is the network of a benchEdge and its one socket. It keeps the last datagram to each peer.
type benchSocket struct {
	transport.Net
	toCaller, toGateway []byte
}

func (s *benchSocket) ListenPacket(_ context.Context, _ string, at netip.AddrPort) (net.PacketConn, error) {
	return benchConn{socket: s, at: at}, nil
}

type benchConn struct {
	*net.UDPConn // nil: nothing is read
	socket       *benchSocket
	at           netip.AddrPort
}

func (c benchConn) LocalAddr() net.Addr { return net.UDPAddrFromAddrPort(c.at) }

func (c benchConn) WriteToUDPAddrPort(b []byte, to netip.AddrPort) (int, error) {
	last := &c.socket.toCaller
	if to == benchGateway {
		last = &c.socket.toGateway
	}
	*last = append((*last)[:0], b...)
	return len(b), nil
}
