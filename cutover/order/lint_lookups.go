package order

import (
	"cmp"
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
)

// recentPort is how long after a port many carriers reject the next one.
const recentPort = 30 * 24 * time.Hour

// Lookups is the number portability data for an order's numbers, or a sample of them.
type Lookups struct {
	Pending bool     `json:"pending,omitempty"` // the lookups have not finished
	Numbers []Lookup `json:"numbers,omitempty"`
	NoProof string   `json:"no_proof,omitempty"` // why lookups will not show the port
}

// Lookup is the portability data for one number before its port.
type Lookup struct {
	Number    routing.PublicNumber `json:"number"`
	Error     string               `json:"error,omitempty"` // why there is no data
	LRN       routing.PublicNumber `json:"lrn,omitzero"`
	Owner     string               `json:"owner,omitempty"` // of the network; empty if unknown
	Reseller  string               `json:"reseller,omitempty"`
	PortedAt  time.Time            `json:"ported_at,omitzero"`
	NotLosing bool                 `json:"not_losing,omitempty"` // neither is the order's losing provider
}

// lookups compares the order with the portability data.
func (l *linter) lookups() {
	f := l.f.Lookups
	if f == nil {
		return
	}
	if f.Pending {
		l.say("lookup_incomplete", "", "run lint again in a moment", "the portability lookups for this order have not finished")
	}
	var owners []string
	for i := range f.Numbers {
		l.lookup(&f.Numbers[i])
		if owner := f.Numbers[i].Owner; owner != "" && !slices.Contains(owners, owner) {
			owners = append(owners, owner)
		}
	}
	if slices.Sort(owners); len(owners) > 1 {
		l.say("lookup_carriers_mixed", "", "expect the order to be split, with one FOC date per carrier",
			"the numbers are on %d networks: %s", len(owners), list(owners[:min(len(owners), examples)]))
	}
	if f.NoProof != "" && l.p.Mode == OnEvidence {
		l.say("lookup_cannot_prove", "", "rely on the plan's other evidence, or correct lookups.providers", "%s", f.NoProof)
	}
}

func (l *linter) lookup(x *Lookup) {
	if x.Error != "" {
		l.each(x.Number, "lookup_incomplete", "", "check the source: cutoverctl lookup NUMBER", "no portability data: %s", x.Error)
	}
	if x.NotLosing {
		l.each(x.Number, "lookup_carrier_differs", cmp.Or(x.Reseller, x.Owner), "check the CSR. The losing provider may be a reseller on that network, but an LSR sent to the wrong carrier will be rejected",
			"the portability data shows %s, but the order's losing provider is %s", cmp.Or(x.Reseller, x.Owner), l.o.LosingProvider)
	}
	if l.f.Now.Sub(x.PortedAt) < recentPort {
		l.each(x.Number, "lookup_recent_port", x.PortedAt.UTC().Format(time.DateOnly), "confirm that the CSR is from the current carrier and that the carrier allows another port this soon",
			"the number was ported less than 30 days ago")
	}
	record, ok := l.record(x.Number)
	route := l.f.Routes[cmp.Or(record.LegacyRoute, l.f.Legacy)]
	if ok && x.LRN != 0 && route != nil && route.Target == routing.RNPinned && string(record.LegacyDestination) != x.LRN.String() {
		l.each(x.Number, "lookup_lrn_not_pinned", x.LRN.String(), "set it: cutoverctl numbers set NUMBER legacy_destination="+x.LRN.String(),
			"the rn_pinned route %s needs the pre-port LRN as legacy_destination", route.ID)
	}
}
