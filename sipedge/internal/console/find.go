package console

import (
	"net/http"
	"net/url"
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
	orders, paging, err := listOrders(v, "", orderSearch(text))
	if err != nil && e.Err == nil { // numbers and calls can be found without Redis
		return err
	}
	if p.Orders = orders; paging.Next != "" {
		p.MoreOrders = Prefix + "orders?" + url.Values{"search": {text}, "after": {paging.Next}}.Encode()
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
	if page := onlyNumber(text, numbers, len(p.Orders)); page != "" {
		c.redirect(v, page)
		return nil
	}
	for i := range numbers {
		n := &numbers[i]
		x, err := v.api.Explain(v.ctx(), admin.Question{Number: n.PublicNumber})
		if err != nil {
			return err
		}
		p.Numbers = append(p.Numbers, foundNumberOf(n, &x))
	}
	return c.render(v, http.StatusOK, "find.html", frame{Title: text, Page: p})
}

// onlyNumber is the page of the number that a text means, "" when it may mean something else.
func onlyNumber(text string, numbers []admin.NumberRecord, orders int) string {
	if len(numbers) != 1 || orders > 0 || !isNumber(digitsOf(text)) {
		return ""
	}
	return Prefix + "numbers/" + url.PathEscape(numbers[0].PublicNumber)
}

// findPage is what a text may mean.
type findPage struct {
	Text       string
	Orders     []orderRow
	MoreOrders string // URL
	Numbers    []foundNumber
}

type foundNumber struct{ Number, Href, Class, Side, Customer string }

// foundNumberOf says where calls go now. The record alone does not: it follows a cutover only
// when that is settled.
func foundNumberOf(n *admin.NumberRecord, x *admin.Explanation) foundNumber {
	f := foundNumber{Number: brief.Phone(n.PublicNumber), Href: Prefix + "numbers/" + url.PathEscape(n.PublicNumber), Customer: n.CustomerAssignment}
	switch x.Kind {
	case "route":
		f.Class, f.Side = x.Authority, namesOf(n)[x.Authority]
	case "hold":
		f.Class, f.Side = "warn", "calls wait for a moment"
	default:
		f.Class, f.Side = "bad", "calls are refused"
	}
	return f
}

// numbersLike are the numbers that begin so, else those that end so; for another text, those
// of that customer.
func numbersLike(v *visit, text string) ([]admin.NumberRecord, error) {
	digits := digitsOf(text)
	asks := []url.Values{{"customer_assignment": {text}}}
	if isNumber(digits) {
		plain := strings.TrimPrefix(digits, "+")
		asks = []url.Values{{"prefix": {"+" + plain}}}
		if len(digits) == 10 { // as people in North America write them
			asks = append(asks, url.Values{"prefix": {"+1" + plain}})
		}
		if plain == digits {
			asks = append(asks, url.Values{"suffix": {plain}})
		}
	}
	for _, ask := range asks {
		ask.Set("limit", "50")
		if page, err := v.api.Numbers(v.ctx(), ask); err != nil || len(page.Numbers) > 0 {
			return page.Numbers, err
		}
	}
	return nil, nil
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
