package console

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// orderPage is one order and everything that can be done with it.
type orderPage struct {
	workRow
	Summary     string
	Progress    []milestone
	Exceptions  []string
	Form        *form // of the next step, if it has one
	PortOut     *portOutCard
	Menu        []step
	CutoverHref string
	Findings    []findingRow
	Numbers     []numberRow
	MoreNumbers int
	AllNumbers  string   // URL of the customer's numbers
	Lookup      []string // the numbers, as ranges
	Services    []detailRow
	Details     []detailRow
	Documents   []order.Link
	Customer    *customerCard
	Activity    []pastRow
	Truncated   bool // older activity is missing
	Writes      bool
	Edits       bool
	Key         string
}

// milestone is one segment of the progress line. Class is done, now, stop or "".
type milestone struct{ Name, Note, Class string }

type portOutCard struct {
	Text, Deadline string
	Review         *admin.PortOutReview
	Forms          []*form
}

func (c *Console) order(v *visit) error {
	o, err := readOrder(v)
	if err != nil {
		return err
	}
	edges, err := v.api.Edges(v.ctx())
	if err != nil {
		return err
	}
	cutover, err := cutoverOf(v, &o.view)
	if err != nil {
		return err
	}
	item := newWorkItem(&o.view, cutover, edges, v.by, o.now)
	p := &orderPage{workRow: item.row(v.clock), Summary: summaryOf(&o.view), Progress: progressOf(o, cutover, v.clock), Exceptions: exceptionTexts(&o.view, v.clock),
		Services: serviceRows(o.view.Details), Details: detailRows(o, v.clock), Documents: o.view.Details.Documents, Findings: carrierFindings(&o.view),
		AllNumbers: Prefix + "numbers?" + url.Values{"customer": {o.view.CustomerAssignment}}.Encode(), Writes: v.may(admin.Operator), Key: newKey()}
	p.addForms(o, v.clock)
	if cutover != nil {
		p.CutoverHref = cutoverPath(cutover.Cutover)
	}
	if cutover != nil && cutover.Phase == "planned" && len(p.Exceptions) == 0 {
		lint, err := v.api.Lint(v.ctx(), cutover.Cutover)
		if err != nil {
			return err
		}
		p.Findings = append(p.Findings, openFindings(&lint, o.view.Order, v.clock)...)
	}
	if err := p.addNumbers(v, o); err != nil {
		return err
	}
	if p.Activity, p.Truncated, err = c.activity(v, &o.view); err != nil {
		return err
	}
	p.Customer = newCustomerCard(v, &o.view)
	return c.render(v, http.StatusOK, "order.html", frame{Title: p.Who, Nav: "orders", Page: p})
}

// cutoverOf returns the current cutover of an order, or nil. It avoids listing finished cutovers.
func cutoverOf(v *visit, o *admin.Order) (*admin.Cutover, error) {
	list, err := v.api.RecentCutovers(v.ctx(), v.clock.now.Add(-recentFor), "order="+o.Order)
	var own []*admin.Cutover
	for i := range list {
		if list[i].Order == o.Order {
			own = append(own, &list[i])
		}
	}
	return currentCutover(o, own), err
}

// summaryOf returns "Partial port · 2 numbers · AT&T to SpeakOps".
func summaryOf(o *admin.Order) string {
	count := brief.Counted(o.Count, "number")
	if o.NumberType == routing.TollFree.String() {
		count = brief.Counted(o.Count, "toll-free number")
	}
	kind := cmp.Or(map[string]string{"port_out": "Port-out", "switch": "Switch"}[o.Kind], brief.Upper(strings.TrimSpace(o.Scope+" port")))
	if o.Kind == "switch" {
		return kind + " · " + count
	}
	return kind + " · " + count + " · " + providerName(o.LosingProvider) + " to " + providerName(cmp.Or(o.GainingProvider, "another carrier"))
}

// addForms adds the form of the next step, and a menu of the other forms that apply.
func (p *orderPage) addForms(o *orderData, clk clock) {
	if request := o.view.PortOut; portOutOpen(&o.view) {
		p.PortOut = &portOutCard{Text: clk.sentence(portOutText(request)), Deadline: clk.scheduled(request.Until), Review: request.Review}
	}
	if !p.Writes {
		return
	}
	for i := range orderForms {
		switch f := &orderForms[i]; {
		case f.name == p.Step.form:
			p.Form = f.blank(o, clk)
		case !f.appliesTo(o) || f.name == "comment":
		case f.name == "refuse" || f.name == "release":
			p.PortOut.Forms = append(p.PortOut.Forms, f.blank(o, clk))
		default:
			p.Menu, p.Edits = append(p.Menu, formStep(o.view.Order, f.name, f.title)), p.Edits || f.name == "edit"
		}
	}
	for _, action := range bulkActions {
		if s := batchStep(action.Value, p.Cutover, action.Label); p.Cutover != "" && s.Label != p.Step.Label && slices.Contains(p.Actions, action.Value) {
			p.Menu = append(p.Menu, s)
		}
	}
}

// carrierFindings returns the problems that services and the carrier's API report.
func carrierFindings(o *admin.Order) (rows []findingRow) {
	for _, s := range o.Details.Services {
		if s.State == "failed" {
			rows = append(rows, findingRow{serviceNames[s.Service] + " failed.", brief.Upper(s.Detail), "bad", formStep(o.Order, "service", "Update services")})
		}
	}
	if x := o.CarrierOrder; x != nil {
		check := "Check order " + x.ID + " in the " + x.Carrier + " portal."
		if x.Problem != "" {
			rows = append(rows, findingRow{Text: brief.Upper(x.Problem), Do: check, Class: "bad"})
		}
		if len(x.UnknownFields) > 0 {
			rows = append(rows, findingRow{Text: "The carrier sent unknown fields: " + strings.Join(x.UnknownFields, ", "), Do: check, Class: "warn"})
		}
	}
	return rows
}

func (p *orderPage) addNumbers(v *visit, o *orderData) (err error) {
	shown := o.doc.Numbers[:min(len(o.doc.Numbers), maxListed)]
	records := make([]admin.NumberRecord, len(shown))
	for i, n := range shown {
		records[i].PublicNumber = n.String()
	}
	if p.Numbers, err = numberRows(v, records); err != nil {
		return err
	}
	if i := slices.Index(shown, o.doc.BillingNumber); i >= 0 {
		p.Numbers[i].BTN = true
	}
	p.MoreNumbers, p.Lookup = len(o.doc.Numbers)-len(shown), spansOf(shown)
	return nil
}

// progressOf returns the progress line of a port. cutover may be nil.
func progressOf(o *orderData, cutover *admin.Cutover, clk clock) []milestone {
	doc, state := &o.doc, o.doc.PortingState
	phase := cmp.Or(cutover, &admin.Cutover{}).Phase
	var line []milestone
	add := func(name string, done bool, note string) {
		m := milestone{Name: name, Note: note}
		if done {
			m.Class = "done"
		}
		line = append(line, m)
	}
	switch doc.Kind {
	case order.PortOut:
		request := cmp.Or(o.view.PortOut, &admin.PortOut{State: "released"})
		add("Request", true, "")
		if request.State == "refused" {
			add("Rejected", true, brief.Upper(brief.Plain(request.Reason)))
			return line
		}
		add("Release", request.State == "released" || request.State == "lapsed", "")
		add("Port-out", state == routing.PortedOut, "")
	case order.PortIn:
		arrived := state.ComesToUs()
		submitted := !slices.Contains([]routing.PortingState{routing.NoPort, routing.Draft, routing.Validating, routing.LOAReady}, state)
		if state == routing.CancelPending || state == routing.Cancelled || state == routing.Jeopardy || state == routing.Conflict {
			submitted = doc.LOA != nil
		}
		var signed, due string
		if doc.LOA != nil {
			signed = doc.LOA.Signed.UTC().Format("Jan 2")
		}
		if o.view.Due != nil {
			due = clk.date(*o.view.Due)
		}
		add("LOA", doc.LOA != nil, signed)
		add("Submission", submitted, "")
		add("FOC date", doc.FOC != nil && state != routing.Rejected && state != routing.ROCDeclined, due)
		add("Approval", arrived || phase == "armed" || phase == "flipped", "")
		add("Cutover", arrived && phase != "rolled_back" || phase == "flipped", "")
		add("Settlement", state == routing.Settled, "")
	}
	if i := slices.IndexFunc(line, func(m milestone) bool { return m.Class == "" }); i >= 0 {
		switch n := len(o.view.Exceptions); {
		case n > 0:
			line[i].Class, line[i].Note = "stop", stateLabel(o.view.Exceptions[n-1].Kind).Text
		case isClosed(&o.view) || state == routing.CancelPending:
			line[i].Note = stateLabel(state.String()).Text
		default:
			line[i].Class = "now"
		}
	}
	return line
}
