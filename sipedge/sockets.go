package sipedge

import (
	"cmp"
	"context"
	"crypto/tls"
	"log/slog"
	"net/netip"
	"slices"
	"strings"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/transport"
)

// transportOptions are the listeners of a configuration, and what their sockets
// ask of the edge.
func (e *Edge) transportOptions(c *configs.Edge) transport.Options {
	o := transport.Options{Net: e.parts.Net, PerSourceConns: c.Limits.PerSourceConns, MaxConns: c.Limits.Conns, Logf: e.alerts.socketsLog, Waited: e.waited, Backlog: e.queues.backlog, Stranger: e.strangers.stranger, Dropped: e.alerts.dropped, Unsent: e.sent, Handshake: e.strangers.handshake, Unproven: e.strangers.unproven}
	for i, l := range c.SIP.Listen {
		one := transport.Listener{Name: l.Name, Proto: protoNamed(l.Transport), Address: l.Address, Sockets: l.Sockets, ReceiveBuffer: int(l.ReceiveBuffer)}
		one.Proxied = func(a netip.Addr) bool { return e.topology.Load().config.SIP.Listen[i].Proxied(a) }
		if one.Proto == transport.TLS {
			one.TLS = e.certs.at[i].Load().Clone()
			one.TLS.GetConfigForClient = func(*tls.ClientHelloInfo) (*tls.Config, error) { return e.certs.at[i].Load(), nil }
			one.Nameless = func() bool {
				return e.certs.at[i].Load().ClientAuth == tls.NoClientCert || !e.topology.Load().byCertificate
			}
		}
		o.Listeners = append(o.Listeners, one)
	}
	return o
}

// socketsLog writes what the sockets have to say: that connections can't be accepted
// because descriptors have run out, say.
func (a *alerts) socketsLog(level int, msg string, args ...any) {
	a.edge.log.Log(context.Background(), slog.Level(level), msg, args...)
}

// connsOfUnlimited is how many connections a trunk without limits.concurrent may
// have, and a gateway.
const connsOfUnlimited = 4096

var _ transport.Limiter = sink{}

// ConnLimit implements transport.Limiter. Some carriers open a connection for each
// call, so a trunk may have as many as calls, and per_source_conns beside them for
// whatever is no call, or one too many that has to be told so. Where anybody may try
// a password, an address is nobody in particular.
func (k sink) ConnLimit(f transport.Flow, names []string) (whose string, most int) {
	top := k.e.topology.Load()
	most = top.config.Limits.PerSourceConns
	t := k.e.trunkComing(top, f, names)
	if t == nil {
		if k.Standing(f, names) == transport.Gateway {
			return "gateway " + f.Peer.Addr().String(), connsOfUnlimited + most
		}
		return "", most
	}
	if len(names) > 0 { // good handshakes don't count among a source's tries
		k.e.strangers.answers.Forgive(f.Peer.Addr())
	}
	claims, _ := top.sources.Lookup(f.Peer.Addr())
	if slices.ContainsFunc(claims, func(c *claim) bool { return c.trunk == t && c.streams }) {
		return "", most
	}
	return "trunk " + string(t.id), cmp.Or(t.limits.Limits().Concurrent, connsOfUnlimited) + most
}

// trunkComing is trunkOf for a connection that may still have to show its certificate:
// it is taken for the trunk's that has shown one from the same address and is still here.
func (e *Edge) trunkComing(top *topology, f transport.Flow, names []string) *trunk {
	t := top.trunkOf(f, names)
	if t != nil || len(names) > 0 || f.Proto != transport.TLS {
		return t
	}
	if other, ok := e.layer.From(f.Proto, f.Peer.Addr()); ok {
		t = top.trunkOf(f, e.layer.Names(other))
	}
	return t
}

// TooMany implements transport.Limiter.
func (k sink) TooMany(f transport.Flow, whose string, most int) {
	key, raise := "connections", "limits.per_source_conns"
	if id, ok := strings.CutPrefix(whose, "trunk "); ok {
		key = whose + " connections"
		if t := k.e.topology.Load().trunkNamed(routing.TrunkID(id)); t != nil {
			t.stats.Refused(refusedSource)
			if t.limits.Limits().Concurrent > 0 {
				raise = "the trunk's limits.concurrent, or " + raise
			}
		}
	} else if whose == "" {
		whose, raise = "all non-trunk sources", "limits.conns"
	}
	k.e.alerts.flood(key, "connection closed: connection limit reached", slog.String(observe.KeySource, f.Peer.String()),
		slog.String("of", whose), slog.Int("most", most), slog.String("raise", raise))
}
