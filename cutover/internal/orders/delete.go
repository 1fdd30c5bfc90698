package orders

import (
	"context"
	"slices"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
)

// DeletePlan deletes a plan and everything stored about it, so that its ID can be used again. The
// caller has checked that the plan never moved a number.
func (s *Service) DeletePlan(ctx context.Context, who string, p Plan, reason string) error {
	plan := &p.Value.Plan
	err := s.plans.Delete(ctx, p, ledger.Note{Kind: "cutover_deleted", Who: who, Cutover: plan.ID, Order: string(plan.Order),
		Detail: docstore.Detail(docstore.Fields{"reason": reason, "plan_revision": plan.Revision})})
	if err != nil {
		return err
	}
	// An arming stores its request and then reads the plan again, so one of the two notices the other.
	o, err := s.orders.Get(ctx, string(plan.Order))
	if err != nil {
		return err
	}
	requested := slices.ContainsFunc(o.Value.Requests, func(q Request) bool { return q.Cutover == plan.ID })
	if live := o.Value.Order.Live; requested || live != nil && live.Cutover == plan.ID {
		p.Revision = ledger.Absent
		if _, err := s.plans.Put(ctx, p, ledger.Note{}); err != nil {
			return err
		}
		return Errorf(Conflict, "cutover %s was not deleted because it is being armed", plan.ID)
	}
	return s.plans.PurgeParts(ctx, p.ID)
}

// DeleteOrder deletes an order that never moved a number, after calling deletePlan for each of its
// plans.
func (s *Service) DeleteOrder(ctx context.Context, who, id, reason string, deletePlan func(ctx context.Context, id string) error) error {
	doc, err := s.Get(ctx, id)
	o := &doc.Value.Order
	switch {
	case err != nil:
		return err
	case o.Live != nil:
		return Errorf(Refused, "cutover %s of order %s is %s; for next steps: cutoverctl status %s", o.Live.Cutover, id, o.Live.Phase, o.Live.Cutover)
	case !o.Activated.IsZero(), len(doc.Value.RolledBack) > 0:
		return Errorf(Refused, "order %s cannot be deleted because its numbers have been moved, so it is kept for the audit trail", id)
	}
	plans, err := s.plans.All(ctx)
	if err != nil {
		return err
	}
	for i := range plans {
		if plans[i].Value.Plan.Order == o.ID {
			if err := deletePlan(ctx, plans[i].ID); err != nil {
				return err
			}
		}
	}
	err = s.orders.Delete(ctx, doc, ledger.Note{Kind: "order_deleted", Who: who, Order: id,
		Detail: docstore.Detail(docstore.Fields{"reason": reason, "numbers": len(o.Numbers), "porting_state": o.PortingState})})
	if err != nil {
		return err
	}
	return s.orders.PurgeParts(ctx, id)
}
