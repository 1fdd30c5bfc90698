package admin

import (
	"context"
	"net/http"
	"time"
)

// CutoverReader shows cutovers. Errors of its methods: *Problem.
type CutoverReader interface {
	Cutovers(context.Context) ([]Cutover, error)
	Cutover(ctx context.Context, id string) (Cutover, error)
	// Proposal is what an action (arm, cancel, move, flip, rollback) would change
	// now, at is for a move; nothing is changed.
	Proposal(ctx context.Context, id, action string, at string) (Proposal, error)
	Lint(ctx context.Context, id string) (Lint, error)
}

// Cutover is a planned change of routing authority, and how far it is.
type Cutover struct {
	Cutover   string       `json:"cutover" example:"c-7"`
	Order     string       `json:"order"`
	Count     int          `json:"count" doc:"How many numbers the cutover moves."`
	Purpose   string       `json:"purpose" enum:"port_in,snapback,port_out,switch_to_speakops,switch_to_legacy"`
	Mode      string       `json:"mode" enum:"scheduled,manual,on_evidence,immediate"`
	Phase     string       `json:"phase" enum:"planned,arming,armed,cancelling,cancelled,flipped,rolled_back,settled"`
	Open      time.Time    `json:"window_open"`
	Close     time.Time    `json:"window_close"`
	At        *time.Time   `json:"at,omitempty" doc:"The time of the flip, if it has been set."`
	AtSaid    string       `json:"at_said,omitempty" doc:"The flip time as it was entered: a local time and time zone."`
	Zone      string       `json:"zone,omitempty" doc:"The time zone in which the cutover's times were entered." example:"America/Chicago"`
	Return    *time.Time   `json:"rollback_until,omitempty" doc:"The planned end of the rollback window. The original side (legacy or SpeakOps) stays available until then."`
	Holder    string       `json:"routing_authority" doc:"Where the numbers are currently routed: legacy or speakops."`
	Steps     []StepOf     `json:"steps" nullable:"false" doc:"The committed routing schedule. Each step has a start time and the side (legacy or SpeakOps) that receives calls from then on."`
	Plan      uint64       `json:"plan_revision" doc:"The plan's version, incremented on every edit."`
	Author    string       `json:"author" doc:"The operator who last edited the plan. A different person must approve the plan."`
	Approvals []Approval   `json:"approvals,omitempty"`
	Revision  *RevisionRef `json:"revision,omitempty" doc:"The current version of the fleet's cutover schedule. Omitted unless the schedule includes this cutover."`
	Pending   *Pending     `json:"pending,omitempty" doc:"A schedule change that includes this cutover and is waiting for confirmation from the edges."`
	FirstCall *FirstCall   `json:"first_call,omitempty" doc:"The first call that was answered after the flip. If no call has been answered yet, this is the first call that failed."`
	Rehearsed *time.Time   `json:"rehearsed,omitempty" doc:"When the current plan last passed a rehearsal."`
	Untested  string       `json:"untested,omitempty" doc:"The edges that did not place a test call in the last successful rehearsal, and the reason."`
	E911Open  bool         `json:"e911_open,omitempty" doc:"True if the cutover is armed or has flipped, but the E911 address of its numbers is not confirmed."`
	Watch     *Watch       `json:"watch,omitempty" doc:"The health of the side (legacy or SpeakOps) that the numbers moved to, during the monitoring period after the flip."`
	Next      []Next       `json:"next,omitempty" doc:"Suggested next commands, with the most common first."`
	Held      *Hold        `json:"held,omitempty" doc:"Present if the cutover is on hold. A cutover on hold stays armed but does not flip until it is resumed."`
	Requested string       `json:"requested_by,omitempty" doc:"The operator who requested approval. If this field is set, approving the cutover also arms it."`
}

// Next is a command that leads on from where a cutover is.
type Next struct {
	Command string `json:"command" example:"cutoverctl arm c-7"`
	For     string `json:"for" doc:"What the command does, or when to use it."`
}

// Watch is how the side that got the numbers does.
type Watch struct {
	Finding  string       `json:"finding" enum:"too_few_calls,works,worse,one_edge,broken,not_everywhere" doc:"The monitoring result. worse: customer calls fail more often than before the flip. one_edge: test calls fail on some edges. broken: test calls fail on most edges. not_everywhere: test calls placed through a carrier do not reach the edges."`
	Says     string       `json:"says"`
	Unsure   bool         `json:"unsure,omitempty" doc:"True if some recent calls failed, but too few to be conclusive. In that case, the \"finding\" field is never \"works\"."`
	Over     bool         `json:"over,omitempty" doc:"True if monitoring has ended, so the result may be out of date."`
	Since    time.Time    `json:"since" doc:"When this monitoring result was first reported."`
	Judged   time.Time    `json:"judged" doc:"When the statistics were collected."`
	Until    time.Time    `json:"until" doc:"When monitoring ends."`
	Before   WatchedCalls `json:"before" doc:"Baseline statistics for customer calls before the flip, taken from the same weekday and hours in the previous four weeks. If those periods had fewer than 20 calls, the two hours before the flip are also included."`
	After    WatchedCalls `json:"after" doc:"Statistics for customer calls since the flip, on the side that the numbers moved to."`
	Tests    []WatchTests `json:"tests,omitempty"`
	Rollback string       `json:"rollback,omitempty" enum:"allowed,acts,acted,failed" doc:"The state of the automatic rollback: \"allowed\" (not started), \"acts\" (running), \"acted\" (done) or \"failed\". Omitted unless the plan sets rollback.auto."`
	Because  string       `json:"because,omitempty" doc:"Why the automatic rollback did not happen."`
}

// WatchedCalls is what became of customers' calls.
type WatchedCalls struct {
	Answered int `json:"answered"`
	Busy     int `json:"busy,omitempty" doc:"Calls that reached the destination but were not answered."`
	Failed   int `json:"failed,omitempty"`
	Short    int `json:"short,omitempty" doc:"Answered calls that ended within a few seconds."`
	OneWay   int `json:"one_way,omitempty" doc:"Answered calls with one-way audio."`
}

// WatchTests are the test calls of one edge to the new side.
type WatchTests struct {
	Edge     string `json:"edge"`
	Calls    int    `json:"calls"`
	Failed   int    `json:"failed,omitempty"`
	Last     string `json:"last,omitempty" doc:"The error from the most recent failed test call."`
	Uncalled string `json:"uncalled,omitempty" doc:"Why this edge is not placing test calls."`

	ByCarrier *CarrierTests `json:"by_carrier,omitempty" doc:"Test calls placed through a carrier. Omitted if no test carrier is configured or the plan does not request them."`
}

// CarrierTests are test calls that one edge places by a carrier, to come back by the public number.
type CarrierTests struct {
	Carrier   string `json:"carrier"`
	Here      int    `json:"here" doc:"Successful test calls: they reached an edge, were answered by the new side, and had audio."`
	Failed    int    `json:"failed,omitempty" doc:"Test calls that reached an edge but then failed because the new side did not answer or there was no audio."`
	Elsewhere int    `json:"elsewhere,omitempty" doc:"Test calls that never reached an edge because the PSTN routed them elsewhere or reported the number as unassigned."`
	Uncarried int    `json:"uncarried,omitempty" doc:"Test calls that were inconclusive because the carrier rejected them or did not respond."`
	Unclear   int    `json:"unclear,omitempty" doc:"Test calls for which it is unknown whether they reached an edge."`
	Last      string `json:"last,omitempty" doc:"The error from the most recent unsuccessful call."`
	Uncalled  string `json:"uncalled,omitempty" doc:"Why the most recent test call could not be placed."`
}

// StepOf is one step of a timeline.
type StepOf struct {
	At        time.Time `json:"at"`
	Authority string    `json:"routing_authority"`
}

// RevisionRef names a revision of the fleet's schedule.
type RevisionRef struct {
	ID     string    `json:"id"`
	Number uint64    `json:"number"`
	Since  time.Time `json:"since,omitzero" doc:"When this version of the cutover schedule was committed."`
}

// Pending is a revision that waits for its members.
type Pending struct {
	RevisionRef
	Proposer string    `json:"proposer"`
	Deadline time.Time `json:"deadline" doc:"The time by which every edge must acknowledge the pending change. Otherwise, the change is aborted."`
	Differs  time.Time `json:"differs,omitzero" doc:"The earliest time at which the pending change affects routing."`
	Waiting  []string  `json:"waiting,omitempty" doc:"Edges that have not acknowledged the pending change."`
}

// Approval is one person's word for an action.
type Approval struct {
	Action  string    `json:"action" enum:"arm,rollback"`
	By      string    `json:"by"`
	At      time.Time `json:"at"`
	Expires time.Time `json:"expires"`
	Void    string    `json:"void,omitempty" doc:"Why the approval is no longer valid."`
}

// FirstCall is the first call that the new side answered, or the first that failed
// there while none was answered.
type FirstCall struct {
	Edge   string    `json:"edge"`
	At     time.Time `json:"at"`
	Call   string    `json:"call"`
	Failed string    `json:"failed,omitempty" doc:"Why the call failed. Present only if no call has been answered since the flip." example:"gateways_failed"`
}

// Proposal is what an action would change, complete: who approves it approves
// this and nothing else.
type Proposal struct {
	Cutover  string   `json:"cutover"`
	Action   string   `json:"action"`
	Digest   string   `json:"digest" doc:"A hash that identifies this exact proposal, including its numbers, documents, routing schedule and revisions. An approval is valid only for this digest."`
	Count    int      `json:"count"`
	Numbers  []string `json:"numbers" nullable:"false" doc:"The first few affected numbers."`
	From     string   `json:"from" doc:"Where the numbers are currently routed: legacy or speakops."`
	To       string   `json:"to" doc:"Where the numbers will be routed: legacy or speakops."`
	Zone     string   `json:"zone,omitempty" doc:"The cutover's time zone."`
	Steps    []StepOf `json:"steps" nullable:"false" doc:"The routing schedule after the change. Empty if the exact time will not be known until the change is accepted."`
	Earliest string   `json:"earliest,omitempty" doc:"How soon the change takes effect, as text. For example: 3s after it is accepted."`
	Says     []string `json:"says" nullable:"false" doc:"A human-readable description of the changes."`
	Approved string   `json:"approved_before_by,omitempty" doc:"The previous approver. Present only if the proposal has changed since it was approved."`
	Since    []string `json:"changed_since,omitempty" doc:"What has changed since the last approval."`
	Hinders  []string `json:"hinders" nullable:"false" doc:"Problems that currently block the action, and how to fix them."`
}

// Lint is what a plan looks like to a porting desk.
type Lint struct {
	Findings []Finding `json:"findings" nullable:"false"`
	Blocking int       `json:"blocking" doc:"How many findings block the cutover: all errors, plus any warnings that have not been accepted."`
	Zone     string    `json:"zone,omitempty" doc:"The cutover's time zone."`
}

// Finding is one thing that was found.
type Finding struct {
	Name         string   `json:"name" doc:"The stable finding code. Use it to accept a warning." example:"btn_in_partial_port"`
	Severity     string   `json:"severity" enum:"error,warning"`
	Where        string   `json:"where,omitempty"`
	Text         string   `json:"text"`
	Do           string   `json:"do"`
	Count        int      `json:"count,omitempty" doc:"How many numbers are affected."`
	Numbers      []string `json:"numbers,omitempty" doc:"The first few affected numbers."`
	Acknowledged string   `json:"acknowledged,omitempty" doc:"The operator who accepted the warning."`
}

// CutoverList is every cutover that is known.
type CutoverList struct {
	Cutovers []Cutover `json:"cutovers" nullable:"false"`
	Paging
}

// CutoverPath is the cutover that a path names.
type CutoverPath struct {
	Cutover string `path:"cutover" minLength:"1" maxLength:"128" example:"c-7"`
}

// ProposalQuery asks what an action would change.
type ProposalQuery struct {
	CutoverPath
	Action string `query:"action" required:"true" enum:"arm,cancel,move,flip,rollback"`
	At     string `query:"at" maxLength:"100" doc:"The new flip time for the \"move\" action: an RFC 3339 timestamp, or a local time and time zone."`
}

// CutoversOf shows cutovers, and what may be done with them.
func CutoversOf(d CutoverReader) Resource {
	tag, path := "cutovers", "/v1/cutovers/{cutover}"
	return func(a *API) {
		historyOf(a, Op{ID: "list-cutovers", Path: "/v1/cutovers", Tag: tag, Summary: "List cutovers, active ones first"},
			cutoversSince(d),
			func(x *Cutover) string { return x.Cutover },
			func(page []Cutover, p Paging) CutoverList {
				for i := range page {
					page[i].inZone()
				}
				return CutoverList{page, p}
			})
		handle(a, Op{ID: "get-cutover", Method: http.MethodGet, Path: path, Tag: tag, Errors: []int{404}, Summary: "Get a cutover and its progress"},
			func(ctx context.Context, in *CutoverPath) (Cutover, error) {
				c, err := d.Cutover(ctx, in.Cutover)
				c.inZone()
				return c, err
			})
		handle(a, Op{ID: "get-proposal", Method: http.MethodGet, Path: path + "/proposal", Tag: tag, Errors: []int{404, 409, 422},
			Summary: "Preview the effect of an action on a cutover"},
			func(ctx context.Context, in *ProposalQuery) (Proposal, error) {
				if (in.Action == "move") != (in.At != "") {
					return Proposal{}, NewProblem(http.StatusUnprocessableEntity, "invalid", "the \"at\" parameter is required for the \"move\" action and is not allowed for other actions")
				}
				p, err := d.Proposal(ctx, in.Cutover, in.Action, in.At)
				p.inZone()
				return p, err
			})
		handle(a, Op{ID: "lint-cutover", Method: http.MethodGet, Path: path + "/lint", Tag: tag, Errors: []int{404, 503}, Summary: "Check a cutover for errors and warnings"},
			func(ctx context.Context, in *CutoverPath) (Lint, error) {
				l, err := d.Lint(ctx, in.Cutover)
				l.inZone()
				return l, err
			})
	}
}
