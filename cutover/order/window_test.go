package order

import (
	"strings"
	"testing"
	"time"
)

// eveOfDST is 18:00 in Chicago on the day before its clocks skip from 02:00 to 03:00.
var eveOfDST = time.Date(2026, 3, 8, 0, 0, 0, 0, time.UTC)

func TestParseUpcoming(t *testing.T) {
	for _, c := range []struct{ text, zone, want string }{
		{"22:00 America/Chicago", "", "2026-03-07T22:00:00 America/Chicago"},
		{"10 pm", "America/Chicago", "2026-03-07T22:00:00 America/Chicago"},
		{"18:00", "America/Chicago", "2026-03-08T18:00:00 America/Chicago"},
		{"9:30am Europe/Berlin", "America/Chicago", "2026-03-08T09:30:00 Europe/Berlin"},
		{"2026-03-03 10:00", "America/Chicago", "2026-03-03T10:00:00 America/Chicago"},
		{"2026-03-03 10:00 Europe/Berlin", "America/Chicago", "2026-03-03T10:00:00 Europe/Berlin"},
		{"2026-03-03T16:00:00.5Z", "America/Chicago", "2026-03-03T10:00:00 America/Chicago"},
		{"2026-03-03T10:00:00-06:00", "", "2026-03-03T16:00:00 UTC"},
		{"02:30", "America/Chicago", "skip"},
		{"22:00", "", "has no time zone"},
		{"22:00 CST", "", "use America/Chicago"},
		{"22:00 Mars/Base", "", "is unknown"},
		{"25:00", "UTC", "is not a time of day"},
		{"22", "UTC", "is not a time of day"},
		{"tonight", "UTC", "is not a valid date and time"},
	} {
		w, err := ParseUpcoming(c.text, c.zone, eveOfDST, time.LoadLocation)
		got := w.Local + " " + w.Zone
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("ParseUpcoming(%q, %q) = %s, want %s", c.text, c.zone, got, c.want)
		}
	}
}

func FuzzParseUpcoming(f *testing.F) {
	f.Add("22:00 America/Chicago")
	f.Add("2026-11-01T06:30:00Z")
	f.Fuzz(func(t *testing.T, text string) {
		w, err := ParseUpcoming(text, "America/Chicago", eveOfDST, time.LoadLocation)
		if err != nil {
			return
		}
		if again, err := w.Resolve(time.LoadLocation); err != nil || again != w {
			t.Errorf("%q gives %v, which resolves to %v, %v", text, w, again, err)
		}
	})
}

func TestDefaultWindow(t *testing.T) {
	wall := func(text string) Wall {
		w, err := ParseUpcoming(text, "America/Chicago", eveOfDST, time.LoadLocation)
		if err != nil {
			t.Fatal(err)
		}
		return w
	}
	for _, c := range []struct {
		at   string
		foc  *FOC
		want string
	}{
		{"2026-03-03 10:00", nil, "2026-03-03T09:00:00/2026-03-03T14:00:00"},
		{"2026-03-03 10:00", &FOC{Due: wall("2026-03-03 10:00")}, "2026-03-03T09:00:00/2026-03-03T14:00:00"},
		{"2026-03-03 10:00", &FOC{Due: wall("2026-03-03 06:00"), Until: wall("2026-03-03 20:00")}, "2026-03-03T06:00:00/2026-03-03T20:00:00"},
		{"2026-10-31 22:30", nil, "2026-10-31T21:30:00/2026-11-01T01:30:00-06:00"},
	} {
		open, shut := DefaultWindow(wall(c.at), c.foc, time.LoadLocation)
		if got := open.Local + "/" + shut.Local; got != c.want || shut.Zone != "America/Chicago" {
			t.Errorf("window for %s = %s %s, want %s", c.at, got, shut.Zone, c.want)
		}
	}
}
