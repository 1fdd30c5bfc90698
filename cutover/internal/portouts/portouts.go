// Package portouts tracks other carriers' requests for our numbers, reminds operators to answer
// them, and delivers the answers. The rules are in package portout.
//
// It writes customers' records and port-out requests. Each request has a port order with the same ID, which it creates and advances
// through package orders. The request is a separate document because earlier releases reject an
// order with unknown keys.
package portouts

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/routing"
)

const requestKind = "port_outs"

// Error codes of this package.
const (
	UnknownRequest orders.Code = "no_port_out"
	Unreachable    orders.Code = "carrier_not_reached" // the answer must be given outside this service
)

// Request is a stored port-out request.
type Request = docstore.Doc[portout.Request]

// Orders is the part of orders.Service that this package uses.
type Orders interface {
	Orders() docstore.Reader[orders.OrderData]
	Submit(ctx context.Context, who string, file order.File, dryRun bool) (orders.Order, orders.Plan, error)
	Apply(ctx context.Context, o orders.Order, who string, ev order.Event, closes cutover.RevisionID) (orders.Order, []order.Effect, error)
}

// Config configures a Service. All fields are required.
type Config struct {
	Orders        Orders
	Table         orders.Table
	Carriers      portout.Carriers
	RequireWriter func(context.Context) error
	Policy        func() order.Policy
	Interval      time.Duration // between checks of the number table for an order that waits on it
}

// Service handles port-out requests. It is safe for concurrent use.
type Service struct {
	cfg      Config
	requests *docstore.Collection[portout.Request]
	accounts *docstore.Collection[portout.Account]
	journal  docstore.Journal
	log      *docstore.Log
	now      func() time.Time
	waiting  atomic.Int32 // carriers' questions that are held open
}

// New returns a Service and claims its documents in store.
func New(store *docstore.Store, cfg Config) *Service {
	finished := func(r *portout.Request) bool { return !r.Owed && !undelivered(r) && r.NextReminder().IsZero() }
	keys := func(r *portout.Request) []docstore.Key { return []docstore.Key{carrierRequest(r.Carrier, r.ID)} }
	return &Service{cfg: cfg, requests: docstore.Claim(store, requestKind, finished).PartOf(orders.OrderKind).IndexBy(keys),
		accounts: docstore.Claim[portout.Account](store, accountKind, nil), journal: store.Journal(), log: store.Log(), now: store.Now}
}

func carrierRequest(name, id string) docstore.Key { return docstore.Key{Scope: name, Value: id} }

func undelivered(r *portout.Request) bool { return r.Answer != nil && r.Answer.Told.IsZero() }
func delivered(r *portout.Request) bool   { return r.Answer != nil && !r.Answer.Told.IsZero() }

// Requests returns read access to the requests, by order.
func (s *Service) Requests() docstore.Reader[portout.Request] { return s.requests.Reader() }

// Entry is a request as an operator or a carrier reports it.
type Entry struct {
	Carrier, ID, SupportKey string
	Numbers                 []string // numbers and ranges; optional if the order exists
	GainingProvider         string
	Received                *time.Time // default: now
	Until                   string     // the deadline for an answer; default: the carrier's
	CallsBack               bool       // the carrier fetches the answer through its webhook
	review                  *portout.Review
}

// Enter stores a request under the given order, and creates that order if necessary.
func (s *Service) Enter(ctx context.Context, who, id string, in Entry) (err error) {
	r := portout.Request{Carrier: in.Carrier, ID: in.ID, Key: in.SupportKey, Received: s.now().Truncate(time.Second), Owed: true, Calls: in.CallsBack}
	if in.Received != nil {
		r.Received = in.Received.UTC()
	}
	if in.Until == "" {
		r.Until, _ = portout.Patience(in.Carrier, r.Received)
	} else if r.Until, err = parseDeadline(in.Until); err != nil {
		return err
	}
	if err := r.Check(); err != nil {
		return &orders.Error{Code: orders.Invalid, Message: "the request is invalid; fix the listed errors", Details: err}
	}
	if err := s.cfg.RequireWriter(ctx); err != nil {
		return err
	}
	doc, err := s.requests.Get(ctx, id)
	if err != nil {
		return err
	}
	switch old := &doc.Value; {
	case !doc.Exists():
	case old.ID != r.ID && !delivered(old):
		return orders.Errorf(orders.Refused, "order %s already has a port-out request, and the response to it has not reached %s yet; use a separate order for the new request", id, old.Carrier)
	case old.ID == r.ID && (r.ID != "" || !delivered(old)): // without an ID, anything after an answer is a new request
		r = merge(old, r, in.Received != nil || in.Until != "")
	}
	if err := s.ensureOrder(ctx, who, id, &in); err != nil {
		return err
	}
	r.Review = cmp.Or(r.Review, in.review)
	doc.Value = r
	doc, err = s.requests.Put(ctx, doc, ledger.Note{Kind: "port_out_asked", Who: who, Order: id,
		Detail: docstore.Detail(docstore.Fields{"carrier": r.Carrier, "request": r.ID, "until": r.Until.UTC, "gaining_provider": in.GainingProvider})})
	if err != nil {
		return err
	}
	return s.advanceOrder(ctx, who, doc)
}

// merge combines a request with its earlier entry. The answer is kept: a refusal that has not been
// delivered yet must not get lost.
func merge(old *portout.Request, r portout.Request, dated bool) portout.Request {
	r.Review = old.Review
	r.Proposed, r.Answer, r.Failed, r.Calls = old.Proposed, old.Answer, old.Failed, old.Calls || r.Calls
	if !dated && r.Carrier == old.Carrier {
		r.Received, r.Until = old.Received, old.Until
	}
	if r.Until.Same(old.Until) { // a new deadline restarts the reminders
		r.Reminded = old.Reminded
	}
	return r
}

// parseDeadline parses an RFC 3339 time, or a wall time with its zone.
func parseDeadline(text string) (order.Wall, error) {
	if at, err := time.Parse(time.RFC3339, text); err == nil {
		return order.Wall{Local: at.UTC().Format("2006-01-02T15:04:05"), Zone: "UTC", UTC: at.UTC()}, nil
	}
	w, err := order.ParseWall(text)
	if err != nil {
		return w, err
	}
	return w.Resolve(time.LoadLocation)
}

// ensureOrder creates or updates the order of a request from its numbers and their records.
func (s *Service) ensureOrder(ctx context.Context, who, id string, in *Entry) error {
	doc, err := s.cfg.Orders.Orders().Get(ctx, id)
	old := &doc.Value.Order
	switch {
	case err != nil:
		return err
	case doc.Exists() && old.Kind != order.PortOut:
		return orders.Errorf(orders.Refused, "order %s is a port-in; a port-out request needs a separate order", id)
	case doc.Exists() && len(in.Numbers) == 0:
		return nil
	case len(in.Numbers) == 0:
		return orders.Errorf(orders.Invalid, "numbers: missing; order %.80s does not exist yet, so list the numbers that the gaining carrier requested", id)
	}
	numbers, err := orders.ParseNumbers(in.Numbers)
	if err != nil {
		return err
	}
	o := order.Order{ID: order.ID(id), Kind: order.PortOut, NumberType: routing.Local, Numbers: numbers, Scope: cmp.Or(old.Scope, order.Partial),
		LosingProvider: routing.ProviderID(in.Carrier), GainingProvider: cmp.Or(routing.ProviderID(in.GainingProvider), old.GainingProvider, "unknown"),
		Checklist: old.Checklist, Note: old.Note}
	if numbers[0].TollFree() {
		o.NumberType = routing.TollFree
	}
	if r, ok := s.cfg.Table.Get(numbers[0]); ok {
		o.NumberType, o.LosingProvider, o.CustomerAssignment = cmp.Or(r.NumberType, o.NumberType), cmp.Or(r.CurrentServingProvider, o.LosingProvider), r.CustomerAssignment
	}
	_, _, err = s.cfg.Orders.Submit(ctx, who, order.File{Order: &o}, false)
	return err
}

// Refuse answers a request with a refusal. manual reports that the operator has already given the
// answer to the carrier.
func (s *Service) Refuse(ctx context.Context, by order.Person, id string, reason portout.Reason, text string, manual bool) error {
	return s.answer(ctx, by.Name, id, manual, func(r portout.Request) (portout.Request, error) { return r.Refuse(by, reason, text, s.now()) })
}

// Release answers a request with a release, or proposes one if a second person must agree.
func (s *Service) Release(ctx context.Context, by order.Person, id, text string, manual bool) error {
	return s.answer(ctx, by.Name, id, manual, func(r portout.Request) (portout.Request, error) { return r.Release(by, text, s.now(), s.cfg.Policy()) })
}

// answer stores an answer and then delivers it, so that another edge can deliver it after a crash.
func (s *Service) answer(ctx context.Context, who, id string, manual bool, step func(portout.Request) (portout.Request, error)) error {
	if err := s.cfg.RequireWriter(ctx); err != nil {
		return err
	}
	doc, err := s.requests.Update(ctx, id, func(doc *Request) (note ledger.Note, err error) {
		if !doc.Exists() {
			return note, orders.Errorf(UnknownRequest, "order %.80s has no port-out request; to record one: cutoverctl orders port-out %.80s --carrier NAME", id, id)
		}
		r, err := step(doc.Value)
		switch {
		case err != nil:
			return note, orders.Errorf(orders.Refused, "order %s: %s", id, err)
		case r.Answer != nil && manual:
			r = r.Told(s.now(), true)
		case r.Answer != nil && !s.canDeliver(&r):
			return note, orders.Errorf(Unreachable, "no API access to %s is configured. Respond to request %s in the carrier's portal or by phone before %s, then repeat this command with --told",
				r.Carrier, cmp.Or(r.ID, r.Key, id), r.Until)
		}
		kind, fields := "port_out_proposed", docstore.Fields{"carrier": r.Carrier, "request": r.ID}
		if a := r.Answer; a != nil {
			if kind = "port_out_refused"; a.Release {
				kind = "port_out_released"
			}
			fields["reason"], fields["text"], fields["with"], fields["by_hand"] = a.Reason, a.Text, a.With, a.Hand
		}
		doc.Value = r
		return ledger.Note{Kind: kind, Who: who, Order: id, Detail: docstore.Detail(fields)}, nil
	})
	if err != nil || doc.Value.Answer == nil {
		return err
	}
	return s.Deliver(ctx, who, doc)
}

func (s *Service) canDeliver(r *portout.Request) bool {
	if r.Calls {
		return s.now().Before(r.Until.UTC)
	}
	return r.ID != "" && s.cfg.Carriers.Reaches(r.Carrier)
}

const deliverTimeout = 10 * time.Second

// Deliver sends the answer of a request to its carrier and advances the order. A temporary failure
// is not an error: the worker retries.
func (s *Service) Deliver(ctx context.Context, who string, doc Request) error {
	r := &doc.Value
	if !undelivered(r) {
		return s.advanceOrder(ctx, who, doc)
	}
	if r.Calls {
		return nil // the carrier fetches it
	}
	bounded, cancel := context.WithTimeout(ctx, deliverTimeout)
	defer cancel()
	err := s.cfg.Carriers.Tell(bounded, r)
	var rejected *portout.NotTakenError
	if errors.As(err, &rejected) {
		_, err := s.saveResult(ctx, doc, func(current Request) (Request, error) {
			current.Value = current.Value.NotTaken(rejected.Why)
			return s.alert(ctx, who, current, "port_out_not_taken", doc.Revision.String())
		})
		return docstore.IgnoreConflict(err)
	}
	if s.log.Failure("cannot deliver port-out answer", err, "carrier", r.Carrier, "order", doc.ID); err != nil {
		return nil
	}
	return s.markDelivered(ctx, who, doc)
}

func (s *Service) markDelivered(ctx context.Context, who string, doc Request) (err error) {
	if undelivered(&doc.Value) {
		note := ledger.Note{Kind: "port_out_told", Who: who, Order: doc.ID, Detail: docstore.Detail(docstore.Fields{"carrier": doc.Value.Carrier})}
		doc, err = s.saveResult(ctx, doc, func(current Request) (Request, error) {
			current.Value = current.Value.Told(s.now(), false)
			return s.requests.Put(ctx, current, note)
		})
		if err != nil {
			return docstore.IgnoreConflict(err) // the edge that came first continues
		}
	}
	return s.advanceOrder(ctx, who, doc)
}

// saveResult calls save to store the result of sending the answer in doc. If another write, such as a
// reminder, came first, it retries as long as the same answer is waiting for delivery.
func (s *Service) saveResult(ctx context.Context, doc Request, save func(Request) (Request, error)) (Request, error) {
	for sent := doc.Value.Answer; ; {
		saved, saveErr := save(doc)
		if !docstore.IsConflict(saveErr) {
			return saved, saveErr
		}
		var err error
		if doc, err = s.requests.Get(ctx, doc.ID); err != nil || !undelivered(&doc.Value) || !doc.Value.Answer.At.Equal(sent.At) {
			return doc, cmp.Or(err, saveErr)
		}
	}
}

// advanceOrder brings the porting state of an order in line with its request.
func (s *Service) advanceOrder(ctx context.Context, who string, doc Request) error {
	r := &doc.Value
	for r.Owed {
		o, err := s.cfg.Orders.Orders().Get(ctx, doc.ID)
		if err != nil || !o.Exists() {
			return err
		}
		state := o.Value.Order.PortingState
		ev := r.Follow(state)
		if (state == routing.Ported || state == routing.CPRActive) && (r.Answer == nil || r.Answer.Release) {
			if orders.CommonState(s.cfg.Table, o.Value.Order.Numbers) != routing.Settled {
				return nil // retried until the port that brought the numbers here has settled
			}
			ev = order.Advanced{To: routing.Settled}
		}
		if ev != nil {
			_, _, err = s.cfg.Orders.Apply(ctx, o, who, ev, "")
		}
		var refused *order.Refused
		if ev == nil || errors.As(err, &refused) {
			s.log.Failure("cannot advance port-out order", err, "order", doc.ID)
			r.Owed = false
			_, err = s.requests.Put(ctx, doc, ledger.Note{})
		}
		if err = docstore.IgnoreConflict(err); err != nil {
			return err
		}
	}
	return nil
}

// alert pages an operator with the summary of a request, once per key, and then stores the request.
// After a crash in between, the next edge repeats both and the key suppresses the duplicate.
func (s *Service) alert(ctx context.Context, who string, doc Request, kind, key string) (Request, error) {
	note := docstore.Alert(kind, Summary(doc.ID, &doc.Value, s.now()))
	note.Who, note.Order = who, doc.ID
	if err := s.journal.Page(ctx, "order", "order/"+doc.ID+"/order."+kind+"/"+key, note); err != nil {
		return doc, err
	}
	return s.requests.Put(ctx, doc, note)
}
