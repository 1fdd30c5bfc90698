package membership

import (
	"fmt"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/runner"
)

func TestDecide(t *testing.T) {
	const long = time.Minute
	healthy := observation{edge: "b", member: true}
	voter := observation{edge: "b", member: true, votes: []cutover.MemberID{"c"}}
	dead := observation{edge: "c", member: true, sinceBeat: long, sinceContact: long, fenceable: true}
	with := func(o observation, change func(*observation)) observation { change(&o); return o }
	cutOff := with(dead, func(o *observation) { o.sinceBeat, o.sinceContact = fenceAfter, 0 })
	for name, c := range map[string]struct {
		situation
		want string // the votes, then the kind of action for each edge
	}{
		"all are healthy":            {situation{true, long, []observation{healthy}}, "[] []"},
		"a majority agrees":          {situation{true, long, []observation{voter, dead}}, "[c] [evict c]"},
		"the other edge still hears": {situation{true, long, []observation{healthy, dead}}, "[c] [page c]"},
		"half is no majority":        {situation{true, long, []observation{dead}}, "[c] [page c]"},
		"the policy is wait":         {situation{false, long, []observation{voter, dead}}, "[] [page c]"},
		"Redis has just come back":   {situation{true, time.Second, []observation{voter, dead}}, "[] []"},
		"not silent for long enough": {situation{true, long, []observation{voter, with(dead, func(o *observation) { o.sinceContact = removeAfter - 1; o.sinceBeat = removeAfter })}}, "[] []"},
		"it could not be fenced":     {situation{true, long, []observation{voter, with(dead, func(o *observation) { o.fenceable = false })}}, "[] [page c]"},
		"a vote is out of date":      {situation{true, long, []observation{with(voter, func(o *observation) { o.sinceBeat = runner.Missing }), dead}}, "[c] [page c]"},
		"a nonmember votes":          {situation{true, long, []observation{with(voter, func(o *observation) { o.member = false }), dead}}, "[c] [page c]"},
		"it stopped cleanly":         {situation{false, long, []observation{with(dead, func(o *observation) { o.stopping = true })}}, "[] [departed c]"},
		"it lost only Redis":         {situation{true, long, []observation{healthy, cutOff}}, "[] [fence c]"},
		"one of two lost Redis":      {situation{true, long, []observation{cutOff}}, "[] [fence c]"},
		"it lost Redis, and we wait": {situation{false, long, []observation{healthy, cutOff}}, "[] []"},
		"most edges have lost Redis": {situation{true, long, []observation{with(cutOff, func(o *observation) { o.edge = "b" }), cutOff}}, "[] []"},
	} {
		votes, actions := decide(c.situation)
		var kinds []string
		for _, a := range actions {
			kinds = append(kinds, fmt.Sprint([]string{page: "page", fence: "fence", departed: "departed", evict: "evict"}[a.kind], " ", a.edge))
		}
		if got := fmt.Sprint(votes, kinds); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestReasonToStay(t *testing.T) {
	now := time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)
	beats := []runner.Beat{{Edge: "up", At: now}, {Edge: "stopping", At: now, Stopping: true}, {Edge: "down", At: now.Add(-time.Minute)}}
	for _, c := range []struct {
		others []cutover.MemberID
		remove bool
		leaves bool
	}{
		{[]cutover.MemberID{"up", "stopping"}, false, true},
		{[]cutover.MemberID{"stopping"}, true, false},
		{[]cutover.MemberID{"down"}, true, false},
		{[]cutover.MemberID{"up", "down"}, true, true},
		{[]cutover.MemberID{"up", "down"}, false, false}, // it could not rejoin
	} {
		if stay := reasonToStay(c.others, beats, now, c.remove); (stay == nil) != c.leaves {
			t.Errorf("%+v: %v", c, stay)
		}
	}
}
