package console

import (
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// pageSize is the number of rows on one page of a list.
const pageSize = 50

// Filters of the admin API that select orders.
const (
	finishedStates  = "settled,cancelled,snapped_back,ported_out"
	isActive        = "porting_state!=" + finishedStates
	hasException    = "exceptions.kind!="
	awaitingPortOut = "port_out.state!=,refused,released"
)

type orderView struct {
	Value, Label string
	filters      []string
}

// orderViews are the choices of the Orders page, the default first.
var orderViews = []orderView{
	{"", "All", nil},
	{"active", "Active", []string{isActive}},
	{"action", "Needs action", []string{isActive, hasException + "|" + awaitingPortOut}},
	{"finished", "Finished", []string{"porting_state=" + finishedStates}},
}

// ordersPage is one page of port orders.
type ordersPage struct {
	Search, View string
	Views        []orderView
	Blocked      []orderRow // orders with exceptions; shown above the first page of all orders
	Rows         []orderRow
	Total        int
	Next         string // URL of the next page
	Imports      bool   // the user may import orders from carriers
}

// where returns a query for all items that match the filters.
func where(filters ...string) admin.ListQuery {
	return admin.ListQuery{Selection: admin.Selection{Filter: filters}}
}

// orderSearch returns a filter for orders whose ID, customer or cutover contains text.
func orderSearch(text string) string {
	return "order~" + text + "|customer_assignment~" + text + "|cutover~" + text
}

// listOrders returns one page of the orders that match all filters.
func listOrders(v *visit, after string, filters ...string) ([]orderRow, admin.Paging, error) {
	list, err := v.api.ListOrders(v.ctx(), admin.ListQuery{Selection: admin.Selection{Filter: filters, After: after}, Limit: pageSize})
	rows := make([]orderRow, len(list.Orders))
	for i := range rows {
		rows[i] = orderRowOf(&list.Orders[i], time.Now())
	}
	return rows, list.Paging, err
}

func (c *Console) orders(v *visit) error {
	query := v.r.URL.Query()
	p := &ordersPage{Search: strings.TrimSpace(query.Get("search")), View: query.Get("view"), Views: orderViews, Imports: v.may(admin.Operator)}
	var filters []string
	for _, view := range orderViews {
		if view.Value == p.View {
			filters = append(filters, view.filters...)
		}
	}
	if p.Search != "" {
		filters = append(filters, orderSearch(p.Search))
	}
	rows, paging, err := listOrders(v, query.Get("after"), filters...)
	if err != nil {
		return err
	}
	p.Total = paging.Total
	if paging.Next != "" {
		p.Next = Prefix + "orders?" + url.Values{"search": {p.Search}, "view": {p.View}, "after": {paging.Next}}.Encode()
	}
	shown := map[string]bool{}
	if len(filters) == 0 && query.Get("after") == "" {
		if p.Blocked, _, err = listOrders(v, "", isActive, hasException); err != nil {
			return err
		}
		for _, r := range p.Blocked {
			shown[r.ID] = true
		}
	}
	for _, r := range rows {
		if !shown[r.ID] {
			p.Rows = append(p.Rows, r)
		}
	}
	return c.render(v, http.StatusOK, "orders.html", frame{Title: "Orders", Nav: "orders", Page: p})
}
