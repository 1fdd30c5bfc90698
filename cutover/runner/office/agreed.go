package office

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// agreed is what a proposal came to when it was approved last. It is kept so that whoever
// approves the next one reads only what is different.
type agreed struct {
	Digest  order.Digest `json:"digest"`
	By      string       `json:"by"`
	At      time.Time    `json:"at"`
	Count   int          `json:"count"`
	Numbers string       `json:"numbers"` // a hash of them
	Losing  string       `json:"losing"`
	Gaining string       `json:"gaining"`
	When    string       `json:"when"`
	Back    string       `json:"rollback,omitempty"`
}

func agreedNow(p *order.Proposal, o *order.Order, plan *order.Plan) agreed {
	a := agreed{Digest: p.Digest(), Count: len(o.Numbers), Numbers: hashOf(o.Numbers), Losing: string(o.LosingProvider), Gaining: string(o.GainingProvider), When: plan.At.String()}
	if plan.At.IsZero() {
		a.When = string(plan.Mode) + ", between " + plan.WindowOpen.String() + " and " + plan.WindowClose.String()
	}
	a.Back = "by people"
	if within := plan.Rollback.Within; within != 0 {
		a.Back += " within " + within.String()
	}
	if auto := plan.Rollback.Auto; auto != nil {
		a.Back += " or by itself within " + auto.Within.String()
	}
	return a
}

func hashOf(numbers []routing.PublicNumber) string {
	h := sha256.New()
	for _, n := range numbers {
		_, _ = fmt.Fprintln(h, n) // a hash takes everything
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// since says in sentences what is different from what somebody approved.
func (a *agreed) since(was *agreed) (says []string) {
	if was.Digest == "" || was.Digest == a.Digest {
		return nil
	}
	say := func(what, is, before string) {
		if is != before {
			says = append(says, what+" "+is+", and was "+before)
		}
	}
	say("it flips at", a.When, was.When)
	say("the numbers come from", a.Losing, was.Losing)
	say("they go to", a.Gaining, was.Gaining)
	if was.Back != "" {
		say("a rollback is planned", a.Back, was.Back)
	}
	switch {
	case a.Count != was.Count:
		says = append(says, fmt.Sprintf("it moves %d numbers, and moved %d", a.Count, was.Count))
	case a.Numbers != was.Numbers:
		says = append(says, "some of the numbers are others")
	}
	if says == nil {
		says = []string{"numbers, time and carriers are the same; papers, warnings, other parts of the plan or the revision of the fleet are not"}
	}
	return says
}

// LastRehearsal implements admin.RehearsalReader.
func (v *cutoverViews) LastRehearsal(ctx context.Context, id string) (admin.Rehearsal, error) {
	d, err := v.state(ctx, id)
	if err != nil {
		return admin.Rehearsal{}, problem(err)
	}
	r, err := v.rehearsals.read(ctx, id)
	if err != nil {
		return admin.Rehearsal{}, problem(err)
	}
	if !r.there() {
		return admin.Rehearsal{}, admin.NewProblem(http.StatusNotFound, "not_rehearsed", "cutover %s has not been rehearsed: cutoverctl rehearse %s", id, id)
	}
	return shownRehearsal(&r.Value, d.p()), nil
}
