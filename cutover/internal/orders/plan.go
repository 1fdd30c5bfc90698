package orders

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
)

// Author returns the name under which an operator's work is stored.
func Author(name string) string { return cmp.Or(name, "nobody") }

// Submission is the order and the plan of a file, merged with their stored versions.
type Submission struct {
	Order Order
	Plan  Plan // zero if the file has none

	Created                   bool // the order is new
	OrderChanged, PlanChanged bool
	Reopened                  bool // the plan is the same, but its cutover had ended

	recorded []string // fields that were added to the stored order without an event
}

// Submit creates or edits the order and the plan in a file, either of which may be missing, and
// returns them as they are afterwards. A dry run validates and stores nothing.
func (s *Service) Submit(ctx context.Context, who string, file order.File, dryRun bool) (Order, Plan, error) {
	sub, err := s.prepare(ctx, who, file)
	if err == nil && !dryRun {
		err = s.save(ctx, who, &sub)
	}
	return sub.Order, sub.Plan, err
}

func (s *Service) prepare(ctx context.Context, who string, file order.File) (sub Submission, err error) {
	var id order.ID
	if file.Cutover != nil {
		id = file.Cutover.Order
	}
	if file.Order == nil {
		sub.Order, err = s.Get(ctx, string(id))
	} else if id != "" && id != file.Order.ID {
		err = Errorf(Invalid, "the cutover belongs to order %s, but the file contains order %s; use the same ID in both", id, file.Order.ID)
	} else if sub.Order, err = s.orders.Get(ctx, string(file.Order.ID)); err == nil {
		err = s.editOrder(&sub, *file.Order)
	}
	if err == nil && file.Cutover != nil {
		if sub.Plan, err = s.plans.Get(ctx, string(file.Cutover.ID)); err == nil {
			err = editPlan(&sub, *file.Cutover, Author(who))
		}
	}
	return sub, err
}

func (s *Service) save(ctx context.Context, who string, sub *Submission) (err error) {
	if sub.OrderChanged {
		var extra docstore.Fields
		if len(sub.recorded) > 0 {
			extra = docstore.Fields{"recorded": sub.recorded}
		}
		sub.Order, err = s.SaveOrder(ctx, who, sub.Order, extra)
	}
	if err == nil && sub.PlanChanged {
		sub.Plan, err = s.SavePlan(ctx, who, &sub.Order.Value.Order, sub.Plan, nil)
	}
	return err
}

// SaveOrder stores a new or edited order. extra is added to the journal entry.
func (s *Service) SaveOrder(ctx context.Context, who string, o Order, extra docstore.Fields) (Order, error) {
	v := &o.Value.Order
	fields := docstore.Fields{"revision": v.Revision, "numbers": len(v.Numbers), "porting_state": v.PortingState}
	maps.Copy(fields, extra)
	return s.orders.Put(ctx, o, ledger.Note{Kind: "order_planned", Who: who, Order: o.ID, Detail: docstore.Detail(fields)})
}

// SavePlan stores a new or edited plan of o. extra is added to the journal entry.
func (s *Service) SavePlan(ctx context.Context, who string, o *order.Order, p Plan, extra docstore.Fields) (Plan, error) {
	v := &p.Value.Plan
	fields := docstore.Fields{"revision": v.Revision, "digest": order.ToArm(o, v).Digest()}
	maps.Copy(fields, extra)
	return s.plans.Put(ctx, p, ledger.Note{Kind: "planned", Who: who, Order: string(v.Order), Cutover: v.ID, Detail: docstore.Detail(fields)})
}

func (s *Service) editOrder(sub *Submission, next order.Order) (err error) {
	o := &sub.Order
	if !o.Exists() {
		if next.Revision = 1; next.Kind != order.Switch {
			next.PortingState = CommonState(s.table, next.Numbers)
		}
		o.Value, sub.Created, sub.OrderChanged = OrderData{Order: next}, true, true
		return next.Check()
	}
	current := o.Value.Order
	sub.recorded = addMissing(&current, &next)
	if field, event := missingEvent(&current, &next); field != "" {
		text, err := order.EncodeEvent(event)
		if err != nil {
			return err
		}
		return Errorf(NeedsEvent, "the %s value in the file differs from the one in order %s, so nothing was changed. "+
			"If the file is correct, record the change first and plan again: cutoverctl orders tell %s '%s'",
			field, current.ID, current.ID, strings.ReplaceAll(string(text), "'", `'\''`))
	}
	next.Revision, next.Standing = current.Revision, current.Standing
	if sub.OrderChanged = len(sub.recorded) > 0 || !reflect.DeepEqual(next, current); sub.OrderChanged {
		o.Value.Order, err = current.Edit(next)
	}
	return err
}

// addMissing copies the LOA, account validation and FOC that current lacks from next, and returns
// their names. It skips an order that is not in intake: a rejection, for example, voids the FOC.
func addMissing(current, next *order.Order) (fields []string) {
	if !current.InIntake() {
		return nil
	}
	if current.LOA == nil && next.LOA != nil {
		current.LOA, fields = next.LOA, append(fields, "loa")
	}
	was, is := current.Validation.State, next.Validation.State
	if is != "" && is != was && (was == "" || was == order.NotStarted || was == order.Pending && is == order.Validated) {
		current.Validation, fields = next.Validation, append(fields, "account_validation")
	}
	if current.FOC == nil && next.FOC != nil {
		current.FOC, fields = next.FOC, append(fields, "foc")
	}
	return fields
}

// missingEvent finds a field that only an event may change and in which next differs from current,
// and returns that event. Fields that next omits do not count.
func missingEvent(current, next *order.Order) (field string, event order.Event) {
	foc, loa := next.FOC, next.LOA
	switch {
	case foc != nil && (current.FOC == nil || foc.Version != current.FOC.Version || !foc.Due.Same(current.FOC.Due) || !foc.Until.Same(current.FOC.Until)):
		return "foc", order.FOCReceived{FOC: *foc}
	case loa != nil && (current.LOA == nil || loa.Version != current.LOA.Version || !loa.Signed.Equal(current.LOA.Signed)):
		return "loa", order.LOASigned{LOA: *loa}
	case next.Validation.State != "" && next.Validation.State != current.Validation.State:
		return "account_validation", order.AccountChecked{State: next.Validation.State, Detail: next.Validation.Detail}
	case len(next.Exceptions) > 0 && !reflect.DeepEqual(next.Exceptions, current.Exceptions):
		return "exceptions", exceptionEvent(current.Exceptions, next.Exceptions)
	}
	return "", nil
}

// exceptionEvent returns an event that brings current closer to next.
func exceptionEvent(current, next []order.Exception) order.Event {
	for _, e := range next {
		if !slices.Contains(current, e) {
			return order.ExceptionRaised{Exception: e}
		}
	}
	for _, e := range current {
		if !slices.Contains(next, e) {
			return order.ExceptionCleared{Kind: e.Kind, Side: e.Side, Reason: "resolved"}
		}
	}
	return order.ExceptionRaised{Exception: next[0]}
}

func editPlan(sub *Submission, next order.Plan, author string) (err error) {
	p, o := &sub.Plan, &sub.Order.Value.Order
	if next.FOC == "" && o.FOC != nil {
		next.FOC = o.FOC.Version
	}
	if !p.Exists() {
		next.Revision, next.Author = 1, author
		p.Value, sub.PlanChanged = PlanData{Plan: next}, true
		return next.Check()
	}
	current := p.Value.Plan
	next.Revision, next.Author = current.Revision, current.Author
	if len(next.Acknowledged) == 0 {
		next.Acknowledged = current.Acknowledged
	}
	same := reflect.DeepEqual(next, current)
	if same && p.Value.Ended == "" {
		return nil
	}
	next, err = current.Edit(next, author, o.Live)
	p.Value, sub.PlanChanged, sub.Reopened = PlanData{Plan: next}, true, same
	return err
}

// Acknowledge records that an operator accepts lint warnings of a cutover.
func (s *Service) Acknowledge(ctx context.Context, who, id string, warnings []string, because string) (Order, Plan, error) {
	o, p, err := s.GetCutover(ctx, id)
	if err != nil {
		return o, p, err
	}
	current, next := p.Value.Plan, p.Value.Plan
	next.Acknowledged = slices.Clone(current.Acknowledged)
	for _, name := range warnings {
		if order.IsAdvisory(name) {
			continue // release 09cfe21 cannot read a plan that names it
		}
		next.Acknowledged = slices.DeleteFunc(next.Acknowledged, func(a order.Ack) bool { return a.Warning == name })
		next.Acknowledged = append(next.Acknowledged, order.Ack{Warning: name, By: who, Because: because})
	}
	if p.Value.Plan, err = current.Edit(next, current.Author, o.Value.Order.Live); err != nil {
		return o, p, err
	}
	p, err = s.plans.Put(ctx, p, ledger.Note{Kind: "acknowledged_warnings", Who: who, Cutover: current.ID, Order: o.ID,
		Detail: docstore.Detail(docstore.Fields{"warnings": warnings, "because": because})})
	return o, p, err
}

// ParseNumbers parses the numbers and ranges in the field "numbers" of a request.
func ParseNumbers(texts []string) (order.Numbers, error) {
	text, err := json.Marshal(texts)
	if err != nil {
		return nil, err
	}
	numbers, err := order.Decode[order.Numbers](text)
	var mistakes order.Mistakes
	if errors.As(err, &mistakes) {
		for i := range mistakes { // line numbers of generated text mean nothing to the caller
			mistakes[i].Line, mistakes[i].Path = 0, "numbers"+mistakes[i].Path
		}
	}
	return numbers, err
}
