package console

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// wholeNumber is from how many digits on a text is no part of an order's name.
const wholeNumber = 7

// find goes to the one thing that somebody looks for, or shows what it may be.
func (c *Console) find(v *visit) error {
	text := strings.TrimSpace(v.r.URL.Query().Get("q"))
	if text == "" || len(text) > 128 {
		c.redirect(v, Prefix)
		return nil
	}
	numbers, err := numbersLike(v, text)
	if err != nil {
		return err
	}
	if len(digitsOf(text)) >= wholeNumber {
		if page := onlyNumber(text, numbers, 0); page != "" {
			c.redirect(v, page)
			return nil
		}
	}
	e := c.evenings.get(v.ctx(), "")
	if e == nil {
		return v.ctx().Err()
	}
	p := &findPage{Text: text}
	items, err := c.allWork(v)
	if err == nil {
		items, err = searchWork(v, items, text)
	}
	if err != nil && e.Err == nil { // numbers and calls can be found without Redis
		return err
	}
	slices.SortFunc(items, byUrgency)
	if p.Orders = (boardGroup{Timed: true, Rows: rowsOf(items[:min(len(items), maxOtherDays)], v.clock)}); len(items) > maxOtherDays {
		p.Total, p.MoreOrders = len(items), queueState{View: "all", Search: text}.url()
	}
	if isCall(text) {
		for _, at := range brief.Live(e.Edges) {
			if brief.NameOf(at.Edge) != c.Edge && away(&at, e.Read) != "" {
				continue
			}
			if l, err := c.at(brief.NameOf(at.Edge), v.by).Ladder(v.ctx(), text, false); err == nil {
				c.redirect(v, callPath(brief.NameOf(at.Edge), l.Call.Call))
				return nil
			}
		}
	}
	if page := onlyNumber(text, numbers, len(items)); page != "" {
		c.redirect(v, page)
		return nil
	}
	if p.Numbers, err = numberRows(v, numbers); err != nil {
		return err
	}
	return c.render(v, http.StatusOK, "find.html", frame{Title: text, Page: p})
}

// onlyNumber is the page of the number that a text means, "" when it may mean something else.
func onlyNumber(text string, numbers []admin.NumberRecord, orders int) string {
	if len(numbers) != 1 || orders > 0 || !isNumber(digitsOf(text)) {
		return ""
	}
	return numberPath(numbers[0].PublicNumber)
}

// findPage is what a text may mean.
type findPage struct {
	Text       string
	Orders     boardGroup
	Total      int    // of orders, if there are more
	MoreOrders string // URL
	Numbers    []numberRow
}

// numbersLike are the numbers that begin so, else those that end so; for another text, those
// of that customer.
func numbersLike(v *visit, text string) ([]admin.NumberRecord, error) {
	digits, query := digitsOf(text), url.Values{"limit": {strconv.Itoa(pageSize)}}
	if !isNumber(digits) {
		digits = ""
		query.Set("customer_assignment", text)
	}
	page, err := matchNumbers(v, digits, query)
	return page.Numbers, err
}

func digitsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(" -().", r) {
			return -1
		}
		return r
	}, text)
}

func isNumber(s string) bool {
	s = strings.TrimPrefix(s, "+")
	return len(s) >= 3 && len(s) <= 15 && strings.Trim(s, "0123456789") == ""
}

func isCall(s string) bool {
	return len(s) >= 6 && len(s) <= 24 && strings.Trim(s, "0123456789abcdef") == ""
}
