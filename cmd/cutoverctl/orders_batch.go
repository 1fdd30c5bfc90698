package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// closedStates are the porting states of orders that need no more work.
var closedStates = []string{"settled", "cancelled", "ported_out", "snapped_back"}

// selectOrders returns the orders that match a selector and filters. If s.All is set, it returns
// only open orders.
func selectOrders(ctx context.Context, edge *client.Client, s admin.Selector, filters ...string) (orders []admin.Order, err error) {
	if err := s.Check(); err != nil {
		return nil, badUsage{fmt.Errorf("--%w", err)}
	}
	now := time.Now()
	if s.All && len(filters) == 0 { // RecentOrders ignores invalid filters
		orders, err = edge.RecentOrders(ctx, now, filters...)
	} else {
		var list admin.OrderList
		list, err = edge.ListOrders(ctx, admin.ListQuery{Selection: admin.Selection{Filter: filters}})
		orders = list.Orders
	}
	return slices.DeleteFunc(orders, func(o admin.Order) bool {
		if s.All && o.Cutover == "" && slices.Contains(closedStates, o.PortingState) {
			return true
		}
		var due time.Time
		if o.Due != nil {
			due = *o.Due
		}
		return !s.Matches(o.CustomerAssignment, o.LosingProvider, due, o.Zone, now)
	}), err
}

// eventBatch records one event for several orders.
type eventBatch struct {
	name     string // of the command
	ids      []string
	selector admin.Selector
	yes      bool
	event    func(*admin.Order) (json.RawMessage, error)
}

// eventResult is the outcome for one order. Order is its state afterwards.
type eventResult struct {
	admin.Order
	Error string `json:"error,omitempty"`

	armed string // the cutover that was armed before the event
}

// orders returns the orders of the batch. It fails if one of the IDs is unknown.
func (b *eventBatch) orders(ctx context.Context, edge *client.Client) ([]admin.Order, error) {
	if len(b.ids) == 0 {
		b.selector.All = true
		return selectOrders(ctx, edge, b.selector)
	}
	ids := slices.Compact(slices.Sorted(slices.Values(b.ids)))
	orders := make([]admin.Order, len(ids))
	return orders, errors.Join(eachItem(ctx, len(ids), func(i int) (err error) {
		orders[i], err = edge.Order(ctx, ids[i])
		return err
	})...)
}

func (b *eventBatch) run(ctx context.Context, d *desk, edge *client.Client) error {
	orders, err := b.orders(ctx, edge)
	if err != nil {
		return err
	}
	if len(orders) == 0 {
		return errors.New("no open order matches; list them with cutoverctl orders")
	}
	events, results, armed := make([]json.RawMessage, len(orders)), make([]eventResult, len(orders)), 0
	for i := range orders {
		if events[i], err = b.event(&orders[i]); err != nil {
			return err
		}
		if results[i].Order = orders[i]; orders[i].Phase == "armed" {
			results[i].armed = orders[i].Cutover
			armed++
		}
	}
	if !b.yes {
		p := d.paper(d.Err, orders)
		drawOrders(p, orders)
		if armed > 0 && slices.Contains([]string{"account", "foc", "reject", "jeopardy", "conflict", "cancel"}, b.name) {
			p.line("%s", p.in(wary, "This may cancel "+count(armed, "armed cutover")))
		}
	}
	if err := d.sure(b.yes, fmt.Sprintf("Record %q for %s?", b.name, count(len(orders), "order"))); err != nil {
		return err
	}
	errs := eachItem(ctx, len(orders), func(i int) error {
		o, err := edge.TellOrder(ctx, orders[i].Order, events[i])
		if err == nil {
			results[i].Order = o
		}
		return eventFlagNames.translate(err)
	})
	for i, err := range errs {
		if err != nil {
			results[i].Error = errorLine(err)
		}
	}
	if err := d.show(map[string]any{"orders": results}, func(p *paper) { drawEventResults(p, results) }); err != nil || errors.Join(errs...) == nil {
		return err
	}
	return silent(exitFailed)
}

func drawEventResults(p *paper, results []eventResult) {
	var rows [][]any
	for i := range results {
		r, result := &results[i], cell{"recorded", good}
		switch {
		case r.Error != "":
			result = cell{"failed: " + r.Error, bad}
		case r.armed != "" && r.Phase == "":
			result = cell{"recorded; cutover " + r.armed + " was canceled", wary}
		case r.Phase == "cancelling":
			result = cell{"recorded; cutover " + r.Cutover + " is not canceled yet and may still flip", bad}
		}
		rows = append(rows, []any{r.Order.Order, r.CustomerAssignment, stateOfOrder(&r.Order), localTime(r.Due, r.Zone), result})
	}
	p.table([]string{"ORDER", "CUSTOMER", "PORTING STATE", "FOC DATE", "RESULT"}, rows)
	for i := range results {
		for _, n := range results[i].Notices {
			drawNext(p, n.Next)
		}
	}
}
