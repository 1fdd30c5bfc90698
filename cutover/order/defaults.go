package order

import (
	"cmp"
	"reflect"
	"strings"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/ident"
	"github.com/speakops/sipedge/routing"
)

// defaultGaining is the gaining provider of a port-in that names none.
const defaultGaining = "speakops"

// Defaults supplies the values that a file omits. Every field is optional.
type Defaults struct {
	Country string // of numbers without a country code
	// AddCutover adds a cutover to a file that has none, if its order has an FOC date.
	AddCutover bool

	Record  func(routing.PublicNumber) (routing.Number, bool)
	Order   func(ID) *Order                       // returns the stored order, or nil
	Plan    func(ID) *Plan                        // returns the current plan of an order, or nil
	InOrder func(routing.PublicNumber) (ID, bool) // returns the open order that contains a number
}

func (d *Defaults) stored(id ID) *Order {
	if d.Order == nil || id == "" {
		return nil
	}
	return d.Order(id)
}

// fill completes a file whose times are resolved. A cutover that names only its order stands for
// the plan that the order already has, if any.
func (d *Defaults) fill(f *File, r report, zones Zones) {
	o := f.Order
	if o != nil {
		d.fillOrder(o, r.under("order"))
	} else if o = d.stored(f.Cutover.Order); o == nil {
		o = &Order{ID: f.Cutover.Order}
	}
	foc := o.FOC
	if stored := d.stored(o.ID); foc == nil && stored != nil {
		foc = stored.FOC
	}
	if f.Cutover == nil && d.AddCutover && foc != nil && o.Kind == PortIn {
		f.Cutover = &Plan{Order: o.ID}
	}
	if f.Cutover == nil {
		return
	}
	if d.Plan != nil && reflect.DeepEqual(f.Cutover, &Plan{Order: o.ID}) {
		f.Cutover = cmp.Or(retimed(d.Plan(o.ID), foc), f.Cutover)
	}
	f.Cutover.fill(o, foc, zones)
}

// retimed returns a copy of a stored plan, without its times if they were made for another FOC.
// It returns nil for nil.
func retimed(stored *Plan, foc *FOC) *Plan {
	if stored == nil {
		return nil
	}
	p := *stored
	if foc != nil && p.FOC != foc.Version && p.Purpose == Arrive {
		p.FOC, p.At, p.WindowOpen, p.WindowClose = "", Wall{}, Wall{}, Wall{}
	}
	return &p
}

// fillOrder takes omitted values from the stored order, then from the number records.
func (d *Defaults) fillOrder(o *Order, r report) {
	if o.ID == "" && len(o.Numbers) > 0 {
		d.nameOrder(o, r)
	}
	old := cmp.Or(d.stored(o.ID), &Order{})
	o.Kind, o.Scope = cmp.Or(o.Kind, old.Kind, PortIn), cmp.Or(o.Scope, old.Scope, Full)
	o.CustomerAssignment = cmp.Or(o.CustomerAssignment, old.CustomerAssignment, common(d, o.Numbers, func(n *routing.Number) routing.CustomerID { return n.CustomerAssignment }))
	o.LosingProvider, o.GainingProvider = cmp.Or(o.LosingProvider, old.LosingProvider), cmp.Or(o.GainingProvider, old.GainingProvider)
	if o.Kind == PortIn {
		o.LosingProvider = cmp.Or(o.LosingProvider, common(d, o.Numbers, func(n *routing.Number) routing.ProviderID { return cmp.Or(n.LosingProvider, n.CurrentServingProvider) }))
		o.GainingProvider = cmp.Or(o.GainingProvider, defaultGaining)
	}
	if len(o.Numbers) > 0 && o.Numbers[0].TollFree() {
		o.NumberType = cmp.Or(o.NumberType, routing.TollFree)
	}
	o.NumberType = cmp.Or(o.NumberType, common(d, o.Numbers, func(n *routing.Number) routing.NumberType { return n.NumberType }), old.NumberType, routing.Local)
	for _, name := range ServiceName("").words() {
		task := o.Checklist.task(ServiceName(name))
		*task = cmp.Or(*task, *old.Checklist.task(ServiceName(name)))
	}
	if l := o.LOA; l != nil && l.Version == "" {
		if l.Version = l.signedOn(); old.LOA != nil && old.LOA.Signed.Equal(l.Signed) {
			l.Version = old.LOA.Version
		}
	}
	if f := o.FOC; f != nil && f.Version == "" {
		if f.Version = f.times(); old.FOC != nil && old.FOC.Due.Same(f.Due) && old.FOC.Until.Same(f.Until) {
			f.Version = old.FOC.Version
		}
	}
}

// nameOrder names an order after its lowest number, so that the same input addresses the same order.
func (d *Defaults) nameOrder(o *Order, r report) {
	prefix := "port-"
	if o.Kind == PortOut {
		prefix = "port-out-"
	}
	o.ID = ID(prefix + strings.TrimPrefix(o.Numbers[0].String(), "+"))
	if d.InOrder == nil {
		return
	}
	for _, n := range o.Numbers {
		if other, ok := d.InOrder(n); ok && other != o.ID {
			r.addf("numbers", "to edit that order, use its ID; otherwise remove the number", "%s is already in order %s", n, other)
			return
		}
	}
}

// common returns the value on which all records that have one agree, or the zero value.
func common[T comparable](d *Defaults, numbers Numbers, field func(*routing.Number) T) (value T) {
	var zero T
	if d.Record == nil {
		return zero
	}
	for _, n := range numbers {
		record, _ := d.Record(n)
		v := field(&record)
		if value = cmp.Or(value, v); v != zero && v != value {
			return zero
		}
	}
	return value
}

// fill completes a plan for o. foc is nil if the order has none.
func (p *Plan) fill(o *Order, foc *FOC, zones Zones) {
	p.Order = cmp.Or(p.Order, o.ID)
	p.ID = cmp.Or(p.ID, cutover.ID(strings.Map(func(c rune) rune {
		if ident.Fits(c) {
			return c
		}
		return '-'
	}, string(p.Order))))
	if o.Kind == PortOut {
		p.Purpose = cmp.Or(p.Purpose, Depart)
	}
	if p.Evidence != nil {
		p.Mode = cmp.Or(p.Mode, OnEvidence)
	}
	p.Purpose, p.Mode = cmp.Or(p.Purpose, Arrive), cmp.Or(p.Mode, Scheduled)
	center := p.At
	if foc != nil {
		p.FOC = cmp.Or(p.FOC, foc.Version)
		if p.Purpose == Arrive { // the other purposes do not flip at the FOC date
			center = cmp.Or(center, foc.Due)
		}
	}
	if p.Mode == Scheduled {
		p.At = center
	} else {
		p.OnClose = cmp.Or(p.OnClose, PageOnClose)
	}
	if p.WindowOpen.IsZero() && p.WindowClose.IsZero() && !center.IsZero() {
		if p.Purpose != Arrive {
			foc = nil
		}
		p.WindowOpen, p.WindowClose = DefaultWindow(center, foc, zones)
	}
}
