package routing

import (
	"errors"
	"strings"
	"unicode"
)

// ErrSpreadsheet says that a cell holds the error of a formula, or the signs that
// stand for a column that is too narrow, and no name.
var ErrSpreadsheet = errors.New("a spreadsheet error value, not a name")

// ParseName reads the name of a provider, a carrier or a customer as people write
// it in lists: blanks around it do not belong to it, and NULL, N/A or a dash mean
// that there is none.
func ParseName(s string) (string, error) {
	s = trim(s)
	switch {
	case s == "-", s == "–", s == "—", strings.EqualFold(s, "NULL"), strings.EqualFold(s, "N/A"):
		return "", nil
	case spreadsheetError(s):
		return "", ErrSpreadsheet
	}
	return s, nil
}

func trim(s string) string {
	if s == "" || s[0] > ' ' && s[0] < 0x7f && s[len(s)-1] > ' ' && s[len(s)-1] < 0x7f {
		return s // nearly always
	}
	return strings.TrimFunc(s, blank)
}

// blank is what nobody sees at the end of a cell.
func blank(r rune) bool {
	return unicode.IsSpace(r) || r == '\u200b' || r == '\ufeff'
}

// spreadsheetError knows #N/A, #REF!, #DIV/0!, #NAME? and their translations by
// their form, and ######## by its.
func spreadsheetError(s string) bool {
	if s == "" || s[0] != '#' {
		return false
	}
	rest := strings.TrimLeft(s, "#")
	if rest == "" {
		return len(s) > 1
	}
	letters := false
	for _, r := range rest {
		switch {
		case unicode.IsUpper(r):
			letters = true
		case !strings.ContainsRune("/0!?", r):
			return false
		}
	}
	return letters
}

// SameName says that two names mean the same provider, carrier or customer:
// capital letters and the number of blanks make no other one.
func SameName[T ~string](a, b T) bool {
	if a == b {
		return true
	}
	if !strings.ContainsFunc(string(a), unicode.IsSpace) && !strings.ContainsFunc(string(b), unicode.IsSpace) {
		return strings.EqualFold(string(a), string(b)) // nearly always: a million records are asked
	}
	x, y := strings.Fields(string(a)), strings.Fields(string(b))
	if len(x) != len(y) {
		return false
	}
	for i := range x {
		if !strings.EqualFold(x[i], y[i]) {
			return false
		}
	}
	return true
}

// WordOf is a word of the vocabulary as it is spelled there, whatever blanks,
// hyphens and capital letters somebody wrote: "FOC Confirmed" is foc_confirmed.
// Toll-free numbers have two short names of their own.
func WordOf(s string) string {
	s = trim(s)
	plain := true
	for i := 0; i < len(s); i++ {
		c := s[i]
		plain = plain && (c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '_')
	}
	if plain && s != "tfn" && s != "tollfree" {
		return s
	}
	between := func(r rune) bool { return r == '_' || r == '-' || unicode.IsSpace(r) }
	s = strings.ToLower(strings.Join(strings.FieldsFunc(s, between), "_"))
	if s == "tfn" || s == "tollfree" {
		return TollFree.String()
	}
	return s
}
