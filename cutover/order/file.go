package order

import (
	"fmt"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

// File is what `cutoverctl plan FILE` reads: an order, a cutover, or both.
type File struct {
	// Zone is that of every wall time below that names none.
	Zone string `json:"zone,omitempty"`
	// Country is that of every number below without a country code: US, DE.
	Country string `json:"country,omitempty"`
	Order   *Order `json:"order,omitempty"`
	Cutover *Plan  `json:"cutover,omitempty"`
	// Records is used when the missing number records of the order are created.
	Records *Records `json:"records,omitempty"`
}

// Records holds the fields of number records that do not follow from their order.
type Records struct {
	Destinations []Destinations `json:"destinations,omitempty"`
}

// Destinations are the forwarding destinations of one number.
type Destinations struct {
	Number   routing.PublicNumber `json:"number"`
	Legacy   routing.Destination  `json:"legacy_destination,omitempty"`
	SpeakOps routing.Destination  `json:"speakops_destination,omitempty"`
}

// ParseFile reads a File in YAML, of which JSON is a part. An order's standing
// may say what papers there are; where it stands, only events say. The error is
// Mistakes, with lines.
func ParseFile(data []byte, zones Zones) (File, error) {
	return new(Defaults).ParseFile(data, zones)
}

// ParseFile is like the function ParseFile, with more defaults.
func (defaults *Defaults) ParseFile(data []byte, zones Zones) (File, error) {
	var f File
	d := newDecoder(false)
	d.zones = zones
	d.plan, _ = e164.PlanFor(defaults.Country)
	if !d.document(data, &f) {
		return f, d.report.err()
	}
	if f.Order == nil && f.Cutover == nil {
		d.report.add("", "the file contains no order and no cutover", "add an \"order\" or \"cutover\" section")
	}
	if o := f.Order; o != nil {
		d.orderWalls(o, d.report.under("order"), zones, f.Zone)
		d.untold(o)
	}
	if p := f.Cutover; p != nil {
		d.planWalls(p, d.report.under("cutover"), zones, f.Zone)
	}
	if !d.report.none() {
		return f, d.report.err()
	}
	defaults.fill(&f, d.report, zones)
	if f.Order != nil {
		f.Order.check(d.report.under("order"))
	}
	if f.Records != nil {
		f.Records.check(d.report.under("records"), f.Order)
	}
	if f.Cutover != nil {
		f.Cutover.checkID(d.report.under("cutover"))
		f.Cutover.checkDraft(d.report.under("cutover"))
	}
	return f, d.report.err()
}

// check validates the destinations and normalizes them. o may be nil.
func (rs *Records) check(r report, o *Order) {
	for i := range rs.Destinations {
		d, at := &rs.Destinations[i], r.under(fmt.Sprintf("destinations[%d]", i))
		if o == nil || !o.Numbers.Has(d.Number) {
			at.add("number", "not one of the numbers in this file's port order", "use one of the order's numbers")
		}
		for j, value := range []*routing.Destination{&d.Legacy, &d.SpeakOps} {
			var err error
			if *value, err = routing.ParseDestination(string(*value)); err != nil {
				at.add([]string{"legacy_destination", "speakops_destination"}[j], err.Error(), "use an E.164 number or a SIP URI")
			}
		}
	}
}

// untold are the keys a file must not have: a state is not claimed.
func (d *decoder) untold(o *Order) {
	r := d.report.under("order")
	if o.Kind == Switch {
		r.add("kind", "a switch (a cutover without a port order) cannot be planned from a file", "use cutoverctl switch NUMBER --to SIDE --reason REASON")
	}
	for key, given := range map[string]bool{
		"porting_state": o.PortingState != 0, "previous": o.Previous != 0, "live": o.Live != nil, "cancel": o.Cancel != nil,
		"activated": !o.Activated.IsZero(), "waiting": o.Waiting != nil, "revision": o.Revision != 0, "exceptions": o.Exceptions != nil,
	} {
		if given {
			r.at(d.line(join(r.path, key)), r.path, key+" is read-only", "remove it, and use the cutoverctl orders commands to record changes")
		}
	}
}
