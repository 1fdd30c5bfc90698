package feed

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Lists that people keep are dirty. What is wrong in them is told, with what was
// found and what was expected; where two readings exist, nothing is guessed.

// report takes one mistake of a row.
type report func(column, found, expected string)

const wantNumber = "a dialable E.164 number (+ and 7 to 15 digits, starting with the country code), such as +12025550143"

var errNoInstant = errors.New("invalid timestamp")

const (
	foundUnsaved  = "a formula without a saved value"
	expectedSaved = "its value; " + resaveWorkbook
)

// numberTypes translates the number types of other products.
var numberTypes = map[string]routing.NumberType{
	"toll": routing.Local, "geographic": routing.Local, "landline": routing.Local, "fixed": routing.Local, "fixedline": routing.Local,
	"cell": routing.Mobile, "cellular": routing.Mobile, "wireless": routing.Mobile, "freephone": routing.TollFree,
}

// numberType translates a number type. Other products use the same heading for other
// things, such as Teams for CallingPlan, so an unknown value is skipped with a warning.
// Under the exact heading number_type it remains an error.
func (r *rowReader) numberType(line int, value string) (translated string, known bool) {
	if _, err := routing.ParseNumberType(routing.WordOf(value)); err == nil || r.exact {
		return value, true
	}
	if t, ok := numberTypes[squashed(value)]; ok {
		return t.String(), true
	}
	heading := r.names[fieldNumberType]
	if heading == "" {
		return value, true
	}
	r.warn("number type", line, func() string {
		return fmt.Sprintf("%q: %s is not local, mobile or toll_free, so number_type is not set; to ignore the column, add --map %q", heading, quoted(value), heading+"=")
	})
	return "", false
}

// plainSpaces replaces no-break and other typographic spaces with ordinary ones, and
// removes the invisible characters that text copied from a web page contains.
func plainSpaces(value string) string {
	if utf8.RuneCountInString(value) == len(value) {
		return value
	}
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Zs, r):
			return ' '
		case strings.ContainsRune("\u00ad\u200b\u200e\u200f\u2060\ufeff", r):
			return -1
		}
		return r
	}, value)
}

// maxForeign is how many numbers of another country are named.
const maxForeign = 10

// looksForeign warns of numbers that are probably not what they say: a plus before
// a national number makes one of another country, and the few of another country in
// a long list of one are looked at.
func (r *rowReader) looksForeign() {
	if r.bare > 0 {
		r.note("%s: numbers without a plus sign (%d in total) were assumed to include a country code (12025550143 is read as +12025550143); for national numbers, add --country", r.file, r.bare)
	}
	var count [1000]int
	home := uint16(1)
	for i := range r.rows {
		code := r.rows[i].Number.CountryCode()
		if count[code]++; 2*count[code] > len(r.rows) {
			home = code
		}
	}
	if r.plan.Code != 0 {
		home = r.plan.Code
	}
	told := 0
	for i := range r.rows {
		n := r.rows[i].Number
		code := n.CountryCode()
		if code == home || count[code] > maxForeign && 10*count[code] > len(r.rows) {
			continue
		}
		meant, ok := n.Domestic(home)
		if !ok && (count[code] > 3 || count[home] < 50) {
			continue
		}
		if told++; told > maxForeign {
			continue
		}
		if ok {
			r.note("%s:%d: warning: %s has country code %d; did you mean %s?", r.file, r.rows[i].Line, n, code, meant)
		} else {
			r.note("%s:%d: warning: %s has country code %d, but nearly all other numbers have country code %d", r.file, r.rows[i].Line, n, code, home)
		}
	}
	if told > maxForeign {
		r.note("%s: warning: %d more numbers have an unexpected country code", r.file, told-maxForeign)
	}
}

func (c cell) revision(fail report) Expect {
	revision, err := strconv.ParseUint(c.value, 10, 53)
	if c.value != "" && (err != nil || revision == 0) {
		fail(c.name, quoted(c.value), "a revision from an export, or an empty value")
	}
	return Expect(revision)
}

// contradictions tells of fields each of which is legal, and which cannot be
// true together.
func contradictions(n *routing.Number, fail report) {
	free := n.PublicNumber.TollFree()
	american := n.PublicNumber.CountryCode() == 1
	switch {
	case n.NumberType == routing.TollFree && american && !free:
		fail(fieldNumberType, fmt.Sprintf("toll_free for %s", n.PublicNumber), "local or mobile, because the area code is not toll-free")
	case free && n.NumberType != routing.TollFree && n.NumberType != routing.NumberTypeUnknown:
		fail(fieldNumberType, fmt.Sprintf("%s for %s", n.NumberType, n.PublicNumber), "toll_free, because the area code is toll-free")
	}
	if n.NumberType == routing.TollFree && n.LRN != "" {
		fail(fieldLRN, quoted(n.LRN)+" for a toll_free number", "an empty value, because toll-free numbers have no LRN")
	}
	if n.NumberType != routing.NumberTypeUnknown && !routing.HasState(n.NumberType, n.PortingState) {
		fail(fieldPortingState, fmt.Sprintf("%s for a %s number", n.PortingState, n.NumberType), "a porting state that is valid for this number type")
	}
	if err := n.Override.Check(); err != nil {
		fail(fieldOverride, err.Error(), named[fieldOverride].want)
	} else if n.Override != (routing.Override{}) && n.Override.Kind == routing.OverrideNone {
		fail(fieldOverride, "no value in a row with other override values", named[fieldOverride].want)
	}
}

// running makes an override that was written down while it ran one that the store can
// take: it goes on where it runs, and begins anywhere else as soon as every edge can
// know. One that has ended since says nothing.
func (r *rowReader) running(line int, o *routing.Override, set []string) []string {
	if r.opts.Now.IsZero() || o.From.IsZero() || o.From.After(r.opts.Now) {
		return set
	}
	over := !o.Until.After(r.opts.Now)
	if over {
		r.over = append(r.over, line)
	}
	kept := set[:0]
	for i := 0; i < len(set); i += 2 {
		if set[i] != fieldOverrideFrom && (!over || !strings.HasPrefix(set[i], fieldOverride)) {
			kept = append(kept, set[i], set[i+1])
		}
	}
	return kept
}

// western says what to do about a text in an old code page, and how it reads in the
// most common one: only its author knows whether that is right.
func western(value string) string {
	read, err := charmap.Windows1252.NewDecoder().String(value)
	if err != nil || !utf8.ValidString(read) {
		return "a file saved as \"CSV UTF-8\""
	}
	return fmt.Sprintf("UTF-8; if the text should read %s, add --encoding windows-1252; otherwise set --encoding to the file's encoding, or save the file as \"CSV UTF-8\"", quoted(read))
}

// garbled tells of text whose UTF-8 somebody opened as Windows-1252, as Excel does with
// CSV: "CafÃ©" was "Café".
func (r *rowReader) garbled(line int, c cell) {
	if utf8.RuneCountInString(c.value) == len(c.value) {
		return // nearly always
	}
	meant, err := charmap.Windows1252.NewEncoder().String(c.value)
	if err != nil || !utf8.ValidString(meant) {
		return
	}
	if r.spoilt++; r.spoilt == 1 {
		r.note("%s:%d: warning: %s: did you mean %q instead of %q? Excel can garble text when it opens a CSV file directly; to edit in Excel, export to .xlsx", r.file, line, c.name, meant, c.value)
	}
}

// foundOf says what a cell held, as far as the error does not say it better.
func foundOf(value string, err error) string {
	var text *TextError
	switch {
	case errors.As(err, &text):
		return text.Found
	case errors.Is(err, routing.ErrSpreadsheet):
		return quoted(value) + ", " + err.Error()
	}
	return quoted(value)
}

func expectedOf(f *field, err error) string {
	var word *routing.WordError
	var wall *order.WallError
	switch {
	case errors.As(err, &word):
		return "one of " + strings.Join(word.Known, ", ")
	case errors.As(err, &wall):
		return f.want + "; " + wall.Remedy
	case errors.Is(err, routing.ErrSpreadsheet):
		return "a name or an empty value"
	}
	return f.want
}

// quoted is a value cut short, on one line, that cannot be mistaken for ours.
func quoted(value string) string {
	if value == "" {
		return "nothing"
	}
	const most = 40
	if len(value) <= most {
		return strconv.Quote(value)
	}
	cut := most
	for cut > 0 && !utf8.RuneStart(value[cut]) {
		cut--
	}
	return fmt.Sprintf("%q... (%d bytes)", value[:cut], len(value))
}
