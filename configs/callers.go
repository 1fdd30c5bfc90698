package configs

import (
	"fmt"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
)

// Callers are numbers, and beginnings of numbers.
type Callers struct{ whole, begun map[e164.Number]struct{} }

// ReadCallers reads "+12025550199", which is one number, and "+675*", which is all that begin so.
func ReadCallers(list []string) (c Callers, err error) {
	c = Callers{whole: map[e164.Number]struct{}{}, begun: map[e164.Number]struct{}{}}
	for _, text := range list {
		number, in := text, c.whole
		if digits, ok := strings.CutSuffix(text, "*"); ok {
			// what is missing to a whole number is made up, and taken off again
			number, in = digits, c.begun
			if n := len(digits); n > 1 && n < 8 {
				number += strings.Repeat("0", 8-n)
			}
		}
		n, err := e164.Parse(number)
		if err != nil {
			return c, fmt.Errorf("%q is not a number such as +12025550199 or a prefix such as +675*", text)
		}
		for range len(number) - len(strings.TrimSuffix(text, "*")) {
			n /= 10
		}
		in[n] = struct{}{}
	}
	return c, nil
}

// Have says whether a number is one of them.
func (c *Callers) Have(n e164.Number) bool {
	if _, ok := c.whole[n]; ok || len(c.begun) == 0 {
		return ok
	}
	for ; n != 0; n /= 10 {
		if _, ok := c.begun[n]; ok {
			return true
		}
	}
	return false
}
