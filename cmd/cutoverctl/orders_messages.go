package main

import (
	"context"
	"errors"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

type ordersMessageCmd struct {
	Order   string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Message string `arg:"" optional:"" enum:"sign,submitted,date,refused,done," default:"" placeholder:"MESSAGE" help:"Message type: \"sign\", \"submitted\", \"date\", \"refused\" or \"done\" (default: the message for the order's current state)."`
	Resend  bool   `help:"Send the message to the order's contact again. Only the message for the order's current state can be resent."`
	Channel string `enum:"email,webhook," default:"" placeholder:"CHANNEL" help:"Resend through one channel only: email or webhook."`
}

// Run implements the command.
func (c *ordersMessageCmd) Run(ctx context.Context, d *desk) error {
	if c.Channel != "" && !c.Resend {
		return badUsage{errors.New("--channel requires --resend")}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	m, err := edge.PreviewMessage(ctx, c.Order, c.Message)
	if err != nil {
		return err
	}
	if c.Resend {
		o, err := edge.ResendMessage(ctx, c.Order, admin.MessageResend{Message: m.Message, Channel: c.Channel})
		if err != nil {
			return err
		}
		return d.show(o, func(p *paper) {
			p.line("Queued the \"%s\" message for %s. To check its delivery: cutoverctl orders show %s", p.in(plain, m.Message), p.in(plain, m.To), p.in(plain, c.Order))
		})
	}
	return d.show(m, func(p *paper) {
		p.pairs("message", m.Message, "to", strings.TrimSpace(m.Name+" "+m.To), "channels", strings.Join(m.Channels, ", "), "subject", cell{m.Subject, bold})
		p.line("")
		for line := range strings.Lines(m.Text) {
			p.line("%s", p.in(plain, strings.TrimSuffix(line, "\n")))
		}
	})
}

type ordersStatusLinkCmd struct {
	Order   string `arg:"" placeholder:"ORDER" help:"Order ID."`
	Replace bool   `xor:"change" help:"Create a new link. Any earlier link stops working."`
	Revoke  bool   `xor:"change" help:"Revoke the link. Messages omit the link until you use --replace."`
}

// Run implements the command.
func (c *ordersStatusLinkCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	call := edge.StatusLink
	if c.Replace {
		call = edge.ReplaceStatusLink
	} else if c.Revoke {
		call = edge.RevokeStatusLink
	}
	l, err := call(ctx, c.Order)
	if err != nil {
		return err
	}
	return d.show(l, func(p *paper) {
		switch id := p.in(plain, c.Order); l.State {
		case "active":
			p.line("%s", p.in(plain, l.URL))
		case "revoked":
			p.line("The link was revoked by %s. To create a new one: cutoverctl orders status-link %s --replace", p.in(plain, l.By), id)
		case "none":
			p.line("The link is created when the first message is sent. To create it now: cutoverctl orders status-link %s --replace", id)
		default:
			p.line("Status links are disabled. Set customers.status_page.url in the edge's configuration.")
		}
	})
}
