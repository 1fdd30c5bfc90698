package orders

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// DestinationProber returns nil if a SIP URI destination responds on a route.
type DestinationProber func(context.Context, routing.RouteID, routing.Destination) error

// callPath is where a number's calls go: to a SIP URI, or else to the route's gateways.
type callPath struct {
	route *routing.Route
	uri   routing.Destination
}

func pathOf(d *routing.Decision) callPath {
	if to := d.Destination(); to.IsURI() {
		return callPath{d.Route, to}
	}
	return callPath{route: d.Route}
}

const (
	probeTimeout     = 4 * time.Second // for all of them: the test calls need the rest of rehearsalTimeout
	concurrentProbes = 256
)

// probeDestinations probes every SIP URI among paths. This is the only time that one is probed.
func probeDestinations(ctx context.Context, probe DestinationProber, paths map[callPath]bool) []order.Probe {
	var results []order.Probe
	for path := range paths {
		if path.uri != "" && probe != nil {
			results = append(results, order.Probe{Route: path.route.ID, Gateway: routing.GatewayID(path.uri)})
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
