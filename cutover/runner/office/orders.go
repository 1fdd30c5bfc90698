package office

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Orders implements admin.OrderDesk.
func (f Office) Orders(ctx context.Context) ([]admin.Order, error) {
	return f.OrdersSince(ctx, time.Time{})
}

// OrdersSince is like Orders, but leaves out those that finished before t.
func (f Office) OrdersSince(ctx context.Context, t time.Time) ([]admin.Order, error) {
	all, err := f.orders.Orders().Since(ctx, t)
	requests, requestsErr := f.portOuts.Requests().Lookup(ctx, docstore.IDs(all))
	links, linksErr := f.links.Reader().Lookup(ctx, docstore.IDs(all))
	if err = cmp.Or(err, requestsErr, linksErr); err != nil {
		return nil, problem(err)
	}
	views, now := make([]admin.Order, len(all)), f.store.Now()
	for i := range all {
		views[i] = orderView(&all[i].Value.Order)
		views[i].PortOut = portOutView(docstore.Find(requests, all[i].ID), now)
		views[i].CarrierOrder = linkView(docstore.Find(links, all[i].ID))
	}
	err = f.addNextSteps(ctx, all, views)
	return slices.DeleteFunc(views, func(o admin.Order) bool { return o.Kind == string(order.Switch) }), problem(err)
}

// Order implements admin.OrderDesk.
func (f Office) Order(ctx context.Context, id string) (admin.Order, error) {
	doc, err := f.orders.Get(ctx, id)
	if err != nil {
		return admin.Order{}, problem(err)
	}
	o := &doc.Value.Order
	view := orderView(o)
	link, err := f.links.Reader().Get(ctx, id)
	details, detailsErr := f.orders.Details().Get(ctx, id)
	parts, partsErr := f.orders.Parts(ctx, o.ID)
	messages, messagesErr := f.orders.Messenger().History(ctx, id)
	request, requestErr := f.portOuts.Requests().Get(ctx, id)
	if err = cmp.Or(err, detailsErr, partsErr, messagesErr, requestErr); err != nil {
		return view, problem(err)
	}
	if view.Details, view.Parts = &details.Value, parts; o.Kind == order.PortIn {
		view.Details.Services = view.Details.Tasks(&o.Checklist)
	}
	for i := range messages {
		view.Messages = append(view.Messages, messageView(&messages[i]))
	}
	if view.PortOut = portOutView(request, f.store.Now()); view.PortOut != nil && request.Value.Answer == nil {
		view.PortOut.Reasons = request.Value.Accepts()
	}
	if l := &link.Value; link.Exists() {
		view.CarrierOrder = linkView(link)
		if view.CarrierOrder.Others, err = f.links.MissingSiblings(ctx, l); err != nil {
			return view, problem(err)
		}
		if view.Details.AtCarrier == nil { // an operator's link wins
			view.Details.AtCarrier = &order.CarrierLink{Carrier: l.Carrier, ID: l.ID, SupportKey: l.Key, URL: l.Page}
		}
	}
	view.Notices = f.undeliverable(id, &details.Value, messages)
	if view.Document, err = order.Encode(*o); err != nil {
		return view, err
	}
	views := []admin.Order{view}
	err = f.addNextSteps(ctx, []orders.Order{doc}, views)
	return views[0], problem(err)
}

// orderAfter returns an order after a change that ended with err. It first waits briefly for the
// number records to follow.
func (f Office) orderAfter(ctx context.Context, id string, err error) (admin.Order, error) {
	if err != nil {
		return admin.Order{}, problem(err)
	}
	f.records.Wait(ctx, id, 4*f.opts.Every)
	return f.Order(ctx, id)
}

func orderView(o *order.Order) admin.Order {
	view := admin.Order{
		Order: string(o.ID), Kind: string(o.Kind), NumberType: o.NumberType.String(), Count: len(o.Numbers), Scope: string(o.Scope),
		LosingProvider: string(o.LosingProvider), GainingProvider: string(o.GainingProvider), CustomerAssignment: string(o.CustomerAssignment),
		PortingState: o.PortingState.String(), Validation: string(o.Validation.State), Revision: o.Revision,
	}
	if o.LOA != nil {
		view.LOA = o.LOA.Version
	}
	if o.FOC != nil {
		view.FOC, view.Due, view.Zone = o.FOC.Version, new(o.FOC.Due.UTC.UTC()), o.FOC.Due.Zone
	}
	for _, e := range o.Exceptions {
		view.Exceptions = append(view.Exceptions, admin.OrderException{Kind: string(e.Kind), Side: string(e.Side), Reason: e.Reason, Since: e.Since})
	}
	if o.Live != nil {
		view.Cutover, view.Phase = string(o.Live.Cutover), string(o.Live.Phase)
	}
	return view
}

// Plan implements admin.OrderDesk.
func (f Office) Plan(ctx context.Context, by admin.Person, file admin.PlanFile) (admin.Planned, error) {
	in, err := f.orders.ParseFile(ctx, []byte(file.Text), order.Defaults{Country: f.PlanDefaults().Country, AddCutover: file.AddCutover})
	if err != nil {
		return admin.Planned{}, problem(err)
	}
	im, err := f.records.Import(ctx, by.Name, in, orders.ImportOptions{DryRun: file.DryRun, CreateRecords: file.CreateRecords})
	if err != nil {
		return admin.Planned{}, problem(err)
	}
	planned := admin.Planned{DryRun: file.DryRun, Result: planResult(&im.Submission), NewRecords: im.NewRecords, Lint: admin.Lint{Findings: []admin.Finding{}}}
	if in.Order != nil || file.AddCutover {
		planned.Order = new(orderView(&im.Order.Value.Order))
		planned.Order.Next = orderStep(&im.Order.Value.Order, planned.Order)
	}
	if in.Cutover != nil {
		linter := *f.linter
		linter.Table, f.linter = im.Table, &linter // f is a copy
		err = f.addCutover(ctx, &planned, im.Order, im.Plan, nil)
	}
	return planned, problem(err)
}

func planResult(s *orders.Submission) string {
	switch {
	case s.Created:
		return admin.PlanCreated
	case s.Reopened && !s.OrderChanged:
		return admin.PlanReopened
	case s.OrderChanged || s.PlanChanged:
		return admin.PlanUpdated
	}
	return admin.PlanUnchanged
}

// PlanDefaults implements admin.PlanDefaulter.
func (f Office) PlanDefaults() admin.PlanDefaults {
	return admin.PlanDefaults{Country: f.opts.World().Country}
}

// Tell implements admin.OrderDesk.
func (f Office) Tell(ctx context.Context, by admin.Person, id string, event json.RawMessage) (admin.Order, error) {
	ev, err := order.DecodeEvent(event, time.LoadLocation)
	switch e := ev.(type) {
	case order.CancelAsked:
		e.By = cmp.Or(e.By, by.Name)
		ev = e
	case order.SnapbackAsked:
		e.By = cmp.Or(e.By, by.Name)
		ev = e
	case order.ArmStarted, order.ArmFailed, order.ArmCommitted, order.CutoverCancelled, order.CancelFailed, order.CutoverFlipped, order.CutoverRolledBack, order.CutoverSettled:
		err = cmp.Or(err, orders.Errorf(orders.Invalid, "the %q event is recorded automatically and cannot be submitted", order.EventName(ev)))
	}
	if err == nil {
		err = f.records.RequireWriter(ctx)
	}
	var before, after orders.Order
	if err == nil {
		before, err = f.orders.Get(ctx, id)
	}
	if err == nil {
		after, err = f.changes.Tell(ctx, by.Name, id, ev)
	}
	view, err := f.orderAfter(ctx, id, err)
	if err == nil {
		view.Notices = append(view.Notices, cancellation(&before.Value.Order, &after.Value.Order)...)
	}
	return view, err
}

// AddDetails implements admin.DetailsDesk.
func (f Office) AddDetails(ctx context.Context, by admin.Person, id string, more order.Details) (admin.Order, error) {
	o, err := f.orders.Get(ctx, id)
	if err != nil {
		return admin.Order{}, problem(err)
	}
	more.Comments = slices.Clone(more.Comments)
	for i := range more.Comments {
		more.Comments[i].ID = "" // a comment with an ID would keep its own author and time
	}
	events, err := f.orders.AddDetails(ctx, by.Name, &o.Value.Order, more)
	for _, ev := range events {
		if err == nil {
			_, err = f.changes.Tell(ctx, by.Name, id, ev)
		}
	}
	if err != nil {
		return admin.Order{}, problem(err)
	}
	return f.Order(ctx, id)
}

// DeleteCutover implements admin.PlanRemover.
func (f Office) DeleteCutover(ctx context.Context, by admin.Person, id, reason string) error {
	return problem(f.changes.DeletePlan(ctx, by.Name, id, reason))
}

// DeleteOrder implements admin.PlanRemover.
func (f Office) DeleteOrder(ctx context.Context, by admin.Person, id, reason string) error {
	return problem(f.orders.DeleteOrder(ctx, by.Name, id, reason, func(ctx context.Context, plan string) error {
		return f.changes.DeletePlan(ctx, by.Name, plan, reason)
	}))
}

// NumberHistory implements admin.NumberHistorian.
func (f Office) NumberHistory(ctx context.Context, number string) (history admin.NumberHistory, err error) {
	n, err := e164.Parse(number)
	if err != nil {
		return history, problem(err)
	}
	found, entries, err := f.orders.History(ctx, f.opts.Chain, n)
	for i := range found {
		history.Orders = append(history.Orders, orderView(&found[i].Value.Order))
	}
	for i := range entries {
		history.Entries = append(history.Entries, entryView(&entries[i]))
	}
	return history, problem(err)
}
