package site

import (
	"sync/atomic"
	"time"
)

// Pace keeps the rate of one Crowd at a multiple of the calls that another gets answered. At a fixed
// rate, the multiple would change with the machine's speed.
type Pace struct {
	Times float64

	answered atomic.Int64
	since    time.Time // of the crowd that follows
}

func (p *Pace) count() {
	if p != nil {
		p.answered.Add(1)
	}
}

// rate is the rate to go on with; it changes once a second.
func (p *Pace) rate(now time.Time, current float64) float64 {
	if p == nil {
		return current
	}
	if p.since.IsZero() {
		p.since = now
	}
	past := now.Sub(p.since)
	if past < time.Second {
		return current
	}
	p.since = now
	return p.Times * float64(p.answered.Swap(0)) / past.Seconds()
}
