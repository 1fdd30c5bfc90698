package order

import (
	"cmp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/speakops/sipedge/routing"
)

// DisplayNumber formats a number for a customer: (202) 555-0100 in North America, otherwise E.164.
func DisplayNumber(n routing.PublicNumber) string {
	s := n.String()
	if len(s) != len("+12025550100") || s[1] != '1' {
		return s
	}
	return "(" + s[2:5] + ") " + s[5:8] + "-" + s[8:]
}

// DisplayProvider formats a provider's ID for a customer by capitalizing it.
func DisplayProvider(p routing.ProviderID) string {
	first, size := utf8.DecodeRuneInString(string(p))
	if size == 0 {
		return ""
	}
	return string(unicode.ToUpper(first)) + string(p[size:])
}

// DisplayDate is an FOC date formatted for a customer, in the zone in which it was entered.
type DisplayDate struct {
	Day  string // Tuesday, March 3, 2026
	Time string // 10:00 AM, or a range; empty for a whole day
	Zone string // Central Time, or an IANA name; empty for a whole day
}

var zoneNames = map[string]string{
	"America/New_York": "Eastern Time", "America/Detroit": "Eastern Time", "America/Toronto": "Eastern Time",
	"America/Chicago": "Central Time", "America/Winnipeg": "Central Time",
	"America/Denver": "Mountain Time", "America/Edmonton": "Mountain Time", "America/Phoenix": "Arizona Time",
	"America/Los_Angeles": "Pacific Time", "America/Vancouver": "Pacific Time",
	"America/Anchorage": "Alaska Time", "Pacific/Honolulu": "Hawaii Time", "UTC": "UTC",
}

// NewDisplayDate formats the window from due to until. until may be zero.
func NewDisplayDate(due, until Wall) DisplayDate {
	const day, hour = "Monday, January 2, 2006", "3:04 PM"
	from, _, err := due.clock()
	if err != nil {
		return DisplayDate{Day: due.String()}
	}
	zone := func(w Wall) string { return cmp.Or(zoneNames[w.Zone], "("+strings.ReplaceAll(w.Zone, "_", " ")+")") }
	d := DisplayDate{from.Format(day), from.Format(hour), zone(due)}
	switch to, _, err := until.clock(); {
	case err != nil:
	case until.Zone != due.Zone:
		d.Time, d.Zone = d.Time+" "+d.Zone+" to "+to.Format(day+", "+hour), zone(until)
	case to.Format(day) != d.Day:
		d.Time += " to " + to.Format(day+", "+hour)
	case from.Format(time.TimeOnly) == "00:00:00" && to.Format(time.TimeOnly) == "23:59:59":
		d.Time, d.Zone = "", ""
	default:
		d.Time += " to " + to.Format(hour)
	}
	return d
}

func (d DisplayDate) String() string {
	if d.Time == "" {
		return d.Day
	}
	return d.Day + ", " + d.Time + " " + d.Zone
}
