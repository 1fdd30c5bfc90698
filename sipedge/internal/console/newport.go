package console

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
	"unicode"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// Limits of one submission of the new-port form.
const (
	maxUpload    = 2 << 20
	maxNewOrders = 500
)

// PortInput is a list of numbers to port, with the values for the columns that it lacks.
type PortInput struct {
	Sheet   []byte // a plain list, CSV or a workbook
	Name    string // of Sheet, for errors
	Country string // of numbers without a country code

	Order, Customer, Losing  string
	Partial                  bool
	BTN, NewBTN              string
	LOASigned, FOCDate, Zone string
	Legacy, SpeakOps         routing.Destination
}

// PortDraft is one order of a PortInput.
type PortDraft struct {
	File        admin.PlanFile
	Numbers     []string // numbers and ranges in E.164
	BTN, NewBTN string
	Forwarded   int // numbers that have a destination
}

// PortReader converts a PortInput to orders, as `cutoverctl port --from` does. The notes explain
// how the list was interpreted, and can accompany an error.
type PortReader func(PortInput) (drafts []PortDraft, notes []string, err error)

func (c *Console) createsPorts(v *visit) bool { return c.ReadPorts != nil && v.may(admin.Operator) }

// newPortPage is the new-port form, and the preview of what it would create.
type newPortPage struct {
	Numbers                   field
	Account, Routing, Contact []field
	Paperwork                 []field
	FileName, File            string // the upload, in base64, so that it survives the preview
	Errors, Notes             []string
	Orders                    []draftRow
	Count, NewRecords         int
	Lookup                    []string
	Blocked                   bool
	Digest                    string // of the previewed orders
	ShowPaperwork             bool
}

// draftRow is one order of the preview.
type draftRow struct {
	ID, Who, Summary string
	Exists           bool
	Numbers          []string
	More             int
	Facts            []fact
	Findings         []findingRow
}

func newPortForm(clk clock) *newPortPage {
	return &newPortPage{
		Numbers: field{Name: "numbers", Label: "Paste numbers", Type: "textarea", Hint: "One number or range per line, in any format."},
		Account: []field{
			optional("customer", "Customer", ""), optional("losing", "Losing provider", ""), choice("scope", "Port type", string(order.Full), scopeOptions...),
			{Name: "btn", Label: "BTN", Type: "text", Hint: "The account's billing telephone number."},
			{Name: "new_btn", Label: "New BTN", Type: "text", Hint: "Required if a partial port includes the current BTN."},
		},
		Routing: []field{
			{Name: "legacy", Label: "Forwarding destination", Type: "text", Hint: "The number or SIP URI that reaches the customer at the losing provider."},
			{Name: "speakops", Label: "SpeakOps destination", Type: "text", Hint: "Defaults to the ported number."},
		},
		Contact: []field{optional("contact_name", "Contact name", ""), {Name: "contact_address", Label: "Contact email", Type: "email"}, {Name: "loa_url", Label: "LOA signing link", Type: "url"}},
		Paperwork: []field{
			{Name: "loa_signed", Label: "LOA signed on", Type: "date"}, {Name: "foc", Label: "FOC date and time", Type: "datetime-local"},
			choice("zone", "Time zone", clk.zone.String(), zoneOptions(clk.zone.String())...), optional("order", "Order ID", ""),
		},
	}
}

// newPort shows the form. A POST previews the orders, or creates them if the operator has
// confirmed exactly that preview.
func (c *Console) newPort(v *visit) error {
	if c.ReadPorts == nil {
		return missing("This edge cannot create port orders in the console.")
	}
	if !v.may(admin.Operator) {
		return admin.NewProblem(http.StatusForbidden, "wrong_role", "Creating a port requires the operator role.")
	}
	p, status := newPortForm(v.clock), http.StatusOK
	if v.r.Method == http.MethodPost {
		c.patient(v)
		p.Numbers.Value, p.ShowPaperwork = v.value("numbers"), v.value("loa_signed")+v.value("foc")+v.value("order") != ""
		for _, fields := range [][]field{p.Account, p.Routing, p.Contact, p.Paperwork} {
			refill(v, fields)
		}
		drafts, err := p.read(v, c.ReadPorts)
		if err == nil {
			err = p.preview(v, drafts)
		}
		if err == nil && !p.Blocked && v.value("create") == p.Digest {
			var path string
			if path, err = p.create(v, drafts); err == nil {
				return c.done(v, "Saved "+brief.Counted(len(drafts), "order")+" with "+brief.Counted(p.Count, "number")+".", path)
			}
		}
		if err != nil {
			if p.Errors, status = inputErrors(err, v.clock); p.Errors == nil {
				return err
			}
			p.Orders = nil
		}
	}
	return c.render(v, status, "new-port.html", frame{Title: "New port", Nav: "orders", Page: p})
}

// sheet returns the uploaded file, the one from the previous preview, or the pasted numbers.
func (p *newPortPage) sheet(v *visit) (data []byte, name string, err error) {
	if file, header, err := v.r.FormFile("file"); err == nil {
		defer file.Close()
		if data, err = io.ReadAll(io.LimitReader(file, maxUpload+1)); err != nil {
			return nil, "", err
		}
		name = header.Filename
	} else if v.value("keep") == "true" {
		if data, err = base64.StdEncoding.DecodeString(v.value("upload")); err != nil {
			return nil, "", invalid("The upload is damaged. Choose the file again.")
		}
		name = v.value("upload_name")
	}
	pasted := v.value("numbers")
	if len(data) > maxUpload {
		return nil, "", invalid("The file is larger than %d MB. Split it, or use cutoverctl port --from FILE", maxUpload>>20)
	}
	switch p.FileName, p.File = name, base64.StdEncoding.EncodeToString(data); {
	case name != "" && pasted != "":
		return nil, "", invalid("Paste numbers or upload a spreadsheet, but not both.")
	case name != "":
		return data, name, nil
	case pasted == "":
		return nil, "", invalid("Paste numbers or upload a spreadsheet.")
	case !strings.ContainsFunc(pasted, unicode.IsLetter): // a list rather than a table with headings
		pasted = strings.Join(splitList(pasted), "\n")
	}
	return []byte(pasted + "\n"), "Numbers", nil
}

func (p *newPortPage) read(v *visit, readPorts PortReader) (drafts []PortDraft, err error) {
	in := PortInput{Country: v.country(), Order: v.value("order"), Customer: v.value("customer"), Losing: v.value("losing"), Partial: v.value("scope") == string(order.Partial),
		LOASigned: v.value("loa_signed"), FOCDate: v.value("foc"), Zone: v.value("zone")}
	var errs [5]error
	in.Sheet, in.Name, errs[0] = p.sheet(v)
	in.BTN, errs[1] = v.phoneNumber("btn")
	in.NewBTN, errs[2] = v.phoneNumber("new_btn")
	in.Legacy, errs[3] = v.destination("legacy")
	in.SpeakOps, errs[4] = v.destination("speakops")
	if err = errors.Join(errs[:]...); err == nil {
		drafts, p.Notes, err = readPorts(in)
	}
	if err != nil {
		problem := invalid("Nothing was saved. Fix the following and preview again.")
		for line := range strings.Lines(err.Error()) {
			problem.Errors = append(problem.Errors, admin.Mistake{Message: line})
		}
		return nil, problem
	}
	if len(drafts) > maxNewOrders {
		return nil, invalid("The spreadsheet has %d orders, and the limit is %d. Split it, or use cutoverctl port --from FILE", len(drafts), maxNewOrders)
	}
	return drafts, nil
}

// destination returns the phone number or SIP URI in a form field.
func (v *visit) destination(name string) (routing.Destination, error) {
	if d := routing.Destination(v.value(name)); d.IsURI() {
		return routing.ParseDestination(string(d))
	}
	number, err := v.phoneNumber(name)
	return routing.Destination(number), err
}

// plan submits an order file. It waits for the API's rate limit, which a large spreadsheet reaches.
func (v *visit) plan(file admin.PlanFile) (planned admin.Planned, err error) {
	err = v.paced(func() (err error) {
		planned, err = v.api.Plan(v.ctx(), file)
		return err
	})
	return planned, err
}

// paced repeats a request for as long as the API's rate limit rejects it.
func (v *visit) paced(request func() error) error {
	for {
		err := request()
		if p, ok := errors.AsType[*admin.Problem](err); !ok || p.Status != http.StatusTooManyRequests {
			return err
		}
		select {
		case <-time.After(100 * time.Millisecond):
		case <-v.ctx().Done():
			return err
		}
	}
}

// intakeFindings are the lint findings about an order's list of numbers. Those that map to true
// mean a wrong number, and keep the order from being created.
var intakeFindings = map[string]bool{
	"number_type_differs": true, "number_in_cutover": true, "number_in_order": true, "authority_contradicts": true, "customer_differs": true, "destination_refused": true,
	"billing_number_in_partial": false, "billing_number_left_behind": false, "siblings_left_behind": false, "siblings_stay": false, "block_with_holes": false,
	"losing_provider_differs": false, "carriers_mixed": false, "destination_missing": false,
}

// dryRun returns a file that stores nothing. Lint needs a cutover, so a file without one gets a
// placeholder.
func dryRun(file admin.PlanFile, now time.Time) (admin.PlanFile, error) {
	if file.DryRun, file.CreateRecords = true, true; file.AddCutover {
		return file, nil
	}
	var document map[string]json.RawMessage
	if err := json.Unmarshal([]byte(file.Text), &document); err != nil {
		return file, err
	}
	document["cutover"] = fmt.Appendf(nil, `{"at": "%s UTC"}`, now.UTC().AddDate(0, 0, 7).Format(inputTime))
	text, err := json.Marshal(document)
	file.Text = string(text)
	return file, err
}

func (p *newPortPage) preview(v *visit, drafts []PortDraft) error {
	digest, customers := sha256.New(), map[string]bool{}
	for i := range drafts {
		d := &drafts[i]
		file, err := dryRun(d.File, v.clock.now)
		if err != nil {
			return err
		}
		planned, err := v.plan(file)
		if problem, ok := errors.AsType[*admin.Problem](err); ok && len(drafts) > 1 {
			problem.Detail = "the order for " + brief.Phone(d.Numbers[0]) + ": " + problem.Detail
		}
		if err != nil {
			return err
		}
		row := newDraftRow(d, &planned, v.clock)
		for _, f := range planned.Lint.Findings {
			// Lint cannot see the other orders of the spreadsheet until they are stored.
			if blocks, shown := intakeFindings[f.Name]; shown && f.Acknowledged == "" && (len(drafts) == 1 || !strings.HasPrefix(f.Name, "siblings_")) {
				row.Findings, p.Blocked = append(row.Findings, newFindingRow(&f, "", v.clock)), p.Blocked || blocks
			}
		}
		p.Orders, p.Lookup = append(p.Orders, row), append(p.Lookup, d.Numbers...)
		p.Count, p.NewRecords, customers[row.Who] = p.Count+planned.Order.Count, p.NewRecords+planned.NewRecords, true
		_, _ = fmt.Fprintln(digest, d.File.Text, row.Exists) // a hash accepts every write
	}
	p.Digest = hex.EncodeToString(digest.Sum(nil))
	details := contactDetails(v)
	if len(customers) > 1 && (details.Contact != nil || details.Documents != nil) {
		return invalid("The spreadsheet has %d customers, but a contact or LOA link can apply to only one customer. Clear those fields here, then set them on each order.", len(customers))
	}
	if err := details.Check(); err != nil {
		return invalid("%s", err)
	}
	return nil
}

func newDraftRow(d *PortDraft, planned *admin.Planned, clk clock) draftRow {
	const listed = 12
	o := planned.Order
	r := draftRow{ID: o.Order, Who: o.CustomerAssignment, Summary: summaryOf(o), Exists: planned.Result != admin.PlanCreated, More: max(0, len(d.Numbers)-listed)}
	for _, span := range d.Numbers[:len(d.Numbers)-r.More] {
		first, last, _ := strings.Cut(span, " - ")
		r.Numbers = append(r.Numbers, strings.TrimSuffix(brief.Phone(first)+" to "+brief.Phone(last), " to "))
	}
	add := func(present bool, name, text string) {
		if present {
			r.Facts = append(r.Facts, fact{name, text, ""})
		}
	}
	add(true, "Order ID", o.Order)
	add(d.BTN != "", "BTN", brief.Phone(d.BTN))
	add(d.NewBTN != "", "New BTN", brief.Phone(d.NewBTN))
	add(d.Forwarded > 0, "Destinations", "Set for "+brief.Counted(d.Forwarded, "number"))
	add(o.LOA != "", "LOA", "Signed")
	if o.Due != nil {
		add(true, "FOC date", clk.both(*o.Due, o.Zone))
	}
	return r
}

func contactDetails(v *visit) (d order.Details) {
	if contact := (order.Contact{Name: v.value("contact_name"), Address: v.value("contact_address")}); contact != (order.Contact{}) {
		d.Contact = &contact
	}
	if link := v.value("loa_url"); link != "" {
		d.Documents = []order.Link{{Name: "loa", URL: link}}
	}
	return d
}

// create stores the orders and returns the page that shows them. Repeating it changes nothing, so
// the form can be submitted again after a failure.
func (p *newPortPage) create(v *visit, drafts []PortDraft) (path string, err error) {
	details := contactDetails(v)
	for i := range drafts {
		file := drafts[i].File
		file.CreateRecords = true
		if _, err = v.plan(file); err == nil && (details.Contact != nil || details.Documents != nil) {
			err = v.paced(func() error {
				_, err := v.api.AddOrderDetails(v.ctx(), p.Orders[i].ID, details)
				return err
			})
		}
		if err != nil {
			return "", invalid("Saved %d of %s, then %s failed: %s. Submit the form again to continue.", i, brief.Counted(len(drafts), "order"), p.Orders[i].ID, strings.TrimSuffix(err.Error(), "."))
		}
	}
	if len(drafts) == 1 {
		return orderPath(p.Orders[0].ID), nil
	}
	return Prefix + "orders", nil
}
