package statuspage

import (
	"bytes"
	"strings"
	"time"
	"unicode/utf8"
)

const calendarFile = "transfer.ics"

var escapeText = strings.NewReplacer(`\`, `\\`, ";", `\;`, ",", `\,`, "\n", `\n`, "\r", "").Replace

// calendar returns the FOC date as an iCalendar event (RFC 5545). v must have a date.
func calendar(p *Port, v *view) []byte {
	const instant = "20060102T150405Z"
	foc := p.Order.FOC
	end := foc.Until.UTC
	if !end.After(foc.Due.UTC) {
		end = foc.Due.UTC.Add(time.Hour)
	}
	var b bytes.Buffer
	for _, line := range []string{
		"BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//sipedge//status page//EN", "BEGIN:VEVENT",
		"UID:" + escapeText("port-"+v.Order+"@"+string(p.Order.GainingProvider)),
		"DTSTAMP:" + p.Now.UTC().Format(instant), "DTSTART:" + foc.Due.UTC.UTC().Format(instant), "DTEND:" + end.UTC().Format(instant),
		"SUMMARY:" + escapeText("Phone number transfer to "+v.Company),
		"DESCRIPTION:" + escapeText("Don't cancel your "+v.Losing+" service until we confirm that the transfer is complete."),
		"END:VEVENT", "END:VCALENDAR",
	} {
		const maxLine = 75 // bytes
		for len(line) > maxLine {
			n := maxLine
			for n > maxLine-utf8.UTFMax && !utf8.RuneStart(line[n]) {
				n--
			}
			b.WriteString(line[:n] + "\r\n")
			line = " " + line[n:]
		}
		b.WriteString(line + "\r\n")
	}
	return b.Bytes()
}
