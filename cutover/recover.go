package cutover

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// Barrier is the evidence that a recovery is decided from.
//
// Rule 7: a store that comes back as an older copy may lack revisions that edges answer
// by, and may hold others that were aborted. It proposes and commits nothing before the
// journals of all members that are not off have been reported to it: one that went on from
// what it has would route a number to one side while an edge routes it to the other.
type Barrier struct {
	Committed *Revision // Committed, Pending, Aborted and Off are what the store has
	Pending   *Revision
	Aborted   map[RevisionID]uint64
	Off       map[MemberID]time.Time // when a member stopped, zero when that is not known
	Reports   map[MemberID]Report
	// Begin is the operator's word that nothing is missing from the store. Without it, a
	// store without a chain starts only from a report with a committed revision, and one
	// with a chain only when a live member of its committed revision has reported.
	Begin bool
}

// Report is what an edge tells a new generation: the durable part of its journal. For an
// edge that is off, anybody may bring its journal. An edge that lost its journal comes back
// under another identity, which is no member yet, so no recovery waits for it.
type Report struct {
	Member     MemberID     `json:"member"`
	Generation Generation   `json:"generation"`
	Committed  *Revision    `json:"committed,omitempty"`
	Prepared   *Revision    `json:"prepared,omitempty"`
	Aborted    []RevisionID `json:"aborted,omitempty"`
	Over       bool         `json:"over,omitempty"` // by its own journal this identity is declared off
	// Stopped is when it left, by its own journal: it has taken no calls since.
	Stopped time.Time `json:"stopped,omitzero"`

	// Latest is the latest that this edge's clock may have been when it reported, and so
	// the latest instant it can have answered by; zero when it knows no time. No recovery
	// depends on it: it tells those who read the store's clock afterwards.
	Latest time.Time `json:"-"`
}

// shows says whether the journal has id as prepared or as committed.
func (r *Report) shows(id RevisionID) bool { return r.Prepared.id() == id || r.Committed.id() == id }

// Verdict is the outcome of a recovery.
type Verdict struct {
	Base    *Revision             // what is committed from now on; nil for a chain yet to begin
	Aborted map[RevisionID]uint64 // every aborted id by number, the old ones included
	// Before bounds the verdict: it rests on now being before that instant, and
	// must be applied before it. Never is no bound.
	Before time.Time
}

// Blocked says why recovery cannot finish, member by member.
type Blocked []Obstacle

// Obstacle is one piece of evidence that is missing.
type Obstacle struct {
	Why    Why
	Member MemberID // "" for WhyChain and WhyWitness
	// Revision is what the member is needed for, and Differs its D where that matters.
	Revision RevisionID
	Differs  time.Time
}

// Why says what kind of evidence is missing, and so what to do about it.
type Why string

const (
	WhyReport  Why = "report"  // a member has not reported: start it, or declare it off
	WhyJournal Why = "journal" // a member is off: bring its journal, or say that it stopped before Differs
	WhyChain   Why = "chain"   // no chain in the store nor in any report: store init, if there never was one
	WhyWitness Why = "witness" // no live member of the committed revision reports: start one
)

// Error says what is missing and what to do.
func (b Blocked) Error() string {
	var all []string
	for _, o := range b {
		switch o.Why {
		case WhyReport:
			all = append(all, fmt.Sprintf("%s (a member of revision %s) has not sent its copy of the schedule. Start it, or if it is permanently stopped: %s", o.Member, o.Revision, o.Member.OffCommand()))
		case WhyJournal:
			all = append(all, fmt.Sprintf("%s was removed from the fleet, but may have used revision %s to route calls after %s. "+
				"Restore that edge's journal or, if the edge stopped earlier, record its stop time: %s --stopped TIME",
				o.Member, o.Revision, stamp(o.Differs), o.Member.OffCommand()))
		case WhyWitness:
			all = append(all, fmt.Sprintf("no active edge that is a member of revision %s has sent its copy of the schedule, so later changes may be missing. "+
				"Start one of those edges, or if none is left: cutoverctl store init --reason \"no edge is left\"",
				o.Revision))
		default:
			all = append(all, "Redis is not initialized, and no edge has data to recover. For a new installation: cutoverctl store init --reason \"initial setup\"; to restore a backup: cutoverctl restore FILE")
		}
	}
	return "recovery is blocked: " + strings.Join(all, "; ")
}

// Verdict decides the recovery, or says which evidence is missing. It never guesses.
func (b Barrier) Verdict(now time.Time) (Verdict, Blocked) {
	if missing := b.missingReports(); len(missing) > 0 {
		return Verdict{}, missing
	}
	base := b.latestCommitted()
	switch {
	case b.Begin:
	case base == nil:
		return Verdict{}, Blocked{{Why: WhyChain}}
	case !b.witnessed(base):
		return Verdict{}, Blocked{{Why: WhyWitness, Revision: base.ID}}
	}
	v := Verdict{Base: base, Aborted: b.knownAborts()}
	undecided := b.undecided(base)
	var commits []*Revision
	var blocked Blocked
	for _, x := range undecided {
		mayCommit, until, missing := b.judge(x, base, v.Aborted, now)
		switch {
		case len(missing) > 0:
			blocked = append(blocked, missing...)
		case mayCommit:
			commits = append(commits, x)
			v.Before = until
		}
	}
	if len(blocked) > 0 {
		return Verdict{}, blocked
	}
	if len(commits) == 1 {
		v.Base = commits[0]
	} else {
		// Two revisions can both pass only when no member of either is live. No edge has
		// acted on either of them, and none will: both are aborted.
		v.Before = Never
	}
	for _, x := range undecided {
		v.Aborted[x.ID] = x.Number
	}
	// A store that was left behind may have aborted what the others have committed, and an
	// edge may have reported that. What is committed is never aborted.
	delete(v.Aborted, v.Base.id())
	delete(v.Aborted, v.Base.previous())
	return v, nil
}

// missingReports names the members that have not reported: those of the store's committed
// revision and of every revision in a report, without those that are off. Any of them may
// have answered calls by a revision that nobody else knows.
//
// Revisions below the latest committed one do not count. A member of theirs that it lacks was off
// when it was removed, even if the store has lost that, and may be gone for good.
func (b Barrier) missingReports() Blocked {
	need, latest := map[MemberID]RevisionID{}, b.Committed.number()
	for m, r := range b.Reports {
		if r.Committed.Has(m) {
			latest = max(latest, r.Committed.Number)
		}
	}
	add := func(r *Revision) {
		if r == nil || r.Number < latest {
			return
		}
		for _, m := range r.Members {
			if !b.isOff(m) {
				need[m] = r.ID
			}
		}
	}
	add(b.Committed)
	for _, m := range slices.Sorted(maps.Keys(b.Reports)) {
		add(b.Reports[m].Committed)
		add(b.Reports[m].Prepared)
	}
	var missing Blocked
	for _, m := range slices.Sorted(maps.Keys(need)) {
		if _, reported := b.Reports[m]; !reported {
			missing = append(missing, Obstacle{Why: WhyReport, Member: m, Revision: need[m]})
		}
	}
	return missing
}

// isOff says whether m was declared off, by an operator or by its own journal.
func (b Barrier) isOff(m MemberID) bool {
	_, declared := b.Off[m]
	return declared || b.Reports[m].Over
}

// witnessed says whether a live member of base has reported. Nothing is committed above
// base before every live member has acknowledged it, so the journal of one of them shows
// it. Without any, there may be later revisions that nobody reports.
func (b Barrier) witnessed(base *Revision) bool {
	return slices.ContainsFunc(base.Members, func(m MemberID) bool {
		_, reported := b.Reports[m]
		return reported && !b.isOff(m)
	})
}

// latestCommitted is the highest revision that the store, or a member of that revision,
// has as committed. An edge that is about to join knows its base from the store alone,
// which may have lost that revision since and committed another. So its report counts only
// where no one else has a committed revision.
func (b Barrier) latestCommitted() *Revision {
	latest, hearsay := b.Committed, (*Revision)(nil)
	for _, m := range slices.Sorted(maps.Keys(b.Reports)) {
		switch r := b.Reports[m].Committed; {
		case r.Has(m) && r.number() > latest.number():
			latest = r
		case r.number() > hearsay.number():
			hearsay = r
		}
	}
	if latest == nil {
		return hearsay
	}
	return latest
}

// knownAborts are all aborted ids, by the number of the revision. A report has no numbers:
// there it is one more than that of the committed revision, which is the highest it can be.
func (b Barrier) knownAborts() map[RevisionID]uint64 {
	all := maps.Clone(b.Aborted)
	if all == nil {
		all = map[RevisionID]uint64{}
	}
	for _, r := range b.Reports {
		for _, id := range r.Aborted {
			if _, known := all[id]; !known {
				all[id] = r.Committed.number() + 1
			}
		}
	}
	return all
}

// undecided are the revisions that an edge has prepared, or the store has pending, without
// an outcome. Predecessors of base are committed, and not among them: aborting one would
// take back what edges answer by.
func (b Barrier) undecided(base *Revision) []*Revision {
	found := map[RevisionID]*Revision{}
	for m, r := range b.Reports {
		switch x := r.Prepared; {
		case x == nil || x.ID == base.id() || x.ID == base.previous():
		case x.Number >= base.number():
			found[x.ID] = x
		case !b.isOff(m) && !base.Has(m):
			// This edge was about to join, and the chain has gone on without it. Had x been
			// committed, the edge would still be a member, or off.
			found[x.ID] = x
		}
	}
	if x := b.Pending; x != nil && x.Number > base.number() {
		found[x.ID] = x
	}
	var all []*Revision
	for _, id := range slices.Sorted(maps.Keys(found)) {
		all = append(all, found[id])
	}
	return all
}

func (r *Revision) previous() RevisionID {
	if r == nil {
		return ""
	}
	return r.Previous
}

// judge says whether the undecided revision x may be committed above base. All of this
// must hold, or some edge would answer by another revision than the rest:
//
//   - x follows base directly, and nobody knows of its abort.
//   - Every live member has x prepared.
//   - Every member that is off has x prepared too, or has answered no call for which x and
//     base disagree: guard before D lies ahead, or the member stopped before D. (D is the
//     first instant at which x differs from base.)
//
// until is when mayCommit no longer holds, if it rests on D lying ahead. missing names the
// members that are off and of which neither a journal nor the time they stopped is known.
//
// mayCommit == false is final only when missing is empty. The abort may come from a store
// that was left behind. And a member that has not prepared x may have been declared off in
// a life of the store that is lost, so that the others committed x without it. An edge that
// has learned of such a commit is either live, and then x is base, or it is in missing.
func (b Barrier) judge(x, base *Revision, aborted map[RevisionID]uint64, now time.Time) (mayCommit bool, until time.Time, missing Blocked) {
	if x.Previous != base.id() || x.Number != base.number()+1 {
		return false, Never, nil
	}
	d := Differs(base, x)
	guarded := d
	if d != Never {
		guarded = d.Add(-guard(base, x))
	}
	_, known := aborted[x.ID]
	mayCommit = !known
	for _, m := range x.Members {
		report, reported := b.Reports[m]
		stopped := b.Off[m]
		if stopped.IsZero() {
			stopped = report.Stopped
		}
		switch {
		case !b.isOff(m):
			if report.Prepared.id() != x.ID {
				mayCommit = false // it has not acknowledged x
			}
		case reported && report.shows(x.ID):
		case before(now, guarded):
			until = guarded
		case !stopped.IsZero() && before(stopped, d):
		case reported:
			mayCommit = false // it may have answered by base from D on
		default:
			missing = append(missing, Obstacle{Why: WhyJournal, Member: m, Revision: x.ID, Differs: d})
		}
	}
	return mayCommit, until, missing
}

// guard is the setting in force above base.
func guard(base, x *Revision) time.Duration {
	if base != nil {
		return base.Fleet.Guard
	}
	return x.Fleet.Guard
}
