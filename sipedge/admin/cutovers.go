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
	Count     int          `json:"count" doc:"Numbers that change hands."`
	Purpose   string       `json:"purpose" enum:"port_in,snapback,port_out,switch_to_speakops,switch_to_legacy"`
	Mode      string       `json:"mode" enum:"scheduled,manual,on_evidence,immediate"`
	Phase     string       `json:"phase" enum:"planned,arming,armed,cancelling,cancelled,flipped,rolled_back,settled"`
	Open      time.Time    `json:"window_open"`
	Close     time.Time    `json:"window_close"`
	At        *time.Time   `json:"at,omitempty" doc:"The instant of the flip, where it is fixed."`
	AtSaid    string       `json:"at_said,omitempty" doc:"As the one who planned it said it: wall time and zone."`
	Zone      string       `json:"zone,omitempty" doc:"In which its times were written." example:"America/Chicago"`
	Return    *time.Time   `json:"rollback_until,omitempty" doc:"By the plan the old side is kept ready for a rollback until then."`
	Holder    string       `json:"routing_authority" doc:"Of its numbers, now."`
	Steps     []StepOf     `json:"steps" nullable:"false" doc:"Who holds the numbers from when on, by the committed revision."`
	Plan      uint64       `json:"plan_revision" doc:"Counts the edits of the plan."`
	Author    string       `json:"author" doc:"Of the last edit; somebody else approves."`
	Approvals []Approval   `json:"approvals,omitempty"`
	Revision  *RevisionRef `json:"revision,omitempty" doc:"Committed, and speaking of this cutover."`
	Pending   *Pending     `json:"pending,omitempty" doc:"Proposed, and speaking of this cutover."`
	FirstCall *FirstCall   `json:"first_call,omitempty" doc:"The first one that the new side answered, or failed while it answers none."`
	Rehearsed *time.Time   `json:"rehearsed,omitempty" doc:"The last rehearsal that passed, of the plan as it is."`
	Untested  string       `json:"untested,omitempty" doc:"Which edges placed no test call in that rehearsal, and why."`
	E911Open  bool         `json:"e911_open,omitempty" doc:"The cutover is armed or flipped, and the E911 address of its numbers is not confirmed."`
	Watch     *Watch       `json:"watch,omitempty" doc:"How the new side does since the flip, for as long as the plan has it watched."`
	Next      []Next       `json:"next,omitempty" doc:"The commands that lead on from here, the usual one first."`
	Held      *Hold        `json:"held,omitempty" doc:"It is armed, but does not flip until it is resumed."`
	Requested string       `json:"requested_by,omitempty" doc:"The operator who is waiting for an approval, which then arms it."`
}

// Next is a command that leads on from where a cutover is.
type Next struct {
	Command string `json:"command" example:"cutoverctl arm c-7"`
	For     string `json:"for" doc:"What it does, or when it is the right one."`
}

// Watch is how the side that got the numbers does.
type Watch struct {
	Finding  string       `json:"finding" enum:"too_few_calls,works,worse,one_edge,broken,not_everywhere" doc:"worse: customers' calls fail more often than before; one_edge, broken: test calls fail on some, on most edges; not_everywhere: test calls by a carrier do not come here."`
	Says     string       `json:"says"`
	Unsure   bool         `json:"unsure,omitempty" doc:"Recent calls have failed, which may be chance. The finding is not works then."`
	Over     bool         `json:"over,omitempty" doc:"The watch has ended, so the finding does not describe the present."`
	Since    time.Time    `json:"since" doc:"When that was found."`
	Judged   time.Time    `json:"judged" doc:"When the figures were taken."`
	Until    time.Time    `json:"until" doc:"It is watched until then."`
	Before   WatchedCalls `json:"before" doc:"Customers' calls on the old side: in the same hours of the same weekday of four earlier weeks, and in the two hours before the flip where these were fewer than 20."`
	After    WatchedCalls `json:"after" doc:"Customers' calls on the new side."`
	Tests    []WatchTests `json:"tests,omitempty"`
	Rollback string       `json:"rollback,omitempty" enum:"allowed,acts,acted,failed" doc:"What the plan's rollback.auto does; left out when the plan has none."`
	Because  string       `json:"because,omitempty" doc:"Why the numbers did not go back by themselves."`
}

// WatchedCalls is what became of customers' calls.
type WatchedCalls struct {
	Answered int `json:"answered"`
	Busy     int `json:"busy,omitempty" doc:"Reached, and not answered."`
	Failed   int `json:"failed,omitempty"`
	Short    int `json:"short,omitempty" doc:"Answered, and over within seconds."`
	OneWay   int `json:"one_way,omitempty" doc:"Answered, and one end was not heard."`
}

// WatchTests are the test calls of one edge to the new side.
type WatchTests struct {
	Edge     string `json:"edge"`
	Calls    int    `json:"calls"`
	Failed   int    `json:"failed,omitempty"`
	Last     string `json:"last,omitempty" doc:"What was wrong with the last one that failed."`
	Uncalled string `json:"uncalled,omitempty" doc:"Why this edge places none."`

	ByCarrier *CarrierTests `json:"by_carrier,omitempty" doc:"Left out where no carrier is configured, or the plan asks for none."`
}

// CarrierTests are test calls that one edge places by a carrier, to come back by the public number.
type CarrierTests struct {
	Carrier   string `json:"carrier"`
	Here      int    `json:"here" doc:"They came to an edge, and the new side answered and was heard."`
	Failed    int    `json:"failed,omitempty" doc:"They came to an edge, and the new side did not answer or was not heard."`
	Elsewhere int    `json:"elsewhere,omitempty" doc:"The network brought them to somebody else, or knows nobody at the number."`
	Uncarried int    `json:"uncarried,omitempty" doc:"The carrier refused or was silent, which says nothing about the number."`
	Unclear   int    `json:"unclear,omitempty" doc:"It cannot be told where they went."`
	Last      string `json:"last,omitempty" doc:"What was wrong with the last one that did not come here and get through."`
	Uncalled  string `json:"uncalled,omitempty" doc:"Why the last one was not placed."`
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
	Since  time.Time `json:"since,omitzero" doc:"When it was committed."`
}

// Pending is a revision that waits for its members.
type Pending struct {
	RevisionRef
	Proposer string    `json:"proposer"`
	Deadline time.Time `json:"deadline" doc:"Without all of them by then it is aborted."`
	Differs  time.Time `json:"differs,omitzero" doc:"The first instant at which an answer changes."`
	Waiting  []string  `json:"waiting,omitempty" doc:"Edges that have not acknowledged it."`
}

// Approval is one person's word for an action.
type Approval struct {
	Action  string    `json:"action" enum:"arm,rollback"`
	By      string    `json:"by"`
	At      time.Time `json:"at"`
	Expires time.Time `json:"expires"`
	Void    string    `json:"void,omitempty" doc:"Why it is not good any more."`
}

// FirstCall is the first call that the new side answered, or the first that failed
// there while none was answered.
type FirstCall struct {
	Edge   string    `json:"edge"`
	At     time.Time `json:"at"`
	Call   string    `json:"call"`
	Failed string    `json:"failed,omitempty" doc:"Why, when no call was answered there yet." example:"gateways_failed"`
}

// Proposal is what an action would change, complete: who approves it approves
// this and nothing else.
type Proposal struct {
	Cutover  string   `json:"cutover"`
	Action   string   `json:"action"`
	Digest   string   `json:"digest" doc:"Of numbers, papers, steps and revisions; an approval is bound to it."`
	Count    int      `json:"count"`
	Numbers  []string `json:"numbers" nullable:"false" doc:"The first of them."`
	From     string   `json:"from" doc:"Who holds them now."`
	To       string   `json:"to" doc:"Who holds them afterwards."`
	Zone     string   `json:"zone,omitempty" doc:"Of its cutover."`
	Steps    []StepOf `json:"steps" nullable:"false" doc:"The timeline afterwards; empty where the store finds the instant."`
	Earliest string   `json:"earliest,omitempty" doc:"How soon it takes force, such as 3s after it is accepted."`
	Says     []string `json:"says" nullable:"false" doc:"What changes, for people."`
	Approved string   `json:"approved_before_by,omitempty" doc:"Who approved it last, when it was another one than now."`
	Since    []string `json:"changed_since,omitempty" doc:"What is different from what was approved then."`
	Hinders  []string `json:"hinders" nullable:"false" doc:"What keeps it from being done now, and what to do about it."`
}

// Lint is what a plan looks like to a porting desk.
type Lint struct {
	Findings []Finding `json:"findings" nullable:"false"`
	Blocking int       `json:"blocking" doc:"Errors, and warnings that nobody has acknowledged by name."`
	Zone     string    `json:"zone,omitempty" doc:"Of its cutover."`
}

// Finding is one thing that was found.
type Finding struct {
	Name         string   `json:"name" doc:"Stable; a warning is acknowledged by it." example:"btn_in_partial_port"`
	Severity     string   `json:"severity" enum:"error,warning"`
	Where        string   `json:"where,omitempty"`
	Text         string   `json:"text"`
	Do           string   `json:"do"`
	Count        int      `json:"count,omitempty" doc:"Numbers concerned."`
	Numbers      []string `json:"numbers,omitempty" doc:"The first of them."`
	Acknowledged string   `json:"acknowledged,omitempty" doc:"By whom."`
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
	At     string `query:"at" maxLength:"100" doc:"Of a move: an instant, or a wall time and its zone."`
}

// CutoversOf shows cutovers, and what may be done with them.
func CutoversOf(d CutoverReader) Resource {
	tag, path := "cutovers", "/v1/cutovers/{cutover}"
	return func(a *API) {
		historyOf(a, Op{ID: "list-cutovers", Path: "/v1/cutovers", Tag: tag, Summary: "Every cutover, live ones first"},
			cutoversSince(d),
			func(x *Cutover) string { return x.Cutover },
			func(page []Cutover, p Paging) CutoverList {
				for i := range page {
					page[i].inZone()
				}
				return CutoverList{page, p}
			})
		handle(a, Op{ID: "get-cutover", Method: http.MethodGet, Path: path, Tag: tag, Errors: []int{404}, Summary: "One cutover, and how far it is"},
			func(ctx context.Context, in *CutoverPath) (Cutover, error) {
				c, err := d.Cutover(ctx, in.Cutover)
				c.inZone()
				return c, err
			})
		handle(a, Op{ID: "get-proposal", Method: http.MethodGet, Path: path + "/proposal", Tag: tag, Errors: []int{404, 409, 422},
			Summary: "What would this action change? Nothing is changed by asking"},
			func(ctx context.Context, in *ProposalQuery) (Proposal, error) {
				if (in.Action == "move") != (in.At != "") {
					return Proposal{}, NewProblem(http.StatusUnprocessableEntity, "invalid", "at belongs to a move, and a move has one")
				}
				p, err := d.Proposal(ctx, in.Cutover, in.Action, in.At)
				p.inZone()
				return p, err
			})
		handle(a, Op{ID: "lint-cutover", Method: http.MethodGet, Path: path + "/lint", Tag: tag, Errors: []int{404, 503}, Summary: "Everything that should be put right first"},
			func(ctx context.Context, in *CutoverPath) (Lint, error) {
				l, err := d.Lint(ctx, in.Cutover)
				l.inZone()
				return l, err
			})
	}
}
