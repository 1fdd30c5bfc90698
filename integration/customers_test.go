package integration

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/integration/internal/mailbox"
)

// A customer's email survives a wrong SMTP password until a reload corrects it. Its link works on
// every edge and never on the admin listener, and stops working everywhere once it is revoked.
func TestCustomerEmailAndStatusPage(t *testing.T) {
	t.Parallel()
	const ann, forbidden = "ann@example.com", 4
	box := mailbox.Start(t, "127.0.0.1")
	smtp := regexp.MustCompile(`password: ".*?"`).ReplaceAllString(box.Config(), "password: wrong-secret")
	// The lab gives each edge its own port in place of 8080.
	p := openParty(t, 3, lab.Edit{Old: "\nlimits:\n", New: "\ncustomers:\n  company: Acme Voice\n  smtp: " + smtp +
		"\n  status_page: { url: \"https://port.example.com\", listen: \"127.0.0.9:8080\" }\n\nlimits:\n"})
	get := func(host string, edge int, path string) (int, string) {
		t.Helper()
		res, err := http.Get(fmt.Sprintf("http://%s:%d%s", host, p.labs[edge].Port("8080"), path))
		if err != nil {
			t.Fatal(err)
		}
		defer res.Body.Close()
		body, _ := io.ReadAll(res.Body)
		return res.StatusCode, string(body)
	}
	everywhere := func(link string, status int, text string) {
		t.Helper()
		for edge := range p.edges {
			if code, body := get("127.0.0.9", edge, strings.TrimPrefix(strings.TrimSpace(link), "https://port.example.com")); code != status || !strings.Contains(body, text) {
				t.Errorf("edge %d: %d, want %d with %q\n%s", edge, code, status, text, body)
			}
		}
	}

	p.does(anna, 0, 0, "plan", p.file("order.yaml", `order: { id: o-1, numbers: [ "+12025550000 - +12025550002" ], foc: { due: "2099-03-03T10:00 America/Chicago" },
  loa: { signed: "2026-01-02T00:00:00Z" }, account_validation: { state: validated } }`))
	p.does(anna, 1, 0, "orders", "contact", "o-1", ann, "--name", "Ann Lee")
	lab.Until(t, patience, "the failed login", func() bool { return strings.Contains(p.does(viv, 2, 0, "orders", "show", "o-1"), "535") })
	for i, l := range p.labs {
		l.Edit(smtp, box.Config())
		p.edges[i].Reload()
	}
	first := box.Wait(t, ann, "scheduled for Tuesday, March 3, 2099, 10:00 AM Central Time")
	everywhere(first.Link, http.StatusOK, "Your numbers move on Tuesday, March 3")
	if code, _ := get("127.0.0.1", 0, strings.TrimPrefix(first.Link, "https://port.example.com")); code == http.StatusOK {
		t.Error("the admin listener serves the status page")
	}
	everywhere("/v1/status", http.StatusNotFound, "link isn")

	if preview := p.does(anna, 2, 0, "orders", "message", "o-1"); !strings.Contains(preview, first.Text) {
		t.Errorf("the preview is\n%s\nand the email was\n%s", preview, first.Text)
	}
	p.does(viv, 0, forbidden, "orders", "status-link", "o-1")
	p.does(anna, 1, 0, "orders", "status-link", "o-1", "--revoke")
	everywhere(first.Link, http.StatusNotFound, "link isn")
	link := strings.TrimSpace(p.does(anna, 2, 0, "orders", "status-link", "o-1", "--replace"))
	lab.Until(t, patience, "the record of the delivery", func() bool { return strings.Contains(p.does(viv, 2, 0, "orders", "show", "o-1"), "taken") })
	p.does(anna, 0, 0, "orders", "message", "o-1", "--resend")
	if second := box.Wait(t, ann, "scheduled"); second.Link != link || link == first.Link {
		t.Errorf("the links are %s, then %s; the new one is %s", first.Link, second.Link, link)
	}
	everywhere(link, http.StatusOK, "Acme Voice")

	journal := p.does(viv, 0, 0, "journal", "--json")
	for _, kind := range []string{"customer_told", "customer_message_resent", "status_link_revoked", "status_link_created"} {
		if !strings.Contains(journal, kind) {
			t.Errorf("the journal has no %s", kind)
		}
	}
	logs := journal + p.edges[0].Text() + p.edges[1].Text() + p.edges[2].Text()
	for _, secret := range []string{"wrong-secret", mailbox.Password, ann, link[strings.LastIndexByte(link, '.'):]} {
		if strings.Contains(logs, secret) {
			t.Errorf("%q is in a log or the journal", secret)
		}
	}
}
