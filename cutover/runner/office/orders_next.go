package office

import (
	"cmp"
	"context"
	"fmt"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// addNextSteps sets Next in views, which correspond to docs. It reads nothing for closed orders.
func (f Office) addNextSteps(ctx context.Context, docs []orders.Order, views []admin.Order) error {
	var ready []int // the orders whose next step is that of their cutover
	var of []order.ID
	for i := range docs {
		if o := &docs[i].Value.Order; !orders.Closed(o) {
			if views[i].Next = orderStep(o, &views[i]); views[i].Next == nil {
				ready, of = append(ready, i), append(of, o.ID)
			}
		}
	}
	if len(ready) == 0 {
		return nil
	}
	plans, err := f.orders.CurrentPlans(ctx, of)
	if err != nil {
		return err
	}
	ids := make([]string, len(ready))
	for j, i := range ready {
		ids[j] = cmp.Or(views[i].Cutover, plans[j].ID) // the live cutover comes first
	}
	plans, plansErr := f.orders.Plans().Lookup(ctx, ids)
	approvals, approvalsErr := f.changes.Approvals().Lookup(ctx, ids)
	rehearsals, rehearsalsErr := f.rehearser.Rehearsals().Lookup(ctx, ids)
	status, err := f.opts.Chain.Status(ctx)
	if err = cmp.Or(plansErr, approvalsErr, rehearsalsErr, err); err != nil {
		return err
	}
	for j, i := range ready {
		st := &change.State{OrderDoc: docs[i], PlanDoc: plans[j], Status: status}
		o, p := st.Order(), st.Plan()
		switch {
		case !plans[j].Exists() || p.Order != o.ID:
			if o.InIntake() {
				views[i].Next = nextStep("plan its cutover and request approval", "port --order %s", o.ID)
			}
		case o.InIntake() && o.FOC != nil && p.FOC != o.FOC.Version:
			views[i].Next = nextStep("the FOC date has changed: plan the cutover again", "port --order %s", o.ID)
		default:
			review := f.changes.ReviewOf(st, approvals[j].Value, rehearsals[j])
			if steps := f.changes.NextSteps(st, review); len(steps) > 0 {
				views[i].Next = &admin.Next{Command: steps[0].Command, For: steps[0].Purpose}
			}
		}
	}
	return nil
}

func nextStep(purpose, command string, args ...any) *admin.Next {
	return &admin.Next{Command: "cutoverctl " + fmt.Sprintf(command, args...), For: purpose}
}

// orderStep returns what an open order needs before its cutover can proceed, or nil.
func orderStep(o *order.Order, view *admin.Order) *admin.Next {
	switch st := o.PortingState; {
	case o.Live != nil:
		return nil
	case view.PortOut != nil && st != routing.PortedOut:
		return nextStep("see the port-out request and its deadline", "orders show %s", o.ID)
	case o.Kind != order.PortIn:
		return nil
	case st == routing.Ported:
		return nextStep("confirm E911 so that the order settles", "orders service %s e911 confirmed", o.ID)
	case st.ComesToUs():
		return nil
	case view.CarrierOrder != nil && !o.Confirmed():
		return nextStep("the order is updated automatically from "+view.CarrierOrder.Carrier, "orders show %s", o.ID)
	case st == routing.CancelPending:
		return nextStep("once the carriers confirm the cancellation", "orders cancelled %s", o.ID)
	case st == routing.Rejected || st == routing.ROCDeclined:
		return nextStep("once the order is corrected and resubmitted", "orders submit %s", o.ID)
	case len(o.Exceptions) > 0:
		return nextStep("once the exception is resolved", "orders clear %s %s --reason TEXT", o.ID, o.Exceptions[0].Kind)
	case !o.InIntake():
		return nil
	}
	return intakeStep(o)
}

// intakeStep is orderStep for an order in intake.
func intakeStep(o *order.Order) *admin.Next {
	validate := nextStep("once the losing provider has validated the account", "orders account %s validated", o.ID)
	submitted := o.PortingState == routing.Submitted || o.PortingState == routing.ROCSubmitted
	switch st := o.PortingState; {
	case o.LOA == nil:
		return nextStep("once the customer has signed the LOA", "orders loa %s", o.ID)
	case o.Validation.State == order.Failed:
		return validate
	case st == routing.NoPort || st == routing.Draft || st == routing.Validating || st == routing.LOAReady:
		return nextStep("once the order is sent to the losing provider", "orders submit %s", o.ID)
	case o.FOC == nil:
		return nextStep("once the FOC arrives", "orders foc %s TIME", o.ID)
	case o.Validation.State != order.Validated:
		return validate
	case submitted && o.NumberType == routing.TollFree:
		return nextStep("once the losing RespOrg releases the numbers", "orders advance %s released", o.ID)
	case st == routing.Released:
		return nextStep("once the toll-free routing record (CPR) is scheduled", "orders advance %s cpr_scheduled", o.ID)
	}
	return nil
}
