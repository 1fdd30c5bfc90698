package feed

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/internal/phonecell"
)

// Carrier and PBX templates spread a number over several columns. These are the names
// of those columns in --map. They are not record fields.
const (
	partCountry     = "country_code" // 44, GB or United Kingdom
	partArea        = "area_code"
	partExchange    = "exchange_code"
	partFirstSuffix = "first_suffix"
	partLastSuffix  = "last_suffix"
	partLast        = "last_number" // of the range that starts at public_number
	partSize        = "range_size"
)

// partOf returns the part that a column holds, or nil.
func partOf(p *phonecell.Parts, column string) *string {
	switch column {
	case partCountry:
		return &p.Country
	case partArea:
		return &p.Area
	case partExchange:
		return &p.Exchange
	case partFirstSuffix:
		return &p.FirstSuffix
	case partLastSuffix:
		return &p.LastSuffix
	case partLast:
		return &p.Last
	case partSize:
		return &p.Size
	}
	return nil
}

func isPart(column string) bool { return partOf(new(phonecell.Parts), column) != nil }

// number reads the number or range of a row. The span is zero if it is invalid.
func (r *rowReader) number(line int, c cell, row []cell, fail report) (span e164.Span, extension bool) {
	p, exact := phonecell.Parts{}, r.exact
	for _, other := range row {
		if part := partOf(&p, other.name); part != nil {
			*part = strings.TrimSpace(other.value)
		}
		// A row with a revision names a stored record, however that is spelled.
		exact = exact || other.name == fieldRevision && other.value != ""
	}
	p.Number, extension = phonecell.CutExtension(strings.TrimSpace(c.value))
	span, err := p.Read(r.plan)
	if err == nil {
		span = r.checkTrunkPrefix(line, span, exact)
		err = r.checkNational(line, p, span)
	}
	if err != nil {
		found := c.value
		if p != (phonecell.Parts{Number: p.Number}) && p.Number != "" {
			found = p.String()
		}
		fail(c.name, quoted(found), r.expectedNumber(p.Number, err))
		return e164.Span{}, false
	}
	if err = span.First.Dialable(); err == nil && span.Last != span.First {
		err = span.Last.Dialable()
	}
	if err != nil {
		fail(c.name, quoted(c.value), "a dialable number; "+err.Error())
		return e164.Span{}, false
	}
	if extension {
		r.warn("extension", line, func() string {
			return fmt.Sprintf("the extension in %s is ignored; only %s is used for routing", quoted(c.value), span)
		})
	}
	return span, extension
}

func (r *rowReader) expectedNumber(text string, err error) string {
	switch {
	case errors.Is(err, e164.ErrRounded):
		return "the full number. The spreadsheet rounded or hid its last digits; format the column as text and export it again"
	case errors.Is(err, e164.ErrWhichCountry):
		return wantNumber + "; for national numbers, add a country such as --country US"
	case errors.Is(err, e164.ErrRange):
		return fmt.Sprintf("a range of at most %d numbers, with the lower number first", e164.MaxSpan)
	case errors.Is(err, phonecell.ErrCountry):
		return fmt.Sprintf("a country such as GB, 44 or United Kingdom; to ignore the country column, add --map %q", r.nameOf(partCountry)+"=")
	case errors.Is(err, phonecell.ErrAreaTwice):
		return "the area code only once. The number may already include the area code, so write the full number with + and its country code"
	case errors.Is(err, phonecell.ErrSize):
		return "a range size that is a positive whole number and agrees with the end of the range"
	case errors.Is(err, phonecell.ErrSuffix):
		return "a first and a last suffix with the same number of digits, such as 10 and 49"
	case errors.Is(err, e164.ErrNational):
		return fmt.Sprintf("a complete national number, or an international number starting with +; "+
			"if part of the number is in another column, add --map \"COLUMN=%s\" or \"COLUMN=%s\"", partArea, partExchange)
	case errors.Is(err, errExtension):
		return "a complete number with its area code; this value is too short and may be an extension"
	}
	valid := 0
	for _, span := range phonecell.Find(r.planNear(r.latest), text) {
		if span.First != 0 {
			valid++
		}
	}
	switch {
	case valid > 1:
		return "one number or range in the cell; put each number in its own row"
	case valid == 1:
		return "an E.164 number with no other text in the cell"
	}
	return wantNumber
}

// checkTrunkPrefix handles a trunk zero in strict E.164, which ReadText keeps.
func (r *rowReader) checkTrunkPrefix(line int, span e164.Span, exact bool) e164.Span {
	first, ok := span.First.WithoutTrunkPrefix()
	if !ok || exact {
		return span
	}
	r.warn("trunk prefix", line, func() string {
		return fmt.Sprintf("%s has a national dialing prefix after its country code and is read as %s", span.First, first)
	})
	return e164.Span{First: first, Last: first + span.Last - span.First}
}

var (
	errExtension = errors.New("too short for a number with an area code")

	// shortRange matches 4710110-19, which is a valid number where lengths vary.
	shortRange = regexp.MustCompile(`\d0 ?- ?\d{1,3}9$`)
)

// checkNational reports the guesses that the numbering plan cannot confirm.
func (r *rowReader) checkNational(line int, p phonecell.Parts, span e164.Span) error {
	global := phonecell.IsGlobal(p.Number)
	if global && !strings.Contains(p.Number, "-") {
		return nil // nearly always
	}
	if !global && r.plan.Code == 0 && p.Country == "" && p.Area == "" {
		r.bare++
		return nil
	}
	if !global && span.First.CountryCode() != r.homeCode(p) && strings.HasPrefix(phonecell.Digits(p.Number), span.First.String()[1:]) {
		r.warn("foreign", line, func() string {
			return fmt.Sprintf("%s is not a national number and is read as %s; write foreign numbers with +", quoted(p.Number), span)
		})
	}
	plan := r.planNear(span.First)
	if !plan.VariableLength() {
		return nil
	}
	if span.First == span.Last && shortRange.MatchString(p.Number) {
		r.warn("short range", line, func() string {
			return fmt.Sprintf("%s is read as the single number %s; if it is a range, write the first and last numbers in full", quoted(p.Number), span)
		})
	}
	digits := phonecell.Digits(p.Number)
	if global || p.Area != "" || !phonecell.LacksZero(plan, digits) || strings.HasPrefix(digits, span.First.String()[1:]) {
		return nil
	}
	if !phonecell.HasDigits(digits + p.FirstSuffix) {
		return errExtension
	}
	r.warn("area code", line, func() string {
		return fmt.Sprintf("%s has no leading 0 and is read as %s; if its area code is in another column, add --map \"COLUMN=%s\"", quoted(p.Number), span, partArea)
	})
	return nil
}

// homeCode returns the country code under which a national number is read, or 0.
func (r *rowReader) homeCode(p phonecell.Parts) uint16 {
	if p.Country == "" {
		return r.plan.Code
	}
	plan, _ := phonecell.Country(p.Country)
	return plan.Code
}

// planNear returns the plan under which national numbers next to n are read.
func (r *rowReader) planNear(n e164.Number) e164.Plan {
	if n == 0 || n.CountryCode() == r.plan.Code {
		return r.plan
	}
	if n.CountryCode() != r.near.Code {
		r.near, _ = e164.PlanOfCode(fmt.Sprint(n.CountryCode()))
	}
	return r.near
}
