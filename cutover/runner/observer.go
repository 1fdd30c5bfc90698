package runner

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// observer reports what the protocol has no message for: that the instant of a step has
// passed, and which call was the first on its side.
type observer struct {
	*state
	open    atomic.Int32 // steps without a first call here
	mu      sync.Mutex
	steps   map[step]*seen
	due     time.Time // no unreported step is earlier; zero to check them all
	waiting []notice  // for the store, the oldest first
}

// step is one turn of one cutover.
type step struct {
	Cutover   cutover.ID
	At        time.Time
	Authority routing.RoutingAuthority
}

func (s step) operation(what string) string {
	return fmt.Sprintf("%s/%s/%d", what, s.Cutover, s.At.UnixMicro())
}

type seen struct {
	passed bool // told
	first  bool // a call was answered
	failed bool // one had failed before
}

// notice is what is on its way to the store's journal and its stream of events.
type notice struct {
	what   string
	step   step
	detail any
}

// maxNotices bounds what waits while the store does not answer; the oldest are dropped first.
const maxNotices = 1000

// Kinds of entries and events that edges write without a request.
const (
	Flipped   = "flipped"    // a step's instant has passed
	FirstCall = "first_call" // the first call that a step's side answered, of one edge
	// FirstFailed is the first call that a step's side failed, where none was answered before.
	FirstFailed = "first_call_failed"
)

// learn takes the steps of the revision in force.
func (o *observer) learn(rev *cutover.Revision) {
	o.mu.Lock()
	defer o.mu.Unlock()
	steps := map[step]*seen{}
	open := int32(0)
	if rev != nil {
		for _, c := range rev.Schedule {
			for _, t := range c.Turns {
				k := step{c.ID, t.At, t.Authority}
				v := o.steps[k]
				if v == nil {
					v = &seen{}
				}
				steps[k] = v
				if !v.first {
					open++
				}
			}
		}
	}
	o.steps, o.due = steps, time.Time{}
	o.open.Store(open)
}

// Carried is told of every call that was answered where a timeline had sent it; it
// costs next to nothing once each step has had its first.
func (o *observer) Carried(n routing.PublicNumber, to routing.RoutingAuthority, call string) {
	o.first(FirstCall, n, to, call, "")
}

// Failed is told of every call that failed where a timeline had sent it, and why.
func (o *observer) Failed(n routing.PublicNumber, to routing.RoutingAuthority, call, why string) {
	o.first(FirstFailed, n, to, call, why)
}

func (o *observer) first(what string, n routing.PublicNumber, to routing.RoutingAuthority, call, why string) {
	if o.open.Load() == 0 {
		return
	}
	now, book := o.opts.Clock.Now(), o.book.Load()
	id, live := book.Cutover(n)
	if !live {
		return
	}
	var latest step
	for _, t := range book.Pair.Committed.Cutover(id).Turns {
		if now.After(t.At) && t.Authority == to {
			latest = step{id, t.At, to}
		}
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	of := o.steps[latest]
	if of == nil || of.first || what == FirstFailed && of.failed {
		return
	}
	if of.failed = true; what == FirstCall {
		of.first = true
		o.open.Add(-1)
	}
	detail := map[string]any{"edge": o.Self(), "call": call, "public_number": n.String(), "routing_authority": to, "step": latest.At, "after_us": now.Mid().Sub(latest.At).Microseconds()}
	if why != "" {
		detail["outcome"] = why
	}
	o.notice(what, latest, detail)
}

func (o *observer) notice(what string, s step, detail any) {
	if len(o.waiting) == maxNotices {
		o.waiting = o.waiting[1:]
	}
	o.waiting = append(o.waiting, notice{what, s, detail})
}

// passed notices the instants that have passed on every clock.
func (o *observer) passed() {
	now := o.opts.Clock.Now()
	o.mu.Lock()
	defer o.mu.Unlock()
	if !now.After(o.due) {
		return
	}
	o.due = now.Latest.Add(time.Hour)
	for k, v := range o.steps {
		switch {
		case v.passed:
		case now.After(k.At):
			v.passed = true
			o.notice(Flipped, k, map[string]any{"routing_authority": k.Authority, "at": k.At})
		case k.At.Before(o.due):
			o.due = k.At
		}
	}
}

const reportEvery = 200 * time.Millisecond

// report writes notices to the store when it answers, until ctx ends.
func (o *observer) report(ctx context.Context) error {
	for sleep(ctx, reportEvery) == nil {
		o.passed()
		for {
			o.mu.Lock()
			all := slices.Clone(o.waiting[:min(1, len(o.waiting))])
			o.mu.Unlock()
			if len(all) == 0 || o.write(ctx, all[0]) != nil {
				break
			}
			o.mu.Lock()
			if len(o.waiting) > 0 && o.waiting[0].step == all[0].step && o.waiting[0].what == all[0].what {
				o.waiting = o.waiting[1:]
			}
			o.mu.Unlock()
		}
	}
	return nil
}

// write puts one notice into the journal and the stream of events. Repeats are recognised
// by the name of the operation.
func (o *observer) write(ctx context.Context, n notice) error {
	text, err := json.Marshal(n.detail)
	if err != nil {
		return nil // cannot be: the details are made here
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	operation := n.step.operation(n.what)
	if n.what != Flipped {
		operation += "/" + string(o.Self()) // each edge has its own first call
	}
	_, err = o.opts.Chain.Note(ctx, operation, ledger.Note{Kind: n.what, Who: "edges", Cutover: n.step.Cutover, Detail: string(text)})
	if err != nil {
		return err
	}
	return o.opts.Chain.Tell(ctx, ledger.Event{Kind: n.what, Cutover: n.step.Cutover, Detail: string(text), Operation: "tell/" + operation}) // the entry has the other name
}
