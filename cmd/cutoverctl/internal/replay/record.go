package replay

import (
	"encoding/json"
	"net/netip"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/records"
)

// record is what a replay needs of a decision record; sipedge/records/schema.json says what
// the fields mean.
type record struct {
	Schema      int                      `json:"schema"`
	Kind        string                   `json:"kind"`
	At          time.Time                `json:"at"`
	Edge        string                   `json:"edge"`
	Call        string                   `json:"call"`
	Trunk       routing.TrunkID          `json:"trunk"`
	Source      netip.AddrPort           `json:"source"`
	Number      routing.PublicNumber     `json:"public_number"`
	Caller      routing.PublicNumber     `json:"caller"`
	Type        routing.NumberType       `json:"number_type"`
	Customer    routing.CustomerID       `json:"customer_assignment"`
	Decision    string                   `json:"decision"`
	Holder      routing.RoutingAuthority `json:"routing_authority"`
	State       routing.PortingState     `json:"porting_state"`
	Because     routing.Because          `json:"because"`
	Route       routing.RouteID          `json:"route"`
	Destination routing.Destination      `json:"destination"`
	Forced      routing.RoutingAuthority `json:"forced"`
	PSAP        bool                     `json:"psap"`
	Looped      bool                     `json:"looped"`
	From        time.Time                `json:"override_from"`
	Until       time.Time                `json:"override_until"`
	Author      string                   `json:"override_author"`
	Earliest    time.Time                `json:"earliest"`
	Latest      time.Time                `json:"latest"`
}

// read fills r from a line; false when it is no decision record of a schema known here.
func (r *record) read(line []byte) bool {
	*r = record{}
	return json.Unmarshal(line, r) == nil && r.Schema == records.Schema && r.Kind == "decision"
}

// interval is the store time at which the call was decided.
func (r *record) interval() routing.Interval {
	if r.Earliest.IsZero() || r.Latest.Before(r.Earliest) {
		return routing.Exactly(r.At)
	}
	return routing.Interval{Earliest: r.Earliest, Latest: r.Latest}
}
