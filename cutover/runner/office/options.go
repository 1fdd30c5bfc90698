package office

import (
	"context"
	"crypto/tls"
	"log/slog"
	"time"

	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/cutover/internal/watch"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Options configure an Office. A field without a default in parentheses is required.
type Options struct {
	Runner *runner.Runner
	Chain  *ledger.Ledger
	Clock  *clock.Clock
	Table  *routing.Table
	Log    *slog.Logger
	// World returns this edge's current routing configuration.
	World func() routing.World
	// Directory voids the approvals of people who have lost access (nil: none has).
	Directory order.Directory
	// Bus receives every new journal entry (none).
	Bus *admin.Bus
	// Writer writes number records (nil: this edge may not).
	Writer *feed.Store
	// ProbeDestination checks during a rehearsal that a SIP URI destination responds (nil: not checked).
	ProbeDestination func(context.Context, routing.RouteID, routing.Destination) error

	// TestCall places a tagged call to one side of a number during a rehearsal. An error means that
	// no call was placed (nil: none is).
	TestCall func(context.Context, routing.PublicNumber, routing.RoutingAuthority) (order.TestCall, error)
	// PortOuts delivers answers to port-out requests (the APIs of Carriers).
	PortOuts portout.Carriers

	// Carriers are the carriers whose port orders can be imported (none).
	Carriers    []Carrier
	CarrierPoll time.Duration // between polls of an order without a webhook (5 min)

	Messages Messages // to customers (none)

	// Listen is like TestCall, but requires an answer with audio (nil: no tests after a flip).
	Listen func(context.Context, routing.PublicNumber, routing.RoutingAuthority) (order.TestCall, error)
	// Carrier places test calls that return through the public number (nil: none).
	Carrier CarrierCaller
	// Calls reports the outcome of customer calls (nil: they are ignored).
	Calls CallCounter
	// Past counts earlier calls in this edge's records (nil: there are none).
	Past func(context.Context, PastCalls) (admin.WatchedCalls, error)

	SecondPerson  bool          // arming and rollback need an approval
	MaxError      time.Duration // of a member's clock (250 ms)
	MaxTableAge   time.Duration // of a member's table (10 s)
	SettleGrace   time.Duration // between writing the number records and dropping the timeline (24 h)
	ApprovalLife  time.Duration // (24 h)
	RehearsalLife time.Duration // maximum age of a rehearsal at approval (24 h)
	Every         time.Duration // before background work is retried or taken over (500 ms)
}

// Carrier configures access to one carrier's porting API.
type Carrier struct {
	Name     string // the prefix in telnyx:ORDER
	Kind     string // its API (Name)
	URL      string // of its API (that of the kind)
	Account  string // part of the API paths of some kinds
	User     string // with Password: HTTP basic authentication
	Password string
	Token    string            // instead of User and Password
	Provider string            // the gaining_provider of its orders (Name)
	Portal   string            // an order's page in its portal, with {id} for the order ID (none)
	Zone     string            // of its dates (that of the kind)
	States   map[string]string // maps its statuses to states, in addition to those of the kind

	// For the kind "other": the path of an order, with {id} for its ID, and where the response has
	// status, numbers, date, reason, updated, losing and customer.
	Path   string
	Fields map[string]string

	// Webhooks are accepted only with a key.
	HookKey, HookUser, HookURL string

	ClientID, ClientSecret, TokenURL string   // OAuth client credentials, instead of the others
	AutoImport                       bool     // import new open orders automatically
	Connections                      []string // the carrier's IDs of the SIP connections that lead to the edges (any)
}

// Messages configures the notifications of customers about their orders.
type Messages struct {
	URL     string            // of the webhook; empty for none
	Secret  []byte            // signs them
	Letters map[string]string // templates by kind of message; others use the default

	SMTP      *SMTP  // nil: no email is sent
	Company   string // the name that customers see (the order's gaining provider)
	StatusURL string // where StatusPages is reachable; empty: messages have no link
}

// SMTP configures the mail server that relays messages to customers.
type SMTP struct {
	Address  string      // host:port
	Security string      // starttls, tls or none (starttls)
	TLS      *tls.Config // (the system's roots)
	Username string      // with Password (no authentication)
	Password string
	From     string
	ReplyTo  string // (none)
}

// CarrierCaller places test calls that leave through a carrier and return to the public number.
type CarrierCaller interface {
	// Callers returns the caller IDs that such calls may use; none without a configured carrier.
	Callers() (carrier string, numbers []routing.PublicNumber)
	// CallOut calls until it receives audio or times out.
	CallOut(ctx context.Context, number, caller routing.PublicNumber) CarrierCall
}

// CarrierCall is the caller's view of a test call through a carrier.
type CarrierCall = watch.Placed

// CallCounter reports the outcome of calls to numbers in cutovers.
type CallCounter interface {
	admin.CutoverCallReader
	// LastCall returns when this edge last routed a call, other than a test call, to a number. It
	// returns the zero time if there was none recently.
	LastCall(routing.PublicNumber) time.Time
}

// PastCalls selects the calls that one side received for some numbers in some spans of time.
type PastCalls struct {
	Has   func(routing.PublicNumber) bool
	Side  routing.RoutingAuthority
	Spans []Span
}

// Span is a half-open interval of time.
type Span struct{ From, To time.Time }

func orDefault(d, fallback time.Duration) time.Duration {
	if d <= 0 {
		return fallback
	}
	return d
}
