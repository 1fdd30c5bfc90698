package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
)

// numbersCmd groups what is done to number records through an edge.
type numbersCmd struct {
	Get    numbersGetCmd    `cmd:"" help:"Show number records."`
	List   numbersListCmd   `cmd:"" help:"List number records in numerical order."`
	Set    numbersSetCmd    `cmd:"" help:"Create or update a number record."`
	Delete numbersDeleteCmd `cmd:"" help:"Delete a number record."`

	Requests numbersRequestsCmd `cmd:"" help:"List changes that are waiting for approval."`
	Approve  numbersApproveCmd  `cmd:"" help:"Approve and apply a change requested by another operator."`
	Withdraw numbersWithdrawCmd `cmd:"" help:"Withdraw or decline a requested change."`

	Lost    numbersLostCmd    `cmd:"" help:"List records that this edge still has but that are missing from Redis after a restart or flush."`
	Reapply numbersReapplyCmd `cmd:"" help:"Restore lost records to Redis from this edge's copy."`
}

type numbersGetCmd struct {
	Numbers []string `arg:"" name:"number" placeholder:"NUMBER" help:"One or more phone numbers in E.164 format."`
	Store   bool     `help:"Read from Redis instead of the edge's cache."`
}

// Run shows each record; one that is not there ends with exit code 1.
func (c *numbersGetCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	var all []admin.NumberRecord
	var missing error
	for _, n := range c.Numbers {
		r, err := edge.Number(ctx, input.Number(n), c.Store)
		var p *admin.Problem
		if errors.As(err, &p) && p.Because == "number_unknown" {
			missing = err
			fmt.Fprintln(d.Err, printable(p.Detail))
			continue
		}
		if err != nil {
			return err
		}
		all = append(all, r)
	}
	err = d.show(admin.NumberPage{Numbers: all}, func(p *paper) {
		for i := range all {
			if i > 0 {
				p.line("")
			}
			drawNumber(p, &all[i])
		}
	})
	d.noteRouting(ctx, edge, all)
	if err == nil && missing != nil {
		err = silent(exitFailed)
	}
	return err
}

func drawNumber(p *paper, r *admin.NumberRecord) {
	override := ""
	if r.Override != "" {
		override = fmt.Sprintf("%s from %s until %s by %s: %s", r.Override, instant(*r.OverrideFrom), instant(*r.OverrideUntil), r.OverrideAuthor, r.OverrideReason)
	}
	p.pairs("public_number", cell{r.PublicNumber, bold}, "routing_authority", r.RoutingAuthority, "porting_state", r.PortingState, "override", cell{override, wary},
		"number_type", r.NumberType, "original_assignee", r.OriginalAssignee, "current_serving_provider", r.CurrentServingProvider,
		"losing_provider", r.LosingProvider, "underlying_carrier", r.UnderlyingCarrier, "customer_assignment", r.CustomerAssignment,
		"lrn", r.LRN, "legacy_route", r.LegacyRoute, "speakops_route", r.SpeakOpsRoute,
		"legacy_destination", r.LegacyDestination, "speakops_destination", r.SpeakOpsDestination,
		"revision", fmt.Sprintf("%d (record version, for use with --revision)", r.Revision))
}

type numbersListCmd struct {
	Prefix    string `placeholder:"+1202" help:"Show only numbers with this prefix."`
	State     string `placeholder:"STATE" help:"Show only numbers in this porting_state."`
	Authority string `enum:"legacy,speakops,none," default:"" placeholder:"SIDE" help:"Show only numbers with this routing_authority: legacy, speakops or none."`
	Customer  string `placeholder:"CUSTOMER" help:"Show only this customer's numbers."`
	Override  bool   `help:"Show only numbers with an override."`
	Limit     int    `default:"100" placeholder:"N" help:"Show at most N numbers, or all if N is 0 (default: ${default})."`
	After     string `placeholder:"NUMBER" help:"Show the next page, starting after this number."`
}

// Run asks page by page.
func (c *numbersListCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	query := url.Values{}
	for name, value := range map[string]string{"prefix": c.Prefix, "porting_state": c.State, "routing_authority": c.Authority, "customer_assignment": c.Customer, "after": c.After} {
		if value != "" {
			query.Set(name, value)
		}
	}
	if c.Override {
		query.Set("override", "true")
	}
	out := admin.NumberPage{Numbers: []admin.NumberRecord{}}
	for more := true; more; more = out.Next != "" && (c.Limit == 0 || len(out.Numbers) < c.Limit) {
		limit := 1000
		if c.Limit > 0 {
			limit = min(limit, c.Limit-len(out.Numbers))
		}
		query.Set("limit", strconv.Itoa(limit))
		page, err := edge.Numbers(ctx, query)
		if err != nil {
			return err
		}
		out.Numbers, out.Next = append(out.Numbers, page.Numbers...), page.Next
		query.Set("after", page.Next)
	}
	defer d.noteRouting(ctx, edge, out.Numbers)
	return d.show(out, func(p *paper) {
		var rows [][]any
		for _, r := range out.Numbers {
			rows = append(rows, []any{r.PublicNumber, r.RoutingAuthority, r.PortingState, cell{r.Override, wary}, r.CurrentServingProvider, r.CustomerAssignment})
		}
		p.table([]string{"PUBLIC NUMBER", "AUTHORITY", "PORTING STATE", "OVERRIDE", "PROVIDER", "CUSTOMER"}, rows)
		if out.Next != "" {
			p.line("%s", p.in(faint, "More numbers match. Use --limit 0 to show all. Next page: --after "+out.Next))
		}
	})
}

type numbersSetCmd struct {
	Number   string   `arg:"" placeholder:"NUMBER" help:"Phone number in E.164 format."`
	Fields   []string `arg:"" name:"field" placeholder:"FIELD=VALUE" help:"Fields to set, such as legacy_route=old. An empty value clears the field. A new number requires routing_authority."`
	Revision uint64   `placeholder:"N" help:"Update the record only if it is still at this revision, as shown by cutoverctl numbers get NUMBER."`
	DryRun   bool     `xor:"dry" help:"Show the result without making changes."`
	Reason   string   `help:"Reason to record in the number's history and the journal."`
	Request  bool     `xor:"dry" help:"Submit the change for approval instead of applying it."`
}

// Run implements the command.
func (c *numbersSetCmd) Run(ctx context.Context, d *desk) error {
	change := admin.NumberChange{Fields: map[string]string{}, DryRun: c.DryRun, Reason: c.Reason}
	for _, f := range c.Fields {
		name, value, ok := strings.Cut(f, "=")
		if _, twice := change.Fields[name]; !ok || twice {
			return badUsage{fmt.Errorf("invalid or repeated field %.80q; specify each field once, as FIELD=VALUE", f)}
		}
		change.Fields[name] = value
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if c.Request {
		return requestChange(ctx, d, edge, input.Number(c.Number), change)
	}
	o, err := edge.SetNumber(ctx, input.Number(c.Number), change, c.Revision)
	if err != nil {
		return err
	}
	return d.show(o, func(p *paper) { drawOutcome(p, o) })
}

func drawOutcome(p *paper, o admin.NumberOutcome) {
	end := ""
	if o.DryRun {
		end = " (dry run, nothing was changed)"
	}
	p.line("%s: %s%s", p.in(plain, o.PublicNumber), p.in(plain, o.Outcome), end)
	if o.Warning != "" {
		p.line("%s", p.in(wary, "warning: "+o.Warning))
	}
}

type numbersDeleteCmd struct {
	Number   string `arg:"" placeholder:"NUMBER" help:"Phone number in E.164 format."`
	Revision uint64 `placeholder:"N" help:"Delete the record only if it is still at this revision, as shown by cutoverctl numbers get NUMBER."`
	Reason   string `help:"Reason to record in the number's history and the journal."`
	Yes      bool   `short:"y" help:"Skip the confirmation prompt."`
}

// Run shows the record and asks, then deletes it as it was shown.
func (c *numbersDeleteCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	r, err := edge.Number(ctx, input.Number(c.Number), true)
	var problem *admin.Problem
	switch {
	case errors.As(err, &problem) && problem.Because == "number_unknown":
		o := admin.NumberOutcome{PublicNumber: c.Number, Outcome: "absent"}
		return d.show(o, func(p *paper) { drawOutcome(p, o) })
	case err != nil:
		return err
	}
	if !c.Yes {
		drawNumber(d.paper(d.Err, r), &r)
	}
	if err := d.sure(c.Yes, "Delete this record? Calls to the number will be rejected."); err != nil {
		return err
	}
	if c.Revision == 0 {
		c.Revision = r.Revision
	}
	o, err := edge.DeleteNumberWithReason(ctx, r.PublicNumber, c.Revision, c.Reason)
	if err != nil {
		return err
	}
	return d.show(o, func(p *paper) { drawOutcome(p, o) })
}
