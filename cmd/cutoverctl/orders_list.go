package main

import (
	"context"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

type ordersListCmd struct {
	listFlags
	selectorFlags
}

// Help implements kong.HelpProvider.
func (*ordersListCmd) Help() string {
	return "By default, the list includes both open and closed orders. Add --all (all open orders) to hide the closed ones."
}

// Run implements the command.
func (c *ordersListCmd) Run(ctx context.Context, d *desk) error {
	list, err := c.list(ctx, d)
	if err != nil {
		return err
	}
	return d.show(list, func(p *paper) {
		drawOrders(p, list.Orders)
		p.nextPage(list.Paging)
	})
}

func (c *ordersListCmd) list(ctx context.Context, d *desk) (list admin.OrderList, err error) {
	if c.selector() == (admin.Selector{}) {
		err = c.get(ctx, d, "/v1/orders", &list)
		return list, err
	}
	edge, err := d.edge()
	if err != nil {
		return list, err
	}
	// The edge does not apply the selector, so the page is cut here.
	list.Orders, err = selectOrders(ctx, edge, c.selector(), c.Filter...)
	if c.Limit > 0 || c.After != "" {
		list.Total = len(list.Orders)
		list.Orders = slices.DeleteFunc(list.Orders, func(o admin.Order) bool { return o.Order <= c.After })
		slices.SortFunc(list.Orders, func(a, b admin.Order) int { return strings.Compare(a.Order, b.Order) })
		if c.Limit > 0 && uint(len(list.Orders)) > c.Limit {
			list.Orders, list.Next = list.Orders[:c.Limit], list.Orders[c.Limit-1].Order
		}
	}
	return list, err
}

func drawOrders(p *paper, all []admin.Order) {
	var rows [][]any
	for i := range all {
		o, next := &all[i], ""
		if o.Next != nil {
			next = strings.TrimPrefix(o.Next.Command, "cutoverctl ")
		}
		rows = append(rows, []any{o.Order, o.CustomerAssignment, o.Kind, o.Count, o.LosingProvider, stateOfOrder(o), localTime(o.Due, o.Zone), o.Cutover, o.Phase, next})
	}
	p.table([]string{"ORDER", "CUSTOMER", "KIND", "NUMBERS", "LOSING", "PORTING STATE", "FOC DATE", "CUTOVER", "PHASE", "NEXT STEP"}, rows)
}
