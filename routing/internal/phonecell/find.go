// Package phonecell interprets the cells of number files: it recognizes phone numbers
// in arbitrary text, and joins a number that is spread over several columns.
package phonecell

import (
	"errors"
	"iter"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/speakops/sipedge/routing/e164"
)

// minDigits is the length of the shortest phone number.
const minDigits = 7

var (
	// notPhone matches dates, times, IPv4 addresses, amounts and coordinates.
	notPhone = regexp.MustCompile(`^(` +
		`(\d\d?[-/.]\d\d?[-/.]\d\d(\d\d)?|(19|20)\d\d[-/.]\d\d?[-/.]\d\d?)(,?[ T]+\d\d?:.*)?` +
		`|(19|20)\d\d(0[1-9]|1[0-2])([0-2]\d|3[01])(T.*|([01]\d|2[0-3])[0-5]\d[0-5]\d)?` +
		`|[1-9]\d?\d?(\.\d\d?\d?){3}|\d+\.\d[1-9]|-?[1-9]\d?\d?\.\d+` +
		`)$`)
	// phoneShape matches text that is written like a phone number, even an invalid one.
	phoneShape = regexp.MustCompile(`\b\d{3}[-.]\d{4}\b|\d{3}[ )]+\d{3} \d{4}\b|\+\d[-. ()\d]{6}|^\(?0[1-9][-. ()/\d]{7}`)
	uuid       = regexp.MustCompile(`[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}`)
	extension  = regexp.MustCompile(`(?i)^(.*\d)[ ,;]*\(?(?:ext(?:ension|n)?[.=:]?|x) ?\d{1,9}\)?\s*$`)
	fillers    = strings.NewReplacer("tel:", "", "callto:", "", " to ", " ", " through ", " ", " thru ", " ", " bis ", " ")
)

// Digits returns the ASCII digits of a text.
func Digits(text string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, text)
}

// HasDigits reports whether a text has enough digits to contain a phone number.
func HasDigits(text string) bool { return countDigits(text) >= minDigits }

func countDigits(text string) (n int) {
	for i := range len(text) {
		if text[i]-'0' <= 9 {
			n++
		}
	}
	return n
}

// CutExtension removes an extension such as ";ext=12" or " x12" from a number.
func CutExtension(text string) (number string, found bool) {
	if strings.Contains(text, "x") || strings.Contains(text, "X") {
		if m := extension.FindStringSubmatch(text); m != nil {
			return m[1], true
		}
	}
	return text, false
}

// Is reports whether a whole cell is meant as a phone number or range, valid or not.
func Is(cell string) bool {
	if !HasDigits(cell) {
		return false
	}
	cell, _ = CutExtension(strings.TrimSpace(cell))
	if notPhone.MatchString(cell) || strings.Contains(cell, "\t") {
		return false
	}
	cell = fillers.Replace(strings.ToLower(cell))
	letters := 0
	for _, r := range cell {
		if unicode.IsLetter(r) {
			letters++
		}
	}
	const exponent = 1 // the E of 1.20256E+10
	return letters <= exponent && HasDigits(cell) && 2*countDigits(cell) >= utf8.RuneCountInString(cell)
}

// Find yields every phone number in a text, with the text that spells it. The span is
// zero for text that looks like a phone number but is not a valid one under the plan.
func Find(plan e164.Plan, text string) iter.Seq2[string, e164.Span] {
	return func(yield func(string, e164.Span) bool) {
		if strings.Contains(text, "E+") {
			if _, err := plan.ReadText(text); errors.Is(err, e164.ErrRounded) {
				yield(text, e164.Span{})
				return
			}
		}
		if strings.Count(text, "-") >= 4 {
			text = uuid.ReplaceAllString(text, "id")
		}
		for run := range digitRuns(strings.Map(toASCII, text)) {
			if HasDigits(run) && !findInRun(plan, run, yield) {
				return
			}
		}
	}
}

// toASCII replaces the typographic dashes and spaces that occur in phone numbers.
func toASCII(r rune) rune {
	switch {
	case r < utf8.RuneSelf:
		return r
	case unicode.Is(unicode.Pd, r) || r == '\u2212':
		return '-'
	case unicode.IsSpace(r):
		return ' '
	}
	return r
}

// digitRuns yields the runs of digits and phone number punctuation in a text, without
// the digits that belong to an identifier or a time of day.
func digitRuns(text string) iter.Seq[string] {
	isLetter := func(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }
	return func(yield func(string) bool) {
		for end := 0; end < len(text); {
			start := end
			if end++; text[start]-'0' > 9 && text[start] != '+' && text[start] != '(' {
				continue
			}
			for end < len(text) && (text[end]-'0' <= 9 || strings.IndexByte(" -./()", text[end]) >= 0) {
				end++
			}
			run := text[start:end]
			if start > 0 && isLetter(text[start-1]) && run[0]-'0' <= 9 {
				_, run, _ = strings.Cut(run, " ")
			}
			if rest := text[end:]; len(rest) > 1 && rest[0] == ':' && rest[1]-'0' <= 9 || rest != "" && isLetter(rest[0]) && rest[0]|0x20 != 'x' && !strings.HasPrefix(rest, "ext") {
				run = run[:strings.LastIndexByte(run, ' ')+1]
			}
			if !yield(strings.TrimRight(run, " -./(")) {
				return
			}
		}
	}
}

// findInRun yields the longest sequences of words that are numbers or ranges. If
// there are none, it yields a run that has the shape of a phone number.
func findInRun(plan e164.Plan, run string, yield func(string, e164.Span) bool) bool {
	const maxWords, maxDigits = 9, 30 // of a range
	words, found := strings.Fields(run), false
	for i, w := range words {
		if len(w) >= 6 && notPhone.MatchString(w) {
			words[i] = "date"
		}
	}
	for i := 0; i < len(words); i++ {
		for j := min(len(words), i+maxWords); j > i; j-- {
			text := strings.Join(words[i:j], " ")
			digits := countDigits(text)
			if digits < minDigits || digits > maxDigits {
				continue
			}
			span, err := plan.ReadText(text)
			if errors.Is(err, e164.ErrWhichCountry) && (digits == 10 || digits == 11) && text[0] != '1' {
				span = e164.Span{}
			} else if err != nil || span.First.Dialable() != nil {
				continue
			}
			if !yield(text, span) {
				return false
			}
			found, i = true, j-1
			break
		}
	}
	return found || !phoneShape.MatchString(strings.Join(words, " ")) || yield(run, e164.Span{})
}
