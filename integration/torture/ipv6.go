package torture

import (
	"fmt"
	"strings"
)

// IPv6 has one message for each way of writing an IPv6 address that RFC 5118 section 4 discusses.
var IPv6 = map[string]string{
	"ipv6-uri":                  invite("[2001:db8:5::60]", "", "[2001:db8:7::1]"),
	"ipv6-uri-without-brackets": invite("2001:db8:5::60", "", "[2001:db8:7::1]"),
	"ipv6-port-inside-brackets": invite("[2001:db8:5::60:5062]", "", "[2001:db8:7::1]"),
	"ipv6-port":                 invite("[2001:db8:5::60]:5062", "", "[2001:db8:7::1]"),
	"ipv6-received-in-brackets": invite("[2001:db8:5::60]", "", "[2001:db8:7::1];received=[2001:db8:7::fe]"),
	"ipv6-received":             invite("[2001:db8:5::60]", "", "[2001:db8:7::1];received=2001:db8:7::fe"),
	"ipv6-three-colons":         invite("[2001:db8:::198.51.100.60]", "", "sbc.carrier.example"),
	"ipv6-mixed-vias":           invite("edge.example", "", "[2001:db8:7::1]:5080", "198.51.100.7", "[2001:db8:7::2];received=198.51.100.8"),
	"ipv6-sdp":                  invite("[2001:db8:5::60]", sdp("IP6 2001:db8:7::1"), "[2001:db8:7::1]"),
	"ipv6-mixed-sdp":            invite("[2001:db8:5::60]", sdp("IP4 198.51.100.7")+"m=image 40002 udptl t38\r\nc=IN IP6 2001:db8:7::1\r\n", "[2001:db8:7::1]"),
	"ipv6-mapped":               invite("edge.example", sdp("IP6 ::ffff:198.51.100.7"), "[::ffff:198.51.100.7]:5080", "[::ffff:198.51.100.8]"),
}

// invite returns an INVITE to a host. The last Via is also its Contact.
func invite(host, body string, vias ...string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "INVITE sip:+12025550143@%s SIP/2.0\r\n", host)
	for i, via := range vias {
		fmt.Fprintf(&b, "Via: SIP/2.0/UDP %s;branch=z9hG4bKv6-%d\r\n", via, i)
	}
	contact, _, _ := strings.Cut(vias[len(vias)-1], ";")
	to := "edge.example"
	if strings.HasPrefix(host, "[") {
		to = host
	}
	fmt.Fprintf(&b, "Max-Forwards: 70\r\nFrom: <sip:+13055550100@carrier.example>;tag=v6\r\nTo: <sip:+12025550143@%s>\r\n", to)
	fmt.Fprintf(&b, "Call-ID: ipv6@carrier.example\r\nCSeq: 1 INVITE\r\nContact: <sip:sbc@%s>\r\n", contact)
	if body != "" {
		b.WriteString("Content-Type: application/sdp\r\n")
	}
	fmt.Fprintf(&b, "Content-Length: %d\r\n\r\n%s", len(body), body)
	return b.String()
}

func sdp(address string) string {
	return fmt.Sprintf("v=0\r\no=sbc 1 1 IN %s\r\ns=-\r\nc=IN %[1]s\r\nt=0 0\r\nm=audio 40000 RTP/AVP 0\r\n", address)
}
