// Package change arms, moves, holds, flips, cancels, rolls back and settles cutovers. It is the only
// part of the porting service that proposes changes to timelines.
//
// It writes approvals and the progress of settling, and the routing_authority of number records.
// It changes orders only by applying events through package orders.
//
// Every change takes the same steps, whether an operator, evidence or an automatic rollback asks
// for it (submit.go):
//
//  1. The request and the ID of its revision are stored in the order.
//  2. The revision is proposed to the fleet.
//  3. The outcome is derived from the committed timeline (outcome.go) and recorded (reconcile.go).
//
// If the edge crashes in between, the sweeper of another edge performs step 3 (sweep.go).
package change

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing/feed"
)

// Timeout bounds the wait for the fleet to accept a change.
const Timeout = 20 * time.Second

// Blocked is the code of an action that a precondition prevents.
const Blocked orders.Code = "hindered"

// Orders is the part of orders.Service that this package uses.
type Orders interface {
	Orders() docstore.Reader[orders.OrderData]
	Plans() docstore.Reader[orders.PlanData]
	GetCutover(ctx context.Context, id string) (orders.Order, orders.Plan, error)
	Record(ctx context.Context, who, id string, ev order.Event) (orders.Order, []order.Effect, error)
	Apply(ctx context.Context, o orders.Order, who string, ev order.Event, closes cutover.RevisionID) (orders.Order, []order.Effect, error)
	AddRequest(ctx context.Context, id string, q orders.Request, note ledger.Note) error
	SetHold(ctx context.Context, id string, hold *orders.Hold, note ledger.Note) error
	SetEnded(ctx context.Context, p orders.Plan, ended string) error
	DeletePlan(ctx context.Context, who string, p orders.Plan, reason string) error
}

// Fleet is the part of runner.Runner that proposes revisions and observes their outcome.
type Fleet interface {
	orders.Fleet
	Apply(ctx context.Context, id cutover.RevisionID, who string, edits ...runner.Edit) (*runner.Change, error)
	Pair() cutover.Pair
	View() runner.View
}

// Chain is the part of ledger.Ledger that this package uses.
type Chain interface {
	orders.Chain
	Abort(ctx context.Context, g cutover.Generation, id cutover.RevisionID, who string, by ledger.Right, reason string) (ledger.Replicas, error)
	EntriesBefore(ctx context.Context, id string, limit int) ([]ledger.Entry, error)
}

// Config configures a Service. All fields are required.
type Config struct {
	Orders     Orders
	Rehearsals docstore.Reader[orders.Rehearsal]
	Lint       func(context.Context, *order.Order, *order.Plan) (order.Report, error)
	Fleet      Fleet
	Chain      Chain
	Clock      orders.Clock
	Table      orders.Table
}

// Rules are the settings that can change at run time.
type Rules struct {
	order.Policy
	SettleGrace time.Duration // between writing the number records and dropping the timeline
}

// Service changes cutovers. It is safe for concurrent use.
type Service struct {
	cfg       Config
	approvals *docstore.Collection[Approvals]
	log       *docstore.Log
	rules     atomic.Pointer[Rules]
	abandoned abandonments
	onRearm   func(ctx context.Context, id string) error
}

// New returns a Service and claims its documents in store.
func New(store *docstore.Store, cfg Config) *Service {
	s := &Service{cfg: cfg, approvals: docstore.Claim[Approvals](store, "approvals", nil).PartOf(orders.PlanKind), log: store.Log()}
	s.SetRules(Rules{})
	return s
}

// Rules returns the current rules.
func (s *Service) Rules() Rules { return *s.rules.Load() }

// SetRules replaces the rules.
func (s *Service) SetRules(r Rules) { s.rules.Store(&r) }

// OnRearm sets the cleanup that runs before a cutover that was rolled back is armed again. Call
// it during setup only.
func (s *Service) OnRearm(cleanup func(ctx context.Context, id string) error) { s.onRearm = cleanup }

func (s *Service) now() time.Time { return s.cfg.Clock.Now().Mid().UTC() }

// Passed reports whether t has passed on every clock.
func (s *Service) Passed(t time.Time) bool { return s.cfg.Clock.Now().After(t) }

// State reads the current state of a cutover, including the fate of its open requests and of the
// revisions in also.
func (s *Service) State(ctx context.Context, id string, also ...cutover.RevisionID) (*State, error) {
	o, p, err := s.cfg.Orders.GetCutover(ctx, id)
	if err != nil {
		return nil, err
	}
	st := &State{OrderDoc: o, PlanDoc: p}
	for _, q := range o.Value.Requests {
		also = append(also, q.Revision)
	}
	if live := st.Live(); live != nil {
		also = append(also, live.Revision)
	}
	st.Status, err = s.cfg.Chain.Status(ctx, also...)
	return st, err
}

// Live returns the live cutovers that keep accepts. It works from caches and from this edge's last
// view of the chain, so a worker can afford it on every pass; read the State again before changing
// a cutover. keep must not retain its argument.
func (s *Service) Live(ctx context.Context, keep func(*State) bool) ([]*State, error) {
	st := State{Status: s.cfg.Fleet.View().Status}
	if st.Status.Now = s.now(); st.Status.Committed == nil {
		return nil, nil
	}
	open, err := s.cfg.Orders.Orders().Open(ctx)
	if err != nil {
		return nil, err
	}
	var ids []string
	var owners []*orders.Order
	for i := range open {
		if live := open[i].Value.Order.Live; live != nil {
			ids, owners = append(ids, string(live.Cutover)), append(owners, &open[i])
		}
	}
	plans, err := s.cfg.Orders.Plans().Lookup(ctx, ids)
	var kept []*State
	for i := range plans {
		if st.OrderDoc, st.PlanDoc = *owners[i], plans[i]; st.PlanDoc.Exists() && keep(&st) {
			kept = append(kept, new(st))
		}
	}
	return kept, err
}

// Unconfirmed reports that Redis may or may not have done what failed with err.
func Unconfirmed(err error) bool {
	var unconfirmed *runner.UnconfirmedError
	var away *feed.AwayError
	return errors.As(err, &unconfirmed) || errors.As(err, &away) || errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
}
