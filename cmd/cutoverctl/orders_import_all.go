package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

// importResult is the outcome for one order of "orders import --all".
type importResult struct {
	admin.OpenCarrierOrder
	Result string `json:"result"` // imported, would_import, exists, skipped or failed
	Detail string `json:"detail,omitempty"`
}

// importAll imports the open orders that are not linked yet. One failure does not stop the others.
func (c *ordersImportCmd) importAll(ctx context.Context, d *desk) error {
	if strings.Contains(c.From, ":") || c.Order != "" || c.TakeNumbers {
		return badUsage{errors.New("--all accepts only a carrier name; it cannot be combined with an order ID, --order or --take-numbers")}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	open, err := edge.OpenCarrierOrders(ctx, c.From)
	if err != nil {
		return err
	}
	results, failed := []importResult{}, len(open.Errors) > 0
	for _, o := range open.Orders {
		r := importResult{OpenCarrierOrder: o, Result: "exists"}
		if o.Order == "" {
			p, err := edge.ImportOrder(ctx, admin.OrderImport{From: o.From, Customer: c.Customer, LosingProvider: c.Losing, AddNumbers: c.AddNumbers, DryRun: c.DryRun, Bulk: true})
			r.record(&p, err)
		}
		results, failed = append(results, r), failed || r.Result == "failed"
	}
	err = d.show(results, func(p *paper) {
		var rows [][]any
		for _, r := range results {
			rows = append(rows, []any{r.From, r.Status, r.Order, cell{r.Result, map[string]shade{"imported": good, "failed": bad}[r.Result]}, r.Detail})
		}
		if len(rows) > 0 {
			p.table([]string{"CARRIER ORDER", "STATUS", "ORDER", "RESULT", "DETAIL"}, rows)
		} else if !failed {
			p.line("No open orders found.")
		}
	})
	for _, text := range open.Errors {
		fmt.Fprintln(d.Err, "cutoverctl:", printable(text))
	}
	if err == nil && failed {
		return silent(exitFailed)
	}
	return err
}

func (r *importResult) record(p *admin.Planned, err error) {
	var problem *admin.Problem
	switch {
	case r.Draft && errors.As(err, &problem) && (problem.Status == http.StatusBadGateway || problem.Status == http.StatusUnprocessableEntity):
		r.Result, r.Detail = "skipped", "incomplete draft: "+err.Error()
	case err != nil:
		r.Result, r.Detail = "failed", err.Error()
	case p.DryRun:
		r.Result, r.Order = "would_import", p.Order.Order
	default:
		r.Result, r.Order = "imported", p.Order.Order
	}
	if err == nil && p.Order.CarrierOrder != nil {
		c := p.Order.CarrierOrder
		if r.Detail = c.Problem; r.Detail == "" && len(c.UnknownFields) > 0 {
			r.Detail = unknownFields(c)
		}
	}
}
