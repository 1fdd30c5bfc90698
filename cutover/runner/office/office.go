package office

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover/internal/batch"
	"github.com/speakops/sipedge/cutover/internal/carriersync"
	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/emergency"
	"github.com/speakops/sipedge/cutover/internal/lookup"
	"github.com/speakops/sipedge/cutover/internal/membership"
	"github.com/speakops/sipedge/cutover/internal/monitor"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/internal/peer"
	"github.com/speakops/sipedge/cutover/internal/portouts"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// Lasting are the kinds of documents that every edge copies to its disk and that a backup holds.
// Orders come last, so that a restored order finds its plan.
var Lasting = []string{"plans", "approvals", "rehearsals", "tallies", "settlings", "customer_accounts", "port_outs", "activations", "carrier_orders", "watches", "order_details", "messages", "customer_emails", "status_links", "lookup_surveys", "orders"}

// Office is the porting service of one edge. It is safe for concurrent use.
type Office struct {
	opts  *Options
	store *docstore.Store

	orders    *orders.Service
	records   *orders.Records
	linter    *orders.Linter
	rehearser *orders.Rehearser

	changes *change.Service
	sweeper *change.Sweeper
	settler *change.Settler
	batches *batch.Service
	site    *atomic.Pointer[site]

	evidence  *monitor.Evidence
	tester    *monitor.Tester
	judge     *monitor.Judge
	unplanned *monitor.Unplanned
	preflight *monitor.Preflight

	portOuts *portouts.Service
	lookups  *lookup.Service

	accounts *carriersync.Accounts
	links    *carriersync.Links
	carriers *carriersync.Service

	peering   *atomic.Pointer[Peering]
	network   *peer.Network
	members   *membership.Service
	emergency *emergency.Service

	journal *journalIndex
	beats   *beatHistory
}

// New returns an Office. It does not contact Redis.
func New(o Options) (*Office, error) {
	return newOffice(o, func() time.Time { return o.Clock.Now().Mid().UTC() })
}

func newOffice(o Options, now func() time.Time) (*Office, error) {
	o.Every = orDefault(o.Every, 500*time.Millisecond)
	store := docstore.New(docstore.Config{Ledger: o.Chain, Edge: o.Runner, Now: now, Log: o.Log, Retry: o.Every})
	f := &Office{opts: &o, store: store, accounts: &carriersync.Accounts{}, links: carriersync.NewLinks(store), journal: newJournalIndex(o.Chain), beats: &beatHistory{}}

	f.site = new(atomic.Pointer[site])
	f.SetSite(nil, false)

	f.orders = orders.New(store, o.Clock, o.Table)
	f.records = f.orders.Records(o.Writer, o.Runner)
	f.linter = &orders.Linter{Orders: f.orders.Orders(), Table: o.Table, Chain: o.Chain, Fleet: o.Runner, World: o.World, InCutover: o.Runner.In, Binding: f.links.Binding,
		AcceptedWarnings: func() []string { return f.site.Load().acceptedWarnings },
		MaxClockError:    orDefault(o.MaxError, 250*time.Millisecond), MaxTableAge: orDefault(o.MaxTableAge, 10*time.Second)}
	f.rehearser = orders.NewRehearser(store, orders.RehearserConfig{GetCutover: f.orders.GetCutover, Lint: f.linter.Lint, Chain: o.Chain, Clock: o.Clock,
		Self: o.Runner.Self, World: o.World, TestCall: o.TestCall, Probe: o.ProbeDestination})

	f.changes = change.New(store, change.Config{Orders: f.orders, Rehearsals: f.rehearser.Rehearsals(), Lint: f.linter.Lint, Fleet: o.Runner, Chain: o.Chain, Clock: o.Clock, Table: o.Table})
	f.sweeper = &change.Sweeper{Service: f.changes, Adopt: f.records.Adopt, Interval: o.Every,
		Tidy: func(ctx context.Context) error { _, err := o.Chain.Sweep(ctx); return err }}
	f.settler = change.NewSettler(store, change.SettlerConfig{Service: f.changes, Writer: o.Writer, Table: o.Table, SyncStates: f.records.Sync, Interval: o.Every})
	f.batches = &batch.Service{Changes: f.changes, Plans: f.orders, InCutover: o.Runner.In, Lint: f.linter.Lint, Rehearse: f.rehearser.Rehearse}

	f.evidence = monitor.NewEvidence(store, monitor.EvidenceConfig{Cutovers: f.changes, Submitter: f.changes, Fleet: o.Runner, CarrierReportsPorted: f.links.ReportsPorted, Grace: o.Every})
	f.tester = monitor.NewTester(store.Log(), monitor.TesterConfig{Cutovers: f.changes, Fleet: o.Runner, Clock: o.Clock,
		LastCall: lastCall(o.Calls), Call: o.Listen, Carrier: o.Carrier, Past: pastCalls(o.Past)})
	f.judge = monitor.NewJudge(store, monitor.JudgeConfig{Cutovers: f.changes, Rollbacks: f.changes, Fleet: o.Runner, Clock: o.Clock, Calls: callSeconds(o.Calls), Call: o.Listen})
	f.preflight = &monitor.Preflight{Cutovers: f.changes, Submitter: f.changes, Fleet: o.Runner, Journal: store.Journal(), World: o.World, Probe: o.ProbeDestination,
		Holds: func() bool { return f.site.Load().preflightHolds }}
	f.unplanned = monitor.NewUnplanned(store, f.orders.Orders(), f.orders.Plans())

	if o.PortOuts == nil {
		o.PortOuts = f.accounts
	}
	f.portOuts = portouts.New(store, portouts.Config{Orders: f.orders, Table: o.Table, Carriers: o.PortOuts, RequireWriter: f.records.RequireWriter,
		Policy: func() order.Policy { return f.changes.Rules().Policy }, Interval: o.Every})
	f.carriers = carriersync.New(store, carriersync.Config{Accounts: f.accounts, Links: f.links, Orders: f.orders, Records: f.records, Table: o.Table, Cutovers: f.changes,
		Evidence: f.evidence, PortOuts: f.portOuts, Fleet: o.Runner, PollInterval: orDefault(o.CarrierPoll, 5*time.Minute)})
	f.lookups = lookup.New(store, lookup.Config{Ledger: o.Chain, Table: o.Table, Orders: f.orders.Orders(), PortOuts: f.portOuts.Requests(), Cutovers: f.changes, Evidence: f.evidence})
	f.linter.Lookups = f.lookups.Facts

	f.peering = new(atomic.Pointer[Peering])
	f.peering.Store(&Peering{})
	f.network = peer.New(func() [][32]byte { return f.peering.Load().Keys })
	f.members = membership.New(membership.Config{Edge: o.Runner, Network: f.network, Leave: o.Chain.Leave, Alert: store.Journal().AlertOnce, Now: now, Log: store.Log()})
	f.emergency = emergency.New(store, emergency.Config{Edge: o.Runner, Network: f.network, Peers: f.members.Peers, Refusal: f.emergencyRefusal})

	f.changes.OnRearm(f.evidence.Forget)

	f.Adjust(o.SecondPerson, o.SettleGrace)
	return f, errors.Join(f.SetCarriers(o.Carriers), f.SetMessages(o.Messages))
}

// Run does the background work until ctx is done.
func (f *Office) Run(ctx context.Context) error {
	var wg sync.WaitGroup
	defer f.network.Close()
	defer wg.Wait()
	wg.Go(func() { f.members.Run(ctx) })
	wg.Go(func() { f.emergency.Run(ctx) })
	wg.Go(func() { f.carriers.FetchNotified(ctx) })
	return f.store.Run(ctx, append(slices.Concat(f.lookups.Workers(), f.orders.Messenger().Workers(), f.emergency.Workers()),
		f.store.Copier(f.opts.Runner, Lasting), f.journalWorker(),
		f.rehearser.Worker(),
		f.sweeper.Worker(), f.changes.Recorder(), f.settler.Worker(),
		f.evidence.Worker(), f.tester.Worker(), f.judge.Worker(), f.preflight.Worker(),
		f.portOuts.Worker(),
		f.carriers.NewPoller().Worker(), f.carriers.Importer(), f.carriers.ActivationWorker())...)
}

// Resources returns what the office adds to the admin API.
func (f *Office) Resources() []admin.Resource {
	return []admin.Resource{admin.OrdersBy(f), admin.DetailsBy(f), admin.CarriersBy(f), admin.PortOutsBy(f), admin.ActivationsBy(f), admin.PortabilityBy(f), admin.CutoversOf(f), admin.CutoversBy(f), admin.PlansRemovedBy(f), admin.EvidenceBy(f), admin.FleetOf(f), admin.EmergenciesBy(f), admin.JournalOf(f), admin.NotesBy(f), admin.NumberHistoryOf(f),
		admin.BatchesBy(f), admin.RehearsalsOf(f), admin.CarrierAccountsOf(f), admin.CustomerAccountsIn(f), admin.LookupsBy(f), admin.CustomerMessagesBy(f)}
}

// Adjust changes Options.SecondPerson and Options.SettleGrace.
func (f *Office) Adjust(secondPerson bool, settleGrace time.Duration) {
	const day = 24 * time.Hour
	f.changes.SetRules(change.Rules{SettleGrace: orDefault(settleGrace, day), Policy: order.Policy{SecondPerson: secondPerson, WantsRehearsal: secondPerson, Directory: f.opts.Directory,
		Life: orDefault(f.opts.ApprovalLife, day), RehearsalLife: orDefault(f.opts.RehearsalLife, day)}})
}

// SetCarriers replaces Options.Carriers. On error, the old ones stay.
func (f Office) SetCarriers(all []Carrier) error {
	configs := make([]carriersync.AccountConfig, len(all))
	for i := range all {
		configs[i] = carriersync.AccountConfig(all[i])
	}
	return f.accounts.Set(configs)
}

func person(p admin.Person) order.Person {
	return order.Person{Name: p.Name, Role: order.Role(p.Role.String())}
}

// optional returns a pointer to t, or nil if t is zero.
func optional(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}
