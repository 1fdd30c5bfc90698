package main

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/alecthomas/kong"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// ordersCmd groups what is done to port orders.
type ordersCmd struct {
	List         ordersListCmd       `cmd:"" default:"withargs" help:"List port orders with their FOC date and next step."`
	Show         ordersShowCmd       `cmd:"" help:"Show a port order. Add --json for the full document."`
	kong.Plugins                     // eventPlugins
	Tell         ordersTellCmd       `cmd:"" help:"Record an order event in the API's JSON format."`
	Contact      ordersContactCmd    `cmd:"" help:"Set the contact who receives customer notifications."`
	Message      ordersMessageCmd    `cmd:"" help:"Preview or resend a message to the customer."`
	StatusLink   ordersStatusLinkCmd `cmd:"" help:"Show, replace or revoke the link to the customer's status page."`
	Service      ordersServiceCmd    `cmd:"" help:"Record the status of E911, CNAM, messaging, directory listing or call forwarding."`
	Comment      ordersCommentCmd    `cmd:"" help:"Add a comment to an order."`
	Document     ordersDocumentCmd   `cmd:"" help:"Attach a document to an order by URL and hash."`
	Link         ordersLinkCmd       `cmd:"" help:"Link an order to a carrier's order or to its parent order."`
	PortOut      ordersPortOutCmd    `cmd:"" help:"Record a port-out request and its response deadline."`
	Refuse       ordersRefuseCmd     `cmd:"" help:"Reject a port-out request."`
	Release      ordersReleaseCmd    `cmd:"" help:"Approve a port-out request. If the two-person rule is on, a second person is required."`
	Import       ordersImportCmd     `cmd:"" help:"Import a port order from a carrier, plan a cutover for its FOC date, and keep both in sync with the carrier."`
	Delete       ordersDeleteCmd     `cmd:"" help:"Delete an order that was created by mistake, along with its cutovers."`
}

type ordersDeleteCmd struct {
	Order string `arg:"" placeholder:"ORDER" help:"Order ID."`
	deleting
}

// Run implements the command.
func (c *ordersDeleteCmd) Run(ctx context.Context, d *desk) error {
	return c.run(ctx, d, "order "+c.Order, c.Order, (*client.Client).DeleteOrder)
}

func stateOfOrder(o *admin.Order) cell {
	if r := o.PortOut; r != nil && waits(r) {
		return cell{o.PortingState + " (" + r.State + ", until " + instant(r.Until) + ")", bad}
	}
	if len(o.Exceptions) > 0 {
		return cell{o.PortingState + " (" + o.Exceptions[0].Kind + ")", bad}
	}
	return cell{o.PortingState, plain}
}

type ordersShowCmd struct {
	Order string `arg:"" placeholder:"ORDER" help:"Order ID."`
}

// Run implements the command.
func (c *ordersShowCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	o, err := edge.Order(ctx, c.Order)
	if err != nil {
		return err
	}
	defer d.showNextStep(ctx, edge, &o)
	return d.show(o, func(p *paper) { drawOrder(p, &o) })
}

// showNextStep prints the next command for an order, unless one of its notices already has. Only the
// list of orders carries that command. It is a hint, so errors are ignored.
func (d *desk) showNextStep(ctx context.Context, edge *client.Client, o *admin.Order) {
	if d.JSON || slices.ContainsFunc(o.Notices, func(n admin.Notice) bool { return len(n.Next) > 0 }) {
		return
	}
	orders, _ := edge.RecentOrders(ctx, time.Now(), "order="+o.Order)
	for i := range orders {
		if next := orders[i].Next; orders[i].Order == o.Order && next != nil && next.Command != "cutoverctl orders show "+o.Order {
			drawNext(d.paper(d.Out, next), []admin.Next{*next})
		}
	}
}

func drawOrder(p *paper, o *admin.Order) {
	p.inZoneOf(o.Zone)
	due := ""
	if o.Due != nil {
		due = instant(*o.Due)
	}
	p.pairs(append([]any{"order", cell{o.Order, bold}, "kind", o.Kind, "numbers", count(o.Count, o.NumberType+" number") + ", " + o.Scope,
		"losing_provider", o.LosingProvider, "gaining_provider", o.GainingProvider, "customer", o.CustomerAssignment,
		"porting_state", stateOfOrder(o), "account validation", o.Validation, "LOA", strings.TrimSuffix(o.LOA, ":"), "FOC version", o.FOC, "FOC date", due,
		"cutover", o.Cutover, "phase", shadedPhase(o.Phase)}, slices.Concat(portOutPairs(o.PortOut), detailPairs(o))...)...)
	if r := o.PortOut; r != nil {
		drawPortOut(p, r)
	}
	if c := o.CarrierOrder; c != nil {
		p.line("status at %s  %s  %s", c.Carrier, p.in(bold, orElse(c.Status, "(not fetched yet)")), p.in(faint, supportOf(c)))
		if b := c.Binding; b != nil && len(b.Connections) > 0 {
			p.line("SIP connection: %s", printable(strings.Join(b.Connections, ", ")))
		}
		if b := c.Binding; b != nil && b.Unbound > 0 {
			p.line("%s", p.in(wary, "no SIP connection for "+count(b.Unbound, "number")))
		}
		for _, id := range c.Others {
			p.line("%s", p.in(wary, "A related order has not been imported. To import it: cutoverctl orders import "+c.Carrier+":"+id))
		}
		if len(c.UnknownFields) > 0 {
			p.line("%s", p.in(wary, unknownFields(c)+"; check the order in the carrier's portal"))
		}
		if c.Problem != "" {
			p.line("%s", p.in(wary, "cannot sync with the carrier: "+c.Problem))
		}
	}
	for _, e := range o.Exceptions {
		p.line("%s", p.in(bad, e.Kind+" "+e.Side+": "+e.Reason))
	}
	drawDetails(p, o)
}

func unknownFields(c *admin.CarrierOrder) string {
	return "unknown fields from the carrier: " + strings.Join(c.UnknownFields, ", ")
}

// supportOf is by what names a carrier's port desk knows an order.
func supportOf(c *admin.CarrierOrder) string {
	text := "order " + c.ID
	if c.SupportKey != "" {
		text += ", support key " + c.SupportKey
	}
	return text
}

type ordersTellCmd struct {
	Order string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Event string `arg:"" placeholder:"JSON" help:"Event, such as '{\"event\":\"foc_received\", ...}'. Use @FILE to read a file, or - for standard input."`
}

// Run implements the command.
func (c *ordersTellCmd) Run(ctx context.Context, d *desk) error {
	text, err := []byte(c.Event), error(nil)
	switch {
	case c.Event == "-":
		text, err = input.Text(ctx, "-", d.In, maxPlan)
	case c.Event[:min(1, len(c.Event))] == "@":
		text, err = input.Text(ctx, c.Event[1:], d.In, maxPlan)
	}
	if err == nil {
		if err = json.Unmarshal(text, new(any)); err != nil {
			err = fmt.Errorf("the event is not valid JSON (%w); use the form '{\"event\":\"activation_seen\"}', or one of the commands in cutoverctl orders --help", err)
		}
	}
	if err != nil {
		return badUsage{err}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	o, err := edge.TellOrder(ctx, c.Order, text)
	if err != nil {
		return err
	}
	return d.show(o, func(p *paper) { drawOrder(p, &o) })
}
