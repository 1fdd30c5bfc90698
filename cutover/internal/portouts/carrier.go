package portouts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/routing"
)

// MaxWaiting bounds the questions that are held open at once. A carrier repeats the others.
const MaxWaiting = 32

const (
	maxAge          = 60 * 24 * time.Hour // of a request that can still complete
	maxEntryDelay   = 48 * time.Hour      // between a request and an undated entry by an operator
	questionTimeout = 25 * time.Second    // Bandwidth waits for 30 s
	questionPoll    = 200 * time.Millisecond
	questionWindow  = time.Hour // a question that is repeated within it is the same request
)

// Observe updates the request that a carrier reports. An unknown one that needs an answer gets an
// order. name is the carrier's configured name, and kind its API.
func (s *Service) Observe(ctx context.Context, name, kind string, reported *carrier.PortOut) error {
	known, err := s.requests.ByKey(ctx, carrierRequest(name, reported.ID))
	if err != nil {
		return err
	}
	if len(known) > 0 {
		return s.update(ctx, known[0], reported)
	}
	// An operator may have entered it without the carrier's ID.
	if known, err = s.requests.ByKey(ctx, carrierRequest(name, "")); err != nil {
		return err
	}
	doc, err := s.findByNumbers(ctx, known, reported, func(r *portout.Request) bool { return couldBe(r, reported) })
	if err != nil {
		return err
	}
	if !doc.Exists() {
		return s.adopt(ctx, name, kind, reported)
	}
	doc.Value.ID, doc.Value.Key, doc.Value.Calls = reported.ID, cmp.Or(doc.Value.Key, reported.Key), reported.Calls
	if doc, err = s.requests.Put(ctx, doc, ledger.Note{}); err != nil {
		return err
	}
	return s.update(ctx, doc, reported)
}

// couldBe reports whether a request without an ID can be the reported one, judging by states and
// dates. An earlier or later request for the same numbers needs its own answer.
func couldBe(r *portout.Request, reported *carrier.PortOut) bool {
	released := reported.At == portout.Going && r.Answer != nil && r.Answer.Release
	if r.ID != "" || !r.Gone.IsZero() || !released && (delivered(r) || reported.At != portout.Wanted) {
		return false
	}
	return reported.Received.IsZero() || !reported.Received.Before(r.Received.Add(-maxEntryDelay)) && !reported.Received.After(r.Until.UTC)
}

// findByNumbers returns the first eligible request whose order has one of the reported numbers.
func (s *Service) findByNumbers(ctx context.Context, known []Request, reported *carrier.PortOut, eligible func(*portout.Request) bool) (Request, error) {
	for _, doc := range known {
		if !eligible(&doc.Value) {
			continue
		}
		o, err := s.cfg.Orders.Orders().Get(ctx, doc.ID)
		var unreadable *docstore.UnreadableError
		if err != nil && !errors.As(err, &unreadable) || slices.ContainsFunc(reported.Numbers, o.Value.Order.Numbers.Has) {
			return doc, err
		}
	}
	return docstore.Absent[portout.Request](""), nil
}

// adopt creates the order of a request that is seen for the first time, unless it has ended. It may
// have been authorized in the carrier's portal, or by its deadline.
func (s *Service) adopt(ctx context.Context, name, kind string, reported *carrier.PortOut) error {
	if reported.At == portout.Kept || reported.At == portout.Gone {
		return nil
	}
	if err := s.create(ctx, name, kind, reported); err != nil || reported.At == portout.Wanted {
		return err
	}
	doc, err := s.requests.Get(ctx, carrier.OrderName(name, reported.ID))
	if err != nil || !doc.Exists() {
		return err
	}
	return s.update(ctx, doc, reported)
}

func (s *Service) create(ctx context.Context, name, kind string, reported *carrier.PortOut) error {
	received := reported.Received
	if received.IsZero() {
		received = s.now().Truncate(time.Second)
	}
	in := Entry{Carrier: name, ID: reported.ID, SupportKey: reported.Key, GainingProvider: reported.Gaining, Received: &received, CallsBack: reported.Calls}
	for _, n := range reported.Numbers {
		in.Numbers = append(in.Numbers, n.String())
	}
	if until, ok := portout.Patience(kind, received); ok {
		in.Until = until.UTC.Format(time.RFC3339)
	}
	id := carrier.OrderName(name, reported.ID)
	if review, err := s.review(ctx, reported); err == nil { // otherwise refreshReview adds it
		in.review = review
	}
	err := s.Enter(ctx, name, id, in)
	var mistakes order.Mistakes
	var badTime *order.WallError
	if !orders.HasCode(err, orders.Invalid) && !errors.As(err, &mistakes) && !errors.As(err, &badTime) {
		return err
	}
	// It makes no valid order, for example with numbers of two countries, but it needs an answer.
	which := "unspecified numbers"
	if len(reported.Numbers) > 0 {
		which = fmt.Sprintf("%d numbers, such as %s", len(reported.Numbers), reported.Numbers[0])
	}
	return errors.Join(err, s.journal.AlertOrder(ctx, id, "port_out/"+id, "port_out_unanswered",
		fmt.Sprintf("another carrier has asked %s to port out %s, but an order could not be created. Respond to request %s (%s) by contacting %s directly", name, which, reported.ID, reported.Key, name)))
}

// update stores the reported state of a request, and raises an alert if numbers leave without a
// release.
func (s *Service) update(ctx context.Context, doc Request, reported *carrier.PortOut) (err error) {
	if r, reopened := doc.Value.Reopen(reported.At, reported.Listed); reopened {
		doc.Value = r
		if doc, err = s.alert(ctx, r.Carrier, doc, "port_out_not_taken", doc.Revision.String()); err != nil {
			return docstore.IgnoreConflict(err)
		}
		return s.advanceOrder(ctx, r.Carrier, doc)
	}
	if doc, err = s.refreshReview(ctx, doc, reported); err != nil {
		return docstore.IgnoreConflict(err)
	}
	if reported.At == portout.Unknown {
		return s.journal.AlertOrder(ctx, doc.ID, fmt.Sprintf("order/%s/unknown/%.16x", doc.ID, reported.Status), "carrier_status_unknown",
			fmt.Sprintf("%s reports the unknown status %.60q for port-out %s; check it in the carrier's portal", doc.Value.Carrier, reported.Status, doc.ID))
	}
	r, changed, unexpected := doc.Value.Heard(reported.At, s.now())
	switch doc.Value = r; {
	case !changed:
		return nil
	case unexpected:
		doc, err = s.alert(ctx, docstore.System, doc, "port_out_lost", reported.ID)
	default:
		doc, err = s.requests.Put(ctx, doc, ledger.Note{Kind: "port_out_" + string(reported.At), Who: r.Carrier, Order: doc.ID,
			Detail: docstore.Detail(docstore.Fields{"carrier": r.Carrier, "request": r.ID})})
	}
	if err != nil {
		return docstore.IgnoreConflict(err)
	}
	return s.advanceOrder(ctx, r.Carrier, doc)
}

// Completed handles a carrier's report that numbers have ported out. If the request was unknown, it
// gets an order and an alert.
func (s *Service) Completed(ctx context.Context, name, kind string, reported *carrier.PortOut) error {
	known, err := s.requests.All(ctx)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(known, func(doc Request) bool { return doc.Value.Carrier == name && doc.Value.ID == reported.ID }); i >= 0 {
		return s.update(ctx, known[i], reported)
	}
	if len(reported.Numbers) == 0 {
		id := carrier.OrderName(name, reported.ID)
		return s.journal.AlertOrder(ctx, id, "port_out/"+id, "port_out_lost",
			fmt.Sprintf("%s reports port-out %s as complete without listing its numbers; check it in the carrier's portal", name, reported.ID))
	}
	doc, err := s.findByNumbers(ctx, known, reported, func(r *portout.Request) bool {
		return r.Carrier == name && r.Gone.IsZero() && s.now().Sub(r.Received) <= maxAge
	})
	if err == nil && !doc.Exists() && len(s.served(reported.Numbers)) > 0 {
		if err = s.create(ctx, name, kind, reported); err == nil {
			doc, err = s.requests.Get(ctx, carrier.OrderName(name, reported.ID))
		}
	}
	if err != nil || !doc.Exists() {
		return err
	}
	return s.update(ctx, doc, reported)
}

// served returns those of numbers that have a record.
func (s *Service) served(numbers order.Numbers) order.Numbers {
	return slices.DeleteFunc(slices.Clone(numbers), func(n routing.PublicNumber) bool { _, ok := s.cfg.Table.Get(n); return !ok })
}

// Waiting returns the number of questions that are held open.
func (s *Service) Waiting() int { return int(s.waiting.Load()) }

// AnswerQuestion handles a carrier's synchronous question whether numbers may leave. It enters the
// request and calls reply as soon as an operator has answered. It returns false if none has in time.
func (s *Service) AnswerQuestion(ctx context.Context, name, kind string, q *carrier.Question, reply func([]byte) error) bool {
	ctx, cancel := context.WithTimeout(ctx, questionTimeout)
	defer cancel()
	id, err := s.enterQuestion(ctx, name, kind, q)
	s.log.Failure("cannot record port-out request", err, "carrier", name)
	defer s.waiting.Add(-1)
	for open := s.waiting.Add(1) <= MaxWaiting && err == nil; open; open = docstore.Sleep(ctx, questionPoll) {
		doc, err := s.requests.Get(ctx, id)
		if err != nil || doc.Value.Answer == nil {
			continue
		}
		q.OnFile, _ = s.Account(ctx, s.customerOf(q.Numbers)) // the reply is valid without it
		if err = reply(q.Reply(doc.Value.Answer, s.served(q.Numbers))); err == nil {
			saving, cancel := context.WithTimeout(context.WithoutCancel(ctx), deliverTimeout)
			err = s.markDelivered(saving, name, doc)
			cancel()
		}
		s.log.Failure("cannot deliver port-out answer", err, "carrier", name, "order", id)
		return true
	}
	return false
}

// enterQuestion returns the order of a question, which it creates if necessary.
func (s *Service) enterQuestion(ctx context.Context, name, kind string, q *carrier.Question) (string, error) {
	now := s.now()
	find := func() (string, error) {
		known, err := s.requests.All(ctx)
		for _, doc := range known {
			if r := &doc.Value; r.Carrier == name && r.Calls && strings.HasPrefix(r.ID, q.ID+"-") && now.Sub(r.Received) < questionWindow {
				return doc.ID, nil
			}
		}
		return "", err
	}
	if id, err := find(); err != nil || id != "" {
		if doc, err := s.requests.Get(ctx, id); id != "" && err == nil && doc.Exists() {
			_, err = s.refreshReview(ctx, doc, &q.PortOut) // the record may have a PIN by now
			s.log.Failure("cannot store port-out review", docstore.IgnoreConflict(err), "order", id)
		}
		return id, err
	}
	reported := q.PortOut
	reported.ID, reported.Received = fmt.Sprintf("%s-%d", q.ID, now.Truncate(questionWindow).Unix()), now.Truncate(time.Second)
	if err := s.Observe(ctx, name, kind, &reported); err != nil {
		return "", err
	}
	return find()
}
