package carriersync

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Apply brings an order and its plan up to date with an answer from its carrier. requested is when
// the request was sent. Answers may arrive repeatedly and out of order.
func (s *Service) Apply(ctx context.Context, id string, port *carrier.Port, requested time.Time) error {
	doc, err := s.links.Get(ctx, id)
	old := &doc.Value
	if err != nil || !doc.Exists() || old.Polled.After(requested) { // not every carrier dates its answers
		return err
	}
	if port.Updated.Before(old.Updated) { // from a lagging replica at the carrier
		return s.editLink(ctx, id, func(l *Link) { l.Polled = requested })
	}
	if port.State != carrier.Cancelling && port.State != carrier.Cancelled { // do not delay the flip
		if err := s.reportActive(ctx, id, port); err != nil {
			return err
		}
	}
	if port.State == carrier.Ported && old.State != carrier.Ported {
		// The activation that follows must not be mistaken for an operator's, which flips any plan.
		if err := s.editLink(ctx, id, func(l *Link) { l.Porting = true }); err != nil {
			return err
		}
	}
	problem, err := s.applyEvents(ctx, id, old.State, port)
	if err != nil {
		return err
	}
	plan, err := s.syncPlan(ctx, id, old, port)
	if err == nil {
		err = s.reportActive(ctx, id, port)
	}
	if err == nil {
		err = s.alertOnNumbers(ctx, id, old, problem)
	}
	if err == nil {
		err = s.alertOnUnknown(ctx, id, old, port, problem)
	}
	if err == nil {
		err = s.alertOnFields(ctx, id, old, port)
	}
	if err == nil {
		err = s.syncSplit(ctx, doc, port)
	}
	if err != nil {
		return err
	}
	return s.editLink(ctx, id, func(l *Link) {
		l.Plan = max(l.Plan, plan)
		account := s.cfg.Accounts.all()[l.Carrier]
		if account != nil {
			l.Page = account.portalPage(l.ID)
		}
		if port.Updated.Before(l.Updated) {
			return // another edge has stored a newer answer
		}
		if l.UnknownFields = port.UnknownFields; account != nil {
			l.Binding = account.binding(port)
		}
		if port.State != carrier.Unknown { // the next known state is compared with the last known one
			l.State = port.State
		}
		l.Key, l.Parent, l.Status, l.Created, l.Updated = port.Key, port.Parent, port.Status, port.Created, port.Updated
		l.Polled, l.Fetched, l.Problem, l.Porting = requested, s.now(), problemText(problem), false
	})
}

func problemText(err error) string {
	if err == nil {
		return ""
	}
	return fmt.Sprintf("%.900s", err)
}

// applyEvents applies the events that take an order to its carrier's state. problem is why it
// cannot get there.
func (s *Service) applyEvents(ctx context.Context, id string, previous carrier.State, port *carrier.Port) (problem, err error) {
	for range 4 { // canceling a cutover can make further events possible
		o, err := s.cfg.Orders.Get(ctx, id)
		if err != nil {
			return nil, err
		}
		events, problem := carrier.Events(port, previous, o.Value.Order, s.now())
		if len(events) == 0 {
			if differs := compareNumbers(&o.Value.Order, port); problem == nil && differs != nil {
				problem = differs
			}
			return withUnknown(problem, port), nil
		}
		for _, ev := range events {
			var refused *order.Refused
			if _, err := s.cfg.Cutovers.Tell(ctx, port.Carrier, id, ev); errors.As(err, &refused) {
				break // the order has changed in the meantime
			} else if err != nil {
				return nil, err
			}
		}
	}
	return nil, nil
}

// syncPlan creates the plan of an order that has an FOC date, and moves it with the date until an
// operator edits it. It returns the new value of link.Plan.
func (s *Service) syncPlan(ctx context.Context, id string, link *Link, port *carrier.Port) (uint64, error) {
	doc, err := s.cfg.Orders.Orders().Get(ctx, id)
	o := &doc.Value.Order
	if err != nil || o.Live != nil || o.PortingState.ComesToUs() {
		return link.Plan, err
	}
	next, ok := carrier.Plan(o, link.By, s.now(), time.LoadLocation)
	if !ok {
		return link.Plan, nil
	}
	port.Widen(&next, time.LoadLocation)
	plan, err := s.cfg.Orders.Plans().Get(ctx, string(next.ID))
	if old := plan.Value.Plan; err == nil && plan.Exists() {
		if old.Revision != link.Plan || old.FOC == next.FOC || old.Order != o.ID {
			return link.Plan, nil
		}
		next.Revision, next.Acknowledged, next.Rollback = old.Revision, old.Acknowledged, old.Rollback
		next, err = old.Edit(next, old.Author, nil)
	}
	if err == nil {
		err = next.Check()
	}
	if err == nil {
		plan.Value = orders.PlanData{Plan: next}
		_, err = s.cfg.Orders.SavePlan(ctx, next.Author, o, plan, docstore.Fields{"from": link.Carrier + ":" + link.ID})
	}
	if err != nil {
		return link.Plan, docstore.IgnoreConflict(err)
	}
	return next.Revision, nil
}

// reportActive counts active numbers as evidence for an armed cutover that goes by its carrier.
func (s *Service) reportActive(ctx context.Context, id string, port *carrier.Port) error {
	active := port.Activated()
	if len(active) == 0 {
		return nil
	}
	o, err := s.cfg.Orders.Orders().Get(ctx, id)
	live := o.Value.Order.Live
	if err != nil || live == nil || live.Phase != order.Armed {
		return err
	}
	plan, err := s.cfg.Orders.Plans().Get(ctx, string(live.Cutover))
	if err != nil || !goesByCarrier(&o.Value, &plan.Value.Plan) {
		return err
	}
	if proven, err := s.cfg.Evidence.Proven(ctx, plan.ID); err != nil || proven {
		return err
	}
	_, _, err = s.countActive(ctx, port.Carrier, plan.ID, active, o.Value.Order.Numbers)
	return err
}

// countActive counts the first active number that is in the order. Others prove nothing.
func (s *Service) countActive(ctx context.Context, name, cutover string, active, ordered order.Numbers) (n routing.PublicNumber, counts bool, err error) {
	i := slices.IndexFunc(active, ordered.Has)
	if i < 0 {
		return 0, false, nil
	}
	counts, err = s.cfg.Evidence.CountActive(ctx, name, cutover, active[i])
	return active[i], counts, err
}

// goesByCarrier reports whether an active number at the gaining carrier may flip a cutover. It says
// nothing about numbers that are leaving or that were rolled back.
func goesByCarrier(o *orders.OrderData, p *order.Plan) bool {
	return p.Mode == order.OnEvidence && p.Purpose == order.Arrive && o.RolledBack[p.ID].IsZero()
}

// alertOnNumbers pages an operator when an armed cutover would flip other numbers than the carrier
// ports. Calls to an omitted number would go to the provider that it has left.
func (s *Service) alertOnNumbers(ctx context.Context, id string, old *Link, problem error) error {
	var differs *numbersError
	if !errors.As(problem, &differs) || differs.live == nil || differs.live.Phase != order.Armed || old.Problem == problemText(problem) {
		return nil
	}
	return s.journal.AlertOrder(ctx, id, fmt.Sprintf("order/%s/numbers/%s", id, old.Updated.UTC()), "carrier_numbers_changed",
		problem.Error())
}
