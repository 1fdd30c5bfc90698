package order

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Dates come as letters, portals and spreadsheets have them: "3/14/2026 10:00 AM",
// "Tuesday, March 3, 2026 at 10:00". What has one reading is taken; otherwise every
// reading is told and none is chosen.

var half = regexp.MustCompile(`(?i)^[ap]\.?m\.?$`)

// timeAtEnd finds hours, minutes, seconds, am or pm, and an offset.
var timeAtEnd = regexp.MustCompile(`(?i)(?:[ ,T]|\bat\b)+(\d{1,2})(?::(\d\d)(?::(\d\d)(?:\.0+)?)?)? ?([ap]\.?m\.?)? ?(Z|[+-]\d\d(?::?\d\d)?)?$`)

// spoken is the digits of a time as if they were UTC, and the offset behind them.
func spoken(text string) (digits time.Time, offset string, err error) {
	if days, err := strconv.ParseFloat(text, 64); err == nil && days > 36526 && days < 80000 {
		since := time.Duration(days * 24 * float64(time.Hour)).Round(time.Second) // as a workbook counts, from 1900 or 1904
		return digits, "", severalReadings(text, []time.Time{time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC).Add(since), time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC).Add(since)})
	}
	m := timeAtEnd.FindStringSubmatch(text)
	if m == nil {
		return digits, "", noTime(text)
	}
	hour, _ := strconv.Atoi(m[1])
	minute, _ := strconv.Atoi(m[2])
	second, _ := strconv.Atoi(m[3])
	noon := strings.ToLower(m[4])
	if noon == "" && m[2] == "" || noon != "" && (hour < 1 || hour > 12) || hour > 23 || minute > 59 || second > 59 {
		return digits, "", noTime(text)
	}
	if noon != "" {
		hour %= 12
	}
	if strings.HasPrefix(noon, "p") {
		hour += 12
	}
	parts := strings.FieldsFunc(strings.ToLower(strings.TrimSuffix(text, m[0])), func(r rune) bool { return strings.ContainsRune(" ,-/.", r) })
	weekday := ""
	if len(parts) == 4 {
		weekday, parts = parts[0], parts[1:]
	}
	all := datesOf(parts)
	for i := range all {
		all[i] = all[i].Add(time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute + time.Duration(second)*time.Second)
	}
	switch {
	case len(all) == 0:
		return digits, "", noTime(text)
	case len(all) > 1:
		return digits, "", severalReadings(text, all)
	case !begins(all[0].Weekday(), weekday):
		return digits, "", &WallError{Problem: quote(text) + " is a " + all[0].Weekday().String(), Remedy: "correct the date or the day of the week"}
	}
	return all[0], offsetOf(m[5]), nil
}

func noTime(text string) *WallError {
	return &WallError{Problem: quote(text) + " is not a valid date and time",
		Remedy: "use a date, time and time zone, such as 2026-03-03T10:00 America/Chicago"}
}

func severalReadings(text string, all []time.Time) *WallError {
	words := make([]string, len(all))
	for i, t := range all {
		words[i] = t.Format(wallForm)
	}
	return &WallError{Problem: quote(text) + " is ambiguous", Remedy: "use " + strings.Join(words, " or ")}
}

// offsetOf spells Z, +0000 and -05 as +00:00 and -05:00.
func offsetOf(s string) string {
	switch {
	case strings.EqualFold(s, "Z"):
		return "+00:00"
	case len(s) == len("-05"):
		return s + ":00"
	case len(s) == len("-0500"):
		return s[:3] + ":" + s[3:]
	}
	return s
}

// datesOf is every day that three parts may mean: year, month and day, or the year
// behind the two in either order.
func datesOf(parts []string) (all []time.Time) {
	if len(parts) != 3 {
		return nil
	}
	whole := slices.ContainsFunc(parts, func(p string) bool { return len(p) == 4 && p[0] <= '9' }) // the year, in four digits
	for _, at := range [][3]int{{0, 1, 2}, {2, 0, 1}, {2, 1, 0}} {
		year, month, day := parts[at[0]], monthOf(parts[at[1]]), strings.TrimRight(parts[at[2]], "stndrh")
		y, err1 := strconv.Atoi(year)
		d, err2 := strconv.Atoi(day)
		if err1 != nil || err2 != nil || whole && len(year) != 4 || !whole && len(year) != 2 {
			continue
		}
		years := []int{y}
		if !whole {
			years = []int{2000 + y}
		}
		if !whole && y >= 70 {
			years = append(years, 1900+y)
		}
		for _, y := range years {
			t := time.Date(y, month, d, 0, 0, 0, 0, time.UTC)
			if t.Month() == month && t.Day() == d && !slices.ContainsFunc(all, t.Equal) {
				all = append(all, t)
			}
		}
	}
	return all
}

// monthOf reads 3, mar and march; 0 is none.
func monthOf(s string) time.Month {
	if n, err := strconv.Atoi(s); err == nil {
		return time.Month(n)
	}
	for m := time.January; m <= time.December; m++ {
		if len(s) >= 3 && begins(m, s) {
			return m
		}
	}
	return 0
}

// begins says that the name of a month or a day begins so.
func begins(name fmt.Stringer, s string) bool {
	return strings.HasPrefix(strings.ToLower(name.String()), s)
}
