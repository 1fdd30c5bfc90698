package order

import (
	"cmp"
	"regexp"
	"strings"
	"time"
)

// The default window extends this far before and after the flip.
const (
	windowBefore = time.Hour
	windowAfter  = 4 * time.Hour
)

// DefaultWindow returns the window of a plan that specifies none: from one hour before at to four
// hours after it, widened to include the FOC. at must be resolved, and foc may be nil. The result
// is in the zone of at.
func DefaultWindow(at Wall, foc *FOC, zones Zones) (open, shut Wall) {
	first, last := at.UTC.Add(-windowBefore), at.UTC.Add(windowAfter)
	if foc != nil {
		for _, t := range []time.Time{foc.Due.UTC, foc.Until.UTC} {
			if !t.IsZero() && t.Before(first) {
				first = t
			}
			if t.After(last) {
				last = t
			}
		}
	}
	return wallAt(first, at.Zone, zones), wallAt(last, at.Zone, zones)
}

// wallAt returns the resolved wall time of t in a zone, or in UTC if the zone is unknown.
func wallAt(t time.Time, name string, zones Zones) Wall {
	t = t.UTC().Truncate(time.Second)
	if zone, err := zones(name); err == nil {
		for _, form := range []string{wallForm, offsetForm} { // the offset selects a time that occurs twice
			if w, err := (Wall{Local: t.In(zone).Format(form), Zone: name}).Resolve(zones); err == nil {
				return w
			}
		}
	}
	return Wall{Local: t.Format(wallForm), Zone: "UTC", UTC: t}
}

// timeOfDay matches "22:00" or "10 pm", followed by an optional zone.
var timeOfDay = regexp.MustCompile(`(?i)^(\d{1,2}(?::\d\d){0,2}(?: ?[ap]\.?m\.?)?)(?: +(\S+))?$`)

// ParseUpcoming parses and resolves the time of a future event. It accepts what ParseWall and
// ParseInstant do, and a time of day such as "22:00 America/Chicago", which means its next
// occurrence after now. defaultZone applies if text names none, and may be empty. The error is a
// *WallError.
func ParseUpcoming(text, defaultZone string, now time.Time, zones Zones) (Wall, error) {
	text = strings.TrimSpace(text)
	if m := timeOfDay.FindStringSubmatch(text); m != nil {
		return nextOccurrence(m[1], cmp.Or(m[2], defaultZone), now, zones)
	}
	w, err := ParseWall(text)
	if err == nil && w.Zone != "" {
		return w.Resolve(zones)
	}
	if t, err := ParseInstant(text, zones); err == nil { // it has an offset
		return wallAt(t, defaultZone, zones).Resolve(zones)
	}
	if err != nil {
		return Wall{}, err
	}
	w.Zone = defaultZone
	return w.Resolve(zones)
}

// nextOccurrence returns the first time after now at which the clocks of a zone show clock. It
// fails if a daylight saving transition skips or repeats that time.
func nextOccurrence(clock, name string, now time.Time, zones Zones) (Wall, error) {
	zone, err := zones(name)
	if err != nil {
		zone = time.UTC // Resolve reports the zone
	}
	today := now.In(zone)
	w := Wall{Local: today.Format(time.DateOnly) + " " + clock, Zone: name}
	digits, _, err := w.clock()
	if err != nil {
		return Wall{}, &WallError{Problem: quote(clock) + " is not a time of day", Remedy: "use a form such as 22:00 or 10pm"}
	}
	if digits.Format(wallForm) <= today.Format(wallForm) {
		digits = digits.AddDate(0, 0, 1)
	}
	w.Local = digits.Format(wallForm)
	return w.Resolve(zones)
}
