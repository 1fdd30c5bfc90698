package traffic

import (
	"sync"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/cutovercalls"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/profile"
)

// resultWindow is the length of the sliding window of results, in seconds.
const resultWindow = 60

// downAfter is the number of consecutive failures after which a side is reported as down even
// though it answered calls within the window.
const downAfter = 5

// results counts recent call outcomes for each side.
type results struct {
	mu    sync.Mutex
	sides map[routing.RoutingAuthority]*sideResults
}

type sideResults struct {
	seconds             [resultWindow]bucket
	consecutiveFailures int
}

type bucket struct {
	at                     int64
	answered, busy, failed int
}

// add counts one call.
func (r *results) add(c *sipedge.CallResult, now time.Time) (failed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.sides == nil {
		r.sides = map[routing.RoutingAuthority]*sideResults{}
	}
	side := r.sides[c.Authority]
	if side == nil {
		side = &sideResults{}
		r.sides[c.Authority] = side
	}
	at := now.Unix()
	s := &side.seconds[at%resultWindow]
	if s.at != at {
		*s = bucket{at: at}
	}
	switch classify(c) {
	case cutovercalls.Answered:
		s.answered++
	case cutovercalls.Busy:
		s.busy++
	case cutovercalls.Failed:
		s.failed++
		side.consecutiveFailures++
		return true
	default:
		return false
	}
	side.consecutiveFailures = 0
	return false
}

// classify maps a call outcome to its counter. A call that was canceled before it rang is
// neither a success nor a failure, and stays Decided.
func classify(c *sipedge.CallResult) cutovercalls.What {
	switch c.Outcome {
	case "answered":
		return cutovercalls.Answered
	case profile.Busy.String(), profile.Declined.String(), profile.NoAnswer.String(), profile.Blocked.String(), profile.Relayed.String():
		return cutovercalls.Busy
	case profile.Canceled.String():
		if !c.Rang {
			return cutovercalls.Decided
		}
		return cutovercalls.Busy
	}
	return cutovercalls.Failed
}

// read sums the window that ends at now.
func (r *results) read(now time.Time, gatewayUp map[routing.RoutingAuthority]bool) []runner.SideCalls {
	r.mu.Lock()
	defer r.mu.Unlock()
	var all []runner.SideCalls
	for _, authority := range []routing.RoutingAuthority{routing.Legacy, routing.SpeakOps} {
		c := runner.SideCalls{Side: authority.String()}
		side := r.sides[authority]
		if side != nil {
			for _, s := range side.seconds {
				if now.Unix()-s.at < resultWindow {
					c.Answered, c.Busy, c.Failed = c.Answered+s.answered, c.Busy+s.busy, c.Failed+s.failed
				}
			}
		}
		up, known := gatewayUp[authority]
		switch {
		case known && !up:
			c.Dark = "none of its gateways is responding"
		case c.Failed > 0 && (c.Answered+c.Busy == 0 || side.consecutiveFailures >= downAfter):
			c.Dark = "its calls are failing"
		}
		all = append(all, c)
	}
	return all
}

// RecentResults returns the outcomes of the last minute's calls for each side. gatewayUp
// reports, for each side that has gateways, whether any of them responds.
func (t *Tracker) RecentResults(gatewayUp map[routing.RoutingAuthority]bool) []runner.SideCalls {
	return t.results.read(time.Now(), gatewayUp)
}
