package orders

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

const (
	recordsTimeout = 8 * time.Second // for the settler to write what an order owes
	tableTimeout   = 2 * time.Second // for this edge's table to show a write
	recordsPoll    = 20 * time.Millisecond
)

// Records keeps the porting_state of number records in step with orders.
type Records struct {
	service *Service
	orders  *docstore.Collection[OrderData]
	table   Table
	writer  *feed.Store // nil if this edge may not write records
	fleet   Fleet
	now     func() time.Time
	log     *docstore.Log
}

// Records returns the Records for the service's orders. writer is nil on an edge without
// redis.writer.
func (s *Service) Records(writer *feed.Store, fleet Fleet) *Records {
	return &Records{s, s.orders, s.table, writer, fleet, s.now, s.log}
}

// CommonState returns the porting state that the records of all numbers share, or NoPort. A new
// order starts there.
func CommonState(table Table, numbers order.Numbers) routing.PortingState {
	common := routing.NoPort
	for i, n := range numbers {
		r, ok := table.Get(n)
		if !ok || i > 0 && r.PortingState != common {
			return routing.NoPort
		}
		common = r.PortingState
	}
	if common == routing.Armed {
		return routing.NoPort // invalid for an order without a live cutover
	}
	return common
}

// RequireWriter fails if no edge of the fleet can write the porting states that follow from an event.
func (r *Records) RequireWriter(ctx context.Context) error {
	if r.writer != nil {
		return nil
	}
	beats, err := r.fleet.Fleet(ctx)
	if err != nil || slices.ContainsFunc(beats, func(b runner.Beat) bool { return b.Writer && r.now().Sub(b.At) < runner.Missing }) {
		return err
	}
	return Errorf(NoWriter, "cannot update porting_state because no edge can write number records; configure redis.writer on at least one edge")
}

// Wait waits up to timeout until an order owes its records nothing, so that the operator's next
// command sees them agree.
func (r *Records) Wait(ctx context.Context, id string, timeout time.Duration) {
	docstore.Poll(ctx, timeout, recordsPoll, func(ctx context.Context) bool {
		o, err := r.orders.Get(ctx, id)
		return err != nil || len(o.Value.Owed) == 0
	})
}

// WaitForTable is like Wait, and then waits briefly until this edge's table agrees with the order,
// so that lint does not report a difference that is about to disappear.
func (r *Records) WaitForTable(ctx context.Context, id string) {
	r.Wait(ctx, id, recordsTimeout)
	docstore.Poll(ctx, tableTimeout, recordsPoll, func(ctx context.Context) bool {
		o, err := r.orders.Get(ctx, id)
		return err != nil || !slices.ContainsFunc(o.Value.Order.Numbers, func(n routing.PublicNumber) bool {
			record, ok := r.table.Get(n)
			return ok && record.PortingState != o.Value.Order.PortingState
		})
	})
}

// Adopt gives an order without a porting state the state that its records share. Such an order was
// planned before its numbers were imported.
func (r *Records) Adopt(ctx context.Context, o Order) error {
	v := &o.Value.Order
	if v.PortingState != routing.NoPort || v.Kind == order.Switch {
		return nil
	}
	if v.PortingState = CommonState(r.table, v.Numbers); v.PortingState == routing.NoPort || v.Check() != nil {
		return nil
	}
	_, err := r.orders.Put(ctx, o, ledger.Note{Kind: "order_begins", Who: docstore.System, Order: o.ID, Detail: docstore.Detail(docstore.Fields{"porting_state": v.PortingState})})
	return docstore.IgnoreConflict(err)
}

// Create adds records for the numbers of o that have none. The legacy side holds them until their
// cutover.
func (r *Records) Create(ctx context.Context, o *order.Order) error {
	if r.writer == nil {
		return errNoWriter
	}
	records, err := r.missing(o, nil)
	if err != nil {
		return err
	}
	rows, err := r.rows(records)
	if err != nil {
		return err
	}
	return r.create(ctx, rows)
}

var errNoWriter = Errorf(NoWriter, "this edge cannot write number records; use an edge that has redis.writer configured")

// rows validates new records, and that this edge can write them.
func (r *Records) rows(records []routing.Number) (rows []feed.Row, err error) {
	if len(records) > 0 && r.writer == nil {
		return nil, errNoWriter
	}
	for i := range records {
		n := &records[i]
		fields := []string{"number_type=" + n.NumberType.String(), "routing_authority=" + n.RoutingAuthority.String(), "porting_state=" + n.PortingState.String(),
			"current_serving_provider=" + string(n.CurrentServingProvider), "customer_assignment=" + string(n.CustomerAssignment)}
		if n.LegacyDestination != "" || n.SpeakOpsDestination != "" {
			fields = append(fields, "legacy_destination="+string(n.LegacyDestination), "speakops_destination="+string(n.SpeakOpsDestination))
		}
		row, err := feed.MakeRow(n.PublicNumber.String(), fields)
		if err != nil {
			return nil, Errorf(Invalid, "cannot create the record of %s: %v", n.PublicNumber, err)
		}
		row.Expect = feed.Absent // leave records that were created in the meantime
		rows = append(rows, row)
	}
	return rows, nil
}

func (r *Records) create(ctx context.Context, rows []feed.Row) error {
	if len(rows) == 0 {
		return nil
	}
	if _, err := r.writer.Import(ctx, rows, feed.ImportOptions{}); err != nil {
		return err
	}
	docstore.Poll(ctx, tableTimeout, recordsPoll, func(context.Context) bool { _, ok := r.table.Get(rows[len(rows)-1].Number); return ok })
	return nil
}

// Sync writes what o owes its records. open are all open orders. With scan, it also looks for
// records that were created after the order. It requires a writer.
func (r *Records) Sync(ctx context.Context, o *Order, open []Order, scan bool) error {
	v := &o.Value.Order
	shared := func(n routing.PublicNumber) bool { _, ok := Holder(open, v.ID, n); return ok }
	switch {
	case len(o.Value.Owed) > 0:
		return r.writeOwed(ctx, *o, shared)
	case len(o.Value.Removed) > 0:
		return r.releaseRemoved(ctx, *o, shared)
	case scan && v.Kind == order.PortIn && v.Live == nil && !Closed(v):
		return r.catchUpDrafts(ctx, o, shared)
	}
	return nil
}

// writeOwed takes the records through the owed states, one step at a time. shared reports that a
// number is also in another open order; canceling a duplicate order must not cancel its numbers.
func (r *Records) writeOwed(ctx context.Context, o Order, shared func(routing.PublicNumber) bool) error {
	var refused []error
	owed := o.Value.Owed
	for i, path := range owed {
		behind := o.Value.Order.Numbers
		if i == 0 && len(path) > 2 { // a record at the end of the path must not step back
			behind = slices.DeleteFunc(slices.Clone(behind), func(n routing.PublicNumber) bool {
				record, _ := r.table.Get(n)
				return record.PortingState == path[len(path)-1]
			})
		}
		for step := 1; step < len(path); step++ {
			numbers, to := behind, path[step]
			if to == routing.CancelPending || to == routing.Cancelled {
				numbers = slices.DeleteFunc(slices.Clone(numbers), shared)
			}
			errs, err := r.advance(ctx, numbers, to, slices.Concat(path[step:], slices.Concat(owed[i+1:]...)))
			if refused = append(refused, errs...); err != nil {
				return err
			}
		}
	}
	var note ledger.Note
	if len(refused) > 0 {
		note = ledger.Note{Kind: "states_not_written", Who: docstore.System, Order: o.ID, Detail: docstore.Detail(docstore.Fields{"numbers": len(refused), "first": refused[0].Error()})}
		r.log.Warn("cannot write porting_state to some number records", "order", o.ID, "numbers", len(refused), "first", refused[0])
	}
	_, err := r.orders.Update(ctx, o.ID, func(o *Order) (ledger.Note, error) {
		if len(o.Value.Owed) < len(owed) || !slices.EqualFunc(o.Value.Owed[:len(owed)], owed, slices.Equal) {
			return note, docstore.ErrUnchanged // another edge wrote them
		}
		o.Value.Owed = o.Value.Owed[len(owed):]
		return note, nil
	})
	return err
}

// advance writes one state. A record that rejects it counts as refused unless it is already in one
// of the states ahead.
func (r *Records) advance(ctx context.Context, numbers order.Numbers, to routing.PortingState, ahead []routing.PortingState) (refused []error, err error) {
	behind := slices.DeleteFunc(slices.Clone(numbers), func(n routing.PublicNumber) bool {
		record, ok := r.table.Get(n)
		return !ok || record.PortingState == to
	})
	result, err := r.writer.Advance(ctx, behind, to)
	for _, row := range result.Refused {
		var step *feed.TransitionError
		if !errors.As(row.Err, &step) || !slices.ContainsFunc(ahead, func(st routing.PortingState) bool { return st.String() == step.From }) {
			refused = append(refused, row.Err)
		}
	}
	return refused, err
}

// releaseRemoved cancels the records of numbers that left an order and are in no other.
func (r *Records) releaseRemoved(ctx context.Context, o Order, shared func(routing.PublicNumber) bool) error {
	numbers := slices.DeleteFunc(slices.Clone(o.Value.Removed), shared)
	for _, to := range []routing.PortingState{routing.CancelPending, routing.Cancelled} {
		if _, err := r.advance(ctx, numbers, to, nil); err != nil {
			return err
		}
	}
	o.Value.Removed = nil
	_, err := r.orders.Put(ctx, o, ledger.Note{})
	return docstore.IgnoreConflict(err)
}

// catchUpDrafts advances records that were created after their order had moved on. No event will
// do that, and a cutover cannot be armed while records and order disagree.
func (r *Records) catchUpDrafts(ctx context.Context, doc *Order, shared func(routing.PublicNumber) bool) error {
	o := &doc.Value.Order
	isLate := func(n routing.PublicNumber) bool {
		record, ok := r.table.Get(n)
		return ok && record.PortingState == routing.Draft && record.NumberType == o.NumberType && !shared(n)
	}
	if o.PortingState == routing.Draft || o.PortingState == routing.NoPort || !slices.ContainsFunc(o.Numbers, isLate) {
		return nil
	}
	path := pathFromDraft(o.NumberType, o.PortingState)
	if path == nil {
		return nil
	}
	next := *doc
	next.Value.Owed = [][]routing.PortingState{path}
	_, err := r.orders.Put(ctx, next, ledger.Note{})
	return docstore.IgnoreConflict(err)
}

// pathFromDraft returns the shortest path from Draft to a state before arming, or nil.
func pathFromDraft(t routing.NumberType, to routing.PortingState) []routing.PortingState {
	seen := map[routing.PortingState]bool{routing.Draft: true, routing.Armed: true}
	for paths := [][]routing.PortingState{{routing.Draft}}; len(paths) > 0; paths = paths[1:] {
		last := paths[0][len(paths[0])-1]
		if last == to {
			return paths[0]
		}
		if last == routing.CancelPending { // it leads back to every state
			continue
		}
		for _, next := range routing.NextStates(t, last) {
			if !seen[next] {
				seen[next] = true
				paths = append(paths, append(slices.Clone(paths[0]), next))
			}
		}
	}
	return nil
}
