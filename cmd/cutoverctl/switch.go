package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
)

type switchCmd struct {
	Numbers  []string `arg:"" optional:"" name:"number" placeholder:"NUMBER" help:"Numbers and ranges to switch."`
	From     string   `placeholder:"FILE" help:"Read numbers from a text file or spreadsheet, or - for standard input."`
	Customer string   `placeholder:"CUSTOMER" help:"Switch all of this customer's numbers."`
	To       string   `required:"" enum:"speakops,legacy" placeholder:"SIDE" help:"Side to route calls to: speakops or legacy."`
	At       string   `placeholder:"TIME" help:"Time to switch the numbers, such as '22:00 America/Chicago' (default: immediately after approval)."`
	requestFlags
	input.Flags
}

// Help implements kong.HelpProvider.
func (c *switchCmd) Help() string {
	return `Plans, lints and rehearses a cutover that has no port order, then prints the command that approves and arms it. If the
two-person rule is off, the cutover is armed immediately. The numbers keep their porting_state. You can cancel or roll
back this cutover like any other.

    cutoverctl switch +12025550100 --to speakops --at "22:00 America/Chicago" --reason "pilot"`
}

// Run implements the command.
func (c *switchCmd) Run(ctx context.Context, d *desk) error {
	switch {
	case len(c.Numbers) == 0 && c.From == "" && c.Customer == "":
		return badUsage{errors.New("specify the numbers to switch, --from FILE or --customer")}
	case c.Reason == "":
		return badUsage{errors.New("--reason is required; it is shown to the approver and recorded in the journal")}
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
	specs, err := in.specs(ctx, d, "")
	if err != nil {
		return badUsage{err}
	}
	planned, err := edge.PlanSwitch(ctx, admin.Switch{Numbers: specs[0].Numbers, Customer: c.Customer, To: c.To, At: c.At, Reason: c.Reason})
	if err != nil {
		return err
	}
	if planned.Skipped > 0 {
		fmt.Fprintf(d.Err, "Skipping %s (already routed to %s).\n", count(planned.Skipped, "number"), c.To)
	}
	return d.requestApproval(ctx, []string{planned.Cutover.Cutover}, c.requestFlags)
}
