package console

import (
	"strings"
	"testing"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

func orderPageOf(t *testing.T, d *desk) string {
	t.Helper()
	open, tokens, _, _ := served(t, d)
	b := open()
	b.login(tokens["vic"])
	_, page, _ := b.get("/console/orders/o-7")
	return page
}

func TestAnOrderShowsItsDetails(t *testing.T) {
	d := newDesk()
	d.order.Parts = []string{"o-8", "o-9"}
	d.order.CarrierOrder = &admin.CarrierOrder{Carrier: "telnyx", ID: "77", Status: "in-process", SupportKey: "sr_1", Others: []string{"78", "79"}}
	d.order.Messages = []admin.OrderMessage{{Message: "sign", State: "taken"}, {Message: "date", State: "waiting", To: "ann@example.com", Problem: "503"}}
	d.order.Details = &order.Details{
		Contact: &order.Contact{Name: "Ann Lee", Address: "ann@example.com"}, AtCarrier: &order.CarrierLink{URL: "https://portal.example/77"}, PartOf: "o-6",
		Comments:  []order.Comment{{By: "telnyx", Text: "the <b>PIN</b> differs"}},
		Documents: []order.Link{{Name: "loa", URL: "https://files.example/loa"}, {Name: "bill", URL: "javascript:void(0)"}},
		Services:  []order.Service{{Service: "e911", State: "failed", By: "bo", Detail: "no such street"}, {Service: "messaging", State: "not_needed"}},
	}
	page := orderPageOf(t, d)
	for _, want := range []string{
		`href="https://portal.example/77"`, "telnyx 77", "In process", "sr_1", "78, 79", "Ann Lee</b><br>ann@example.com", `/orders/o-6"`, `/orders/o-8"`, `/orders/o-9"`,
		"the &lt;b&gt;PIN", `href="https://files.example/loa"`, `E911 address</dt><dd><b class="tag bad">Failed</b><small>no such street`, `Messaging</dt><dd><b class="tag ">Not needed`,
		"911 address failed", "“Signature request” sent", `"bad">“Port date” is waiting to be sent to ann@example.com: 503`,
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %s", want)
		}
	}
	if strings.Contains(page, `href="javascript:`) {
		t.Error("the address of a document is a script")
	}
}

func TestAnOrderWithoutDetailsHasNoEmptyCards(t *testing.T) {
	page := orderPageOf(t, newDesk())
	for heading, want := range map[string]bool{"Details": true, "Services": false, "Documents": false, "Needs attention": false} {
		if strings.Contains(page, "<h2>"+heading) != want {
			t.Errorf("%s: shown is %v", heading, !want)
		}
	}
}
