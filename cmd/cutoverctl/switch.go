package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
)

type switchCmd struct {
	Numbers  []string `arg:"" optional:"" name:"number" placeholder:"NUMBER" help:"Numbers and ranges."`
	From     string   `placeholder:"FILE" help:"Read numbers from a list or a spreadsheet; - is standard input."`
	Customer string   `placeholder:"CUSTOMER" help:"Switch all numbers of a customer."`
	To       string   `required:"" enum:"speakops,legacy" placeholder:"SIDE" help:"Where calls go afterward: speakops or legacy."`
	At       string   `placeholder:"TIME" help:"When, such as '22:00 America/Chicago'. Default: as soon as it is approved."`
	requestFlags
	input.Flags
}

// Help implements kong.HelpProvider.
func (c *switchCmd) Help() string {
	return `Plans, lints and rehearses the change, and prints the command for the approver, whose approval arms it.
Without the two-person rule it is armed at once. porting_state does not change. Cancel or roll it back like any cutover.

    cutoverctl switch +12025550100 --to speakops --at "22:00 America/Chicago" --reason "pilot"`
}

// Run implements the command.
func (c *switchCmd) Run(ctx context.Context, d *desk) error {
	switch {
	case len(c.Numbers) == 0 && c.From == "" && c.Customer == "":
		return badUsage{errors.New("name the numbers to switch, or use --from FILE or --customer")}
	case c.Reason == "":
		return badUsage{errors.New("--reason is required; the approver and the journal see it")}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	// The numbers are read like those of a single order.
	in := planInput{From: c.From, Numbers: c.Numbers, Flags: c.Flags}
	in.Spec.Order = "switch"
	if err := in.applyDefaults(ctx, edge); err != nil {
		return err
	}
	specs, err := in.specs(ctx, d)
	if err != nil {
		return badUsage{err}
	}
	planned, err := edge.PlanSwitch(ctx, admin.Switch{Numbers: specs[0].Numbers, Customer: c.Customer, To: c.To, At: c.At, Reason: c.Reason})
	if err != nil {
		return err
	}
	if planned.Skipped > 0 {
		fmt.Fprintf(d.Err, "Leaving out %s that %s already serves.\n", count(planned.Skipped, "number"), c.To)
	}
	return d.requestApproval(ctx, []string{planned.Cutover.Cutover}, c.requestFlags)
}
