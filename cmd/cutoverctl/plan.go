package main

import (
	"context"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

type planCmd struct {
	planInput
	Yes bool `short:"y" help:"Skip the confirmation prompt when saving orders from a spreadsheet."`
}

// Run stores orders and cutovers, and shows their lint findings.
func (c *planCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	items, err := c.items(ctx, d, edge)
	if err != nil {
		return err
	}
	if c.isSheet() {
		return c.runSheet(ctx, d, edge, items)
	}
	file := items[0].file
	file.DryRun = c.DryRun
	p, err := edge.Plan(ctx, file)
	if err = c.inFlagTerms(&p, err); err != nil {
		return err
	}
	err = d.show(p, func(out *paper) { drawPlanned(out, &p) })
	return blocked(err, &p.Lint)
}

func (c *planCmd) runSheet(ctx context.Context, d *desk, edge *client.Client, items []planItem) error {
	if err := c.dryRun(ctx, edge, items); err != nil {
		return err
	}
	ok := true
	if !c.DryRun {
		if n := countItems(items, (*planItem).changes); n > 0 && !c.Yes {
			drawItems(d.paper(d.Err, items), items)
			if err := d.sure(false, "Save "+count(n, "order")+"?"); err != nil {
				return err
			}
		}
		ok = storeItems(ctx, edge, items)
	}
	return d.reportItems(items, ok)
}

// reportItems shows a batch. It fails unless ok is true and no finding blocks a pending cutover.
func (d *desk) reportItems(items []planItem, ok bool) error {
	err := d.show(map[string]any{"orders": items}, func(p *paper) { drawItems(p, items) })
	if err == nil && (!ok || countItems(items, func(it *planItem) bool { return it.pending() && it.Lint.Blocking > 0 }) > 0) {
		return silent(exitFailed)
	}
	return err
}

func drawPlanned(out *paper, p *admin.Planned) {
	if p.Order != nil {
		drawOrder(out, p.Order)
	}
	if p.Cutover != nil {
		out.line("")
		drawFacts(out, p.Cutover)
		saved := p.Cutover.Cutover
		if p.DryRun {
			saved = ""
		}
		drawLint(out, saved, &p.Lint)
	} else if p.Order != nil && p.Order.CarrierOrder != nil {
		out.line("No cutover yet. It will be created when %s confirms the FOC date.", p.Order.CarrierOrder.Carrier)
	} else if p.Order != nil && len(p.Lint.Findings) == 0 {
		out.line("No cutover was planned.")
		if p.Order.Next != nil && !p.DryRun {
			drawNext(out, []admin.Next{*p.Order.Next})
		}
	} else {
		drawLint(out, "", &p.Lint)
	}
	if p.NewRecords > 0 {
		out.line("New number records: %d", p.NewRecords)
	}
	if p.Cutover != nil && !p.DryRun {
		drawNext(out, p.Cutover.Next)
	}
	if p.DryRun {
		out.line("Dry run: nothing was saved.")
	}
}

// numbersIn reads numbers and ranges of the command line, and writes them as an edge takes them.
func numbersIn(texts []string, country string) (all []string, err error) {
	given, err := input.Numbers(texts, country)
	for _, span := range given {
		all = append(all, span.String())
	}
	return all, err
}

// blocked turns findings that keep a plan from being armed into exit code 1.
func blocked(err error, l *admin.Lint) error {
	if err == nil && l.Blocking > 0 {
		return silent(exitFailed)
	}
	return err
}
