// Package carriersync connects orders to carriers' porting APIs: it imports orders, keeps them in
// step by polling and webhooks, has carriers activate numbers, and checks portability. The APIs and
// the mapping to events are in package carrier.
//
// It writes the links from orders to carriers' orders, webhook notices and activations. It changes
// orders and plans through packages orders and change, and passes evidence and port-out requests
// on through interfaces.
package carriersync

import (
	"context"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/carrier"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Orders is the part of orders.Service that this package uses.
type Orders interface {
	Orders() docstore.Reader[orders.OrderData]
	Plans() docstore.Reader[orders.PlanData]
	Details() docstore.Reader[order.Details]
	Get(ctx context.Context, id string) (orders.Order, error)
	SaveOrder(ctx context.Context, who string, o orders.Order, extra docstore.Fields) (orders.Order, error)
	SavePlan(ctx context.Context, who string, o *order.Order, p orders.Plan, extra docstore.Fields) (orders.Plan, error)
	AddDetails(ctx context.Context, who string, o *order.Order, more order.Details) ([]order.Event, error)
}

// Records is the part of orders.Records that an import uses.
type Records interface {
	RequireWriter(context.Context) error
	Create(context.Context, *order.Order) error
	WaitForTable(ctx context.Context, id string)
}

// Cutovers is the part of change.Service that this package uses.
type Cutovers interface {
	State(ctx context.Context, id string, also ...cutover.RevisionID) (*change.State, error)
	Tell(ctx context.Context, who, id string, ev order.Event) (orders.Order, error)
}

// Evidence receives carriers' reports of active numbers.
type Evidence interface {
	CountActive(ctx context.Context, carrier, cutover string, n routing.PublicNumber) (counts bool, err error)
	Proven(ctx context.Context, cutover string) (bool, error)
}

// PortOuts receives carriers' port-out requests.
type PortOuts interface {
	Observe(ctx context.Context, name, kind string, reported *carrier.PortOut) error
	Completed(ctx context.Context, name, kind string, reported *carrier.PortOut) error
	ComparePIN(ctx context.Context, name, id, pin string) error
	AnswerQuestion(ctx context.Context, name, kind string, q *carrier.Question, reply func([]byte) error) bool
}

// Config configures a Service. All fields are required.
type Config struct {
	Accounts     *Accounts
	Links        *Links
	Orders       Orders
	Records      Records
	Table        orders.Table
	Cutovers     Cutovers
	Evidence     Evidence
	PortOuts     PortOuts
	Fleet        orders.Fleet
	PollInterval time.Duration // per order, while nothing is imminent
}

// Service keeps orders in step with carriers. It is safe for concurrent use.
type Service struct {
	cfg         Config
	links       *docstore.Collection[Link]
	notices     *docstore.Collection[notice]
	activations *docstore.Collection[carrier.Activation]
	journal     docstore.Journal
	log         *docstore.Log
	now         func() time.Time
	notified    chan string // orders for which this edge received a webhook
}

// New returns a Service and claims its documents in store.
func New(store *docstore.Store, cfg Config) *Service {
	return &Service{cfg: cfg, links: cfg.Links.docs, notices: docstore.Claim[notice](store, noticeKind, nil),
		activations: docstore.Claim[carrier.Activation](store, activationKind, nil).PartOf(orders.PlanKind),
		journal:     store.Journal(), log: store.Log(), now: store.Now, notified: make(chan string, maxNotified)}
}

const linkKind = "carrier_orders"

// Link ties the order with the same document ID to an order at a carrier.
type Link struct {
	Carrier string        `json:"carrier"`
	ID      string        `json:"id"`
	Key     string        `json:"support_key,omitempty"`
	Page    string        `json:"page,omitempty"` // in the carrier's portal
	Parent  string        `json:"parent,omitempty"`
	Status  string        `json:"status,omitempty"`
	State   carrier.State `json:"state,omitempty"`
	// Porting is set while the answer that changes State to ported is being applied to the order.
	Porting bool `json:"porting,omitempty"`

	Created time.Time `json:"created,omitzero"` // by the carrier's clock
	Updated time.Time `json:"updated,omitzero"` // by the carrier's clock

	Fetched  time.Time `json:"fetched,omitzero"` // when the last successful poll ended
	Polled   time.Time `json:"tried,omitzero"`   // when the last completed poll began
	Polling  time.Time `json:"asking,omitzero"`  // when the last poll began
	Notified time.Time `json:"rung,omitzero"`    // when the last webhook arrived

	Binding *order.Binding `json:"binding,omitempty"` // where the carrier will deliver the calls

	UnknownFields []string `json:"unknown_fields,omitempty"` // in the last response

	Problem string `json:"problem,omitempty"`
	By      string `json:"by"` // who imported it
	// Plan is the revision of the plan that was generated from the FOC date. A plan that an operator
	// has edited since is left alone.
	Plan uint64 `json:"plan,omitempty"`

	CommentsRead time.Time `json:"commented,omitzero"`
	Siblings     []string  `json:"group,omitempty"` // the carrier's orders with the same Parent
	SiblingsRead time.Time `json:"grouped,omitzero"`
}

// Links holds the links. It is separate from Service so that the packages that Service calls can
// read it.
type Links struct{ docs *docstore.Collection[Link] }

// NewLinks returns the Links and claims their documents in store.
func NewLinks(store *docstore.Store) *Links {
	keys := func(l *Link) []docstore.Key {
		return []docstore.Key{carrierOrder(l.Carrier, l.ID), submission(l.Carrier, l.Parent)}
	}
	return &Links{docstore.Claim[Link](store, linkKind, nil).PartOf(orders.OrderKind).IndexBy(keys)}
}

func carrierOrder(name, id string) docstore.Key {
	return docstore.Key{Kind: "order", Scope: name, Value: id}
}

func submission(name, parent string) docstore.Key {
	return docstore.Key{Kind: "submission", Scope: name, Value: parent}
}

// orderOf returns the order that is linked to a carrier's order, or "".
func (l *Links) orderOf(ctx context.Context, name, id string) (string, error) {
	links, err := l.docs.ByKey(ctx, carrierOrder(name, id))
	if len(links) == 0 {
		return "", err
	}
	return links[0].ID, err
}

// Reader returns read access to the links, by order.
func (l *Links) Reader() docstore.Reader[Link] { return l.docs.Reader() }

// ReportsPorted reports whether an order's carrier has reported it as ported.
func (l *Links) ReportsPorted(ctx context.Context, id string) (bool, error) {
	link, err := l.docs.Get(ctx, id)
	return link.Value.State == carrier.Ported || link.Value.Porting, err
}

// editLink changes the current version of a link, unless it was deleted.
func (s *Service) editLink(ctx context.Context, id string, edit func(*Link)) error {
	_, err := s.links.Update(ctx, id, func(doc *docstore.Doc[Link]) (ledger.Note, error) {
		if !doc.Exists() {
			return ledger.Note{}, docstore.ErrUnchanged
		}
		edit(&doc.Value)
		return ledger.Note{}, nil
	})
	return err
}

// openLinks returns the open orders and, at the same index, their links, which may not exist.
func (s *Service) openLinks(ctx context.Context) ([]orders.Order, []docstore.Doc[Link], error) {
	open, err := s.cfg.Orders.Orders().Open(ctx)
	if err != nil {
		return nil, nil, err
	}
	links, err := s.links.Lookup(ctx, docstore.IDs(open))
	return open, links, err
}
