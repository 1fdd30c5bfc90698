package main

import (
	"context"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

// linksCmd groups what concerns links by which people look at a cutover without a token.
type linksCmd struct {
	List     linksListCmd     `cmd:"" default:"withargs" help:"Those in force."`
	Make     linksMakeCmd     `cmd:"" help:"Make one. It shows calls and countdown, no numbers, and nothing to press."`
	Withdraw linksWithdrawCmd `cmd:"" help:"End one. Pages that are open by it close within seconds."`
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
		p.table([]string{"LINK", "CUTOVER", "MADE BY", "UNTIL"}, rows)
		p.nextPage(list.Paging)
	})
}

type linksMakeCmd struct {
	Cutover string `arg:"" placeholder:"CUTOVER"`
	Hours   int    `default:"12" placeholder:"N" help:"How long it works, 1 to 12 (${default})."`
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
		p.line("It is shown once, and works until %s on every edge. To end it: cutoverctl links withdraw %s", p.in(plain, instant(l.Until)), p.in(plain, l.ID))
	})
}

type linksWithdrawCmd struct {
	Link string `arg:"" placeholder:"LINK" help:"As links shows it."`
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
	return d.show(admin.WithdrawnLink{ID: c.Link}, func(p *paper) { p.line("%s has ended", p.in(plain, c.Link)) })
}
