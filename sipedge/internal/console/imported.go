package console

import (
	"cmp"
	"net/http"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// importPage is a port order as its carrier has it, before and after it is taken over.
type importPage struct {
	Fields  []field // as submitted
	From    string
	Who     string
	What    string
	Facts   []fact
	Numbers []string
	More    int
	Correct []findingRow
	Wrong   []string
	Plan    string // when it flips, or why there is no cutover yet
}

func importFields() []field {
	return []field{
		required("carrier", "Carrier", "The carrier's name in carriers.accounts, such as telnyx."), required("number", "Carrier's order ID", ""),
		{Name: "order", Label: "Order ID", Type: "text", Hint: "The ID to use in sipedge. Defaults to the carrier's name followed by the carrier's order ID."},
		optional("customer", "Customer", ""), optional("losing", "Losing provider", ""),
		{Name: "add", Label: "Create missing number records", Type: "checkbox"},
	}
}

func newImportForm() *form {
	return &form{Action: Prefix + "import", Title: "Import from carrier", Fields: importFields(), Button: "Preview", Class: "main",
		Help: "The numbers, providers, FOC date and status come from the carrier's API. Nothing is saved until you confirm."}
}

func (c *Console) importForm(v *visit) error {
	return c.render(v, http.StatusOK, "import-form.html", frame{Title: "Import from carrier", Nav: "orders", Page: newImportForm()})
}

// imported shows an order of a carrier's, and takes it over when somebody has looked at it.
func (c *Console) imported(v *visit) error {
	form := v.value
	in := admin.OrderImport{
		From: form("carrier") + ":" + form("number"), Order: form("order"), Customer: form("customer"), LosingProvider: form("losing"),
		AddNumbers: form("add") == "true", DryRun: form("keep") != "true",
	}
	c.patient(v)
	planned, err := v.api.ImportOrder(v.ctx(), in)
	if err != nil {
		return err
	}
	if planned.Order == nil {
		return admin.NewProblem(http.StatusBadGateway, "no_order", "The carrier's response does not contain an order.")
	}
	if in.DryRun {
		p := tellImport(&in, &planned, v.clock)
		refill(v, p.Fields)
		return c.render(v, http.StatusOK, "import.html", frame{Title: "Import from " + form("carrier"), Nav: "orders", Page: p})
	}
	message := "Order imported. It is now updated automatically from " + form("carrier") + "."
	if n := planned.Lint.Blocking; n > 0 {
		message += " " + brief.Counted(n, "issue") + " must be resolved before its cutover can be armed."
	}
	return c.done(v, message, orderPath(planned.Order.Order))
}

func tellImport(in *admin.OrderImport, planned *admin.Planned, clk clock) *importPage {
	o, x := planned.Order, planned.Cutover
	p := &importPage{Fields: importFields(), From: in.From, Who: cmp.Or(o.CustomerAssignment, o.Order), What: summaryOf(o), Wrong: exceptionTexts(o, clk), Correct: openFindings(&planned.Lint, "", clk)}
	p.Numbers, p.More = numbersOf(o)
	zone := cmp.Or(o.Zone, planned.Lint.Zone)
	add := func(name, text string) {
		if text != "" {
			p.Facts = append(p.Facts, fact{name, text, ""})
		}
	}
	if c := o.CarrierOrder; c != nil {
		add("Carrier status", cmp.Or(strings.ReplaceAll(c.Status, "-", " "), c.ID))
		add("Support key", c.SupportKey)
	}
	add("Status", stateLabel(o.PortingState).Text)
	if o.Due != nil {
		add("FOC date", clk.both(*o.Due, zone))
	}
	add("Validation", brief.Plain(o.Validation))
	switch {
	case x == nil:
		p.Plan = "The cutover is planned when the carrier confirms an FOC date."
	case x.At != nil:
		p.Plan = "Once armed, the cutover flips at " + clk.both(*x.At, zone) + "."
	default:
		p.Plan = "Once armed, the cutover flips when the carrier activates the port, between " + clk.at(x.Open) + " and " + clk.at(x.Close) + "."
	}
	return p
}
