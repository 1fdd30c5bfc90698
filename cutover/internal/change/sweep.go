package change

import (
	"context"
	"errors"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

const tidyInterval = 10 * time.Minute

// Sweeper reconciles cutovers that no request is waiting for: their time has come, or the edge that
// asked for a change has crashed.
type Sweeper struct {
	Service *Service
	// Adopt gives an order without a porting state that of its records.
	Adopt func(context.Context, orders.Order) error
	// Tidy removes the number index of cutovers that have ended.
	Tidy func(context.Context) error
	// Interval is how long an open request is left to the edge that made it, and the delay between
	// checks of conditions that send no notification.
	Interval time.Duration
}

// Worker returns the sweeper's job.
func (w *Sweeper) Worker() docstore.Worker {
	var tidied time.Time
	return docstore.Worker{Name: "sweep", Lease: "clerk", On: []string{orders.OrderKind, orders.PlanKind, docstore.ChainTopic},
		Run: func(ctx context.Context, pass *docstore.Pass) error {
			err := w.Sweep(ctx, pass)
			if time.Since(tidied) >= tidyInterval {
				tidied = time.Now()
				w.Service.log.Failure("cannot clean up the number index", w.Tidy(ctx))
			}
			pass.At(w.Service.now().Add(tidyInterval - time.Since(tidied)))
			return err
		}}
}

// Sweep makes one pass. It reads Redis only for cutovers that need work, and one that fails does
// not hold up the others.
func (w *Sweeper) Sweep(ctx context.Context, pass *docstore.Pass) error {
	s := w.Service
	open, err := s.cfg.Orders.Orders().Open(ctx)
	if err != nil {
		return err
	}
	var errs []error
	due, wanted := map[cutover.ID]bool{}, map[cutover.ID]bool{}
	for i := range open {
		o, live := &open[i], open[i].Value.Order.Live
		if live != nil {
			wanted[live.Cutover] = true
		} else if o.Value.Order.PortingState == routing.NoPort {
			errs = append(errs, w.Adopt(ctx, *o))
			pass.At(s.now().Add(w.Interval))
		}
		undecided := live != nil && (live.Phase == order.Arming || live.Phase == order.Cancelling)
		if !undecided && len(o.Value.Requests) == 0 {
			continue
		}
		if age := s.now().Sub(o.Written()); age.Abs() < w.Interval { // negative if the clock was set back
			pass.At(o.Written().Add(w.Interval))
			continue
		}
		for _, q := range o.Value.Requests {
			due[q.Cutover] = true
		}
		if live != nil {
			due[live.Cutover] = true
		}
	}
	passed := s.cfg.Clock.Now().After // reading the clock takes system calls
	changed, err := s.Live(ctx, func(st *State) bool {
		if tl := st.Timeline(); tl != nil && !passed(tl.Last()) {
			pass.At(tl.Last())
		}
		return st.timelineEvent(passed) != nil
	})
	if err != nil {
		return err
	}
	for _, st := range changed {
		due[st.ID()] = true
	}
	for id := range due {
		pass.At(s.now().Add(w.Interval))
		if err := w.reconcile(ctx, string(id)); Unconfirmed(err) {
			return err
		} else if errs = append(errs, err); !pass.Held(ctx) {
			break
		}
	}
	return errors.Join(append(errs, w.dropOrphans(ctx, pass, wanted))...)
}

func (w *Sweeper) reconcile(ctx context.Context, id string) error {
	s := w.Service
	st, err := s.Reconcile(ctx, id)
	if err != nil || st.Recorded() != order.Cancelling || s.now().Sub(st.OrderDoc.Written()) <= Timeout/4 { // an edge may still be at it
		return err
	}
	_, known, err := s.requestCancel(ctx, docstore.System, id, "retrying the cancellation")
	if err == nil {
		_, err = s.reconcile(ctx, id, known)
	}
	return err
}

// dropOrphans drops cutovers that have no steps and no order. They remain when an edge crashes
// between canceling and dropping.
func (w *Sweeper) dropOrphans(ctx context.Context, pass *docstore.Pass, wanted map[cutover.ID]bool) error {
	s := w.Service
	revision := s.cfg.Fleet.Pair().Committed
	if revision == nil {
		return nil // this edge is rejoining under a new identity
	}
	var errs []error
	for _, tl := range revision.Schedule {
		if len(tl.Turns) > 0 || wanted[tl.ID] {
			continue
		}
		// Read directly: an order that is missing from the cache may just be unreadable.
		o, plan, err := s.cfg.Orders.GetCutover(ctx, string(tl.ID))
		live := o.Value.Order.Live
		switch {
		case orders.HasCode(err, orders.UnknownCutover), live != nil && live.Cutover == tl.ID:
		case err != nil && !orders.HasCode(err, orders.UnknownOrder):
			errs = append(errs, err)
		case pass.Due(plan.Written().Add(RequestTTL), s.now()):
			s.drop(ctx, docstore.System, tl.ID)
			pass.At(s.now().Add(w.Interval))
		}
	}
	return errors.Join(errs...)
}
