package order

import (
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
)

// hours are when a carrier lets numbers be activated on demand, by the clocks of its port desk.
type hours struct {
	provider   string
	tollFree   bool
	canada     bool
	zone       string
	from, till int // hours of the day
}

// carrierHours is what carriers have published. At the end of each of these windows the
// carrier activates by itself what nobody has activated.
var carrierHours = []hours{
	// developers.telnyx.com/docs/numbers/porting/on-demand-activations
	{provider: "telnyx", zone: "America/Chicago", from: 6, till: 20},
	{provider: "telnyx", canada: true, zone: "America/Chicago", from: 8, till: 15},
	// dev.bandwidth.com/docs/numbers/porting/port-ins/stand-alone-portins/tollFreeAutomationPortIn
	{provider: "bandwidth", tollFree: true, zone: "America/New_York", from: 8, till: 18},
}

// canadian are the area codes of Canada.
var canadian = strings.Fields(`204 226 236 249 250 257 263 289 306 343 354 365 367 368 382 387 403 416 418 428 431 437 438 450 460 468 474
	506 514 519 548 579 581 584 587 604 613 639 647 672 683 705 709 742 753 778 780 782 807 819 825 867 873 879 902 905 942`)

func inCanada(n routing.PublicNumber) bool {
	area, ok := strings.CutPrefix(n.String(), "+1")
	return ok && len(area) == 10 && slices.Contains(canadian, area[:3])
}

// hoursOf finds the hours of an order's gaining provider; nil when none are known.
func hoursOf(o *Order) *hours {
	if len(o.Numbers) == 0 {
		return nil
	}
	return hoursFor(string(o.GainingProvider), o.NumberType, o.Numbers[0])
}

func hoursFor(provider string, kind routing.NumberType, n routing.PublicNumber) *hours {
	if n.CountryCode() != 1 {
		return nil
	}
	tollFree := kind == routing.TollFree
	for i := range carrierHours {
		h := &carrierHours[i]
		if strings.EqualFold(h.provider, provider) && h.tollFree == tollFree && (tollFree || h.canada == inCanada(n)) {
			return h
		}
	}
	return nil
}

// ActivationHours are the hours of the day between which a carrier activates numbers like this
// one on demand, by the clocks of its port desk; false when it has published none.
func ActivationHours(carrier string, kind routing.NumberType, n routing.PublicNumber) (from, till int, known bool) {
	if h := hoursFor(carrier, kind, n); h != nil {
		return h.from, h.till, true
	}
	return 0, 24, false
}

// on is the window of the day on which an instant falls.
func (h *hours) on(at time.Time, zone *time.Location) (from, till time.Time) {
	y, m, d := at.In(zone).Date()
	return time.Date(y, m, d, h.from, 0, 0, 0, zone), time.Date(y, m, d, h.till, 0, 0, 0, zone)
}

// carrierWindow says what the carrier would do with a plan outside its hours.
func (l *linter) carrierWindow() {
	p, h := l.p, hoursOf(l.o)
	if h == nil || p.Purpose != Arrive || l.f.Zones == nil || p.WindowOpen.UTC.IsZero() || p.WindowClose.UTC.IsZero() {
		return
	}
	zone, err := l.f.Zones(h.zone)
	if err != nil {
		return // this machine has no tz data, which the plan's own times tell
	}
	where, first, last := "window_open", p.WindowOpen, p.WindowClose
	if p.Mode == Scheduled && !p.At.UTC.IsZero() {
		where, first, last = "at", p.At, p.At
	}
	from, till := h.on(first.UTC, zone)
	switch {
	case last.UTC.Before(from):
		l.say("outside_carrier_hours", where, "schedule the flip within those hours",
			"%s accepts activation requests only from %d:00 to %d:00 %s. For a flip at %s, the numbers would still be with the losing provider",
			h.provider, h.from, h.till, h.zone, last)
	case !first.UTC.Before(till):
		l.say("outside_carrier_hours", where, "schedule the flip within those hours",
			"%s accepts activation requests from %d:00 to %d:00 %s, and then activates any remaining numbers automatically. The port would be active before the flip at %s",
			h.provider, h.from, h.till, h.zone, first)
	}
}
