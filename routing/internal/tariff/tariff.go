// Package tariff classifies phone numbers by what a call to them may cost: premium rate,
// or in another country. Its tables replace libphonenumber on the call path, where the
// library would double the CPU time of a call; a test compares the two.
package tariff

import (
	"regexp"
	"strconv"
	"sync"

	"github.com/speakops/sipedge/routing/e164"
)

// premium holds the compiled premiumPatterns; each is compiled on first use.
var premium = func() map[uint16]func() *regexp.Regexp {
	m := make(map[uint16]func() *regexp.Regexp, len(premiumPatterns))
	for code, pattern := range premiumPatterns {
		m[code] = sync.OnceValue(func() *regexp.Regexp {
			return regexp.MustCompile(`^\+` + strconv.Itoa(int(code)) + `(?:` + pattern + `)$`)
		})
	}
	return m
}()

// Premium reports whether n is a premium-rate number.
func Premium(n e164.Number) bool {
	pattern := premium[n.CountryCode()]
	return pattern != nil && pattern().MatchString(n.String())
}

// Domestic reports whether a and b are in the same country. Country code 1 alone does not
// prove it: Jamaica and the United States share the code, but not the rates. Toll-free
// numbers count as domestic in both the United States and Canada.
func Domestic(a, b e164.Number) bool {
	code := a.CountryCode()
	if code == 0 || code != b.CountryCode() {
		return false
	}
	if code != 1 {
		return true
	}
	x, y := nanpCountry(a), nanpCountry(b)
	return x == y || a.TollFree() && y == "CA" || b.TollFree() && x == "CA"
}

var countryByAreaCode = func() map[int]string {
	m := map[int]string{}
	for country, areaCodes := range nanpCountries {
		for _, areaCode := range areaCodes {
			m[areaCode] = country
		}
	}
	return m
}()

func nanpCountry(n e164.Number) string {
	if country, ok := countryByAreaCode[int(n/10_000_000%1000)]; ok {
		return country
	}
	return "US"
}
