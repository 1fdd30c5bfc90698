package runner

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
)

// carryOut carries out one effect and returns the event that follows from it, nil for none.
// The protocol returns an effect again, with the store's next answer, while the store has
// not taken it.
func (d *driver) carryOut(ctx context.Context, store timekeeper, effect cutover.Effect) cutover.Event {
	switch w := effect.(type) {
	case cutover.Publish:
		if err := d.publish(w); err != nil {
			// The lists were on disk when the revision was prepared.
			d.log.Error("cutover: cannot apply revision; not accepting calls", "error", err)
			d.serving.Store(false)
		}
		nudge(d.beat)
		return nil
	case cutover.Keep:
		if err := d.storage.keep(w.Entry, d.idle); err != nil {
			d.said.once(d.log, "journal", err)
			_, absent := errors.AsType[notWritten](err)
			return cutover.JournalFailed{Seq: w.Seq, Reason: err.Error(), Absent: absent}
		}
		d.said.over(d.log, "journal")
		return cutover.Journaled{Seq: w.Seq}
	case cutover.Inspect:
		d.inspect = &w
		return nil
	case cutover.Retire:
		d.retire(w.Reason)
		return nil
	}
	asking, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	err := d.askStore(asking, store, effect)
	if err == nil {
		d.poke() // the store now says what came of it
	}
	var pending *ledger.PendingError
	var blocked cutover.Blocked
	if err != nil && ctx.Err() == nil && !errors.As(err, &pending) && !errors.As(err, &blocked) && !errors.Is(err, errAsked) {
		d.log.Debug("cutover: protocol step failed", "step", fmt.Sprintf("%T", effect), "error", err)
	}
	return nil
}

// askStore takes one of the protocol's steps at the store.
func (d *driver) askStore(ctx context.Context, store timekeeper, effect cutover.Effect) error {
	chain, g := d.opts.Chain, d.edge.Generation
	switch w := effect.(type) {
	case cutover.Ack:
		out, err := chain.Ack(ctx, g, d.edge.Self, w.ID)
		if err == nil && out.Now {
			d.spread.Store(&Spread{w.ID, out.Replicas.Have, out.Replicas.Connected})
		}
		return err
	case cutover.Refuse:
		d.log.Warn("cutover: revision rejected by this edge", "revision", w.ID, "reason", w.Reason)
		_, err := chain.Refuse(ctx, g, d.edge.Self, w.ID, w.Reason)
		return err
	case cutover.Abort:
		_, err := chain.Abort(ctx, g, w.ID, string(d.edge.Self), ledger.Overdue, "timed out waiting for all edges to acknowledge")
		return err
	case cutover.Begin:
		return d.beginGeneration(ctx, w)
	case cutover.SendReport:
		// The clock is covered before anybody may hear that this edge is there:
		// whoever forgets the old clock relies on it.
		if err := d.opts.Clock.Ask(ctx, store, answerWithin); err != nil {
			d.keepTime(ctx, err)
			return err
		}
		if err := d.reportFormer(ctx, w.Report.Generation); err != nil {
			return err
		}
		if d.opts.Clock.Status().Known {
			w.Report.Latest = d.opts.Clock.Now().Latest
		}
		return chain.Report(ctx, w.Report, d.tail.until(w.Report.Generation.Number))
	case cutover.Recover:
		_, err := chain.Recover(ctx, w.Generation, "")
		var blocked cutover.Blocked
		switch {
		case err == nil:
			d.log.Info("cutover: Redis recovered", "generation", w.Generation.String())
		case errors.As(err, &blocked) && blocked[0].Why == cutover.WhyChain && d.alone():
			return d.beginChain(ctx, w.Generation.Number)
		}
		return err
	case cutover.Join:
		return d.join(ctx, w)
	case cutover.DeclareOff:
		_, err := chain.Leave(ctx, g, w.Self, w.Stopped)
		return err
	}
	return fmt.Errorf("unknown effect %T", effect)
}

// publish puts a pair in force.
func (d *driver) publish(w cutover.Publish) error {
	floors, err := d.compiled.compile(w.Floors, d.storage.list)
	if err != nil {
		return err
	}
	book, err := cutover.Compile(w.Pair, floors, d.storage.list)
	if err != nil {
		return err
	}
	was := d.Pair().Committed
	d.book.Store(book)
	d.floors.Store(&w.Floors)
	d.serving.Store(w.Serving)
	if was != w.Pair.Committed {
		d.observer.learn(w.Pair.Committed)
	}
	if now := w.Pair.Committed; w.Serving && now != nil && (was == nil || was.ID != now.ID) { // a joiner has only heard of others
		d.log.Info("cutover: revision applied", "revision", now.Number, "id", now.ID, "cutovers", len(now.Schedule), "members", len(now.Members))
	}
	return nil
}

// floorCache holds the compiled floors, which change only when a cutover settles.
type floorCache struct {
	floors   []cutover.Floor
	compiled *cutover.Floors
}

func (c *floorCache) compile(floors []cutover.Floor, lists cutover.Lists) (*cutover.Floors, error) {
	if !slices.Equal(floors, c.floors) {
		compiled, err := cutover.CompileFloors(floors, lists)
		if err != nil {
			return nil, err
		}
		c.floors, c.compiled = floors, compiled
	}
	return c.compiled, nil
}

// beginGeneration begins a new generation of the store. On a store that never had a chain,
// an edge with Options.Auto begins the chain instead.
func (d *driver) beginGeneration(ctx context.Context, w cutover.Begin) error {
	if d.opts.Auto && !d.met && d.view.Load().Empty && d.edge.Pair.Committed == nil && d.edge.Generation == (cutover.Generation{}) {
		return d.beginChain(ctx, w.Number)
	}
	g, err := d.opts.Chain.BeginAt(ctx, w.Number, w.Over, w.Life, d.opts.Clock.Kept())
	switch {
	case err != nil:
	case w.Over == (cutover.Generation{}) && d.edge.Generation == (cutover.Generation{}):
		d.log.Info("cutover: Redis has no cutover data yet")
	default:
		d.log.Warn("cutover: Redis was restarted, promoted or flushed; starting recovery", "generation", g.String())
	}
	return err
}

// beginChain begins a chain on a store that never had one.
func (d *driver) beginChain(ctx context.Context, number uint64) error {
	_, _, err := d.opts.Chain.Init(ctx, number, string(d.edge.Self))
	if err == nil {
		d.log.Info("cutover: Redis initialized automatically", "member", d.edge.Self)
	}
	return err
}

// othersReportWithin is how long an edge that may begin a chain waits for others to report
// one, when another edge has begun a generation before it.
const othersReportWithin = time.Second

// alone says that this edge may begin a chain: no other edge has reported one for a while.
// An edge that has seen a chain before, even without joining it, begins no other: its store
// has lost that chain, and other edges still answer by it.
func (d *driver) alone() bool {
	if !d.opts.Auto || d.met || d.edge.MetChain() {
		return false
	}
	if d.lonely.IsZero() {
		d.lonely = time.Now()
	}
	return time.Since(d.lonely) > othersReportWithin
}

// joinEvery is how long an edge waits before it asks again to join, after a refusal or no
// answer. Each request is an entry in the store's journal, and changes by people wait for it.
const joinEvery = time.Second

var errAsked = errors.New("this edge already requested to join")

// join proposes the body that adds this edge and changes nothing else (rule 1).
func (d *driver) join(ctx context.Context, w cutover.Join) error {
	if !d.opts.Clock.Status().Known {
		return errors.New("cannot propose a change until this edge has synchronized its clock with Redis")
	}
	if time.Since(d.asking) < joinEvery {
		return errAsked
	}
	next := &cutover.Revision{ID: NewRevisionID(), Number: 1, Members: []cutover.MemberID{w.Self}, Fleet: d.opts.Fleet}
	if w.Base != nil {
		next.Previous, next.Number, next.Schedule, next.Fleet = w.Base.ID, w.Base.Number+1, w.Base.Schedule, w.Base.Fleet
		next.Members = append(slices.Clone(w.Base.Members), w.Self)
		slices.Sort(next.Members)
	}
	// A store that lost its last writes may lack lists that a recovered revision names, and
	// no member may have them any more. An earlier identity of this edge may have left the
	// last copy on this disk. Without the lists no edge can join.
	_, err := d.opts.Chain.Propose(ctx, ledger.Proposal{Generation: d.edge.Generation, Previous: w.Base, Revision: next, Lists: d.storage.listsOf(next), Who: string(w.Self), Note: "join"})
	if err == nil {
		d.asking = time.Now()
	}
	return err
}

// NewRevisionID draws one.
func NewRevisionID() cutover.RevisionID {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails
	return cutover.RevisionID(hex.EncodeToString(b[:]))
}

// retire ends this identity and begins another. An edge that was told to leave the fleet
// stays out until it is started again. A write that fails on a full disk is tried again
// with the store's next answer.
func (d *driver) retire(why string) {
	d.serving.Store(false)
	if d.left || d.departing.Load() {
		return
	}
	var err error
	if d.storage.Journal != nil { // nil: a try before came so far
		switch err = d.storage.remember(d.idle.Report()); {
		case err != nil:
		case d.OnStandby() || d.idle.Left: // expected, so only the latest such journal is kept
			err = d.storage.moveTo(d.storage.path + ".left")
		default:
			err = d.storage.aside(errors.New(why))
		}
	}
	if err == nil {
		err = d.storage.open()
	}
	if err == nil {
		err = d.begin()
	}
	if err != nil {
		d.said.once(d.log, "new identity", err)
		return
	}
	d.said.over(d.log, "new identity")
}

// inspectRevision fetches the lists of a revision and checks it against this edge
// (rule 8). nil means that the answer is not known yet.
func (d *driver) inspectRevision(ctx context.Context, w cutover.Inspect) cutover.Event {
	id := w.Revision.ID
	if !d.opts.Clock.Status().Known {
		return nil // it comes with the first reading, in a moment or when the store answers
	}
	if why := d.unfit(w.Revision.Fleet); why != "" {
		return cutover.Disagrees{ID: id, Reason: why}
	}
	asking, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	for _, c := range w.Revision.Schedule {
		if _, here := d.storage.list(c.List); here {
			continue
		}
		l, err := d.opts.Chain.List(asking, c.List)
		if err != nil {
			d.said.once(d.log, "list", err)
			return nil
		}
		if err := d.storage.put(l); err != nil {
			return cutover.Disagrees{ID: id, Reason: "cannot save the number list of cutover " + string(c.ID) + ": " + err.Error()}
		}
	}
	floors, err := d.compiled.compile(d.edge.Floors, d.storage.list)
	if err == nil {
		err = cutover.Check(w.Base, w.Revision, d.opts.Records, floors, d.storage.list)
	}
	if err != nil {
		return cutover.Disagrees{ID: id, Reason: err.Error()}
	}
	return cutover.Ready{ID: id}
}

// unfit says why this edge can keep no promise with such a guard: from the
// store's deadline to D there must be time for a round trip, the disk and the
// errors of two clocks, and for a look at the store in between.
func (d *driver) unfit(f cutover.Fleet) string {
	c := d.opts.Clock.Status()
	if c.Error > d.opts.MaxError {
		return fmt.Sprintf("the edge's clock uncertainty of %v exceeds clock.max_error (%v). Check the latency to Redis and the Redis host's clock. "+
			"If that clock jumped, the clock uncertainty stays high until every edge has read the new time or has been removed from the fleet",
			c.Error.Round(time.Microsecond), d.opts.MaxError)
	}
	trip, fsync := d.pace.slowest(), d.storage.fsync.slowest()
	if need := 2*c.Error + busy + trip + fsync; need > f.Guard {
		return fmt.Sprintf("the edge needs a guard time of %v (2 x clock uncertainty %v + poll %v + round trip %v + fsync %v), but the fleet's guard time is %v",
			need.Round(time.Microsecond), c.Error.Round(time.Microsecond), busy, trip.Round(time.Microsecond), fsync.Round(time.Microsecond), f.Guard)
	}
	return ""
}
