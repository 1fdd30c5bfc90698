package console

import (
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// maxLookups is how many numbers the API looks up in one request.
const maxLookups = 100

// lookupPage shows the cost of lookups, or their results.
type lookupPage struct {
	admin.Lookups
	Confirm string // the numbers to look up, if the operator has yet to confirm the cost
	Omitted int    // numbers beyond maxLookups
	clock   clock
}

// Time formats the time of a lookup.
func (p *lookupPage) Time(t time.Time) string { return p.clock.at(t) }

// lookUp queries portability data. For more than one number, it shows the count first.
func (c *Console) lookUp(v *visit) error {
	numbers, err := v.phoneNumbers("numbers")
	if err != nil {
		return err
	}
	in := admin.LookupRequest{Numbers: numbers, DryRun: true}
	if len(in.Numbers) == 0 {
		return invalid("Enter at least one number.")
	}
	p := lookupPage{clock: v.clock}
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
	revision, err := strconv.ParseUint(v.r.PostForm.Get("revision"), 10, 64)
	if err != nil {
		return admin.NewProblem(http.StatusBadRequest, "bad_request", "The form is incomplete. Look up the number again.")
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
	return c.done(v, "Record updated.", numberPath(number))
}
