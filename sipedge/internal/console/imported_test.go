package console

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// carriers is a carrier with one order.
type carriers struct {
	*desk
	asked []admin.OrderImport
}

func (c *carriers) ImportOrder(_ context.Context, by admin.Person, in admin.OrderImport) (admin.Planned, error) {
	if in.From != "telnyx:77" {
		return admin.Planned{}, admin.NewProblem(http.StatusNotFound, "no_carrier_order", "telnyx has no order %s", in.From)
	}
	c.asked = append(c.asked, in)
	due := time.Date(2027, 1, 8, 22, 0, 0, 0, time.UTC)
	o := c.order
	o.Count, o.NumberType, o.PortingState, o.Due, o.Zone, o.Document = 2, "local", "foc_confirmed", &due, "America/Chicago", []byte(`{"numbers":["+12025550143","+12025550144"]}`)
	o.CarrierOrder = &admin.CarrierOrder{Carrier: "telnyx", ID: "77", Status: "foc-date-confirmed", SupportKey: "sr_1"}
	o.Exceptions = []admin.OrderException{{Kind: "rejected", Side: "north", Reason: "the PIN is <b>wrong</b>"}}
	x := c.cutover
	x.At = &due
	return admin.Planned{Order: &o, Cutover: &x, DryRun: in.DryRun, Lint: admin.Lint{Blocking: 1, Findings: []admin.Finding{
		{Name: "no_e911", Severity: "error", Text: "nobody has moved the emergency address", Do: "move it, then edit the checklist"},
		{Name: "old", Severity: "warning", Text: "taken by somebody", Acknowledged: "bo"},
	}}}, nil
}

func TestAnOrderIsSeenBeforeItIsTakenOver(t *testing.T) {
	d := &carriers{desk: newDesk()}
	d.carrier = d
	open, tokens, _, _ := served(t, d.desk)
	anna, vic := open(), open()
	anna.login(tokens["anna"])
	vic.login(tokens["vic"])

	if _, body, _ := anna.get("/console/orders"); !strings.Contains(body, "Import from carrier") {
		t.Errorf("an operator gets no form: %.600s", body)
	}
	if _, body, _ := vic.get("/console/orders"); strings.Contains(body, "Import from carrier") {
		t.Error("a viewer gets a form that is refused")
	}
	form := url.Values{"carrier": {"telnyx"}, "number": {"77"}, "customer": {"globex"}, "add": {"true"}}
	code, body, _ := anna.post(anna.at, "/console/import", form)
	for _, want := range []string{"nothing is saved yet", "&#43;1 202 555 0143", "10:00 PM UTC (4:00 PM CST)", "foc date confirmed", "the PIN is &lt;b&gt;wrong", "Nobody has moved the emergency address", "Move it, then edit the checklist", `name="customer" value="globex"`, `name="add" value="true"`} {
		if !strings.Contains(body, want) {
			t.Errorf("%d: what came back does not say %s:\n%s", code, want, body)
		}
	}
	if strings.Contains(body, "aken by somebody") {
		t.Error("a warning that somebody has taken upon himself is to be corrected")
	}
	if len(d.asked) != 1 || !d.asked[0].DryRun {
		t.Fatalf("asked %+v", d.asked)
	}
	form.Set("keep", "true")
	if code, body, _ := anna.post(anna.at, "/console/import", form); code != http.StatusOK || !strings.Contains(body, "It is now updated automatically from telnyx. 1 issue must be resolved") {
		t.Errorf("%d %.900s", code, body)
	}
	if want := (admin.OrderImport{From: "telnyx:77", Customer: "globex", AddNumbers: true}); len(d.asked) != 2 || d.asked[1] != want {
		t.Errorf("asked %+v, want %+v", d.asked, want)
	}
	if code, body, _ := vic.post(vic.at, "/console/import", form); code != http.StatusForbidden || len(d.asked) != 2 {
		t.Errorf("a viewer takes an order over: %d %.600s", code, body)
	}
	if code, body, _ := anna.post(anna.at, "/console/import", url.Values{"carrier": {"telnyx"}, "number": {"78"}}); code != http.StatusNotFound || !strings.Contains(body, "Telnyx has no order") {
		t.Errorf("%d %.600s", code, body)
	}
}
