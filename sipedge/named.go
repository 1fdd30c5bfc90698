package sipedge

import (
	"cmp"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// A gateway may be a balancer or a first proxy: the server behind it answers with a
// Record-Route or Contact of its own, and signals from its own address. What the
// gateway's side has named for a dialog is a next hop and a source of that dialog.

// server is the address and transport at which the called side has a dialog.
type server struct {
	addr   netip.AddrPort
	proto  transport.Proto
	byName bool // its URI has a host name
}

// callee is where the caller's requests go in the dialog that a response of the
// gateway's side begins: the Record-Route next to ours, else the Contact, where that
// leads to an address that this edge can reach, and else where the response came from.
// g is the gateway, nil if unknown. If a name must be resolved first, callee returns its query.
func (nh *nextHops) callee(top *topology, m *message.Message, f transport.Flow, g *gatewayPeer) (server, *locate.Query) {
	if f.Proto == transport.Inside {
		return server{addr: f.Peer, proto: f.Proto}, nil
	}
	return nh.locateServer(top, top.nextToOurs(m), server{addr: f.Peer, proto: f.Proto}, g)
}

// locateServer returns the server of a URI that the called side has named, or from if the URI is of
// no use. In-dialog traffic from that server is accepted from now on.
func (nh *nextHops) locateServer(top *topology, uri []byte, from server, g *gatewayPeer) (to server, missing *locate.Query) {
	u, err := message.ParseURI(uri)
	if err != nil {
		return from, nil
	}
	named, proto, isAddr := hostOf(&u)
	usable := func(a netip.AddrPort, p transport.Proto) bool { return top.usableHop(a, p, from.addr) }
	switch {
	case isAddr:
	case top.namesGateway(u.Host, g): // the host that took the call, even if DNS now says otherwise
		named = netipPort(from.addr, cmp.Or(u.Port, from.addr.Port()))
		if _, given := u.Param("transport"); !given {
			proto = from.proto
		}
	default:
		var servers []locate.Server
		if servers, missing = nh.shard.names.lookup(&u, from.proto); missing != nil {
			return from, missing
		}
		named, proto, _ = pickServer(servers, from.addr.Addr(), usable)
	}
	to = server{from.addr, from.proto, !isAddr}
	if named.IsValid() && named != from.addr && usable(named, proto) {
		to.addr, to.proto = named, proto
	}
	// The name of a gateway may move to other addresses while the call lasts.
	if a := to.addr.Addr(); a != from.addr.Addr() && !top.set.Owns(a) || g != nil && g.host != "" {
		nh.shard.edge.named.note(a, time.Now().Add(top.maxDuration+time.Hour))
	}
	return to, nil
}

// namesGateway reports whether host is the configured name of g, or with g nil of any gateway.
func (top *topology) namesGateway(host []byte, g *gatewayPeer) bool {
	is := func(g *gatewayPeer) bool { return g.host != "" && strings.EqualFold(g.host, string(host)) }
	if g != nil {
		return is(g)
	}
	return slices.ContainsFunc(top.gateways, is)
}

// nextToOurs is the URI that the caller's requests go to after this edge.
func (top *topology) nextToOurs(m *message.Message) (uri []byte) {
	if routes := top.border.CalleeRoutes(m); len(routes) > 0 {
		return rewrite.FirstURI(routes[0])
	}
	if m.Has(message.KContact) {
		if na, err := rewrite.FirstContact(m); err == nil {
			return na.URI
		}
	}
	return nil
}

// namedHop is the address and transport of a URI that the side of a gateway at the
// given address has named; the gateway's own where that is of no use.
func (top *topology) namedHop(uri []byte, at netip.AddrPort, over transport.Proto) (netip.AddrPort, transport.Proto) {
	u, err := message.ParseURI(uri)
	if err != nil {
		return at, over
	}
	named, proto, isAddr := hostOf(&u)
	if !isAddr || named == at || !top.usableHop(named, proto, at) {
		return at, over
	}
	return named, proto
}

// usableHop reports whether the edge may send to an address that a peer at another address has named.
func (top *topology) usableHop(named netip.AddrPort, proto transport.Proto, peer netip.AddrPort) bool {
	refused := !reachable(named.Addr(), peer.Addr()) || top.ownSocket(named) || top.listenerFor(-1, proto, named.Addr()) < 0
	return !refused
}

// carrierNAT is the space that carriers use behind their own NAT (RFC 6598).
var carrierNAT = netip.MustParsePrefix("100.64.0.0/10")

// reachable says whether an address that a peer has named means the same to this edge
// as to the peer: loopback, link-local and private addresses do when the peer is seen
// at one itself.
func reachable(named, peer netip.Addr) bool {
	switch {
	case named.IsUnspecified() || named.IsMulticast() || named == netip.AddrFrom4([4]byte{255, 255, 255, 255}):
		return false
	case named.IsLoopback():
		return peer.IsLoopback()
	case named.IsLinkLocalUnicast():
		return peer.IsLinkLocalUnicast()
	case named.IsPrivate() || carrierNAT.Contains(named):
		return peer.IsPrivate() || carrierNAT.Contains(peer)
	}
	return true
}

// namedLater says whether the callee's side has moved to an address within the dialog
// (a target refresh, RFC 3261 section 12.2).
func (nh *nextHops) namedLater(at netip.AddrPort, end *farEnd, top *topology) bool {
	r, ok := nh.shard.dialogs.record(end.call)
	if !ok || end.side != token.ToCallee {
		return false
	}
	named, _ := top.recordedHop(&r.Callee)
	return named == at
}

// recordedHop is callee from what is remembered of a dialog. For a host name, the record's
// flow has the address that the name was resolved to.
func (top *topology) recordedHop(callee *records.End) (netip.AddrPort, transport.Proto) {
	return top.namedHop(nextURI(callee), callee.Flow.Peer, transport.Proto(callee.Flow.Proto))
}

// nextURI returns the URI that requests for one side of a dialog go to: its first route, else its Contact.
func nextURI(end *records.End) []byte {
	for first := range message.SplitValues(end.Routes) {
		return rewrite.FirstURI(first)
	}
	return end.Contact
}

// namedServers are addresses that gateways have named for dialogs: in-dialog traffic
// may come from them for as long as such a call may last.
type namedServers struct {
	some  atomic.Bool // there is one: strangers' datagrams take no lock without
	mu    sync.RWMutex
	until map[netip.Addr]time.Time
}

// maxNamed bounds the servers remembered at once. A farm behind a balancer has
// hundreds, and every SIP URI destination counts; at the bound the one that ends first is
// forgotten.
const maxNamed = 1 << 15

func (n *namedServers) note(a netip.Addr, until time.Time) {
	if known, ok := n.get(a); ok && until.Sub(known) < time.Minute {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.until == nil {
		n.until = map[netip.Addr]time.Time{}
	}
	if _, known := n.until[a]; !known && len(n.until) >= maxNamed {
		n.forget()
	}
	n.until[a] = until
	n.some.Store(true)
}

// forget makes room. Called with mu held.
func (n *namedServers) forget() {
	now := time.Now()
	var first netip.Addr
	for a, until := range n.until {
		if until.Before(now) {
			delete(n.until, a)
		} else if !first.IsValid() || until.Before(n.until[first]) {
			first = a
		}
	}
	if len(n.until) >= maxNamed {
		delete(n.until, first)
	}
}

func (n *namedServers) get(a netip.Addr) (time.Time, bool) {
	if !n.some.Load() {
		return time.Time{}, false
	}
	n.mu.RLock()
	defer n.mu.RUnlock()
	until, ok := n.until[a.Unmap()]
	return until, ok
}

// has says whether in-dialog traffic may come from an address.
func (n *namedServers) has(a netip.Addr) bool {
	until, ok := n.get(a)
	return ok && time.Now().Before(until)
}

// ownSocket says whether an address is one that this edge listens at.
func (top *topology) ownSocket(at netip.AddrPort) bool {
	for i := range top.listeners {
		l := &top.listeners[i]
		if at.Port() != l.port && at.Port() != l.addr.Port() {
			continue
		}
		if ip, ok := message.ParseIP(l.host); at.Addr() == l.addr.Addr() || ok && ip == at.Addr() || l.addr.Addr().IsUnspecified() && slices.Contains(top.local, at.Addr()) {
			return true
		}
	}
	return at == top.config.Admin.Listen
}

// localAddrs are the addresses of this machine, as far as it tells.
func localAddrs() (list []netip.Addr) {
	all, _ := net.InterfaceAddrs()
	for _, a := range all {
		if p, err := netip.ParsePrefix(a.String()); err == nil {
			list = append(list, p.Addr().Unmap())
		}
	}
	return list
}
