package console

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"
)

func TestLocalize(t *testing.T) {
	clk := clock{time.Date(2026, 3, 3, 15, 0, 0, 0, time.UTC), chicago}
	for text, want := range map[string]string{
		"since 2026-03-03T16:00:05.123Z.":                      "since 10:00:05 AM CST.",
		"at 2026-03-03 10:00 America/Chicago (16:00Z), then":   "at 10:00 AM CST, then",
		"at 2026-03-04 11:00 America/New_York (16:00Z)":        "at Mar 4, 10:00 AM CST (11:00 AM EST)",
		"2026-03-03 22:00 America/Chicago (2026-03-04 04:00Z)": "10:00 PM CST",
		"until 2027-07-01 16:00 UTC":                           "until Jul 1, 2027, 11:00 AM CDT",
		"cutoverctl move c-7 --at 2026-03-03T16:00:00Z":        "cutoverctl move c-7 --at 2026-03-03T16:00:00Z",
		"2026-03-03 10:00 Nowhere/Land":                        "2026-03-03 10:00 Nowhere/Land",
	} {
		if got := clk.localize(text); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func FuzzLocalize(f *testing.F) {
	f.Add("at 2026-03-03 10:00 America/Chicago (16:00Z) or 2026-03-03T16:00:05Z")
	clk := clock{time.Date(2026, 3, 3, 15, 0, 0, 0, time.UTC), chicago}
	f.Fuzz(func(t *testing.T, text string) {
		if got := clk.localize(text); !apiTime.MatchString(text) && got != text {
			t.Errorf("%q has no time, but became %q", text, got)
		}
	})
}

func TestOneZoneOnEveryPage(t *testing.T) {
	d := newDesk()
	open, tokens, _, _ := served(t, d)
	b := open()
	b.login(tokens["anna"])
	if code, _, _ := b.post(b.at, "/console/zone", url.Values{"zone": {"Mars/Base"}}); code != http.StatusUnprocessableEntity {
		t.Errorf("an unknown zone: status %d", code)
	}
	b.post(b.at, "/console/zone", url.Values{"zone": {"Asia/Tokyo"}})
	want := d.cutover.Steps[0].At.UTC().Add(9 * time.Hour).Format("3:04")
	for _, path := range []string{"", "orders?view=all", "orders/o-7", "cutovers/c-7"} {
		if _, page, _ := b.get(Prefix + path); !strings.Contains(page, want) || !strings.Contains(page, "M JST") || strings.Contains(page, "M UTC") {
			t.Errorf("%s does not show the flip at %s JST:\n%s", path, want, page)
		}
	}
}
