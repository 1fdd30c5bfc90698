package cutover

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"
)

// Store is the store's part of the protocol, rules 1 to 7, as a value in memory. Tests
// compare the scripts of package ledger with it, and let edges agree through it. now is the
// store's own clock. A method that returns an error has changed nothing. The zero Store is
// an empty one.
//
// Deprecated: Store is there for tests. What edges share is in package ledger.
type Store struct {
	// Life changes when the store is restarted, and when a replica is promoted: Redis calls
	// it the replication id. The current generation began in the life called Begun.
	Life       string
	Begun      string
	Generation Generation
	Recovered  bool
	Committed  *Revision
	Pending    *Revision
	Deadline   time.Time // of Pending: an ack at or after it comes too late
	Acked      map[MemberID]bool
	Aborted    map[RevisionID]uint64  // by number
	Off        map[MemberID]time.Time // declared off; when it stopped by the operator's word, zero when unknown
	Reports    map[MemberID]Report    // to this generation while unrecovered
	Lists      map[ListID]List
	Reasons    map[RevisionID]string // why it was aborted
	// Adopted is the operator's word that no member of the chain is left, so that an edge
	// may join without the acknowledgement of one (see Adopt).
	Adopted bool

	aborted []RevisionID // the oldest first
}

// MaxAborted is how many aborted ids the store keeps; beyond them it drops the oldest.
const MaxAborted = 65536

// Clone is an independent copy, as a replica has it.
func (s *Store) Clone() *Store {
	c := *s
	c.Acked, c.Aborted, c.Off = maps.Clone(s.Acked), maps.Clone(s.Aborted), maps.Clone(s.Off)
	c.Reports, c.Lists, c.Reasons = maps.Clone(s.Reports), maps.Clone(s.Lists), maps.Clone(s.Reasons)
	c.aborted = slices.Clone(s.aborted)
	return &c
}

// Changed says whether this is another store than the one the generation was begun on:
// one that was restarted, promoted or emptied since.
func (s *Store) Changed() bool { return s.Life != s.Begun || s.Generation == (Generation{}) }

// Put stores a list, for the proposals that name it.
func (s *Store) Put(l List) {
	if s.Lists == nil {
		s.Lists = map[ListID]List{}
	}
	s.Lists[l.ID()] = l
}

var (
	errUnrecovered = errors.New("Redis is still recovering; cutoverctl store status lists the edges that it is waiting for") //nolint:staticcheck // a proper noun
	errNotPending  = errors.New("the revision is not pending: it was committed, aborted or never proposed")
	errTooLate     = errors.New("the revision's deadline has passed")
)

func (s *Store) works() error {
	if s.Changed() || !s.Recovered {
		return errUnrecovered
	}
	return nil
}

// fleet is the settings in force: those of the committed revision, or of a first one.
func (s *Store) fleet(next *Revision) Fleet {
	if s.Committed != nil {
		return s.Committed.Fleet
	}
	return next.Fleet
}

// Propose makes next pending and returns it with its floating instants at now + lead. The
// lists of its cutovers must have been put here.
//
// Rule 2: a revision differs from its predecessor only from an instant that is still lead
// ahead. Every member can then prepare it before that instant, or the proposal is aborted.
func (s *Store) Propose(next *Revision, now time.Time) (*Revision, error) {
	if err := s.works(); err != nil {
		return nil, err
	}
	if s.Pending != nil {
		return nil, fmt.Errorf("revision %s is pending until %s; wait for it to finish, or abort it", s.Pending.ID, stamp(s.Deadline))
	}
	if _, known := s.Aborted[next.ID]; known || next.ID == s.Committed.id() {
		return nil, fmt.Errorf("revision %s was already proposed; use a new ID", next.ID)
	}
	f := s.fleet(next)
	soonest := now.Truncate(time.Microsecond).Add(f.Lead)
	if next.Floats() {
		after, until := Room(s.Committed, next)
		if !soonest.After(after) || !before(soonest, until) {
			return nil, fmt.Errorf("revision %s cannot take effect until %s, but must take effect after %s and before the next change at %s; schedule it after that change",
				next.ID, stamp(soonest), stamp(after), stamp(until))
		}
		next = next.Filled(soonest)
	}
	if err := s.fits(next); err != nil {
		return nil, err
	}
	d := Differs(s.Committed, next)
	if d != Never && d.Before(soonest) {
		return nil, fmt.Errorf("revision %s takes effect at %s, but the edges need %s of lead time; schedule it for %s or later", next.ID, stamp(d), f.Lead, stamp(soonest))
	}
	if b := Behind(s.Committed, next); now.Before(b.Add(f.Guard)) {
		return nil, fmt.Errorf("revision %s removes a cutover whose last flip is at %s; wait until the guard time (%s) has elapsed after that flip", next.ID, stamp(b), f.Guard)
	}
	s.Pending, s.Acked, s.Deadline = next, map[MemberID]bool{}, now.Add(f.PrepareTimeout)
	if d != Never && d.Add(-f.Guard).Before(s.Deadline) {
		s.Deadline = d.Add(-f.Guard)
	}
	return next, nil
}

// fits checks everything but the time. Rule 1: members are removed only when they are
// off, and a number is in one cutover at a time.
func (s *Store) fits(next *Revision) error {
	if err := next.Validate(); err != nil {
		return err
	}
	if err := next.Follows(s.Committed, s.IsOff); err != nil {
		return err
	}
	var all []List
	for i := range next.Schedule {
		c := &next.Schedule[i]
		l, here := s.Lists[c.List]
		if !here || l.Len() != c.Count {
			return fmt.Errorf("revision %s: cutover %s: number list %.12s (%d numbers) is missing; upload it first", next.ID, c.ID, c.List, c.Count)
		}
		for j, other := range all {
			if n, meet := l.Meets(other); meet {
				return fmt.Errorf("revision %s: %s is in both cutover %s and cutover %s; a number can be in only one at a time", next.ID, n, next.Schedule[j].ID, c.ID)
			}
		}
		all = append(all, l)
	}
	return nil
}

// IsOff says whether m was declared off.
func (s *Store) IsOff(m MemberID) bool { _, off := s.Off[m]; return off }

// Ack records a member's acknowledgement; the last one commits the revision. Rule 3: none
// counts at or after the deadline, which lies guard before the revision first differs.
func (s *Store) Ack(m MemberID, id RevisionID, now time.Time) error {
	switch err := s.works(); {
	case err != nil:
		return err
	case s.Committed.id() == id:
		return nil // said already
	case s.Pending.id() != id || id == "":
		return errNotPending
	case !s.Pending.Has(m) || s.IsOff(m):
		return fmt.Errorf("%s is not a member of revision %s, or was removed from the fleet", m, id)
	case !now.Before(s.Deadline):
		return errTooLate
	}
	s.Acked[m] = true
	s.commit()
	return nil
}

// commit commits the pending revision if all members that are not off have acknowledged it.
func (s *Store) commit() {
	missing := 0
	for _, m := range s.Pending.Members {
		if !s.Acked[m] && !s.IsOff(m) {
			missing++
		}
	}
	if missing == 0 && s.witnessed() {
		s.Committed, s.Adopted = s.Pending, false
		s.clear()
	}
}

// witnessed says whether a member of the committed revision has acknowledged. Without this
// condition, a store that lost its latest revisions could commit others with the
// acknowledgements of joining edges alone, beside the chain that the members follow.
func (s *Store) witnessed() bool {
	for m := range s.Acked {
		if s.Committed == nil || s.Committed.Has(m) || s.Adopted {
			return true
		}
	}
	return false
}

func (s *Store) clear() { s.Pending, s.Acked, s.Deadline = nil, nil, time.Time{} }

// Refuse aborts a revision that a member cannot prepare, at once (rule 3).
func (s *Store) Refuse(m MemberID, id RevisionID, reason string) error {
	switch err := s.works(); {
	case err != nil:
		return err
	case s.Pending.id() != id || id == "":
		return errNotPending
	case !s.Pending.Has(m) || s.IsOff(m):
		return fmt.Errorf("%s is not a member of revision %s, or was removed from the fleet", m, id)
	}
	s.abort(string(m) + ": " + reason)
	return nil
}

// Abort aborts the pending revision: for an operator at any time, for anyone else from the
// deadline on (rule 4).
func (s *Store) Abort(id RevisionID, now time.Time, operator bool) error {
	if err := s.works(); err != nil {
		return err
	}
	switch {
	case s.Pending.id() != id || id == "":
		return errNotPending
	case !operator && now.Before(s.Deadline):
		return fmt.Errorf("revision %s is pending until %s; before then, only an operator can abort it", id, stamp(s.Deadline))
	}
	s.abort("aborted")
	return nil
}

func (s *Store) abort(reason string) {
	s.remember(s.Pending.ID, s.Pending.Number, reason)
	s.clear()
}

func (s *Store) remember(id RevisionID, number uint64, reason string) {
	if s.Aborted == nil {
		s.Aborted, s.Reasons = map[RevisionID]uint64{}, map[RevisionID]string{}
	}
	if _, known := s.Aborted[id]; known {
		return
	}
	s.Aborted[id], s.Reasons[id] = number, reason
	s.aborted = append(s.aborted, id)
	if len(s.aborted) > MaxAborted {
		delete(s.Aborted, s.aborted[0])
		delete(s.Reasons, s.aborted[0])
		s.aborted = s.aborted[1:]
	}
}

// recall removes a committed revision from the aborted ones. A store that was left behind
// may have aborted it.
func (s *Store) recall(id RevisionID) {
	if _, known := s.Aborted[id]; known {
		delete(s.Aborted, id)
		delete(s.Reasons, id)
		s.aborted = slices.DeleteFunc(s.aborted, func(other RevisionID) bool { return other == id })
	}
}

// DeclareOff records the operator's word that m is really stopped, and since when, zero if
// that is not known. Rule 5: it is final, and works in every generation. It completes a
// commit that waited for m alone, but only before the deadline.
func (s *Store) DeclareOff(m MemberID, stopped, now time.Time) error {
	if err := m.Check(); err != nil {
		return err
	}
	if s.Off == nil {
		s.Off = map[MemberID]time.Time{}
	}
	if was, off := s.Off[m]; !off || was.IsZero() {
		s.Off[m] = stopped
	}
	if s.works() == nil && s.Pending != nil && now.Before(s.Deadline) {
		s.commit()
	}
	return nil
}

// Leave declares m off by its own word, after it has journaled that it left. The last live
// member is not declared off: no edge could join without its acknowledgement.
func (s *Store) Leave(m MemberID, stopped, now time.Time) error {
	if err := s.works(); err != nil {
		return err
	}
	if s.Committed.Has(m) && !s.liveBut(m) {
		return fmt.Errorf("%s is the last active edge; keep it running until another edge has joined. If you must stop it, keep its data directory", m)
	}
	return s.DeclareOff(m, stopped, now)
}

// liveBut says whether the committed revision has a live member other than m.
func (s *Store) liveBut(m MemberID) bool {
	return s.Committed != nil && slices.ContainsFunc(s.Committed.Members, func(o MemberID) bool { return o != m && !s.IsOff(o) })
}

// Seen is the answer of the status script to an edge that asks about one id.
func (s *Store) Seen(asks RevisionID) StoreSeen {
	seen := StoreSeen{
		Life: s.Life, Generation: s.Generation, Changed: s.Changed(), Recovered: s.Recovered && !s.Changed(),
		Committed: s.Committed, Pending: s.Pending, Deadline: s.Deadline,
		Acked: slices.Sorted(maps.Keys(s.Acked)), Off: slices.Sorted(maps.Keys(s.Off)),
		Reported: slices.Sorted(maps.Keys(s.Reports)),
		Aborted:  slices.Clone(s.aborted[max(0, len(s.aborted)-16):]),
	}
	if _, known := s.Aborted[asks]; known {
		seen.Aborted = append(seen.Aborted, asks)
	}
	if !seen.Recovered {
		for _, o := range s.Barrier(false).missingReports() {
			seen.Missing = append(seen.Missing, o.Member)
		}
	}
	return seen
}

// Adopt records the operator's word that no member of the chain is left, nor any of their
// disks: edges may join the chain that this store has.
func (s *Store) Adopt() error {
	switch err := s.works(); {
	case err != nil:
		return err
	case s.Committed == nil || s.liveBut(""):
		return errors.New("cannot adopt the stored cutover schedule: either Redis has no schedule, or an edge that uses it is still active")
	}
	s.Adopted = true
	return nil
}

// Begin starts generation g after generation over. It is refused in another life of the
// store than the one it was meant for: two stores in one generation would both be believed
// (rule 6). Edges ask for it when the store has changed, and when they have promised a
// higher generation than this store has. Recovery needs no operator while all members run.
func (s *Store) Begin(g, over Generation, life string) error {
	switch {
	case s.Life != life || s.Generation != over:
		return fmt.Errorf("the current generation is %s on Redis instance %s, not %s on %s", s.Generation, s.Life, over, life)
	case !g.Above(over) || g.Nonce == "":
		return fmt.Errorf("generation %s is not newer than %s", g, over)
	}
	s.Generation, s.Begun, s.Recovered, s.Reports = g, life, false, nil
	return nil
}

// Report records a report to this generation, which is not recovered yet (rule 7).
func (s *Store) Report(r Report) error {
	switch {
	case s.Changed() || r.Generation != s.Generation:
		return fmt.Errorf("the report is for generation %s, but the current generation is %s", r.Generation, s.Generation)
	case s.Recovered:
		s.late(&r)
		return nil
	case r.Member.Check() != nil:
		return r.Member.Check()
	}
	if s.Reports == nil {
		s.Reports = map[MemberID]Report{}
	}
	s.Reports[r.Member] = r
	return nil
}

// late handles a report to a generation that is recovered. Recovery did not wait for this
// edge, so it was about to join. No member had prepared the revision it was to join by, and
// none will, for they have all promised this generation since. So unless that revision is
// committed or pending here, it is recorded as aborted, which the edge waits for.
func (s *Store) late(r *Report) {
	x := r.Prepared
	switch {
	case x == nil || x.ID == s.Committed.id() || x.ID == s.Pending.id() || s.IsOff(r.Member):
	case x.Number <= s.Committed.number() && s.Committed.Has(r.Member):
	default:
		s.remember(x.ID, x.Number, "left behind")
	}
}

// Recover lets the generation propose and commit once the evidence is complete, and
// returns Blocked otherwise (rule 7). begin is the operator's word that nothing is missing
// from this store: there never was a chain, or no member of it is left.
func (s *Store) Recover(now time.Time, begin bool) error {
	switch {
	case s.Recovered && !s.Changed():
		return nil
	case s.Changed():
		return errors.New("Redis was restarted or replaced, and recovery has not started") //nolint:staticcheck // a proper noun
	}
	v, blocked := s.Barrier(begin).Verdict(now)
	if len(blocked) > 0 {
		return blocked
	}
	for m, r := range s.Reports {
		if r.Over && !s.IsOff(m) {
			_ = s.DeclareOff(m, r.Stopped, now) // by its own journal
		}
	}
	s.Committed, s.Recovered, s.Reports = v.Base, true, nil
	s.Adopted = begin && v.Base != nil && !s.liveBut("")
	s.clear()
	s.recall(v.Base.id())
	s.recall(v.Base.previous())
	for _, id := range slices.Sorted(maps.Keys(v.Aborted)) {
		s.remember(id, v.Aborted[id], "recovered")
	}
	return nil
}

// Barrier is what a recovery of s is decided from.
func (s *Store) Barrier(begin bool) Barrier {
	return Barrier{s.Committed, s.Pending, s.Aborted, s.Off, s.Reports, begin}
}
