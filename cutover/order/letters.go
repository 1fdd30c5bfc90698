package order

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/template"
)

// Letters are the templates of messages to customers.
type Letters struct {
	all map[MessageKind]*template.Template
}

// letter is what a template can say: {{.Name}}, {{.Date}}.
type letter struct {
	Order    string
	Customer string // customer_assignment
	Name     string // of the contact, else the customer
	Numbers  string // "(202) 555-0100", or "(202) 555-0100, ... and 7 more"
	Count    int
	Losing   string // provider
	Gaining  string
	Date     string // Tuesday, March 3, 2026, 10:00 AM Central Time
	Reason   string // of a refusal, and what to correct
	Sign     string // where the letter of authorisation is to be signed, "" when the order has no such document
	Partial  bool   // other numbers stay with the losing provider
	Sender
}

// Sender is what a message needs besides its order.
type Sender struct {
	Company string // defaults to the order's gaining provider
	Link    string // to the customer's status page; may be empty
}

// Parts that the default templates share. Name falls back to an internal ID, which is left out.
const (
	greeting    = "Hello{{if ne .Name .Customer}} {{.Name}}{{end}},"
	keepService = "Don't cancel your {{.Losing}} service yet. If you cancel before we confirm that the transfer is complete, you could lose your {{if eq .Count 1}}number{{else}}numbers{{end}}."
	signature   = "{{with .Link}}Track your transfer: {{.}}\n\n{{end}}{{.Company}}\nOrder {{.Order}}"
)

// usualLetters are sent where the configuration has none.
var usualLetters = map[MessageKind]string{
	PleaseSign: `Subject: Action needed: authorize your number transfer

` + greeting + `

To transfer {{.Numbers}} from {{.Losing}} to {{.Company}}, we need your signature on a letter of authorization (LOA).

{{with .Sign}}Sign it here: {{.}}{{else}}If you haven't received the letter, please contact us.{{end}}

` + keepService + "\n\n" + signature,

	WasSubmitted: `Subject: We've submitted your number transfer

` + greeting + `

We've asked {{.Losing}} to release {{.Numbers}}. We'll let you know as soon as they confirm a transfer date.

` + keepService + "\n\n" + signature,

	DateIs: `Subject: Your number transfer is scheduled for {{.Date}}

` + greeting + `

{{.Losing}} has confirmed the date for transferring {{.Numbers}} to {{.Company}}:

{{.Date}}

This replaces any date we sent you earlier.

` + keepService + "\n\n" + signature,

	WasRefused: `Subject: Action needed: your number transfer needs a correction

` + greeting + `

{{.Losing}} rejected our request to transfer {{.Numbers}} for this reason:

{{.Reason}}

Please send us the correct information and we'll resubmit the request.

` + keepService + "\n\n" + signature,

	PortIsDone: `Subject: Your number transfer is complete

` + greeting + `

We've transferred {{.Numbers}} to {{.Company}}.

{{if .Partial}}Keep your {{.Losing}} account open for the numbers and services that you didn't transfer.{{else}}You can now cancel your {{.Losing}} phone service.{{end}}

` + signature,
}

// NewLetters reads templates; the usual ones stand for those that are left out. The error is
// Mistakes: each template is tried.
func NewLetters(own map[MessageKind]string) (*Letters, error) {
	l, r := &Letters{map[MessageKind]*template.Template{}}, newReport()
	for kind, text := range usualLetters {
		l.all[kind] = template.Must(template.New(string(kind)).Parse(text))
	}
	for kind, text := range own {
		if _, known := usualLetters[kind]; !known {
			r.add(string(kind), "is not a known message type", oneOf(kind))
			continue
		}
		t, err := template.New(string(kind)).Parse(strings.ReplaceAll(text, "\r\n", "\n"))
		if err == nil {
			_, _, err = write(t, &letter{"o-1007", "cust-1", "Ann Lee", "(202) 555-0100", 1, "Lumen", "SpeakOps", "Tuesday, March 3, 2026", "incorrect PIN", "https://example.com/loa",
				true, Sender{"SpeakOps", "https://example.com/status"}})
		}
		if err != nil {
			r.add(string(kind), strings.TrimPrefix(err.Error(), "template: "), "start with a \"Subject: ...\" line; the available fields are Order, Customer, Name, Numbers, Count, Losing, Gaining, Company, Date, Reason, Partial, Sign and Link")
			continue
		}
		l.all[kind] = t
	}
	return l, r.err()
}

// Write is a message in words.
func (l *Letters) Write(m *Message, o *Order, d *Details) (subject, text string, err error) {
	return l.WriteFrom(Sender{}, m, o, d)
}

// WriteFrom is like Write, with a company name and a link. The link is appended if the template
// leaves it out.
func (l *Letters) WriteFrom(from Sender, m *Message, o *Order, d *Details) (subject, text string, err error) {
	from.Company = cmp.Or(from.Company, DisplayProvider(o.GainingProvider))
	v := letter{Order: string(o.ID), Customer: string(o.CustomerAssignment), Name: string(o.CustomerAssignment), Numbers: someNumbers(o.Numbers), Count: len(o.Numbers),
		Losing: DisplayProvider(o.LosingProvider), Gaining: DisplayProvider(o.GainingProvider), Reason: m.Reason, Sign: d.SigningURL(), Partial: o.Scope == Partial, Sender: from}
	if d.Contact != nil && d.Contact.Name != "" {
		v.Name = d.Contact.Name
	}
	if !m.Due.IsZero() {
		v.Date = NewDisplayDate(m.Due, m.Until).String()
	}
	if subject, text, err = write(l.all[m.Kind], &v); err == nil && !strings.Contains(text, from.Link) {
		text += "\n" + from.Link + "\n"
	}
	return subject, text, err
}

// SigningURL returns where the customer signs the LOA, or "" if the order has no such document.
func (d *Details) SigningURL() string {
	if i := slices.IndexFunc(d.Documents, func(l Link) bool { return l.Name == "loa" }); i >= 0 {
		return d.Documents[i].URL
	}
	return ""
}

// write executes a template, and takes the subject from its first line.
func write(t *template.Template, v *letter) (subject, text string, err error) {
	var out strings.Builder
	if err := t.Execute(&boundedWriter{&out, maxMessageLen}, v); err != nil {
		return "", "", err
	}
	head, text, _ := strings.Cut(strings.TrimLeft(out.String(), "\n"), "\n")
	subject, ok := strings.CutPrefix(head, "Subject:")
	if subject = strings.TrimSpace(subject); !ok || subject == "" || strings.TrimSpace(text) == "" {
		return "", "", fmt.Errorf("%s: the subject line or the body is missing", t.Name())
	}
	return subject, strings.TrimSpace(text) + "\n", nil
}

// boundedWriter ends a template that writes too much.
type boundedWriter struct {
	to   io.Writer
	left int
}

func (b *boundedWriter) Write(p []byte) (int, error) {
	if b.left -= len(p); b.left < 0 {
		return 0, fmt.Errorf("the message is longer than %d bytes", maxMessageLen)
	}
	return b.to.Write(p)
}

// someNumbers are the first numbers of a list, and how many there are beside them.
func someNumbers(l Numbers) string {
	var all []string
	for _, n := range l[:min(len(l), 3)] {
		all = append(all, DisplayNumber(n))
	}
	text := strings.Join(all, ", ")
	if more := len(l) - len(all); more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}
