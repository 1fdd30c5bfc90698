package change

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

const (
	settlementKind     = "settlings"
	replicationTimeout = 2 * time.Second
	// tableInterval is how often open orders are compared with the number table, which sends no
	// notifications.
	tableInterval = 5 * time.Second
)

// Settlement records that the final authority of a cutover was written to its number records.
type Settlement struct {
	Last      time.Time                `json:"last"` // the step that was written
	Authority routing.RoutingAuthority `json:"routing_authority"`
	At        time.Time                `json:"folded"` // store time
	Replicas  int                      `json:"replicas"`
	Written   int                      `json:"written"`
	Deleted   int                      `json:"gone,omitempty"`
	// Attempt counts how often Redis lost the write. Each attempt needs its own operation ID,
	// because repeating a completed operation writes nothing.
	Attempt int `json:"again,omitempty"`
}

// SettlerConfig configures a Settler.
type SettlerConfig struct {
	Service *Service
	Writer  *feed.Store // nil disables the Settler on this edge
	Table   orders.Table
	// SyncStates writes the porting states that an order owes its records; see orders.Records.Sync.
	SyncStates func(ctx context.Context, o *orders.Order, open []orders.Order, scan bool) error
	Interval   time.Duration // before work that could not be completed is checked again
}

// Settler ends cutovers: it writes their final authority to the number records, waits for the grace
// period, verifies the records and drops the timeline. Every step can be repeated.
type Settler struct {
	cfg         SettlerConfig
	settlements *docstore.Collection[Settlement]
	scanned     time.Time
}

// NewSettler returns a Settler and claims its documents in store.
func NewSettler(store *docstore.Store, cfg SettlerConfig) *Settler {
	return &Settler{cfg: cfg, settlements: docstore.Claim[Settlement](store, settlementKind, nil).PartOf(orders.PlanKind)}
}

// Worker returns the settler's job.
func (w *Settler) Worker() docstore.Worker {
	return docstore.Worker{Name: "settle", Lease: "settler", On: []string{orders.OrderKind, orders.PlanKind, settlementKind, docstore.ChainTopic},
		Enabled: func() bool { return w.cfg.Writer != nil }, Run: w.Settle}
}

// Settle makes one pass over the open orders. It is not safe for concurrent use.
func (w *Settler) Settle(ctx context.Context, pass *docstore.Pass) error {
	s := w.cfg.Service
	open, err := s.cfg.Orders.Orders().Open(ctx)
	if err != nil || len(open) == 0 {
		return err
	}
	scan := time.Since(w.scanned) >= tableInterval
	if scan {
		w.scanned = time.Now()
	}
	pass.At(s.now().Add(tableInterval - time.Since(w.scanned)))
	var errs []error
	for i := range open {
		errs = append(errs, w.cfg.SyncStates(ctx, &open[i], open, scan))
	}
	var ids []string
	candidates, err := s.Live(ctx, func(st *State) bool {
		keep := st.Timeline() != nil && recordsFollow(st.Order())
		if keep {
			ids = append(ids, string(st.ID()))
		}
		return keep
	})
	settlements, lookupErr := w.settlements.Lookup(ctx, ids)
	var ready []cutover.ID
	for i := range settlements {
		st, last := candidates[i], candidates[i].Timeline().Last()
		if !s.Passed(last) {
			pass.At(last)
		}
		pass.Due(settlements[i].Value.At.Add(s.Rules().SettleGrace), s.now())
		if w.nextStep(st, &settlements[i].Value) == noStep || !pass.Held(ctx) {
			continue
		}
		pass.At(s.now().Add(w.cfg.Interval))
		done, err := w.advance(ctx, string(st.ID()))
		if errs = append(errs, err); done {
			ready = append(ready, st.ID())
		}
	}
	return errors.Join(append(errs, err, lookupErr, w.dropTimelines(ctx, ready))...)
}

// dropTimelines drops cutovers in one revision. If an edge refuses that, it drops them one by one.
// The sweeper records the result in the orders.
func (w *Settler) dropTimelines(ctx context.Context, ids []cutover.ID) error {
	if len(ids) == 0 {
		return nil
	}
	bounded, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	_, err := w.cfg.Service.cfg.Fleet.Apply(bounded, runner.NewRevisionID(), docstore.System, runner.SettleEdit(ids...))
	var rejected *runner.NotAcceptedError
	if len(ids) > 1 && errors.As(err, &rejected) && len(rejected.Silent) == 0 {
		err = nil
		for _, id := range ids {
			// The earlier attempts took time, so check again that it is ready.
			done, checkErr := w.advance(ctx, string(id))
			if err = errors.Join(err, checkErr); done {
				err = errors.Join(err, w.dropTimelines(ctx, []cutover.ID{id}))
			}
		}
		return err
	}
	if err != nil {
		return fmt.Errorf("the number records of %v were updated, but the cutovers could not be removed from the schedule: %w", ids, err)
	}
	return nil
}

// settleStep is what the settler does next for a cutover.
type settleStep int

const (
	noStep       settleStep = iota
	writeRecords            // write the authority of the last step to the number records
	checkRecords            // read the records from Redis, because this edge's table disagrees
	endCutover              // read them once more and drop the timeline
)

// settleable reports that no further step of an order's cutover is expected. One that was rolled
// back is still needed while the network routes the numbers to us.
func settleable(o *order.Order) bool {
	switch live := o.Live; {
	case live == nil:
		return false
	case live.Phase == order.RolledBack:
		return !o.PortingState.ComesToUs() || o.PortingState == routing.SnapbackPending || o.PortingState == routing.SnappedBack
	case live.Phase != order.Flipped:
		return false
	case live.Purpose.Switches():
		return true
	case live.Purpose == order.Arrive:
		return o.PortingState == routing.Ported || o.PortingState == routing.CPRActive
	case live.Purpose == order.Return:
		return o.PortingState == routing.SnappedBack || o.PortingState == routing.ROCReversed
	}
	return o.PortingState == routing.PortedOut
}

// recordsFollow reports that the number records should show the last step of an order's cutover.
// That includes one that was rolled back and keeps its timeline: the records may already show the
// flip, and it can be armed again only from the side that they name.
func recordsFollow(o *order.Order) bool {
	return settleable(o) || o.Live != nil && o.Live.Phase == order.RolledBack
}

// settleStep decides the next step. passed reports that the last turn has passed on every clock,
// recorded that this edge's table shows its authority, and graceOver that the records were written
// long enough ago.
func (st *State) settleStep(done *Settlement, passed, recorded, graceOver bool) settleStep {
	o, live, tl := st.Order(), st.Live(), st.Timeline()
	if live == nil || tl == nil || !passed || st.Status.Pending != nil || !recordsFollow(o) {
		return noStep
	}
	// Ending a flip whose rollback is not in the order yet would record the flip as settled.
	upToDate := live.Phase != order.Flipped || tl.Final() == st.Plan().Purpose.To()
	switch {
	case !done.Last.Equal(tl.Last()):
		return writeRecords
	case settleable(o) && upToDate && graceOver:
		return endCutover
	case !recorded:
		return checkRecords
	}
	return noStep
}

func (w *Settler) nextStep(st *State, done *Settlement) settleStep {
	s, tl := w.cfg.Service, st.Timeline()
	if tl == nil {
		return noStep
	}
	// An edge that was paused while it wrote an earlier step may have overwritten a later one.
	recorded := !slices.ContainsFunc(st.Order().Numbers, func(n routing.PublicNumber) bool {
		r, ok := w.cfg.Table.Get(n)
		return ok && r.RoutingAuthority != tl.Final()
	})
	return st.settleStep(done, s.Passed(tl.Last()), recorded, !s.now().Before(done.At.Add(s.Rules().SettleGrace)))
}

// advance takes the next step for one cutover and reports whether its timeline can be dropped.
func (w *Settler) advance(ctx context.Context, id string) (ready bool, err error) {
	st, err := w.cfg.Service.State(ctx, id)
	if err != nil {
		return false, err
	}
	doc, err := w.settlements.Get(ctx, id)
	if err != nil {
		return false, err
	}
	step := w.nextStep(st, &doc.Value)
	switch step {
	case noStep:
		return false, nil
	case writeRecords:
		return false, w.WriteRecords(ctx, st, doc)
	}
	wrong, first := 0, ""
	err = w.cfg.Writer.Holders(ctx, st.Order().Numbers, func(n routing.PublicNumber, holder routing.RoutingAuthority) {
		if holder != st.Timeline().Final() {
			if wrong++; first == "" {
				first = fmt.Sprintf("the record of %s has routing_authority %s", n, holder)
			}
		}
	})
	if err != nil || wrong == 0 {
		return err == nil && step == endCutover, err
	}
	doc.Value = Settlement{Attempt: doc.Value.Attempt + 1} // start over
	_, err = w.settlements.Put(ctx, doc, st.Note("folding_lost", docstore.System, docstore.Detail(docstore.Fields{"numbers": wrong, "first": first})))
	return false, err
}

// WriteRecords writes the final authority of st to the number records, waits for the replicas, and
// updates doc. It fails with a conflict if doc has changed.
func (w *Settler) WriteRecords(ctx context.Context, st *State, doc docstore.Doc[Settlement]) error {
	tl, o, purpose := st.Timeline(), st.Order(), st.Plan().Purpose
	serving := o.LosingProvider // a switch names no providers, and leaves the record's
	if tl.Final() == purpose.To() && purpose != order.Return {
		serving = o.GainingProvider
	}
	operation := fmt.Sprintf("settle/%s/%d", tl.ID, tl.Last().UnixMicro())
	if doc.Value.Attempt > 0 {
		operation += fmt.Sprintf("/%d", doc.Value.Attempt)
	}
	result, err := w.cfg.Writer.Settle(ctx, operation, o.Numbers, tl.Final(), serving)
	if err != nil {
		return err
	}
	if len(result.Refused) > 0 {
		return fmt.Errorf("cutover %s: updates to %d number records were rejected: %w", tl.ID, len(result.Refused), result.Refused[0].Err)
	}
	have, connected, err := w.cfg.Writer.Spread(ctx, o.Numbers, replicationTimeout)
	if err != nil {
		return err
	}
	if have < connected {
		return fmt.Errorf("cutover %s: %d of %d replicas do not have the updated number records yet", tl.ID, connected-have, connected)
	}
	doc.Value = Settlement{Last: tl.Last(), Authority: tl.Final(), At: w.cfg.Service.now(), Replicas: have, Written: result.Written, Deleted: result.Gone, Attempt: doc.Value.Attempt}
	_, err = w.settlements.Put(ctx, doc, st.Note("folded", docstore.System, docstore.Detail(doc.Value)))
	return err
}
