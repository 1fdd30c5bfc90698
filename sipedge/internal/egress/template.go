package egress

import "strings"

// Template is text with the placeholders {number}, {destination}, {caller} and {customer}.
// Any other text, including other braces, is literal.
type Template string

// values are the replacements for one call, in the order of placeholders.
type values [len(placeholders)]string

var placeholders = [...]string{"{number}", "{destination}", "{caller}", "{customer}"}

// IsConstant reports whether t has no placeholder.
func (t Template) IsConstant() bool {
	for _, p := range placeholders {
		if strings.Contains(string(t), p) {
			return false
		}
	}
	return true
}

// append appends t with its placeholders replaced. Replacements are percent-encoded, which
// is safe in a URI, a parameter and a quoted string alike.
func (t Template) append(dst []byte, v *values) []byte {
next:
	for rest := string(t); rest != ""; {
		for i, p := range placeholders {
			if after, ok := strings.CutPrefix(rest, p); ok {
				dst, rest = appendEscaped(dst, v[i]), after
				continue next
			}
		}
		dst, rest = append(dst, rest[0]), rest[1:]
	}
	return dst
}

func appendEscaped(dst []byte, s string) []byte {
	const hex = "0123456789ABCDEF"
	for i := range len(s) {
		switch c := s[i]; {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9', strings.IndexByte("+-._~", c) >= 0:
			dst = append(dst, c)
		default:
			dst = append(dst, '%', hex[c>>4], hex[c&15])
		}
	}
	return dst
}
