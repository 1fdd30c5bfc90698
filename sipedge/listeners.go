package sipedge

import (
	"bytes"
	"net/netip"
	"strings"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/transport"
)

// listener is one socket as it is written into headers.
type listener struct {
	name  string
	hash  uint32
	proto transport.Proto
	addr  netip.AddrPort
	host  []byte
	port  uint16
	shown netip.AddrPort // the address ladders and captures give it
	// floating is the advertised address of a wildcard UDP listener: the source of datagrams to
	// a peer of which it is no longer known where it sent to.
	floating netip.Addr
	media    netip.Addr // written into SDP; the zero value means media.address
}

// listenerFor picks where a request towards a target leaves: by the wanted
// listener when it speaks the protocol, else by one beside it, else by the first
// of that protocol and address family.
func (top *topology) listenerFor(wanted int, p transport.Proto, to netip.Addr) int {
	if i := top.listenerBeside(wanted, p, to); i >= 0 {
		return i
	}
	for i := range top.listeners {
		if top.listeners[i].proto == p && top.listeners[i].serves(to) {
			return i
		}
	}
	return -1
}

// listenerBeside is the listener of a protocol on the network side of the wanted
// one, which may be the wanted one itself; -1 when there is none. A request that
// left by another side would come from an address that the peer does not expect,
// and show it the other network in Via and Record-Route.
func (top *topology) listenerBeside(wanted int, p transport.Proto, to netip.Addr) int {
	if wanted < 0 || wanted >= len(top.listeners) {
		return -1
	}
	if l := &top.listeners[wanted]; l.proto == p && l.serves(to) {
		return wanted
	}
	best, near := -1, apart
	for i := range top.listeners {
		if l := &top.listeners[i]; l.proto == p && l.serves(to) {
			if n := top.nearness(&top.listeners[wanted], l); n > near {
				best, near = i, n
			}
		}
	}
	return best
}

// How near two listeners are to each other, as far as the configuration tells.
const (
	apart    = iota
	sameKind // both have private addresses, or both public ones
	sameBind // one local address, under different names
	sameHost // peers reach both by one address
)

// nearness compares another listener with the wanted one. One that shares its
// address with a listener of the wanted one's protocol belongs to that.
func (top *topology) nearness(wanted, other *listener) int {
	if bytes.EqualFold(wanted.host, other.host) {
		return sameHost
	}
	for i := range top.listeners {
		if l := &top.listeners[i]; l.proto == wanted.proto && l.serves(wanted.addr.Addr()) && bytes.EqualFold(l.host, other.host) {
			return apart
		}
	}
	switch {
	case wanted.addr.Addr() == other.addr.Addr():
		return sameBind
	case wanted.shown.Addr().IsUnspecified() || other.shown.Addr().IsUnspecified():
		return apart
	case isInternal(wanted.shown.Addr()) == isInternal(other.shown.Addr()):
		return sameKind
	}
	return apart
}

// isInternal says whether an address is only reached from networks of one's own.
func isInternal(a netip.Addr) bool {
	return a.IsPrivate() || a.IsLoopback() || a.IsLinkLocalUnicast()
}

func (l *listener) serves(to netip.Addr) bool { return l.addr.Addr().Is4() == to.Unmap().Is4() }

// listenerByHash finds the listener a token names.
func (top *topology) listenerByHash(h uint32) int {
	for i := range top.listeners {
		if top.listeners[i].hash == h {
			return i
		}
	}
	return -1
}

func defaultPort(p transport.Proto) uint16 {
	if p == transport.TLS {
		return 5061
	}
	return 5060
}

func (top *compiler) addListeners(c *configs.Edge) {
	for _, l := range c.SIP.Listen {
		host, port := splitAdvertise(l)
		one := listener{
			name: l.Name, hash: token.ID(l.Name), proto: protoNamed(l.Transport), addr: l.Address,
			host: []byte(strings.Trim(host, "[]")), port: port, shown: shownAddr(l), media: l.MediaAddress,
		}
		if one.proto == transport.UDP && one.shown != l.Address && (l.Address.Addr().Is6() || one.shown.Addr().Is4()) {
			one.floating = one.shown.Addr()
		}
		top.listeners = append(top.listeners, one)
		top.border.Listeners = append(top.border.Listeners, rewrite.NewListener(l.Transport, host, port))
	}
}

// shownAddr is the address of a listener in captures: the advertised one, where
// the socket listens on all.
func shownAddr(l configs.Listener) netip.AddrPort {
	if at, err := netip.ParseAddrPort(l.Advertise); err == nil && l.Address.Addr().IsUnspecified() {
		return at
	}
	return l.Address
}

// splitAdvertise is the host and port written into headers; an IPv6 host keeps its brackets.
func splitAdvertise(l configs.Listener) (string, uint16) {
	text := l.Advertise
	if text == "" {
		text = l.Address.String()
	}
	if at, err := netip.ParseAddrPort(text); err == nil {
		if at.Addr().Is6() {
			return "[" + at.Addr().String() + "]", at.Port()
		}
		return at.Addr().String(), at.Port()
	}
	host, port, found := strings.Cut(text, ":")
	if n := atoi(port); found && n > 0 {
		return host, uint16(n)
	}
	return host, l.Address.Port()
}

func atoi(s string) (n int) {
	for _, c := range s {
		if c < '0' || c > '9' || n > 65535 {
			return 0
		}
		n = n*10 + int(c-'0')
	}
	return n
}

func protoNamed(s string) transport.Proto {
	switch strings.ToLower(s) {
	case "tcp":
		return transport.TCP
	case "tls":
		return transport.TLS
	}
	return transport.UDP
}

func (top *topology) listenerByName(name string) int {
	for i := range top.listeners {
		if name != "" && top.listeners[i].name == name {
			return i
		}
	}
	return -1
}
