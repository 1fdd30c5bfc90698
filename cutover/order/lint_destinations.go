package order

import "github.com/speakops/sipedge/routing"

// destinationKind is what a side calls for a number.
type destinationKind uint8

const (
	toPublicNumber destinationKind = iota
	toOtherNumber
	toURI
)

// destination checks a record's destination on the route of one side, and returns its kind.
func (l *linter) destination(r *routing.Number, id routing.RouteID, side routing.RoutingAuthority) destinationKind {
	route, d := l.f.Routes[id], r.Destinations().Of(side)
	if route == nil || route.Authority != side || route.Builtin != "" {
		return toPublicNumber // a missing route is reported once, by ways
	}
	field := side.String() + "_destination"
	err := route.CheckDestination(r.PublicNumber, r.Destinations(), func(n routing.PublicNumber) routing.Destinations {
		other, _ := l.f.Record(n)
		return other.Destinations()
	})
	switch {
	case err != nil:
		l.each(r.PublicNumber, "destination_refused", string(id), "correct either the number record or the route's destinations.allow setting", "%s %s", field, err)
	case d == "" && len(route.Gateways) == 0 && route.Destinations.AllowsURIs():
		l.each(r.PublicNumber, "destination_refused", string(id), "set it to the SIP URI of the customer's PBX", "the number record has no %s, and the route has no gateway", field)
	case d == "" && (route.Target == routing.ShadowDID || route.Target == routing.RNPinned):
		l.each(r.PublicNumber, "destination_missing", string(id), "accept this warning if the gateway translates the number, or set a destination: cutoverctl numbers set NUMBER "+field+"=DESTINATION",
			"the number record has no %s, so the %s route dials the public number. After the port, those calls will loop back to the edge", field, route.Target)
	}
	if d == "" {
		return toPublicNumber
	}
	l.hasDestination = true
	if d.IsURI() {
		return toURI
	}
	return toOtherNumber
}
