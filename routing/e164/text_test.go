package e164

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestNumbersAsPeopleWriteThem(t *testing.T) {
	for _, c := range []struct{ country, text, want string }{
		{"", "+12025550110", "+12025550110"}, {"", "+1 202 555 0110", "+12025550110"}, {"", "+1 (202) 555-0110", "+12025550110"},
		{"", "tel:+1-202-555-0110", "+12025550110"}, {"", "'+12025550110", "+12025550110"}, {"", `="+12025550110"`, "+12025550110"},
		{"", "\u202a+1\u00a0202\u2011555\u20110110\u202c", "+12025550110"}, {"", "＋１２０２５５５０１１０", "+12025550110"},
		{"", "12025550110", "+12025550110"}, {"", "12025550110.0", "+12025550110"}, {"", "0012025550110", "+12025550110"}, {"", "442071838750", "+442071838750"},
		{"", "+44 (0)20 7183 8750", "+442071838750"}, {"", "+49 (0)30 123456", "+4930123456"}, {"", "+39 (0)6 6982 1234", "+390669821234"},
		{"", "+49 030 123456", "+4930123456"}, {"", "+44 (020) 7183 8750", "+442071838750"}, {"DE", "0033 01 23 45 67 89", "+33123456789"}, {"", "+36 06 1 234 5678", "+3612345678"},
		{"", "+39 06 6982 1234", "+390669821234"}, {"", "0039 (0)6 6982 1234", "+390669821234"}, {"", "+49030123456", "+49030123456"},
		{"", "+430 555 0110", "+4305550110"}, {"DE", "033203 - 45678", "+493320345678"}, {"US", "202-555-0110 thru 0119", "+12025550110 +12025550119"},
		{"US", "(202) 555-0110", "+12025550110"}, {"US", "- (202) 555-0110", "+12025550110"}, {"US", "•\t202-555-0110", "+12025550110"}, {"US", "202.555.0110", "+12025550110"}, {"US", "2025550110", "+12025550110"}, {"US", "1-202-555-0110", "+12025550110"},
		{"US", "+442071838750", "+442071838750"}, {"GB", "020 7183 8750", "+442071838750"}, {"GB", "2071838750", "+442071838750"}, {"DE", "030/123456", "+4930123456"},
		{"", "+12025550110 - +12025550119", "+12025550110 +12025550119"}, {"", "+12025550110-+12025550119", "+12025550110 +12025550119"},
		{"", "+12025550110 – +12025550119", "+12025550110 +12025550119"}, {"", "+12025550110 to +12025550119", "+12025550110 +12025550119"},
		{"", "+12025550110-19", "+12025550110 +12025550119"}, {"US", "202-555-0110-0119", "+12025550110 +12025550119"},
		{"US", "202-555-0110 - 202-555-0119", "+12025550110 +12025550119"}, {"US", "202-555-0110-202-555-0119", "+12025550110 +12025550119"},
	} {
		plan, _ := PlanFor(c.country)
		span, err := plan.ReadText(c.text)
		if got := strings.ReplaceAll(span.String(), " - ", " "); got != c.want || err != nil {
			t.Errorf("%s %q: %s, %v, want %s", c.country, c.text, span, err, c.want)
		}
	}
	for _, c := range []struct {
		country, text string
		want          error
	}{
		{"", "1.20256E+10", ErrRounded}, {"US", "4,42079E+11", ErrRounded}, {"US", "########", ErrRounded},
		{"", "(202) 555-0110", ErrWhichCountry}, {"", "2025550110", ErrWhichCountry}, {"", "020 7183 8750", ErrWhichCountry}, {"", "4155550110", ErrWhichCountry},
		{"", "+12025550119 - +12025550110", ErrRange}, {"", "+12025550110 - +12035550110", ErrRange},
		{"US", "615-5551", ErrNational}, {"US", "-967", ErrNotE164}, {"US", "202-555-0110 ext. 12", ErrNotE164}, {"US", "1-800-FLOWERS", ErrNotE164}, {"US", "", ErrNotE164},
		{"DE", "030 123456/57", ErrNotE164}, {"US", "911", ErrEmergency}, {"", "anna", ErrNotE164},
	} {
		plan, _ := PlanFor(c.country)
		if span, err := plan.ReadText(c.text); !errors.Is(err, c.want) {
			t.Errorf("%s %q: %v, %v, want %v", c.country, c.text, span, err, c.want)
		}
	}
}

// However a number of the US is spelled, it is the same number.
func TestSpellingsMeanOneNumber(t *testing.T) {
	plan, _ := PlanFor("US")
	rapid.Check(t, func(t *rapid.T) {
		area, exchange, line := rapid.IntRange(212, 310).Draw(t, "area"), rapid.IntRange(212, 999).Draw(t, "exchange"), rapid.IntRange(0, 9999).Draw(t, "line")
		want := Number(1e10) + Number(area)*1e7 + Number(exchange)*1e4 + Number(line)
		if want.Dialable() != nil {
			return // nobody has such a number
		}
		form := rapid.SampledFrom([]string{"+1%d%d%04d", "+1 %d %d %04d", "(%d) %d-%04d", "%d.%d.%04d", "%d%d%04d", "1%d%d%04d", "tel:+1-%d-%d-%04d", " '%d-%d-%04d "}).Draw(t, "form")
		text := fmt.Sprintf(form, area, exchange, line)
		if span, err := plan.ReadText(text); err != nil || span != (Span{want, want}) {
			t.Fatalf("%q: %v, %v, want %s", text, span, err, want)
		}
	})
}

func TestPartsOfNumbers(t *testing.T) {
	for text, want := range map[string]string{"+1202": "+1202", "1202": "1202", "(202) 555": "202555", "+1 (202)": "+1202", "x12": "", "": ""} {
		if got, err := ReadPart(text); got != want || (err == nil) != (want != "") {
			t.Errorf("%q: %q, %v", text, got, err)
		}
	}
}

func FuzzReadText(f *testing.F) {
	for _, text := range []string{"+12025550110 - +12025550119", "tel:+1-202-555-0110", "1.2E+10", "+44 (0)20", "-", "=\"", "..", "(0)", "+12025550110-19"} {
		f.Add("US", text)
		f.Add("", text)
	}
	f.Fuzz(func(t *testing.T, country, text string) {
		plan, _ := PlanFor(country)
		span, err := plan.ReadText(text)
		if err == nil && (!span.First.Valid() || span.Last < span.First || span.Last-span.First >= MaxSpan) {
			t.Fatalf("%q: %v", text, span)
		}
	})
}

func TestAPlusBeforeANationalNumber(t *testing.T) {
	for _, c := range []struct {
		n    Number
		code uint16
		want Number
	}{{2025550110, 1, 12025550110}, {12025550110, 1, 0}, {442071838750, 1, 0}, {2071838750, 44, 442071838750}, {2025550110, 999, 0}, {4555550110, 0, 0}} {
		if got, ok := c.n.Domestic(c.code); got != c.want && ok || ok != (c.want != 0) {
			t.Errorf("%s at %d: %s %v", c.n, c.code, got, ok)
		}
	}
}
