package brief

import (
	"fmt"
	"strings"
	"time"
)

// Bit is a piece of a sentence. Class says what it means, Href where it leads on a page.
type Bit struct{ Text, Class, Href string }

// Say is a plain piece.
func Say(format string, args ...any) Bit { return Bit{Text: fmt.Sprintf(format, args...)} }

// Strong is a piece that stands out.
func Strong(class, format string, args ...any) Bit {
	return Bit{Text: fmt.Sprintf(format, args...), Class: class}
}

// ZoneOf finds a zone; one that this machine does not know is shown as UTC.
func ZoneOf(name string) *time.Location {
	if zone, err := time.LoadLocation(name); err == nil && name != "" {
		return zone
	}
	return time.UTC
}

// PlaceOf is how people call a zone: Chicago, for America/Chicago.
func PlaceOf(zone *time.Location) string {
	name := zone.String()
	return strings.ReplaceAll(name[strings.LastIndexByte(name, '/')+1:], "_", " ")
}

// ClockText is a time of day.
func ClockText(t time.Time, zone *time.Location) string { return t.In(zone).Format(time.TimeOnly) }

// Both is an instant in its zone, and in UTC beside it; with the day where it is another
// one than now.
func Both(t, now time.Time, zone *time.Location) string {
	text := Dayed(t, now, zone) + " " + PlaceOf(zone)
	if zone == time.UTC {
		return text
	}
	return text + " · " + Dayed(t, now, time.UTC) + " UTC"
}

// Dayed is a time of day, with its day where that is another one than now.
func Dayed(t, now time.Time, zone *time.Location) string {
	const day = "January 2"
	if t, now = t.In(zone), now.In(zone); t.Format(time.DateOnly) != now.Format(time.DateOnly) {
		return t.Format(day) + ", " + ClockText(t, zone)
	}
	return ClockText(t, zone)
}

// SpanText is a length of time in its two largest units.
func SpanText(d time.Duration) string {
	d = d.Abs()
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%d s", d/time.Second)
	case d < time.Hour:
		return joined(int(d/time.Minute), "min", int(d%time.Minute/time.Second), "s")
	case d < 24*time.Hour:
		return joined(int(d/time.Hour), "h", int(d%time.Hour/time.Minute), "min")
	}
	return joined(int(d/(24*time.Hour)), "d", int(d%(24*time.Hour)/time.Hour), "h")
}

func joined(a int, of string, b int, ofb string) string {
	if b == 0 {
		return fmt.Sprintf("%d %s", a, of)
	}
	return fmt.Sprintf("%d %s %d %s", a, of, b, ofb)
}

// Signed is a distance from the flip: +1:30.
func Signed(d time.Duration) string {
	sign := "+"
	if d < 0 {
		sign, d = "−", -d
	}
	if d >= time.Hour {
		return fmt.Sprintf("%s%d:%02d:%02d", sign, d/time.Hour, d%time.Hour/time.Minute, d%time.Minute/time.Second)
	}
	return fmt.Sprintf("%s%d:%02d", sign, d/time.Minute, d%time.Minute/time.Second)
}

// Counted is "1 call" or "3 calls".
func Counted(n int, of string) string {
	if n == 1 {
		return "1 " + of
	}
	return Thousands(n) + " " + of + "s"
}

// Thousands is 1,234 for 1234.
func Thousands(n int) string {
	s := fmt.Sprint(n)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Plain makes a word of the API readable: gateways_failed is "gateways failed".
func Plain(word string) string { return strings.ReplaceAll(word, "_", " ") }

// Upper begins a sentence.
func Upper(s string) string {
	if s == "" {
		return s
	}
	return strings.ToUpper(s[:1]) + s[1:]
}

// Phone groups the digits of numbers whose groups are known.
func Phone(n string) string {
	if len(n) == 12 && strings.HasPrefix(n, "+1") {
		return n[:2] + " " + n[2:5] + " " + n[5:8] + " " + n[8:]
	}
	return n
}
