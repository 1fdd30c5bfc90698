package runner

import (
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// state is what every part of a Runner works with: what is in force on this edge, what is on
// its disk, and what it last saw of the store. Calls are decided from it, whether the store
// answers or not.
type state struct {
	opts    Options
	log     *slog.Logger
	storage *storage // journal and lists
	said    troubles

	book      atomic.Pointer[cutover.Book]
	serving   atomic.Bool
	asked     atomic.Bool // the store was asked whether this identity still holds
	self      atomic.Pointer[cutover.MemberID]
	promised  atomic.Pointer[cutover.Generation]
	view      atomic.Pointer[View]            // what is known of the store, for people
	spread    atomic.Pointer[Spread]          // of the last revision that this edge's acknowledgement committed
	sampled   atomic.Pointer[ledger.Sample]   // of the store's clock, last
	everybody atomic.Pointer[time.Time]       // what the store has shown to every edge, see clock.Reading
	floors    atomic.Pointer[[]cutover.Floor] // as published
	standby   atomic.Pointer[standby]         // nil unless the edge is on standby
	departing atomic.Bool                     // this process has gone on standby, and does not rejoin
	fenced    atomic.Bool
	stopped   atomic.Pointer[time.Time] // see Stopped
	lastBeat  atomic.Pointer[time.Time] // when Redis last took a heartbeat, by the local clock
	emergency atomic.Pointer[map[routing.PublicNumber]routing.RoutingAuthority]

	diskProblem atomic.Pointer[string]

	lineage lineage
	pace    pace          // of the store's answers
	wake    chan struct{} // look at the store now
	beat    chan struct{} // tell the fleet now
}

// View is what this edge last saw of the chain. Status.Now can be several seconds older than Read.
type View struct {
	ledger.Status
	Read time.Time // by this machine's clock; zero before the first answer
	Err  error     // of the last try, nil when it was answered
}

// Schedule is what the revisions in force say of a number. It fits
// routing.World.Schedules; the clock must have been read before it is called
// (rule 9).
func (s *state) Schedule(n routing.PublicNumber) (schedule routing.Schedule, live bool) {
	if sb := s.standby.Load(); sb != nil {
		schedule, live = sb.schedule(n)
	} else {
		schedule, live = s.book.Load().Schedule(n)
	}
	if sides := s.emergency.Load(); sides != nil {
		schedule.Emergency = (*sides)[n]
	}
	return schedule, live || schedule.Emergency != routing.AuthorityNone
}

// Self is this edge's identity.
func (s *state) Self() cutover.MemberID { return *s.self.Load() }

// Pair is what decisions are made from.
func (s *state) Pair() cutover.Pair {
	if b := s.book.Load(); b != nil {
		return b.Pair
	}
	return cutover.Pair{}
}

// View is what was last seen of the store.
func (s *state) View() View { return *s.view.Load() }

// prepares says that this edge has the revision prepared, and its outcome not yet
// in its journal.
func (s *state) prepares(id cutover.RevisionID) bool {
	p := s.Pair().Prepared
	return p != nil && p.ID == id
}

// In is the live cutover that a number is in, by what is committed here.
func (s *state) In(n routing.PublicNumber) (cutover.ID, bool) {
	return s.book.Load().Cutover(n)
}

// Serves says whether INVITEs may be taken (rule 12), and if not, why.
//
// A journal may be that of an identity which was declared off while the edge was
// stopped. So the store is asked first, for half a second: when it is silent,
// the journal holds.
func (s *state) Serves() (bool, string) {
	ok, why := s.serves()
	if why == "" { // every INVITE asks
		return ok, ""
	}
	return ok, cutover.ShortNames(why).Replace(why)
}

func (s *state) serves() (bool, string) {
	switch sb := s.standby.Load(); {
	case !s.asked.Load():
		return false, "checking Redis to see whether this edge was removed from the fleet"
	case s.fenced.Load():
		return false, "this edge stopped taking calls (was fenced) because it lost contact with Redis; it rejoins when Redis responds"
	case sb == nil && s.serving.Load():
		return true, ""
	case sb != nil && !sb.expired() && s.Stopped().IsZero() && (s.departing.Load() || s.view.Load().Err != nil || time.Since(sb.started) > rejoinGrace):
		return true, ""
	}
	v := s.View()
	switch {
	case v.Read.IsZero() && v.Err != nil:
		return false, "this edge has not joined the fleet, and Redis is not responding: " + v.Err.Error()
	case v.Read.IsZero():
		return false, "waiting for the first read from Redis"
	case v.Empty, v.Recovered && v.Committed == nil && v.Pending == nil, !v.Recovered && len(v.Blocked) == 1 && v.Blocked[0].Why == cutover.WhyChain:
		return false, "Redis is not initialized. For a new installation: cutoverctl store init --reason \"initial setup\"; to restore a backup: cutoverctl restore FILE"
	}
	if name, ok := s.replaces(&v); ok {
		return false, fmt.Sprintf("%s previously joined the fleet with a different data directory. If that directory is lost and no other process is running as %s, run: cutoverctl edges replace %s", name, name, name)
	}
	if !v.Recovered && len(v.Blocked) == 0 {
		return false, "waiting for Redis recovery to finish"
	}
	if !v.Recovered {
		return false, "Redis " + v.Blocked.Error()
	}
	if v.Pending != nil && len(v.Waiting) > 0 {
		return false, fmt.Sprintf("a cutover schedule change (revision %d) is waiting for %s. Start that edge, or if it is permanently stopped: %s",
			v.Pending.Number, v.Waiting[0], v.Waiting[0].OffCommand())
	}
	return false, "this edge has not joined the fleet yet"
}

// replaces says that the fleet has a live member of this edge's name.
func (s *state) replaces(v *View) (name string, ok bool) {
	self := s.Self()
	return self.Name(), v.Committed != nil && slices.ContainsFunc(v.Committed.Members, func(m cutover.MemberID) bool {
		return m != self && m.Name() == self.Name() && !slices.Contains(v.Off, m)
	})
}

// copiesFile is what the office keeps of the store's documents.
const copiesFile = "documents.json"

// KeepDocuments writes copies of the store's documents beside the journal, and
// KeptDocuments reads them; nil when there are none.
func (s *state) KeepDocuments(text []byte) error { return s.storage.replace(copiesFile, text) }

// KeptDocuments is what KeepDocuments wrote last.
func (s *state) KeptDocuments() ([]byte, error) { return s.storage.read(copiesFile) }

// poke asks for a look at the store now.
func (s *state) poke() { nudge(s.wake) }

func nudge(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
