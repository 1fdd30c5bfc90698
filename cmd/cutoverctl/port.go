package main

import (
	"cmp"
	"context"
	"fmt"
	"maps"
)

type portCmd struct {
	planInput
	requestFlags
}

// Help implements kong.HelpProvider.
func (*portCmd) Help() string {
	return `Takes the same input as plan. It validates everything, shows one preview and asks once. It then stores the orders, lints and rehearses their cutovers, and requests the approval that arms them. Without the two-person rule it arms them.

Examples:

    cutoverctl port order.yaml
    cutoverctl port --from ports.xlsx --zone America/Chicago --create-records
    cutoverctl port --numbers 202-555-0143 --loa-signed 2026-02-20 --foc-date "2026-03-03 10:00 America/Chicago"`
}

// Run implements the command.
func (c *portCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	items, err := c.items(ctx, d, edge)
	if err != nil {
		return err
	}
	for i := range items {
		items[i].file.AddCutover = true
	}
	if err := c.dryRun(ctx, edge, items); err != nil {
		return err
	}
	if c.DryRun || countItems(items, func(it *planItem) bool { return it.changes() || it.pending() }) == 0 {
		return d.reportItems(items, true)
	}
	flags, shown := c.requestFlags, openWarnings(items)
	drawItems(d.paper(d.Err, items), items)
	question := fmt.Sprintf("Store %s and request approval of %s (or arm, where none is required)", count(countItems(items, (*planItem).changes), "order"), count(countItems(items, (*planItem).pending), "cutover"))
	accepts := len(shown) > 0 && !c.Yes && c.AcceptWarnings == ""
	if accepts {
		question += ", accepting these warnings"
	}
	if err := d.sure(c.Yes, question+"?"); err != nil {
		return err
	}
	ok := storeItems(ctx, edge, items)
	// The answer covers only the warnings that were shown. With others, requestApproval asks again.
	known := len(shown)
	if maps.Copy(shown, openWarnings(items)); len(shown) == known {
		if flags.Yes = true; accepts {
			flags.AcceptWarnings = cmp.Or(c.Reason, "accepted at the prompt")
		}
	}
	var ids []string
	for i := range items {
		switch it := &items[i]; {
		case it.pending():
			ids = append(ids, it.Cutover.Cutover)
		case it.Error != "":
			fmt.Fprintln(d.Err, printable(c.location(it)+"not stored completely: "+it.Error))
		case it.Cutover == nil:
			fmt.Fprintf(d.Err, "%s has no cutover yet; once it has an FOC date: cutoverctl port --order %[1]s\n", printable(it.Order.Order))
		}
	}
	if len(ids) == 0 {
		return d.reportItems(items, ok)
	}
	if err := d.requestApproval(ctx, ids, flags); err != nil || ok {
		return err
	}
	return silent(exitFailed)
}

// openWarnings returns the names of the warnings of pending cutovers that are not accepted.
func openWarnings(items []planItem) map[string]bool {
	names := map[string]bool{}
	for i := range items {
		for _, f := range items[i].Lint.Findings {
			if items[i].pending() && f.Severity == "warning" && f.Acknowledged == "" {
				names[f.Name] = true
			}
		}
	}
	return names
}
