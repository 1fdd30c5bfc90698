package main

import (
	"context"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

// linksCmd groups what concerns links by which people look at a cutover without a token.
type linksCmd struct {
	List     linksListCmd     `cmd:"" default:"withargs" help:"List active links."`
	Make     linksMakeCmd     `cmd:"" help:"Create a read-only link. The page shows call counts and the countdown, but no phone numbers."`
	Withdraw linksWithdrawCmd `cmd:"" help:"Revoke a link. Current viewers lose access within seconds."`
}

type linksListCmd struct{ listFlags }

// Run implements the command.
func (c *linksListCmd) Run(ctx context.Context, d *desk) error {
	var list admin.ViewLinkList
	if err := c.get(ctx, d, "/v1/links", &list); err != nil {
		return err
	}
	return d.show(list, func(p *paper) {
		var rows [][]any
		for _, l := range list.Links {
			rows = append(rows, []any{l.ID, l.Cutover, l.By, instant(l.Until)})
		}
		p.table([]string{"LINK", "CUTOVER", "CREATED BY", "EXPIRES"}, rows)
		p.nextPage(list.Paging)
	})
}

type linksMakeCmd struct {
	Cutover string `arg:"" placeholder:"CUTOVER" help:"Cutover ID."`
	Hours   int    `default:"12" placeholder:"N" help:"Hours until the link expires, from 1 to 12 (default: ${default})."`
}

// Run implements the command.
func (c *linksMakeCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	l, err := edge.MakeLink(ctx, c.Cutover, c.Hours)
	if err != nil {
		return err
	}
	return d.show(l, func(p *paper) {
		p.line("%s", p.in(bold, strings.TrimSuffix(edge.Edge(), "/")+"/console/look/"+l.Secret))
		p.line("This link is shown only once. It works on every edge until %s. To revoke it: cutoverctl links withdraw %s", p.in(plain, instant(l.Until)), p.in(plain, l.ID))
	})
}

type linksWithdrawCmd struct {
	Link string `arg:"" placeholder:"LINK" help:"Link ID, as shown by cutoverctl links."`
}

// Run implements the command.
func (c *linksWithdrawCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if err := edge.WithdrawLink(ctx, c.Link); err != nil {
		return err
	}
	return d.show(admin.WithdrawnLink{ID: c.Link}, func(p *paper) { p.line("Revoked link %s.", p.in(plain, c.Link)) })
}
