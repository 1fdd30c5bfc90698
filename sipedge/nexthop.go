package sipedge

import (
	"bytes"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// nextHop is where a request in a dialog goes.
type nextHop struct {
	addr     netip.AddrPort // of a datagram, or of a connection that must be opened
	proto    transport.Proto
	tls      *transport.TLSTarget
	listener int
	local    netip.Addr // see transport.Flow.Local

	// Over TCP and TLS, before a connection is opened: the far end of the one that
	// the call came over, the certificate's name by which its peer is known, and
	// whether others than the peer may be at its address.
	over    netip.AddrPort
	subject string
	shared  bool
}

// farEnd is one side of a dialog as requests are sent to it.
type farEnd struct {
	side  token.Direction // of requests that go there
	at    netip.AddrPort  // where its messages came from, or the server that a gateway has named
	proto transport.Proto
	trunk *trunk // of the dialog, nil when it is gone from the configuration
	route uint32 // of the dialog, hashed
	call  callID

	dialog  *dialog         // nil if it is not remembered here
	servers []locate.Server // of the host name in the caller's URI; see resolve
	alias   string          // the host name by which the called side has named its server
}

// nextHops finds where requests inside dialogs go, and keeps them from where they must not.
type nextHops struct {
	shard   *shard
	targets []gateway.Target
	aliases map[transport.TLSTarget]*transport.TLSTarget
}

// resolve looks up the host name of a request for the caller, and must precede to. It returns a
// query if the request has to wait. Names of the called side are resolved when that side names them.
func (nh *nextHops) resolve(end *farEnd, u *message.URI) (missing *locate.Query) {
	if end.side != token.ToCaller || end.trunk == nil || end.trunk.nat {
		return nil
	}
	if end.proto != transport.UDP {
		if _, connected := nh.shard.edge.layer.Accepted(end.proto, end.at); connected {
			return nil
		}
	}
	end.servers, missing = nh.shard.names.lookup(u, end.proto)
	return missing
}

// to is where a request goes whose next URI (RFC 3261 section 16.6 steps 5 to 7)
// is u; false when that leads to where it must not.
func (nh *nextHops) to(end *farEnd, u *message.URI, listener int, top *topology) (hop nextHop, ok bool) {
	switch {
	case end.proto == transport.Inside:
		return nextHop{addr: end.at, proto: end.proto, listener: max(0, listener)}, true
	case end.side == token.ToCaller:
		hop = nh.toTrunk(end, u)
	default:
		if hop, ok = nh.toGateway(end, u, top); !ok {
			return hop, false
		}
	}
	hop.listener = top.listenerFor(listener, hop.proto, hop.addr.Addr())
	if hop.proto == transport.TLS {
		hop.tls = nh.withAlias(top.tlsFor(hop.addr, end), end.alias)
	}
	if end.side == token.ToCaller && hop.proto == transport.UDP && hop.listener >= 0 {
		hop.local = top.listeners[hop.listener].floating
		if d := end.dialog; d != nil && d.flows[byCaller].Local.IsValid() {
			hop.local = d.flows[byCaller].Local
		}
	}
	return hop, hop.listener >= 0
}

// withAlias returns a target whose certificate may also name alias. Connections are shared by the
// target's pointer, so targets are kept.
func (nh *nextHops) withAlias(t *transport.TLSTarget, alias string) *transport.TLSTarget {
	if alias == "" {
		return t
	}
	key := transport.TLSTarget{Config: t.Config, Alias: alias}
	if nh.aliases[key] == nil {
		if nh.aliases == nil || len(nh.aliases) >= maxHostNames {
			nh.aliases = map[transport.TLSTarget]*transport.TLSTarget{}
		}
		nh.aliases[key] = new(key)
	}
	return nh.aliases[key]
}

// toTrunk follows the route as far as it stays within the trunk's own addresses.
// Anything else in it (another address of the carrier that nobody has listed, a
// private one behind its NAT, a name of neither) means where the call came from, so that a
// forged INVITE cannot point this edge at a stranger. Over TCP and TLS the connection
// that the call came over is the first choice: carriers write ports into their routes
// at which nobody listens.
func (nh *nextHops) toTrunk(end *farEnd, u *message.URI) nextHop {
	named, proto, isAddr := hostOf(u)
	follow := isAddr && end.trunk.has(named.Addr(), end.at.Addr()) && nh.speaksSIP(named, end)
	if end.servers != nil {
		named, proto, follow = pickServer(end.servers, end.at.Addr(), func(a netip.AddrPort, p transport.Proto) bool {
			bySRV := u.Port == 0 && a.Port() >= 1024
			return end.trunk.has(a.Addr(), end.at.Addr()) && (bySRV || nh.speaksSIP(a, end)) && nh.shard.edge.topology.Load().listenerFor(-1, p, a.Addr()) >= 0
		})
	}
	if end.trunk != nil && end.trunk.nat {
		if follow = false; end.dialog != nil && end.proto == transport.UDP {
			end.at = end.dialog.flows[byCaller].Peer
		}
	}
	if end.proto == transport.UDP {
		if follow && named != end.at {
			return nextHop{addr: named, proto: proto}
		}
		return nextHop{addr: end.at, proto: end.proto}
	}
	at, port := end.at.Addr(), defaultPort(end.proto)
	if follow {
		at = named.Addr()
	}
	if u.Port >= 1024 && (follow || !isAddr) {
		port = u.Port
	} else if follow && !isAddr && proto == end.proto {
		port = named.Port()
	}
	hop := nextHop{addr: netip.AddrPortFrom(at, port), proto: end.proto, over: end.at}
	if end.trunk != nil {
		hop.expect(end.trunk)
	}
	return hop
}

// expect says how the connections of a trunk's peers are known.
func (n *nextHop) expect(t *trunk) {
	n.subject, n.shared = t.subject, t.anywhere
	if t.tls != nil {
		n.tls = t.tls
	}
}

// has says whether an address belongs to a trunk in whose dialog another is known.
// A wide source, behind which anybody may be, says nothing about an address.
func (t *trunk) has(a, known netip.Addr) bool {
	if a == known {
		return true
	}
	if t == nil || t.anywhere {
		return false
	}
	for _, prefix := range t.sources {
		if prefix.Contains(a) {
			return true
		}
	}
	resolved := t.resolved.Load()
	return resolved != nil && slices.Contains(*resolved, a)
}

// toGateway permits the sealed address, those of configured gateways, and what
// the gateway itself has named in this dialog. An address that only the gateway can
// reach, or of this edge's own, means the sealed one.
func (nh *nextHops) toGateway(end *farEnd, u *message.URI, top *topology) (nextHop, bool) {
	sealed := nextHop{addr: end.at, proto: end.proto}
	named, proto, isAddr := hostOf(u)
	switch {
	case !isAddr:
		return nh.toNamedServer(end, u, top), true
	case named == end.at:
		return sealed, true
	case top.set.Owns(named.Addr()) && nh.speaksSIP(named, end), nh.namedLater(named, end, top):
		return nextHop{addr: named, proto: proto}, true
	}
	return sealed, !reachable(named.Addr(), end.at.Addr()) || top.ownSocket(named)
}

// toNamedServer is toGateway for a host name. Nothing is looked up for the caller, which may have
// written any name: the request goes to the address that the called side's own name was resolved to.
func (nh *nextHops) toNamedServer(end *farEnd, u *message.URI, top *topology) nextHop {
	hop, known := nextHop{addr: end.at, proto: end.proto}, false
	if r, ok := nh.shard.dialogs.record(end.call); ok && end.dialog != nil {
		next, err := message.ParseURI(nextURI(&r.Callee))
		if known = err == nil && bytes.EqualFold(next.Host, u.Host); known {
			hop.addr, hop.proto = top.recordedHop(&r.Callee)
		}
	}
	if hop.proto == transport.TLS && !nh.configured(hop.addr) {
		cached, _ := nh.shard.names.lookup(u, hop.proto)
		if known || slices.ContainsFunc(cached, func(s locate.Server) bool { return slices.Contains(s.Addrs, hop.addr) }) {
			end.alias = string(u.Host)
		}
	}
	return hop
}

// hostOf is the address and transport that a URI names; false for a host name.
func hostOf(u *message.URI) (netip.AddrPort, transport.Proto, bool) {
	proto := protoOf(u)
	ip, ok := message.ParseIP(u.Host)
	if !ok {
		return netip.AddrPort{}, proto, false
	}
	port := u.Port
	if port == 0 {
		port = defaultPort(proto)
	}
	return netip.AddrPortFrom(ip.Unmap(), port), proto, true
}

func protoOf(u *message.URI) transport.Proto {
	if strings.EqualFold(string(u.Scheme), "sips") {
		return transport.TLS
	}
	v, _ := u.Param("transport")
	switch {
	case strings.EqualFold(string(v), "tcp"):
		return transport.TCP
	case strings.EqualFold(string(v), "tls"):
		return transport.TLS
	}
	return transport.UDP
}

// speaksSIP says whether SIP is to be expected behind a port of a known address:
// where a gateway is configured, where SIP lives, or where the peer itself has said.
// Any port of a gateway's machine would let a trunk write to its other services.
// Where the dialog is not remembered (another edge answered it) a peer's word is not
// known, and only the system's ports are out.
func (nh *nextHops) speaksSIP(at netip.AddrPort, end *farEnd) bool {
	if port := at.Port(); port == 5060 || port == 5061 || port == end.at.Port() {
		return true
	}
	if end.side == token.ToCallee && nh.configured(at) {
		return true
	}
	r, ok := nh.shard.dialogs.record(end.call)
	if !ok {
		return at.Port() >= 1024
	}
	far := &r.Callee
	if end.side == token.ToCaller {
		far = &r.Caller
	}
	return names(far, at.Port())
}

// configured says whether a gateway is configured at exactly this address.
func (nh *nextHops) configured(at netip.AddrPort) bool {
	top := nh.shard.edge.topology.Load()
	for _, h := range top.gateways {
		targets, _ := top.set.Targets(h.index, nh.targets[:0])
		nh.targets = targets[:0]
		for _, t := range targets {
			if t.Addr == at {
				return true
			}
		}
	}
	return false
}

// names says whether one side of a dialog has named a port in its Contact or routes.
func names(end *records.End, port uint16) bool {
	text := ":" + strconv.Itoa(int(port))
	return bytes.Contains(end.Contact, []byte(text)) || bytes.Contains(end.Routes, []byte(text))
}

// originOf is a request as the branch of the next one is made of it.
func originOf(f transport.Flow, m *message.Message, class rewrite.Class, loop rewrite.Loop) rewrite.Origin {
	return rewrite.Origin{Via: &m.Via, Source: f.Peer, Listener: f.Listener, Conn: f.Conn, CallID: m.CallID, Class: class, Loop: loop}
}
