package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// planItem is one order of a batch, with the edge's latest response.
type planItem struct {
	Line int `json:"line,omitempty"` // of its first row in the spreadsheet
	admin.Planned
	Error string `json:"error,omitempty"`

	file    admin.PlanFile
	numbers []string // numbers and ranges; nil for an order file
}

// changes reports whether the item has to be stored. Running a spreadsheet again does not reopen
// cutovers that were canceled or have settled.
func (it *planItem) changes() bool {
	return it.Result != admin.PlanUnchanged && (it.Result != admin.PlanReopened || it.Line == 0)
}

// pending reports whether the item has a cutover whose approval is yet to be requested.
func (it *planItem) pending() bool {
	c := it.Cutover
	switch {
	case it.Error != "" || c == nil:
		return false
	case it.Result == admin.PlanUnchanged && c.Requested != "", it.Result == admin.PlanReopened && !it.changes():
		return false
	}
	return c.Phase == "planned" || c.Phase == "rolled_back" && it.Line == 0
}

// rowFindings are the lint errors that mean a wrong or unknown number. They stop a batch before
// anything is stored.
var rowFindings = []string{"number_unknown", "number_type_differs", "number_in_cutover", "number_in_order", "authority_contradicts", "customer_differs"}

// dryRun validates and lints every item, and fails if any of them is bad.
func (c *planInput) dryRun(ctx context.Context, edge *client.Client, items []planItem) error {
	errs := eachItem(ctx, len(items), func(i int) (err error) {
		file := items[i].file
		file.DryRun = true
		items[i].Planned, err = edge.Plan(ctx, file)
		return c.inFlagTerms(&items[i].Planned, err)
	})
	var problems []string
	for i := range items {
		it := &items[i]
		if errs[i] != nil && (it.Line == 0 || codeOf(errs[i]) == exitForbidden || codeOf(errs[i]) == exitUnreachable) {
			return errs[i]
		} else if errs[i] != nil {
			problems = append(problems, c.location(it)+errorLine(errs[i]))
		}
		for _, f := range it.Lint.Findings {
			if !it.changes() || !slices.Contains(rowFindings, f.Name) {
				continue
			}
			if f.Name == "number_unknown" {
				f.Text, f.Do = "no number record", "check for a typo, or add --create-records"
			}
			problems = append(problems, fmt.Sprintf("%s%s: %s; %s", c.location(it), strings.Join(f.Numbers, " "), f.Text, f.Do))
		}
	}
	if len(problems) > 0 {
		return errors.New("nothing was saved:\n" + strings.Join(problems, "\n"))
	}
	dropSiblingFindings(items)
	return nil
}

// dropSiblingFindings removes findings about numbers that stay behind if other items port them.
// Lint cannot see those orders until they are stored.
func dropSiblingFindings(items []planItem) {
	var spans []e164.Span
	for i := range items {
		own, _ := input.Numbers(items[i].numbers, "") // they are in E.164
		spans = append(spans, own...)
	}
	stays := func(text string) bool {
		n, _ := e164.Parse(text)
		return !slices.ContainsFunc(spans, func(s e164.Span) bool { return s.First <= n && n <= s.Last })
	}
	for i := range items {
		l := &items[i].Lint
		l.Findings = slices.DeleteFunc(l.Findings, func(f admin.Finding) bool {
			drop := strings.HasPrefix(f.Name, "siblings_") && !slices.ContainsFunc(f.Numbers, stays)
			if drop && f.Acknowledged == "" {
				l.Blocking--
			}
			return drop
		})
	}
}

// storeItems stores the items that have changes, and reports whether all succeeded.
func storeItems(ctx context.Context, edge *client.Client, items []planItem) (ok bool) {
	errs := eachItem(ctx, len(items), func(i int) error {
		it := &items[i]
		if it.DryRun = false; !it.changes() {
			return nil
		}
		p, err := edge.Plan(ctx, it.file)
		if err == nil {
			it.Planned = p
		}
		return err
	})
	for i, err := range errs {
		if err != nil {
			items[i].Error = errorLine(err)
		}
	}
	dropSiblingFindings(items)
	return errors.Join(errs...) == nil
}

// countItems returns how many items match.
func countItems(items []planItem, match func(*planItem) bool) (n int) {
	for i := range items {
		if match(&items[i]) {
			n++
		}
	}
	return n
}

// drawItems draws a batch before or after it is stored.
func drawItems(p *paper, items []planItem) {
	var rows [][]any
	records := 0
	for i := range items {
		it := &items[i]
		o, flip := it.Order, "no cutover"
		if it.Cutover != nil {
			flip = it.Cutover.Mode
			if it.Cutover.At != nil {
				flip = localTime(it.Cutover.At, it.Cutover.Zone)
			}
		}
		records += it.NewRecords
		rows = append(rows, []any{o.Order, o.CustomerAssignment, o.LosingProvider, o.Count, o.Scope, o.PortingState, localTime(o.Due, o.Zone), flip, it.outcome()})
	}
	p.table([]string{"ORDER", "CUSTOMER", "LOSING", "NUMBERS", "SCOPE", "PORTING STATE", "FOC DATE", "FLIP", "RESULT"}, rows)
	if records > 0 {
		p.line("New number records: %d", records)
	}
	drawFindingCounts(p, items)
}

func (it *planItem) outcome() cell {
	switch {
	case it.Error != "":
		return cell{"failed: " + it.Error, bad}
	case !it.changes():
		return cell{admin.PlanUnchanged, faint}
	case it.DryRun:
		return cell{"will be " + it.Result, plain}
	}
	return cell{it.Result, good}
}

// drawFindingCounts draws each open lint finding once, with the number of orders that have it.
func drawFindingCounts(p *paper, items []planItem) {
	orders, example := map[string]map[int]bool{}, map[string]admin.Finding{}
	for i := range items {
		for _, f := range items[i].Lint.Findings {
			if key := f.Severity + f.Name; f.Acknowledged == "" && items[i].pending() {
				if orders[key] == nil {
					orders[key], example[key] = map[int]bool{}, f
				}
				orders[key][i] = true
			}
		}
	}
	var rows [][]any
	for _, key := range slices.Sorted(maps.Keys(orders)) {
		f := example[key]
		rows = append(rows, []any{cell{f.Severity, map[string]shade{"error": bad, "warning": wary}[f.Severity]}, f.Name, len(orders[key]), f.Text + "; " + f.Do})
	}
	if len(rows) > 0 {
		p.line("")
		p.table([]string{"LINT", "FINDING", "ORDERS", "DETAIL"}, rows)
	}
}

// localTime formats t in a zone, or returns "" if t is nil.
func localTime(t *time.Time, zone string) string {
	if t == nil {
		return ""
	}
	local := t.UTC()
	if in := locationOf(zone); in != nil {
		local = t.In(in)
	}
	return local.Format("Mon 2006-01-02 15:04 MST")
}
