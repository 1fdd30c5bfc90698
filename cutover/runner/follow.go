package runner

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner/said"
)

// answerWithin bounds one question to the store.
const answerWithin = 2 * time.Second

// busy is how often the store is read while a revision is under way.
const busy = 10 * time.Millisecond

// driver runs the protocol of package cutover: it hands events and the time to cutover.Edge,
// and carries out the effects that come back. Its fields belong to the goroutine of follow.
type driver struct {
	*state
	observer *observer

	edge     cutover.Edge
	idle     cutover.Edge // as it was when last nothing was on its way to the disk
	inspect  *cutover.Inspect
	tail     tail
	shed     *cutover.Revision // in force when lists were let go of
	lonely   time.Time         // since when nobody has told of a chain
	met      bool              // there is a chain, or was one, in this life of the process
	fullRead time.Time         // when the status was last read in full
	compiled floorCache
	asking   time.Time   // when this edge last asked to join
	leave    atomic.Bool // set by any goroutine
	left     bool        // told to leave, in this life of the process
	fencing  bool        // the protocol has received the fence
}

// Leave takes this edge out of the fleet: it stops taking INVITEs, journals
// that, and declares itself off. Its dialogs live on. It comes back, as somebody
// else, when it is started again.
func (d *driver) Leave() {
	d.leave.Store(true)
	d.poke()
}

// resume takes up what the journal says, before the store is asked.
func (d *driver) resume() error {
	if len(d.storage.entries) == 0 {
		return d.begin()
	}
	e, err := cutover.Replay(d.storage.entries)
	if err == nil {
		d.storage.unpack(e.Floors)
		err = d.publish(cutover.Publish{Pair: e.Pair, Floors: e.Floors, Serving: e.Serves()})
	}
	if err != nil {
		if err := d.storage.aside(err); err != nil {
			return err
		}
		if err := d.storage.open(); err != nil {
			return err
		}
		return d.begin()
	}
	d.storage.entries, d.storage.compacted.Entries = nil, len(e.Entries())
	d.becomes(e)
	return nil
}

// begin makes the identity of a new journal.
func (d *driver) begin() error {
	self := cutover.MemberID(d.opts.Edge + "~" + d.storage.Nonce())
	if err := self.Check(); err != nil {
		return err
	}
	e := cutover.Edge{Self: self}
	if sb := d.standby.Load(); sb != nil && !sb.expired() {
		e.Floors = sb.floors
	}
	if err := d.storage.rewrite(e); err != nil {
		return err
	}
	d.serving.Store(false)
	d.book.Store(nil)
	d.becomes(e)
	d.fencing = false
	d.fenced.Store(false)
	return nil
}

// becomes replaces the state of the protocol.
func (d *driver) becomes(e cutover.Edge) {
	d.edge = e
	if c := e.Pair.Committed; c.Has(e.Self) { // a joiner has only heard of it
		d.lineage.note(c)
	}
	if e.Idle() {
		d.idle = e
	}
	d.self.Store(&e.Self)
	d.promised.Store(&e.Generation)
	d.stopped.Store(&e.Stopped)
}

// follow reads the store over and over, and takes each answer to the protocol.
func (d *driver) follow(ctx context.Context, store timekeeper) error {
	silent := time.AfterFunc(answerWithin/4, func() { d.asked.Store(true) })
	defer silent.Stop()
	for ctx.Err() == nil {
		if d.fenced.Load() && !d.fencing {
			d.fencing = true
			d.step(ctx, store, cutover.Leave{})
		}
		began := time.Now()
		asking, cancel := context.WithTimeout(ctx, answerWithin)
		s, err := d.readStatus(asking)
		cancel()
		d.noteAnswer(s, err, began)
		if err == nil {
			if d.leave.Swap(false) {
				d.left = true
				d.step(ctx, store, cutover.Leave{})
			}
			d.step(ctx, store, s.StoreSeen)
			d.endStandby(&s)
		}
		if !d.asked.Swap(true) {
			nudge(d.beat) // the first heartbeat may have said that this edge is not ready
		}
		d.finishInspection(ctx, store)
		d.compact()
		wait := d.opts.Poll
		// The edge that reports last to a new generation also recovers it. So the others
		// can poll slowly while a report is missing, which may take long.
		if err == nil && s.Recovered && d.edge.Idle() && (s.Pending != nil || d.inspect != nil || d.edge.Pair.Prepared != nil) {
			wait = busy
		}
		select {
		case <-ctx.Done():
		case <-d.wake:
		case <-time.After(wait):
		}
	}
	// Leave a journal that earlier releases can read, so that the edge can be downgraded.
	if d.storage.Journal != nil && d.storage.hasDeltas && d.edge.Idle() {
		if err := d.storage.rewrite(d.edge); err != nil {
			d.said.once(d.log, "journal", err)
		}
	}
	return nil
}

// fullReadEvery is how often an idle edge reads the whole status, which detects damaged keys.
const fullReadEvery = 5 * time.Second

// readStatus returns the status of the chain. While the fleet is idle it only checks that the
// previous status is still current. The protocol accepts an answer that arrives twice.
func (d *driver) readStatus(ctx context.Context) (ledger.Status, error) {
	last := d.view.Load()
	idle := last.Err == nil && last.Recovered && last.Pending == nil && d.edge.Pair.Prepared == nil
	if idle && time.Since(d.fullRead) < fullReadEvery {
		if unchanged, err := d.opts.Chain.Unchanged(ctx, &last.Status); unchanged || err != nil {
			return last.Status, err
		}
	}
	d.fullRead = time.Now()
	return d.opts.Chain.Status(ctx, d.asks()...)
}

// asks names the revisions whose outcome this edge needs: absence from a list is no outcome
// (rule 10).
func (d *driver) asks() []cutover.RevisionID {
	if p := d.edge.Pair.Prepared; p != nil {
		return []cutover.RevisionID{p.ID}
	}
	return nil
}

// noteAnswer keeps an answer of the store for View, and how long it took.
func (d *driver) noteAnswer(s ledger.Status, err error, began time.Time) {
	old := d.view.Load()
	if err != nil {
		if !errors.Is(err, context.Canceled) {
			d.said.once(d.log, "store", err)
		}
		d.view.Store(&View{Status: old.Status, Read: old.Read, Err: err})
		return
	}
	d.said.over(d.log, "store")
	d.pace.took(time.Since(began))
	if s.Recovered {
		d.lonely = time.Time{}
	}
	d.met = d.met || s.Committed != nil || s.Pending != nil
	d.tail.saw(s.Head)
	d.view.Store(&View{Status: s, Read: time.Now()})
}

// step takes an event to the protocol and carries out the effects, and then the events that
// follow from them. The clock is read after the event (rule 8).
func (d *driver) step(ctx context.Context, store timekeeper, ev cutover.Event) {
	for queue := []cutover.Event{ev}; len(queue) > 0; queue = queue[1:] {
		next, effects := d.edge.Step(queue[0], d.opts.Clock.Now())
		d.becomes(next)
		for _, effect := range effects {
			if ev := d.carryOut(ctx, store, effect); ev != nil {
				queue = append(queue, ev)
			}
		}
	}
}

// finishInspection goes on with an inspection for which the store has not given all lists
// yet.
func (d *driver) finishInspection(ctx context.Context, store timekeeper) {
	if d.inspect == nil {
		return
	}
	if ev := d.inspectRevision(ctx, *d.inspect); ev != nil {
		d.inspect = nil
		d.step(ctx, store, ev)
	}
}

// compact rewrites the journal when it has grown long, and forgets lists in memory when
// another revision has come into force.
func (d *driver) compact() {
	if now := d.edge.Pair.Committed; d.edge.Idle() && d.inspect == nil && now != d.shed {
		d.storage.shed(&d.edge)
		d.shed = now
		if err := d.storage.repack(d.edge.Floors); err != nil {
			d.said.once(d.log, packFile, err)
		}
	}
	if !d.storage.needsCompaction() || !d.edge.Idle() {
		return
	}
	if err := d.storage.rewrite(d.edge); err != nil {
		d.said.once(d.log, "journal", err)
	}
}

// troubles logs a lasting fault when it begins, when it changes, and when it is over.
type troubles struct{ said.Said }

func (t *troubles) once(log *slog.Logger, about string, err error) {
	if t.News(about, err) {
		log.Warn("cutover: operation failed; routing is unchanged", "about", about, "error", err)
	}
}

func (t *troubles) over(log *slog.Logger, about string) {
	if t.Over(about) {
		log.Info("cutover: operation recovered", "about", about)
	}
}
