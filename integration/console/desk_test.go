package console

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/xuri/excelize/v2"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/integration/internal/mailbox"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// The zones of the agents and of the customer. Neither observes daylight saving time.
const (
	agentZone    = "America/Phoenix"
	customerZone = "America/Puerto_Rico"
)

// desk is one edge with an SMTP server, a status page and a lookup source. Anna is an operator on
// a desktop, and Bo an approver on a phone.
type desk struct {
	t        *testing.T
	lab      *lab.Lab
	demo     *demo
	api      *client.Client // Anna's
	mail     *mailbox.Mailbox
	lookups  atomic.Int32
	anna, bo *browser
}

// startDesk starts the edge and logs both agents in. more is added to the top level of its configuration.
func startDesk(t *testing.T, more func(*desk) string) *desk {
	t.Helper()
	l, d, _ := portingLab(t)
	k := &desk{t: t, lab: l, demo: d}
	l.Edit("\nlimits:\n", "\n"+more(k)+"limits:\n")
	l.Edit("cutover: { init: auto }", "cutover: { init: auto, settle_grace: 1s }")
	l.Serve("edge")
	var err error
	if k.api, err = client.New(client.Options{Edge: "http://" + d.at, Token: d.tokens["ops-anna"], Within: patience}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(k.api.Close)
	k.anna, k.bo = d.open(t, 1400), d.open(t, 380)
	for who, b := range map[string]*browser{"ops-anna": k.anna, "ops-bo": k.bo} {
		if _, err := chromedp.Call(b.ctx, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: agentZone}); err != nil {
			t.Fatal(err)
		}
		b.login(d.tokens[who])
		b.shows("No cutovers today.")
	}
	lab.Until(t, patience, "the edge to be a ready member", func() bool {
		edges, err := k.api.Edges(t.Context())
		return err == nil && len(edges) == 1 && edges[0].Member && edges[0].Ready
	})
	return k
}

func withCustomers(k *desk) string {
	source := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		k.lookups.Add(1)
		_ = json.NewEncoder(w).Encode(map[string]string{"lrn": "3125559000", "spid": "1111", "carrier": "Northern"})
	}))
	k.t.Cleanup(source.Close)
	k.mail = mailbox.Start(k.t, "127.0.0.1")
	page := fmt.Sprintf("127.0.0.1:%d", lab.FreePort(k.t))
	return fmt.Sprintf("customers:\n  company: SpeakOps\n  smtp: %s\n  status_page: { listen: %q, url: \"http://%[2]s\" }\n", k.mail.Config(), page) +
		fmt.Sprintf("lookups: { recheck: 0s, sources: [ { name: dip, type: http, url: \"%s/{number}\", fields: { lrn: lrn, spid: spid, carrier: carrier } } ] }\n", source.URL)
}

// A support agent takes a partial port from a spreadsheet to its end without a terminal, while
// calls run, and the customer is informed at each step.
func TestPartialPortFromSpreadsheetToFlip(t *testing.T) {
	t.Parallel()
	k := startDesk(t, withCustomers)
	anna, bo, customer := k.anna, k.bo, k.demo.open(t, 380)
	const orderPage = "/console/orders/port-13125550171"
	// informed waits for an email, and checks it and the status page that it links to.
	informed := func(subject, text, heading string) (link string) {
		t.Helper()
		m := k.mail.Wait(t, "ann@example.com", subject)
		if !strings.Contains(m.Text, text) {
			t.Errorf("the email %q lacks %q:\n%s", m.Subject, text, m.Text)
		}
		customer.do(chromedp.Navigate(m.Link))
		customer.shows(heading)
		return m.Link
	}

	k.createFromSpreadsheet()
	call(t, k.lab, 5, "+13125550171", "+13125550172")
	informed("authorize", "https://sign.example/riverside", "We need your signature")
	anna.press("Record LOA")
	anna.press("Mark submitted")
	informed("submitted", "Northern", "sent your request")

	anna.press("Record rejection")
	anna.fill("[name=reason]", "PIN mismatch")
	anna.press("Record rejection")
	anna.shows("Northern rejected the order: PIN mismatch.")
	informed("needs a correction", "PIN mismatch", "We need a correction")
	anna.reloadsUntil(orderPage, "“Correction needed” emailed to ann@example.com")
	anna.judge("order-rejected")
	anna.press("Messages")
	anna.shows("PIN mismatch")
	anna.judge("messages")
	anna.press("Resend by email")
	informed("needs a correction", "PIN mismatch", "We need a correction")

	anna.press("Mark resubmitted")
	informed("submitted", "Northern", "sent your request")
	zone, err := time.LoadLocation(customerZone)
	if err != nil {
		t.Fatal(err)
	}
	due := time.Now().Add(30 * time.Minute).In(zone)
	anna.fill("[name=due]", due.Format(formTime))
	anna.fill("[name=zone]", customerZone)
	anna.shots("order-submitted")
	anna.press("Record FOC")
	anna.shows(due.Add(-3*time.Hour).Format("3:04 PM") + " MST (") // the agent's time, then the order's
	anna.shows(due.Format("3:04 PM") + " AST)")
	informed("scheduled", due.Format("3:04 PM"), "Your numbers move on")
	anna.press("Record validation")
	anna.goTo(orderPage + "/service")
	for _, service := range []string{"e911", "cnam", "messaging", "directory", "forwarding"} {
		anna.fill("[name="+service+"]", "confirmed")
	}
	anna.judge("order-form")
	anna.press("Save services")
	anna.shots("order-planned")
	anna.press("Request approval")
	anna.press("Request approval of 1 cutover")
	anna.shows("1 cutover waiting for approval.")

	bo.goTo("/console/")
	bo.click(`.work a[aria-label^="Approve"]`)
	bo.shows("+1 312 555 0171")
	bo.shots("approve-request")
	bo.press("Approve and arm")
	bo.shows("Approved and armed.")

	anna.goTo(orderPage)
	anna.press("Watch the flip")
	anna.until("calls reach the legacy side", `parseInt(document.querySelector("#sides td:last-child").innerText) > 0`)
	anna.press("Flip now…")
	anna.press("Flip 3 numbers now")
	for _, b := range []*browser{anna, bo} {
		b.until("calls reach SpeakOps", since+" > 0")
		b.shows("No calls went to Northern.")
	}
	customer.reloadUntil("finishing your transfer")
	anna.goTo(orderPage)
	anna.press("Record activation")
	link := informed("complete", "(312) 555-0171", "Your transfer is complete")

	for _, path := range []string{orderPage + "?history=all", orderPage} {
		anna.reloadsUntil(path, "Calls flipped")
		for _, event := range []string{"created the order", "recorded a rejection: PIN mismatch", "resent the message", "recorded the FOC date", "ops-bo approved", "recorded the activation"} {
			anna.shows(event)
		}
	}
	anna.shots("order-settled")
	anna.press("Revoke link")
	customer.do(chromedp.Navigate(link))
	customer.shows("This link isn")
	customer.expected("404")
	anna.goTo("/console/journal")
	anna.until("the arming has folded its protocol steps", `[...document.querySelectorAll(".journal details")].some((d) =>
		/requested arming/.test(d.firstChild.textContent) && ["proposed", "acknowledged", "committed"].every((kind) => d.lastChild.textContent.includes(kind)))`)
	anna.shots("journal-port")
}

func (k *desk) createFromSpreadsheet() {
	t, b := k.t, k.anna
	book, file := excelize.NewFile(), filepath.Join(t.TempDir(), "riverside.xlsx")
	for i, row := range [][]string{
		{"Phone Number", "Customer Name", "BTN"},
		{"(312) 555-0171", "Riverside Auto", "312-555-0171"},
		{"312.555.0172", "Riverside Auto", "312-555-0171"},
		{"3125550175", "Riverside Auto", "312-555-0171"},
	} {
		if err := book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row); err != nil {
			t.Fatal(err)
		}
	}
	if err := book.SaveAs(file); err != nil {
		t.Fatal(err)
	}
	b.shots("today-empty")
	b.goTo("/console/orders")
	b.shows("No port orders yet.")
	b.shots("orders-empty")
	b.press("New port")
	b.shots("new-port-empty")
	b.fill("[name=numbers]", "312-555-0171, 555-01")
	b.press("Preview")
	b.shows("Nothing was saved.")
	b.shows("555-01")
	b.expected("422")

	b.do(chromedp.SetUploadFiles(chromedp.CSS("[type=file]"), []string{file}))
	for name, value := range map[string]string{"numbers": "", "losing": "Northern", "scope": "partial", "legacy": "312-555-0179",
		"contact_name": "Ann Lee", "contact_address": "ann@example.com", "loa_url": "https://sign.example/riverside"} {
		b.fill("[name="+name+"]", value)
	}
	b.press("Preview")
	b.shows("Partial port · 3 numbers · Northern to SpeakOps")
	const btnWarning = `[...document.querySelectorAll("#preview .todo li")].some((li) => /BTN/.test(li.textContent))`
	b.until("the preview warns that the BTN leaves", btnWarning)
	b.judge("new-port")

	// The lookup opens in another tab, so that the form keeps its values.
	numbers := evaluate[string](b, `document.querySelector("#preview [action$=lookup] [name=numbers]").value`)
	k.bo.goTo("/console/numbers")
	k.bo.fill("[name=numbers]", numbers)
	k.bo.click("main .popover button")
	k.bo.shows("This will make 3 lookups")
	if n := k.lookups.Load(); n != 0 {
		t.Errorf("%d lookups before their count was confirmed", n)
	}
	k.bo.press("Look up")
	k.bo.shows("+13125559000")
	k.bo.shots("lookup")

	// A changed form is previewed again, not saved.
	b.fill("[name=new_btn]", "312-555-0179")
	b.press("Create order")
	b.until("the warning is gone", `!!document.querySelector("[name=create]") && !`+btnWarning)
	if orders, err := k.api.Orders(t.Context()); err != nil || len(orders) != 0 {
		t.Fatalf("orders before the preview was confirmed: %v, %v", orders, err)
	}
	b.press("Create order")
	b.shows("Saved 1 order with 3 numbers.")
	b.reloadUntil("+1 312 555 0179")
	b.shots("order-draft")
	lab.Until(t, patience, "the records to have the forwarding destination", func() bool {
		page, err := k.api.Numbers(t.Context(), url.Values{"customer_assignment": {"Riverside Auto"}})
		return err == nil && len(page.Numbers) == 3 && page.Numbers[2].LegacyDestination == "+13125550179"
	})
}

// reloadUntil reloads the current page until it has a text.
func (b *browser) reloadUntil(text string) {
	b.t.Helper()
	here := evaluate[string](b, "location.href")
	lab.Until(b.t, patience, here+" to show "+text, func() bool {
		b.do(chromedp.Navigate(here))
		return strings.Contains(b.text(), text)
	})
}
