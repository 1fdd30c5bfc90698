package intake

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// calendar parses the dates of one order.
type calendar struct {
	zone  string // of times that name none
	order string // of the parts of 3/4/2026: mdy, dmy, or empty to reject ambiguous dates
	now   time.Time
}

var (
	numericDate = regexp.MustCompile(`^(\d\d?)[/.-](\d\d?)[/.-](?:20)?(\d\d)( |$)`)
	zoneSuffix  = regexp.MustCompile(` ([A-Za-z_]+(?:/[\w+-]+)+|UTC)$`)
)

// zoneOf returns the IANA zone at the end of text, or "".
func zoneOf(text string) string { return strings.TrimSpace(zoneSuffix.FindString(text)) }

// iso rewrites a leading numeric date in ISO 8601 if the order of its parts is known.
func (c *calendar) iso(text string) string {
	m := numericDate.FindStringSubmatch(text)
	if m == nil || c.order == "" {
		return text
	}
	month, day := m[1], m[2]
	if c.order == "dmy" {
		month, day = day, month
	}
	return fmt.Sprintf("20%s-%02s-%02s%s%s", m[3], month, day, m[4], text[len(m[0]):])
}

// midnight returns the start of the day in UTC if text is a date without a time.
func midnight(text string) (time.Time, error) {
	return order.ParseInstant(text+" 00:00 UTC", time.LoadLocation)
}

// hasTime matches a time of day.
var hasTime = regexp.MustCompile(`(?i)\d:\d\d|\d ?[ap]\.?m\b`)

// foc parses an FOC date. clock is used if date has no time of day. An empty date is the zero Wall.
func (c *calendar) foc(date, clock string) (order.Wall, error) {
	if date == "" {
		return order.Wall{}, nil
	}
	text, zone := c.iso(date), c.zone
	if !hasTime.MatchString(text) {
		text, zone = zoneSuffix.ReplaceAllString(text, ""), cmp.Or(zoneOf(text), zone)
		if _, err := midnight(text); err != nil {
			return order.Wall{}, c.explain(date, err)
		}
		if clock == "" {
			return order.Wall{}, fmt.Errorf("%.40q has no time of day; add --foc-time 10:00, or an FOC Time column", date)
		}
		text += " " + clock
	}
	w, err := order.ParseWall(text)
	if err == nil && w.Zone == "" && zone == "" {
		if _, err := order.ParseInstant(text, time.LoadLocation); err != nil {
			return w, fmt.Errorf("%.40q has no time zone; add --zone America/Chicago, or a Time Zone column", date)
		}
	}
	if err == nil {
		w, err = order.ParseUpcoming(text, zone, c.now, time.LoadLocation)
	}
	return w, c.explain(date, err)
}

// explain mentions --date-order in an error about a numeric date.
func (c *calendar) explain(text string, err error) error {
	switch {
	case err == nil || !numericDate.MatchString(text):
		return err
	case c.order == "":
		return fmt.Errorf("%w; or add --date-order mdy or dmy", err)
	}
	return fmt.Errorf("%.40q, read with --date-order %s: %w", text, c.order, err)
}

// onDayOf parses a time. A time of day falls on the day of due, or is the next occurrence if due
// is zero. Empty text is the zero Wall.
func (c *calendar) onDayOf(due order.Wall, text string) (order.Wall, error) {
	if text == "" {
		return order.Wall{}, nil
	}
	after := c.now
	if zone, err := time.LoadLocation(due.Zone); err == nil && !due.IsZero() {
		y, m, d := due.UTC.In(zone).Date()
		after = time.Date(y, m, d, 0, 0, -1, 0, zone)
	}
	return order.ParseUpcoming(c.iso(text), cmp.Or(due.Zone, c.zone), after, time.LoadLocation)
}

// signed parses the date or time of a signature, which must not be in the future.
func (c *calendar) signed(text string) (time.Time, error) {
	at, err := midnight(c.iso(text))
	latest := c.now.Add(14 * time.Hour) // the date in the easternmost zone
	if hasTime.MatchString(text) {
		var w order.Wall
		if _, err = order.ParseWall(c.iso(text)); err == nil {
			w, err = order.ParseUpcoming(c.iso(text), cmp.Or(c.zone, "UTC"), c.now, time.LoadLocation)
		}
		at, latest = w.UTC, c.now
	}
	switch {
	case err != nil && !numericDate.MatchString(text):
		return at, fmt.Errorf("invalid date %.40q; use the form 2026-02-20", text)
	case err == nil && at.After(latest):
		return at, fmt.Errorf("%.40q is in the future", text)
	}
	return at, c.explain(text, err)
}

// wallText returns w as an order file has it, or "" if w is zero.
func wallText(w order.Wall) string { return strings.TrimSpace(w.Local + " " + w.Zone) }

// splitWindow splits a window at the slash that has a time on either side. Dates and zones
// contain slashes too.
func splitWindow(window string) (open, shut string, ok bool) {
	for i := range len(window) {
		if window[i] != '/' {
			continue
		}
		_, err1 := order.ParseWall(window[:i])
		_, err2 := order.ParseWall(window[i+1:])
		if err1 == nil && err2 == nil {
			return window[:i], window[i+1:], true
		}
	}
	return strings.Cut(window, "/")
}
