// Package orders stores port orders and their cutover plans, and applies events to them by the
// rules of package order.
//
// It writes orders, plans, order details, customer messages and rehearsals, and it keeps the
// porting_state of number records in step with orders. It never proposes a revision.
package orders

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Kinds of documents that workers in other packages subscribe to.
const (
	OrderKind = "orders"
	PlanKind  = "plans"
)

// Clock reads store time with its error bound.
type Clock interface{ Now() routing.Interval }

// Table is read access to this edge's number records.
type Table interface {
	Get(routing.PublicNumber) (routing.Number, bool)
	Range(func(routing.Number) bool)
}

// Service owns orders, plans and details. It is safe for concurrent use.
type Service struct {
	orders          *docstore.Collection[OrderData]
	plans           *docstore.Collection[PlanData]
	details         *docstore.Collection[order.Details]
	messenger       *Messenger
	clock           Clock
	table           Table
	journal         docstore.Journal
	unlessRestoring func(ctx context.Context, notFound error) error
	log             *docstore.Log
}

// New returns a Service and claims its documents in store.
func New(store *docstore.Store, clock Clock, table Table) *Service {
	s := &Service{
		unlessRestoring: store.UnlessRestoring,
		orders:          docstore.Claim(store, OrderKind, (*OrderData).Finished),
		plans:           docstore.Claim(store, PlanKind, func(p *PlanData) bool { return p.Ended != "" }),
		details:         docstore.Claim(store, detailsKind, hasNoParent).PartOf(OrderKind),
		clock:           clock, table: table, journal: store.Journal(), log: store.Log(),
	}
	s.messenger = newMessenger(store, s.Orders(), s.Details())
	return s
}

// Orders returns read access to the orders.
func (s *Service) Orders() docstore.Reader[OrderData] { return s.orders.Reader() }

// Plans returns read access to the plans.
func (s *Service) Plans() docstore.Reader[PlanData] { return s.plans.Reader() }

// Details returns read access to the details of orders.
func (s *Service) Details() docstore.Reader[order.Details] { return s.details.Reader() }

// Messenger returns the sender of customer messages.
func (s *Service) Messenger() *Messenger { return s.messenger }

func (s *Service) now() time.Time { return s.clock.Now().Mid().UTC() }

// Get returns an order, or an UnknownOrder error.
func (s *Service) Get(ctx context.Context, id string) (Order, error) {
	o, err := s.orders.Get(ctx, id)
	if err == nil && !o.Exists() {
		err = s.unlessRestoring(ctx, errUnknownOrder(id))
	}
	return o, err
}

// GetCutover returns the plan of a cutover and its order, or an UnknownCutover or UnknownOrder error.
func (s *Service) GetCutover(ctx context.Context, id string) (o Order, p Plan, err error) {
	if p, err = s.plans.Get(ctx, id); err != nil {
		return o, p, err
	}
	if !p.Exists() {
		return o, p, s.unlessRestoring(ctx, Errorf(UnknownCutover, "cutover %.80s not found; to list cutovers: cutoverctl cutovers", id))
	}
	o, err = s.Get(ctx, string(p.Value.Plan.Order))
	return o, p, err
}

// Record applies an event to the current version of an order.
func (s *Service) Record(ctx context.Context, who, id string, ev order.Event) (Order, []order.Effect, error) {
	var effects []order.Effect
	var note ledger.Note
	o, err := s.orders.Update(ctx, id, func(o *Order) (_ ledger.Note, err error) {
		if !o.Exists() {
			return note, errUnknownOrder(id)
		}
		effects, note, err = s.step(o, who, ev)
		return note, err
	})
	if err != nil {
		return o, nil, err
	}
	s.announce(ctx, o, note.Cutover, effects)
	return o, effects, nil
}

// Apply applies an event to an order as it was read, and closes the request for the given revision
// in the same write. Either may be zero. It fails with a conflict if the order has changed.
func (s *Service) Apply(ctx context.Context, o Order, who string, ev order.Event, closes cutover.RevisionID) (_ Order, effects []order.Effect, err error) {
	o.Value.Requests = slices.DeleteFunc(slices.Clone(o.Value.Requests), func(q Request) bool { return q.Revision == closes })
	var note ledger.Note
	if ev != nil {
		if effects, note, err = s.step(&o, who, ev); err != nil {
			return o, nil, err
		}
	}
	if o, err = s.orders.Put(ctx, o, note); err != nil || ev == nil {
		return o, nil, err
	}
	s.announce(ctx, o, note.Cutover, effects)
	return o, effects, nil
}

// step changes o by one event and returns the journal entry for it.
func (s *Service) step(o *Order, who string, ev order.Event) ([]order.Effect, ledger.Note, error) {
	v, live := &o.Value, o.Value.Order.Live
	next, effects, err := v.Order.Step(ev, s.now())
	if err != nil {
		return nil, ledger.Note{}, err
	}
	v.Order, v.Owed = next, slices.Clone(v.Owed)
	v.consumeApprovals(ev, live, s.clock.Now().Latest)
	if _, rescheduled := ev.(order.ArmCommitted); rescheduled || next.Live == nil || next.Live.Phase == order.Flipped || next.Live.Phase == order.Arming {
		v.Hold = nil
	}
	var says, pages []string
	for _, e := range effects {
		switch e := e.(type) {
		case order.SetState:
			v.Owed = append(v.Owed, e.Path)
		case order.Tell:
			says = append(says, inZone(&next, e.Text))
		case order.Page:
			pages = append(pages, inZone(&next, e.Text))
		}
	}
	fields := docstore.Fields{"porting_state": next.PortingState, "says": says, "pages": pages}
	if text, err := order.EncodeEvent(ev); err == nil && len(text) < 16<<10 {
		fields["event"] = json.RawMessage(text)
	}
	note := ledger.Note{Kind: order.EventName(ev), Who: who, Order: o.ID, Detail: docstore.Detail(fields)}
	if next.Live != nil {
		note.Cutover = next.Live.Cutover
	} else if live != nil {
		note.Cutover = live.Cutover
	}
	return effects, note, nil
}

// announce publishes the effects of an event and queues customer messages. Failures are only
// logged: the journal has the same text, and the messenger catches up.
func (s *Service) announce(ctx context.Context, o Order, of cutover.ID, effects []order.Effect) {
	for _, e := range effects {
		what, text, page := "", "", false
		switch e := e.(type) {
		case order.Tell:
			what, text = e.What, e.Text
		case order.Page:
			what, text, page = e.What, e.Text, true
		default:
			continue
		}
		note := ledger.Note{Kind: what, Cutover: of, Order: o.ID, Detail: docstore.Detail(docstore.Fields{"text": inZone(&o.Value.Order, text), "page": page})}
		if page {
			s.log.Alert(note)
		}
		s.log.Failure("cannot publish event", s.journal.Publish(ctx, what, "order/"+o.ID+"/"+what+"/"+o.Revision.String(), note), "kind", what)
	}
	err := s.messenger.queue(ctx, o)
	s.log.Failure("cannot queue customer message", err, "order", o.ID)
}

// inZone rewrites the times in text to the zone of the order's FOC date, with UTC next to them.
func inZone(o *order.Order, text string) string {
	if o.FOC == nil {
		return text
	}
	zone, err := time.LoadLocation(o.FOC.Due.Zone)
	if err != nil {
		return text
	}
	return order.InZone(text, zone)
}

// AddRequest stores an open request in its order.
func (s *Service) AddRequest(ctx context.Context, id string, q Request, note ledger.Note) error {
	_, err := s.orders.Update(ctx, id, func(o *Order) (ledger.Note, error) {
		if !o.Exists() {
			return note, errUnknownOrder(id)
		}
		o.Value.Requests = append(slices.Clone(o.Value.Requests), q)
		return note, nil
	})
	return err
}

// SetHold stores or removes the hold of an order's cutover.
func (s *Service) SetHold(ctx context.Context, id string, hold *Hold, note ledger.Note) error {
	_, err := s.orders.Update(ctx, id, func(o *Order) (ledger.Note, error) {
		if !o.Exists() {
			return note, errUnknownOrder(id)
		}
		o.Value.Hold = hold
		return note, nil
	})
	return err
}

// SetEnded records how the cutover of a plan ended; the empty string reopens it. It fails with a
// conflict if the plan has changed.
func (s *Service) SetEnded(ctx context.Context, p Plan, ended string) (err error) {
	if p.Value.Ended != ended {
		p.Value.Ended = ended
		_, err = s.plans.Put(ctx, p, ledger.Note{})
	}
	return err
}
