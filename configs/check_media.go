package configs

import (
	"fmt"
	"net/netip"
	"slices"
)

// Anchors says whether calls of a trunk over a route have their media relayed. A
// trunk that hides always has: addresses in SDP would give the inside away. So does a
// route with a gateway whose egress.srtp is not passthrough.
func Anchors(t *Trunk, r *Route) bool {
	if r.Builtin != "" {
		return false
	}
	if r.bridgesSRTP() {
		return true
	}
	if t.Hide || r.Media == "" {
		return t.Media == "anchor"
	}
	return r.Media == "anchor"
}

func (g *Gateway) bridgesSRTP() bool { return g.Egress.SRTP == "required" || g.Egress.SRTP == "never" }

func (r *Route) bridgesSRTP() bool {
	return slices.ContainsFunc(r.Gateways, func(g Gateway) bool { return g.bridgesSRTP() })
}

// HasMedia says whether the edge may have media of its own or of others.
func (e *Edge) HasMedia() bool {
	return e.AnchorsAny() || slices.ContainsFunc(e.Routes, func(r Route) bool { return r.Builtin != "" })
}

// AnchorsAny says whether any call may have its media relayed.
func (e *Edge) AnchorsAny() bool {
	for i := range e.Trunks {
		if e.Trunks[i].anchorsSome(e) {
			return true
		}
	}
	return false
}

// anchorsSome says whether calls of the trunk are anchored over some route.
func (t *Trunk) anchorsSome(e *Edge) bool {
	for i := range e.Routes {
		if Anchors(t, &e.Routes[i]) {
			return true
		}
	}
	return false
}

func (c *checker) media() {
	m := c.edge.Media
	c.positive("media.inactivity", m.Inactivity)
	c.positive("media.drain_timeout", m.DrainTimeout)
	c.enum("media.on_inactivity", m.OnInactivity, "release", "hangup")
	c.enum("media.realtime", m.Realtime, "auto", "true", "false")
	for _, a := range []struct {
		path string
		addr netip.Addr
	}{{"media.address", m.Address}, {"media.address6", m.Address6}} {
		if a.addr.IsValid() && (a.addr.IsUnspecified() || a.addr.IsMulticast()) {
			c.mistake(a.path, a.addr.String()+" is not a unicast address", "use this host's public IP address")
		}
	}
	if m.Address.IsValid() && m.Address6.IsValid() && m.Address.Is4() == m.Address6.Is4() {
		c.mistake("media.address6", m.Address6.String()+" is in the same address family as media.address", "use one IPv4 and one IPv6 address, or set only media.address")
	}
	for i := range c.edge.Routes {
		c.routeMedia(under(at("routes", i), "media"), &c.edge.Routes[i])
		for j := range c.edge.Routes[i].Gateways {
			c.gatewayMedia(under(at(under(at("routes", i), "gateways"), j), "egress"), &c.edge.Routes[i], &c.edge.Routes[i].Gateways[j])
		}
	}
	for i := range c.edge.Trunks {
		if t := &c.edge.Trunks[i]; t.AsymmetricRTP && !t.anchorsSome(c.edge) {
			c.warn(under(at("trunks", i), "asymmetric_rtp"), onlyAnchored)
		}
	}
	for i, l := range c.edge.SIP.Listen {
		c.listenerMedia(under(at("sip.listen", i), "media_address"), l.MediaAddress)
	}
	if c.edge.HasMedia() {
		c.anchored(m)
	}
}

const onlyAnchored = "has no effect, because it applies only to anchored calls; set media: anchor on the trunk or route"

func (c *checker) listenerMedia(path string, a netip.Addr) {
	switch {
	case !a.IsValid():
	case a.IsUnspecified() || a.IsMulticast() || a.Is4In6() || a.Zone() != "":
		c.mistake(path, a.String()+" cannot be used in SDP", "use an IPv4 or IPv6 address of this host that the listener's peers can reach")
	case !c.edge.HasMedia():
		c.warn(path, onlyAnchored)
	}
}

func (c *checker) gatewayMedia(path string, r *Route, g *Gateway) {
	if g.Egress.AsymmetricRTP && !slices.ContainsFunc(c.edge.Trunks, func(t Trunk) bool { return Anchors(&t, r) }) {
		c.warn(under(path, "asymmetric_rtp"), onlyAnchored)
	}
	path = under(path, "srtp")
	if g.Egress.SRTP != "" {
		c.enum(path, g.Egress.SRTP, "passthrough", "required", "never")
	}
	if g.bridgesSRTP() && r.Media == "direct" {
		c.mistake(path, quote(g.Egress.SRTP)+" requires the edge to relay media, but the route has media: direct", "remove one of the two settings")
	}
	switch hop, err := ParseHop(g.URI); {
	case g.Egress.SRTP == "required" && err == nil && hop.Transport != "tls":
		c.warn(path, "SRTP keys are sent to this gateway without TLS and can be intercepted; add transport=tls to its uri")
	case g.Egress.SRTP == "never" && !c.trunksCanUseTLS():
		c.warn(path, "SRTP keys are sent to callers without TLS and can be intercepted; use a TLS listener for trunks that offer SRTP")
	}
}

func (c *checker) trunksCanUseTLS() bool {
	return slices.ContainsFunc(c.edge.SIP.Listen, func(l Listener) bool {
		return l.Transport == "tls" && slices.ContainsFunc(c.edge.Trunks, func(t Trunk) bool { return t.Listener == "" || t.Listener == l.Name })
	})
}

func (c *checker) routeMedia(path string, r *Route) {
	if r.Media == "" {
		return
	}
	c.enum(path, r.Media, "anchor", "direct")
	if r.Builtin != "" {
		c.mistake(path, "does not apply to a built-in route, which answers calls without relaying media", "remove it")
	}
	for i := range c.edge.Trunks {
		if t := &c.edge.Trunks[i]; t.Hide && r.Media == "direct" {
			c.warn(path, fmt.Sprintf(`"direct" is ignored for calls from trunk %s, because that trunk has hide: true, which requires anchored media`, t.ID))
		}
	}
}

// anchored asks whether there are ports for what the trunks may send.
func (c *checker) anchored(m Media) {
	if !m.Address.IsValid() {
		needs := "anchored calls and test lines require it"
		if slices.ContainsFunc(c.edge.Routes, func(r Route) bool { return r.bridgesSRTP() }) {
			needs = "the edge needs it to relay media for egress.srtp"
		}
		c.mistake("media.address", "is missing, but "+needs, "set it to the IP address that peers should send media to")
		return
	}
	first, last := int(m.Ports.First), int(m.Ports.Last)
	pairs := (last + 1 - (first + first&1)) / 2
	calls, asked := pairs/2, 0
	for i := range c.edge.Trunks {
		t := &c.edge.Trunks[i]
		if !t.anchorsSome(c.edge) {
			continue
		}
		if t.Limits.Concurrent == 0 {
			c.warn(under(at("trunks", i), "limits.concurrent"), fmt.Sprintf("is unlimited, but media.ports %s supports only %d single-stream calls; additional calls are rejected so that the carrier can fail over", m.Ports, calls))
		}
		asked += t.Limits.Concurrent
	}
	if asked > calls {
		c.warn("media.ports", fmt.Sprintf("%s supports only %d single-stream calls (two port pairs each), but the limits of the anchored trunks add up to %d calls; "+
			"additional calls are rejected so that the carrier can fail over", m.Ports, calls, asked))
	}
	for i, l := range c.edge.SIP.Listen {
		port := l.Address.Port()
		if l.Transport == "udp" && port >= m.Ports.First && port <= m.Ports.Last {
			c.mistake("media.ports", fmt.Sprintf("%s includes port %d, which is used by sip.listen[%d]", m.Ports, port, i), "change the range or the listener's port")
		}
	}
}
