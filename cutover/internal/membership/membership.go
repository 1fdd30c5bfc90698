// Package membership lets edges come and go without an operator. It leaves the fleet at a clean
// stop, keeps an edge on standby up to date, and fences and removes edges that no longer send
// heartbeats.
//
// It writes the off list, revisions that remove members, and alerts. The rules are in decide.go.
// Every member applies them; the steps are idempotent, so no edge leads.
package membership

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/peer"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
)

// Edge is the part of runner.Runner that this package uses.
type Edge interface {
	Self() cutover.MemberID
	Member() bool
	Connected() bool
	Pair() cutover.Pair
	View() runner.View
	List(cutover.ListID) (cutover.List, bool)
	Fleet(context.Context) ([]runner.Beat, error)
	BeatNow(context.Context) error

	Fence()
	Stopped() time.Time
	DeclareOff(ctx context.Context, who string, edge cutover.MemberID, reason string, stopped time.Time) error
	Remove(ctx context.Context, who string) (*runner.Change, error)

	Depart() error
	CancelDeparture() error
	OnStandby() bool
	Copy(p cutover.Pair, asked time.Time, fetch func(cutover.ListID) (cutover.List, error)) error

	KeepFile(name string, text []byte) error
	KeptFile(name string) ([]byte, error)
}

// Config configures a Service. All fields are required.
type Config struct {
	Edge    Edge
	Network *peer.Network
	// Leave is ledger.Ledger.Leave.
	Leave func(ctx context.Context, g cutover.Generation, edge cutover.MemberID, stopped time.Time) (ledger.Replicas, error)
	// Alert is docstore.Journal.AlertOnce.
	Alert func(ctx context.Context, scope, key string, n ledger.Note) error
	Now   func() time.Time // store time
	Log   *docstore.Log
}

const (
	interval = time.Second     // between rounds of pings
	timeout  = 2 * time.Second // of one request to Redis
)

// Service is one edge's part in managing the fleet. It is safe for concurrent use.
type Service struct {
	cfg       Config
	started   time.Time
	url       atomic.Pointer[string]
	remove    atomic.Bool
	directory *directory
	votes     atomic.Pointer[[]cutover.MemberID]
	reached   atomic.Pointer[time.Time] // when another edge last reached this one

	// Each of these belongs to one goroutine of Run.
	redisSince time.Time                   // since when heartbeats can be read; zero while they cannot
	paged      map[cutover.MemberID]string // the key of the last alert
	source     source
}

// New returns a Service and registers its peer methods. It does not contact Redis.
func New(cfg Config) *Service {
	s := &Service{cfg: cfg, started: time.Now(), directory: loadDirectory(cfg.Edge, cfg.Log), paged: map[cutover.MemberID]string{}}
	s.Configure("", false)
	s.votes.Store(new([]cutover.MemberID))
	pingMethod.Handle(cfg.Network, s.servePing)
	revisionsMethod.Handle(cfg.Network, s.serveRevisions)
	listMethod.Handle(cfg.Network, s.serveList)
	return s
}

// Configure sets the URL at which other edges reach this one, and whether it removes edges that
// are not responding.
func (s *Service) Configure(url string, remove bool) {
	s.url.Store(&url)
	s.remove.Store(remove)
}

// Removes reports whether this edge removes edges that are not responding.
func (s *Service) Removes() bool { return s.remove.Load() }

// FillHeartbeat adds this edge's address and votes to a heartbeat.
func (s *Service) FillHeartbeat(b *runner.Beat) {
	// Until the others have had time to try, an edge counts as reached. Otherwise one that crashes
	// right after it joins could never be removed.
	s.reached.CompareAndSwap(nil, new(time.Now()))
	b.Peer, b.Unheard = *s.url.Load(), *s.votes.Load()
	b.Reached = b.Peer != "" && time.Since(*s.reached.Load()) < fenceAfter
}

// Run manages the fleet until ctx is done.
func (s *Service) Run(ctx context.Context) {
	var wg sync.WaitGroup
	defer wg.Wait()
	every := func(d time.Duration, f func(context.Context)) {
		wg.Go(func() {
			for f(ctx); docstore.Sleep(ctx, d); {
				f(ctx)
			}
		})
	}
	every(interval, s.pingAll)
	every(interval, s.supervise)
	every(copyInterval, s.copyFromMember)
}

// supervise reads the heartbeats and acts on edges that send none.
func (s *Service) supervise(ctx context.Context) {
	edge := s.cfg.Edge
	bounded, cancel := context.WithTimeout(ctx, timeout)
	beats, err := edge.Fleet(bounded)
	cancel()
	view, now := edge.View(), time.Now()
	if err != nil || view.Err != nil || view.Read.IsZero() {
		s.redisSince = time.Time{}
		s.votes.Store(new([]cutover.MemberID))
		return
	}
	if s.redisSince.IsZero() {
		s.redisSince = now
	}
	own, awaited := edge.Pair().Committed, awaitedEdges(edge.Self(), edge.Pair(), &view)
	s.directory.update(edge.Self(), awaited, view.Off, beats, s.cfg.Now(), now)
	if !edge.Member() {
		s.votes.Store(new([]cutover.MemberID))
		return
	}
	state := situation{remove: s.Removes(), redisUp: now.Sub(s.redisSince), observers: s.directory.observe(awaited, own, now)}
	votes, actions := decide(state)
	s.votes.Store(&votes)
	for _, a := range actions {
		s.cfg.Log.Failure("cannot handle unresponsive edge", s.carryOut(ctx, a), "member", a.edge)
	}
	s.dropOffEdges(ctx, &view, state.observers)
}

// awaitedEdges returns the other edges that a change or a recovery would wait for.
func awaitedEdges(self cutover.MemberID, pair cutover.Pair, view *runner.View) (all []cutover.MemberID) {
	if pair.Committed != nil {
		all = slices.Clone(pair.Committed.Members)
	}
	if view.Recovered && view.Committed != nil {
		all = slices.Clone(view.Committed.Members)
	}
	all = slices.DeleteFunc(append(all, view.Missing...), func(m cutover.MemberID) bool { return m == self || slices.Contains(view.Off, m) })
	slices.Sort(all)
	return slices.Compact(all)
}

func (s *Service) carryOut(ctx context.Context, a action) (err error) {
	ctx, cancel := context.WithTimeout(ctx, fenceTimeout+timeout)
	defer cancel()
	self, name := string(s.cfg.Edge.Self()), a.edge.Name()
	var stopped time.Time
	switch a.kind {
	case page:
		key := fmt.Sprintf("edge_silent/%s/%d", a.edge, s.directory.lastBeat(a.edge).Unix())
		if s.paged[a.edge] != key {
			text := fmt.Sprintf("%s is not responding and is blocking all cutover changes. It was not removed automatically because %s. "+
				"Start the edge, or if it is permanently gone: %s", name, a.reason, a.edge.OffCommand())
			if err = s.cfg.Alert(ctx, "fleet", key, docstore.Alert("edge_silent", text)); err == nil {
				s.paged[a.edge] = key
			}
		}
		return err
	case fence:
		if stopped, err = s.Fence(ctx, a.edge); err != nil {
			return err
		}
	case departed, evict:
	}
	if err := s.cfg.Edge.DeclareOff(ctx, self, a.edge, a.reason, stopped); err != nil || a.kind == departed {
		return err
	}
	delete(s.paged, a.edge)
	text := name + " was removed from the fleet: " + a.reason
	if a.kind == evict {
		text += ". Make sure that it is stopped; otherwise it may route calls using outdated cutovers"
	}
	return s.cfg.Alert(ctx, "fleet", "edge_removed/"+string(a.edge), docstore.Alert("edge_removed", text))
}

// dropOffEdges proposes a revision without the members that are off. The first live member does,
// and only if the revision can commit.
func (s *Service) dropOffEdges(ctx context.Context, view *runner.View, others []observation) {
	self := s.cfg.Edge.Self()
	isOff := func(m cutover.MemberID) bool { return slices.Contains(view.Off, m) }
	if !view.Recovered || view.Committed == nil || view.Pending != nil || !slices.ContainsFunc(view.Committed.Members, isOff) ||
		slices.ContainsFunc(others, func(o observation) bool { return o.edge < self || o.sinceBeat >= runner.Missing }) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, view.Committed.Fleet.PrepareTimeout+timeout)
	defer cancel()
	_, err := s.cfg.Edge.Remove(ctx, string(self))
	s.cfg.Log.Failure("cannot clean up after edges that were removed from the fleet", err)
}

// errLastEdge is why an edge stays a member when it stops.
var errLastEdge = errors.New("no other edge is running")

// Stop prepares for the end of this process, which must take no more calls. After a drain the edge
// leaves the fleet. For a restart it stays a member; if edges are removed automatically, it also
// lets the others remove it without a vote. Stop returns why the edge stays an ordinary member,
// as the last one always does.
func (s *Service) Stop(ctx context.Context, restart bool) error {
	edge := s.cfg.Edge
	view := edge.View()
	switch {
	case restart && !s.Removes(), !edge.Member():
		return nil
	case view.Err != nil || !view.Recovered:
		return errors.New("Redis is not available") //nolint:staticcheck // a proper noun
	case len(awaitedEdges(edge.Self(), edge.Pair(), &view)) == 0:
		return errLastEdge
	}
	if err := edge.Depart(); err != nil {
		return err
	}
	// Of two edges that stop at once, at least one sees the other's heartbeat and stays.
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := edge.BeatNow(ctx)
	var beats []runner.Beat
	if err == nil {
		beats, err = edge.Fleet(ctx)
	}
	if err != nil {
		return err // Redis may have the heartbeat, so the departure stands
	}
	view, now := edge.View(), s.cfg.Now()
	stay := reasonToStay(awaitedEdges(edge.Self(), edge.Pair(), &view), beats, now, s.Removes())
	if stay == nil && !restart {
		_, err = s.cfg.Leave(ctx, view.Generation, edge.Self(), now)
		if _, last := errors.AsType[*ledger.MemberError](err); last {
			stay = errLastEdge
		}
	}
	if stay != nil {
		return errors.Join(stay, edge.CancelDeparture(), edge.BeatNow(ctx))
	}
	return err
}

// reasonToStay returns why an edge that departs now could not rejoin without an operator, or nil.
func reasonToStay(others []cutover.MemberID, beats []runner.Beat, now time.Time, remove bool) error {
	stay := errLastEdge
	for _, m := range others {
		i := slices.IndexFunc(beats, func(b runner.Beat) bool { return b.Edge == m })
		switch {
		case i >= 0 && beats[i].Stopping:
		case i >= 0 && now.Sub(beats[i].At) < runner.Missing:
			stay = nil
		case !remove:
			return errors.New(m.Name() + " is not responding")
		}
	}
	return stay
}
