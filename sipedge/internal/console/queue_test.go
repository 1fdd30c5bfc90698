package console

import (
	"fmt"
	"html"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

var nextLink = regexp.MustCompile(`rel="next" href="([^"]+)"`)

func TestPagesStaySmallWithManyOrders(t *testing.T) {
	d := newDesk()
	for i := range 30_000 {
		id := fmt.Sprintf("a-%05d", i)
		d.moreOrders = append(d.moreOrders, admin.Order{Order: id, CustomerAssignment: fmt.Sprint("customer-", i/120), PortingState: "settled"})
		d.moreCutovers = append(d.moreCutovers, admin.Cutover{Cutover: "c" + id, Order: id, Phase: "settled", Close: time.Now().AddDate(0, -1, 0)})
	}
	blocked := &d.moreOrders[20_000]
	blocked.PortingState, blocked.Exceptions = "rejected", []admin.OrderException{{Kind: "rejected", Reason: "wrong PIN"}}
	open, tokens, _, c := served(t, d)
	b := open()
	b.login(tokens["vic"])
	get := func(path string) string {
		t.Helper()
		code, body, _ := b.get(path)
		if code != 200 || len(body) > 60_000 {
			t.Fatalf("%s: status %d, %d bytes", path, code, len(body))
		}
		return body
	}
	rows := func(body string) int { return strings.Count(body, `<th scope="row" class="c-customer">`) }

	if body := get(Prefix + "orders?view=all"); rows(body) != pageSize || !strings.Contains(body, "Wrong PIN") || strings.Index(body, "Wrong PIN") > strings.Index(body, "a-00000") || !strings.Contains(body, "30,001 orders") {
		t.Errorf("first page:\n%s", body)
	}
	for path, want := range map[string]int{"orders?view=active": 2, "orders?view=action": 1, "orders?search=A-1234": 10, "orders?search=zzz": 0, "orders?view=exceptions": 1, "orders?view=all&page=9999": 1} {
		if got := rows(get(Prefix + path)); got != want {
			t.Errorf("%s has %d orders, want %d", path, got, want)
		}
	}
	var pages []int
	for path := Prefix + "orders?search=customer-77"; path != ""; {
		body := get(path)
		pages, path = append(pages, rows(body)), ""
		if m := nextLink.FindStringSubmatch(body); m != nil {
			path = html.UnescapeString(m[1])
		}
	}
	if fmt.Sprint(pages) != "[50 50 20]" {
		t.Errorf("pages of one customer: %v", pages)
	}
	if e := c.readEvening(t.Context(), "", nil); e.Err != nil || len(e.Cutovers) != 1 || len(e.Orders) != 2 {
		t.Errorf("the board reads %d cutovers and %d orders: %v", len(e.Cutovers), len(e.Orders), e.Err)
	}
}

func TestArchiveForgetsDeletedAndReopenedOrders(t *testing.T) {
	d := newDesk()
	d.moreOrders = []admin.Order{{Order: "deleted", PortingState: "cancelled"}, {Order: "reopened", PortingState: "cancelled"}, {Order: "kept", PortingState: "settled"}}
	open, tokens, _, _ := served(t, d)
	b := open()
	b.login(tokens["vic"])
	if _, body, _ := b.get(Prefix + "orders?view=finished"); !strings.Contains(body, "orders/deleted") || !strings.Contains(body, "orders/reopened") {
		t.Fatal(body)
	}
	d.mu.Lock()
	d.moreOrders = []admin.Order{{Order: "reopened", PortingState: "draft"}}
	d.journal = []admin.JournalEntry{{ID: "1-1", Kind: "order_deleted", Order: "deleted", At: time.Now()}}
	d.mu.Unlock()
	if _, body, _ := b.get(Prefix + "orders?view=finished"); strings.Contains(body, "orders/deleted") || strings.Contains(body, "orders/reopened") || !strings.Contains(body, "orders/kept") {
		t.Error(body)
	}
}
