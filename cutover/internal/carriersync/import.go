package carriersync

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// ImportRequest asks to import a carrier's order, or to refresh one that was imported.
type ImportRequest struct {
	From           string // CARRIER:ORDER
	Order          string // the ID to use here; default: derived from From
	Customer       string // default: from the number records or the carrier
	LosingProvider string // default: from the number records or the carrier
	AddNumbers     bool   // create missing number records
	TakeNumbers    bool   // replace the numbers of an existing order with the carrier's
	Bulk           bool   // the order comes from a list: refuse duplicates, and accept an unknown losing provider
}

// Import is a fetched order that has not been stored yet.
type Import struct {
	request ImportRequest
	account *Account
	port    *carrier.Port
	fetched time.Time
	link    docstore.Doc[Link]
	order   orders.Order
	changed *numbersError // the difference that TakeNumbers has applied
}

// Fetch gets an order from its carrier and works out what it becomes here.
func (s *Service) Fetch(ctx context.Context, who string, in ImportRequest) (_ *Import, err error) {
	name, id, _ := strings.Cut(in.From, ":")
	if id == "" {
		return nil, orders.Errorf(orders.Invalid, "%.80q is not a carrier order reference; use CARRIER:ORDER, such as telnyx:ORDER", in.From)
	}
	im := &Import{request: in, fetched: s.now()}
	if im.account, err = s.cfg.Accounts.Get(name); err != nil {
		return nil, err
	}
	if im.port, err = im.account.Port(ctx, id); err != nil {
		return nil, &CarrierError{err}
	}
	if id, err = s.orderID(ctx, &in, im.port); err != nil {
		return nil, err
	}
	if im.link, err = s.links.Get(ctx, id); err != nil {
		return nil, err
	}
	if !im.link.Exists() {
		im.link.Value = Link{Carrier: im.port.Carrier, ID: im.port.ID, By: orders.Author(who), Polled: im.fetched}
	}
	switch im.order, err = s.cfg.Orders.Orders().Get(ctx, id); {
	case err != nil:
	case !im.order.Exists():
		if err = s.newOrder(im); err == nil && in.Bulk {
			err = s.checkOverlap(ctx, im)
		}
	case in.TakeNumbers:
		err = s.takeNumbers(im)
	case !im.link.Exists() && !slices.Equal(im.order.Value.Order.Numbers, im.port.List()):
		err = orders.Errorf(orders.Refused, "order %s has different numbers than %s; add --take-numbers to use the carrier's list, or omit --order", id, in.From)
	}
	return im, err
}

// orderID returns the ID of the order that is, or will be, linked to port.
func (s *Service) orderID(ctx context.Context, in *ImportRequest, port *carrier.Port) (string, error) {
	linked, err := s.cfg.Links.orderOf(ctx, port.Carrier, port.ID)
	switch {
	case err != nil || in.Order == "" || in.Order == linked:
		return cmp.Or(linked, carrier.OrderName(port.Carrier, port.ID)), err
	case linked != "":
		return "", orders.Errorf(orders.Refused, "order %s is already linked to %s; delete that order first, or omit --order", linked, in.From)
	}
	other, err := s.links.Get(ctx, in.Order)
	if other.Exists() {
		return "", orders.Errorf(orders.Refused, "order %s is already linked to %s:%s; choose a different --order", in.Order, other.Value.Carrier, other.Value.ID)
	}
	return in.Order, err
}

func (s *Service) newOrder(im *Import) error {
	var losing routing.ProviderID
	var customer routing.CustomerID
	for i, n := range im.port.List() { // use what all records agree on
		r, _ := s.cfg.Table.Get(n)
		provider := cmp.Or(r.LosingProvider, r.CurrentServingProvider)
		if i > 0 && (provider != losing || r.CustomerAssignment != customer) {
			losing, customer = "", ""
			break
		}
		losing, customer = provider, r.CustomerAssignment
	}
	o := im.port.Order(carrier.Known{ID: order.ID(im.order.ID), Gaining: im.account.provider,
		Losing:   cmp.Or(routing.ProviderID(im.request.LosingProvider), losing, routing.ProviderID(im.port.Losing)),
		Customer: cmp.Or(routing.CustomerID(im.request.Customer), customer, routing.CustomerID(im.port.Customer))})
	if im.request.Bulk {
		o.LosingProvider = cmp.Or(o.LosingProvider, "unknown") // Sinch and Twilio do not name it
	}
	o.PortingState = orders.CommonState(s.cfg.Table, o.Numbers)
	im.order.Value = orders.OrderData{Order: o}
	const missing = "neither the number records nor the order at %s specifies %s; set it with %s"
	switch {
	case o.LosingProvider == "":
		return orders.Errorf(orders.Invalid, missing, im.port.Carrier, "losing_provider", "--losing")
	case o.CustomerAssignment == "":
		return orders.Errorf(orders.Invalid, missing, im.port.Carrier, "customer_assignment", "--customer")
	}
	return o.Check()
}

// Preview is what an Import would result in.
type Preview struct {
	Order   order.Order
	Link    Link
	Plan    *order.Plan          // nil without an FOC date
	Initial routing.PortingState // of the order before the carrier's events
}

// Preview returns what Store would result in.
func (s *Service) Preview(im *Import) Preview {
	p := Preview{Order: im.order.Value.Order, Link: im.link.Value, Initial: im.order.Value.Order.PortingState}
	events, refused := carrier.Events(im.port, p.Link.State, p.Order, s.now())
	for _, ev := range events {
		p.Order, _, _ = p.Order.Step(ev, s.now()) // Events has tried it
	}
	p.Link.Key, p.Link.Parent, p.Link.Status = im.port.Key, im.port.Parent, im.port.Status
	p.Link.Binding, p.Link.UnknownFields = im.account.binding(im.port), im.port.UnknownFields
	if problem := withUnknown(refused, im.port); problem != nil {
		p.Link.Problem = problem.Error()
	}
	if plan, ok := carrier.Plan(&p.Order, p.Link.By, s.now(), time.LoadLocation); ok {
		im.port.Widen(&plan, time.LoadLocation)
		p.Plan = &plan
	}
	return p
}

// Store stores an Import, brings the order up to date with its carrier, and returns its ID.
func (s *Service) Store(ctx context.Context, im *Import) (id string, err error) {
	id, err = im.order.ID, s.cfg.Records.RequireWriter(ctx)
	if err == nil && im.request.AddNumbers {
		err = s.cfg.Records.Create(ctx, &im.order.Value.Order)
	}
	if err == nil && (!im.order.Exists() || im.changed != nil) {
		_, err = s.cfg.Orders.SaveOrder(ctx, im.link.Value.By, im.order, docstore.Fields{"from": im.request.From, "list": im.changed.difference()})
	}
	if err == nil && !im.link.Exists() {
		im.link, err = s.links.Put(ctx, im.link, ledger.Note{})
	}
	if err == nil {
		err = s.Apply(ctx, id, im.port, im.fetched)
	}
	if err != nil {
		return id, err
	}
	s.log.Failure("cannot read carrier's comments and services", s.syncDetails(ctx, im.link, im.account, im.port), "order", id)
	s.cfg.Records.WaitForTable(ctx, id)
	return id, nil
}

// numbersError reports that a carrier lists other numbers than the order. Only an operator may
// resolve that, because approvals cover the numbers.
type numbersError struct {
	port           *carrier.Port
	removed, added order.Numbers
	live           *order.Live
}

// compareNumbers returns nil if the numbers of o and port are the same.
func compareNumbers(o *order.Order, port *carrier.Port) *numbersError {
	listed := port.List()
	if len(listed) == 0 || slices.Equal(o.Numbers, listed) {
		return nil
	}
	return &numbersError{port, without(o.Numbers, listed), without(listed, o.Numbers), o.Live}
}

func without(all, others order.Numbers) order.Numbers {
	return slices.DeleteFunc(slices.Clone(all), others.Has)
}

func (e *numbersError) Error() string {
	text := fmt.Sprintf("%s now lists different numbers in the order: %s", e.port.Carrier, e.difference())
	command := fmt.Sprintf("cutoverctl orders import %s:%s --take-numbers", e.port.Carrier, e.port.ID)
	if e.live != nil {
		return fmt.Sprintf("%s. Cutover %s is %s and still uses the old list. Cancel it with cutoverctl cancel %s, then import the new list with %s", text, e.live.Cutover, e.live.Phase, e.live.Cutover, command)
	}
	return text + "; import the new list with " + command
}

// difference names a few of the numbers. e may be nil.
func (e *numbersError) difference() string {
	if e == nil {
		return ""
	}
	var parts []string
	add := func(label string, numbers order.Numbers) {
		var some []string
		for _, n := range numbers[:min(3, len(numbers))] {
			some = append(some, n.String())
		}
		if more := len(numbers) - len(some); more > 0 {
			some = append(some, fmt.Sprintf("%d more", more))
		}
		if len(some) > 0 {
			parts = append(parts, label+" "+strings.Join(some, ", "))
		}
	}
	add("removed", e.removed)
	add("added", e.added)
	return strings.Join(parts, "; ")
}

// takeNumbers gives an order its carrier's numbers. That is an edit, which voids approvals.
func (s *Service) takeNumbers(im *Import) (err error) {
	v := &im.order.Value
	if im.changed = compareNumbers(&v.Order, im.port); im.changed == nil {
		return nil
	}
	if orders.Closed(&v.Order) || !v.Order.Activated.IsZero() {
		return orders.Errorf(orders.Refused, "order %s is %s, so its numbers cannot be changed; import the remaining numbers from %s as a separate order", v.Order.ID, v.Order.PortingState, im.port.Carrier)
	}
	next := v.Order
	if next.Numbers = im.port.List(); im.port.Partial {
		next.Scope, next.NewBillingNumber = order.Partial, im.port.NewBilling
	}
	if v.Order, err = v.Order.Edit(next); err != nil {
		return err
	}
	v.Removed = order.Sorted(append(without(v.Removed, v.Order.Numbers), im.changed.removed...))
	v.Owed = append(slices.Clone(v.Owed), s.catchUpPaths(im.port, im.changed.added)...)
	return nil
}

// catchUpPaths returns the porting states that take the records of added numbers to their order.
func (s *Service) catchUpPaths(port *carrier.Port, added order.Numbers) (paths [][]routing.PortingState) {
	if len(added) == 0 {
		return nil
	}
	o := port.Order(carrier.Known{ID: "new", Losing: "losing", Gaining: "gaining", Customer: "customer"})
	o.Numbers, o.PortingState = added, orders.CommonState(s.cfg.Table, added)
	events, _ := carrier.Events(port, "", o, s.now()) // records reject what the order rejects
	for _, ev := range events {
		next, effects, err := o.Step(ev, s.now())
		if err != nil {
			break
		}
		for _, e := range effects {
			if set, ok := e.(order.SetState); ok {
				paths = append(paths, set.Path)
			}
		}
		o = next
	}
	return paths
}
