package order

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// Digest is the SHA-256, in hex, of what people agreed on.
type Digest string

// Proposal is an action on an order, complete: whoever approves it approves
// these numbers, these steps and these revisions, and nothing else.
type Proposal struct {
	Action  Action
	Order   *Order
	Plan    *Plan
	Turns   []routing.Turn     // what the revision will say; empty for an arming without a T
	Replace cutover.RevisionID // the committed revision a rollback replaces
}

// ToArm is the proposal to arm a plan.
func ToArm(o *Order, p *Plan) Proposal {
	return Proposal{Action: ArmAction, Order: o, Plan: p, Turns: p.Turns()}
}

// ToRollBack is the proposal to give the numbers back to whom they came from,
// as soon as a revision above replace can. Its instant is the store's to find,
// and is not part of it.
func ToRollBack(o *Order, p *Plan, replace cutover.RevisionID) Proposal {
	return Proposal{Action: RollbackAction, Order: o, Plan: p, Turns: []routing.Turn{{Authority: p.Purpose.From()}}, Replace: replace}
}

// Digest is the same only for the same action, numbers, papers, plan and
// revisions.
func (p Proposal) Digest() Digest {
	type step struct {
		At time.Time                `json:"at,omitzero"`
		To routing.RoutingAuthority `json:"to"`
	}
	body := struct {
		Action   Action             `json:"action"`
		Order    ID                 `json:"order"`
		Edited   uint64             `json:"order_revision"`
		FOC      string             `json:"foc"`
		Count    int                `json:"count"`
		Numbers  string             `json:"numbers"`
		Plan     *Plan              `json:"plan"`
		Steps    []step             `json:"steps"`
		Replaces cutover.RevisionID `json:"replaces,omitempty"`
	}{Action: p.Action, Order: p.Order.ID, Edited: p.Order.Revision, Count: len(p.Order.Numbers), Numbers: p.Order.Numbers.digest(), Plan: p.Plan, Replaces: p.Replace}
	if p.Order.FOC != nil {
		body.FOC = p.Order.FOC.Version
	}
	for _, turn := range p.Turns {
		body.Steps = append(body.Steps, step{turn.At.UTC(), turn.Authority})
	}
	text, err := json.Marshal(body)
	if err != nil {
		panic("order: cannot encode proposal: " + err.Error())
	}
	sum := sha256.Sum256(text)
	return Digest(hex.EncodeToString(sum[:]))
}

// digest is of the numbers, one to a line.
func (l Numbers) digest() string {
	h := sha256.New()
	room := make([]byte, 0, 4096)
	for _, n := range l {
		if len(room) > 4000 {
			h.Write(room)
			room = room[:0]
		}
		room = append(n.Append(room), '\n')
	}
	h.Write(room)
	return hex.EncodeToString(h.Sum(nil))
}

// Person is somebody who acts, by the name of the token used.
type Person struct {
	Name string `json:"name"`
	Role Role   `json:"role"`
}

func (p Person) may(wanted Role) bool {
	rank := []Role{Viewer, Operator, Approver}
	return p.Name != "" && slices.Index(rank, p.Role) >= slices.Index(rank, wanted)
}

// Approval is a person's word, good for one proposal until it expires or is edited.
type Approval struct {
	Digest  Digest    `json:"digest"`
	Action  Action    `json:"action"`
	By      Person    `json:"by"`
	At      time.Time `json:"at,omitzero"`
	Expires time.Time `json:"expires,omitzero"`
	// Credential is that of By; see Policy.Revoked.
	Credential string `json:"credential,omitempty"`
	// Paths is a hash of the routes and destinations that the numbers had; only for arming.
	Paths string `json:"paths,omitempty"`
	// Withdrawn is a reason from outside the proposal why the approval is void. It is not stored.
	Withdrawn string `json:"-"`
}

// Policy is what the house wants of an approval.
type Policy struct {
	SecondPerson   bool          // two different people for arm and rollback
	Life           time.Duration // of an approval
	RehearsalLife  time.Duration // how old a rehearsal may be when it is approved
	WantsRehearsal bool
	Directory      Directory // nil: access is never revoked
}

// Disapproved is a refused approval or action.
type Disapproved struct {
	Action Action
	Reason string
}

func (e *Disapproved) Error() string { return string(e.Action) + ": " + e.Reason }

// Approve gives a person's approval of a proposal. An arming needs a rehearsal
// of exactly this proposal that passed, and whose warnings the plan
// acknowledges. The error is a *Disapproved.
func Approve(p Proposal, by Person, rehearsal *Rehearsal, now time.Time, policy Policy) (Approval, error) {
	digest := p.Digest()
	no := func(format string, args ...any) (Approval, error) {
		return Approval{}, &Disapproved{p.Action, fmt.Sprintf(format, args...)}
	}
	switch {
	case !by.may(Approver):
		return no("%s cannot approve; ask an operator with the approver role", by.Name)
	case policy.SecondPerson && by.Is(p.Plan.Author):
		return no("%s planned this cutover, so a second person must approve it", by.Name)
	}
	if p.Action == ArmAction && policy.WantsRehearsal {
		switch {
		case rehearsal == nil:
			return no("the cutover has not been rehearsed; run cutoverctl rehearse %s", p.Plan.ID)
		case rehearsal.Digest != digest:
			return no("the plan, numbers or FOC changed after the rehearsal; rehearse again")
		case now.Sub(rehearsal.At) > policy.RehearsalLife || rehearsal.At.After(now):
			return no("the last rehearsal (%s) is more than %s old; rehearse again", rehearsal.At.UTC().Format(time.RFC3339), policy.RehearsalLife)
		}
		if failed := rehearsal.Failures(p.Order, p.Plan); len(failed) > 0 {
			return no("the rehearsal failed: %s", failed[0])
		}
	}
	return Approval{Digest: digest, Action: p.Action, By: by, Credential: policy.Credential(by.Name), At: now.UTC(), Expires: now.Add(policy.Life).UTC()}, nil
}

// Void says why an approval is not one of this proposal at this instant, "" when it is.
func (a Approval) Void(p Proposal, now time.Time) string {
	switch {
	case a.Action != p.Action:
		return fmt.Sprintf("it applies to a different action (%s)", a.Action)
	case a.Digest != p.Digest():
		return "the numbers, plan or FOC changed afterward"
	case !now.Before(a.Expires) || now.Before(a.At):
		return "it expired at " + a.Expires.UTC().Format(time.RFC3339)
	}
	return a.Withdrawn
}

// MayAct says what keeps a person from carrying a proposal out now; nil when
// nothing does. The error is a *Disapproved.
func MayAct(p Proposal, by Person, approvals []Approval, now time.Time, policy Policy) error {
	no := func(format string, args ...any) error { return &Disapproved{p.Action, fmt.Sprintf(format, args...)} }
	if !by.may(Operator) {
		return no("%s has read-only access; the operator role is required", by.Name)
	}
	if !policy.SecondPerson {
		return nil
	}
	why := fmt.Sprintf("not approved yet; ask a second person with the approver role to run: cutoverctl approve %s --action %s", p.Plan.ID, p.Action)
	for _, a := range approvals {
		switch void := a.Void(p, now); {
		case void != "":
			why = fmt.Sprintf("the approval by %s is no longer valid: %s", a.By.Name, void)
		case !a.By.may(Approver):
			why = fmt.Sprintf("%s does not have the approver role", a.By.Name)
		case a.By.Is(by.Name) || a.By.Is(p.Plan.Author):
			why = fmt.Sprintf("%s planned or is performing this action, so a second person must approve it", a.By.Name)
		default:
			return nil
		}
	}
	return no("%s", why)
}

// Edit takes over what people may edit of an order: everything above its
// standing. Approvals are void from then on, for they name the old revision.
func (o Order) Edit(next Order) (Order, error) {
	switch {
	case next.ID != o.ID:
		return o, &Refused{o.ID, "edit", "an order's ID cannot be changed; create a new order"}
	case next.Revision != o.Revision:
		return o, &Refused{o.ID, "edit", fmt.Sprintf("another operator edited the order (it is now at version %d, not %d); reload it and try again", o.Revision, next.Revision)}
	case o.Live != nil:
		return o, &Refused{o.ID, "edit", fmt.Sprintf("cutover %s is %s; cancel it first, or wait for it to settle if it has already flipped", o.Live.Cutover, o.Live.Phase)}
	}
	next.Standing, next.Revision = o.Standing, o.Revision+1
	if err := next.Check(); err != nil {
		return o, err
	}
	return next, nil
}

// Edit takes over an edited plan from its author. live is the order's cutover:
// an armed plan is not edited but moved or cancelled, by a revision.
func (p Plan) Edit(next Plan, author string, live *Live) (Plan, error) {
	switch {
	case next.ID != p.ID || next.Order != p.Order:
		return p, &Refused{p.Order, "edit", "a plan's ID and port order cannot be changed; create a new plan"}
	case next.Revision != p.Revision:
		return p, &Refused{p.Order, "edit", fmt.Sprintf("another operator edited the plan (it is now at version %d, not %d); reload it and try again", p.Revision, next.Revision)}
	case live.flips() && live.Cutover == p.ID:
		return p, &Refused{p.Order, "edit", fmt.Sprintf("cutover %s is %s; move it to another time, or cancel it", p.ID, live.Phase)}
	}
	next.Revision, next.Author = p.Revision+1, author
	if err := next.Check(); err != nil {
		return p, err
	}
	return next, nil
}
