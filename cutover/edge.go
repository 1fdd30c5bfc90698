package cutover

import "time"

// Pair is what calls are decided by: the committed revision and, while its outcome is
// unknown here, the prepared one that follows it; nil where there is none. A Pair is
// immutable and published as a whole: a call that was decided by parts of two Pairs could
// get an answer that neither of them gives.
type Pair struct {
	Committed *Revision
	Prepared  *Revision
}

// D is the first instant at which the prepared revision gives another answer than the
// committed one, Never when there is none.
func (p Pair) D() time.Time {
	if p.Prepared == nil {
		return Never
	}
	return Differs(p.Committed, p.Prepared)
}

// Edge is one edge's part of the protocol, rules 8 to 12. The zero Edge with a Self has
// never seen a chain; Replay makes one from a journal. It is a value: Step returns the next
// state and leaves the old one as it was.
type Edge struct {
	Self       MemberID
	Generation Generation            // promised: answers of every lower one are refused for ever (rule 11)
	Pair       Pair                  // as published
	Aborted    map[RevisionID]uint64 // ids that the store named as aborted (rule 10), by number
	Floors     []Floor               // of settled cutovers, the oldest first
	Left       bool                  // final for this identity
	Stopped    time.Time             // no call was taken from then on, if Left
	Off        bool                  // declared off: this identity is over
	Waits      Waits                 // what the store was waiting for when it last answered

	leaving  time.Time // when it was asked to leave: no call is taken from then on; zero if it was not
	ending   bool      // this identity is over, which the journal does not say yet
	checking Inspect   // the inspection under way; its Revision is nil when there is none
	writing  *Entry    // on its way to the disk
	seq      uint64    // of writing
	failed   bool      // writing could not be written, and has to be written again
}

// Serves says whether this edge may take INVITEs. Rule 12: only while it is a member of the
// revision it has journaled as committed. The others commit revisions without asking an edge
// that is no member, and it would route by an old one.
func (e *Edge) Serves() bool {
	return e.Pair.Committed.Has(e.Self) && !e.Left && !e.Off && !e.ending && e.leaving.IsZero()
}

// MetChain says whether the journal has any revision, if only one by which this edge was to
// join and did not.
func (e *Edge) MetChain() bool {
	return e.Pair.Committed != nil || e.Pair.Prepared != nil || len(e.Aborted) > 0
}

// Idle says whether the journal has all of e: nothing is on its way to the disk.
func (e *Edge) Idle() bool { return e.writing == nil }

// Waits says for people what the store is waiting for.
type Waits struct {
	Recovery []MemberID // members that have not reported to the new generation
	Acks     []MemberID // members that have not acknowledged the pending revision
	Pending  RevisionID
}

// Event is what Step handles: StoreSeen, Ready, Disagrees, Journaled, JournalFailed or Leave.
type Event interface{ event() }

// StoreSeen is one answer of the store. It may be old, arrive twice or out of order, or come
// from a store that was left behind by a failover. What it does not mention proves nothing.
type StoreSeen struct {
	Life       string     // the store's replication id: another after a restart or a failover
	Generation Generation // zero for a store that has none
	// Changed says that the store is not the one this generation was begun on, or has no
	// generation: only Begin works.
	Changed   bool
	Recovered bool
	Committed *Revision
	Pending   *Revision // nil when nothing is proposed
	Deadline  time.Time // of Pending, by the store's clock
	Acked     []MemberID
	Aborted   []RevisionID // the newest, and those this edge asked about
	Off       []MemberID
	Reported  []MemberID // to an unrecovered generation
	Missing   []MemberID // whose reports its recovery still needs
}

// Ready answers Inspect: every list is on this disk, and the number records agree with the
// revision (see Check).
type Ready struct{ ID RevisionID }

// Disagrees answers Inspect: this edge cannot prepare the revision.
type Disagrees struct {
	ID     RevisionID
	Reason string
}

// Journaled answers Keep: the entry is durable.
type Journaled struct{ Seq uint64 }

// JournalFailed answers Keep: the entry may or may not be on the disk. The same Keep follows
// at the next answer of the store, unless the entry is a prepared revision and Absent.
type JournalFailed struct {
	Seq    uint64
	Reason string
	Absent bool // the entry is certainly not on the disk
}

// Leave asks the edge to leave the fleet for good. It takes no INVITE from then on.
type Leave struct{}

func (StoreSeen) event()     {}
func (Ready) event()         {}
func (Disagrees) event()     {}
func (Journaled) event()     {}
func (JournalFailed) event() {}
func (Leave) event()         {}

// Effect is what the runner carries out, in the order given: Publish, Keep, Inspect, Ack,
// Refuse, Abort, Begin, SendReport, Recover, Join, DeclareOff or Retire. All but Publish and
// Keep may fail, or be carried out twice.
type Effect interface{ effect() }

// Publish replaces the Pair that calls are decided by, in one atomic step, and says whether
// INVITEs may be taken (see Edge.Serves).
type Publish struct {
	Pair    Pair
	Floors  []Floor
	Serving bool
}

// Keep appends the entry to the journal and makes it durable. Journaled or JournalFailed
// with the same Seq answers it. A Seq that comes again is the same entry again.
type Keep struct {
	Seq   uint64
	Entry Entry
}

// Inspect fetches the lists of Revision, makes them durable, and compares it with the
// number records (see Check). Ready or Disagrees answers it.
type Inspect struct{ Base, Revision *Revision }

// Ack acknowledges the prepared revision (rule 3). It is asked for only when the revision is
// durable here, and certainly gives no other answer yet than its predecessor (rule 8).
type Ack struct{ ID RevisionID }

// Refuse says that this member cannot prepare the revision, which aborts it (rule 3).
type Refuse struct {
	ID     RevisionID
	Reason string
}

// Abort asks the store to abort a revision whose deadline has passed, if it has by the
// store's own clock (rule 4).
type Abort struct{ ID RevisionID }

// Begin starts a generation of that number after generation Over, in that Life of the store
// only (rule 6). The runner draws its nonce.
type Begin struct {
	Number uint64
	Over   Generation
	Life   string
}

// SendReport tells the generation what this journal holds (rule 7).
type SendReport struct{ Report Report }

// Recover asks the store to finish its recovery if the evidence is complete (rule 7).
type Recover struct{ Generation Generation }

// Join proposes a revision that adds Self to the members of Base and changes nothing else
// (rule 1). Base is nil when the chain has not begun.
type Join struct {
	Self MemberID
	Base *Revision
}

// DeclareOff declares this edge off after it has left (rule 5). The store refuses that for
// the last live member.
type DeclareOff struct {
	Self    MemberID
	Stopped time.Time // no call was taken from then on
}

// Retire ends this identity: the runner begins a new journal, which has another.
type Retire struct{ Reason string }

func (Publish) effect()    {}
func (Keep) effect()       {}
func (Inspect) effect()    {}
func (Ack) effect()        {}
func (Refuse) effect()     {}
func (Abort) effect()      {}
func (Begin) effect()      {}
func (SendReport) effect() {}
func (Recover) effect()    {}
func (Join) effect()       {}
func (DeclareOff) effect() {}
func (Retire) effect()     {}
