package carrier

import (
	"fmt"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// instant parses a timestamp. It returns the zero time for anything else.
func instant(text string) time.Time {
	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04:05Z0700"} { // Bandwidth also writes -0400
		if t, err := time.Parse(layout, strings.TrimSpace(text)); err == nil && t.Year() >= 2000 && t.Year() <= 9000 {
			return t.UTC()
		}
	}
	return time.Time{}
}

// focDate is an FOC date as a carrier writes it.
type focDate struct {
	day time.Time // midnight in the carrier's zone; zero if there is no date
	at  time.Time // zero if the carrier gave only a day
	// ambiguous is set for midnight UTC, which carriers use both for a calendar day and for an
	// instant on the previous evening in North America. day is then the calendar day.
	ambiguous bool
}

// parseFOC parses a day or a timestamp. Other nonempty text is flagged on p.
func (p *Port) parseFOC(text string, zone *time.Location) focDate {
	if text = strings.TrimSpace(text); text == "" {
		return focDate{}
	}
	at := instant(text)
	d := focDate{at: at, ambiguous: !at.IsZero() && at.Equal(at.Truncate(24*time.Hour))}
	day := at
	if at.IsZero() {
		if day = instant(text + "T00:00:00Z"); day.IsZero() {
			p.unrecognized("FOC date", text)
			return focDate{}
		}
	} else if !d.ambiguous {
		day = at.In(zone)
	}
	d.day = time.Date(day.Year(), day.Month(), day.Day(), 0, 0, 0, 0, zone)
	return d
}

// setFOC sets the FOC to an instant, or to a whole day if the carrier promises no time.
func (p *Port) setFOC(d focDate) {
	switch {
	case d.day.IsZero():
	case d.at.IsZero() || d.ambiguous:
		p.setDays(d, d)
	default:
		p.Due, p.Until = wallAt(d.at, d.day.Location()), order.Wall{}
	}
}

// setDays sets the FOC to the whole days from first to last.
func (p *Port) setDays(first, last focDate) {
	zone := first.day.Location()
	p.Due, p.Until = wallAt(first.day, zone), wallAt(last.day.AddDate(0, 0, 1).Add(-time.Second), zone)
	p.earliest = first.at
}

// focRange collects the FOC dates of the numbers of one order.
type focRange struct {
	first, last focDate
	undated     []routing.PublicNumber
}

func (f *focRange) add(n Number, d focDate) {
	switch {
	case n.Out:
	case d.day.IsZero():
		if !n.Active {
			f.undated = append(f.undated, n.Number)
		}
	case f.first.day.IsZero():
		f.first, f.last = d, d
	case d.day.Before(f.first.day):
		f.first = d
	case d.day.After(f.last.day):
		f.last = d
	}
}

// checkRange raises jeopardy if the numbers of a confirmed order do not port on the same day,
// because a cutover flips all of them at once.
func (p *Port) checkRange(f *focRange) {
	if f.first.day.IsZero() || p.State != Confirmed {
		return
	}
	if !f.first.day.Equal(f.last.day) {
		p.Faults = append(p.Faults, Fault{Kind: order.JeopardyOf, Correct: "the order by splitting it by FOC date",
			Text: fmt.Sprintf("its numbers have different dates, from %s to %s", f.first.day.Format(time.DateOnly), f.last.day.Format(time.DateOnly))})
	}
	if len(f.undated) > 0 {
		p.Faults = append(p.Faults, Fault{Kind: order.JeopardyOf, Text: "no FOC date yet for " + someNumbers(f.undated)})
	}
}

// Widen opens the window of a plan earlier if the carrier's timestamp can also be read as an
// instant before the FOC. That is safe: the cutover flips only when a number is active.
func (p *Port) Widen(plan *order.Plan, zones order.Zones) {
	from := p.earliest.Add(-early)
	if p.earliest.IsZero() || !from.Before(plan.WindowOpen.UTC) {
		return
	}
	if zone, err := zones(plan.WindowOpen.Zone); err == nil {
		plan.WindowOpen = wallAt(from, zone)
	}
}
