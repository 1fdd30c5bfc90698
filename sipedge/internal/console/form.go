package console

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// form is the data of the template "form".
type form struct {
	Action      string
	Title, Help string
	Fields      []field
	Button      string
	Class       string // of the button
	Key         string // makes a second submission a no-op
	Errors      []string
}

// field is one control of a form. Type is that of an input element, "select" or "textarea".
type field struct {
	Name, Label, Type string
	Value, Hint       string
	Options           []option
	Required          bool
}

type option struct{ Value, Label string }

func required(name, label, hint string) field {
	return field{Name: name, Label: label, Type: "text", Hint: hint, Required: true}
}

func optional(name, label, value string) field {
	return field{Name: name, Label: label, Type: "text", Value: value}
}

func choice(name, label, value string, options ...option) field {
	return field{Name: name, Label: label, Type: "select", Value: value, Options: options, Required: true}
}

// newKey returns an idempotency key for a form.
func newKey() string { return rand.Text() }

// parseForm reads the body of a request, if it has one.
func parseForm(r *http.Request) error {
	err := r.ParseForm()
	if err == nil && r.Method == http.MethodPost {
		err = r.ParseMultipartForm(2 * maxUpload)
	}
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return admin.NewProblem(http.StatusRequestEntityTooLarge, "body_too_large", "The upload is larger than %d MB. Split the spreadsheet, or use cutoverctl port --from FILE", maxUpload>>20)
	}
	if err != nil && !errors.Is(err, http.ErrNotMultipart) {
		return admin.NewProblem(http.StatusBadRequest, "bad_request", "The form is incomplete. Submit it again.")
	}
	return nil
}

// value returns a field of the submitted form or of the query.
func (v *visit) value(name string) string { return strings.TrimSpace(v.r.Form.Get(name)) }

// once returns a context for the one API request that the submitted form stands for.
func (v *visit) once() context.Context {
	if key := v.value("key"); key != "" && len(key) <= 64 {
		return client.WithKey(v.ctx(), key)
	}
	return v.ctx()
}

// done redirects to a page that shows a message once.
func (c *Console) done(v *visit, message, path string) error {
	if v.session != nil {
		v.session.tell(message)
	}
	c.redirect(v, path)
	return nil
}

// refill restores the submitted values, so that a form can be shown again.
func refill(v *visit, fields []field) {
	for i := range fields {
		fields[i].Value = v.value(fields[i].Name)
	}
}

// inputErrors returns the messages and status of an error that the operator can fix in a form. It
// returns no messages for other errors.
func inputErrors(err error, clk clock) (messages []string, status int) {
	p, ok := errors.AsType[*admin.Problem](err)
	if !ok || p.Status != http.StatusUnprocessableEntity && p.Status != http.StatusConflict {
		return nil, 0
	}
	messages = []string{clk.sentence(p.Detail)}
	for _, e := range p.Errors {
		messages = append(messages, clk.sentence(strings.TrimPrefix(e.Location+": "+e.Message, ": ")))
	}
	return messages, p.Status
}

// country returns the country of phone numbers that are entered without a country code.
func (v *visit) country() string {
	var defaults admin.PlanDefaults
	if err := v.api.Get(v.ctx(), "/v1/plans/defaults", nil, &defaults); err != nil || defaults.Country == "" {
		return "US"
	}
	return defaults.Country
}

// splitList splits a list at commas, semicolons and line breaks.
func splitList(text string) (items []string) {
	for _, item := range strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(",;\r\n", r) }) {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}

// phoneNumbers returns the numbers and ranges in a form field, in E.164.
func (v *visit) phoneNumbers(name string) (spans []string, err error) {
	plan, _ := e164.PlanFor(v.country())
	for _, text := range splitList(v.value(name)) {
		span, err := plan.ReadText(text)
		if err != nil {
			return nil, invalid("%.40q is %s", text, err)
		}
		spans = append(spans, span.String())
	}
	return spans, nil
}

// phoneNumber is like phoneNumbers for a field with at most one number.
func (v *visit) phoneNumber(name string) (string, error) {
	spans, err := v.phoneNumbers(name)
	if err != nil || len(spans) == 0 {
		return "", err
	}
	if len(spans) > 1 || strings.Contains(spans[0], " ") {
		return "", invalid("Enter one phone number, not %s.", brief.Phone(strings.Join(spans, ", ")))
	}
	return spans[0], nil
}
