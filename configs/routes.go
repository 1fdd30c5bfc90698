package configs

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/speakops/sipedge/routing"
)

// Destinations limits the destinations that number records may name on a route.
type Destinations struct {
	// Allow lists networks, domains and number prefixes. If it is empty, only non-premium
	// numbers in the public number's country are allowed.
	Allow []string `yaml:"allow"`
}

// GatewayAuth holds the credentials that answer a gateway's digest challenges.
type GatewayAuth struct {
	Username string `yaml:"username"`
	Password Secret `yaml:"password"`
}

// DestinationURI is the uri of a gateway entry that is not a server, but the template for
// calls to SIP URI destinations.
const DestinationURI = "{destination}"

// SplitURI returns the user part of the gateway's URI, and the URI of its server: the rest,
// without user=phone.
func (g *Gateway) SplitURI() (user, server string) {
	scheme, rest, ok := strings.Cut(g.URI, ":")
	if !ok {
		return "", g.URI
	}
	if at := strings.LastIndexByte(rest, '@'); at > 0 {
		user, rest = rest[:at], rest[at+1:]
	}
	parts := slices.DeleteFunc(strings.Split(rest, ";"), func(p string) bool { return strings.EqualFold(p, "user=phone") })
	return user, scheme + ":" + strings.Join(parts, ";")
}

// Servers returns the route's gateways without the template for URI destinations.
func (r *Route) Servers() []Gateway {
	return slices.DeleteFunc(slices.Clone(r.Gateways), func(g Gateway) bool { return g.URI == DestinationURI })
}

// DestinationTemplate returns the gateway entry whose auth and egress apply to URI
// destinations: the one with DestinationURI, or else the first, renamed "destination".
func (r *Route) DestinationTemplate() Gateway {
	if i := slices.IndexFunc(r.Gateways, func(g Gateway) bool { return g.URI == DestinationURI }); i >= 0 {
		return r.Gateways[i]
	}
	g := defaultGateway()
	if len(r.Gateways) > 0 {
		g = r.Gateways[0]
	}
	g.ID, g.URI, g.Egress.TLS.ServerName = "destination", DestinationURI, ""
	return g
}

// World returns the routes and their defaults as routing.Decide reads them. Gateways are
// numbered across the edge in the order of Route.Servers.
func (e *Edge) World() (routing.World, error) {
	w := routing.World{Routes: map[routing.RouteID]*routing.Route{}}
	self, speakops, index := e.ownAddresses(), e.hopsOf("speakops"), 0
	for i := range e.Routes {
		r := &e.Routes[i]
		one := &routing.Route{ID: routing.RouteID(r.ID), Builtin: r.Builtin, Rescue: r.Rescue.CPS > 0}
		err := one.Authority.UnmarshalText([]byte(r.Authority))
		if err == nil && r.Target != "" {
			err = one.Target.UnmarshalText([]byte(r.Target))
		}
		one.Destinations.Self = self
		for _, entry := range r.Destinations.Allow {
			if err == nil {
				err = one.Destinations.Allow(entry)
			}
		}
		if err != nil {
			return w, fmt.Errorf("route %s: %w", r.ID, err)
		}
		for _, g := range r.Servers() {
			one.Gateways = append(one.Gateways, routing.Gateway{ID: routing.GatewayID(g.ID), Index: index, Priority: g.Priority, Weight: g.Weight})
			index++
			if at, ok := g.address(); ok && one.Authority == routing.Legacy && speakops[at] {
				one.SharedGateway = true
			}
		}
		w.Routes[one.ID] = one
	}
	w.Legacy, w.SpeakOps = w.Routes[routing.RouteID(e.Defaults.Legacy)], w.Routes[routing.RouteID(e.Defaults.SpeakOps)]
	return w, nil
}

// gatewayAddress is what a gateway entry calls, regardless of transport.
type gatewayAddress struct {
	user, host string
	port       uint16
}

func (g *Gateway) address() (gatewayAddress, bool) {
	user, server := g.SplitURI()
	hop, err := ParseHop(server)
	if user == DestinationURI || user == "{number}" {
		user = "" // a phone number, like the default
	}
	return gatewayAddress{user, hop.Host, hop.PortOrDefault()}, err == nil
}

func (e *Edge) hopsOf(authority string) map[gatewayAddress]bool {
	all := map[gatewayAddress]bool{}
	for _, r := range e.Routes {
		for _, g := range r.Gateways {
			if at, ok := g.address(); ok && r.Authority == authority {
				all[at] = true
			}
		}
	}
	return all
}

// ownAddresses lists every host:port at which the configuration says this edge listens.
func (e *Edge) ownAddresses() []string {
	var all []string
	add := func(at netip.AddrPort) {
		all = append(all, at.String())
		if at.Addr().IsUnspecified() {
			all = append(all, fmt.Sprintf("127.0.0.1:%d", at.Port()), fmt.Sprintf("[::1]:%d", at.Port()))
		}
	}
	add(e.Admin.Listen)
	for _, l := range e.SIP.Listen {
		add(l.Address)
		all = append(all, strings.ToLower(l.Advertise))
	}
	return all
}
