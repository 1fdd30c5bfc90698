package orders

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
)

// Chain reads the state of the chain of revisions.
type Chain interface {
	Status(ctx context.Context, asked ...cutover.RevisionID) (ledger.Status, error)
}

// Fleet reads the last heartbeat of every edge.
type Fleet interface {
	Fleet(context.Context) ([]runner.Beat, error)
}

// LiveMembers returns the members of the committed revision that are not declared off.
func LiveMembers(s *ledger.Status) []cutover.MemberID {
	if s.Committed == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.Committed.Members), func(m cutover.MemberID) bool { return slices.Contains(s.Off, m) })
}

// MissingMembers returns the live members without a recent heartbeat.
func MissingMembers(s *ledger.Status, beats []runner.Beat) (missing []runner.Silent) {
	for _, m := range LiveMembers(s) {
		last := s.Since // every member acknowledged the committed revision
		if i := slices.IndexFunc(beats, func(b runner.Beat) bool { return b.Edge == m }); i >= 0 {
			last = beats[i].At
		}
		if s.Now.Sub(last) > runner.Missing {
			missing = append(missing, runner.Silent{Edge: m, Last: last})
		}
	}
	return missing
}

// Linter checks an order and its plan against the current state of the fleet.
type Linter struct {
	Orders    docstore.Reader[OrderData]
	Table     Table
	Chain     Chain
	Fleet     Fleet
	World     func() routing.World
	InCutover func(routing.PublicNumber) (cutover.ID, bool)
	// Binding returns where an order's carrier will deliver its calls. It may be nil.
	Binding func(context.Context, order.ID) (*order.Binding, error)
	// Lookups returns the portability data for an order. It may be nil.
	Lookups func(context.Context, *order.Order, *order.Plan) (*order.Lookups, error)

	// AcceptedWarnings returns the warnings that the site has accepted for every cutover.
	AcceptedWarnings func() []string

	MaxClockError, MaxTableAge time.Duration
}

// Lint returns the findings for a plan of o.
func (l *Linter) Lint(ctx context.Context, o *order.Order, p *order.Plan) (order.Report, error) {
	facts, err := l.facts(ctx, o)
	if err == nil && l.Binding != nil {
		facts.Binding, err = l.Binding(ctx, o.ID)
	}
	if err == nil && l.Lookups != nil {
		facts.Lookups, err = l.Lookups(ctx, o, p)
	}
	if err != nil {
		return order.Report{}, err
	}
	return order.Lint(o, p, facts), nil
}

func (l *Linter) facts(ctx context.Context, o *order.Order) (*order.Facts, error) {
	status, err := l.Chain.Status(ctx)
	if err != nil {
		return nil, err
	}
	beats, err := l.Fleet.Fleet(ctx)
	if err != nil {
		return nil, err
	}
	open, err := l.Orders.Open(ctx)
	if err != nil {
		return nil, err
	}
	w := l.World()
	facts := &order.Facts{
		Now: status.Now, Zones: time.LoadLocation, MaxError: l.MaxClockError, MaxTableAge: l.MaxTableAge, MaxHeartbeat: runner.Missing,
		Record: l.Table.Get, InCutover: l.InCutover, Customer: customerRecords(l.Table, o.CustomerAssignment), Routes: w.Routes,
		InOrder: func(n routing.PublicNumber) (order.ID, bool) { return Holder(open, o.ID, n) },
		Order: func(id order.ID) *order.Order {
			if other := docstore.Find(open, string(id)); other.Exists() {
				return &other.Value.Order
			}
			return nil
		},
		Store: order.StoreFacts{Recovered: status.Recovered, Replicas: status.Replicas}, AcceptedWarnings: l.AcceptedWarnings(),
	}
	// A revision that is being decided is no finding: the next one queues behind it.
	if status.Pending != nil && status.Now.After(status.Deadline) {
		facts.Store.Pending = status.Pending.ID
	}
	if w.Legacy != nil {
		facts.Legacy = w.Legacy.ID
	}
	if w.SpeakOps != nil {
		facts.SpeakOps = w.SpeakOps.ID
	}
	for i := range beats {
		e := edgeFacts(&beats[i])
		e.Member, e.Off = status.Committed.Has(e.ID), slices.Contains(status.Off, e.ID)
		facts.Edges = append(facts.Edges, e)
	}
	if status.Committed != nil {
		facts.Fleet = status.Committed.Fleet
		for _, m := range status.Committed.Members {
			if !slices.ContainsFunc(beats, func(b runner.Beat) bool { return b.Edge == m }) { // it has just joined
				facts.Edges = append(facts.Edges, order.EdgeFacts{ID: m, Member: true, Off: slices.Contains(status.Off, m), Heartbeat: status.Since})
			}
		}
	}
	return facts, nil
}

func edgeFacts(b *runner.Beat) order.EdgeFacts {
	e := order.EdgeFacts{ID: b.Edge, Heartbeat: b.At, Error: b.ClockError, TestCarrier: b.TestCarrier, IgnoresDestinations: !b.Destinations, Unsynchronized: b.Unsynchronized}
	if b.TableAge < runner.NeverComplete {
		e.Table = b.At.Add(-b.TableAge)
	}
	if !b.Serving {
		e.NotReady = cmp.Or(b.Why, "the edge is not serving calls")
	}
	if len(b.Routes) > 0 {
		e.Health = map[routing.RouteID]order.RouteHealth{}
	}
	for id, health := range b.Routes {
		e.Health[id] = order.RouteHealth(health)
	}
	return e
}

func customerRecords(table Table, c routing.CustomerID) (records []routing.Number) {
	if c == "" {
		return nil
	}
	table.Range(func(n routing.Number) bool {
		if routing.SameName(n.CustomerAssignment, c) {
			records = append(records, n)
		}
		return true
	})
	return records
}
