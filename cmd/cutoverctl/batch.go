package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// targets names cutovers, or selects them.
type targets struct {
	Cutovers []string `arg:"" optional:"" name:"cutover" placeholder:"CUTOVER" help:"One or more cutover IDs."`
	selectorFlags
}

// single returns the cutover if exactly one is named.
func (t *targets) single() (string, bool) {
	if len(t.Cutovers) != 1 || t.selector() != (admin.Selector{}) {
		return "", false
	}
	return t.Cutovers[0], true
}

func (t *targets) query(action, at string) admin.BatchQuery {
	return admin.BatchQuery{BatchAction: admin.BatchAction{Action: action, At: at}, Cutovers: t.Cutovers, Select: t.selector()}
}

// requestFlags are the flags of commands that end by requesting an approval.
type requestFlags struct {
	Reason         string `placeholder:"REASON" help:"Reason to record in the journal."`
	AcceptWarnings string `placeholder:"REASON" help:"Accept the lint warnings and record this reason."`
	Yes            bool   `short:"y" help:"Skip the confirmation prompt. Warnings still require --accept-warnings."`

	warningsShown bool // the command has already printed the warnings
}

// batchTimeout matches the edge's limit for a batch.
const batchTimeout = 15 * time.Minute

// requestApproval lints and rehearses cutovers, and leaves them waiting for the approval that arms
// them. Without the two-person rule it arms them.
func (d *desk) requestApproval(ctx context.Context, ids []string, f requestFlags) error {
	return d.runBatch(ctx, (&targets{Cutovers: ids}).query("request", ""), f)
}

// runBatch previews an action, asks once, runs it and reports each cutover.
func (d *desk) runBatch(ctx context.Context, q admin.BatchQuery, f requestFlags) error {
	report, err := d.batch(ctx, q, f)
	if err != nil {
		return err
	}
	return d.showBatch(q.Action, &report)
}

// batch is runBatch without the report. Blocked cutovers are returned as failed.
func (d *desk) batch(ctx context.Context, q admin.BatchQuery, f requestFlags) (report admin.BatchReport, err error) {
	if selects := q.Select != (admin.Selector{}); selects == (len(q.Cutovers) > 0) {
		return report, badUsage{errors.New("specify either cutover IDs or a selection (--all, --due, --customer or --losing)")}
	}
	if err := q.Select.Check(); err != nil {
		return report, badUsage{fmt.Errorf("--%w", err)}
	}
	d.Within = max(d.Within, batchTimeout)
	edge, err := d.edge()
	if err != nil {
		return report, err
	}
	preview, err := edge.PreviewBatch(ctx, q)
	if err != nil {
		return report, err
	}
	b, blocked := admin.Batch{BatchAction: q.BatchAction, Reason: f.Reason, AcceptWarnings: f.AcceptWarnings}, []admin.BatchResult{}
	var ready []admin.PreviewItem
	for _, item := range preview.Items {
		if len(item.Hinders) > 0 {
			blocked = append(blocked, admin.BatchResult{Cutover: item.Cutover, Status: "failed", Detail: strings.Join(item.Hinders, "; ")})
		} else {
			ready = append(ready, item)
		}
	}
	if len(ready) == 0 {
		return admin.BatchReport{Results: blocked}, nil
	}
	if err := d.confirmBatch(&b, preview.Items, ready, f); err != nil {
		return report, err
	}
	for _, item := range ready {
		one := admin.BatchItem{Cutover: item.Cutover, Digest: item.Digest}
		for _, w := range item.Warnings {
			if b.AcceptWarnings != "" && !slices.Contains(one.Warnings, w.Name) {
				one.Warnings = append(one.Warnings, w.Name)
			}
		}
		b.Items = append(b.Items, one)
	}
	if q.Action == "request" || q.Action == "rehearse" {
		fmt.Fprintf(d.Err, "Rehearsing %s...\n", count(len(ready), "cutover"))
	}
	report, err = edge.RunBatch(ctx, b)
	report.Results = append(report.Results, blocked...)
	return report, err
}

// confirmBatch shows the preview and asks, unless the action changes no routing and accepts no
// warnings. If the operator accepts warnings at the prompt, it sets b.AcceptWarnings.
func (d *desk) confirmBatch(b *admin.Batch, all, ready []admin.PreviewItem, f requestFlags) error {
	warns := slices.ContainsFunc(ready, func(item admin.PreviewItem) bool { return len(item.Warnings) > 0 })
	arms := slices.ContainsFunc(ready, func(item admin.PreviewItem) bool { return item.Arms })
	if out := d.paper(d.Err, all); !f.Yes {
		drawPreview(out, all)
	} else if !f.warningsShown {
		drawWarnings(out, ready)
	}
	verb := map[string]string{"request": "request approval of", "approve_rollback": "approve the rollback of", "rollback": "roll back"}[b.Action]
	verb = cmp.Or(verb, b.Action)
	if arms {
		verb = map[string]string{"request": "arm", "approve": "approve and arm"}[b.Action]
	}
	asks := warns && b.AcceptWarnings == "" && !f.Yes && d.interactive()
	switch {
	case asks:
		verb = "accept these warnings and " + verb
		b.AcceptWarnings = cmp.Or(f.Reason, "accepted at the prompt")
	case b.Action == "rehearse", b.Action == "request" && !arms:
		return nil
	}
	numbers := 0
	for _, item := range ready {
		numbers += item.Count
	}
	return d.sure(f.Yes, fmt.Sprintf("%s %s (%s)?", strings.ToUpper(verb[:1])+verb[1:], count(len(ready), "cutover"), count(numbers, "number")))
}

// showBatch prints a report and the next command. It returns an exit code if a cutover failed.
func (d *desk) showBatch(action string, report *admin.BatchReport) error {
	err := d.show(report, func(p *paper) { drawReport(p, report) })
	if err != nil || !slices.ContainsFunc(report.Results, func(r admin.BatchResult) bool { return r.Status != "ok" }) {
		return err
	}
	if action == "rehearse" || action == "request" {
		return silent(exitFailed)
	}
	return silent(exitConflict)
}
