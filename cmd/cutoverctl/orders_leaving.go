package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// refusals are the reasons of a refusal, for the help of its flag.
func refusals() []string {
	var all []string
	for _, r := range portout.Reasons() {
		all = append(all, string(r))
	}
	return all
}

// waits says that somebody has to do something about a request.
func waits(r *admin.PortOut) bool {
	return r.State != string(portout.Refused) && r.State != string(portout.Released)
}

// leavingUnanswered are the orders whose request waits for somebody. An edge that cannot say,
// because it has no store of cutovers or it is away, has none: its own state says that.
func leavingUnanswered(ctx context.Context, edge *client.Client) ([]admin.Order, error) {
	all, err := edge.RecentOrders(ctx, time.Now(), "port_out.state!=")
	var p *admin.Problem
	if errors.As(err, &p) {
		return nil, nil
	}
	return slices.DeleteFunc(all, func(o admin.Order) bool { return o.PortOut == nil || !waits(o.PortOut) }), err
}

// portOutPairs are names and values of a request, for the table of its order.
func portOutPairs(r *admin.PortOut) []any {
	if r == nil {
		return nil
	}
	asked := strings.Join(strings.Fields(r.Carrier+" "+r.Request+" "+r.SupportKey), " ")
	return []any{"port-out request", asked, "request status", shadedRequest(r, r.State), "respond by", instant(r.Until), "reason", r.Reason, "allowed reasons", strings.Join(r.Reasons, ", ")}
}

// shadedRequest is a text about a request, in red while somebody has to do something.
func shadedRequest(r *admin.PortOut, text string) cell {
	if waits(r) {
		return cell{text, bad}
	}
	return cell{text, plain}
}

func drawPortOut(p *paper, r *admin.PortOut) {
	says := shadedRequest(r, r.Says)
	p.line("%s", p.in(says.shade, says.text))
	drawReview(p, r.Review)
}

type ordersPortOutCmd struct {
	Order      string   `arg:"" placeholder:"ORDER" help:"ID of the port_out order. It is created if it does not exist."`
	Carrier    string   `required:"" placeholder:"NAME" help:"Carrier that received the request, such as telnyx or bandwidth."`
	Numbers    []string `placeholder:"NUMBERS" help:"Requested numbers and ranges, such as +12025550100,\"+12025550110 - +12025550119\". Required for a new order."`
	Country    string   `placeholder:"US" help:"Two-letter country code for numbers in national format."`
	Gaining    string   `placeholder:"NAME" help:"Gaining provider."`
	Request    string   `placeholder:"ID" help:"Carrier's request ID."`
	SupportKey string   `placeholder:"KEY" help:"Reference number that the carrier's support team uses for the request."`
	Received   string   `placeholder:"TIME" help:"Time the request was received, such as 2026-03-04T16:00:00Z or \"2026-03-04 10:00 America/Chicago\" (default: now)."`
	Until      string   `placeholder:"TIME" help:"Deadline for responding to the carrier, in the same format as --received. Optional for telnyx, bandwidth and plivo."`
}

// Run implements the command.
func (c *ordersPortOutCmd) Run(ctx context.Context, d *desk) error {
	numbers, err := numbersIn(c.Numbers, c.Country)
	if err != nil {
		return badUsage{fmt.Errorf("--numbers: %w", err)}
	}
	in := admin.PortOutRequest{Carrier: c.Carrier, Request: c.Request, SupportKey: c.SupportKey, Numbers: numbers, GainingProvider: c.Gaining, Until: c.Until}
	if c.Received != "" {
		at, err := order.ParseInstant(c.Received, time.LoadLocation)
		if err != nil {
			return badUsage{fmt.Errorf("--received: %w", err)}
		}
		in.Received = &at
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	o, err := edge.AskPortOut(ctx, c.Order, in)
	return d.answered(&o, err)
}

// answered shows an order after its request has changed.
func (d *desk) answered(o *admin.Order, err error) error {
	if err != nil {
		return err
	}
	return d.show(o, func(p *paper) { drawOrder(p, o) })
}

type ordersRefuseCmd struct {
	Order  string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Reason string `required:"" placeholder:"REASON" help:"Rejection reason, which must be one that the carrier accepts: ${refusals}."`
	Text   string `placeholder:"TEXT" help:"Additional explanation to send to the carrier."`
	Told   bool   `help:"Record that you already responded through the carrier's portal or by phone. Required if the carrier's API is not configured."`
}

// Help says what the reasons mean, and who takes them.
func (*ordersRefuseCmd) Help() string {
	return "You may reject a port-out only if the request does not match the customer's account. Reasons:\n\n" + portout.Help()
}

// Run implements the command.
func (c *ordersRefuseCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	o, err := edge.RefusePortOut(ctx, c.Order, admin.RefusingPortOut{Reason: c.Reason, Text: c.Text, Told: c.Told})
	return d.settledBy(&o, err)
}

type ordersReleaseCmd struct {
	Order string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Text  string `placeholder:"TEXT" help:"Comment to record in the journal."`
	Told  bool   `help:"Record that you already responded through the carrier's portal or by phone."`
	Yes   bool   `short:"y" help:"Skip the confirmation prompt."`
}

// Run implements the command.
func (c *ordersReleaseCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if err := d.sure(c.Yes, "Release the numbers in port order "+c.Order+" to the gaining provider? This cannot be undone."); err != nil {
		return err
	}
	o, err := edge.ReleasePortOut(ctx, c.Order, admin.ReleasingPortOut{Text: c.Text, Told: c.Told})
	return d.settledBy(&o, err)
}

// settledBy is answered, with the exit code of a conflict while the carrier has no answer.
func (d *desk) settledBy(o *admin.Order, err error) error {
	if err := d.answered(o, err); err != nil {
		return err
	}
	if o.PortOut != nil && waits(o.PortOut) {
		return silent(exitConflict)
	}
	return nil
}
