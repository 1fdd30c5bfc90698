package replay

import (
	"net/netip"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/routing"
)

// Setup is what a configuration says of where calls go and who may send them.
type Setup struct {
	routes           map[routing.RouteID]*routing.Route
	legacy, speakops *routing.Route
	trunks           map[routing.TrunkID]*configs.Trunk
	order            []*configs.Trunk
}

// SetupOf reads a configuration. The routes are those that an edge makes of it.
func SetupOf(c *configs.Edge) (*Setup, error) {
	w, err := c.World()
	if err != nil {
		return nil, err
	}
	s := &Setup{routes: w.Routes, legacy: w.Legacy, speakops: w.SpeakOps, trunks: map[routing.TrunkID]*configs.Trunk{}}
	for i := range c.Trunks {
		t := &c.Trunks[i]
		s.trunks[routing.TrunkID(t.ID)] = t
		s.order = append(s.order, t)
	}
	return s, nil
}

// Bare is the setup of records without a configuration: each side has one route, and whoever
// called may call.
func Bare() *Setup {
	side := func(a routing.RoutingAuthority) *routing.Route {
		return &routing.Route{Authority: a, Gateways: []routing.Gateway{{ID: routing.GatewayID(a.String())}}}
	}
	return &Setup{legacy: side(routing.Legacy), speakops: side(routing.SpeakOps)}
}

// route finds a route by name, or the default of the authority.
func (s *Setup) route(id routing.RouteID, a routing.RoutingAuthority) *routing.Route {
	switch {
	case id != "":
		return s.routes[id]
	case a == routing.Legacy:
		return s.legacy
	case a == routing.SpeakOps:
		return s.speakops
	}
	return nil
}

// trunk is whose call it would be by this configuration: nil for nobody's. checked is false
// where there are no trunks to look at.
func (s *Setup) trunk(id routing.TrunkID, from netip.AddrPort) (t *configs.Trunk, checked bool) {
	if s.trunks == nil {
		return nil, false
	}
	if t = s.trunks[id]; t != nil && (t.Admits(from.Addr()) || t.TLSSubject != "") {
		return t, true
	}
	for _, t := range s.order {
		if t.Admits(from.Addr()) {
			return t, true
		}
	}
	return nil, true
}
