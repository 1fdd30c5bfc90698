package console

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// portOutOpen reports whether another carrier's request for the numbers of o is unresolved.
func portOutOpen(o *admin.Order) bool {
	return o.PortOut != nil && o.PortOut.State != "refused" && o.PortOut.State != "released"
}

// portOutText returns the state of a request, without the commands that the page has forms for.
func portOutText(p *admin.PortOut) string {
	text, _, _ := strings.Cut(p.Says, ": cutoverctl ")
	return text
}

// addPortOut makes an open port-out request the next step.
func (w *workItem) addPortOut(o *admin.Order, now time.Time) {
	p := o.PortOut
	w.urgency, w.at, w.fixed, w.carrier = problem, p.Until, false, false
	w.Status, w.Step = bit{Text: "Port-out request", Class: "warn"}, step{Label: "Review", Href: orderPath(o.Order)}
	w.Detail, w.Tone = "Requested by "+cmp.Or(o.GainingProvider, "another carrier"), "warn"
	switch {
	case p.Failed != "":
		w.Detail = "The carrier did not accept our reply"
	case p.State == "lapsed":
		w.Detail = "The deadline has passed"
	case p.State == "proposed":
		w.Detail, w.approval = "Release proposed by "+p.By, true
	case p.Review != nil:
		for _, f := range p.Review.Fields {
			if f.Result == "mismatch" {
				w.Detail = "Mismatch: " + brief.Plain(f.Field)
				break
			}
		}
	}
	if p.State == "lapsed" || p.Failed != "" || p.Until.Sub(now) < 12*time.Hour {
		w.Status.Class, w.Tone = "bad", "bad"
	}
}

var notifiedField = field{Name: "told", Label: "I have already notified the carrier", Type: "checkbox"}

// portOutForms answer another carrier's request for numbers.
var portOutForms = []orderForm{{
	name: "refuse", title: "Reject port-out", button: "Reject port-out", help: "The numbers stay with SpeakOps.",
	applies: func(o *orderData) bool { return portOutOpen(&o.view) && len(o.view.PortOut.Reasons) > 0 },
	fields: func(o *orderData, _ clock) []field {
		reason := choice("reason", "Reason", "")
		for _, r := range cmp.Or(o.view.PortOut, &admin.PortOut{}).Reasons {
			reason.Options = append(reason.Options, option{r, brief.Upper(brief.Plain(r))})
		}
		return []field{reason, optional("text", "Note to the carrier", ""), notifiedField}
	},
	submit: func(v *visit, o *orderData) (string, error) {
		return portOutResult(v.api.RefusePortOut(v.once(), o.view.Order, admin.RefusingPortOut{Reason: v.value("reason"), Text: v.value("text"), Told: v.value("told") == "true"}))
	},
}, {
	name: "release", title: "Release numbers", button: "Release numbers", class: "danger",
	help:    "Calls will go to the other carrier. If the two-person rule is enabled, a second person must confirm the release.",
	applies: func(o *orderData) bool { return portOutOpen(&o.view) },
	fields:  fixedFields(optional("text", "Note for the journal", ""), notifiedField),
	submit: func(v *visit, o *orderData) (string, error) {
		return portOutResult(v.api.ReleasePortOut(v.once(), o.view.Order, admin.ReleasingPortOut{Text: v.value("text"), Told: v.value("told") == "true"}))
	},
}}

func portOutResult(o admin.Order, err error) (string, error) {
	if err != nil || o.PortOut == nil {
		return "", err
	}
	return portOutText(o.PortOut), nil
}

// fixedFields returns the fields function of a form that does not depend on its order.
func fixedFields(fields ...field) func(*orderData, clock) []field {
	return func(*orderData, clock) []field { return slices.Clone(fields) }
}
