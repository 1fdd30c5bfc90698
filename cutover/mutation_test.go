package cutover

import (
	"testing"
	"time"
)

// decisive are fleets that come to a point where one rule decides, each beginning with
// a seed that is known to. Package integration/mutants takes the rule of that name away
// and wants TestOneRuleDecides to be red.
var decisive = map[string]options{
	"rule 1: edges that still run are removed":             {seed: 34, edges: 3, members: 3, off: true, harness: evicts},
	"rule 1: a number is in two cutovers":                  {seed: 130, settle: true},
	"rule 2: a cutover is dropped before it is over":       {seed: 704, settle: true, harness: hasty},
	"rule 3: all but one acknowledgement commit":           {seed: 5, edges: 3, members: 3},
	"rule 3: a joiner's acknowledgement is enough":         {seed: 49, edges: 2, members: 1, steps: 300},
	"rule 4: nobody aborts what is overdue":                {seed: 2, edges: 3, members: 3, off: true},
	"rule 6: a new generation works at once":               {seed: 5},
	"rule 7: no barrier":                                   {seed: 6},
	"rule 7: the barrier lacks one member":                 {seed: 85, edges: 3, members: 3},
	"rule 7: an off member's journal is lost: commit":      {seed: 1603, edges: 3, members: 3, off: true, lost: true},
	"rule 7: aborted ids are neither kept nor reported":    {seed: 1613},
	"rule 8: no guard at all":                              {seed: 33},
	"rule 8: the store's guard alone":                      {seed: 33},
	"rule 8: the store's guard below its clock's error":    {seed: 33, guard: time.Microsecond},
	"rule 8: acknowledged before it is journaled":          {seed: 2050},
	"rule 8: prepared without a journal":                   {seed: 13},
	"rule 8: a second prepare replaces the first":          {seed: 288},
	"rule 10: an outcome is acted on before it is kept":    {seed: 1474, rough: true},
	"rule 10: an unknown id is taken as aborted":           {seed: 14},
	"rule 10: a prepare is dropped when it is late":        {seed: 366},
	"rule 10: whatever is committed is adopted":            {seed: 4},
	"rule 11: lower generations are believed":              {seed: 12},
	"rule 12: serving before a revision contains the edge": {seed: 12, edges: 2, members: 1},
}

func TestOneRuleDecides(t *testing.T) {
	for name, o := range decisive {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if seed, failure := o.small().explore(t, 50); failure != "" {
				t.Errorf("seed %d: %s", seed, failure)
			}
		})
	}
}

// mistakes are made outside of this package, each in a fleet in which it shows.
var mistakes = map[string]options{
	"rule 4: what is committed is aborted":           {harness: abortAfter},
	"rule 5: a declared-off edge still runs":         {edges: 3, members: 3, off: true, harness: offRuns},
	"rule 5: a stopped edge is never declared off":   {edges: 3, members: 3, off: true, harness: memberGone},
	"rule 9: a clock without error":                  {harness: pointClock},
	"rule 9: the prepared revision is not looked at": {harness: answerOld},
	"rule 9: the prepared revision is believed":      {harness: answerNew},
	"rule 9: the revision is read before the clock":  {seed: 571, harness: revisionOld, slow: true},
	"the store dies before outcomes are learned":     {harness: deadAnytime},
	"settled lists leave no floor":                   {settle: true, harness: forgetFloors},
}

// TestMistakesAreSeen makes the mistakes one by one. What the exploration does not miss
// when it is gone need not be there.
func TestMistakesAreSeen(t *testing.T) {
	for name, o := range mistakes {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			seed, failure := o.small().explore(t, 10_000)
			if failure == "" {
				t.Fatal("nobody notices")
			}
			t.Logf("seed %d: %s", seed, failure)
		})
	}
}

// small is a fleet of two edges and one failover, unless o says otherwise.
func (o options) small() options {
	if o.edges == 0 {
		o.edges, o.members = 2, 2
	}
	if o.steps == 0 {
		o.steps = 200
	}
	o.failovers = 1
	return o
}

// Rule 1: ids are drawn, not counted. A store that lost its tail counts one twice,
// and an acknowledgement that was long on its way means another revision. Where an id
// is known to be aborted, it is not taken again.
func TestRule01IDsAreNeverUsedTwice(t *testing.T) {
	for _, counted := range []bool{false, true} {
		w := newFleet(t, 2)
		if counted {
			w.opt.harness = counterIDs
		}
		a, b := w.edges[0], w.edges[1]
		rolled := w.live().clone()
		x := w.proposes(t, w.next(steps(noon.Add(time.Minute))))
		w.poll(a)
		w.inspect(a)
		w.sync(a)
		late := w.mail
		w.mail = nil
		if len(late) != 1 || w.live().Abort(x.ID, w.now, true) != nil {
			t.Fatalf("%d messages", len(late))
		}
		w.round(a)
		rolled.Life = "s1"
		w.stores = append(w.stores, rolled)
		for range 4 {
			w.round(a, b)
		}
		y := w.next(steps(noon.Add(4 * time.Second)))
		if err := w.proposed(w.live(), y, w.now); counted && err != nil {
			refused(t, err, "use a new ID")
			continue
		} else if err != nil {
			t.Fatal(err)
		}
		w.round(b)
		w.hand(late[0])
		w.round(b)
		w.now = noon.Add(5 * time.Second)
		w.ask(a)
		w.ask(b)
	}
}
