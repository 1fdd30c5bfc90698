package console

import (
	"cmp"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// findingRow is a lint finding or another problem, and how to fix it.
type findingRow struct {
	Text, Do string
	Class    string // bad, warn, or good once it is done
	Fix      step
}

// findingFixes maps lint findings to the order forms that fix them.
var findingFixes = map[string]string{
	"emergency_open": "service", "checklist_open": "service", "loa_missing": "loa", "loa_old": "loa", "account_not_validated": "account", "foc_missing": "foc",
	"billing_number_in_partial": "edit", "billing_number_left_behind": "edit", "siblings_left_behind": "edit", "block_with_holes": "edit",
}

// findingAdvice replaces advice that names a command or a flag.
var findingAdvice = map[string]string{
	"billing_number_in_partial":  "Enter a new BTN, or remove the BTN from the order.",
	"billing_number_left_behind": "If the BTN is a working number, add it to the order.",
	"siblings_left_behind":       "Add the missing numbers to the order, or change the order to a partial port.",
	"no_rollback_plan":           "Work out with the approver when to roll back and who makes that decision. Enter this plan as your reason when you accept this warning.",
}

// newFindingRow formats a finding. If order is not empty, a link to its form replaces the advice
// to run a command.
func newFindingRow(f *admin.Finding, order string, clk clock) findingRow {
	r := findingRow{Text: clk.sentence(brief.FindingText(f)), Do: clk.sentence(f.Do), Class: "bad"}
	if f.Severity == "warning" {
		r.Class = "warn"
	}
	form := findForm(findingFixes[f.Name])
	if advice := findingAdvice[f.Name]; advice != "" || form != nil && strings.Contains(r.Do, "cutoverctl ") {
		r.Do = advice
	}
	if form != nil && order != "" {
		r.Fix = formStep(order, form.name, form.title)
	}
	if f.Acknowledged != "" {
		r.Do, r.Fix = "Accepted by "+f.Acknowledged+".", step{}
	}
	return r
}

// openFindings returns the findings that have not been accepted.
func openFindings(l *admin.Lint, order string, clk clock) (rows []findingRow) {
	for i := range l.Findings {
		if f := &l.Findings[i]; f.Acknowledged == "" {
			rows = append(rows, newFindingRow(f, order, clk))
		}
	}
	return rows
}

// exceptionTexts describes the open exceptions of an order.
func exceptionTexts(o *admin.Order, clk clock) (texts []string) {
	for _, e := range o.Exceptions {
		who := providerName(cmp.Or(map[string]string{"gaining": o.GainingProvider}[e.Side], o.LosingProvider, "The carrier"))
		what := map[string]string{"rejected": who + " rejected the order", "jeopardy": "The order is in jeopardy", "conflict": "The order is in conflict"}[e.Kind]
		texts = append(texts, clk.sentence(what+": "+e.Reason))
	}
	return texts
}
