package admin

import (
	"context"
	"net/http"
	"time"
)

// BatchDesk previews and runs one action on many cutovers, and plans switches. Its errors are *Problem.
type BatchDesk interface {
	PreviewBatch(ctx context.Context, by Person, q BatchQuery) (BatchPreview, error)
	RunBatch(ctx context.Context, by Person, b Batch) (BatchReport, error)
	PlanSwitch(ctx context.Context, by Person, s Switch) (PlannedSwitch, error)
}

// MaxBatch is the largest number of cutovers in a batch.
const MaxBatch = 500

// BatchAction is the part that a preview and its batch have in common.
type BatchAction struct {
	Action string `json:"action" enum:"rehearse,request,approve,approve_rollback,arm,move,flip,cancel,rollback,hold,resume,reschedule" doc:"The action to run. The \"request\" action lints and rehearses each cutover, then requests approval to arm it. If approval by a second person is not required, that action arms the cutover immediately."`
	At     string `json:"at,omitempty" maxLength:"100" doc:"The new flip time for the \"move\" and \"reschedule\" actions. Rescheduling defaults to the FOC date." example:"22:00 America/Chicago"`
}

// BatchQuery asks what an action would do to the named or the selected cutovers.
type BatchQuery struct {
	BatchAction
	Cutovers []string `json:"cutovers,omitempty" maxItems:"500"`
	Select   Selector `json:"select,omitzero" doc:"Criteria for selecting cutovers instead of listing their IDs. Cutovers that are not eligible for the action are skipped."`
}

// BatchPreview lists what an action would do.
type BatchPreview struct {
	Items []PreviewItem `json:"items" nullable:"false"`
}

// PreviewItem is what an action would do to one cutover. It is blocked if Hinders is not empty.
type PreviewItem struct {
	Proposal
	Customer string    `json:"customer_assignment,omitempty"`
	Details  []string  `json:"details,omitempty" doc:"Important details to show with a summary, such as an automatic rollback or accepted warnings."`
	Warnings []Finding `json:"warnings,omitempty" doc:"The lint warnings that you must accept before you can request approval."`
	Arms     bool      `json:"arms,omitempty" doc:"Whether the action also arms the cutover."`
}

// Batch is an action on previewed cutovers.
type Batch struct {
	BatchAction
	Items          []BatchItem `json:"items" minItems:"1" maxItems:"500" nullable:"false"`
	Reason         string      `json:"reason,omitempty" maxLength:"256" doc:"The reason to record in the journal."`
	AcceptWarnings string      `json:"accept_warnings,omitempty" maxLength:"256" doc:"The reason for accepting the warnings listed in the items."`
}

// BatchItem is one cutover of a Batch.
type BatchItem struct {
	Cutover  string   `json:"cutover" minLength:"1" maxLength:"128"`
	Digest   string   `json:"digest" minLength:"64" maxLength:"64" doc:"The digest returned by the preview. If this cutover has changed since the preview, the action on it fails."`
	Warnings []string `json:"warnings,omitempty" maxItems:"64" doc:"The finding codes of the warnings to accept. Used only with the \"request\" action."`
}

// BatchReport is the outcome of a Batch.
type BatchReport struct {
	Results  []BatchResult `json:"results" nullable:"false"`
	Revision string        `json:"revision,omitempty" doc:"The ID of the cutover schedule revision that contains all of the batch's routing changes."`
}

// BatchResult is the outcome for one cutover.
type BatchResult struct {
	Cutover string `json:"cutover"`
	Status  string `json:"status" enum:"ok,failed,unknown" doc:"The result. The value \"unknown\" means that Redis did not confirm the change. In that case, retrieve the cutover to check its state."`
	Done    string `json:"done,omitempty" doc:"The last step that succeeded." example:"armed"`
	Detail  string `json:"detail,omitempty" doc:"The reason for the failure, or a warning."`
}

// Switch asks to move numbers to a side without a port.
type Switch struct {
	Numbers  []string `json:"numbers,omitempty" maxItems:"100000" doc:"Phone numbers and number ranges."`
	Customer string   `json:"customer,omitempty" maxLength:"256" doc:"Include all of this customer's numbers."`
	To       string   `json:"to" enum:"speakops,legacy"`
	At       string   `json:"at,omitempty" maxLength:"100" doc:"When to change the routing. Default: as soon as the cutover is armed." example:"22:00 America/Chicago"`
	Reason   string   `json:"reason" minLength:"1" maxLength:"256"`
}

// PlannedSwitch is the cutover of a Switch. It changes nothing until it is armed.
type PlannedSwitch struct {
	Cutover Cutover `json:"cutover"`
	Skipped int     `json:"skipped,omitempty" doc:"How many numbers were skipped because they are already routed to the requested side (legacy or SpeakOps)."`
}

// Hold postpones the flip of an armed cutover.
type Hold struct {
	By     string    `json:"by"`
	Reason string    `json:"reason,omitempty"`
	Since  time.Time `json:"since"`
}

// batchTimeout allows for rehearsing the largest batch with test calls.
const batchTimeout = 15 * time.Minute

// BatchesBy adds the operations on many cutovers, and switches.
func BatchesBy(d BatchDesk) Resource {
	return func(a *API) {
		handle(a, Op{ID: "preview-batch", Method: http.MethodPost, Path: "/v1/batches/preview", Tag: "cutovers", Reads: true, Errors: []int{404, 422, 503}, Within: 2 * time.Minute,
			Summary: "Preview an action on multiple cutovers"},
			func(ctx context.Context, in *struct{ Body BatchQuery }) (BatchPreview, error) {
				p, err := d.PreviewBatch(ctx, Asker(ctx), in.Body)
				p.Items = some(p.Items)
				for i := range p.Items {
					p.Items[i].inZone()
					sentences(p.Items[i].Zone, each(p.Items[i].Details)...)
				}
				return p, err
			})
		handle(a, Op{ID: "run-batch", Method: http.MethodPost, Path: "/v1/batches", Tag: "cutovers", Errors: []int{422, 503}, Within: batchTimeout, MaxBody: 1 << 20,
			Summary: "Run an action on multiple cutovers",
			Text:    "Each cutover is checked separately and has its own result. The routing changes of all cutovers that pass are then applied in one atomic step. Approving requires the approver role."},
			func(ctx context.Context, in *struct{ Body Batch }) (BatchReport, error) {
				return d.RunBatch(ctx, Asker(ctx), in.Body)
			})
		handle(a, Op{ID: "plan-switch", Method: http.MethodPost, Path: "/v1/switches", Tag: "cutovers", Errors: []int{409, 422, 503}, MaxBody: maxPlan,
			Summary: "Plan a routing change without a port order", Text: "To arm the resulting cutover, run a batch with the \"request\" action. If lint finds an error, the cutover is not saved."},
			func(ctx context.Context, in *struct{ Body Switch }) (PlannedSwitch, error) {
				s, err := d.PlanSwitch(ctx, Asker(ctx), in.Body)
				s.Cutover.inZone()
				return s, err
			})
	}
}
