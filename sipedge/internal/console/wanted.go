package console

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// wantedRow is a request of another carrier for numbers that are served here.
type wantedRow struct {
	ID, Who, What, Href string
	Until               int64 // Unix milliseconds: without an answer the numbers go then
	At                  string
	Says, Class         string
	Review              *admin.PortOutReview
}

// wantedOf is false for an order that nobody else wants anything of, or where that is
// decided and told.
func wantedOf(o *admin.Order, now time.Time) (wantedRow, bool) {
	w := o.PortOut
	if w == nil || slices.Contains([]string{"refused", "released"}, w.State) {
		return wantedRow{}, false
	}
	says, _, _ := strings.Cut(w.Says, ": cutoverctl ") // the page has buttons for these commands
	r := wantedRow{ID: o.Order, Who: cmp.Or(o.CustomerAssignment, o.Order), Href: orderPath(o.Order), Until: w.Until.UnixMilli(),
		What: brief.Counted(o.Count, "number") + " wanted by " + cmp.Or(o.GainingProvider, "another carrier"), At: brief.Dayed(w.Until, now, time.UTC) + " UTC",
		Says: brief.Upper(says), Class: "warn", Review: w.Review}
	if w.State == "lapsed" || w.Failed != "" || w.Until.Sub(now) < 12*time.Hour {
		r.Class = "bad"
	}
	return r, true
}

// answerPortOut keeps numbers that another carrier wants, or lets them go.
func (c *Console) answerPortOut(v *visit) error {
	if v.session == nil {
		return admin.NewProblem(403, "no_token", "an answer needs a person: make a token with `sipedge token` and log in with it")
	}
	if err := v.r.ParseForm(); err != nil {
		return admin.NewProblem(400, "bad_request", "the form did not arrive whole; send it again")
	}
	id, form := v.r.PathValue("order"), v.r.PostForm
	text, told := strings.TrimSpace(form.Get("text")), form.Get("told") == "true"
	c.patient(v)
	var o admin.Order
	var err error
	switch v.r.PathValue("answer") {
	case "refuse":
		o, err = v.api.RefusePortOut(v.ctx(), id, admin.RefusingPortOut{Reason: form.Get("reason"), Text: text, Told: told})
	case "release":
		o, err = v.api.ReleasePortOut(v.ctx(), id, admin.ReleasingPortOut{Text: text, Told: told})
	default:
		return missing("there is no such answer")
	}
	if err != nil {
		return err
	}
	if o.PortOut != nil {
		v.session.tell(brief.Upper(o.PortOut.Says))
	}
	c.redirect(v, orderPath(id))
	return nil
}
