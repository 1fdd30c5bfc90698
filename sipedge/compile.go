package sipedge

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/gaissmai/bart"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/profile"
	"github.com/speakops/sipedge/sipedge/testline"
	"github.com/speakops/sipedge/sipedge/transport"
)

// FormerFor is how long the sources of a trunk that a reload has removed may
// still send in-dialog requests.
const FormerFor = time.Hour

// compiler builds the topology of a configuration.
type compiler struct {
	*topology
	edge   *Edge
	before *topology // the one in force, nil at the start
}

// compile makes a topology of a configuration. Limits, health and addresses of
// what was there before live on in it.
func (e *Edge) compile(c *configs.Edge, before *topology) (*topology, error) {
	top := &compiler{edge: e, before: before, topology: &topology{
		config:   c,
		edgeHash: token.ID(c.Edge.ID), trunkByHash: map[uint32]*trunk{}, sources: new(bart.Table[[]*claim]),
		routes: map[routing.RouteID]*route{}, routeByHash: map[uint32]*route{}, former: new(bart.Table[time.Time]),
		gatewayByHash: map[uint32]*gatewayPeer{},
		maxDuration:   c.Limits.MaxCallDuration, setup: c.Limits.SetupDeadline,
		maxInflight: c.Limits.Overload.MaxInflight, maxHeld: c.Clock.MaxHeld,
		reinvite:    call.Rules{InDialog: true},
		upstreamTLS: &transport.TLSTarget{Config: &tls.Config{MinVersion: tls.VersionTLS12}},
	}}
	keys, err := c.Edge.Keys()
	if err != nil {
		return nil, err
	}
	if top.blocked, err = configs.ReadCallers(c.Limits.BlockedCallers); err != nil {
		return nil, err
	}
	if top.border.Ring, err = token.NewRing(keys...); err != nil {
		return nil, err
	}
	profiles, err := c.CompileProfiles()
	if err != nil {
		return nil, err
	}
	if top.generic, err = genericProfile(c, profiles); err != nil {
		return nil, err
	}
	top.addListeners(c)
	top.border.Internal = func(a netip.Addr) bool { return top.insideAddr(a) || e.named.has(a) }
	top.border.InternalName = top.insideName
	top.local = localAddrs()
	if err := top.addTrunks(c, profiles); err != nil {
		return nil, err
	}
	list, err := top.addRoutes(c)
	if err != nil {
		return nil, err
	}
	if top.set, err = e.gateways.Compile(list); err != nil {
		return nil, err
	}
	if top.listed = top.sources; len(top.namedSources) > 0 {
		var known sourceAddrs
		if before != nil {
			known = before.resolved
		}
		top.applySources(e.resolveSources(e.bgCtx, top.namedSources, known))
	}
	top.gatherFormer(FormerFor)
	top.study(c)
	return top.topology, nil
}

func genericProfile(c *configs.Edge, compiled map[string]*profile.Profile) (*profile.Profile, error) {
	if p := compiled["generic"]; p != nil {
		return p, nil
	}
	written, _ := c.Profile("generic")
	return configs.CompileProfile(written)
}

func (top *compiler) addTrunks(c *configs.Edge, profiles map[string]*profile.Profile) error {
	for _, t := range c.Trunks {
		plan, ok := e164.PlanFor(t.DefaultCountry)
		if !ok && t.DefaultCountry != "" {
			return fmt.Errorf("trunk %s: no numbering plan for country %q", t.ID, t.DefaultCountry)
		}
		expected, err := top.trunkTLS(&t)
		if err != nil {
			return fmt.Errorf("trunk %s: %w", t.ID, err)
		}
		p := profiles[t.Profile]
		one := &trunk{
			Trunk: rewrite.Trunk{
				Profile: p, Plan: plan, Hide: t.Hide, SessionTimer: t.SessionTimer == "insert", RoutingNumber: t.Trust.RoutingNumber,
				StripIn: p.Inward(t.Trust.Identity, traced...), StripOut: p.Upstream(),
			},
			id: routing.TrunkID(t.ID), hash: token.ID(t.ID), anchor: t.Media == "anchor", nat: t.NAT, asymmetric: t.AsymmetricRTP,
			identity: t.Trust.Identity, override: t.Trust.TestOverride,
			psap: t.Trust.PSAPCallback, diagnostics: t.Trust.Diagnostics, trace: t.Trust.Trace,
			subject: t.TLSSubject, tls: expected, limits: keepLimits(top.before, t), stats: top.edge.metrics.Trunk(routing.TrunkID(t.ID)), actor: top.edge.actor(t.ID),
		}
		if one.realm, one.user = proofOf(t); one.user != nil {
			one.StripIn = p.Inward(t.Trust.Identity, forUs...)
		}
		if one.Hide {
			one.StripOut = p.Upstream(hiddenHeaders...)
			top.relaxHiding(one)
		} else {
			one.StripByeRefer = p.UpstreamByeRefer()
		}
		at := top.listenerByName(t.Listener)
		for _, src := range t.Sources {
			if src.Name != "" {
				top.namedSources = append(top.namedSources, namedSource{src.Name, &claim{one, src.Port, at, t.TLSSubject, false}})
				continue
			}
			one.sources = append(one.sources, src.Prefix)
			claims, _ := top.sources.Get(src.Prefix)
			one.anywhere = one.anywhere || one.user != nil && configs.Wide(src.Prefix)
			top.sources.Insert(src.Prefix, append(slices.Clone(claims), &claim{one, src.Port, at, t.TLSSubject, t.Digest != nil && configs.Wide(src.Prefix)}))
		}
		top.hasNAT = top.hasNAT || t.NAT
		top.byCertificate = top.byCertificate || t.TLSSubject != ""
		if len(t.Sources) == 0 && t.TLSSubject != "" {
			top.byName = append(top.byName, &claim{one, 0, at, t.TLSSubject, false})
		}
		top.trunks = append(top.trunks, one)
		top.trunkByHash[one.hash] = one
	}
	return nil
}

// hiddenHeaders tell about the inside, whatever the profile says.
var hiddenHeaders = []string{"Server", "User-Agent", "Warning", "Organization", "Alert-Info", "Call-Info", "Error-Info", "Reply-To",
	"P-Asserted-Identity", "P-Called-Party-ID", "P-Associated-URI", "Remote-Party-ID", "Diversion", "History-Info", "X-*"}

// keepLimits carries a trunk's counts over a reload. The new limits are not in
// force yet: the configuration may be refused for something further down.
func keepLimits(before *topology, t configs.Trunk) *ratelimit.Limiter {
	if old := before.trunk(token.ID(t.ID)); old != nil {
		return old.limits
	}
	return ratelimit.NewLimiter(trunkLimits(t), time.Now())
}

func trunkLimits(t configs.Trunk) ratelimit.Limits {
	return ratelimit.Limits{CPS: t.Limits.CPS, Burst: t.Limits.Burst, Concurrent: t.Limits.Concurrent}
}

func (top *topology) trunk(hash uint32) *trunk {
	if top == nil {
		return nil
	}
	return top.trunkByHash[hash]
}

// keepRescues carries what a route has spent of its rescues over a reload.
func keepRescues(before *topology, r configs.Route) *ratelimit.Bucket {
	if r.Rescue.CPS == 0 {
		return nil
	}
	if before != nil {
		if old := before.routes[routing.RouteID(r.ID)]; old != nil && old.rescues != nil {
			return old.rescues
		}
	}
	return ratelimit.NewBucket(r.Rescue.CPS, r.Rescue.Burst, time.Now())
}

func (top *compiler) addRoutes(c *configs.Edge) (list []gateway.Gateway, err error) {
	world, err := c.World()
	if err != nil {
		return nil, err
	}
	for _, r := range c.Routes {
		one := &route{
			Route: *world.Routes[routing.RouteID(r.ID)],
			hash:  token.ID(r.ID), listener: top.listenerByName(r.Listener), media: r.Media,
			rules: call.Rules{
				NoAnswer: r.NoAnswer, Progress: r.Progress, Ring: r.RingTimeout, Budget: r.FailoverBudget,
				Setup: c.Limits.SetupDeadline, FailoverOn: call.NewCodes(r.FailoverOn...),
				AfterAnnouncement: r.FailoverAfterProgress == "announcement",
				RescueOn:          call.NewCodes(r.RescueOn()...), RescueSilent: r.Authority == "speakops",
			},
		}
		one.reaping = one.rules
		one.reaping.ReapLate = true
		one.rescues = keepRescues(top.before, r)
		if err := top.answering(one, r.Line); err != nil {
			return nil, fmt.Errorf("route %s: %w", r.ID, err)
		}
		if err := top.addDestinations(one, r); err != nil {
			return nil, fmt.Errorf("route %s: %w", r.ID, err)
		}
		for _, g := range r.Servers() {
			h, described, err := top.hop(one, r, g, len(list))
			if err != nil {
				return nil, fmt.Errorf("route %s: gateway %s: %w", r.ID, g.ID, err)
			}
			list = append(list, described)
			one.gateways = append(one.gateways, h)
			top.gateways = append(top.gateways, h)
		}
		top.routes[one.ID] = one
		top.routeByHash[one.hash] = one
	}
	return list, nil
}

// answering makes a test line of a route that is one.
func (top *compiler) answering(r *route, line string) (err error) {
	if r.Builtin == "" {
		return nil
	}
	if r.lineIs, err = testline.Parse(cmp.Or(line, "milliwatt")); err != nil {
		return err
	}
	r.line = &gatewayPeer{index: -1, id: lineGateway, route: r, trusted: true, stats: top.edge.metrics.Gateway(lineGateway), actor: top.edge.actor(string(lineGateway))}
	// A line takes the time it is told to; the setup deadline is patience enough.
	r.rules.NoAnswer, r.rules.Progress, r.rules.Ring = 0, 0, 0
	r.reaping = r.rules
	r.reaping.ReapLate = true
	if top.lines == nil {
		top.lines = r
	}
	return nil
}

func (top *compiler) hop(r *route, rc configs.Route, g configs.Gateway, index int) (*gatewayPeer, gateway.Gateway, error) {
	h := &gatewayPeer{index: index, id: routing.GatewayID(g.ID), route: r, stats: top.edge.metrics.Gateway(routing.GatewayID(g.ID)), actor: top.edge.actor(g.ID)}
	var err error
	if h.format, err = e164.ParseFormat(g.Egress.NumberFormat); err != nil {
		return nil, gateway.Gateway{}, err
	}
	_, server := g.SplitURI()
	h.trace, h.trusted = g.Egress.Trace, g.Egress.Trusted
	if q, err := locate.Parse(server); err == nil { // Compile reports the error
		h.host = q.Host
	}
	h.srtp, h.asymmetric = g.Egress.SRTP, g.Egress.AsymmetricRTP
	top.compileEgress(h, &g)
	if len(g.Egress.HeadersStrip) > 0 {
		h.strip = map[manner]*message.HeaderSet{}
		for _, t := range top.trunks {
			if h.strip[t.manner()] != nil {
				continue
			}
			h.strip[t.manner()] = t.Profile.Inward(t.identity, append(slices.Clone(g.Egress.HeadersStrip), forUs...)...)
		}
	}
	described := gateway.Gateway{
		ID: g.ID, RouteID: rc.ID, Authority: rc.Authority, Index: index, URI: server, Listener: rc.Listener,
	}
	if rc.Probe.Method != "" && !strings.EqualFold(rc.Probe.Method, "none") {
		described.Probe = gateway.Probe{Every: rc.Probe.Every, Fall: rc.Probe.Fall, Rise: rc.Probe.Rise}
	}
	described.TLS, err = clientTLS(g.Egress.TLS)
	return h, described, err
}

func clientTLS(t configs.ClientTLS) (c gateway.ClientTLS, err error) {
	c.ServerName, c.Key = t.ServerName, t.Key.Reveal()
	if t.CipherSuites != nil {
		c.CipherSuites = strings.Join(*t.CipherSuites, " ")
	}
	for _, f := range []struct {
		path string
		into *string
	}{{t.CA, &c.CA}, {t.Cert, &c.Cert}} {
		if f.path == "" {
			continue
		}
		b, err := os.ReadFile(f.path)
		if err != nil {
			return c, err
		}
		*f.into = string(b)
	}
	return c, nil
}

// gatherFormer remembers the sources of trunks that are gone now.
func (top *compiler) gatherFormer(keep time.Duration) {
	if top.before == nil {
		return
	}
	until := time.Now().Add(keep)
	for prefix := range top.before.sources.All() {
		if _, still := top.sources.Get(prefix); !still {
			top.former.Insert(prefix, until)
		}
	}
	for prefix, t := range top.before.former.All() {
		if _, still := top.sources.Get(prefix); !still && time.Now().Before(t) {
			top.former.Insert(prefix, t)
		}
	}
}

func (top *topology) formerSource(a netip.Addr) (time.Time, bool) {
	until, ok := top.former.Lookup(a)
	return until, ok && time.Now().Before(until)
}

// study builds what routing.Decide reads.
func (top *compiler) study(c *configs.Edge) {
	routes := map[routing.RouteID]*routing.Route{}
	for id, r := range top.routes {
		routes[id] = &r.Route
	}
	top.routing = routing.World{
		Table: top.edge.parts.Table, Freshness: top.edge.parts.Freshness, MaxAge: c.Numbers.MaxStaleness, Routes: routes,
		Legacy: routes[routing.RouteID(c.Defaults.Legacy)], SpeakOps: routes[routing.RouteID(c.Defaults.SpeakOps)],
		Health: top.set.Alive, Schedules: top.edge.parts.Schedules, HoldFor: 2 * c.Clock.MaxError, Country: commonCountry(c.Trunks),
	}
}

// commonCountry returns the default_country of the trunks that have one, or "" if they differ.
func commonCountry(trunks []configs.Trunk) (country string) {
	for i := range trunks {
		if c := trunks[i].DefaultCountry; country == "" {
			country = c
		} else if c != "" && c != country {
			return ""
		}
	}
	return country
}

// Headers that end at this edge: the parent of its span, and a password's proof.
var (
	traced = []string{traceparent, tracestate}
	forUs  = []string{traceparent, tracestate, "Proxy-Authorization"}
)
