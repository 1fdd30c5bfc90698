package console

import (
	"cmp"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// batchWithin matches the API's limit for a batch.
const batchWithin = 15 * time.Minute

// batchText is the wording of a batch action. %s in button stands for "3 cutovers".
type batchText struct{ title, lead, button, class, busy string }

var batchTexts = map[string]batchText{
	"request":          {"Request approval", "Each cutover is checked and rehearsed on every edge. It is armed when a second person approves it.", "Request approval of %s", "main", "Rehearsing…"},
	"approve":          {"Approve", "Your approval applies to exactly these plans. Editing a plan voids its approval.", "Approve %s", "main", "Approving…"},
	"approve_rollback": {"Approve rollback", "Once you approve, another operator can roll back immediately.", "Approve rollback of %s", "main", "Approving…"},
	"arm":              {"Arm", "An armed cutover flips automatically, even if Redis is down.", "Arm %s", "main", "Arming…"},
	"hold":             {"Hold", "A cutover on hold does not flip until it is resumed or the carrier activates the port. Its approval remains valid.", "Hold %s", "danger", "Holding…"},
	"resume":           {"Resume", "Each cutover flips at its scheduled time, or within seconds if that time has passed.", "Resume %s", "main", "Resuming…"},
	"reschedule":       {"Reschedule", "Rescheduling cancels an armed cutover. Arming it again requires a new approval.", "Reschedule %s", "main", "Rescheduling…"},
	"rollback":         {"Roll back", "Within seconds, new calls are routed as they were before the flip. Calls in progress are not affected.", "Roll back %s", "danger", "Rolling back…"},
}

func batchPath(action string) string { return Prefix + "batch/" + action }

// batchPage is the preview of an action on one or more cutovers.
type batchPage struct {
	Action, Title, Lead string
	Button, Class, Busy string
	Key, Back           string
	Cutovers            []string
	Ready, Blocked      []batchRow
	Warnings            []batchWarning
	Notes               []string // that all ready cutovers share
	At                  string   // for the API
	Time                *field   // the new time of a reschedule
	NeedsTime           bool     // that field has not been submitted yet
	ApproveRollback     string   // the URL at which this viewer can approve the blocked rollbacks
}

type batchRow struct {
	Cutover, Who, Href string
	Count              int
	Numbers            []string
	From, To           side
	When               string
	Notes              []string
	Item               string // its admin.BatchItem in JSON
	at                 time.Time
}

// batchWarning is a lint warning, with the first case as an example.
type batchWarning struct {
	findingRow
	Cutovers int
	name     string
}

// previewBatch shows what an action would do. A POST first plans the cutovers of selected orders
// that have none.
func (c *Console) previewBatch(v *visit) error {
	action := v.r.PathValue("action")
	text, ok := batchTexts[action]
	if !ok {
		return missing("There is no such action.")
	}
	c.patient(v)
	p := &batchPage{Action: action, Title: text.title, Lead: text.lead, Class: text.class, Busy: text.busy, Key: newKey(), Back: backOf(v), Cutovers: v.r.Form["cutover"]}
	orders := v.r.Form["order"]
	if one := v.r.URL.Query()["order"]; one != nil { // the button of a row ignores the selection
		p.Cutovers, orders = nil, one
	}
	for _, id := range orders {
		cutover, err := "", error(invalid("This order has no cutover yet. Request approval first."))
		if action == "request" && v.r.Method == http.MethodPost {
			cutover, err = planCutover(v, id)
		}
		if messages, _ := inputErrors(err, v.clock); messages != nil {
			p.Blocked = append(p.Blocked, batchRow{Who: id, Href: orderPath(id), Notes: messages})
		} else if err != nil {
			return err
		} else {
			p.Cutovers = append(p.Cutovers, cutover)
		}
	}
	if len(p.Cutovers)+len(p.Blocked) == 0 {
		return c.done(v, "Select at least one order.", p.Back)
	}
	if action == "reschedule" {
		p.Time = &field{Name: "at", Label: "New time (" + v.clock.label(v.clock.now) + ")", Type: "datetime-local", Value: v.value("at"), Hint: "Leave this empty to use each order's FOC date."}
		p.NeedsTime = !v.r.Form.Has("at")
	}
	if len(p.Cutovers) > 0 && !p.NeedsTime {
		if err := p.preview(v, text); err != nil {
			return err
		}
	}
	return c.render(v, http.StatusOK, "batch.html", frame{Title: p.Title, Nav: "orders", Page: p})
}

// backOf returns the page from which a batch was started.
func backOf(v *visit) string {
	if from, err := url.Parse(v.r.Referer()); v.value("back") == "" && err == nil && !strings.HasPrefix(from.Path, batchPath("")) {
		return within(from.RequestURI())
	}
	return within(v.value("back"))
}

// planCutover plans the cutover of an order for its FOC date and returns its ID.
func planCutover(v *visit, order string) (string, error) {
	text, err := json.Marshal(map[string]map[string]string{"cutover": {"order": order}})
	if err != nil {
		return "", err
	}
	planned, err := v.plan(admin.PlanFile{Text: string(text), AddCutover: true})
	if err != nil {
		return "", err
	}
	if planned.Cutover == nil {
		return "", invalid("Order %s has no FOC date yet.", order)
	}
	return planned.Cutover.Cutover, nil
}

func (p *batchPage) preview(v *visit, text batchText) (err error) {
	if p.At, err = v.clock.forAPI(v.value("at")); err != nil {
		return err
	}
	preview, err := v.api.PreviewBatch(v.ctx(), admin.BatchQuery{BatchAction: admin.BatchAction{Action: p.Action, At: p.At}, Cutovers: p.Cutovers})
	if err != nil {
		return err
	}
	arms := false
	for i := range preview.Items {
		item := &preview.Items[i]
		r := newBatchRow(item, v.clock)
		if len(item.Hinders) > 0 {
			r.Notes = v.clock.sentences(item.Hinders)
			p.Blocked = append(p.Blocked, r)
			continue
		}
		run := admin.BatchItem{Cutover: item.Cutover, Digest: item.Digest}
		for _, w := range item.Warnings {
			if !slices.Contains(run.Warnings, w.Name) {
				run.Warnings = append(run.Warnings, w.Name)
				p.addWarning(&w, v.clock)
			}
		}
		encoded, err := json.Marshal(run)
		if err != nil {
			return err
		}
		r.Item, arms = string(encoded), arms || item.Arms
		p.Ready = append(p.Ready, r)
	}
	slices.SortStableFunc(p.Ready, func(a, b batchRow) int { return a.at.Compare(b.at) })
	p.hoistNotes()
	switch {
	case arms && p.Action == "request":
		p.Title, p.Lead, text.button = "Arm", "Each cutover is checked, rehearsed on every edge, and armed.", "Arm %s"
	case arms:
		p.Lead, text.button = "Approving arms these cutovers exactly as shown. They then flip automatically.", "Approve and arm %s"
	case p.Action == "rollback" && p.Blocked != nil && v.may(admin.Approver):
		p.ApproveRollback = batchPath("approve_rollback") + "?" + url.Values{"cutover": p.Cutovers, "back": {p.Back}}.Encode()
	}
	p.Button = strings.Replace(text.button, "%s", brief.Counted(len(p.Ready), "cutover"), 1)
	return nil
}

// hoistNotes moves the notes that every ready cutover has to the page, so that the others stand out.
func (p *batchPage) hoistNotes() {
	if len(p.Ready) == 0 {
		return
	}
	p.Notes = slices.DeleteFunc(slices.Clone(p.Ready[0].Notes), func(note string) bool {
		return slices.ContainsFunc(p.Ready, func(r batchRow) bool { return !slices.Contains(r.Notes, note) })
	})
	for i := range p.Ready {
		p.Ready[i].Notes = slices.DeleteFunc(p.Ready[i].Notes, func(note string) bool { return slices.Contains(p.Notes, note) })
	}
}

func newBatchRow(item *admin.PreviewItem, clk clock) batchRow {
	sides := map[string]side{"legacy": {Word: "legacy", Name: "Legacy"}, "speakops": {Word: "speakops", Name: "SpeakOps"}, "none": {Name: "Another carrier"}}
	r := batchRow{Cutover: item.Cutover, Who: cmp.Or(item.Customer, item.Cutover), Href: cutoverPath(item.Cutover), Count: item.Count,
		From: sides[item.From], To: sides[item.To], Notes: clk.sentences(append(slices.Clone(item.Since), item.Details...))}
	for _, n := range item.Numbers[:min(len(item.Numbers), 1)] {
		r.Numbers = append(r.Numbers, brief.Phone(n))
	}
	switch n := len(item.Steps); {
	case item.Action == "hold":
		r.When = "When resumed"
	case n > 0 && !item.Steps[n-1].At.IsZero() && item.Action != "rollback":
		r.at = item.Steps[n-1].At
		r.When = clk.scheduled(r.at)
		if other := clk.inOrderZone(r.at, item.Zone); other != "" {
			r.When += " (" + other + ")"
		}
	case item.Earliest != "" || item.Action == "rollback":
		r.When = "Within seconds"
	default:
		r.When = "When triggered"
	}
	return r
}

func (p *batchPage) addWarning(f *admin.Finding, clk clock) {
	if i := slices.IndexFunc(p.Warnings, func(w batchWarning) bool { return w.name == f.Name }); i >= 0 {
		p.Warnings[i].Cutovers++
		return
	}
	p.Warnings = append(p.Warnings, batchWarning{newFindingRow(f, "", clk), 1, f.Name})
}

// batchReport is the outcome of a batch in which something failed.
type batchReport struct {
	Title, Summary, Back string
	Results              []admin.BatchResult
}

// runBatch runs an action on the cutovers as they were previewed.
func (c *Console) runBatch(v *visit) error {
	action := v.r.PathValue("action")
	text, ok := batchTexts[action]
	if !ok {
		return missing("There is no such action.")
	}
	b := admin.Batch{BatchAction: admin.BatchAction{Action: action, At: v.value("at")}, Reason: v.value("reason"), Items: make([]admin.BatchItem, len(v.r.PostForm["item"]))}
	for i, item := range v.r.PostForm["item"] {
		if err := json.Unmarshal([]byte(item), &b.Items[i]); err != nil {
			return invalid("The form is incomplete. Review the cutovers again.")
		}
		if len(b.Items[i].Warnings) > 0 {
			b.AcceptWarnings = cmp.Or(b.Reason, "accepted in the console")
		}
	}
	extendDeadline(v, batchWithin)
	report, err := c.as(v.by, batchWithin).RunBatch(v.once(), b)
	if err != nil {
		return err
	}
	p := &batchReport{Title: text.title, Summary: summarize(report.Results), Back: within(v.value("back")), Results: report.Results}
	if !slices.ContainsFunc(report.Results, func(r admin.BatchResult) bool { return r.Status != "ok" }) {
		return c.done(v, p.Summary, p.Back)
	}
	for i := range p.Results {
		p.Results[i].Detail = v.clock.sentence(p.Results[i].Detail)
	}
	slices.SortStableFunc(p.Results, func(a, b admin.BatchResult) int { return cmp.Compare(succeeded(a), succeeded(b)) })
	return c.render(v, http.StatusOK, "batch-report.html", frame{Title: p.Title, Nav: "orders", Page: p})
}

func succeeded(r admin.BatchResult) int {
	if r.Status == "ok" {
		return 1
	}
	return 0
}

// summarize returns "14 cutovers armed. 1 cutover failed.", followed by any caveats.
func summarize(results []admin.BatchResult) string {
	var outcomes, sentences, caveats []string
	counts := map[string]int{}
	for _, r := range results {
		outcome := cmp.Or(map[string]string{"failed": "failed", "unknown": "not confirmed by Redis"}[r.Status], r.Done)
		if counts[outcome]++; counts[outcome] == 1 {
			outcomes = append(outcomes, outcome)
		}
		if caveat := brief.Upper(r.Detail) + "."; r.Status == "ok" && r.Detail != "" && !slices.Contains(caveats, caveat) {
			caveats = append(caveats, caveat)
		}
	}
	for _, outcome := range outcomes {
		sentences = append(sentences, brief.Counted(counts[outcome], "cutover")+" "+outcome+".")
	}
	return strings.Join(append(sentences, caveats...), " ")
}
