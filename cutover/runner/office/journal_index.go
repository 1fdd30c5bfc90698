package office

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/monitor"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
)

const (
	journalPage = 500
	// extendBudget bounds how long a request reads old entries. The next request continues.
	extendBudget = time.Second
	unplannedTTL = 24 * time.Hour
)

// UnplannedPort is a number whose port appears to be done although no cutover moves it.
type UnplannedPort struct {
	PublicNumber routing.PublicNumber
	At           time.Time
	Says         string
}

// journalIndex holds what views need from the journal. It covers a contiguous range of entries that
// starts at the end, follows new entries, and extends into the past only on demand.
type journalIndex struct {
	chain *ledger.Ledger

	extending sync.Mutex // guards the fields below
	started   bool
	start     string    // the newest entry at the time of the first read
	oldest    string    // the oldest entry that was read
	covered   time.Time // its time; zero once the beginning is reached

	mu         sync.Mutex
	firstCalls map[string]firstCall // by cutover
	restarted  map[string]bool      // cutovers whose older entries belong to an earlier attempt
	unplanned  []UnplannedPort      // oldest first
}

type firstCall struct {
	step time.Time // that it followed
	admin.FirstCall
}

func newJournalIndex(chain *ledger.Ledger) *journalIndex {
	return &journalIndex{chain: chain, firstCalls: map[string]firstCall{}, restarted: map[string]bool{}}
}

// journalWorker returns the job that feeds new journal entries to the index and the bus.
func (f Office) journalWorker() docstore.Worker {
	after, started, loaded := "", false, false
	return docstore.Worker{Name: "follow the journal", On: []string{docstore.JournalTopic}, Run: func(ctx context.Context, _ *docstore.Pass) (err error) {
		if !started {
			if after, err = f.journal.extend(ctx, time.Time{}, 0); err != nil {
				return err
			}
			started = true
		}
		for more := true; more; {
			page, err := f.opts.Chain.Entries(ctx, after, journalPage)
			if err != nil {
				return err
			}
			for i := range page {
				f.journal.add(&page[i], false)
				f.opts.Bus.Publish("cutover."+page[i].Kind(), entryView(&page[i]))
				after = page[i].ID
			}
			more = len(page) == journalPage
		}
		if !loaded && f.opts.Runner.View().Recovered { // unplanned ports from before this edge started
			first, err := f.unplanned.FirstSince(ctx, f.store.Now().Add(-unplannedTTL))
			if err == nil && !first.IsZero() {
				_, err = f.journal.extend(ctx, first.Add(-time.Minute), time.Minute)
			}
			loaded = err == nil
			return err
		}
		return nil
	}}
}

// extend reads older entries until the index covers since or the budget is used up. It returns the
// entry after which new ones have to be added.
func (x *journalIndex) extend(ctx context.Context, since time.Time, budget time.Duration) (start string, err error) {
	deadline := time.Now().Add(budget)
	x.extending.Lock()
	defer x.extending.Unlock()
	for limit := 1; !x.started || x.covered.After(since) && time.Now().Before(deadline); {
		if x.started {
			limit = journalPage
		}
		page, err := x.chain.EntriesBefore(ctx, x.oldest, limit)
		if err != nil {
			return "", err
		}
		x.covered = time.Time{}
		for i := range page {
			x.add(&page[i], true)
			x.oldest, x.covered = page[i].ID, page[i].At()
		}
		if !x.started {
			x.started, x.start = true, x.oldest
		}
	}
	return x.start, nil
}

// addFirstCalls sets FirstCall in the views of cutovers that have flipped.
func (x *journalIndex) addFirstCalls(ctx context.Context, views []admin.Cutover) {
	var since time.Time
	for i := range views {
		flipped := slices.Contains([]order.Phase{order.Flipped, order.RolledBack, change.Settled}, order.Phase(views[i].Phase))
		if flipped && (since.IsZero() || views[i].Open.Before(since)) {
			since = views[i].Open
		}
	}
	if !since.IsZero() {
		_, _ = x.extend(ctx, since, extendBudget) // a view is useful without it
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for i := range views {
		if call, ok := x.firstCalls[views[i].Cutover]; ok {
			views[i].FirstCall = new(call.FirstCall)
		}
	}
}

// add indexes an entry that is newer than all before it, or older than all if old is true.
func (x *journalIndex) add(e *ledger.Entry, old bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	switch id := e.Get("cutover"); e.Kind() {
	case "planned", "arm_started":
		if x.restarted[id] = true; !old {
			delete(x.firstCalls, id)
		}
	case runner.FirstCall, runner.FirstFailed:
		if !old || !x.restarted[id] {
			x.addFirstCall(id, e)
		}
	case monitor.UnplannedKind:
		var d struct {
			Text   string `json:"text"`
			Number string `json:"public_number"`
		}
		_ = json.Unmarshal([]byte(e.Get("detail")), &d) // fails below
		n, err := e164.Parse(d.Number)
		if err != nil {
			return
		}
		at := len(x.unplanned)
		if old {
			at = 0
		}
		x.unplanned = slices.Insert(x.unplanned, at, UnplannedPort{n, e.At(), d.Text})
		x.unplanned = x.unplanned[max(0, len(x.unplanned)-monitor.MaxDailyAlerts-1):]
	}
}

// addFirstCall keeps the best report of a first call: of the latest step, answered rather than
// failed, and earliest. Each edge reports its own, in any order.
func (x *journalIndex) addFirstCall(id string, e *ledger.Entry) {
	var d struct {
		Edge    string    `json:"edge"`
		Call    string    `json:"call"`
		Step    time.Time `json:"step"`
		After   int64     `json:"after_us"`
		Outcome string    `json:"outcome"`
	}
	if json.Unmarshal([]byte(e.Get("detail")), &d) != nil {
		return
	}
	call := firstCall{d.Step, admin.FirstCall{Edge: d.Edge, At: d.Step.Add(time.Duration(d.After) * time.Microsecond).UTC(), Call: d.Call, Failed: d.Outcome}}
	best, ok := x.firstCalls[id]
	better := call.At.Before(best.At)
	if answered := call.Failed == ""; answered != (best.Failed == "") {
		better = answered
	}
	if !ok || call.step.After(best.step) || call.step.Equal(best.step) && better {
		x.firstCalls[id] = call
	}
}

// UnplannedPorts returns the ports that raised an alert within the last day, oldest first.
func (f Office) UnplannedPorts() (all []UnplannedPort) {
	f.journal.mu.Lock()
	defer f.journal.mu.Unlock()
	for _, p := range f.journal.unplanned {
		if f.store.Now().Sub(p.At) < unplannedTTL {
			all = append(all, p)
		}
	}
	return all
}
