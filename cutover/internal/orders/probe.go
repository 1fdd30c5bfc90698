package orders

import (
	"context"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// DestinationProber returns nil if a SIP URI destination responds on a route.
type DestinationProber func(context.Context, routing.RouteID, routing.Destination) error

// CallPath is where a number's calls go: to a SIP URI, or else to the route's gateways.
type CallPath struct {
	Route *routing.Route
	URI   routing.Destination
}

func pathOf(d *routing.Decision) CallPath {
	if to := d.Destination(); to.IsURI() {
		return CallPath{d.Route, to}
	}
	return CallPath{Route: d.Route}
}

const (
	probeTimeout     = 4 * time.Second // for all of them: the test calls need the rest of rehearsalTimeout
	concurrentProbes = 256
)

// ProbeDestinations probes every SIP URI among paths.
func ProbeDestinations(ctx context.Context, probe DestinationProber, paths map[CallPath]bool) []order.Probe {
	var results []order.Probe
	for path := range paths {
		if path.URI != "" && probe != nil {
			results = append(results, order.Probe{Route: path.Route.ID, Gateway: routing.GatewayID(path.URI)})
		}
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	var g errgroup.Group
	g.SetLimit(concurrentProbes)
	for i := range results {
		g.Go(func() error {
			r := &results[i]
			err := probe(ctx, r.Route, routing.Destination(r.Gateway))
			if r.Alive = err == nil; err != nil {
				r.Detail = err.Error()
			}
			return nil
		})
	}
	_ = g.Wait() // failures are in the results
	return results
}

// CallPaths returns the distinct paths that calls to the numbers would take on one side.
func CallPaths(view routing.View, numbers order.Numbers, side routing.RoutingAuthority, now time.Time) []CallPath {
	paths := map[CallPath]bool{}
	for _, n := range numbers {
		if d := routing.Decide(view, routing.Around(now, 0), routing.Call{To: n, Forced: side}); d.Kind == routing.KindRoute {
			paths[pathOf(&d)] = true
		}
	}
	return slices.Collect(maps.Keys(paths))
}
