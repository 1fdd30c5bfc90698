package cutover

import (
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/routing"
)

// Step handles one event. It returns the next state and the effects to carry out, in
// their order. at is the edge's clock, read after the event arrived. While a journal
// entry is on its way to the disk nothing new is begun: the store is read again soon, and
// the edge acts on that answer.
func (e Edge) Step(ev Event, at routing.Interval) (Edge, []Effect) {
	switch ev := ev.(type) {
	case StoreSeen:
		return e.onStoreSeen(&ev, at)
	case Ready:
		return e.onReady(ev.ID, at)
	case Disagrees:
		return e.onDisagrees(ev)
	case Journaled:
		return e.onJournaled(ev.Seq, at)
	case JournalFailed:
		return e.onJournalFailed(ev)
	case Leave:
		return e.onLeave(at)
	}
	return e, nil
}

// onStoreSeen handles an answer of the store. Whether its revisions may be acted on
// depends on the generation it speaks for, which is looked at first.
func (e Edge) onStoreSeen(s *StoreSeen, at routing.Interval) (Edge, []Effect) {
	e.Waits = waits(s)
	declaredOff := slices.Contains(s.Off, e.Self)
	var out []Effect
	if declaredOff && !e.ending && !e.Off {
		// Rule 5: an edge that is declared off takes no more calls, whichever generation
		// says so. The others may commit revisions without it from now on, and it would
		// route by an old one. So it stops at once, before the disk has the entry.
		e.ending = true
		out = []Effect{e.publish()}
	}
	if e.writing != nil {
		if e.failed {
			e.failed = false
			out = append(out, Keep{e.seq, *e.writing})
		}
		return e, out
	}
	if e.Off {
		return e, []Effect{Retire{over}}
	}
	if declaredOff {
		return e.keep(Entry{Kind: KindOff}, out...)
	}
	switch {
	case s.Changed:
		// Rule 6: a new generation has a higher number than any that this edge or the
		// store knows. The store alone may be an older copy, and would use a number twice.
		return e, []Effect{Begin{max(s.Generation.Number, e.Generation.Number) + 1, s.Generation, s.Life}}
	case s.Generation.Above(e.Generation):
		// Rule 11: the promise to refuse all lower generations is on the disk before this
		// edge reports. Without it, a restarted edge could acknowledge revisions to the old
		// store while the new one is recovered from its report.
		e.checking = Inspect{}
		return e.keep(Entry{Kind: KindPromised, Generation: s.Generation})
	case s.Generation != e.Generation:
		// Rule 11: nothing that a lower generation says is acted on. If this store is the
		// one in use, and the promise was made to one that is gone, it has to begin a
		// generation above that promise. If it is a store that was left behind, that is safe
		// too: a generation does nothing before every member has reported to it.
		return e, []Effect{Begin{e.Generation.Number + 1, s.Generation, s.Life}}
	case !s.Recovered:
		return e, e.sendReport(s)
	}
	return e.followChain(s, at)
}

// followChain handles an answer of the generation that this edge promised, after its
// recovery.
func (e Edge) followChain(s *StoreSeen, at routing.Interval) (Edge, []Effect) {
	if e.Pair.Prepared != nil {
		return e.awaitOutcome(s, at)
	}
	if own := e.Pair.Committed; own.Has(e.Self) && s.Committed.number() > own.Number {
		// Rule 3: no revision is committed before all members that are not off have
		// acknowledged it. This edge has not, so it was declared off, or its journal lost
		// the entry. It would route by an old revision: this identity ends.
		e.ending = true
		return e.keep(Entry{Kind: KindOff}, e.publish())
	}
	if !e.leaving.IsZero() && !e.Left {
		return e.keepLeft()
	}
	var out []Effect
	if e.Left {
		// It takes no more calls. It is a member until it is declared off, so it goes on to prepare
		// and acknowledge, or it would block every change.
		out = []Effect{DeclareOff{e.Self, e.Stopped}}
	}
	switch {
	case s.Pending != nil:
		e, more := e.considerPending(s, at)
		return e, append(append(out, more...), abortOverdue(s, at)...)
	case !e.Left && !e.Pair.Committed.Has(e.Self):
		// Rule 12: this edge takes no calls before a committed revision names it a member.
		return e, []Effect{Join{e.Self, s.Committed}}
	}
	return e, out
}

// awaitOutcome looks for the outcome of the prepared revision. Rule 10: only a store
// that names the revision as committed or as aborted decides it. An answer without it may
// be an old one, and neither a passed deadline nor a restart proves an abort. An edge that
// guessed would route a number to one side while the others route it to the other.
func (e Edge) awaitOutcome(s *StoreSeen, at routing.Interval) (Edge, []Effect) {
	p := e.Pair.Prepared
	switch {
	case s.Committed.id() == p.ID:
		return e.keepOutcome(KindCommitted)
	case slices.Contains(s.Aborted, p.ID):
		return e.keepOutcome(KindAborted)
	case s.Pending.id() != p.ID:
		// Either the answer is old, or this edge was about to join, and the generation was
		// recovered without its report and does not know the revision. The store can tell the
		// two apart by the report, and records an abort in the second case.
		return e, append(abortOverdue(s, at), SendReport{e.Report()})
	}
	out := abortOverdue(s, at)
	if !slices.Contains(s.Acked, e.Self) {
		out = append(e.acknowledge(at), out...)
	}
	return e, out
}

// keepOutcome journals the outcome of the prepared revision. Rule 10: the edge acts on it
// only when it is durable. An edge that answered by it before could forget it in a crash,
// and answer by the other revision again.
func (e Edge) keepOutcome(k Kind) (Edge, []Effect) {
	return e.keep(Entry{Kind: k, ID: e.Pair.Prepared.ID})
}

// acknowledge sends the acknowledgement of the prepared revision, which is durable here.
// Rule 8: never once D may have passed. This edge may already have sent a call after D to the
// old side.
func (e Edge) acknowledge(at routing.Interval) []Effect {
	if !before(at.Latest, e.Pair.D()) {
		return nil
	}
	return []Effect{Ack{e.Pair.Prepared.ID}}
}

// abortOverdue asks for the abort of a pending revision whose deadline has passed
// (rule 4). Without it, a member that does not answer would block every later change.
func abortOverdue(s *StoreSeen, at routing.Interval) []Effect {
	if s.Pending == nil || s.Deadline.IsZero() || !at.After(s.Deadline) {
		return nil
	}
	return []Effect{Abort{s.Pending.ID}}
}

// considerPending decides whether this edge can prepare the pending revision (rule 8),
// and has its lists inspected if so. What it can never prepare it refuses at once, so that
// nobody waits for the deadline.
func (e Edge) considerPending(s *StoreSeen, at routing.Interval) (Edge, []Effect) {
	p := s.Pending
	if !p.Has(e.Self) || slices.Contains(s.Aborted, p.ID) {
		return e, nil
	}
	if _, aborted := e.Aborted[p.ID]; aborted {
		return e, nil // an abort is final: this answer is older than the abort
	}
	base, follows := e.predecessor(s)
	if !follows {
		return e, nil // this edge has yet to learn an outcome, or the answer is old
	}
	err := p.Validate()
	if err == nil {
		err = p.Follows(base, func(m MemberID) bool { return slices.Contains(s.Off, m) })
	}
	if err == nil {
		err = checkClock(Pair{base, p}, at)
	}
	if err != nil {
		return e, []Effect{Refuse{p.ID, err.Error()}}
	}
	if e.checking.Revision.id() == p.ID {
		return e, nil
	}
	e.checking = Inspect{Base: base, Revision: p}
	return e, []Effect{e.checking}
}

// predecessor is the revision that the pending one has to follow, and whether it does.
// Rule 8: for a member that is its own committed revision, or it would skip one; an edge
// that joins takes the one that the store has committed.
func (e Edge) predecessor(s *StoreSeen) (base *Revision, follows bool) {
	if own := e.Pair.Committed; own.Has(e.Self) {
		return own, s.Pending.Previous == own.ID
	}
	return s.Committed, s.Pending.Previous == s.Committed.id()
}

// checkClock refuses to prepare a revision when it is too late, or too early, for it.
//
// Rule 8: D, the first instant at which it differs from its predecessor, must lie ahead
// for certain. This edge has answered by the predecessor until now.
//
// Rule 2: a cutover that it drops must be over for certain. The number records answer in
// its place from then on, and they say what holds after its last turn.
func checkClock(p Pair, at routing.Interval) error {
	if d := p.D(); !before(at.Latest, d) {
		return fmt.Errorf("the change takes effect at %s, which may already have passed (allowing for clock uncertainty, the current time could be as late as %s); choose a later time",
			stamp(d), stamp(at.Latest))
	}
	if b := Behind(p.Committed, p.Prepared); !at.After(b) {
		return fmt.Errorf("cannot remove a cutover whose last flip at %s may not have happened yet (allowing for clock uncertainty, the current time could be as early as %s); settle the cutover later",
			stamp(b), stamp(at.Earliest))
	}
	return nil
}

// onReady prepares the revision whose lists were inspected. Rule 8: it is published,
// journaled, and acknowledged when it is durable; an edge that forgot in a crash what it
// had acknowledged would go on by the old revision after the others have committed the new
// one. Publishing comes first because it is safe: until the outcome is known, calls for
// which the two revisions disagree are turned away.
func (e Edge) onReady(id RevisionID, at routing.Interval) (Edge, []Effect) {
	c := e.checking
	if c.Revision.id() != id || id == "" {
		return e, nil
	}
	own := e.Pair.Committed
	_, aborted := e.Aborted[id]
	e.checking = Inspect{}
	switch {
	case e.writing != nil || e.Off:
		return e, nil // the next answer of the store begins the inspection again
	case e.Pair.Prepared != nil, aborted:
		return e, nil // one revision at a time, and none that is known to be aborted
	case own.Has(e.Self) && c.Base.id() != own.ID:
		return e, nil // another revision was committed during the inspection
	}
	if err := checkClock(Pair{c.Base, c.Revision}, at); err != nil {
		return e, []Effect{Refuse{id, err.Error()}}
	}
	entry := Entry{Kind: KindPrepared, Revision: c.Revision}
	if !own.Has(e.Self) {
		entry.Base = c.Base
	}
	e.Pair = Pair{c.Base, c.Revision}
	return e.keep(entry, e.publish())
}

func (e Edge) onDisagrees(ev Disagrees) (Edge, []Effect) {
	if e.checking.Revision.id() != ev.ID || ev.ID == "" {
		return e, nil
	}
	e.checking = Inspect{}
	return e, []Effect{Refuse{ev.ID, ev.Reason}}
}

// onJournaled puts the entry that has become durable in force, and does what had to wait
// for it.
func (e Edge) onJournaled(seq uint64, at routing.Interval) (Edge, []Effect) {
	if e.writing == nil || seq != e.seq {
		return e, nil
	}
	entry := *e.writing
	e.writing = nil
	if entry.Kind != KindPrepared { // calls are checked against that one since onReady
		next, err := e.applied(entry)
		if err != nil {
			return e, nil // impossible: the state that the entry was made for has not changed
		}
		e = next
	}
	var out []Effect
	switch entry.Kind {
	case KindPromised:
		out = []Effect{SendReport{e.Report()}}
	case KindPrepared:
		out = e.acknowledge(at)
	case KindCommitted, KindAborted, KindStanding:
		out = []Effect{e.publish()}
	case KindLeft:
		out = []Effect{e.publish(), DeclareOff{e.Self, e.Stopped}}
	case KindOff:
		out = []Effect{e.publish(), Retire{over}}
	}
	if !e.leaving.IsZero() && !e.Left && !e.Off {
		return e.keepLeft(out...)
	}
	return e, out
}

// onJournalFailed has the entry written again at the next answer of the store. A revision
// that could not be journaled is never acknowledged. It is refused, so that the others do
// not wait for this disk.
func (e Edge) onJournalFailed(ev JournalFailed) (Edge, []Effect) {
	if e.writing == nil || ev.Seq != e.seq {
		return e, nil
	}
	if e.failed = true; e.writing.Kind != KindPrepared {
		return e, nil
	}
	refuse := Refuse{e.writing.Revision.ID, "journal: " + ev.Reason}
	if !ev.Absent {
		return e, []Effect{refuse}
	}
	// No acknowledgment and no report can come from this entry, so the revision is not prepared here.
	if e.Pair.Prepared = nil; e.writing.Base != nil {
		e.Pair.Committed = nil // a joining edge knew it only from the store
	}
	e.writing, e.failed = nil, false
	return e, []Effect{e.publish(), refuse}
}

// onLeave stops taking calls at once, and journals that as soon as the disk is free.
func (e Edge) onLeave(at routing.Interval) (Edge, []Effect) {
	if e.leaving.IsZero() {
		e.leaving = at.Latest.Truncate(time.Microsecond).Add(time.Microsecond).UTC()
	}
	if e.writing == nil && !e.Left && !e.Off {
		return e.keepLeft(e.publish())
	}
	return e, []Effect{e.publish()}
}

// keep has an entry journaled after the other effects.
func (e Edge) keep(entry Entry, out ...Effect) (Edge, []Effect) {
	e.seq++
	e.writing, e.failed = &entry, false
	return e, append(out, Keep{e.seq, entry})
}

func (e Edge) keepLeft(out ...Effect) (Edge, []Effect) {
	return e.keep(Entry{Kind: KindLeft, At: e.leaving}, out...)
}

func (e Edge) publish() Effect {
	return Publish{Pair: e.Pair, Floors: e.Floors, Serving: e.Serves()}
}

// over is why an identity ends.
const over = "this edge was removed from the fleet, or its journal is out of date; rejoining with a new identity"

// sendReport tells a generation that is not yet recovered what the journal holds, and asks
// it to finish its recovery (rule 7).
func (e Edge) sendReport(s *StoreSeen) []Effect {
	var out []Effect
	if !slices.Contains(s.Reported, e.Self) {
		out = append(out, SendReport{e.Report()})
	}
	return append(out, Recover{s.Generation})
}

// Report is the durable part of the journal, as evidence for a recovery. It is made only
// while nothing is being written. A journal without a revision is evidence too: an
// identity is made together with its journal, so this one has never prepared anything.
func (e Edge) Report() Report {
	r := Report{Member: e.Self, Generation: e.Generation, Committed: e.Pair.Committed, Prepared: e.Pair.Prepared, Over: e.Off, Stopped: e.Stopped}
	for id := range e.Aborted {
		r.Aborted = append(r.Aborted, id)
	}
	slices.Sort(r.Aborted)
	return r
}

func waits(s *StoreSeen) Waits {
	w := Waits{Recovery: s.Missing, Pending: s.Pending.id()}
	if s.Pending != nil {
		for _, m := range s.Pending.Members {
			if !slices.Contains(s.Acked, m) && !slices.Contains(s.Off, m) {
				w.Acks = append(w.Acks, m)
			}
		}
	}
	return w
}

func stamp(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000000Z") }
