package console

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/speakops/sipedge/sipedge/admin"
)

// pageSize is the number of rows on one page of a list.
const pageSize = 50

// queueView is a saved filter of the work queue.
type queueView struct {
	name, label, empty string
	has                func(*workItem, clock) bool
}

// queueViews are the tabs of the queue, the default first. The tabs of the views from
// unlistedViews on appear only when a URL selects them.
var queueViews = []queueView{
	{"action", "Needs action", "Nothing needs action.", func(w *workItem, _ clock) bool { return w.urgency <= actionable }},
	{"approval", "Awaiting approval", "No cutovers are awaiting approval.", func(w *workItem, _ clock) bool { return w.approval }},
	{"exceptions", "Exceptions", "No orders are rejected, in jeopardy or in conflict.", func(w *workItem, _ clock) bool { return w.urgency == exception }},
	{"today", "Today", "No ports are due today.", (*workItem).today},
	{"carrier", "With carrier", "No orders are waiting for a carrier.", func(w *workItem, _ clock) bool { return w.carrier }},
	{"all", "All", "No port orders yet.", func(*workItem, clock) bool { return true }},
	{"active", "Active", "No orders are open.", func(w *workItem, _ clock) bool { return w.urgency != closed }},
	{"finished", "Finished", "No orders are finished.", func(w *workItem, _ clock) bool { return w.urgency == closed }},
}

const unlistedViews = 6

// queueColumn is a column by which the queue can be sorted.
type queueColumn struct {
	name, label string
	compare     func(a, b *workItem) int
}

var queueColumns = []queueColumn{
	{"customer", "Customer", func(a, b *workItem) int { return compareFold(a.Who, b.Who) }},
	{"numbers", "Numbers", func(a, b *workItem) int { return cmp.Compare(a.Count, b.Count) }},
	{"provider", "Losing provider", func(a, b *workItem) int { return compareFold(a.Provider, b.Provider) }},
	{"status", "Status", func(a, b *workItem) int { return cmp.Compare(a.Status.Text, b.Status.Text) }},
	{"date", "Date", byDate},
}

// compareFold compares strings ignoring case, without allocating.
func compareFold(a, b string) int {
	for a != "" && b != "" {
		x, n := utf8.DecodeRuneInString(a)
		y, m := utf8.DecodeRuneInString(b)
		if c := cmp.Compare(unicode.ToLower(x), unicode.ToLower(y)); c != 0 {
			return c
		}
		a, b = a[n:], b[m:]
	}
	return cmp.Compare(len(a), len(b))
}

// containsFold reports whether s contains part, ignoring case, without allocating.
func containsFold(s, part string) bool {
	for i := 0; i+len(part) <= len(s); i++ {
		if strings.EqualFold(s[i:i+len(part)], part) {
			return true
		}
	}
	return false
}

// queueState is the part of the queue that its URL holds.
type queueState struct {
	View, Search, Sort string // Sort is a column, preceded by "-" for descending order
	page               int    // from 1
}

func (s queueState) url() string {
	q := url.Values{"view": {s.View}}
	if s.Search != "" {
		q.Set("search", s.Search)
	}
	if s.Sort != "" {
		q.Set("sort", s.Sort)
	}
	if s.page > 1 {
		q.Set("page", strconv.Itoa(s.page))
	}
	return Prefix + "orders?" + q.Encode()
}

// queuePage is one page of the work queue.
type queuePage struct {
	queueState
	Tabs               []tab
	Columns            []heading
	Rows               []workRow
	Empty              string
	First, Last, Total int
	Previous, Next     string // URLs
	Actions            []option
	Writes, Creates    bool
}

type tab struct {
	Label, Href, Class string
	Count              int
	Current            bool
}

// heading is a column header. Sorted is the value of aria-sort, or "".
type heading struct{ Name, Label, Href, Sorted string }

// bulkActions are the buttons for selected rows, the primary ones last.
var bulkActions = []option{{"rollback", "Roll back"}, {"reschedule", "Reschedule"}, {"hold", "Hold"}, {"resume", "Resume"}, {"arm", "Arm"}, {"approve", "Approve"}, {"request", "Request approval"}}

func (c *Console) orders(v *visit) error {
	s := queueState{View: v.value("view"), Search: v.value("search"), Sort: v.value("sort")}
	s.page, _ = strconv.Atoi(v.value("page"))
	if s.View == "" && s.Search != "" {
		s.View = "all"
	}
	items, err := c.allWork(v)
	if err == nil {
		items, err = searchWork(v, items, s.Search)
	}
	if err != nil {
		return err
	}
	p, err := newQueuePage(items, s, v.clock)
	if err != nil {
		return err
	}
	p.Writes, p.Creates = v.may(admin.Operator), c.createsPorts(v)
	return c.render(v, http.StatusOK, "orders.html", frame{Title: "Orders", Nav: "orders", Page: p})
}

// searchWork returns the items whose customer, provider or ID contains text, and the orders that
// contain it as a phone number. It reuses the memory of items.
func searchWork(v *visit, items []*workItem, text string) ([]*workItem, error) {
	if text == "" {
		return items, nil
	}
	withNumber := map[string]bool{}
	if isNumber(digitsOf(text)) && len(digitsOf(text)) >= wholeNumber {
		numbers, err := numbersLike(v, text)
		if err != nil {
			return nil, err
		}
		if len(numbers) == 1 {
			history, err := v.api.NumberHistory(v.ctx(), numbers[0].PublicNumber)
			if err != nil {
				return nil, err
			}
			for i := range history.Orders {
				withNumber[history.Orders[i].Order] = true
			}
		}
	}
	return slices.DeleteFunc(items, func(w *workItem) bool {
		return !withNumber[w.Order] && !containsFold(w.Who, text) && !containsFold(w.Order, text) && !containsFold(w.Cutover, text) && !containsFold(w.Provider, text)
	}), nil
}

// newQueuePage filters, sorts and pages items, whose memory it reuses.
func newQueuePage(items []*workItem, s queueState, clk clock) (*queuePage, error) {
	s.View = cmp.Or(s.View, queueViews[0].name)
	current := slices.IndexFunc(queueViews, func(view queueView) bool { return view.name == s.View })
	if current < 0 {
		return nil, missing("There is no view named " + strconv.Quote(s.View) + ".")
	}
	p := &queuePage{Empty: queueViews[current].empty}
	for i, view := range queueViews {
		if i >= unlistedViews && i != current {
			continue
		}
		t := tab{Label: view.label, Href: queueState{View: view.name, Search: s.Search}.url(), Current: i == current}
		for _, w := range items {
			if view.has(w, clk) {
				t.Count++
			}
		}
		if view.name == "exceptions" && t.Count > 0 {
			t.Class = "bad"
		}
		p.Tabs = append(p.Tabs, t)
	}
	if len(items) == 0 && s.Search == "" {
		p.Empty = "No port orders yet."
	}
	items = slices.DeleteFunc(items, func(w *workItem) bool { return !queueViews[current].has(w, clk) })
	slices.SortFunc(items, p.addColumns(s))

	p.Total = len(items)
	s.page = max(1, min(s.page, (p.Total+pageSize-1)/pageSize))
	p.queueState, p.First, p.Last = s, (s.page-1)*pageSize+1, min(s.page*pageSize, p.Total)
	p.Rows = rowsOf(items[p.First-1:p.Last], clk)
	if s.page > 1 {
		p.Previous = queueState{s.View, s.Search, s.Sort, s.page - 1}.url()
	}
	if p.Last < p.Total {
		p.Next = queueState{s.View, s.Search, s.Sort, s.page + 1}.url()
	}
	for _, action := range bulkActions {
		if i := slices.IndexFunc(p.Rows, func(r workRow) bool { return slices.Contains(r.Actions, action.Value) }); i >= 0 {
			if action.Value == "request" {
				action.Label = p.Rows[i].Step.Label // "Arm" without the two-person rule
			}
			p.Actions = append(p.Actions, action)
		}
	}
	return p, nil
}

// addColumns adds the column headers and returns the order that s selects.
func (p *queuePage) addColumns(s queueState) (compare func(a, b *workItem) int) {
	compare = byUrgency
	for _, column := range queueColumns {
		h, next := heading{Name: column.name, Label: column.label}, column.name
		switch s.Sort {
		case column.name:
			h.Sorted, next = "ascending", "-"+column.name
			compare = func(a, b *workItem) int { return cmp.Or(column.compare(a, b), cmp.Compare(a.Order, b.Order)) }
		case "-" + column.name:
			h.Sorted, next = "descending", ""
			compare = func(a, b *workItem) int { return cmp.Or(column.compare(b, a), cmp.Compare(a.Order, b.Order)) }
		}
		h.Href = queueState{View: s.View, Search: s.Search, Sort: next}.url()
		p.Columns = append(p.Columns, h)
	}
	return compare
}
