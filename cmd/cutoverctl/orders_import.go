package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

type ordersImportCmd struct {
	From        string `arg:"" optional:"" placeholder:"CARRIER:ORDER" help:"Account name (from carriers.accounts), a colon and the carrier's order ID, such as telnyx:ORDER."`
	All         bool   `help:"Import all open orders that are not in sipedge yet. Specify CARRIER to import from only one carrier."`
	Order       string `placeholder:"ID" help:"ID for the new order, or the ID of an existing order to link to the carrier's order (default: CARRIER-ORDER)."`
	Customer    string `placeholder:"CUSTOMER" help:"Customer (default: from the number records, or else the carrier's customer reference)."`
	Losing      string `placeholder:"PROVIDER" help:"Losing provider (default: from the number records, or else from the carrier)."`
	AddNumbers  bool   `help:"Create a record for each number that has none, with calls routed to the legacy provider."`
	TakeNumbers bool   `help:"Replace an existing order's numbers with the carrier's list. The order must then be approved again."`
	DryRun      bool   `help:"Show the result without saving it."`
}

// Run implements the command.
func (c *ordersImportCmd) Run(ctx context.Context, d *desk) error {
	if c.All {
		return c.importAll(ctx, d)
	}
	if name, id, _ := strings.Cut(c.From, ":"); name == "" || id == "" {
		return badUsage{fmt.Errorf("invalid carrier order %.80q; use CARRIER:ORDER, such as telnyx:ORDER, or --all", c.From)}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	p, err := edge.ImportOrder(ctx, admin.OrderImport{From: c.From, Order: c.Order, Customer: c.Customer, LosingProvider: c.Losing, AddNumbers: c.AddNumbers, TakeNumbers: c.TakeNumbers, DryRun: c.DryRun})
	if err != nil {
		return err
	}
	err = d.show(p, func(out *paper) {
		drawPlanned(out, &p)
		if slices.ContainsFunc(p.Lint.Findings, func(f admin.Finding) bool { return f.Name == "number_unknown" }) && !c.AddNumbers {
			out.line("Some numbers have no record. To create the records: cutoverctl orders import %s --add-numbers", c.From)
		}
	})
	return blocked(err, &p.Lint)
}
