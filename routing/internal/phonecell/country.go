package phonecell

import (
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"github.com/speakops/sipedge/routing/e164"
)

// Country returns the numbering plan that a cell names by calling code, by ISO 3166
// code, or by the country's name in English, French, German or Spanish.
func Country(cell string) (e164.Plan, bool) {
	cell = strings.TrimSpace(cell)
	if plan, ok := e164.PlanOfCode(strings.TrimPrefix(cell, "00")); ok {
		return plan, true
	}
	if code := Digits(cell); code != "" && strings.Contains(cell, "+") {
		return e164.PlanOfCode(code) // "United Kingdom (+44)"
	}
	return e164.PlanFor(countries()[letters(cell)])
}

// countries maps names and alpha-3 codes to alpha-2 codes.
var countries = sync.OnceValue(func() map[string]string {
	all := map[string]string{
		"uk": "GB", "greatbritain": "GB", "england": "GB", "scotland": "GB", "wales": "GB", "northernireland": "GB",
		"unitedstatesofamerica": "US", "thenetherlands": "NL", "czechrepublic": "CZ", "hongkong": "HK", "uae": "AE",
	}
	for a := 'A'; a <= 'Z'; a++ {
		for b := 'A'; b <= 'Z'; b++ {
			code := string([]rune{a, b})
			region, err := language.ParseRegion(code)
			if _, known := e164.PlanFor(code); err != nil || !known {
				continue
			}
			all[letters(region.ISO3())] = code
			for _, d := range []*display.Dictionary{display.English, display.French, display.German, display.Spanish} {
				all[letters(d.Regions().Name(region))] = code
			}
		}
	}
	delete(all, "")
	return all
})

func letters(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, text)
}
