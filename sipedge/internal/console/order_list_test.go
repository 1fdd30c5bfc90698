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
		if code != 200 || len(body) > 40_000 {
			t.Fatalf("%s: status %d, %d bytes", path, code, len(body))
		}
		return body
	}
	rows := func(body string) int { return strings.Count(body, `aria-label="Open order `) }

	if body := get(Prefix + "orders"); rows(body) != pageSize+1 || strings.Index(body, "wrong PIN") > strings.Index(body, "a-00000") || !strings.Contains(body, "30,001 orders") {
		t.Errorf("first page:\n%s", body)
	}
	for path, want := range map[string]int{"orders?view=active": 2, "orders?view=action": 1, "orders?search=A-1234": 10, "orders?search=zzz": 0} {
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
	if e := c.readEvening(t.Context(), "", nil); e.Err != nil || len(e.Cutovers) != 1 || len(e.Orders) != 1 {
		t.Errorf("Tonight reads %d cutovers and %d orders: %v", len(e.Cutovers), len(e.Orders), e.Err)
	}
}
