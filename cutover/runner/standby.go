package runner

import (
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// An edge that stops cleanly lets the fleet go on without it, so its journal may be out of date
// when it starts again. It records that first, in departureFile. While that file exists the edge is
// on standby (rule 13): it routes by a copy of what a member has in force, and without a current copy
// it rejects the calls that a cutover could have affected. A copy from Redis would not do: a failover
// can undo an abort that no member has journaled.

const departureFile = "departure.json"

// rejoinGrace is how long a starting edge tries to rejoin before it takes calls on standby.
const rejoinGrace = 2 * time.Second

// departure is the stored form of a standby.
type departure struct {
	At        time.Time         `json:"at"` // by this machine's clock
	Committed *cutover.Revision `json:"committed"`
	Prepared  *cutover.Revision `json:"prepared,omitempty"`
	// Floors excludes numbers in live cutovers, which may settle while the edge is stopped. No
	// other cutover can settle within Options.SettleGrace.
	Floors []cutover.Floor `json:"floors,omitempty"`
}

// standby routes calls for an edge that the fleet may no longer wait for.
type standby struct {
	floors   []cutover.Floor
	compiled *cutover.Floors
	started  time.Time
	expires  time.Time
	lease    atomic.Pointer[lease]

	mu    sync.Mutex // serializes copy
	lists map[cutover.ListID]cutover.List
}

// lease is a copy of the revisions in force, and the time until which no other can take effect.
type lease struct {
	book  *cutover.Book
	until time.Time // monotonic
}

func newStandby(d *departure, lifetime time.Duration, lists cutover.Lists) (*standby, error) {
	floors, err := cutover.CompileFloors(d.Floors, lists)
	if err != nil {
		return nil, err
	}
	book, err := cutover.Compile(cutover.Pair{Committed: d.Committed, Prepared: d.Prepared}, floors, lists)
	if err != nil {
		return nil, err
	}
	sb := &standby{floors: d.Floors, compiled: floors, started: time.Now(), expires: d.At.Add(lifetime)}
	sb.lease.Store(&lease{book: book})
	return sb, nil
}

func (sb *standby) schedule(n routing.PublicNumber) (routing.Schedule, bool) {
	l := sb.lease.Load()
	s, live := l.book.Schedule(n)
	s.Stale = !time.Now().Before(l.until)
	return s, live || s.Stale
}

func (sb *standby) expired() bool { return time.Now().After(sb.expires) }

// copy routes by p until the given time. It ignores a pair that is older than the current one.
func (sb *standby) copy(p cutover.Pair, until time.Time, list func(cutover.ListID) (cutover.List, error)) error {
	sb.mu.Lock()
	defer sb.mu.Unlock()
	book := sb.lease.Load().book
	if p.Committed.Number < book.Pair.Committed.Number {
		return nil
	}
	if p.Committed.ID != book.Pair.Committed.ID || revisionID(p.Prepared) != revisionID(book.Pair.Prepared) {
		lists := map[cutover.ListID]cutover.List{}
		var fetchErr, err error
		book, err = cutover.Compile(p, sb.compiled, func(id cutover.ListID) (cutover.List, bool) {
			l, ok := sb.lists[id]
			if !ok {
				l, fetchErr = list(id)
			}
			lists[id] = l
			return l, fetchErr == nil
		})
		if err != nil {
			return errors.Join(err, fetchErr)
		}
		sb.lists = lists
	}
	sb.lease.Store(&lease{book, until})
	return nil
}

func revisionID(r *cutover.Revision) cutover.RevisionID {
	if r == nil {
		return ""
	}
	return r.ID
}

// OnStandby reports whether this edge has stopped cleanly and has not been a member since.
func (s *state) OnStandby() bool { return s.standby.Load() != nil }

// Copy makes an edge on standby route by the revisions that a member had in force at some time
// after asked. Any other revision still needs that member's acknowledgment, and so
// cannot change a route within Fleet.Guard of asked. fetch returns a list that this edge lacks.
func (s *state) Copy(p cutover.Pair, asked time.Time, fetch func(cutover.ListID) (cutover.List, error)) error {
	sb := s.standby.Load()
	if sb == nil || p.Committed == nil {
		return nil
	}
	term := p.Committed.Fleet.Guard
	if c := s.opts.Clock.Status(); c.Known { // otherwise calls near any flip are rejected anyway
		term -= 2 * c.Error
	}
	return sb.copy(p, asked.Add(term), func(id cutover.ListID) (cutover.List, error) {
		if l, ok := s.storage.list(id); ok {
			return l, nil
		}
		return fetch(id)
	})
}

// Depart puts a member on standby for the rest of this process and the start of the next. After
// it returns, the edge may be declared off at any time. CancelDeparture undoes it.
func (s *state) Depart() error {
	book, floors := s.book.Load(), s.floors.Load()
	if !s.Member() || book == nil {
		return errors.New("this edge is not a member of the fleet")
	}
	d := &departure{At: time.Now().UTC(), Committed: book.Pair.Committed, Prepared: book.Pair.Prepared}
	for _, f := range *floors {
		if l, ok := s.storage.list(f.List); ok && !inCutover(book, l) {
			d.Floors = append(d.Floors, f)
		}
	}
	sb, err := newStandby(d, s.opts.SettleGrace, s.storage.list)
	if err != nil {
		return err
	}
	text, err := json.Marshal(d)
	if err == nil {
		err = s.KeepFile(departureFile, text)
	}
	if err == nil {
		s.departing.Store(true)
		s.standby.Store(sb)
	}
	return err
}

func inCutover(book *cutover.Book, l cutover.List) bool {
	for n := range l.All {
		if s, _ := book.Schedule(n); s.Committed != nil || s.Open {
			return true
		}
	}
	return false
}

// CancelDeparture ends the standby. The edge must be certain that it has not been declared off.
func (s *state) CancelDeparture() error {
	if err := s.storage.files.Remove(filepath.Join(s.storage.dir, departureFile)); err != nil {
		return err
	}
	s.standby.Store(nil)
	s.departing.Store(false)
	nudge(s.beat)
	return nil
}

// resumeStandby continues the standby of the previous process, if there was one.
func (s *state) resumeStandby() error {
	text, err := s.storage.read(departureFile)
	if err != nil || text == nil {
		return err
	}
	var d departure
	var sb *standby
	if err = json.Unmarshal(text, &d); err == nil && d.Committed == nil {
		err = errors.New("the file contains no revision")
	}
	if err == nil {
		sb, err = newStandby(&d, s.opts.SettleGrace, s.storage.list)
	}
	if err != nil {
		s.log.Warn("cutover: cannot use the state saved at shutdown; not taking calls until the edge has rejoined", "error", err)
		sb, err = newStandby(&departure{Committed: &cutover.Revision{}}, 0, s.storage.list)
	}
	if err != nil {
		return fmt.Errorf("cutover: %w", err)
	}
	s.standby.Store(sb)
	return nil
}

// endStandby ends the standby once Redis shows that the edge is an up-to-date member.
func (d *driver) endStandby(s *ledger.Status) {
	if d.OnStandby() && !d.departing.Load() && d.edge.Serves() && s.Recovered && s.Generation == d.edge.Generation &&
		revisionID(s.Committed) == d.edge.Pair.Committed.ID && !slices.Contains(s.Off, d.edge.Self) {
		if err := d.CancelDeparture(); err != nil {
			d.said.once(d.log, "standby", err)
		}
	}
}
