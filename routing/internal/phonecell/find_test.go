package phonecell

import (
	"strings"
	"testing"

	"github.com/speakops/sipedge/routing/e164"
)

func TestFind(t *testing.T) {
	plan, _ := e164.PlanFor("US")
	for text, want := range map[string]string{
		"202-555-0140 202-555-0141":            "+12025550140, +12025550141",
		"moved 03/04/2026 (202) 555-0140.":     "+12025550140",
		"Tel:2025550140x12, +44 20 7946 0140":  "+12025550140, +442079460140",
		"sip:+12025550140@192.0.2.1:5060":      "+12025550140",
		"202-555-0140 - 202-555-0149":          "+12025550140 - +12025550149",
		"555-0140":                             "invalid 555-0140",
		"1.20256E+10":                          "invalid 1.20256E+10",
		"PN2025550140aa":                       "",
		"2026-03-01T10:00:00.123456+01:00":     "",
		"1772359200":                           "",
		"Washington, DC 20001-1234":            "",
		"38.8977123, -77.0365123":              "",
		"550e8400-e29b-41d4-a716-446655440000": "",
	} {
		var got []string
		for found, span := range Find(plan, text) {
			if span.First == 0 {
				got = append(got, "invalid "+found)
			} else {
				got = append(got, span.String())
			}
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func FuzzCells(f *testing.F) {
	f.Add("DE", "089", "7654321-0", "10", "19", "", "10")
	f.Add("US", "(202)", "555-0140 x1 +1 303", "", "", "0149", "")
	f.Fuzz(func(t *testing.T, country, area, number, firstSuffix, lastSuffix, last, size string) {
		check := func(s e164.Span) {
			if !s.First.Valid() || s.Last < s.First || s.Last-s.First >= e164.MaxSpan {
				t.Fatalf("invalid span %s", s)
			}
		}
		plan, _ := Country(country)
		for _, span := range Find(plan, number) {
			if span.First != 0 {
				check(span)
			}
		}
		if span, err := (Parts{country, area, "", number, firstSuffix, lastSuffix, last, size}).Read(plan); err == nil {
			check(span)
		}
	})
}
