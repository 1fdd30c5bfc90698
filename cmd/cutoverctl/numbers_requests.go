package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// requestChange submits a change for approval and prints the next step.
func requestChange(ctx context.Context, d *desk, edge *client.Client, number string, change admin.NumberChange) error {
	r, err := edge.RequestNumberChange(ctx, number, admin.RequestingChange{Fields: change.Fields, Reason: change.Reason})
	if err != nil {
		return err
	}
	return d.show(r, func(p *paper) {
		p.line("%s: change requested but not applied yet. An approver must run: cutoverctl numbers approve %[1]s", p.in(plain, r.PublicNumber))
	})
}

func drawRequests(p *paper, all ...admin.NumberRequest) {
	var rows [][]any
	for i := range all {
		r := &all[i]
		rows = append(rows, []any{r.PublicNumber, r.By, instant(r.Expires), strings.Join(r.Assignments(), ", "), r.Reason})
	}
	p.table([]string{"PUBLIC NUMBER", "BY", "EXPIRES", "CHANGE", "REASON"}, rows)
}

type numbersRequestsCmd struct{}

// Run implements the command.
func (c *numbersRequestsCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	list, err := edge.NumberRequests(ctx)
	if err != nil {
		return err
	}
	return d.show(list, func(p *paper) { drawRequests(p, list.Requests...) })
}

type numbersApproveCmd struct {
	Number string `arg:"" placeholder:"NUMBER" help:"Phone number in E.164 format."`
	Yes    bool   `short:"y" help:"Skip the confirmation prompt."`
}

// Run shows the request, and approves exactly what was shown.
func (c *numbersApproveCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	list, err := edge.NumberRequests(ctx)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(list.Requests, func(r admin.NumberRequest) bool { return r.PublicNumber == input.Number(c.Number) })
	if i < 0 {
		return fmt.Errorf("no change to %s is waiting for approval; list pending changes with cutoverctl numbers requests", c.Number)
	}
	r := list.Requests[i]
	if !c.Yes {
		drawRequests(d.paper(d.Err, r), r)
	}
	if err := d.sure(c.Yes, "Approve this change? It takes effect immediately."); err != nil {
		return err
	}
	o, err := edge.ApproveNumberChange(ctx, r.PublicNumber, r.ID)
	if err != nil {
		return err
	}
	return d.show(o, func(p *paper) { drawOutcome(p, o) })
}

type numbersWithdrawCmd struct {
	Number string `arg:"" placeholder:"NUMBER" help:"Phone number in E.164 format."`
}

// Run implements the command.
func (c *numbersWithdrawCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	r, err := edge.WithdrawNumberChange(ctx, input.Number(c.Number))
	if err != nil {
		return err
	}
	return d.show(r, func(p *paper) { p.line("%s: request withdrawn", p.in(plain, r.PublicNumber)) })
}
