package console

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// numberRow is a number and where its calls go now.
type numberRow struct {
	Phone, Href      string
	Customer         string
	Side             bit
	Destination      string // of that side
	State            bit
	Legacy, SpeakOps string
	Override         string
	BTN              bool
}

func numberPath(number string) string { return Prefix + "numbers/" + url.PathEscape(number) }

// numberRows asks the edge where the calls of numbers go. A record alone is not enough: it follows
// a cutover only when that settles.
func numberRows(v *visit, records []admin.NumberRecord) ([]numberRow, error) {
	if len(records) == 0 {
		return nil, nil
	}
	questions := make([]admin.Question, len(records))
	for i := range records {
		questions[i].Number = records[i].PublicNumber
	}
	answers, err := v.api.ExplainAll(v.ctx(), questions)
	rows := make([]numberRow, len(answers))
	for i, a := range answers {
		rows[i] = newNumberRow(&records[i], cmp.Or(a.Explanation, &admin.Explanation{}), v.clock)
	}
	return rows, err
}

func newNumberRow(n *admin.NumberRecord, x *admin.Explanation, clk clock) numberRow {
	r := numberRow{Phone: brief.Phone(n.PublicNumber), Href: numberPath(n.PublicNumber), Customer: n.CustomerAssignment, Destination: brief.Phone(x.Destination),
		Legacy: brief.Phone(n.LegacyDestination), SpeakOps: brief.Phone(n.SpeakOpsDestination)}
	if state := cmp.Or(x.PortingState, n.PortingState); state != "" {
		r.State = stateLabel(state)
	}
	switch x.Kind {
	case "route":
		r.Side = bit{Text: brief.Upper(strings.Replace(namesOf(n)[x.Authority], "the legacy side", "Legacy", 1)), Class: x.Authority}
	case "hold":
		r.Side = bit{Text: "Briefly held", Class: "warn"}
	default:
		r.Side = bit{Text: "Rejected", Class: "bad"}
	}
	if n.Override != "" && n.OverrideUntil != nil && clk.now.Before(*n.OverrideUntil) {
		r.Override = overrideNames[n.Override] + " until " + clk.at(*n.OverrideUntil)
	}
	return r
}

// numbersPage is one page of the number table.
type numbersPage struct {
	Filters     []field
	Filtered    bool
	Rows        []numberRow
	First, Next string // URLs
	Writes      bool
}

func numberFilters() []field {
	states := []option{{"", "Any"}}
	for state := routing.NoPort + 1; new(routing.PortingState).UnmarshalText([]byte(state.String())) == nil; state++ {
		states = append(states, option{state.String(), stateLabel(state.String()).Text})
	}
	return []field{
		{Name: "digits", Label: "First or last digits", Type: "search"}, {Name: "customer", Label: "Customer", Type: "search"},
		{Name: "side", Label: "Recorded side", Type: "select", Options: []option{{"", "Any"}, {"legacy", "Legacy"}, {"speakops", "SpeakOps"}, {"none", "None"}}},
		{Name: "state", Label: "Porting state", Type: "select", Options: states}, {Name: "override", Label: "Has override", Type: "checkbox"},
	}
}

func (c *Console) numbers(v *visit) error {
	p := &numbersPage{Filters: numberFilters(), Writes: v.may(admin.Operator)}
	refill(v, p.Filters)
	state, query := url.Values{}, url.Values{"limit": {strconv.Itoa(pageSize)}}
	for name, parameter := range map[string]string{"digits": "", "customer": "customer_assignment", "side": "routing_authority", "state": "porting_state", "override": "override"} {
		if value := v.value(name); value != "" {
			if state.Set(name, value); parameter != "" {
				query.Set(parameter, value)
			}
		}
	}
	if p.Filtered = len(state) > 0; v.value("after") != "" {
		query.Set("after", v.value("after"))
		p.First = Prefix + "numbers?" + state.Encode()
	}
	digits := digitsOf(v.value("digits"))
	if digits != "" && !isNumber(digits) {
		return invalid("Enter at least three digits, such as 312, +1312555 or 0143.")
	}
	page, err := matchNumbers(v, digits, query)
	if err == nil {
		p.Rows, err = numberRows(v, page.Numbers)
	}
	if err != nil {
		return err
	}
	if state.Set("after", page.Next); page.Next != "" {
		p.Next = Prefix + "numbers?" + state.Encode()
	}
	return c.render(v, http.StatusOK, "numbers.html", frame{Title: "Numbers", Nav: "numbers", Page: p})
}

// matchNumbers returns the page of query whose numbers start with digits, with or without +1, or
// else end with them. Four digits are tried as an ending first.
func matchNumbers(v *visit, digits string, query url.Values) (page admin.NumberPage, err error) {
	plain := strings.TrimPrefix(digits, "+")
	tries := [][2]string{{"prefix", "+1" + plain}, {"prefix", "+" + plain}, {"suffix", plain}}
	switch {
	case digits == "":
		return v.api.Numbers(v.ctx(), query)
	case plain != digits || len(plain) > 10:
		tries = tries[1:2]
	case len(plain) == 4:
		tries[0], tries[2] = tries[2], tries[0]
	}
	for _, try := range tries {
		query.Set(try[0], try[1])
		if page, err = v.api.Numbers(v.ctx(), query); err != nil || len(page.Numbers) > 0 {
			break
		}
		query.Del(try[0])
	}
	return page, err
}
