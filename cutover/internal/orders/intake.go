package orders

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// ImportOptions control Records.Import.
type ImportOptions struct {
	DryRun        bool
	CreateRecords bool // for the numbers that have none
}

// Imported is the outcome of Records.Import.
type Imported struct {
	Submission
	// NewRecords counts the number records that were created, or would be.
	NewRecords int
	// Table shows the number records as they are once the import has taken effect.
	Table Table
}

// ParseFile parses an order file, with defaults from the stored orders and the number records.
func (s *Service) ParseFile(ctx context.Context, text []byte, d order.Defaults) (order.File, error) {
	open, readErr := s.orders.Open(ctx)
	d.Record = s.table.Get
	d.InOrder = func(n routing.PublicNumber) (order.ID, bool) { return Holder(open, "", n) }
	d.Order = func(id order.ID) *order.Order {
		o, err := s.orders.Get(ctx, string(id))
		if readErr = cmp.Or(readErr, err); !o.Exists() {
			return nil
		}
		return &o.Value.Order
	}
	d.Plan = func(id order.ID) *order.Plan {
		plans, err := s.CurrentPlans(ctx, []order.ID{id})
		if readErr = cmp.Or(readErr, err); err != nil || !plans[0].Exists() {
			return nil
		}
		return &plans[0].Value.Plan
	}
	file, err := d.ParseFile(text, time.LoadLocation)
	return file, cmp.Or(readErr, err)
}

// CurrentPlans returns a plan for each order: an open one, or else the one with the order's ID,
// which may have ended. The plan does not exist if the order has neither.
func (s *Service) CurrentPlans(ctx context.Context, of []order.ID) ([]Plan, error) {
	open, err := s.plans.Open(ctx)
	if err != nil {
		return nil, err
	}
	openPlan := map[order.ID]string{}
	for i := range open {
		openPlan[open[i].Value.Plan.Order] = open[i].ID
	}
	ids := make([]string, len(of))
	for i, id := range of {
		ids[i] = cmp.Or(openPlan[id], string(id))
	}
	plans, err := s.plans.Lookup(ctx, ids)
	for i := range plans {
		if plans[i].Value.Plan.Order != of[i] {
			plans[i] = docstore.Absent[PlanData](ids[i])
		}
	}
	return plans, err
}

// Import is like Service.Submit, and also moves an order that has its LOA, account validation and
// FOC to the state in which it can be armed, together with its number records.
func (r *Records) Import(ctx context.Context, who string, file order.File, opts ImportOptions) (im Imported, err error) {
	if im.Submission, err = r.service.prepare(ctx, who, file); err != nil {
		return im, err
	}
	o := &im.Order.Value.Order
	if file.Order != nil {
		if err := r.confirm(ctx, &im.Submission); err != nil {
			return im, err
		}
	}
	missing, err := r.missing(o, file.Records)
	if err != nil {
		return im, err
	}
	if !opts.CreateRecords {
		missing = nil
	} else if len(missing) > 0 && (o.Kind != order.PortIn || o.Live != nil || Closed(o)) {
		return im, Errorf(Refused, "cannot create number records for order %s: it must be an open port-in without an active cutover", o.ID)
	}
	projected := &projection{r.table, &im.Order.Value, missing}
	if len(missing) > 0 && o.PortingState == routing.NoPort { // it starts where its new records do
		o.PortingState, im.OrderChanged = CommonState(projected, o.Numbers), true
	}
	rows, err := r.rows(missing)
	if err != nil {
		return im, err
	}
	im.NewRecords, im.Table = len(missing), r.table
	if opts.DryRun {
		im.Table = projected
		return im, nil
	}
	if err := r.create(ctx, rows); err != nil {
		return im, err
	}
	if err := r.service.save(ctx, who, &im.Submission); err != nil {
		return im, err
	}
	if im.OrderChanged && len(im.Order.Value.Owed) > 0 {
		r.WaitForTable(ctx, im.Order.ID)
	}
	return im, nil
}

// confirm moves an order along its intake path as far as its documents allow. It leaves the order
// alone if that would change the records of another order or customer; lint reports those.
func (r *Records) confirm(ctx context.Context, sub *Submission) error {
	v := &sub.Order.Value
	o, path := &v.Order, order.IntakePath(v.Order.NumberType)
	hasFOC := o.InIntake() && o.PortingState == routing.Submitted && o.FOC != nil // as after FOCReceived
	if !o.Confirmed() && !hasFOC {
		return nil
	}
	open, err := r.orders.Open(ctx)
	if err != nil {
		return err
	}
	last := len(path) - 1
	first := last // the state of the record that is furthest behind
	for _, n := range o.Numbers {
		if _, shared := Holder(open, o.ID, n); shared {
			return nil
		}
		record, ok := r.table.Get(n)
		if !ok {
			continue
		}
		at := slices.Index(path, record.PortingState)
		if at < 0 || record.NumberType != o.NumberType || record.CustomerAssignment != "" && !routing.SameName(record.CustomerAssignment, o.CustomerAssignment) {
			return nil
		}
		first = min(first, at)
	}
	if o.PortingState == path[last] && (first == last || len(v.Owed) > 0) {
		return nil
	}
	if err := r.RequireWriter(ctx); HasCode(err, NoWriter) {
		return nil // records are maintained elsewhere, and the order adopts their state
	} else if err != nil {
		return err
	}
	if len(v.Owed) > 0 { // the table does not show these yet
		first = min(first, slices.Index(path, o.PortingState))
	}
	if o.PortingState, sub.OrderChanged = path[last], true; first < last {
		v.Owed = append(slices.Clone(v.Owed), path[first:])
	}
	return nil
}

// missing returns the records to create for o, sorted by number. given may be nil. It fails if an
// existing record has other destinations than given, because planning must not reroute calls.
func (r *Records) missing(o *order.Order, given *order.Records) (records []routing.Number, err error) {
	destinations := map[routing.PublicNumber]order.Destinations{}
	if given != nil {
		for _, d := range given.Destinations {
			destinations[d.Number] = d
		}
	}
	for _, n := range o.Numbers {
		d := destinations[n]
		switch record, ok := r.table.Get(n); {
		case !ok:
			records = append(records, routing.Number{PublicNumber: n, NumberType: o.NumberType, PortingState: cmp.Or(o.PortingState, routing.Draft),
				RoutingAuthority: routing.Legacy, CurrentServingProvider: o.LosingProvider, CustomerAssignment: o.CustomerAssignment,
				LegacyDestination: d.Legacy, SpeakOpsDestination: d.SpeakOps})
		case d.Legacy != "" && d.Legacy != record.LegacyDestination:
			return nil, errDestination(n, "legacy_destination", d.Legacy)
		case d.SpeakOps != "" && d.SpeakOps != record.SpeakOpsDestination:
			return nil, errDestination(n, "speakops_destination", d.SpeakOps)
		}
	}
	return records, nil
}

func errDestination(n routing.PublicNumber, field string, d routing.Destination) error {
	return Errorf(Refused, "the record of %s has a different %s, and planning does not change existing records; run: cutoverctl numbers set %[1]s %[2]s=%s", n, field, d)
}

// projection is a Table with the records that a dry run would create or advance.
type projection struct {
	Table
	order   *OrderData
	created []routing.Number // sorted
}

// Get implements Table.
func (p *projection) Get(n routing.PublicNumber) (routing.Number, bool) {
	if i, ok := slices.BinarySearchFunc(p.created, n, func(r routing.Number, n routing.PublicNumber) int { return cmp.Compare(r.PublicNumber, n) }); ok {
		return p.created[i], true
	}
	record, ok := p.Table.Get(n)
	owed := func(path []routing.PortingState) bool { return slices.Contains(path, record.PortingState) }
	if ok && p.order.Order.Numbers.Has(n) && slices.ContainsFunc(p.order.Owed, owed) {
		record.PortingState = p.order.Order.PortingState
	}
	return record, ok
}
