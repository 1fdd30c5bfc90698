package sipedge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/gaissmai/bart"

	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/observe"
)

// A trunk's source may be a DNS name. Its addresses are entered into the topology's table of
// sources, so packets are screened without a lookup; when they change, the topology is replaced.

const (
	// sourceInterval is how often names are checked. The resolver asks DNS only when a TTL ends.
	sourceInterval = 5 * time.Second
	// sourceWait bounds one round of lookups, and so the delay of a start or a reload.
	sourceWait = 2 * time.Second
)

// namedSource is a source of a trunk that is given by name.
type namedSource struct {
	name  string
	claim *claim
}

// sourceAddrs are the sorted addresses of names.
type sourceAddrs map[string][]netip.Addr

// resolveSources looks up the names of a topology. If a lookup fails, the name keeps the
// addresses that it has in known; only a name server's answer takes them away.
func (e *Edge) resolveSources(ctx context.Context, sources []namedSource, known sourceAddrs) sourceAddrs {
	ctx, cancel := context.WithTimeout(ctx, sourceWait)
	defer cancel()
	var wg sync.WaitGroup
	lists := make([][]netip.Addr, len(sources))
	for i, s := range sources {
		wg.Go(func() {
			addrs, err := e.lookUpSource(ctx, s.name)
			if err != nil {
				addrs = append(addrs, known[s.name]...)
			}
			slices.SortFunc(addrs, netip.Addr.Compare)
			lists[i] = slices.Compact(addrs)
			if before, seen := known[s.name]; len(addrs) == 0 && (!seen || len(before) > 0) {
				e.log.Warn("cannot resolve a trunk source", slog.String(observe.KeyTrunk, string(s.claim.trunk.id)), slog.String("name", s.name), observe.Error(cmp.Or(err, locate.ErrNotFound)))
			}
		})
	}
	wg.Wait()
	all := sourceAddrs{}
	for i, s := range sources {
		all[s.name] = lists[i]
	}
	return all
}

// lookUpSource returns the addresses of a name and of its SRV targets. An error means that
// there may be more.
func (e *Edge) lookUpSource(ctx context.Context, name string) (addrs []netip.Addr, failed error) {
	if e.parts.Locator == nil {
		return nil, nil
	}
	for _, port := range []uint16{5060, 0} { // a query with a port skips SRV
		answer, err := e.parts.Locator.Refresh(ctx, locate.Query{Host: name, Port: port, All: true})
		if !errors.Is(err, locate.ErrNotFound) && len(addrs) == 0 { // many name servers fail on NAPTR and SRV
			failed = errors.Join(failed, err)
		}
		for _, s := range answer.Servers {
			for _, a := range s.Addrs {
				addrs = append(addrs, a.Addr())
			}
		}
	}
	return addrs, failed
}

// applySources sets the sources of a topology that is not in force yet: the listed ones, and the
// addresses of names. Listed sources come first, so a DNS answer takes no address from another trunk.
func (top *topology) applySources(addrs sourceAddrs) {
	top.resolved, top.sources = addrs, top.listed.Clone()
	byTrunk := map[*trunk][]netip.Addr{}
	for _, s := range top.namedSources {
		byTrunk[s.claim.trunk] = append(byTrunk[s.claim.trunk], addrs[s.name]...)
		for _, a := range addrs[s.name] {
			claims, _ := top.sources.Lookup(a)
			claims = slices.DeleteFunc(slices.Clone(claims), func(c *claim) bool { return c.streams })
			top.sources.Insert(netip.PrefixFrom(a, a.BitLen()), append(claims, s.claim))
		}
	}
	for t, list := range byTrunk {
		t.resolved.Store(&list)
	}
}

// followSources keeps the addresses of named sources current until ctx ends.
func (e *Edge) followSources(ctx context.Context) error {
	tick := time.NewTicker(sourceInterval)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		old := e.topology.Load()
		if len(old.namedSources) == 0 {
			continue
		}
		if addrs := e.resolveSources(ctx, old.namedSources, old.resolved); !maps.EqualFunc(addrs, old.resolved, slices.Equal) {
			e.replaceSources(old, addrs)
		}
	}
}

// replaceSources puts new addresses into force, unless a reload has replaced old meanwhile.
// Addresses that a name has lost may finish their calls.
func (e *Edge) replaceSources(old *topology, addrs sourceAddrs) {
	e.reload.Lock()
	defer e.reload.Unlock()
	if e.topology.Load() != old {
		return
	}
	next := compiler{topology: new(*old), before: old}
	next.former = new(bart.Table[time.Time])
	next.applySources(addrs)
	next.gatherFormer(old.maxDuration)
	e.topology.Store(next.topology)
	for name, list := range addrs {
		if !slices.Equal(list, old.resolved[name]) {
			e.log.Info("trunk source resolved to new addresses", "name", name, "addresses", fmt.Sprint(list))
		}
	}
}
