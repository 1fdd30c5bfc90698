package configs

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/testline"
)

func (c *checker) routes() {
	all := c.edge.Routes
	if len(all) == 0 {
		c.mistake("routes", "at least one route is required", "add one route with authority: legacy and one with authority: speakops")
	}
	ids, gateways := map[string]int{}, map[string]string{}
	for i := range all {
		path := at("routes", i)
		c.unique(under(path, "id"), "routes", all[i].ID, ids, i)
		c.route(path, &all[i])
		for j, g := range all[i].Gateways {
			id := at(under(path, "gateways"), j) + ".id"
			if first, twice := gateways[g.ID]; twice && g.ID != "" {
				c.mistake(id, fmt.Sprintf("%s is already used by the gateway on line %d", c.show(id, g.ID), c.lineOf(first)), "give each gateway an ID that is unique across all routes")
			} else {
				gateways[g.ID] = id
			}
		}
	}
	c.bothSides()
}

func (c *checker) route(path string, r *Route) {
	c.enum(under(path, "authority"), r.Authority, "legacy", "speakops")
	target := under(path, "target")
	if c.enum(target, r.Target, "direct_sip", "shadow_did", "rn_pinned", "pstn_same_tn") && r.Target != "direct_sip" && r.Authority == "speakops" {
		c.mistake(target, "applies only to legacy routes", "remove it")
	}
	if r.Target == "pstn_same_tn" {
		c.warn(target, "this route rejects calls to numbers that are being activated or have already ported, because the PSTN would send those calls back to this edge")
	}
	l := c.listenerRef(under(path, "listener"), r.Listener)
	if r.Builtin != "" {
		c.builtin(path, r)
		return
	}
	if r.Line != "" {
		c.mistake(under(path, "line"), "applies only to built-in routes", "remove this key, or add builtin: testline to the route")
	}
	if uris := c.destinations(path, r); len(r.Gateways) == 0 && !uris {
		c.mistake(under(path, "gateways"), "at least one gateway is required", "add one, such as { id: lg1, uri: \"sip:192.0.2.20:5060\" }")
	}
	for i := range r.Gateways {
		c.gateway(at(under(path, "gateways"), i), &r.Gateways[i], l)
	}
	c.routeTimers(path, r)
	c.failover(path, r)
	c.rescue(under(path, "rescue"), r)
	c.probe(under(path, "probe"), r.Probe)
}

func (c *checker) builtin(path string, r *Route) {
	c.enum(under(path, "builtin"), r.Builtin, "testline")
	if r.Line != "" {
		if _, err := testline.Parse(r.Line); err != nil {
			c.mistake(under(path, "line"), err.Error(), "")
		}
	}
	if c.given(under(path, "rescue")) {
		c.mistake(under(path, "rescue"), "does not apply to a built-in route, which has no gateways", "remove it")
	}
	if key := under(path, "destinations"); c.given(key) {
		c.mistake(key, "does not apply to a built-in route", "remove it")
	}
	if len(r.Gateways) > 0 {
		c.mistake(under(path, "gateways"), "a built-in route cannot have gateways", "remove either the gateways key or the builtin key")
	}
}

func (c *checker) routeTimers(path string, r *Route) {
	noAnswer, progress, ring, budget := under(path, "no_answer"), under(path, "progress"), under(path, "ring_timeout"), under(path, "failover_budget")
	c.positive(noAnswer, r.NoAnswer)
	c.positive(progress, r.Progress)
	c.positive(ring, r.RingTimeout)
	c.positive(budget, r.FailoverBudget)
	c.shorter(noAnswer, budget, r.NoAnswer, r.FailoverBudget, "there is no time to try a second gateway")
	c.shorter(progress, budget, r.Progress, r.FailoverBudget, "there is no time to fail over from a gateway that sends only 100 Trying")
	c.shorter(budget, "limits.setup_deadline", r.FailoverBudget, c.edge.Limits.SetupDeadline, "call setup times out before failover finishes")
	c.shorter(ring, "limits.setup_deadline", r.RingTimeout, c.edge.Limits.SetupDeadline, "call setup times out while the phone is still ringing")
}

// Finals that are the callee's own word: no other gateway may be asked then.
var userFinals = []int{486, 487, 600, 603}

func (c *checker) failover(path string, r *Route) {
	on := under(path, "failover_on")
	seen := map[int]bool{}
	for i, code := range r.FailoverOn {
		switch p := at(on, i); {
		case code < 400 || code > 699:
			c.mistake(p, fmt.Sprintf("%d is not a failure response code", code), "use codes from 400 to 699")
		case slices.Contains(userFinals, code):
			c.mistake(p, fmt.Sprintf("%d is a definitive response from the called party and cannot trigger failover", code), "remove it")
		case seen[code]:
			c.mistake(p, fmt.Sprintf("%d is listed twice", code), "remove the duplicate")
		}
		seen[code] = true
	}
	c.enum(under(path, "failover_after_progress"), r.FailoverAfterProgress, "", "announcement")
}

// letGo are the finals that may mean that the losing carrier has let go of a number.
var letGo = []int{404, 410, 480, 604}

func (c *checker) rescue(path string, r *Route) {
	c.rate(under(path, "cps"), r.Rescue.CPS)
	c.between(under(path, "burst"), r.Rescue.Burst, 0, 100000)
	if c.given(path) && r.Rescue.CPS == 0 {
		c.mistake(path, "allows no calls because cps is 0", "set a rate such as cps: 5, or remove the rescue section")
	}
	for i, code := range r.Rescue.On {
		switch p := at(under(path, "on"), i); {
		case r.Authority == "legacy" && !slices.Contains(letGo, code):
			c.mistake(p, fmt.Sprintf("%d does not indicate that the losing carrier has disconnected a number", code), "use 404, 410, 480 or 604")
		case r.Authority == "speakops" && code != 408 && code/100 != 5:
			c.mistake(p, fmt.Sprintf("%d does not indicate that SpeakOps is down", code), "use 408 or codes from 500 to 599")
		case slices.Contains(r.Rescue.On[:i], code):
			c.mistake(p, fmt.Sprintf("%d is listed twice", code), "remove the duplicate")
		}
	}
	if r.Rescue.On != nil && len(r.Rescue.On) == 0 {
		c.mistake(under(path, "on"), "is empty", "list at least one response code, or remove the key to use the defaults")
	}
}

func (c *checker) probe(path string, p Probe) {
	if !c.enum(under(path, "method"), p.Method, "OPTIONS", "none", "") || p.Method == "none" || p.Method == "" {
		return
	}
	c.positive(under(path, "every"), p.Every)
	c.between(under(path, "fall"), p.Fall, 1, 100)
	c.between(under(path, "rise"), p.Rise, 1, 100)
}

func (c *checker) gateway(path string, g *Gateway, l *Listener) {
	c.id(under(path, "id"), g.ID)
	c.between(under(path, "priority"), g.Priority, 0, 65535)
	c.between(under(path, "weight"), g.Weight, 0, 65535)
	c.platform(path, g)
	c.gatewayAuth(under(path, "auth"), g.Auth)
	uri := under(path, "uri")
	if g.URI == DestinationURI {
		c.egress(under(path, "egress"), g.Egress, Hop{})
		return
	}
	if g.URI == "" {
		c.mistake(uri, "is missing", `set it to a URI such as "sip:192.0.2.20:5060;transport=udp"`)
		return
	}
	user, server := g.SplitURI()
	hop, err := ParseHop(server)
	if err != nil {
		problem, remedy, _ := strings.Cut(err.Error(), "; ")
		c.mistake(uri, c.show(uri, g.URI)+" "+problem, remedy)
		return
	}
	c.userTemplate(uri, user)
	c.reachable(uri, hop, l)
	c.egress(under(path, "egress"), g.Egress, hop)
}

// reachable: requests leave from a listener of the hop's transport, and the
// gateway's own requests inside the call come back to it.
func (c *checker) reachable(path string, hop Hop, l *Listener) {
	switch {
	case hop.Transport == "":
	case l != nil && l.Transport != hop.Transport:
		c.mistake(path, fmt.Sprintf("uses %s, but the route's listener %s uses %s", hop.Transport, l.Name, l.Transport), "choose a listener with the same transport, or remove listener from the route")
	case l == nil && !c.transportListens(hop.Transport):
		c.mistake(path, "uses "+hop.Transport+", but no listener has that transport", "add a "+hop.Transport+" listener to receive the gateway's in-dialog requests")
	}
	if own := c.ownListener(hop); own != "" {
		c.mistake(path, "points to this edge's own listener "+quote(own)+", so every call would loop", "use the gateway's address")
	}
}

// ownListener names the listener of this edge that a hop leads to, "" for none.
func (c *checker) ownListener(hop Hop) string {
	addr, err := netip.ParseAddr(hop.Host)
	for _, own := range c.edge.SIP.Listen {
		if own.Address.Port() == 0 || (hop.Transport != "" && own.Transport != hop.Transport) || own.Address.Port() != hop.PortOrDefault() {
			continue
		}
		listens := err == nil && (own.Address.Addr() == addr || own.Address.Addr().IsUnspecified() && addr.IsLoopback())
		host, _, aerr := splitHostPort(own.Advertise)
		if listens || aerr == nil && strings.EqualFold(host, hop.Host) {
			return own.Name
		}
	}
	return ""
}

// bothSides finds a next hop that serves legacy and speakops alike: a call for
// one authority would be carried by the other. A legacy route that dials destinations may
// share one; routing.Route.SharedGateway then makes each record tell the sides apart.
func (c *checker) bothSides() {
	type owner struct{ authority, path string }
	seen := map[gatewayAddress]owner{}
	for i, r := range c.edge.Routes {
		for j, g := range r.Gateways {
			hop, ok := g.address()
			if !ok || r.Target == "shadow_did" || r.Target == "rn_pinned" {
				continue
			}
			path := at(under(at("routes", i), "gateways"), j)
			if first, ok := seen[hop]; ok && first.authority != r.Authority {
				c.mistake(under(path, "uri"), fmt.Sprintf("is also used by a %s route (line %d), so calls on this %s route could reach the wrong side", first.authority, c.lineOf(first.path), r.Authority),
					"use a different gateway or URI user part for each side, or set target: shadow_did on the legacy route")
				continue
			}
			seen[hop] = owner{r.Authority, path}
		}
	}
}

func (c *checker) defaults() {
	c.defaultRoute("legacy", c.edge.Defaults.Legacy)
	c.defaultRoute("speakops", c.edge.Defaults.SpeakOps)
}

func (c *checker) defaultRoute(authority, id string) {
	path := "defaults." + authority
	var known []string
	for _, r := range c.edge.Routes {
		if r.ID == id && r.Authority != authority && id != "" {
			c.mistake(path, fmt.Sprintf("route %s belongs to the %s side", r.ID, r.Authority), "use a route with authority: "+authority)
			return
		}
		if r.Authority == authority {
			known = append(known, r.ID)
		}
	}
	switch {
	case slices.Contains(known, id):
	case id != "":
		c.mistake(path, "unknown route "+c.show(path, id), suggest(id, known))
	case !c.reported(path) && !c.reported("defaults"):
		c.warn("defaults", "the "+authority+" side has no default route, so calls to that side are rejected unless the number's record specifies a route")
	}
}

// Hop is the next hop that a gateway's URI names.
type Hop struct {
	Host      string // name or literal, IPv6 without brackets
	Port      uint16 // 0: found by DNS, or the transport's own
	Transport string // udp, tcp, tls, or "" to be found by DNS (RFC 3263)
	Secure    bool   // sips:
}

// PortOrDefault is the port, or 5061 for TLS and 5060 for the others.
func (h Hop) PortOrDefault() uint16 {
	switch {
	case h.Port != 0:
		return h.Port
	case h.Transport == "tls" || h.Secure:
		return 5061
	}
	return 5060
}

// ParseHop reads sip:host[:port][;transport=udp|tcp|tls] and sips:. A user part
// is refused, because the called number goes there.
func ParseHop(uri string) (Hop, error) {
	scheme, rest, ok := strings.Cut(uri, ":")
	var h Hop
	switch h.Secure = strings.EqualFold(scheme, "sips"); {
	case !ok || !h.Secure && !strings.EqualFold(scheme, "sip"):
		return h, errors.New("is not a SIP URI; use the form sip:host:port")
	case strings.Contains(rest, "@"):
		return h, errors.New("has a user part; remove it, because the edge uses the called number as the user part")
	case strings.Contains(rest, "?"):
		return h, errors.New("contains URI headers; use egress.headers_add instead")
	}
	hostport, params, _ := strings.Cut(rest, ";")
	var err error
	if h.Host, h.Port, err = splitHostPort(hostport); err != nil {
		return h, fmt.Errorf("%w; use the form sip:host:port", err)
	}
	h.Host = strings.ToLower(h.Host)
	for p := range strings.SplitSeq(params, ";") {
		name, value, _ := strings.Cut(p, "=")
		switch strings.ToLower(name) {
		case "", "lr":
		case "transport":
			h.Transport = strings.ToLower(value)
		default:
			return h, fmt.Errorf("has the unsupported parameter %s; only transport is allowed", quote(name))
		}
	}
	switch {
	case !slices.Contains([]string{"", "udp", "tcp", "tls"}, h.Transport):
		return h, errors.New("has an unsupported transport; use udp, tcp or tls")
	case h.Secure && (h.Transport == "udp"):
		return h, errors.New("a sips URI cannot use UDP; use a sip URI, or set transport=tls")
	case h.Secure:
		h.Transport = "tls"
	}
	return h, nil
}
