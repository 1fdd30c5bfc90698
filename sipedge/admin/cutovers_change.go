package admin

import (
	"context"
	"net/http"
	"time"
)

// CutoverDesk changes cutovers. Every change of a timeline is a revision that all
// members must prepare; the answer comes when that is decided, or says what it
// waits for. Errors of its methods: *Problem.
type CutoverDesk interface {
	// Acknowledge takes warnings of the lint upon a person, by their names.
	Acknowledge(ctx context.Context, by Person, id string, a Acknowledgement) (Lint, error)
	// Rehearse lints, asks every edge's Decide about every number around the flip,
	// probes, and places a tagged call per side; the result is kept.
	Rehearse(ctx context.Context, by Person, id string) (Rehearsal, error)
	// Approve gives a person's word for exactly the proposal of that digest.
	Approve(ctx context.Context, by Person, id string, a Approving) (Cutover, error)
	// Arm and Rollback want an approval of another person for that very digest.
	Arm(ctx context.Context, by Person, id string, a Acting) (Changed, error)
	Rollback(ctx context.Context, by Person, id string, a Acting) (Changed, error)
	Cancel(ctx context.Context, by Person, id string, a Acting) (Changed, error)
	Move(ctx context.Context, by Person, id string, a Moving) (Changed, error)
	Flip(ctx context.Context, by Person, id string, a Acting) (Changed, error)
}

// Acknowledgement takes warnings upon a person.
type Acknowledgement struct {
	Warnings []string `json:"warnings" minItems:"1" maxItems:"64" nullable:"false" doc:"The finding codes of the warnings to accept."`
	Because  string   `json:"because" minLength:"1" maxLength:"256"`
}

// Approving is a person's word for an action.
type Approving struct {
	Action string `json:"action" enum:"arm,rollback"`
	Digest string `json:"digest" minLength:"64" maxLength:"64" doc:"The digest of the reviewed proposal. The approval applies only to that exact proposal."`
}

// Acting asks for an action as its proposal was read.
type Acting struct {
	Digest string `json:"digest" minLength:"64" maxLength:"64" doc:"The digest of the reviewed proposal. The request fails if the proposal has changed since then."`
	Reason string `json:"reason,omitempty" maxLength:"256" doc:"The reason to record in the journal."`
}

// Moving asks for another instant.
type Moving struct {
	Acting
	At string `json:"at" minLength:"1" maxLength:"100" doc:"The new time: an RFC 3339 timestamp, or a local time and time zone." example:"2026-03-03 10:00 America/Chicago"`
}

// Changed is what became of a change.
type Changed struct {
	Cutover  Cutover     `json:"cutover"`
	State    string      `json:"state" enum:"committed,waiting,aborted" doc:"The state of the change. committed: every active edge has saved the change and can apply it without Redis. waiting: the outcome is not known yet. aborted: the previous routing schedule remains in effect."`
	Revision RevisionRef `json:"revision"`
	Says     string      `json:"says" doc:"A human-readable summary."`
	Missing  []Missing   `json:"missing,omitempty" doc:"Edges that have not acknowledged the change."`
	Retry    bool        `json:"retry,omitempty" doc:"True if the change was aborted because of a transient problem. Retrying the request may succeed within a minute."`
	Replicas string      `json:"replicas,omitempty" doc:"How many Redis replicas have the change, such as 1 of 2."`
}

// Missing is an edge that a change waits for, or failed by.
type Missing struct {
	Edge      string     `json:"edge"`
	Because   string     `json:"because,omitempty" doc:"Why the edge rejected the change."`
	Heartbeat *time.Time `json:"heartbeat,omitempty" doc:"The time of the edge's last heartbeat."`
}

// Rehearsal is how one went.
type Rehearsal struct {
	Digest   string           `json:"digest" doc:"The digest of the proposal that was rehearsed."`
	At       time.Time        `json:"at"`
	By       string           `json:"by"`
	Passed   bool             `json:"passed"`
	Untested string           `json:"untested,omitempty" doc:"The edges that did not place a test call, and the reason. A rehearsal can pass without test calls."`
	Failures []string         `json:"failures" nullable:"false"`
	Lint     Lint             `json:"lint"`
	Edges    []RehearsalStage `json:"edges" nullable:"false"`
}

// RehearsalStage is one edge's part.
type RehearsalStage struct {
	Edge   string   `json:"edge"`
	Right  int      `json:"right" doc:"How many routing decisions matched the plan. Each number is checked three times: one second before the flip, at the flip, and one second after."`
	Wrong  int      `json:"wrong"`
	Probes []string `json:"probes,omitempty" doc:"Gateways that did not respond to a probe."`
	Calls  []string `json:"calls,omitempty" doc:"The results of the test calls."`
}

type changing[T any] struct {
	CutoverPath
	Body T
}

// CutoversBy lets people change cutovers.
func CutoversBy(d CutoverDesk) Resource {
	const path = "/v1/cutovers/{cutover}/"
	op := func(verb, summary, text string) Op {
		return Op{ID: verb + "-cutover", Method: http.MethodPost, Path: path + verb, Tag: "cutovers", Errors: []int{404, 409, 422, 503},
			Summary: summary, Text: text, Within: 45 * time.Second}
	}
	return func(a *API) {
		handle(a, op("acknowledge", "Accept lint warnings", ""),
			func(ctx context.Context, in *changing[Acknowledgement]) (Lint, error) {
				l, err := d.Acknowledge(ctx, Asker(ctx), in.Cutover, in.Body)
				l.inZone()
				return l, err
			})
		rehearse := op("rehearse", "Rehearse a cutover", "Lints the cutover, checks the routing of every number on every edge, probes the gateways, and places test calls to both legacy and SpeakOps. A cutover must pass a rehearsal before it can be approved for arming.")
		rehearse.Within = 2 * time.Minute
		handle(a, rehearse, func(ctx context.Context, in *CutoverPath) (Rehearsal, error) {
			r, err := d.Rehearse(ctx, Asker(ctx), in.Cutover)
			r.Failures, r.Edges = some(r.Failures), some(r.Edges)
			r.Lint.inZone()
			sentences(r.Lint.Zone, each(r.Failures)...)
			return r, err
		})
		approve := op("approve", "Approve the arming or rollback of a cutover", "Requires the approver role. Authors cannot approve their own plans. An approval can be used only once. It becomes invalid when it expires or when the plan is edited. A rollback can be approved before the flip.")
		approve.Role = Approver
		handle(a, approve, func(ctx context.Context, in *changing[Approving]) (Cutover, error) {
			c, err := d.Approve(ctx, Asker(ctx), in.Cutover, in.Body)
			c.inZone()
			return c, err
		})
		for _, one := range []struct {
			verb, summary, text string
			do                  func(CutoverDesk, context.Context, Person, string, Acting) (Changed, error)
		}{
			{"arm", "Arm a cutover so that it flips as planned", "Requires approval from a second person. The cutover is armed once every active edge has saved it.", CutoverDesk.Arm},
			{"cancel", "Cancel an armed cutover", "", CutoverDesk.Cancel},
			{"flip", "Flip an armed cutover as soon as all edges can apply the change", "", CutoverDesk.Flip},
			{"rollback", "Roll back a cutover as soon as all edges can apply the change",
				"Routes the numbers back to where they were before the flip. Requires approval from a second person.", CutoverDesk.Rollback},
		} {
			handle(a, op(one.verb, one.summary, one.text), func(ctx context.Context, in *changing[Acting]) (Changed, error) {
				return whole(one.do(d, ctx, Asker(ctx), in.Cutover, in.Body))
			})
		}
		handle(a, op("move", "Move an armed cutover to a different time", ""), func(ctx context.Context, in *changing[Moving]) (Changed, error) {
			return whole(d.Move(ctx, Asker(ctx), in.Cutover, in.Body))
		})
	}
}

// whole is a change as people and programs get it.
func whole(c Changed, err error) (Changed, error) {
	c.inZone()
	return c, err
}
