package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// drawPreview shows one cutover in full, and several as a table.
func drawPreview(p *paper, items []admin.PreviewItem) {
	if len(items) == 1 {
		drawProposal(p, &items[0].Proposal)
		drawWarnings(p, items)
		return
	}
	var rows [][]any
	for _, item := range items {
		numbers := strings.Join(item.Numbers[:min(1, len(item.Numbers))], "")
		if item.Count > 1 {
			numbers += fmt.Sprintf(" and %d more", item.Count-1)
		}
		when := item.Earliest
		if len(item.Steps) > 0 {
			when = order.InZone(instant(item.Steps[0].At), locationOf(item.Zone))
		}
		rows = append(rows, []any{item.Cutover, item.Customer, numbers, item.From + " -> " + item.To, when})
	}
	p.table([]string{"CUTOVER", "CUSTOMER", "NUMBERS", "CALLS", "WHEN"}, rows)
	for _, item := range items {
		for _, detail := range slices.Concat(item.Details, item.Since) {
			p.line("%s: %s", item.Cutover, p.in(wary, detail))
		}
		if len(item.Hinders) > 0 {
			p.line("%s", p.in(bad, item.Cutover+" will be skipped: "+item.Hinders[0]))
		}
	}
	drawWarnings(p, items)
}

// drawWarnings lists each distinct warning once, with its cutovers.
func drawWarnings(p *paper, items []admin.PreviewItem) {
	cutovers := map[string][]string{}
	for _, item := range items {
		for _, w := range item.Warnings {
			text := w.Name + ": " + w.Text
			cutovers[text] = append(cutovers[text], item.Cutover)
		}
	}
	for _, text := range slices.Sorted(maps.Keys(cutovers)) {
		p.line("%s %s (%s)", p.in(wary, "warning"), p.in(plain, text), someOf(cutovers[text]))
	}
}

func someOf(ids []string) string {
	if len(ids) > 3 {
		return fmt.Sprintf("%s and %d more", strings.Join(ids[:3], ", "), len(ids)-3)
	}
	return strings.Join(ids, ", ")
}

func drawReport(p *paper, report *admin.BatchReport) {
	if len(report.Results) == 0 {
		p.line("No matching cutover needs this action. Nothing was changed.")
		return
	}
	var waiting []string
	totals := map[string]int{}
	for _, r := range report.Results {
		outcome := cell{r.Done, good}
		if r.Status != "ok" {
			outcome = cell{strings.TrimPrefix(r.Done+", then "+r.Status, ", then "), bad}
		} else if r.Done == "waiting for approval" {
			waiting = append(waiting, r.Cutover)
		}
		totals[outcome.text]++
		p.line("%s", strings.TrimSpace(p.in(bold, r.Cutover)+"  "+p.in(outcome.shade, outcome.text)+"  "+p.in(plain, r.Detail)))
	}
	if len(report.Results) > 1 {
		var parts []string
		for _, outcome := range slices.Sorted(maps.Keys(totals)) {
			parts = append(parts, fmt.Sprint(totals[outcome], " ", outcome))
		}
		p.line("%s", strings.Join(parts, ", "))
	}
	if totals["held"] > 0 {
		drawNext(p, []admin.Next{{Command: "cutoverctl resume", For: "resume the held flips"}})
	}
	if len(waiting) > 5 {
		waiting = []string{"--all"}
	}
	if len(waiting) > 0 {
		drawNext(p, []admin.Next{{Command: "cutoverctl approve " + strings.Join(waiting, " "), For: "approve and arm; a second person must run this command (with --as PROFILE)"}})
	}
}
