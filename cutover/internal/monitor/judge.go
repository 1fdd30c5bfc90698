package monitor

import (
	"context"
	"errors"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/cutover/ledger"
)

const (
	watchKind     = "watches"
	judgeInterval = time.Second
	maxFiguresAge = 10 * time.Second // an unchanged verdict is rewritten this often
)

// Watch is the stored verdict on the new side of one cutover.
type Watch struct {
	Flip     time.Time     `json:"flip"`
	Verdict  watch.Verdict `json:"verdict"`
	Since    time.Time     `json:"since"` // when the finding last changed
	Judged   time.Time     `json:"judged"`
	Over     bool          `json:"over,omitempty"` // the verdict is final
	Late     bool          `json:"late,omitempty"` // an alert said that the port has not reached every network
	Rollback AutoRollback  `json:"rule,omitzero"`
}

// CallSecond counts the customer calls that one side received in one second.
type CallSecond struct {
	watch.Second
	Side string
}

// Rollbacks is the part of change.Service that an automatic rollback needs.
type Rollbacks interface {
	Submitter
	Decide(context.Context, *change.State, orders.Request) (change.Decision, string, error)
	Review(context.Context, *change.State) (change.Review, error)
	Rules() change.Rules
}

// JudgeConfig configures a Judge.
type JudgeConfig struct {
	Cutovers  Cutovers
	Rollbacks Rollbacks
	Fleet     Fleet
	Clock     orders.Clock
	Calls     func(cutover.ID) []CallSecond // nil ignores customer calls
	Call      orders.TestCaller             // tests the old side before a rollback
}

// Judge decides how the new side of each flipped cutover is doing, and rolls back automatically
// where the plan allows it.
type Judge struct {
	cfg     JudgeConfig
	watches *docstore.Collection[Watch]
	journal docstore.Journal
	log     *docstore.Log
	now     func() time.Time
}

// NewJudge returns a Judge and claims its documents in store.
func NewJudge(store *docstore.Store, cfg JudgeConfig) *Judge {
	finished := func(w *Watch) bool { return w.Over && w.Rollback.State != RollbackRunning }
	return &Judge{cfg, docstore.Claim(store, watchKind, finished).PartOf(orders.PlanKind), store.Journal(), store.Log(), store.Now}
}

// Watches returns read access to the verdicts, by cutover.
func (j *Judge) Watches() docstore.Reader[Watch] { return j.watches.Reader() }

// Worker returns the judge's job.
func (j *Judge) Worker() docstore.Worker {
	return docstore.Worker{Name: "judge flipped cutovers", Lease: "watch", On: append(slices.Clone(liveTopics), watchKind), Gap: judgeInterval, Run: j.run}
}

func (j *Judge) run(ctx context.Context, pass *docstore.Pass) error {
	all, err := findWatched(ctx, pass, j.cfg.Cutovers, j.cfg.Fleet)
	if err != nil {
		return err
	}
	var g errgroup.Group
	for _, w := range all {
		pass.At(j.now())
		g.Go(func() error { return j.assess(ctx, w) }) // a test call to the old side takes seconds
	}
	return errors.Join(g.Wait(), j.conclude(ctx, pass, all))
}

func (j *Judge) situation(w *watched) *watch.Situation {
	s := &watch.Situation{Now: w.Status.Now, Flip: w.flip, Members: w.members, Edges: w.edges}
	if by := w.Plan().Watch.ByCarrier; by != nil {
		s.PageAfter = by.PageAfter.Duration()
	}
	if j.cfg.Calls == nil {
		return s
	}
	from, to := w.Plan().Purpose.From().String(), w.Plan().Purpose.To().String()
	for _, c := range j.cfg.Calls(w.ID()) {
		switch {
		case c.Side == from && c.At.Before(w.flip):
			s.Before.Add(c.Calls)
		case c.Side == to && !c.At.Before(w.flip):
			s.After = append(s.After, c.Second)
		}
	}
	var usual watch.Calls
	for _, e := range w.edges {
		if e.Flip.Equal(w.flip) {
			usual.Add(e.Usual)
		}
	}
	s.Before = watch.Baseline(usual, s.Before)
	return s
}

// assess updates the verdict on one cutover and considers a rollback.
func (j *Judge) assess(ctx context.Context, w *watched) error {
	doc, err := j.watches.Get(ctx, string(w.ID()))
	if err != nil {
		return err
	}
	stored, v := &doc.Value, watch.Judge(j.situation(w))
	finding := v.Finding
	if !stored.Flip.Equal(w.flip) {
		if stored.Rollback.State == RollbackRunning {
			return j.continueRollback(ctx, doc) // finish it before the next flip is judged
		}
		*stored = Watch{Flip: w.flip, Rollback: stored.Rollback.forNextFlip()}
	}
	v = v.Following(&stored.Verdict)
	changed, late := v.Finding != stored.Verdict.Finding, v.Late && !stored.Late
	if changed {
		stored.Since = w.Status.Now
	}
	if changed || late || v.Unsure != stored.Verdict.Unsure || w.Status.Now.Sub(stored.Judged) > maxFiguresAge {
		stored.Verdict, stored.Judged, stored.Late = v, w.Status.Now, stored.Late || late
		var note ledger.Note
		page := late || changed && v.Finding.Pages()
		if changed || late {
			note = w.Note("watched", Author, docstore.Detail(docstore.Fields{"finding": v.Finding, "text": v.Says, "page": page, "verdict": v}))
		}
		if doc, err = j.watches.Put(ctx, doc, note); err != nil {
			return docstore.IgnoreConflict(err)
		}
		if page {
			j.page(ctx, w.State, string(v.Finding), v.Says)
		}
	}
	return j.considerRollback(ctx, w, doc, finding)
}

// conclude finalizes the verdicts on cutovers that are no longer watched.
func (j *Judge) conclude(ctx context.Context, pass *docstore.Pass, current []*watched) error {
	open, err := j.watches.Open(ctx)
	errs := []error{err}
	for _, doc := range open {
		switch v := &doc.Value; {
		case slices.ContainsFunc(current, func(w *watched) bool { return string(w.ID()) == doc.ID }):
		case v.Rollback.State == RollbackRunning:
			pass.At(j.now())
			errs = append(errs, j.continueRollback(ctx, doc))
		case pass.Due(v.Judged.Add(2*maxFiguresAge), j.now()):
			v.Over = true
			_, err := j.watches.Put(ctx, doc, ledger.Note{Kind: "watch_over", Who: Author, Cutover: cutover.ID(doc.ID),
				Detail: docstore.Detail(docstore.Fields{"finding": v.Verdict.Reported(), "text": v.Verdict.Says, "verdict": v.Verdict})})
			errs = append(errs, docstore.IgnoreConflict(err))
		}
	}
	return errors.Join(errs...)
}

// page publishes an alert. A failure is only logged, because the journal has the same text.
func (j *Judge) page(ctx context.Context, st *change.State, kind, text string) {
	key := "cutover." + kind + "/" + string(st.ID()) + "/" + st.Status.Now.Format(time.RFC3339)
	j.log.Failure("cannot publish alert", j.journal.Page(ctx, "cutover", key, st.Note(kind, Author, docstore.Alert(kind, text).Detail)), "kind", kind)
}
