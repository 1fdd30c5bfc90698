package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin/brief"
)

type portCmd struct {
	planInput
	requestFlags
}

// Help implements kong.HelpProvider.
func (*portCmd) Help() string {
	return `Accepts the same input as plan. Validates the input, shows a preview and asks for confirmation. It then saves the orders, lints and rehearses their cutovers, and requests approval to arm them. If the two-person rule is off, it arms them immediately.

Examples:

    cutoverctl port --numbers 202-555-0143 --create-records --losing north --customer acme --loa-signed 2026-02-20 --foc-date "2026-03-03 10:00 America/Chicago"
    cutoverctl port --from ports.xlsx --zone America/Chicago --create-records
    cutoverctl port order.yaml`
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
	accepts := len(shown) > 0 && !c.Yes && c.AcceptWarnings == ""
	if accepts && !d.interactive() {
		return badUsage{errors.New("confirmation is required, but standard input is not a terminal; add --yes, and accept the warnings with --accept-warnings REASON")}
	}
	if err := d.sure(c.Yes, portQuestion(items, accepts)); err != nil {
		return err
	}
	ok := storeItems(ctx, edge, items)
	// The answer covers only the warnings that were shown. With others, requestApproval asks again.
	known := len(shown)
	if maps.Copy(shown, openWarnings(items)); len(shown) == known {
		if flags.Yes, flags.warningsShown = true, true; accepts {
			flags.AcceptWarnings = cmp.Or(c.Reason, "accepted at the prompt")
		}
	}
	var ids []string
	for i := range items {
		switch it := &items[i]; {
		case it.pending():
			ids = append(ids, it.Cutover.Cutover)
		case it.Error != "":
			fmt.Fprintln(d.Err, printable(c.location(it)+"only partly saved: "+it.Error))
		case it.Cutover == nil:
			fmt.Fprintf(d.Err, "%s has no cutover yet. An FOC date is required. To see the next step: cutoverctl orders show %[1]s\n", printable(it.Order.Order))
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

// portQuestion returns the confirmation prompt, naming only the steps that will be taken.
func portQuestion(items []planItem, accepts bool) string {
	var steps []string
	if accepts {
		steps = append(steps, "accept these warnings")
	}
	if n := countItems(items, (*planItem).changes); n > 0 {
		steps = append(steps, "save "+count(n, "order"))
	}
	if n := countItems(items, (*planItem).pending); n > 0 {
		steps = append(steps, "request approval to arm "+count(n, "cutover")+" (or arm now if no approval is required)")
	}
	if last := len(steps) - 1; last > 0 {
		steps = []string{strings.Join(steps[:last], ", "), steps[last]}
	}
	return brief.Upper(strings.Join(steps, " and ")) + "?"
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
