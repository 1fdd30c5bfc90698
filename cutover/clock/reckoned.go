package clock

import "time"

// Reckoned returns store time by this machine's monotonic clock, for an edge that has refused a
// reading that is off by jump. Unlike Kept, it does not need a synchronized machine, so the caller
// must confirm it with other edges. It returns the zero time if the interval is too wide, or if
// the jump brought Redis closer to this machine's wall clock and so is probably a correction.
func (c *Clock) Reckoned(jump time.Duration) time.Time {
	b, at := c.belief.Load(), read(c.machine)
	if b == nil {
		return time.Time{}
	}
	t := b.covers(at, c.drift)
	mid := t.lo + (t.hi-t.lo)/2
	if offset := time.Duration(mid - at.wall); t.hi-t.lo > int64(apartFrom) || (offset+jump).Abs() < offset.Abs() {
		return time.Time{}
	}
	return time.Unix(0, mid)
}

// Synchronized reports whether the kernel considers this machine's clock synchronized.
func (c *Clock) Synchronized() bool { return c.machine.Synchronised() }
