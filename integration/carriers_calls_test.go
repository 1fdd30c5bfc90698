package integration

import (
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// callHabit is something that a carrier does in the course of a call.
type callHabit struct {
	carrier string
	known   evidence
	habit   string
	only    string // the one transport on which it shows; all when empty
	play    func(k *carrierCall)
}

var callHabits = []callHabit{
	{carrier: "twilio", known: captured, habit: "Contact is private, behind two Record-Routes that name its port: the called side hangs up", play: hungUp},
	{carrier: "telnyx", known: assumed, habit: "Contact names its port, whatever port it calls from: the called side hangs up", play: hungUp},
	{carrier: "bandwidth", known: assumed, habit: "Contact names its port, whatever port it calls from: the called side hangs up", play: hungUp},
	{carrier: "vonage", known: assumed, habit: "Contact names its port, whatever port it calls from: the called side hangs up", play: hungUp},
	{carrier: "plivo", known: assumed, habit: "Contact names its port, whatever port it calls from: the called side hangs up", play: hungUp},
	{carrier: "twilio", known: captured, habit: "its BYE has a Reason", play: func(k *carrierCall) {
		k.talk()
		k.reaches("BYE", k.asks(k.up, "BYE", "Reason: Q.850;cause=16\r\n", ""), "Reason: Q.850;cause=16")
	}},
	{carrier: "twilio", known: assumed, habit: "each call has a connection of its own", play: func(k *carrierCall) {
		other := *k
		k.talk()
		other.begin()
		other.talk()
		k.isAsked("BYE", "")
		other.isAsked("BYE", "")
	}},
	{carrier: "telnyx", known: telnyxSettings, habit: "it waits 3 s for a first response", play: func(k *carrierCall) {
		k.rings()
		if first := k.up.Heard(k.id)[0]; lab.Status(first) != 100 {
			k.t.Errorf("%s: the first response must be 100:\n%s", k.known, first)
		}
		k.cancels()
	}},
	{carrier: "telnyx", known: telnyxSettings, habit: "it gives up when nobody answers for 90 s", play: func(k *carrierCall) {
		k.rings()
		k.cancels()
	}},
	{carrier: "telnyx", known: assumed, habit: "callers hear what is said before the answer", play: func(k *carrierCall) {
		k.rings()
		k.down.Send(withBody(lab.Echo(k.arrived, "183 Session Progress"), sdpOf("RTP/AVP 0")))
		k.reaches("183", k.hears(k.up, "SIP/2.0 183 "), "m=audio 40000 RTP/AVP 0\r\n")
		k.answers()
	}},
	{carrier: "bandwidth", known: bandwidthPair, habit: "the other address of its pair goes on with a call", play: func(k *carrierCall) {
		k.talk()
		k.asks(k.b.peer(k.t, second(k.b.from[k.carrier]), k.transport), "BYE", "", "")
	}},
	{carrier: "bandwidth", known: assumed, habit: "once a codec is agreed it offers that one alone", play: func(k *carrierCall) {
		k.talk()
		k.reaches("INVITE", k.asks(k.up, "INVITE", "", sdpOf("RTP/AVP 0")), "RTP/AVP 0\r\n")
		k.asks(k.up, "BYE", "", "")
	}},
	{carrier: "vonage", known: vonageSIP, habit: "session timers are refreshed", play: func(k *carrierCall) {
		k.more = "Supported: timer\r\nSession-Expires: 1800;refresher=uac\r\n"
		k.talk()
		for _, method := range []string{"INVITE", "UPDATE"} {
			k.reaches(method, k.asks(k.up, method, k.more, ""), "Session-Expires: 1800;refresher=uac")
		}
		k.asks(k.up, "BYE", "", "")
	}},
	{carrier: "vonage", known: assumed, habit: "it closes a quiet connection, and takes new ones at the port of its Contact", only: "tcp", play: func(k *carrierCall) {
		listen, err := net.Listen("tcp", k.b.from[k.carrier]+":0")
		if err != nil {
			k.t.Fatal(err)
		}
		defer listen.Close()
		k.contact = "sip:peer@" + listen.Addr().String() + ";transport=tcp"
		dialer := net.Dialer{Timeout: patience, LocalAddr: &net.TCPAddr{IP: net.ParseIP(k.b.from[k.carrier])}}
		quiet, err := dialer.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", k.b.l.Port("5060")))
		if err != nil {
			k.t.Fatal(err)
		}
		k.up = lab.NewPeer(k.t, quiet)
		k.talk()
		// An edge that has not yet seen the close would write the BYE to the old connection.
		if err := quiet.(*net.TCPConn).CloseWrite(); err != nil {
			k.t.Fatal(err)
		}
		lab.Until(k.t, patience, "the edge to close its side", k.up.Closed)
		next := make(chan net.Conn, 1)
		go func() {
			if c, err := listen.Accept(); err == nil {
				next <- c
			}
		}()
		k.called("BYE", "")
		select {
		case c := <-next:
			k.up = lab.NewPeer(k.t, c)
			k.takes("BYE")
		case <-time.After(patience):
			k.t.Errorf("%s: nobody connects to %s for the BYE", k.known, k.contact)
		}
	}},
	{carrier: "plivo", known: plivoTrunk, habit: "it transfers a call when it is asked to", play: func(k *carrierCall) {
		k.talk()
		k.reaches("REFER", k.isAsked("REFER", "Refer-To: <sip:+12025550177@sip.example.com>\r\n"), "Refer-To: <sip:+12025550177@sip.example.com>")
		k.asks(k.up, "BYE", "", "")
	}},
}

func hungUp(k *carrierCall) {
	k.talk()
	bye := k.isAsked("BYE", "")
	if !strings.HasPrefix(bye, "BYE "+k.contact+" SIP/2.0") || !slices.Equal(headersOf(bye, "Route"), k.routes) {
		k.t.Errorf("%s: the BYE must be for %s by way of %q:\n%s", k.known, k.contact, k.routes, bye)
	}
}

// Calls go as each carrier is known to lead them, over each transport.
func TestCarriersCalls(t *testing.T) {
	t.Parallel()
	b, gateways := newCarriers(t, func(request string) string {
		if strings.HasPrefix(request, "INVITE ") && !strings.Contains(lab.Header(request, "To"), ";tag=") {
			return lab.Echo(request, "180 Ringing")
		}
		return ""
	})
	for _, transport := range []string{"udp", "tcp", "tls"} {
		for _, h := range callHabits {
			if h.only == "" || h.only == transport {
				t.Run(transport+"/"+h.carrier+"/"+h.habit, func(t *testing.T) {
					k := &carrierCall{callHabit: h, t: t, b: b, transport: transport, down: gateways[0]}
					k.begin()
					h.play(k)
				})
			}
		}
	}
}

// carrierCall is one call from a carrier to a gateway, seen from both ends.
type carrierCall struct {
	callHabit
	t         *testing.T
	b         *carriers
	transport string

	up      *lab.Peer // the carrier's side
	contact string    // which the carrier names
	routes  []string  // of the carrier's own proxies
	more    string    // header lines of the INVITE
	invite  string    // as the carrier sends it
	answer  string    // the 200 as it comes to the carrier

	down    *lab.Peer // the gateway
	arrived string    // the INVITE as it comes to the gateway

	id   string
	cseq int
}

// begin has the carrier open a connection for a new call.
func (k *carrierCall) begin() {
	k.up, k.id, k.cseq = k.b.peer(k.t, k.b.from[k.carrier], k.transport), lab.Serial(), 1
	named := k.up.Local()
	if k.transport != "udp" { // connections come from a port of the moment
		named = k.b.from[k.carrier] + ":5061"
	}
	named += ";transport=" + k.transport
	k.contact = "sip:peer@" + named
	if k.carrier == "twilio" {
		k.contact, k.routes = "sip:peer@172.16.0.9:5060", []string{"<sip:" + named + ";r2=on;lr>", "<sip:172.16.0.8;r2=on;lr>"}
	}
}

// rings sets the call up until the called side rings.
func (k *carrierCall) rings() {
	k.t.Helper()
	more := k.more
	for _, r := range k.routes {
		more += "Record-Route: " + r + "\r\n"
	}
	request := k.up.Request("INVITE", legacyNumber, k.id, more)
	request = strings.Replace(request, "SIP/2.0/TCP", "SIP/2.0/"+strings.ToUpper(k.transport), 1)
	k.invite = withBody(strings.Replace(request, "Contact: <sip:peer@"+k.up.Local(), "Contact: <"+k.contact, 1), sdpOf("RTP/AVP 0 8 101"))
	k.up.Send(k.invite)
	k.arrived = k.hears(k.down, "INVITE ")
	k.hears(k.up, "SIP/2.0 180 ")
}

// answers has the called side answer, and the carrier acknowledge it.
func (k *carrierCall) answers() {
	k.t.Helper()
	k.down.Send(withContact(withBody(lab.Echo(k.arrived, "200 OK"), sdpOf("RTP/AVP 0 8 101")), "sip:gw@"+k.down.Local()))
	k.answer = k.hears(k.up, "SIP/2.0 200 ")
	k.up.Send(k.request(k.up, "ACK", "", ""))
	k.hears(k.down, "ACK ")
}

func (k *carrierCall) talk() {
	k.t.Helper()
	k.rings()
	k.answers()
}

// cancels has the carrier give the call up while it rings.
func (k *carrierCall) cancels() {
	k.t.Helper()
	first, _, _ := strings.Cut(k.invite, "\r\nContact:")
	k.up.Send(strings.NewReplacer("INVITE sip", "CANCEL sip", "CSeq: 1 INVITE", "CSeq: 1 CANCEL").Replace(first) + "\r\nContent-Length: 0\r\n\r\n")
	cancel := k.hears(k.down, "CANCEL ")
	k.down.Send(lab.Echo(cancel, "200 OK"))
	k.down.Send(lab.Echo(k.arrived, "487 Request Terminated"))
	k.up.Send(k.up.Ack(k.hears(k.up, "SIP/2.0 487 ")))
}

// request is one of the carrier's within the call. Its own proxies have taken their
// routes off when it leaves them.
func (k *carrierCall) request(from *lab.Peer, method, more, body string) string {
	ours := headersOf(k.answer, "Record-Route")
	ours = ours[:len(ours)-len(k.routes)]
	slices.Reverse(ours)
	return withBody(fmt.Sprintf("%s %s SIP/2.0\r\nVia: SIP/2.0/%s %s;rport;branch=z9hG4bK%s\r\nRoute: %s\r\nMax-Forwards: 70\r\nFrom: %s\r\nTo: %s\r\nCall-ID: %s\r\nCSeq: %d %s\r\nContact: <%s>\r\n%sContent-Length: 0\r\n\r\n",
		method, strings.Trim(lab.Header(k.answer, "Contact"), "<>"), strings.ToUpper(k.transport), from.Local(), lab.Serial(), strings.Join(ours, ", "),
		lab.Header(k.invite, "From"), lab.Header(k.answer, "To"), k.id, k.cseq, method, k.contact, more), body)
}

// asks has the carrier send a request within the call, and the called side grant it. It
// returns what came to the called side.
func (k *carrierCall) asks(from *lab.Peer, method, more, body string) (got string) {
	k.t.Helper()
	k.cseq++
	from.Send(k.request(from, method, more, body))
	got = k.hears(k.down, method+" ")
	k.down.Send(withContact(lab.Echo(got, "200 OK"), "sip:gw@"+k.down.Local()))
	k.hears(from, "SIP/2.0 200 ")
	if method == "INVITE" {
		from.Send(k.request(from, "ACK", "", ""))
		k.hears(k.down, "ACK ")
	}
	return got
}

// called sends a request of the called side within the call.
func (k *carrierCall) called(method, more string) {
	k.cseq++
	routes := ""
	for _, r := range headersOf(k.arrived, "Record-Route") {
		routes += "Route: " + r + "\r\n"
	}
	k.down.Send(fmt.Sprintf("%s %s SIP/2.0\r\nVia: SIP/2.0/UDP %s;rport;branch=z9hG4bK%s\r\n%sMax-Forwards: 70\r\nFrom: %s;tag=gw\r\nTo: %s\r\nCall-ID: %s\r\nCSeq: %d %s\r\nContact: <sip:gw@%s>\r\n%sContent-Length: 0\r\n\r\n",
		method, strings.Trim(lab.Header(k.arrived, "Contact"), "<>"), k.down.Local(), lab.Serial(), routes, lab.Header(k.arrived, "To"),
		lab.Header(k.arrived, "From"), k.id, k.cseq, method, k.down.Local(), more))
}

// isAsked has the called side send a request, and returns it as it came to the carrier.
func (k *carrierCall) isAsked(method, more string) string {
	k.t.Helper()
	k.called(method, more)
	return k.takes(method)
}

// takes has the carrier grant a request.
func (k *carrierCall) takes(method string) (got string) {
	k.t.Helper()
	got = k.hears(k.up, method+" ")
	k.up.Send(lab.Echo(got, "200 OK"))
	k.hears(k.down, "SIP/2.0 200 ")
	return got
}

// hears waits for the call's message that begins so and has the last request's number.
func (k *carrierCall) hears(p *lab.Peer, begins string) (message string) {
	k.t.Helper()
	lab.Until(k.t, patience, fmt.Sprintf("%s of %s (%s)", begins, k.id, k.known), func() bool {
		for _, m := range p.Heard(k.id) {
			if strings.HasPrefix(m, begins) && strings.HasPrefix(lab.Header(m, "CSeq"), fmt.Sprintf("%d ", k.cseq)) {
				message = m
				return true
			}
		}
		return false
	})
	return message
}

// reaches says that a message must have a text.
func (k *carrierCall) reaches(what, message, text string) {
	k.t.Helper()
	if !strings.Contains(message, text) {
		k.t.Errorf("%s: %s must have %q:\n%s", k.known, what, text, message)
	}
}

// headersOf is every value of a header that is written in full, one by one.
func headersOf(message, name string) (all []string) {
	for line := range strings.Lines(message) {
		if key, value, ok := strings.Cut(line, ":"); ok && strings.EqualFold(key, name) {
			for v := range strings.SplitSeq(value, ",") {
				all = append(all, strings.TrimSpace(v))
			}
		}
	}
	return all
}

// sdpOf describes one stream of audio.
func sdpOf(media string, attributes ...string) string {
	sdp := "v=0\r\no=- 1 1 IN IP4 127.0.0.1\r\ns=-\r\nc=IN IP4 127.0.0.1\r\nt=0 0\r\nm=audio 40000 " + media + "\r\n"
	for _, a := range attributes {
		sdp += a + "\r\n"
	}
	return sdp
}

// withBody gives SDP to a message that has no body; "" leaves it as it is.
func withBody(message, sdp string) string {
	if sdp == "" {
		return message
	}
	return strings.Replace(message, "Content-Length: 0\r\n\r\n", fmt.Sprintf("Content-Type: application/sdp\r\nContent-Length: %d\r\n\r\n%s", len(sdp), sdp), 1)
}

func withContact(response, uri string) string {
	return strings.Replace(response, "\r\nContent-Length", "\r\nContact: <"+uri+">\r\nContent-Length", 1)
}
