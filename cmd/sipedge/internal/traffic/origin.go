package traffic

import (
	"context"

	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic/ingress"
	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

// Follows reports whether the origin of calls to n matters: n is in a live cutover, or the
// public network should not be routing it here.
func (t *Tracker) Follows(n routing.PublicNumber) bool {
	_, ok := t.opts.Timeline.In(n)
	return ok || t.isUnexpected(n)
}

func (t *Tracker) isUnexpected(n routing.PublicNumber) bool {
	return !ingress.Expected(t.opts.Table.Brief(n)) && t.opts.Loaded() && t.opts.Table.Len() > 0
}

func (t *Tracker) isLive(id string) bool {
	rev := t.opts.Timeline.Pair().Committed
	return rev != nil && rev.Cutover(cutover.ID(id)) != nil
}

// OnOrigin counts the originating network of a call to a number for which Follows is true.
func (t *Tracker) OnOrigin(c sipedge.CallOrigin) {
	number, _ := t.opts.Table.Get(c.To)
	if t.testCallOrigin(&c, &number) {
		return
	}
	id, ok := t.opts.Timeline.In(c.To)
	if !ok {
		t.arrivals.Add(&c, &number)
		return
	}
	s, _ := t.opts.Timeline.Schedule(c.To)
	beforeFlip := s.Committed != nil && !s.Committed.Stepped(t.opts.Clock.Now(), routing.SpeakOps)
	t.Networks.Add(string(id), &c, &number, beforeFlip)
}

// reportSignal passes evidence of a completed port to the monitor.
func (t *Tracker) reportSignal(ctx context.Context, cutover string, s order.Signal) error {
	return (*t.monitor.Load()).Seen(ctx, cutover, s)
}

// reportArrival reports a number that has started to receive calls without a cutover.
func (t *Tracker) reportArrival(ctx context.Context, a ingress.Arrival) error {
	if _, planned := t.opts.Timeline.In(a.Number); planned {
		return nil
	}
	_, known := t.opts.Table.Brief(a.Number)
	return (*t.monitor.Load()).Unplanned(ctx, a.Number, known, a.Networks)
}

// UnplannedPorts describes the recently reported unplanned ports that still have no cutover.
func (t *Tracker) UnplannedPorts() (descriptions []string) {
	for _, p := range (*t.monitor.Load()).UnplannedPorts() {
		if _, planned := t.opts.Timeline.In(p.PublicNumber); !planned && t.isUnexpected(p.PublicNumber) {
			descriptions = append(descriptions, p.Says)
		}
	}
	return descriptions
}
