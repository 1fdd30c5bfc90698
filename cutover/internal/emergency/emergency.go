// Package emergency routes numbers to one side at once, without Redis and without the agreement of
// the fleet. A switch is a named exception like an override, not an atomic flip: each edge applies
// it on arrival, and it expires by each edge's own clock.
//
// Switches spread by every path that works: the admin API, other edges (spread.go), the disk, and
// Redis. The package writes the list of switches, their journal entries and their alerts.
package emergency

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/membership"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/peer"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
)

// MaxDuration is the longest that one switch lasts.
const MaxDuration = 24 * time.Hour

// The retained switches fit into one peer message and one document: together they have at most
// maxNumbers numbers, where each switch counts as overhead more.
const (
	maxNumbers = 150_000
	overhead   = 50
)

const file = "emergency.json"

// Edge is the part of runner.Runner that this package uses.
type Edge interface {
	Self() cutover.MemberID
	View() runner.View
	Numbers(cutover.ID) (cutover.List, bool)
	SetEmergency(map[routing.PublicNumber]routing.RoutingAuthority)
	Notify(ctx context.Context, delivery string, n ledger.Note) error
	KeepFile(name string, text []byte) error
	KeptFile(name string) ([]byte, error)
}

// Config configures a Service. All fields are required.
type Config struct {
	Edge    Edge
	Network *peer.Network
	Peers   func() []membership.Peer
	// Refusal returns why a call to the number could not be routed to that side, or "".
	Refusal func(routing.PublicNumber, routing.RoutingAuthority) routing.Because
}

// Service holds this edge's switches. It is safe for concurrent use.
type Service struct {
	cfg     Config
	shared  *docstore.Collection[set]
	journal docstore.Journal
	log     *docstore.Log
	pages   chan Switch

	mu      sync.Mutex
	set     set
	active  map[routing.PublicNumber]*Switch
	expiry  *time.Timer
	saveErr error
	stored  string // digest of the set that Redis is known to have
}

// New returns a Service with the switches from the disk in effect, claims its document in store
// and registers its peer method.
func New(store *docstore.Store, cfg Config) *Service {
	s := &Service{cfg: cfg, shared: docstore.Claim[set](store, kind, nil), journal: store.Journal(), log: store.Log(), pages: make(chan Switch, 16), stored: set{}.digest()}
	text, err := cfg.Edge.KeptFile(file)
	if err == nil && text != nil {
		err = json.Unmarshal(text, &s.set)
	}
	s.log.Failure("cannot read emergency switches from disk", err)
	s.merge(nil)
	exchangeMethod.Handle(cfg.Network, s.serveExchange)
	return s
}

// Request asks for a switch, or with To set to routing.AuthorityNone, for the end of switches.
type Request struct {
	ID       string // a repeated request has no further effect
	Cutovers []cutover.ID
	Numbers  []routing.PublicNumber
	To       routing.RoutingAuthority
	For      time.Duration
	By       string
	Reason   string
}

// Result is the outcome of a Request.
type Result struct {
	Switch
	Skipped map[routing.PublicNumber]routing.Because // numbers that cannot be routed to that side
	Edges   []Delivery                               // this edge first
}

// Apply puts a switch into effect here and on every edge that responds. It does not use Redis.
func (s *Service) Apply(ctx context.Context, r *Request) (Result, error) {
	sw, skipped, err := s.resolve(r)
	if err != nil {
		return Result{}, err
	}
	result := Result{Switch: *s.merge(set{sw}).find(sw.ID), Skipped: skipped}
	result.Edges = append([]Delivery{{Edge: s.cfg.Edge.Self(), Reached: true, Problem: s.saveProblem()}}, s.exchangeAll(ctx)...)
	// Of the edges that received the same request, the one with the earliest stamp pages.
	if s.current().find(sw.ID).At.Equal(sw.At) {
		select {
		case s.pages <- sw:
		default: // the journal entry pages later
		}
	}
	return result, nil
}

// resolve returns the switch that r asks for.
func (s *Service) resolve(r *Request) (sw Switch, skipped map[routing.PublicNumber]routing.Because, err error) {
	known, now := s.current(), time.Now().UTC()
	if repeated := known.find(r.ID); repeated != nil {
		return *repeated, nil, nil
	}
	if r.To != routing.AuthorityNone && (r.For <= 0 || r.For > MaxDuration) {
		return sw, nil, orders.Errorf(orders.Invalid, "an emergency switch must last between 1s and 24h")
	}
	if len(known) > 0 && !now.After(known[len(known)-1].At) { // another edge's clock is ahead
		now = known[len(known)-1].At.Add(time.Microsecond)
	}
	sw = Switch{ID: r.ID, To: r.To, Cutovers: r.Cutovers, Named: r.Numbers, Numbers: slices.Clone(r.Numbers), At: now, Until: now.Add(r.For), By: r.By, Reason: r.Reason}
	for _, id := range r.Cutovers {
		numbers := s.numbersOf(id, known)
		if numbers == nil {
			return sw, nil, orders.Errorf(orders.UnknownCutover, "cutover %s is neither armed nor flipped on this edge; specify its numbers instead", id)
		}
		sw.Numbers = append(sw.Numbers, numbers...)
	}
	slices.Sort(sw.Numbers)
	active := known.active(now)
	skipped = map[routing.PublicNumber]routing.Because{}
	sw.Numbers = slices.DeleteFunc(slices.Compact(sw.Numbers), func(n routing.PublicNumber) bool {
		if r.To == routing.AuthorityNone {
			return active[n] == nil
		}
		if because := s.cfg.Refusal(n, r.To); because != "" {
			skipped[n] = because
		}
		return skipped[n] != ""
	})
	switch {
	case len(sw.Numbers) == 0 && r.To == routing.AuthorityNone:
		return sw, nil, orders.Errorf(orders.Refused, "no emergency switch is in effect for any of these numbers")
	case len(sw.Numbers) == 0:
		return sw, nil, orders.Errorf(orders.Refused, "none of these numbers can be routed to %s: %s", r.To, describe(skipped))
	case append(known[:len(known):len(known)], sw).size() > maxNumbers:
		return sw, nil, orders.Errorf(orders.Refused, "too many numbers: emergency switches are limited to %d numbers in any three-day period", maxNumbers)
	}
	return sw, skipped, nil
}

// numbersOf returns the numbers of a live cutover, or of the last switch that named only it.
func (s *Service) numbersOf(id cutover.ID, known set) []routing.PublicNumber {
	if list, ok := s.cfg.Edge.Numbers(id); ok {
		return slices.Collect(list.All)
	}
	for _, sw := range slices.Backward(known) {
		if len(sw.Named) == 0 && slices.Equal(sw.Cutovers, []cutover.ID{id}) {
			return sw.Numbers
		}
	}
	return nil
}

// describe returns the lowest skipped number and its reason.
func describe(skipped map[routing.PublicNumber]routing.Because) string {
	var first routing.PublicNumber
	for n := range skipped {
		if first == 0 || n < first {
			first = n
		}
	}
	return fmt.Sprintf("%s (%s)", first, skipped[first])
}

// merge adds switches, puts the result into effect, saves it and returns it.
func (s *Service) merge(other set) set {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	before := s.set
	s.set = s.set.merge(other, now)
	s.active = s.set.active(now)
	sides, next := make(map[routing.PublicNumber]routing.RoutingAuthority, len(s.active)), time.Minute // the clock may be stepped
	for n, sw := range s.active {
		sides[n], next = sw.To, min(next, sw.Until.Sub(now))
	}
	s.cfg.Edge.SetEmergency(sides)
	if s.expiry != nil {
		s.expiry.Stop()
	}
	if len(s.set) > 0 {
		s.expiry = time.AfterFunc(next, func() { s.merge(nil) })
	}
	for i := range s.set {
		if sw := &s.set[i]; before.find(sw.ID) == nil && (sw.Until.After(now) || sw.To == routing.AuthorityNone) {
			s.log.Warn("emergency switch received", "id", sw.ID, "to", sw.To, "numbers", len(sw.Numbers), "until", sw.Until, "by", sw.By, "reason", sw.Reason)
		}
	}
	if s.set.digest() != before.digest() || s.saveErr != nil {
		text, err := json.Marshal(s.set)
		if s.saveErr = err; err == nil {
			s.saveErr = s.cfg.Edge.KeepFile(file, text)
		}
		s.log.Failure("cannot save emergency switches", s.saveErr)
	}
	return s.set
}

func (s *Service) current() set {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.set
}

func (s *Service) saveProblem() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.saveErr == nil {
		return ""
	}
	return "not saved to disk and will not survive a restart: " + s.saveErr.Error()
}

// Active returns the switches in effect, oldest first, each with the numbers that it still applies to.
func (s *Service) Active() (all []Switch) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, sw := range s.set {
		sw.Numbers = slices.DeleteFunc(slices.Clone(sw.Numbers), func(n routing.PublicNumber) bool { return s.active[n] == nil || s.active[n].ID != sw.ID })
		if len(sw.Numbers) > 0 {
			all = append(all, sw)
		}
	}
	return all
}
