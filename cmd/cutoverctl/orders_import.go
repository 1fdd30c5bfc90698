package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

type ordersImportCmd struct {
	From        string `arg:"" optional:"" placeholder:"CARRIER:ORDER" help:"The carrier, as carriers.accounts of the configuration names it, and its number of the order."`
	All         bool   `help:"Import every open order that is not here yet: from all carriers, or from the one named as CARRIER."`
	Order       string `placeholder:"ID" help:"Name of the order here, or of one that is there and is to follow the carrier (CARRIER-ORDER)."`
	Customer    string `placeholder:"CUSTOMER" help:"Whose the numbers are (what their records say, else the carrier's reference)."`
	Losing      string `placeholder:"PROVIDER" help:"Whom the numbers leave (what their records say, else the carrier)."`
	AddNumbers  bool   `help:"Also make records of numbers that have none, with the legacy side."`
	TakeNumbers bool   `help:"Also give an order that is there the carrier's list of numbers, where it has changed; it has to be approved again."`
	DryRun      bool   `help:"Show what it would be, and keep nothing."`
}

// Run implements the command.
func (c *ordersImportCmd) Run(ctx context.Context, d *desk) error {
	if c.All {
		return c.importAll(ctx, d)
	}
	if name, id, _ := strings.Cut(c.From, ":"); name == "" || id == "" {
		return badUsage{fmt.Errorf("%.80q names no order of a carrier; write it as telnyx:ORDER, or use --all", c.From)}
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
			out.line("some numbers have no record; cutoverctl orders import %s --add-numbers makes them", c.From)
		}
	})
	return blocked(err, &p.Lint)
}
