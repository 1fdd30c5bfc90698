package e164

import (
	"bytes"
	"errors"
	"math/bits"
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// Span is a number, or all numbers from one to another; both ends belong to it.
type Span struct{ First, Last Number }

// String is as ReadText reads it.
func (s Span) String() string {
	if s.First == s.Last {
		return s.First.String()
	}
	return s.First.String() + " - " + s.Last.String()
}

// MaxSpan is how many numbers a range may have: as many as an order.
const MaxSpan = 100_000

// What is wrong with a text that means a number, beside ErrNotE164.
var (
	// ErrRounded says that a spreadsheet shows something else than the number.
	ErrRounded = errors.New("a number whose last digits were rounded or hidden by a spreadsheet")
	// ErrWhichCountry says that digits are national ones, and nobody said whose.
	ErrWhichCountry = errors.New("a national number with no country specified")
	// ErrRange says that a range is backwards, too long, or of two kinds of numbers.
	ErrRange = errors.New("not a valid range (lower number first, at most 100,000 numbers)")
)

// ReadText reads a number or a range as people write them in lists, mails and
// spreadsheets. It understands what Normalise does, and besides tel:, apostrophes,
// characters that nobody sees, other dashes, "(0)" behind a country code and a
// decimal point with nothing behind it. Digits without a plus are a number of the
// plan's country; under the zero Plan they must begin with a country code and be
// more than ten, for most national numbers are ten at most. A trunk prefix after
// the country code is dropped, except in the strict form, which always names exactly
// that number so that any stored record can be addressed.
func (p Plan) ReadText(text string) (Span, error) {
	if n, err := Parse(text); err == nil {
		return Span{n, n}, nil
	}
	s := plain(text)
	if rounded(s) {
		return Span{}, ErrRounded
	}
	// What stands around a dash between blanks is a range when both are numbers.
	for _, between := range [...]string{" - ", " to ", " through ", " thru ", "..", " bis "} {
		if from, to, ok := strings.Cut(s, between); ok && len(keepDigits(from)) >= 7 { // not an area code
			if first, err := p.one(from); err == nil {
				if span, ok := p.hyphened(from, to); ok && between != " - " {
					return spanned(span.First, span.Last)
				}
				if last, err := p.one(to); err == nil {
					return spanned(first, last)
				}
			}
		}
	}
	n, err := p.one(s)
	if err == nil && n.Dialable() == nil {
		return Span{n, n}, nil
	}
	if i := strings.LastIndexByte(s, '-'); i > 0 {
		if span, ok := p.hyphened(s[:i], s[i+1:]); ok {
			return spanned(span.First, span.Last)
		}
		// "202-555-0110-202-555-0119" has its middle elsewhere.
		for i := strings.IndexByte(s, '-'); i >= 0 && i < len(s); i++ {
			if s[i] != '-' {
				continue
			}
			first, err1 := p.one(s[:i])
			last, err2 := p.one(s[i+1:])
			if err1 == nil && err2 == nil && first.Dialable() == nil && last.Dialable() == nil {
				return spanned(first, last)
			}
		}
	}
	return Span{n, n}, err
}

// hyphened reads "+1 202 555 0110-0119": behind the last hyphen stand the last
// digits of the other end.
func (p *Plan) hyphened(from, to string) (Span, bool) {
	first, err := p.one(from)
	to = strings.TrimSpace(to)
	if err != nil || first.Dialable() != nil || len(to) < 2 || len(to) > 4 {
		return Span{}, false
	}
	unit, last := Number(1), Number(0)
	for i := range len(to) {
		if to[i] < '0' || to[i] > '9' {
			return Span{}, false
		}
		unit, last = unit*10, last*10+Number(to[i]-'0')
	}
	return Span{first, first/unit*unit + last}, true
}

func spanned(first, last Number) (Span, error) {
	digits := func(n Number) int { return len(n.String()) }
	if last < first || last-first >= MaxSpan || digits(first) != digits(last) {
		return Span{}, ErrRange
	}
	return Span{first, last}, nil
}

// one reads a single number of plain text.
func (p *Plan) one(s string) (Number, error) {
	s = strings.TrimSpace(s)
	for _, scheme := range [...]string{"tel:", "callto:"} {
		if len(s) > len(scheme) && strings.EqualFold(s[:len(scheme)], scheme) {
			s = strings.TrimSpace(s[len(scheme):])
		}
	}
	if whole, ok := strings.CutSuffix(strings.TrimRight(s, "0"), "."); ok && strings.HasSuffix(s, "0") && onlyDigits(strings.TrimPrefix(whole, "+")) {
		s = whole // 12025550143.0 is what some programs make of a column of numbers
	}
	global := strings.HasPrefix(s, "+") || strings.HasPrefix(s, "00")
	if before, after, ok := strings.Cut(s, "(0)"); ok && global {
		s = before + after
		if code := exactly([]byte(strings.TrimPrefix(keepDigits(before), "00"))); code != nil && code.Trunk != "0" {
			s = before + "0" + after // Italy's numbers keep theirs
		}
	}
	if i := strings.LastIndexByte(s, '/'); i >= 0 && len(keepDigits(s[i:])) < 4 {
		return 0, ErrNotE164 // 123456/57 are two numbers, 030/123456 is one
	}
	s = strings.ReplaceAll(s, "/", " ")
	if strings.HasPrefix(s, "-") || strings.ContainsAny(s, ";%") {
		return 0, ErrNotE164 // a formula made it negative, or it is an extension's
	}
	if n, ok := withTrunkPrefix(s); ok {
		return n, nil
	}
	bare := !global && p.Code == 0
	d, err := p.Normalise([]byte(s))
	switch {
	case bare && (err == nil || err == ErrNational) && (len(keepDigits(s)) <= 10 || d.Number.Dialable() != nil):
		return 0, ErrWhichCountry
	case err != nil:
		return 0, err
	case !global && d.Number < 1e10 && d.Number.CountryCode() != p.Code && keepDigits(s) == d.Number.String()[1:]:
		return 0, ErrNational // 615-5551 lacks its area code; it is not +61 55551
	}
	return d.Number, nil
}

var codeThenZero = regexp.MustCompile(`^(\(?\+ ?\d{1,3}[-.() ]+0|00)[-.() \d]+$`)

// withTrunkPrefix reads an international number that has a trunk zero after its
// country code. After a plus the code must be set apart: +430 555 0110 is more likely
// a US number with a stray plus.
func withTrunkPrefix(s string) (Number, bool) {
	if !strings.Contains(s, "+") && !strings.HasPrefix(s, "00") {
		return 0, false
	}
	n, _ := Parse("+" + strings.TrimPrefix(keepDigits(s), "00"))
	fixed, ok := n.WithoutTrunkPrefix()
	if !ok || !codeThenZero.MatchString(s) {
		return 0, false
	}
	code := strconv.Itoa(int(n.CountryCode()))
	return fixed, s[0] == '0' || !strings.Contains(s, "+"+code+"0")
}

// plain takes away what a text has only for the eye or for a spreadsheet.
func plain(text string) string {
	s := strings.Map(func(r rune) rune {
		switch {
		case r >= '！' && r <= '～':
			return r - '！' + '!' // the wide forms of East Asian keyboards
		case r >= '\u2010' && r <= '\u2015' || r == '\u2212':
			return '-'
		case unicode.IsSpace(r):
			return ' '
		case unicode.Is(unicode.Cf, r):
			return -1 // directions and joiners, which contact lists leave behind
		}
		return r
	}, text)
	s = strings.TrimSpace(s)
	if inner, ok := strings.CutPrefix(s, `="`); ok {
		s = strings.TrimSuffix(inner, `"`)
	}
	for _, bullet := range [...]string{"- ", "* ", "• ", "· "} {
		s = strings.TrimPrefix(s, bullet)
	}
	return strings.Trim(s, " '`\"‘’")
}

// rounded knows 1.20256E+10, also with a comma, and ########.
func rounded(s string) bool {
	if s != "" && strings.Trim(s, "#") == "" {
		return true
	}
	mantissa, exponent, ok := strings.Cut(strings.ToUpper(s), "E")
	if !ok {
		return false
	}
	mantissa = strings.NewReplacer(".", "", ",", "").Replace(strings.TrimLeft(mantissa, "+-"))
	return onlyDigits(mantissa) && onlyDigits(strings.TrimLeft(exponent, "+-"))
}

func onlyDigits(s string) bool { return s != "" && len(keepDigits(s)) == len(s) }

func keepDigits(s string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, s)
}

// ReadPart reads the beginning or the end of a number for a search: digits, with a
// plus where the text has one.
func ReadPart(text string) (string, error) {
	s := plain(text)
	digits := keepDigits(s)
	if digits == "" || strings.Trim(s, "+0123456789-.()/ ") != "" {
		return "", ErrNotE164
	}
	if strings.HasPrefix(s, "+") {
		return "+" + digits, nil
	}
	return digits, nil
}

// Domestic is the number that the digits of n are as a national number of a country
// code: +2025550110 was meant to be +12025550110 when somebody put a plus before
// what they dial at home.
func (n Number) Domestic(code uint16) (Number, bool) {
	if int(code) >= len(codes) || codes[code].Code == 0 {
		return 0, false
	}
	var room [20]byte
	digits := n.AppendDigits(room[:0])
	if !codes[code].isUsual(digits) {
		return 0, false
	}
	meant, ok := codes[code].join(digits)
	return meant, ok && meant.Dialable() == nil
}

// WithoutTrunkPrefix returns n without a trunk zero after its country code, as in
// +49 030 123456. It returns false if there is none, or if the zero is part of the
// number, as in Italy.
func (n Number) WithoutTrunkPrefix() (Number, bool) {
	var room [20]byte
	code, national := split(n.AppendDigits(room[:0]))
	if code == nil || national[0] != '0' || !strings.HasPrefix(code.Trunk, "0") {
		return n, false
	}
	rest, ok := bytes.CutPrefix(national, []byte(code.Trunk))
	if !ok || !code.isUsual(rest) || rest[0] == '0' {
		return n, false
	}
	if fixed, ok := code.join(rest); ok {
		return fixed, true
	}
	return n, false
}

// VariableLength reports whether the country's numbers vary so much in length that a
// number without its area code can pass for a complete one, as in Germany.
func (p Plan) VariableLength() bool { return bits.OnesCount16(p.usual) > 2 }
