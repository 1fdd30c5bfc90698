package routing

import (
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
)

// Destination is where one side of a number record sends calls: an E.164 number or a SIP
// URI. The empty Destination means the public number itself, at the route's gateways.
type Destination string

// ParseDestination validates the syntax of a destination. Whether a route may call it is
// decided by Route.CheckDestination.
func ParseDestination(s string) (Destination, error) {
	d := Destination(s)
	switch {
	case s == "":
	case d.IsURI():
		if _, err := d.URI(); err != nil {
			return "", err
		}
	case d.Number() == 0:
		return "", errors.New("is neither an E.164 number such as +12025550177 nor a SIP URI such as sip:pbx.example.com")
	}
	return d, nil
}

// Number returns the destination's phone number, or 0 if it is empty or a URI.
func (d Destination) Number() e164.Number {
	n, _ := e164.Parse(d)
	return n
}

// IsURI reports whether d is a sip: or sips: URI.
func (d Destination) IsURI() bool {
	return strings.HasPrefix(string(d), "sip:") || strings.HasPrefix(string(d), "sips:")
}

// DestinationURI is a parsed SIP URI destination.
type DestinationURI struct {
	User      string     // empty: the public number is dialed
	Host      string     // lowercase name, or empty if Addr is valid
	Addr      netip.Addr // the host, if it is an IP address
	Port      uint16     // 0 if absent
	Transport string     // udp, tcp or tls; empty if absent
	Server    string     // the text after the user part: host, port and parameters
	Secure    bool       // the scheme is sips
}

// Escapes are not accepted in the user part, so that an emergency number cannot be disguised.
var (
	userSyntax = regexp.MustCompile(`^[A-Za-z0-9_.!~*'()&=+$,/-]+$`)
	hostSyntax = regexp.MustCompile(`^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)*[a-z]([a-z0-9-]*[a-z0-9])?$`)
)

// URI parses a destination of the form sip:[user@]host[:port][;transport=...][;user=phone].
// Anything else that a SIP URI may contain is refused: maddr and headers could send the
// call somewhere that the allow list never saw.
func (d Destination) URI() (u DestinationURI, err error) {
	if !d.IsURI() {
		return u, errors.New("is not a SIP URI")
	}
	scheme, rest, _ := strings.Cut(string(d), ":")
	u.Secure, u.Server = scheme == "sips", rest
	if user, server, ok := strings.Cut(rest, "@"); ok {
		if !userSyntax.MatchString(user) {
			return u, errors.New("has an invalid user part; passwords, parameters and escapes are not supported")
		}
		u.User, u.Server = user, server
	}
	parts := strings.Split(u.Server, ";")
	if err := u.parseHostPort(strings.ToLower(parts[0])); err != nil {
		return u, err
	}
	for _, param := range parts[1:] {
		switch name, value, _ := strings.Cut(strings.ToLower(param), "="); {
		case name == "transport" && u.Transport == "" && (value == "tcp" || value == "tls" || value == "udp" && !u.Secure):
			u.Transport = value
		case name == "user" && value == "phone":
		default:
			return u, fmt.Errorf("has the unsupported parameter %.40q; only transport (udp, tcp or tls) and user=phone are supported", param)
		}
	}
	return u, nil
}

func (u *DestinationURI) parseHostPort(s string) error {
	if i := strings.LastIndexByte(s, ':'); i > strings.LastIndexByte(s, ']') {
		port, err := strconv.ParseUint(s[i+1:], 10, 16)
		if err != nil || port == 0 {
			return errors.New("has an invalid port")
		}
		s, u.Port = s[:i], uint16(port)
	}
	if hostSyntax.MatchString(s) {
		u.Host = s
		return nil
	}
	literal := strings.TrimSuffix(strings.TrimPrefix(s, "["), "]")
	addr, err := netip.ParseAddr(literal)
	if err != nil || addr.Zone() != "" || addr.Is4In6() || addr.Is4() && s != literal || addr.Is6() && s != "["+literal+"]" {
		return errors.New("has an invalid host; use a DNS name, an IPv4 address or an IPv6 address in brackets")
	}
	u.Addr = addr
	return nil
}

// port returns the URI's port, or the default port of its transport.
func (u *DestinationURI) port() uint16 {
	switch {
	case u.Port != 0:
		return u.Port
	case u.Secure || u.Transport == "tls":
		return 5061
	}
	return 5060
}

// Destinations holds the destination of each side.
type Destinations struct{ Legacy, SpeakOps Destination }

// Of returns the destination of one side.
func (d Destinations) Of(side RoutingAuthority) Destination {
	switch side {
	case Legacy:
		return d.Legacy
	case SpeakOps:
		return d.SpeakOps
	}
	return ""
}

// Destinations returns the destinations of both sides.
func (n *Number) Destinations() Destinations {
	return Destinations{n.LegacyDestination, n.SpeakOpsDestination}
}
