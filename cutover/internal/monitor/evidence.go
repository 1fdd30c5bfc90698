package monitor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
)

const (
	tallyKind = "tallies"
	// flipSlack is how much earlier evidence must be able to flip a cutover than it flips anyway.
	flipSlack = 5 * time.Second
)

// Tally is the stored evidence for one cutover.
type Tally struct {
	order.Tally
	Met bool `json:"met,omitempty"` // stays true once the plan's threshold was reached
}

// EvidenceConfig configures Evidence.
type EvidenceConfig struct {
	Cutovers  Cutovers
	Submitter Submitter
	Fleet     Fleet
	// CarrierReportsPorted reports whether an order's activation came from its carrier.
	CarrierReportsPorted func(ctx context.Context, order string) (bool, error)
	// Grace is how long a flip is left to the edge that counted the deciding signal.
	Grace time.Duration
}

// Evidence counts the signals that a port is done, and flips cutovers that go by them.
type Evidence struct {
	cfg     EvidenceConfig
	tallies *docstore.Collection[Tally]
	journal docstore.Journal
	log     *docstore.Log
	now     func() time.Time
	paged   map[cutover.ID]time.Time // the closed window that the worker has raised an alert for
	blocked sync.Map                 // the keys of flip_blocked alerts that still apply
}

// NewEvidence returns an Evidence and claims its documents in store.
func NewEvidence(store *docstore.Store, cfg EvidenceConfig) *Evidence {
	return &Evidence{cfg: cfg, tallies: docstore.Claim[Tally](store, tallyKind, nil).PartOf(orders.PlanKind), journal: store.Journal(), log: store.Log(), now: store.Now}
}

// Forget deletes the evidence for a cutover. Evidence from before a rollback must not flip it again.
func (e *Evidence) Forget(ctx context.Context, id string) error { return e.tallies.Purge(ctx, id) }

// Count adds a signal to the tally of a cutover and flips it if the port is proven. Met in the
// result covers earlier signals too.
func (e *Evidence) Count(ctx context.Context, who, id string, signal order.Signal) (verdict order.Verdict, err error) {
	ctx, cancel := context.WithTimeout(ctx, change.Timeout)
	defer cancel()
	if now := e.now(); !signal.Seen && (signal.At.IsZero() || signal.At.After(now)) {
		signal.At = now
	}
	signal.Edge = string(e.cfg.Fleet.Self())
	var st *change.State
	_, err = e.tallies.Update(ctx, id, func(doc *docstore.Doc[Tally]) (note ledger.Note, err error) {
		if st, err = e.cfg.Cutovers.State(ctx, id); err != nil {
			return note, err
		}
		if signal.Seen && !awaitsFlip(st) {
			verdict = order.Verdict{Why: "no cutover is waiting for this evidence"}
			return note, docstore.ErrUnchanged
		}
		doc.Value.Tally, verdict = doc.Value.Add(st.Plan(), st.Order().Numbers, signal)
		if verdict.Counts && (verdict.News || verdict.Met || !signal.Seen) {
			note = st.Note("evidence", who, docstore.Detail(docstore.Fields{"signal": signal, "verdict": verdict}))
		}
		doc.Value.Met = doc.Value.Met || verdict.Met
		verdict.Met = doc.Value.Met
		return note, nil
	})
	switch {
	case err != nil:
		return order.Verdict{}, err
	case verdict.Met:
		// The signal is stored, so it is accepted. The worker retries a flip that fails.
		e.log.Failure("the port is confirmed, but the cutover cannot flip yet", e.flipIfProven(ctx, st), "cutover", id)
	case signal.Seen && verdict.News:
		return verdict, e.alertOnCalls(ctx, st, &verdict)
	}
	return verdict, nil
}

// CountActive counts a carrier's report that a number is active, and returns whether that is
// evidence for the cutover.
func (e *Evidence) CountActive(ctx context.Context, carrier, id string, n routing.PublicNumber) (bool, error) {
	verdict, err := e.Count(ctx, carrier, id, order.Signal{Kind: order.ProviderWebhook, PublicNumber: n, Source: carrier})
	return verdict.Counts || verdict.Met, err
}

// Proven reports whether the evidence for a cutover has reached its threshold.
func (e *Evidence) Proven(ctx context.Context, id string) (bool, error) {
	doc, err := e.tallies.Get(ctx, id)
	return doc.Value.Met, err
}

// awaitsFlip reports that the cutover is armed and its numbers are on their original side.
func awaitsFlip(st *change.State) bool {
	tl := st.Timeline()
	return st.Recorded() == order.Armed && tl != nil && tl.At(st.Status.Now) == st.Plan().Purpose.From()
}

// alertOnCalls pages an operator, once per cutover, when calls show that numbers are moving but no
// flip follows automatically.
func (e *Evidence) alertOnCalls(ctx context.Context, st *change.State, v *order.Verdict) error {
	id := string(st.ID())
	advice := "ask the provider whether the port is done. If it is, flip now: cutoverctl flip " + id
	switch {
	case v.Counts:
		return e.alert(ctx, st, "native_call", id, "calls to numbers in cutover "+id+" have started arriving without forwarding, which suggests that the port is active (see cutoverctl evidence "+id+"). The cutover flips automatically once the plan's evidence thresholds are met. To flip earlier, "+advice)
	case v.Early:
		return e.alert(ctx, st, "ported_early", id, "calls to numbers in cutover "+id+" are arriving from several networks without forwarding, "+
			"so the port may have activated early (see cutoverctl evidence "+id+"). To confirm, "+advice)
	}
	return nil
}

func (e *Evidence) alert(ctx context.Context, st *change.State, kind, key, text string) error {
	return e.journal.AlertOnce(ctx, "cutover", "cutover."+kind+"/"+key, st.Note(kind, docstore.System, docstore.Alert(kind, text).Detail))
}

// Worker returns the job that flips proven cutovers and raises an alert when a window closes.
func (e *Evidence) Worker() docstore.Worker {
	return docstore.Worker{Name: "flip on evidence", Lease: "evidence", On: append(slices.Clone(liveTopics), tallyKind), Run: e.Check}
}

// Check makes one pass of the worker. It is not safe for concurrent use.
func (e *Evidence) Check(ctx context.Context, pass *docstore.Pass) error {
	var ids []string
	var activated []bool
	paged := map[cutover.ID]time.Time{}
	missed, err := e.cfg.Cutovers.Live(ctx, func(st *change.State) bool {
		if !awaitsDecision(st) {
			return false
		}
		plan, now := st.Plan(), st.Status.Now
		if windowMissed(st) {
			paged[st.ID()] = e.paged[st.ID()]
			return !paged[st.ID()].Equal(plan.WindowClose.UTC)
		}
		pass.Due(plan.WindowOpen.UTC, now)
		pass.Due(plan.WindowClose.UTC.Add(time.Microsecond), now)
		if !flipsSoon(st) && !st.HasPending() {
			ids, activated = append(ids, string(st.ID())), append(activated, activationCounts(&st.OrderDoc.Value, plan, now))
		}
		return false
	})
	if err != nil {
		return err
	}
	var errs []error
	for _, st := range missed {
		id, closed := string(st.ID()), st.Plan().WindowClose.UTC
		err := e.alert(ctx, st, "window_closed", id+"/"+closed.Format(time.RFC3339), "the window for cutover "+id+" closed without a flip; reschedule or cancel the cutover")
		if errs = append(errs, err); err == nil {
			paged[st.ID()] = closed
		}
	}
	e.paged = paged
	tallies, err := e.tallies.Lookup(ctx, ids)
	for i, tally := range tallies {
		if (activated[i] || tally.Value.Met && pass.Due(tally.Written().Add(e.cfg.Grace), e.now())) && pass.Held(ctx) {
			st, err := e.cfg.Cutovers.State(ctx, tally.ID)
			if err == nil {
				err = e.flipIfProven(ctx, st)
			}
			errs = append(errs, err)
		}
	}
	return errors.Join(append(errs, err)...)
}

// awaitsDecision reports that the cutover is armed and that its mode leaves the time of the flip open.
func awaitsDecision(st *change.State) bool {
	return st.Recorded() == order.Armed && st.Plan().Mode != order.Scheduled && st.Timeline() != nil
}

func windowMissed(st *change.State) bool {
	plan := st.Plan()
	return plan.OnClose == order.PageOnClose && st.Status.Now.After(plan.WindowClose.UTC) && st.Timeline().Final() == plan.Purpose.From()
}

// flipsSoon reports that the cutover has flipped, or will about as soon as a new revision could.
func flipsSoon(st *change.State) bool {
	tl := st.Timeline()
	return tl != nil && tl.At(st.Status.Now.Add(st.Status.Committed.Fleet.Lead+flipSlack)) == st.Plan().Purpose.To()
}

// flipIfProven flips an armed cutover as soon as the fleet can if its port is proven.
func (e *Evidence) flipIfProven(ctx context.Context, st *change.State) error {
	if !awaitsDecision(st) || windowMissed(st) || flipsSoon(st) {
		return nil
	}
	proven, err := e.Proven(ctx, string(st.ID()))
	if err == nil && !proven && activationCounts(&st.OrderDoc.Value, st.Plan(), st.Status.Now) {
		// A carrier's report is already in the tally, with the weight that the plan gives it.
		var byCarrier bool
		byCarrier, err = e.cfg.CarrierReportsPorted(ctx, st.OrderDoc.ID)
		proven = !byCarrier
	}
	if err != nil || !proven {
		return err
	}
	if _, err := st.Plan().FlipAt(st.Status.Now.Add(st.Status.Committed.Fleet.Lead)); err != nil {
		return err
	}
	if err := e.checkFleet(ctx, st); err != nil {
		return err
	}
	result, err := e.cfg.Submitter.Submit(ctx, change.NewBatch("evidence", change.Change{State: st, Action: change.Flip}))
	if err != nil || result.Err == nil {
		return err
	}
	if again, err := e.cfg.Cutovers.State(ctx, string(st.ID())); err == nil && flipsSoon(again) && !change.Unconfirmed(result.Err) {
		return nil // another edge saw the same calls and was faster
	}
	return result.Err
}

// checkFleet pages an operator and returns an error if an edge that has to agree to the flip is
// not responding. A proposal would only time out.
func (e *Evidence) checkFleet(ctx context.Context, st *change.State) error {
	beats, err := e.cfg.Fleet.Fleet(ctx)
	for _, b := range beats {
		if st.Status.Now.Sub(b.At) > runner.Missing && slices.Contains(orders.LiveMembers(&st.Status), b.Edge) {
			id := string(st.ID())
			text := fmt.Sprintf("the port for cutover %s is complete, but the cutover cannot flip while %s is not responding. It will flip when that edge returns or is removed. If the edge is permanently gone: %s", id, b.Edge.Name(), b.Edge.OffCommand())
			key := id + "/" + string(b.Edge)
			if _, paged := e.blocked.Load(key); !paged {
				if err := e.alert(ctx, st, "flip_blocked", key, text); err != nil {
					return err
				}
				e.blocked.Store(key, true)
			}
			return errors.New(text)
		}
	}
	e.blocked.Clear()
	return err
}

// activationCounts reports that all numbers were reported active (activation_seen) after the last
// rollback, and that the window is open.
func activationCounts(o *orders.OrderData, p *order.Plan, now time.Time) bool {
	return p.Mode == order.OnEvidence && p.Purpose == order.Arrive && o.Order.Activated.After(o.RolledBack[p.ID]) && len(o.Order.Waiting) == 0 &&
		!now.Before(p.WindowOpen.UTC) && !now.After(p.WindowClose.UTC)
}
