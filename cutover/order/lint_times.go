package order

import "time"

// purge is how long after its due date the registry keeps a pending port.
const purge = 30 * 24 * time.Hour

// late is how long after the commitment a flip still counts as with it.
const late = 30 * time.Minute

func (l *linter) times() {
	p := l.p
	for _, key := range []string{"window_open", "window_close", "at"} {
		l.wall(key, *p.walls()[key])
	}
	if l.o.FOC != nil {
		l.wall("foc.due", l.o.FOC.Due)
		l.wall("foc.until", l.o.FOC.Until)
	}
	soonest := l.f.Now.Add(l.f.Fleet.Lead)
	armed := l.o.Live.flips() && l.o.Live.Cutover == p.ID
	switch {
	case p.WindowClose.UTC.IsZero():
	case !l.f.Now.Before(p.WindowClose.UTC) || !armed && soonest.After(p.WindowClose.UTC):
		l.say("window_over", "window_close", "set a new time: cutoverctl reschedule "+string(p.ID)+" --at TIME", "the window closes at %s, but the earliest possible flip is %s", p.WindowClose, soonest.UTC().Format(time.RFC3339))
	case p.Mode == Scheduled && !p.At.UTC.IsZero() && !armed && soonest.After(p.At.UTC):
		l.say("flip_too_soon", "at", "choose a later time: cutoverctl reschedule "+string(p.ID)+" --at TIME",
			"the earliest possible flip is %s, but the plan schedules the flip for %s", soonest.UTC().Format(time.RFC3339), p.At)
	}
	if length := p.WindowClose.UTC.Sub(p.WindowOpen.UTC); length > 24*time.Hour {
		l.say("window_long", "window_close", "limit the window to the hours when operators are available", "the window is %s long", length)
	}
}

// wall asks the zone again: governments change the rules between the planning
// of a night and the night.
func (l *linter) wall(key string, w Wall) {
	if w.IsZero() || l.f.Zones == nil {
		return
	}
	again, err := w.Resolve(l.f.Zones)
	switch e, _ := err.(*WallError); {
	case e != nil:
		l.say("wall_time_wrong", key, e.Remedy, "%s", e.Problem)
	case !again.Same(w):
		l.say("wall_time_moved", key, "enter the time again, and notify everyone involved", "the time zone rules changed: %s %s was %s when it was entered, and is now %s",
			w.Local, w.Zone, w.UTC.UTC().Format(time.RFC3339), again.UTC.Format(time.RFC3339))
	}
}

// commitment holds the plan against the losing provider's word. The way back of
// an activated port rests on none.
func (l *linter) commitment() {
	o, p := l.o, l.p
	if p.Purpose == Return {
		return
	}
	foc := o.FOC
	switch {
	case foc == nil || foc.Version == "":
		l.say("foc_missing", "foc", o.focFix(), "no FOC date yet")
		return
	case foc.Version != p.FOC:
		l.say("foc_changed", "foc", "move the cutover to the new date: cutoverctl reschedule "+string(p.ID), "the cutover was planned for FOC %s, but the current FOC is %s", quote(p.FOC), quote(foc.Version))
	}
	if foc.Due.UTC.IsZero() || p.WindowOpen.UTC.IsZero() || p.WindowClose.UTC.IsZero() {
		return
	}
	if p.Purpose != Arrive {
		l.leaving(foc)
		return
	}
	from, until := foc.Due.UTC, foc.Due.UTC
	if !foc.Until.UTC.IsZero() {
		until = foc.Until.UTC
	}
	switch {
	case until.Before(p.WindowOpen.UTC) || from.After(p.WindowClose.UTC):
		l.say("foc_outside_window", "foc", "request a different FOC date, or move the window: cutoverctl reschedule "+string(p.ID), "the FOC date, %s, is outside the window from %s to %s", foc.Due, p.WindowOpen, p.WindowClose)
	case from.Before(p.WindowOpen.UTC) || until.After(p.WindowClose.UTC):
		l.say("foc_partly_outside", "foc", "widen the window, or keep an operator on call for the full FOC period", "the port may activate between %s and %s, but the window is from %s to %s",
			from.Format(time.RFC3339), until.Format(time.RFC3339), p.WindowOpen, p.WindowClose)
	}
	if l.f.Now.After(from.Add(purge)) || p.WindowOpen.UTC.After(from.Add(purge)) {
		l.say("foc_expired", "foc", "send a supplemental LSR to request a new date", "the FOC date is %s, and the NPAC purges a pending port 30 days after that", foc.Due)
	}
	l.dayOf(foc)
	if p.Mode != Scheduled || p.At.UTC.IsZero() {
		return
	}
	switch {
	case p.At.UTC.Before(from):
		l.say("flip_before_foc", "at", "schedule the flip at or after the FOC time",
			"the flip is scheduled %s before the FOC time of %s, so calls would go to SpeakOps before the numbers are ported", from.Sub(p.At.UTC), foc.Due)
	case p.At.UTC.After(until.Add(late)):
		l.say("flip_long_after_foc", "at", "schedule the flip closer to the FOC time, and enable rescue.early_disconnect",
			"the flip is scheduled %s after the FOC time, so the losing provider may already have disconnected the numbers", p.At.UTC.Sub(until))
	}
}

// goneFor is how long some carriers bring calls for a number that has left: Twilio goes on
// serving it for ten days (support.twilio.com, article 223179768).
const goneFor = 10 * 24 * time.Hour

// leaving holds the end of a number that leaves against the day on which it does. From the
// flip on nobody here answers for it.
func (l *linter) leaving(foc *FOC) {
	flip, where := l.p.At, "at"
	if l.p.Mode != Scheduled {
		flip, where = l.p.WindowOpen, "window_open"
	}
	gone := foc.Due.UTC
	switch at := flip.UTC; {
	case at.IsZero():
	case at.Before(gone):
		l.say("flip_before_leaving", where, "schedule the flip at least 10 days after the port-out",
			"the numbers do not port out until %s, but calls to them would be rejected with SIP 404 starting at %s", foc.Due, flip)
	case at.Before(gone.Add(goneFor)):
		l.say("flip_soon_after_leaving", where, "schedule the flip at least 10 days after the port-out",
			"the numbers port out at %s, and calls from carriers with stale routing would be rejected with SIP 404 starting at %s", foc.Due, flip)
	}
}

func (l *linter) dayOf(foc *FOC) {
	if l.f.Zones == nil {
		return
	}
	zone, err := l.f.Zones(foc.Due.Zone)
	if err != nil {
		return // said by wall
	}
	if day := foc.Due.UTC.In(zone).Weekday(); day == time.Saturday || day == time.Sunday {
		l.say("foc_on_weekend", "foc", "confirm that the losing provider ports on that day, and get an on-call contact", "the FOC date, %s, is a %s", foc.Due, day)
	}
}
