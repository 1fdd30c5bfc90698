// Package monitor observes calls around a cutover and acts on what they show.
//
// Before the flip, [Evidence] counts signals that the port is done and requests the flip. After it,
// the [Tester] of each edge places test calls and the [Judge] turns them into a verdict and, if the
// plan allows it, an automatic rollback. [Unplanned] raises an alert for ports without a cutover.
// The statistics are in package watch.
//
// It writes tallies, watches and the list of unplanned ports. It changes timelines only by
// submitting to package change.
package monitor

import (
	"context"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
)

// Author is the author of journal entries about the watch.
const Author = "watch"

// Cutovers is the part of change.Service that reads cutovers.
type Cutovers interface {
	State(ctx context.Context, id string, also ...cutover.RevisionID) (*change.State, error)
	Live(ctx context.Context, keep func(*change.State) bool) ([]*change.State, error)
	Passed(time.Time) bool
}

// Submitter is the part of change.Service that changes cutovers.
type Submitter interface {
	Submit(context.Context, change.Batch) (change.Result, error)
}

// Fleet is the part of runner.Runner that identifies this edge and reads heartbeats.
type Fleet interface {
	orders.Fleet
	Self() cutover.MemberID
}

// liveTopics wake a worker that looks at live cutovers.
var liveTopics = []string{orders.OrderKind, orders.PlanKind, docstore.ChainTopic}

// watched is a cutover whose new side is under observation.
type watched struct {
	*change.State
	flip    time.Time
	members []cutover.MemberID
	edges   []watch.Edge // from their heartbeats
}

// findWatched returns the cutovers that are under observation now, and asks for a pass at the next
// flip.
func findWatched(ctx context.Context, pass *docstore.Pass, cutovers Cutovers, fleet Fleet) (all []*watched, err error) {
	states, err := cutovers.Live(ctx, func(st *change.State) bool {
		flip := st.FlipTime()
		if flip.IsZero() || st.Plan().Purpose.To() == routing.AuthorityNone {
			return false
		}
		if flip.After(st.Status.Now) || !cutovers.Passed(flip) { // the first test spares reading the clock
			pass.At(flip)
			return false
		}
		return st.Status.Now.Sub(flip) <= min(st.Plan().Watch.Length(), order.MostWatch)
	})
	if err != nil || len(states) == 0 {
		return nil, err
	}
	beats, err := fleet.Fleet(ctx)
	if err != nil {
		return nil, err
	}
	for _, st := range states {
		all = append(all, &watched{st, st.FlipTime(), orders.LiveMembers(&st.Status), reportsIn(beats, st.ID())})
	}
	return all, nil
}

// reportsIn returns what edges report about their test calls for a cutover.
func reportsIn(beats []runner.Beat, id cutover.ID) (reports []watch.Edge) {
	for i := range beats {
		if report, ok := beats[i].Tests[id]; ok {
			report.Name, report.At = beats[i].Edge, beats[i].At
			reports = append(reports, report)
		}
	}
	return reports
}

// awaitReports waits until accept has been true for the report of every member, and returns the
// members for which it has not by the timeout.
func (w *watched) awaitReports(ctx context.Context, fleet Fleet, timeout time.Duration, accept func(*watch.Edge) bool) (missing []cutover.MemberID) {
	missing = slices.Clone(w.members)
	docstore.Poll(ctx, timeout, 100*time.Millisecond, func(ctx context.Context) bool {
		beats, _ := fleet.Fleet(ctx) // retried until the timeout
		for _, report := range reportsIn(beats, w.ID()) {
			if i := slices.Index(missing, report.Name); i >= 0 && report.Flip.Equal(w.flip) && accept(&report) {
				missing = slices.Delete(missing, i, i+1)
			}
		}
		return len(missing) == 0
	})
	return missing
}
