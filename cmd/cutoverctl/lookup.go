package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// confirmAbove is the number of lookups above which the operator must confirm the cost.
const confirmAbove = 10

type lookupCmd struct {
	Numbers []string `arg:"" placeholder:"NUMBER" help:"Up to 10,000 numbers, such as +12025550100 or the range \"+12025550110 - +12025550119\"."`
	Source  string   `placeholder:"NAME" help:"Lookup source to query, from lookups.sources (default: the first source that responds)."`
	Country string   `placeholder:"US" help:"Two-letter country code for numbers in national format."`
	Write   bool     `help:"Save the results, such as the LRN and carrier, in the number records. Never changes routing."`
	DryRun  bool     `help:"Count the lookups without running them."`
	Yes     bool     `help:"Skip the confirmation prompt for more than 10 lookups."`
}

// Help describes the cost and the exit code.
func (*lookupCmd) Help() string {
	return "Shows the LRN, network owner, reseller and last port date of each number, and compares these with the number's record. " +
		"Lookups are billed, so this command requires the operator role. Exits with code 1 if a lookup or an update fails."
}

// lookupReport is the output of the command.
type lookupReport struct {
	admin.Lookups
	Written []string `json:"written,omitempty"` // numbers whose records were updated
}

// Run implements the command.
func (c *lookupCmd) Run(ctx context.Context, d *desk) error {
	numbers, err := numbersIn(c.Numbers, c.Country)
	if err != nil {
		return badUsage{err}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	estimate, err := edge.LookUp(ctx, admin.LookupRequest{Numbers: numbers, Source: c.Source, DryRun: true})
	if err != nil {
		return err
	}
	if c.DryRun {
		return d.show(estimate, func(p *paper) { drawLookupCost(p, &estimate) })
	}
	if estimate.Count > 1 {
		drawLookupCost(d.paper(d.Err, nil), &estimate)
	}
	if err := d.sure(c.Yes || estimate.Count <= confirmAbove, fmt.Sprintf("Run %d lookups?", estimate.Count)); err != nil {
		return err
	}
	report := lookupReport{Lookups: admin.Lookups{Count: estimate.Count, Budgets: estimate.Budgets, Numbers: []admin.NumberLookup{}}}
	failure := c.lookUp(ctx, edge, estimate.Numbers, &report)
	if err := d.show(report, func(p *paper) { drawLookups(p, &report, c.Write) }); err != nil || failure != nil {
		return errors.Join(failure, err)
	}
	answered := 0
	for i := range report.Numbers {
		if report.Numbers[i].At != nil {
			answered++
		}
	}
	if answered < report.Count {
		return silent(exitFailed)
	}
	return nil
}

// lookUp sends one request per number, so that a slow source does not exceed --within and an error
// loses no earlier result.
func (c *lookupCmd) lookUp(ctx context.Context, edge *client.Client, numbers []admin.NumberLookup, report *lookupReport) error {
	for i := range numbers {
		number := numbers[i].PublicNumber
		got, err := edge.LookUp(ctx, admin.LookupRequest{Numbers: []string{number}, Source: c.Source})
		if err != nil {
			return err
		}
		report.Budgets, report.Numbers = got.Budgets, append(report.Numbers, got.Numbers...)
		for j := range got.Numbers {
			if changes := got.Numbers[j].Changes(); c.Write && len(changes) > 0 {
				if _, err := edge.SetNumber(ctx, number, admin.NumberChange{Fields: changes}, got.Numbers[j].Revision); err != nil {
					return fmt.Errorf("cannot update %s: %w", number, err)
				}
				report.Written = append(report.Written, number)
			}
		}
	}
	return nil
}

func drawLookupCost(p *paper, l *admin.Lookups) {
	p.line("%s for %s", count(l.Count, "lookup"), count(len(l.Numbers), "number"))
	for _, b := range l.Budgets {
		p.line("%s: %d of %d used today", p.in(plain, b.Source), b.Used, b.Limit)
	}
}

func drawLookups(p *paper, r *lookupReport, write bool) {
	var rows, fields [][]any
	var notes []string
	differs := false
	for i := range r.Numbers {
		n := &r.Numbers[i]
		status, ported, at := cell{text: n.Status}, "", ""
		if n.PortedAt != nil {
			ported = n.PortedAt.Format(time.DateOnly)
		}
		if n.At != nil {
			at = instant(n.At.Truncate(time.Second))
		} else {
			status.shade, notes = wary, append(notes, n.PublicNumber+": "+n.Reason)
		}
		rows = append(rows, []any{n.PublicNumber, status, n.LRN, n.SPID, n.Carrier, n.Reseller, ported, n.Source, at})
		if n.LRNBeforePort != "" && n.LRNBeforePort != n.LRN {
			notes = append(notes, n.PublicNumber+": the LRN before the port was "+n.LRNBeforePort)
		}
		if n.Revision == 0 {
			notes = append(notes, n.PublicNumber+": no number record")
		}
		for _, f := range n.Fields {
			var result cell
			switch {
			case f.Differs && slices.Contains(r.Written, n.PublicNumber):
				result = cell{"updated", good}
			case f.Differs:
				result, differs = cell{"differs", wary}, true
			case f.Record == "" && f.Lookup == "":
				continue
			}
			fields = append(fields, []any{n.PublicNumber, f.Name, f.Record, f.Lookup, result})
		}
	}
	p.table([]string{"NUMBER", "STATUS", "LRN", "SPID", "NETWORK OWNER", "RESELLER", "LAST PORT", "SOURCE", "TIME"}, rows)
	if len(fields) > 0 {
		p.line("")
		p.table([]string{"NUMBER", "FIELD", "RECORD", "LOOKUP", "RESULT"}, fields)
	}
	if differs && !write {
		notes = append(notes, "Add --write to update the records.")
	}
	if len(notes) > 0 {
		p.line("")
	}
	for _, note := range notes {
		p.line("%s", p.in(plain, note))
	}
}
