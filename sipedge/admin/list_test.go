package admin

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/observe/ladder"
)

// lists serves fixed orders, calls and journal entries.
type lists struct {
	OrderDesk
	CallKeeper
	Journal
	orders  []Order
	calls   []ladder.Call
	entries int
	since   time.Time // of the last request for orders
}

func (l *lists) OrdersSince(_ context.Context, t time.Time) ([]Order, error) {
	l.since = t
	return l.orders, nil
}
func (l *lists) List(ladder.Filter) ([]ladder.Call, int) { return l.calls, 0 }
func (l *lists) Stats() ladder.Stats                     { return ladder.Stats{} }

func (l *lists) Entries(_ context.Context, after string, most int) (page []JournalEntry, _ error) {
	last, _ := strconv.Atoi(after)
	for i := last + 1; i <= l.entries && len(page) < most; i++ {
		page = append(page, JournalEntry{ID: strconv.Itoa(i), Cutover: fmt.Sprint("c-", i%15_000)})
	}
	return page, nil
}

func (l *lists) server(t *testing.T) *Server {
	t.Helper()
	s, err := newServer(Options{}, Parts{Health: &house{}, Resources: []Resource{OrdersBy(l), CallsOf(l), JournalOf(l)}})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func getList[T any](t *testing.T, s *Server, path string) (out T) {
	t.Helper()
	w := s.ask(ask{path: path})
	if err := json.Unmarshal(w.Body.Bytes(), &out); err != nil || w.Code != 200 {
		t.Fatalf("%s: %d %s", path, w.Code, w.Body)
	}
	return out
}

func TestListFilterAndPages(t *testing.T) {
	l := &lists{}
	for i := 9; i >= 0; i-- {
		l.orders = append(l.orders, Order{Order: fmt.Sprint("o-", i), Count: i, PortingState: []string{"settled", "armed", "draft"}[i%3]})
	}
	s := l.server(t)
	ids := func(list OrderList) (text string) {
		for _, o := range list.Orders {
			text += strings.TrimPrefix(o.Order, "o-")
		}
		return text
	}
	if all := getList[OrderList](t, s, "/v1/orders"); ids(all) != "9876543210" || all.Paging != (Paging{}) {
		t.Errorf("without parameters: %s %+v", ids(all), all.Paging)
	}
	q := ListQuery{Selection: Selection{Filter: []string{"porting_state=armed,draft", "count>1"}}, Limit: 2}
	page := getList[OrderList](t, s, "/v1/orders?"+q.Values().Encode())
	if ids(page) != "24" || page.Total != 5 {
		t.Fatalf("first page: %s %+v", ids(page), page.Paging)
	}
	// The cursor survives the deletion of its item and a change of the list's order.
	l.orders = slices.DeleteFunc(l.orders, func(o Order) bool { return o.Order == page.Next })
	slices.Reverse(l.orders)
	q.After, q.Limit = page.Next, 3
	if page = getList[OrderList](t, s, "/v1/orders?"+q.Values().Encode()); ids(page) != "578" || page.Next != "" {
		t.Errorf("last page: %s %+v", ids(page), page.Paging)
	}
	if getList[OrderList](t, s, "/v1/orders?since=2027-01-15T08:00:00Z"); l.since.Unix() != 1_800_000_000 {
		t.Errorf("the desk was asked for orders since %s", l.since)
	}
	for _, query := range []string{"filter=state%3Darmed", "filter=kind%3Dport", "limit=-1", "since=yesterday"} {
		if w := s.ask(ask{path: "/v1/orders?" + query}); w.Code != 422 {
			t.Errorf("%s: %d %s", query, w.Code, w.Body)
		}
	}
}

func TestCallPagesAreNewestFirst(t *testing.T) {
	l, at := &lists{}, time.Unix(1_800_000_000, 0)
	for i, second := range []int{3, 2, 2, 2, 0} {
		l.calls = append(l.calls, ladder.Call{Call: strconv.Itoa(i), Begun: at.Add(time.Duration(second) * time.Second)})
	}
	s, got := l.server(t), ""
	for after, first := "", true; first || after != ""; first = false {
		page := getList[CallList](t, s, "/v1/calls?limit=2&after="+url.QueryEscape(after))
		for _, c := range page.Calls {
			got += c.Call
		}
		got, after = fmt.Sprintf("%s+%d ", got, page.More), page.Next
	}
	if got != "01+3 23+1 4+0 " {
		t.Errorf("pages: %s", got)
	}
}

func TestJournalFilterScansABoundedPart(t *testing.T) {
	s := (&lists{entries: 31_000}).server(t)
	first := getList[JournalPage](t, s, "/v1/journal?filter=cutover%3Dc-7")
	second := getList[JournalPage](t, s, "/v1/journal?filter=cutover%3Dc-7&after="+first.Next)
	if len(first.Entries) != 2 || first.Next != "20000" || len(second.Entries) != 1 || second.Entries[0].ID != "30007" || second.Next != "" {
		t.Errorf("%+v\n%+v", first, second)
	}
}

// A new list must use the shared parameters. Numbers have filters of their own.
func TestEveryListCanBeFilteredAndPaged(t *testing.T) {
	s, err := newServer(Options{}, Parts{Health: &house{}, Resources: everything()})
	if err != nil {
		t.Fatal(err)
	}
	type parameter struct{ Name string }
	document := getList[struct {
		Paths map[string]map[string]struct {
			OperationID string
			Parameters  []parameter
		}
	}](t, s, "/openapi.json")
	checked := 0
	for _, path := range document.Paths {
		op := path["get"]
		if op.OperationID == "" {
			op = path["post"]
		}
		if !strings.HasPrefix(op.OperationID, "list-") {
			continue
		}
		checked++
		for _, name := range []string{"filter", "limit", "after"} {
			if !slices.Contains(op.Parameters, parameter{name}) && op.OperationID+" "+name != "list-numbers filter" {
				t.Errorf("%s has no parameter %s", op.OperationID, name)
			}
		}
	}
	if checked < 10 {
		t.Errorf("only %d lists were found", checked)
	}
}
