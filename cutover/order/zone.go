package order

import (
	"fmt"
	"strings"
	"time"
)

// abbreviations are what people write behind a time, each with a place whose
// clocks they mean, and the fixed offset that the letters stand for. Several are
// IANA names too, of zones without a summer: taken for one, EST in July is an hour
// late.
var abbreviations = map[string]struct{ place, fixed string }{
	"EST": {"America/New_York", "Etc/GMT+5"}, "EDT": {"America/New_York", "Etc/GMT+4"}, "ET": {"America/New_York", ""},
	"CST": {"America/Chicago", "Etc/GMT+6"}, "CDT": {"America/Chicago", "Etc/GMT+5"}, "CT": {"America/Chicago", ""},
	"MST": {"America/Denver", "Etc/GMT+7"}, "MDT": {"America/Denver", "Etc/GMT+6"}, "MT": {"America/Denver", ""},
	"PST": {"America/Los_Angeles", "Etc/GMT+8"}, "PDT": {"America/Los_Angeles", "Etc/GMT+7"}, "PT": {"America/Los_Angeles", ""},
	"AKST": {"America/Anchorage", "Etc/GMT+9"}, "AKDT": {"America/Anchorage", "Etc/GMT+8"}, "HST": {"Pacific/Honolulu", "Etc/GMT+10"},
	"GMT": {"Europe/London", "UTC"}, "BST": {"Europe/London", "Etc/GMT-1"}, "WET": {"Europe/Lisbon", "UTC"},
	"CET": {"Europe/Berlin", "Etc/GMT-1"}, "CEST": {"Europe/Berlin", "Etc/GMT-2"}, "MEZ": {"Europe/Berlin", "Etc/GMT-1"}, "MESZ": {"Europe/Berlin", "Etc/GMT-2"},
	"MET": {"Europe/Berlin", "Etc/GMT-1"}, "EET": {"Europe/Athens", "Etc/GMT-2"}, "EEST": {"Europe/Athens", "Etc/GMT-3"},
	"IST": {"Asia/Kolkata", ""}, "JST": {"Asia/Tokyo", "Etc/GMT-9"}, "AEST": {"Australia/Sydney", "Etc/GMT-10"}, "AEDT": {"Australia/Sydney", "Etc/GMT-11"},
}

// abbreviated refuses letters in the place of a zone, with the instants they may
// mean. GMT passes while the clocks of London show it.
func (w Wall) abbreviated(digits time.Time, offset string, zones Zones) error {
	meant, ok := abbreviations[strings.ToUpper(w.Zone)]
	if !ok {
		return nil
	}
	var choices []string
	var at []time.Time
	for _, name := range []string{meant.place, meant.fixed} {
		zone, err := zones(name)
		if name == "" || err != nil {
			continue
		}
		shown, _ := around(digits, zone)
		if len(shown) != 1 {
			choices = append(choices, name)
			continue
		}
		at = append(at, shown[0].UTC())
		choices = append(choices, fmt.Sprintf("%s (%s)", name, shown[0].UTC().Format(time.RFC3339)))
	}
	if strings.EqualFold(w.Zone, "GMT") && (offset != "" || len(at) == 2 && at[0].Equal(at[1])) {
		return nil
	}
	if len(choices) == 0 {
		choices = []string{meant.place}
	}
	return &WallError{Problem: fmt.Sprintf("%s is an ambiguous time zone abbreviation", quote(w.Zone)),
		Remedy: "use " + strings.Join(choices, " or "), Candidates: at}
}
