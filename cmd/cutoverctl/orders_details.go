package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// adds takes more details of an order to an edge, and shows the order.
func (d *desk) adds(ctx context.Context, id string, more order.Details) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	o, err := edge.AddOrderDetails(ctx, id, more)
	return d.answered(&o, detailFlagNames.translate(err))
}

type ordersContactCmd struct {
	Order   string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Address string `arg:"" optional:"" placeholder:"ADDRESS" help:"Email address or phone number for notifications. Omit it to stop notifications."`
	Name    string `placeholder:"NAME" help:"Name to use when addressing the customer."`
}

// Run implements the command.
func (c *ordersContactCmd) Run(ctx context.Context, d *desk) error {
	return d.adds(ctx, c.Order, order.Details{Contact: &order.Contact{Address: c.Address, Name: c.Name}})
}

type ordersCommentCmd struct {
	Order string   `arg:"" placeholder:"ORDER" help:"Order ID."`
	Text  []string `arg:"" placeholder:"TEXT" help:"Comment text."`
}

// Run implements the command.
func (c *ordersCommentCmd) Run(ctx context.Context, d *desk) error {
	return d.adds(ctx, c.Order, order.Details{Comments: []order.Comment{{Text: strings.Join(c.Text, " ")}}})
}

type ordersDocumentCmd struct {
	Order  string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Name   string `arg:"" placeholder:"NAME" help:"Document name. If the name is \"loa\", the customer is asked to sign the LOA at this URL."`
	URL    string `arg:"" placeholder:"URL" help:"URL of the document. Only the link is stored."`
	SHA256 string `name:"sha256" xor:"hash" placeholder:"DIGITS" help:"SHA-256 hash of the document, as printed by sha256sum."`
	File   string `xor:"hash" type:"existingfile" placeholder:"FILE" help:"Compute the hash from this local copy of the document."`
}

// Run implements the command.
func (c *ordersDocumentCmd) Run(ctx context.Context, d *desk) error {
	sum := c.SHA256
	if c.File != "" {
		f, err := os.Open(c.File)
		if err != nil {
			return badUsage{err}
		}
		defer func() { _ = f.Close() }()
		h := sha256.New()
		if _, err := io.Copy(h, f); err != nil {
			return badUsage{err}
		}
		sum = hex.EncodeToString(h.Sum(nil))
	}
	return d.adds(ctx, c.Order, order.Details{Documents: []order.Link{{Name: c.Name, URL: c.URL, SHA256: sum}}})
}

type ordersServiceCmd struct {
	Order   string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Service string `arg:"" enum:"e911,cnam,messaging,directory,forwarding" placeholder:"SERVICE" help:"Service: e911, cnam, messaging, directory or forwarding."`
	State   string `arg:"" enum:"open,ordered,confirmed,done,failed,not_needed,waived" placeholder:"STATE" help:"Status: open, ordered, confirmed (or done), failed, not_needed or waived."`
	Detail  string `placeholder:"TEXT" help:"Details to record. Required if the status is \"waived\"."`
}

// Help implements kong.HelpProvider.
func (*ordersServiceCmd) Help() string {
	return "A port cannot settle until its E911 status is \"confirmed\", \"not_needed\" or \"waived\". If you waive E911, your name and reason are recorded in the order."
}

// Run implements the command.
func (c *ordersServiceCmd) Run(ctx context.Context, d *desk) error {
	if c.State == string(order.Done) {
		c.State = "confirmed"
	}
	return d.adds(ctx, c.Order, order.Details{Services: []order.Service{{Service: order.ServiceName(c.Service), State: order.ServiceState(c.State), Detail: c.Detail}}})
}

type ordersLinkCmd struct {
	Order      string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Carrier    string `placeholder:"NAME" help:"Carrier that is processing the order."`
	ID         string `name:"id" placeholder:"ID" help:"Carrier's order ID."`
	SupportKey string `placeholder:"KEY" help:"Reference number that the carrier's porting team uses for the order."`
	URL        string `name:"url" placeholder:"URL" help:"URL of the order in the carrier's portal."`
	PartOf     string `placeholder:"ORDER" help:"Parent order that this order was split from."`
}

// Run implements the command.
func (c *ordersLinkCmd) Run(ctx context.Context, d *desk) error {
	more := order.Details{PartOf: order.ID(c.PartOf)}
	if link := (order.CarrierLink{Carrier: c.Carrier, ID: c.ID, SupportKey: c.SupportKey, URL: c.URL}); link != (order.CarrierLink{}) {
		more.AtCarrier = &link
	} else if c.PartOf == "" {
		return badUsage{errors.New("nothing to link; specify --carrier and --id, or --part-of")}
	}
	return d.adds(ctx, c.Order, more)
}

// detailPairs are names and values of what stands beside an order, for its table.
func detailPairs(o *admin.Order) (pairs []any) {
	d := o.Details
	if d == nil {
		return nil
	}
	if c := d.Contact; c != nil && c.Address != "" {
		pairs = append(pairs, "contact", strings.TrimSpace(c.Name+" "+c.Address))
	}
	if c := d.AtCarrier; c != nil {
		pairs = append(pairs, "carrier order", strings.Join(strings.Fields(c.Carrier+" "+c.ID+" "+c.SupportKey+" "+c.URL), " "))
	}
	return append(pairs, "split from", string(d.PartOf), "parts", strings.Join(o.Parts, " "))
}

// drawDetails shows services, documents, messages and comments of an order, and its notices last.
func drawDetails(p *paper, o *admin.Order) {
	defer drawNotices(p, o.Notices)
	d := o.Details
	if d == nil {
		return
	}
	var rows [][]any
	for _, s := range d.Services {
		shade := map[order.ServiceState]shade{"open": wary, "failed": bad, "waived": wary}[s.State]
		rows = append(rows, []any{s.Service, cell{string(s.State), shade}, s.By, s.Detail})
	}
	section(p, []string{"SERVICE", "STATE", "BY", "DETAIL"}, rows)
	rows = nil
	for _, l := range d.Documents {
		rows = append(rows, []any{l.Name, l.URL, l.SHA256})
	}
	section(p, []string{"DOCUMENT", "URL", "SHA-256"}, rows)
	rows = nil
	for _, m := range o.Messages {
		at, shade := m.Made, plain
		if m.Taken != nil {
			at = *m.Taken
		}
		if m.Problem != "" {
			shade = bad
		}
		rows = append(rows, []any{m.Message, m.Channel, cell{strings.TrimSpace(m.State + " " + m.Problem), shade}, instant(at), m.To})
	}
	section(p, []string{"NOTIFICATION", "CHANNEL", "STATE", "SINCE", "TO"}, rows)
	rows = nil
	for _, c := range d.Comments {
		rows = append(rows, []any{instant(c.At), c.By, c.Text})
	}
	section(p, []string{"TIME", "BY", "COMMENT"}, rows)
}

// drawNotices prints each notice with the commands to run next.
func drawNotices(p *paper, notices []admin.Notice) {
	for _, n := range notices {
		p.line("")
		p.line("%s", p.in(wary, "warning: "+n.Text))
		drawNext(p, n.Next)
	}
}

// section is a table with an empty line above it, or nothing when it has no rows.
func section(p *paper, head []string, rows [][]any) {
	if len(rows) > 0 {
		p.line("")
		p.table(head, rows)
	}
}
