package sheet

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// formatDigits applies a custom number format to a whole number if the format adds
// digits or a plus sign, as "(202) "000-0000 does, or has conditions. excelize renders
// these incorrectly. It returns false for all other formats and values.
func formatDigits(format, value string) (string, bool) {
	if !strings.ContainsAny(format, `+123456789"\<>`) {
		return "", false
	}
	f, err := strconv.ParseFloat(value, 64)
	if err != nil || f < 0 || f >= 1e15 || f != float64(int64(f)) {
		return "", false
	}
	tokens := section(formatToken.FindAllString(format, -1), f)
	first := slices.IndexFunc(tokens, isPlaceholder)
	if first < 0 {
		return "", false
	}
	// Placeholders are filled from the right, and the first takes all remaining digits.
	digits, adds := strconv.FormatInt(int64(f), 10), strings.ContainsAny(format, "<>")
	for i, t := range slices.Backward(tokens) {
		switch {
		case isPlaceholder(t) && digits == "":
			tokens[i] = strings.Trim(t, "#?")
		case i == first:
			tokens[i] = digits
		case isPlaceholder(t):
			tokens[i], digits = digits[len(digits)-1:], digits[:len(digits)-1]
		case strings.Contains("[_*", t[:1]):
			tokens[i] = "" // color, condition or padding
		case t[0] == '"' || t[0] == '\\' || strings.Contains("+-()/ 123456789", t):
			tokens[i] = strings.Trim(t, `"\`)
			adds = adds || strings.ContainsAny(t, "+0123456789")
		default:
			return "", false // a date, a decimal or an exponent
		}
	}
	return strings.Join(tokens, ""), adds
}

var (
	formatToken = regexp.MustCompile(`"[^"]*"|\[[^\]]*\]|[\\_*].|(?i:general)|.`)
	condition   = regexp.MustCompile(`^\[([<>=]+)(\d+)\]$`)
)

func isPlaceholder(token string) bool {
	return token == "0" || token == "#" || token == "?" || strings.EqualFold(token, "general")
}

// section returns the first semicolon-separated section of a format whose condition,
// such as [<=9999999], holds for a value.
func section(tokens []string, value float64) []string {
	start, holds := 0, true
	for i, t := range tokens {
		if t == ";" {
			if holds {
				return tokens[start:i]
			}
			start, holds = i+1, true
		} else if t[0] != '[' {
			continue
		} else if c := condition.FindStringSubmatch(t); c != nil {
			limit, _ := strconv.ParseFloat(c[2], 64)
			holds = value < limit && strings.Contains(c[1], "<") || value > limit && strings.Contains(c[1], ">") || value == limit && strings.Contains(c[1], "=")
		}
	}
	return tokens[start:]
}
