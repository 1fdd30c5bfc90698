package main

import (
	"context"
	"strings"
	"testing"

	"github.com/speakops/sipedge/sipedge/admin"
)

// warningDesk plans the cutover c-1, which has one warning.
type warningDesk struct {
	orderDesk
	admin.BatchDesk
}

var openWarning = []admin.Finding{{Severity: "warning", Name: "checklist_open", Text: "CNAM is open"}}

func (*warningDesk) Plan(context.Context, admin.Person, admin.PlanFile) (admin.Planned, error) {
	return admin.Planned{Order: &admin.Order{Order: "o-1"}, Cutover: &admin.Cutover{Cutover: "c-1", Phase: "planned"},
		Lint: admin.Lint{Findings: openWarning, Blocking: 1}, Result: admin.PlanCreated}, nil
}

func (*warningDesk) PreviewBatch(context.Context, admin.Person, admin.BatchQuery) (admin.BatchPreview, error) {
	return admin.BatchPreview{Items: []admin.PreviewItem{{Proposal: admin.Proposal{Cutover: "c-1", Digest: strings.Repeat("a", 64)}, Warnings: openWarning}}}, nil
}

func (*warningDesk) RunBatch(context.Context, admin.Person, admin.Batch) (admin.BatchReport, error) {
	return admin.BatchReport{Results: []admin.BatchResult{{Cutover: "c-1", Status: "ok", Done: "waiting for approval"}}}, nil
}

func TestWarningsArePrintedOnce(t *testing.T) {
	desk := &warningDesk{}
	url := open(t, &house{}, admin.OrdersBy(desk), admin.BatchesBy(desk))
	for _, line := range []string{"port --numbers 202-555-0100", "port --numbers 202-555-0100 --yes --accept-warnings known", "request c-1 --yes --accept-warnings known"} {
		code, out, errs := answering(t, "y\n", append(strings.Fields(line), "--edge", url, "--token", operator)...)
		if code != exitOK || strings.Count(out+errs, "CNAM is open") != 1 {
			t.Errorf("%s: exit code %d\n%s%s", line, code, errs, out)
		}
	}
}
