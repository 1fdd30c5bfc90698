package membership

import (
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/runner"
)

const (
	// fenceAfter is how long an edge may send no heartbeat, while Redis works for this one, before
	// it is fenced. It is longer than the edges take to follow a failover.
	fenceAfter = 10 * time.Second
	// removeAfter is how long an edge must not be heard by any path before it is presumed stopped.
	removeAfter = 30 * time.Second
)

// observation is what this edge knows about another one that the fleet waits for.
type observation struct {
	edge   cutover.MemberID
	member bool // of this edge's committed revision, and so counts toward a majority

	sinceBeat    time.Duration // since its heartbeat last changed
	sinceContact time.Duration // since it was last heard directly

	fenceable bool               // it was reachable directly when it was last heard
	stopping  bool               // it has departed
	votes     []cutover.MemberID // from its heartbeat
}

// situation is the input of decide.
type situation struct {
	remove    bool          // cutover.silent_edge is remove
	redisUp   time.Duration // how long this edge has been able to read heartbeats
	observers []observation
}

// kind is what to do about an edge that sends no heartbeats.
type kind int

const (
	page     kind = iota // an operator has to act
	fence                // tell it to stop, then declare it off
	departed             // declare it off: it has stopped cleanly
	evict                // declare it off: a majority presumes it stopped
)

type action struct {
	kind   kind
	edge   cutover.MemberID
	reason string
}

// decide returns this edge's votes, and what it should do now.
func decide(s situation) (votes []cutover.MemberID, actions []action) {
	members, current := 1, 1
	for _, o := range s.observers {
		if o.member {
			members++
			if o.sinceBeat < runner.Missing {
				current++
			}
		}
	}
	for _, o := range s.observers {
		// A heartbeat cannot be missed while Redis is down.
		if min(o.sinceBeat, s.redisUp) < fenceAfter {
			continue
		}
		reachable, unheard := o.sinceContact < runner.Missing, min(o.sinceBeat, o.sinceContact) >= removeAfter
		agreed := 0
		if s.remove && unheard && o.fenceable {
			votes = append(votes, o.edge)
			agreed = 1 + s.votesAgainst(o.edge)
		}
		switch {
		case o.stopping && unheard:
			actions = append(actions, action{departed, o.edge, "it shut down cleanly and was not restarted"})
		case s.remove && reachable && 2*current >= members: // a minority does not stop the others
			actions = append(actions, action{fence, o.edge, "it lost contact with Redis and was fenced (told to stop taking calls)"})
		case 2*agreed > members:
			actions = append(actions, action{evict, o.edge, fmt.Sprintf("%d of %d edges have had no contact with it, directly or through Redis, for %s", agreed, members, removeAfter)})
		case o.sinceBeat >= removeAfter+runner.Missing: // votes have had time to arrive
			actions = append(actions, action{page, o.edge, s.obstacle(o, reachable)})
		}
	}
	return votes, actions
}

// votesAgainst counts the other members whose current heartbeats vote to remove edge.
func (s situation) votesAgainst(edge cutover.MemberID) (n int) {
	for _, o := range s.observers {
		if o.member && o.sinceBeat < runner.Missing && slices.Contains(o.votes, edge) {
			n++
		}
	}
	return n
}

// obstacle returns why an edge is not removed automatically.
func (s situation) obstacle(o observation, reachable bool) string {
	switch {
	case !s.remove:
		return "cutover.silent_edge is set to \"wait\""
	case reachable:
		return "most edges have lost contact with Redis"
	case !o.fenceable:
		return "it was not reachable directly, so it may still be running; see edge.peer_listen"
	}
	return "too few other edges have reported it as down"
}
