package main

import (
	"iter"
	"sync"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/cutovercalls"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/profile"
)

// resultsFor is how many seconds back results are counted.
const resultsFor = 60

// darkAfter is how many calls in a row must fail before a side counts as dark that
// has answered some within the last minute.
const darkAfter = 5

// results counts what became of calls on each side.
type results struct {
	mu    sync.Mutex
	sides map[routing.RoutingAuthority]*sideResults
}

type sideResults struct {
	seconds [resultsFor]second
	inARow  int // failed since the last call that got through
}

type second struct {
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
	s := &side.seconds[at%resultsFor]
	if s.at != at {
		*s = second{at: at}
	}
	switch outcomeOf(c) {
	case cutovercalls.Answered:
		s.answered++
	case cutovercalls.Busy:
		s.busy++
	case cutovercalls.Failed:
		s.failed++
		side.inARow++
		return true
	default:
		return false
	}
	side.inARow = 0
	return false
}

// outcomeOf is what became of a call as people count it. Decided is all that is known of
// one that was given up before it rang.
func outcomeOf(c *sipedge.CallResult) cutovercalls.What {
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

// read is what became of calls within the last minute. alive says of each side whether
// a gateway of it is.
func (r *results) read(now time.Time, alive map[routing.RoutingAuthority]bool) []runner.SideCalls {
	r.mu.Lock()
	defer r.mu.Unlock()
	var all []runner.SideCalls
	for _, authority := range []routing.RoutingAuthority{routing.Legacy, routing.SpeakOps} {
		c := runner.SideCalls{Side: authority.String()}
		side := r.sides[authority]
		if side != nil {
			for _, s := range side.seconds {
				if now.Unix()-s.at < resultsFor {
					c.Answered, c.Busy, c.Failed = c.Answered+s.answered, c.Busy+s.busy, c.Failed+s.failed
				}
			}
		}
		up, known := alive[authority]
		switch {
		case known && !up:
			c.Dark = "none of its gateways answers"
		case c.Failed > 0 && (c.Answered+c.Busy == 0 || side.inARow >= darkAfter):
			c.Dark = "its calls fail"
		}
		all = append(all, c)
	}
	return all
}

// lit says of each side whether a gateway of one of its routes is alive.
func lit(routes map[routing.RouteID]*routing.Route, health iter.Seq2[routing.RouteID, sipedge.RouteHealth]) map[routing.RoutingAuthority]bool {
	alive := map[routing.RoutingAuthority]bool{}
	for id, h := range health {
		if r := routes[id]; r != nil && len(r.Gateways) > 0 {
			alive[r.Authority] = alive[r.Authority] || h.Alive > 0
		}
	}
	return alive
}

// reported is an edge's status, with what became of its calls.
type reported struct {
	*sipedge.Edge
	fleet *party
}

// Status implements admin.StatusReader.
func (r reported) Status() admin.Status {
	s := r.Edge.Status()
	s.Version = readVersion()
	for _, c := range r.fleet.lately(r.Edge) {
		s.Calls = append(s.Calls, admin.SideCalls(c))
	}
	return s
}
