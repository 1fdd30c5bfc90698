package console

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
)

// maxLookups is how many numbers the API looks up in one request.
const maxLookups = 100

// lookupPage shows the cost of lookups, or their results.
type lookupPage struct {
	admin.Lookups
	Confirm string // the numbers to look up, if the operator has yet to confirm the cost
	Omitted int    // numbers beyond maxLookups
}

// lookUp queries portability data. For more than one number, it shows the count first.
func (c *Console) lookUp(v *visit) error {
	if err := v.r.ParseForm(); err != nil {
		return admin.NewProblem(http.StatusBadRequest, "bad_request", "the form is incomplete; submit it again")
	}
	plan, _ := e164.PlanFor("US")
	in := admin.LookupRequest{DryRun: true}
	for _, text := range strings.FieldsFunc(v.r.PostForm.Get("numbers"), func(r rune) bool { return r == ',' || r == '\n' }) {
		if strings.TrimSpace(text) == "" {
			continue
		}
		span, err := plan.ReadText(text)
		if err != nil {
			return admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "%.40q is %s", text, err)
		}
		in.Numbers = append(in.Numbers, span.String())
	}
	if len(in.Numbers) == 0 {
		return admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "enter at least one number")
	}
	var p lookupPage
	var err error
	if p.Lookups, err = v.api.LookUp(v.ctx(), in); err != nil {
		return err
	}
	in.Numbers, p.Omitted = nil, max(0, len(p.Numbers)-maxLookups)
	for i := range len(p.Numbers) - p.Omitted {
		in.Numbers = append(in.Numbers, p.Numbers[i].PublicNumber)
	}
	if in.DryRun = p.Count > 1 && v.r.PostForm.Get("confirmed") != "true"; in.DryRun {
		p.Confirm = strings.Join(in.Numbers, ",")
	}
	c.patient(v)
	if p.Lookups, err = v.api.LookUp(v.ctx(), in); err != nil {
		return err
	}
	return c.render(v, http.StatusOK, "lookup.html", frame{Title: "Lookup", Nav: "numbers", Page: &p})
}

// applyLookup writes the descriptive fields that the results page showed as different.
func (c *Console) applyLookup(v *visit) error {
	formErr := v.r.ParseForm()
	revision, err := strconv.ParseUint(v.r.PostForm.Get("revision"), 10, 64)
	if formErr != nil || err != nil {
		return admin.NewProblem(http.StatusBadRequest, "bad_request", "the form is incomplete; look the number up again")
	}
	number, fields := v.r.PathValue("number"), map[string]string{}
	for _, name := range []string{"lrn", "underlying_carrier", "current_serving_provider", "original_assignee"} {
		if value := v.r.PostForm.Get(name); value != "" {
			fields[name] = value
		}
	}
	if _, err := v.api.SetNumber(v.ctx(), number, admin.NumberChange{Fields: fields}, revision); err != nil {
		return err
	}
	if v.session != nil {
		v.session.tell("Record updated.")
	}
	c.redirect(v, Prefix+"numbers/"+url.PathEscape(number))
	return nil
}
