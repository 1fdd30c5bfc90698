package call

import "time"

// lastInterval is the retransmission interval of an extended branch. Timer A would go on doubling
// and fit only two more copies into the default budget; at 25 % loss about 1 call in 150 would fail.
const lastInterval = 2 * T1

// extend keeps a silent branch open after Rules.NoAnswer if the call has nowhere else to go, because
// the silence may be packet loss. It lasts until Rules.Budget is spent, and no longer than the
// caller's timer B. extend reports whether any time is left.
func (c *Call) extend(b *branch, now Instant) bool {
	hasAlternative := c.mayGoOn(0, now) && (c.next < len(c.targets) || c.rescue && c.rules.RescueSilent)
	until := c.began.plus(Lifetime)
	if c.rules.Budget > 0 {
		until = min(until, c.first.plus(c.rules.Budget))
	}
	if hasAlternative || c.canceled || now >= until {
		return false
	}
	b.extended, b.giveUp = true, until
	if !b.reliable {
		b.repeat.start(now, T1)
	}
	return true
}

// longestInterval is the cap of timer A, 0 for none.
func (b *branch) longestInterval() time.Duration {
	if b.extended {
		return lastInterval
	}
	return 0
}
