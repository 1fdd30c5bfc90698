package office

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/carriersync"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/portouts"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// CarrierHooks serves carriers' webhooks at POST /v1/carriers/{name}/webhook, and nothing else.
func (f Office) CarrierHooks() http.Handler { return f.carriers.Webhooks() }

// ImportOrder implements admin.CarrierDesk.
func (f Office) ImportOrder(ctx context.Context, by admin.Person, in admin.OrderImport) (admin.Planned, error) {
	planned := admin.Planned{DryRun: in.DryRun, Lint: admin.Lint{Findings: []admin.Finding{}}}
	im, err := f.carriers.Fetch(ctx, by.Name, carriersync.ImportRequest{From: in.From, Order: in.Order, Customer: in.Customer, LosingProvider: in.LosingProvider,
		AddNumbers: in.AddNumbers, TakeNumbers: in.TakeNumbers, Bulk: in.Bulk})
	if err != nil {
		return planned, problem(err)
	}
	if in.DryRun {
		preview, linter := f.carriers.Preview(im), *f.linter
		linter.Binding = func(context.Context, order.ID) (*order.Binding, error) { return preview.Link.Binding, nil }
		f.linter = &linter // f is a copy
		planned.Order = new(orderView(&preview.Order))
		if planned.Order.CarrierOrder = linkView(docstore.Doc[carriersync.Link]{Value: preview.Link}); preview.Plan != nil {
			err = f.addCutover(ctx, &planned, orders.Order{Value: orders.OrderData{Order: preview.Order}}, orders.Plan{Value: orders.PlanData{Plan: *preview.Plan}}, func(x order.Finding) bool {
				return x.Name == "state_contradicts" && x.Where == cmp.Or(preview.Initial.String(), "(none)") // the records follow once it is stored
			})
		}
		return planned, problem(err)
	}
	id, err := f.carriers.Store(ctx, im)
	if err != nil {
		return planned, problem(err)
	}
	view, err := f.Order(ctx, id)
	if err != nil {
		return planned, err
	}
	view.Document, planned.Order = nil, &view
	o, p, err := f.orders.GetCutover(ctx, string(carrier.CutoverOf(order.ID(id))))
	if err == nil {
		err = f.addCutover(ctx, &planned, o, p, nil)
	} else if orders.HasCode(err, orders.UnknownCutover) { // there is no FOC date yet
		err = nil
	}
	return planned, problem(err)
}

func linkView(doc docstore.Doc[carriersync.Link]) *admin.CarrierOrder {
	if !doc.Exists() {
		return nil
	}
	l := &doc.Value
	return &admin.CarrierOrder{Carrier: l.Carrier, ID: l.ID, SupportKey: l.Key, Parent: l.Parent, Status: l.Status, Problem: l.Problem, Fetched: optional(l.Fetched), Binding: l.Binding,
		UnknownFields: l.UnknownFields}
}

// Activate implements admin.ActivationDesk.
func (f Office) Activate(ctx context.Context, by admin.Person, id string, in admin.Activating) (admin.Activation, error) {
	doc, err := f.carriers.Activate(ctx, by.Name, id, in.At)
	if err != nil {
		return admin.Activation{}, problem(err)
	}
	a := &doc.Value
	return admin.Activation{Cutover: id, Carrier: a.Carrier, Order: a.ID, At: a.At, Trouble: a.Trouble, Says: a.Says(), Asked: optional(a.Asked), Proven: optional(a.Proven)}, nil
}

// processes describes how each type of number is ported.
var processes = map[routing.NumberType]string{
	routing.Local:    "local number portability: the losing provider confirms an FOC date",
	routing.Mobile:   "wireless number portability: requires the account number and transfer PIN, and often completes within hours",
	routing.TollFree: "change of the responsible organization (RespOrg) in the toll-free registry",
}

// Portability implements admin.PortabilityDesk.
func (f Office) Portability(ctx context.Context, in admin.PortabilityCheck) (admin.Portability, error) {
	numbers, err := orders.ParseNumbers(in.Numbers)
	if err != nil {
		return admin.Portability{}, problem(err)
	}
	results, err := f.carriers.CheckPortability(ctx, in.Carrier, numbers)
	views := make([]admin.PortableNumber, len(results))
	for i, p := range results {
		view := admin.PortableNumber{PublicNumber: p.Number.String(), Carrier: p.Carrier, Portable: "yes", ServedBy: p.Serves,
			NumberType: p.Type.String(), Process: processes[p.Type], Blocks: p.Conflicts, Brings: p.Brings(), OnDemand: p.Fast, Days: p.Days}
		if !p.Known || !p.Yes {
			view.Portable, view.Blocks = "unknown", append([]string{cmp.Or(p.Why, p.Carrier+" gave no reason")}, p.Conflicts...)
		}
		if p.Known && !p.Yes {
			view.Portable, view.Brings = "no", nil
		}
		views[i] = view
	}
	return admin.Portability{Numbers: views}, problem(err)
}

// AskPortOut implements admin.PortOutDesk.
func (f Office) AskPortOut(ctx context.Context, by admin.Person, id string, in admin.PortOutRequest) (admin.Order, error) {
	return f.orderAfter(ctx, id, f.portOuts.Enter(ctx, by.Name, id, portouts.Entry{Carrier: in.Carrier, ID: in.Request, SupportKey: in.SupportKey,
		Numbers: in.Numbers, GainingProvider: in.GainingProvider, Received: in.Received, Until: in.Until}))
}

// RefusePortOut implements admin.PortOutDesk.
func (f Office) RefusePortOut(ctx context.Context, by admin.Person, id string, in admin.RefusingPortOut) (admin.Order, error) {
	return f.orderAfter(ctx, id, f.portOuts.Refuse(ctx, person(by), id, portout.Reason(in.Reason), in.Text, in.Told))
}

// ReleasePortOut implements admin.PortOutDesk.
func (f Office) ReleasePortOut(ctx context.Context, by admin.Person, id string, in admin.ReleasingPortOut) (admin.Order, error) {
	return f.orderAfter(ctx, id, f.portOuts.Release(ctx, person(by), id, in.Text, in.Told))
}

func portOutView(doc portouts.Request, now time.Time) *admin.PortOut {
	if !doc.Exists() {
		return nil
	}
	r := &doc.Value
	view := &admin.PortOut{Carrier: r.Carrier, Request: r.ID, SupportKey: r.Key, Received: r.Received, Until: r.Until.UTC, State: string(r.StateAt(now)), Failed: r.Failed,
		Says: portouts.Summary(doc.ID, r, now), Review: reviewView(r.Review)}
	if a := r.Answer; a != nil {
		view.By, view.At, view.Reason = a.By.Name, new(a.At), string(a.Reason)
	} else if p := r.Proposed; p != nil {
		view.By, view.At = p.By.Name, new(p.At)
	}
	return view
}
