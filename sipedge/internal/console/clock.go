package console

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// zoneCookie holds the viewer's IANA time zone. console.js initializes it from the browser.
const zoneCookie = "sipedge_zone"

// inputTime is the layout of a datetime-local input.
const inputTime = "2006-01-02T15:04"

// clock formats times in the viewer's time zone. Every result includes the zone's label.
type clock struct {
	now  time.Time
	zone *time.Location
}

// zoneOf returns the viewer's time zone, or UTC if it is unset or unknown.
func zoneOf(r *http.Request) *time.Location {
	cookie, err := r.Cookie(zoneCookie)
	if err != nil || cookie.Value == "Local" {
		return time.UTC
	}
	return brief.ZoneOf(cookie.Value)
}

// setZone stores the viewer's time zone.
func (c *Console) setZone(v *visit) error {
	name := v.value("zone")
	if _, err := time.LoadLocation(name); err != nil || name == "" || name == "Local" {
		return invalid("%.60q is not a time zone. Use an IANA name such as America/Chicago.", name)
	}
	http.SetCookie(v.w, &http.Cookie{Name: zoneCookie, Value: name, Path: Prefix, MaxAge: 365 * 24 * 60 * 60, SameSite: http.SameSiteLaxMode})
	c.redirect(v, within(v.value("back")))
	return nil
}

var commonZones = []string{
	"America/New_York", "America/Chicago", "America/Denver", "America/Phoenix", "America/Los_Angeles", "America/Anchorage", "Pacific/Honolulu",
	"America/Halifax", "America/Puerto_Rico", "America/Sao_Paulo", "UTC", "Europe/London", "Europe/Berlin", "Europe/Athens", "Asia/Kolkata", "Asia/Manila",
	"Asia/Tokyo", "Australia/Sydney",
}

// zoneOptions returns the common time zones and the given ones.
func zoneOptions(also ...string) (options []option) {
	names := slices.Clone(commonZones)
	for _, name := range also {
		if name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	for _, name := range names {
		options = append(options, option{name, brief.Plain(name)})
	}
	return options
}

// label returns the abbreviation of the zone at t, such as CST, or else its offset.
func (c clock) label(t time.Time) string {
	name, _ := t.In(c.zone).Zone()
	if strings.HasPrefix(name, "+") || strings.HasPrefix(name, "-") {
		return "UTC" + name
	}
	return name
}

// daysTo returns the number of calendar days from today to t.
func (c clock) daysTo(t time.Time) int {
	midnight := func(t time.Time) time.Time {
		y, m, d := t.In(c.zone).Date()
		return time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
	}
	return int(midnight(t).Sub(midnight(c.now)) / (24 * time.Hour))
}

// date returns "Dec 28", with the year if t is more than six months away.
func (c clock) date(t time.Time) string {
	if t.Sub(c.now).Abs() > 183*24*time.Hour {
		return t.In(c.zone).Format("Jan 2, 2006")
	}
	return t.In(c.zone).Format("Jan 2")
}

// timeOfDay returns "5:00 PM CST", with seconds unless they are zero.
func (c clock) timeOfDay(t time.Time) string {
	if t.Second() == 0 {
		return t.In(c.zone).Format("3:04 PM ") + c.label(t)
	}
	return t.In(c.zone).Format("3:04:05 PM ") + c.label(t)
}

// at formats t for a sentence or a log. It omits today's date.
func (c clock) at(t time.Time) string {
	if c.daysTo(t) == 0 {
		return c.timeOfDay(t)
	}
	return c.date(t) + ", " + c.timeOfDay(t)
}

// scheduled formats t for a schedule: "Today 5:00 PM CST" or "Mon Dec 28, 10:00 AM CST".
func (c clock) scheduled(t time.Time) string {
	if day, ok := map[int]string{-1: "Yesterday ", 0: "Today ", 1: "Tomorrow "}[c.daysTo(t)]; ok {
		return day + c.timeOfDay(t)
	}
	return t.In(c.zone).Format("Mon ") + c.at(t)
}

// inOrderZone formats t in an order's zone. It returns "" if the viewer's clock shows the same.
func (c clock) inOrderZone(t time.Time, zone string) string {
	other := clock{c.now, brief.ZoneOf(zone)}
	here, there := t.In(c.zone), t.In(other.zone)
	switch {
	case zone == "" || here.Format(time.DateTime) == there.Format(time.DateTime):
		return ""
	case here.Day() != there.Day():
		return there.Format("Mon ") + other.timeOfDay(t)
	}
	return other.timeOfDay(t)
}

// both is like at, and adds the time in an order's zone if that differs.
func (c clock) both(t time.Time, zone string) string {
	if other := c.inOrderZone(t, zone); other != "" {
		return c.at(t) + " (" + other + ")"
	}
	return c.at(t)
}

// apiTime matches the forms in which the API's messages contain a time, and a flag before it.
var apiTime = regexp.MustCompile(`(--[a-z]+[ =]"?)?\b(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d(?::\d\d)?)(?:\.\d+)?(?:Z| (UTC|\w+(?:/[\w+-]+)+)(?: \([\d :.T-]+Z\))?)`)

// localize converts the times in a message of the API to the viewer's zone. It leaves the
// arguments of commands alone.
func (c clock) localize(text string) string {
	return apiTime.ReplaceAllStringFunc(text, func(s string) string {
		m := apiTime.FindStringSubmatch(s)
		t, err := order.ParseInstant(m[2]+" "+m[3]+" "+cmp.Or(m[4], "UTC"), time.LoadLocation)
		if err != nil || m[1] != "" {
			return s
		}
		return c.both(t, strings.TrimSuffix(m[4], "UTC"))
	})
}

// sentence returns a message of the API as a localized sentence.
func (c clock) sentence(text string) string {
	text = brief.Upper(c.localize(strings.TrimSpace(text)))
	if text == "" || strings.HasSuffix(text, ".") || strings.Contains(text, "cutoverctl ") { // a period would be copied with the command
		return text
	}
	return text + "."
}

// sentences applies sentence to each text.
func (c clock) sentences(texts []string) (all []string) {
	for _, text := range texts {
		all = append(all, c.sentence(text))
	}
	return all
}

// parse returns the time in a form field, which is in the viewer's zone unless it names another.
func (c clock) parse(text string) (time.Time, error) {
	w, err := order.ParseUpcoming(text, c.zone.String(), c.now, time.LoadLocation)
	if err != nil {
		return time.Time{}, invalid("%s", err)
	}
	return w.UTC, nil
}

// forAPI returns the time in a form field as the API accepts it, or "" if the field is empty.
func (c clock) forAPI(text string) (string, error) {
	if text == "" {
		return "", nil
	}
	t, err := c.parse(text)
	return t.Format(time.RFC3339), err
}

func invalid(format string, args ...any) *admin.Problem {
	return admin.NewProblem(http.StatusUnprocessableEntity, "invalid", format, args...)
}
