package monitor

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// What becomes of a rollback is read from the timeline in force, and not from what was asked.
func TestWhatBecameOfARollback(t *testing.T) {
	flip := time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)
	began := flip.Add(5 * time.Minute)
	there, back := routing.Turn{At: flip, Authority: routing.SpeakOps}, routing.Turn{At: began.Add(2 * time.Second), Authority: routing.Legacy}
	again := routing.Turn{At: began.Add(4 * time.Second), Authority: routing.SpeakOps}
	for name, c := range map[string]struct {
		turns   []routing.Turn
		now     change.Decision
		pending cutover.RevisionID
		unnamed bool
		after   time.Duration
		want    progress
	}{
		"nobody has asked":                       {turns: []routing.Turn{there}, want: unsubmitted},
		"an earlier release began it":            {turns: []routing.Turn{there}, unnamed: true, want: rejected},
		"the edges are thinking":                 {turns: []routing.Turn{there}, pending: "r-1", want: waiting},
		"they think for long":                    {turns: []routing.Turn{there}, pending: "r-1", after: time.Hour, want: waiting},
		"another change is before them":          {turns: []routing.Turn{there}, pending: "r-2", want: unsubmitted},
		"they said no":                           {turns: []routing.Turn{there}, now: change.Failed, want: rejected},
		"the last time of asking is over":        {turns: []routing.Turn{there}, after: submitWindow, want: waiting},
		"nobody asked in time":                   {turns: []routing.Turn{there}, after: submitWindow + submitSlack, want: expired},
		"they said no, and the time is over":     {turns: []routing.Turn{there}, now: change.Failed, after: time.Hour, want: expired},
		"agreed, and the instant is ahead":       {turns: []routing.Turn{there, back}, now: change.Accepted, after: time.Second, want: waiting},
		"the numbers are back":                   {turns: []routing.Turn{there, back}, now: change.Accepted, after: 3 * time.Second, want: completed},
		"one edge has not said so":               {turns: []routing.Turn{there, back}, now: change.Committed, after: 3 * time.Second, want: completed},
		"somebody cancelled it":                  {turns: []routing.Turn{there}, now: change.Accepted, after: time.Second, want: overtaken},
		"they are back, and flip again":          {turns: []routing.Turn{there, back, again}, now: change.Accepted, after: time.Minute, want: completed},
		"the cutover is over since":              {now: change.Accepted, after: time.Hour, want: completed},
		"a person was faster":                    {turns: []routing.Turn{there, back}, want: overtaken},
		"a person was faster, and flipped again": {turns: []routing.Turn{there, back, again}, now: change.Failed, want: overtaken},
	} {
		d, now := &change.State{}, began.Add(c.after)
		d.PlanDoc.Value.Plan.ID, d.PlanDoc.Value.Plan.Purpose = "c-1", "port_in"
		rev := &cutover.Revision{ID: "r-9"}
		if c.turns != nil {
			rev.Schedule = []cutover.Cutover{{ID: "c-1", First: routing.Legacy, Turns: c.turns}}
		}
		d.Status = ledger.Status{Now: now, StoreSeen: cutover.StoreSeen{Committed: rev}}
		if c.pending != "" {
			d.Status.Pending = &cutover.Revision{ID: c.pending}
		}
		is := AutoRollback{State: RollbackRunning, At: began, Revision: "r-1"}
		if c.unnamed {
			is.Revision = ""
		}
		if got := is.progress(d, flip, c.now, func(at time.Time) bool { return at.Before(now) }); got != c.want {
			t.Errorf("%s: %d, want %d", name, got, c.want)
		}
	}
}

// A rule that has acted at one flip does not take back the next one.
func TestTheRuleActsOnceInACutover(t *testing.T) {
	at := time.Now()
	for was, want := range map[RollbackState]RollbackState{"": "", RollbackDone: RollbackDone, RollbackFailed: RollbackFailed} {
		if next := (AutoRollback{State: was, At: at, Blocked: "x"}).forNextFlip(); next != (AutoRollback{State: want, At: at}) {
			t.Errorf("%q: %+v", was, next)
		}
	}
}

// The rule is what was approved with the plan, for as long as it says.
func TestWhatForbidsAnAutomaticRollback(t *testing.T) {
	now := time.Date(2026, 3, 3, 10, 0, 0, 0, time.UTC)
	d := &change.State{Status: ledger.Status{Now: now}}
	d.OrderDoc.Value.Order = order.Order{ID: "o-1", Numbers: order.Numbers{12025550000}}
	d.PlanDoc.Value.Plan = order.Plan{ID: "c-1", Order: "o-1", Purpose: order.Arrive, Rollback: order.Rollback{Auto: &order.Auto{Within: order.Span(30 * time.Minute)}}}
	d.PlanDoc.Revision = ledger.Expect(now.Add(-time.Minute).UnixMicro())
	d.OrderDoc.Value.Armed = map[cutover.ID]time.Time{"c-1": now}
	arm := order.Approval{Digest: order.ToArm(d.Order(), d.Plan()).Digest(), Action: order.ArmAction, At: now.Add(-time.Minute)}
	other, late := arm, arm
	other.Digest, late.At = "of an earlier edit", now.Add(time.Minute)
	for _, c := range []struct {
		name  string
		is    AutoRollback
		given []order.Approval
		pairs bool
		after time.Duration
		want  string
	}{
		{name: "approved", given: []order.Approval{other, arm}, pairs: true},
		{name: "one person may do all", after: time.Minute},
		{name: "nobody has approved it", pairs: true, want: "edited after it was armed"},
		{name: "another plan was approved", given: []order.Approval{other}, pairs: true, want: "edited after it was armed"},
		{name: "approved after the arming", given: []order.Approval{late}, pairs: true, want: "edited after it was armed"},
		{name: "too long ago", after: 31 * time.Minute, want: "has passed since the flip"},
		{name: "it has acted", is: AutoRollback{State: RollbackDone, At: now}, want: "runs only once"},
		{name: "it has failed", is: AutoRollback{State: RollbackFailed, At: now}, want: "runs only once"},
	} {
		w := &watched{State: d, flip: now.Add(-c.after)}
		if why := w.forbids(&c.is, c.given, c.pairs); (why == "") != (c.want == "") || !strings.Contains(why, c.want) {
			t.Errorf("%s: %q, want %q", c.name, why, c.want)
		}
	}
	d.OrderDoc.Value.Armed["c-1"] = now.Add(-time.Hour)
	if why := (&watched{State: d, flip: now}).forbids(&AutoRollback{}, nil, false); !strings.Contains(why, "edited") {
		t.Errorf("a plan that was edited after its arming: %q", why)
	}
}

// What edges said of an earlier flip does not count after the next one.
func TestWordsAreOfOneFlip(t *testing.T) {
	now := time.Now()
	s := watch.Situation{Now: now, Flip: now, Members: []cutover.MemberID{"e"}, Edges: []watch.Edge{{Name: "e", At: now, Flip: now.Add(-time.Hour), Evidence: 1e7}}}
	if v := watch.Judge(&s); v.Finding != watch.TooFew {
		t.Errorf("%+v", v)
	}
}
