package phonecell

import (
	"errors"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
)

// Parts are the cells of one row that make up a number or a range. All but Number
// are optional.
type Parts struct {
	Country  string
	Area     string
	Exchange string
	Number   string

	FirstSuffix, LastSuffix string // direct-dial digits that are appended to Number
	Last                    string // the end of the range, or its last digits
	Size                    string // of the range
}

// Errors of Parts.Read, in addition to those of e164.Plan.ReadText.
var (
	ErrCountry   = errors.New("unknown country")
	ErrAreaTwice = errors.New("the number may already include its area code")
	ErrSize      = errors.New("invalid range size")
	ErrSuffix    = errors.New("invalid direct-dial digits")
)

// String returns the parts as an error message quotes them.
func (p Parts) String() string {
	text := strings.Join(strings.Fields(strings.Join([]string{p.Country, p.Area, p.Exchange, p.Number, p.FirstSuffix}, " ")), " ")
	if end := p.Last + p.LastSuffix; end != "" {
		text += " - " + end
	}
	if p.Size != "" {
		text += ", size " + p.Size
	}
	return text
}

// IsGlobal reports whether a number is written with its country code after + or 00.
func IsGlobal(text string) bool {
	return strings.Contains(text, "+") || strings.HasPrefix(text, "00") || strings.Contains(text, "＋")
}

// Read returns the numbers that the parts name. Without a Country, a national number
// is read under the given plan.
func (p Parts) Read(plan e164.Plan) (span e164.Span, err error) {
	if p.Country != "" && !IsGlobal(p.Number) && !IsGlobal(p.Area) {
		var ok bool
		if plan, ok = Country(p.Country); !ok {
			return span, ErrCountry
		}
	}
	if p.FirstSuffix != "" || p.LastSuffix != "" {
		if p, err = p.withSuffixes(); err != nil {
			return span, err
		}
	}
	if span, err = p.first(plan); err != nil {
		return span, err
	}
	if p.Last != "" {
		if span, err = p.extend(plan, span); err != nil {
			return span, err
		}
	}
	if p.Size != "" {
		size, err := strconv.ParseUint(strings.TrimSuffix(p.Size, ".0"), 10, 32)
		last := span.First + e164.Number(size) - 1
		if err != nil || size == 0 || (p.Last != "" || span.Last != span.First) && last != span.Last {
			return span, ErrSize
		}
		return plan.ReadText(e164.Span{First: span.First, Last: last}.String())
	}
	return span, nil
}

// withSuffixes appends the direct-dial digits to a base number. A base that ends in
// -0 is written with its switchboard, and 0 to 99 means 00 to 99.
func (p Parts) withSuffixes() (Parts, error) {
	first, last := p.FirstSuffix, p.LastSuffix
	if first == "0" && len(last) > 1 {
		first = strings.Repeat("0", len(last))
	}
	if Digits(first+last) != first+last || last != "" && (len(first) != len(last) || p.Last != "") {
		return p, ErrSuffix
	}
	p.Number = strings.TrimRight(strings.TrimSuffix(p.Number, "-0"), "- ") + first
	p.Last += last
	return p, nil
}

// first reads the number, and prefixes the area code unless the number includes it.
func (p Parts) first(plan e164.Plan) (e164.Span, error) {
	alone, aloneErr := plan.ReadText(p.Number)
	if countDigits(p.Area) == 0 || countDigits(p.Number) == 0 || strings.Contains(p.Number, "+") {
		return alone, aloneErr
	}
	number, area := Digits(p.Number), p.Area
	complete := aloneErr == nil && alone.First.Dialable() == nil
	if complete && number[0] == '0' {
		return alone, nil
	}
	switch {
	case IsGlobal(area):
	case plan.Code == 0 && !complete:
		return e164.Span{}, e164.ErrWhichCountry
	case LacksZero(plan, Digits(area)):
		area = "0" + area // a spreadsheet dropped it; 4921 is then not read as +49 21
	}
	if len(number) <= 4 {
		area += " " + p.Exchange
	}
	joined, err := plan.ReadText(area + " " + p.Number)
	const maxSubscriber = 8 // digits, apart from direct-dial numbers
	repeats := strings.HasPrefix(strings.TrimPrefix(number, strconv.Itoa(int(plan.Code))), strings.TrimLeft(Digits(p.Area), "0"))
	switch {
	case complete && (plan.Code == 0 && !IsGlobal(area) || !plan.VariableLength() && (err != nil || joined.First.Dialable() != nil)):
		return alone, nil
	case complete && repeats && len(number) > maxSubscriber:
		return e164.Span{}, ErrAreaTwice
	}
	return joined, err
}

// LacksZero reports whether a national number or area code lacks the zero that it
// would normally start with. In Italy, mobile and toll-free numbers have none.
func LacksZero(plan e164.Plan, digits string) bool {
	const italy = 39
	if digits == "" || digits[0] == '0' {
		return false
	}
	return plan.Trunk == "0" || plan.Code == italy && (len(digits) < 3 || digits[0] != '3' && !strings.HasPrefix(digits, "80"))
}

// extend makes a number the start of the range that ends at p.Last.
func (p Parts) extend(plan e164.Plan, start e164.Span) (e164.Span, error) {
	if start.First != start.Last {
		return start, e164.ErrRange
	}
	first, tail := start.First.String(), Digits(p.Last)
	national := len(first) - len("+") - len(strconv.Itoa(int(start.First.CountryCode())))
	last := first[:len(first)-min(len(tail), national)] + tail
	if tail == "" || len(tail) > national || strings.Trim(p.Last, "0123456789-./() ") != "" {
		end, err := plan.ReadText(p.Last)
		if err != nil {
			return start, err
		}
		last = end.Last.String()
	}
	if span, err := plan.ReadText(first + " - " + last); err == nil && span.First == start.First {
		return span, nil
	}
	return start, e164.ErrRange
}
