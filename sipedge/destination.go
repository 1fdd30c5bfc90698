package sipedge

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/gateway/health"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/transport"
)

// A SIP URI destination is called directly, with a gateway entry of the route as the
// template. It is not a gateway: it has no health state and no periodic probes, so its cost
// is per call and its failures affect no other number.

// addDestinations prepares a route for calls to SIP URI destinations.
func (top *compiler) addDestinations(r *route, c configs.Route) error {
	if !r.Destinations.AllowsURIs() {
		return nil
	}
	g := c.DestinationTemplate()
	config, err := g.Egress.TLS.Config()
	if err != nil {
		return err
	}
	r.destinationTLS = &tlsByHost{template: config}
	r.destinationPeer, _, err = top.hop(r, c, g, -1)
	for _, network := range r.Destinations.Networks {
		if !configs.Wide(network) {
			top.destinationNetworks = append(top.destinationNetworks, network)
		}
	}
	return err
}

// mayBeDestination reports whether an address is in a narrow network that a route allows.
// Such a peer may send in-dialog requests for calls that another edge set up.
func (top *topology) mayBeDestination(a netip.Addr) bool {
	return slices.ContainsFunc(top.destinationNetworks, func(p netip.Prefix) bool { return p.Contains(a) })
}

// tlsByHost holds one TLS target per host, because the transport layer reuses a connection
// only for the same target.
type tlsByHost struct {
	template *tls.Config
	mu       sync.Mutex
	targets  map[string]*transport.TLSTarget
}

// maxTLSHosts bounds a tlsByHost. Exceeding it only costs new connections.
const maxTLSHosts = 1 << 14

func (t *tlsByHost) target(host string) *transport.TLSTarget {
	t.mu.Lock()
	defer t.mu.Unlock()
	if target := t.targets[host]; target != nil {
		return target
	}
	if t.targets == nil || len(t.targets) == maxTLSHosts {
		t.targets = map[string]*transport.TLSTarget{}
	}
	config := t.template.Clone()
	if config.ServerName == "" {
		config.ServerName = host
	}
	t.targets[host] = &transport.TLSTarget{Config: config}
	return t.targets[host]
}

// resolution is the lookup of one destination's addresses. The results are valid once done
// is closed.
type resolution struct {
	route       *route
	destination routing.Destination
	done        chan struct{}
	targets     []gateway.Target
	err         error // why there are no targets
}

var errAddressRefused = errors.New("address refused")

// resolveDestination starts a lookup. For an IP address it is done on return.
func (e *Edge) resolveDestination(top *topology, r *route, d routing.Destination) *resolution {
	res := &resolution{route: r, destination: d, done: make(chan struct{})}
	q, err := locate.Parse(string(d))
	if answer, literal := q.Literal(); literal || err != nil {
		res.finish(top, &q, answer, err)
		return res
	}
	lookup := e.parts.Locator.Refresh
	if cache, ok := e.parts.Locator.(*locate.Resolver); ok {
		lookup = cache.Lookup // unlike Refresh, it lets the cache evict the name
	}
	e.background(func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, locate.CallWait)
		defer cancel()
		answer, err := lookup(ctx, q)
		res.finish(top, &q, answer, err)
	})
	return res
}

// finish keeps the addresses that the route's policy allows.
func (res *resolution) finish(top *topology, q *locate.Query, answer locate.Answer, err error) {
	defer close(res.done)
	for _, server := range answer.Servers {
		for _, at := range server.Addrs {
			refusal := res.route.Destinations.CheckAddr(at)
			if top.ownSocket(at) {
				refusal = errors.New("is this edge itself")
			}
			if refusal != nil {
				err = fmt.Errorf("%w: %s %w", errAddressRefused, at, refusal)
				continue
			}
			t := gateway.Target{Proto: server.Proto, HasTCP: server.HasTCP, Addr: at}
			if t.Proto == transport.TLS {
				t.TLS = res.route.destinationTLS.target(q.ServerName())
			}
			res.targets = append(res.targets, t)
		}
	}
	if len(res.targets) == 0 {
		res.err = errors.Join(err, answer.Err)
	}
}

func (res *resolution) isDone() bool {
	select {
	case <-res.done:
		return true
	default:
		return false
	}
}

func (res *resolution) wait(ctx context.Context) {
	select {
	case <-res.done:
	case <-ctx.Done():
	}
}

// resolution returns the lookup of the call's destination on r, starting it if necessary.
// It returns nil if that destination is not a SIP URI.
func (inv *invite) resolution(r *route) *resolution {
	d := inv.decision.Destinations.Of(r.Authority)
	if !d.IsURI() || r.destinationPeer == nil {
		return nil
	}
	for _, res := range inv.resolutions {
		if res.route == r && res.destination == d {
			return res
		}
	}
	res := inv.shard.edge.resolveDestination(inv.topology, r, d)
	inv.resolutions = append(inv.resolutions, res)
	return res
}

// addTargets adds the addresses at which r takes the call, until the list has most entries.
// It returns false if some are not known yet.
func (inv *invite) addTargets(r *route, o *routing.Order, most int) (known bool) {
	e, res := inv.shard.edge, inv.resolution(r)
	switch {
	case res == nil:
		return inv.targets.addRoute(inv.topology, r, o, most, inv.sips)
	case !res.isDone():
		return false
	case res.err != nil:
		inv.shard.ladder.note("destination ", string(res.destination), ": ", res.err.Error())
		e.alerts.flood("destination-"+string(r.ID), "destination has no usable address",
			slog.Any(observe.KeyPublicNumber, inv.asked.To), slog.String(observe.KeyRoute, string(r.ID)), observe.Error(res.err))
	}
	for _, t := range res.targets {
		if len(inv.targets.list) < most && (!inv.sips || t.Proto == transport.TLS) {
			e.named.note(t.Addr.Addr(), time.Now().Add(inv.topology.maxDuration+time.Hour)) // admit its responses
			inv.targets.list = append(inv.targets.list, call.Target{Gateway: -int(r.Authority), Reliable: t.Proto != transport.UDP})
			inv.targets.plans = append(inv.targets.plans, plan{r.destinationPeer, t})
		}
	}
	return true
}

// addressRefused reports whether the call's destination resolved only to forbidden addresses.
func (inv *invite) addressRefused() bool {
	res := inv.resolution(inv.route)
	return res != nil && res.isDone() && errors.Is(res.err, errAddressRefused)
}

// ProbeDestination sends OPTIONS to a SIP URI destination on the path that a call over the
// route would take. It returns nil if any of its addresses is alive.
func (e *Edge) ProbeDestination(ctx context.Context, id routing.RouteID, d routing.Destination) error {
	top := e.topology.Load()
	r := top.routes[id]
	u, err := d.URI()
	if err != nil || r == nil || r.destinationPeer == nil {
		return fmt.Errorf("route %s does not allow the destination", id)
	}
	res := e.resolveDestination(top, r, d)
	if res.wait(ctx); !res.isDone() {
		return ctx.Err()
	}
	err = res.err
	for _, t := range res.targets {
		e.named.note(t.Addr.Addr(), time.Now().Add(time.Hour))
		attempt, cancel := context.WithTimeout(ctx, r.rules.NoAnswer)
		var code int
		code, err = e.sendProbe(attempt, top, t, r.destinationPeer, []byte(u.Server))
		cancel()
		switch {
		case errors.Is(err, context.DeadlineExceeded):
			err = fmt.Errorf("%s did not respond to OPTIONS", t.Addr)
		case err == nil && health.Proves(code):
			return nil
		case err == nil:
			err = fmt.Errorf("%s responded to OPTIONS with %d", t.Addr, code)
		}
	}
	return err
}
