package admin

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin/internal/filter"
)

// Selection filters a list and positions a page in it.
type Selection struct {
	Filter []string `query:"filter,explode" maxItems:"16" doc:"Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."`
	After  string   `query:"after" maxLength:"1024" doc:"The pagination cursor. Use the value of the \"next\" field in the previous response."`
}

// ListQuery selects part of a list. The zero value selects all of it.
type ListQuery struct {
	Selection
	Limit int `query:"limit" minimum:"0" doc:"The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."`
}

// Values returns q as query parameters.
func (q ListQuery) Values() url.Values {
	v := url.Values{}
	if len(q.Filter) > 0 {
		v["filter"] = q.Filter
	}
	if q.After != "" {
		v.Set("after", q.After)
	}
	if q.Limit != 0 {
		v.Set("limit", strconv.Itoa(q.Limit))
	}
	return v
}

// Paging is the part of a list response that describes the page. It is empty for a request
// without limit or after.
type Paging struct {
	Next  string `json:"next,omitempty" doc:"Pass this value as the \"after\" parameter to get the next page. Omitted on the last page."`
	Total int    `json:"total,omitempty" doc:"The total number of matching items across all pages. Included only in paginated responses."`
}

// compileFilter returns the predicate for s.Filter.
func compileFilter[T any](s *Selection) (func(*T) bool, error) {
	match, err := filter.Compile[T](s.Filter)
	if err != nil {
		return nil, NewProblem(http.StatusUnprocessableEntity, "invalid", "%s", err)
	}
	return match, nil
}

// selectPage returns the items that q selects; all is not modified. key must be unique. Pages are
// sorted by it and the cursor is a key, so an item that exists throughout appears exactly once
// however the list changes between requests.
func selectPage[T any](all []T, q *ListQuery, key func(*T) string) (page []T, p Paging, err error) {
	match, err := compileFilter[T](&q.Selection)
	if err != nil {
		return nil, p, err
	}
	type keyed struct {
		key  string
		item *T
	}
	var selected []keyed
	for i := range all {
		if match(&all[i]) {
			selected = append(selected, keyed{key(&all[i]), &all[i]})
		}
	}
	if q.Limit > 0 || q.After != "" {
		p.Total = len(selected)
		selected = slices.DeleteFunc(selected, func(k keyed) bool { return q.After != "" && k.key <= q.After })
		slices.SortFunc(selected, func(a, b keyed) int { return strings.Compare(a.key, b.key) })
		if q.Limit > 0 && len(selected) > q.Limit {
			selected, p.Next = selected[:q.Limit], selected[q.Limit-1].key
		}
	}
	page = make([]T, len(selected))
	for i, k := range selected {
		page[i] = *k.item
	}
	return page, p, nil
}
