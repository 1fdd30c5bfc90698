package server

import (
	"context"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cmd/sipedge/internal/access"
	"github.com/speakops/sipedge/cmd/sipedge/internal/traffic"
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/observe"
)

// member holds the components that make this edge a member of the fleet.
type member struct {
	runner  *runner.Runner
	ledger  *ledger.Ledger
	clock   *clock.Clock
	tracker *traffic.Tracker
	access  *access.Tracker
	version string

	// These depend on the fields above. They are set before the runner starts.
	edge   *sipedge.Edge
	office *office.Office
}

// openMember reads the cutover journal from the data directory. It does not contact Redis.
func openMember(cfg *configs.Edge, rdb redis.UniversalClient, table *routing.Table, loaded func() bool, version string, log *slog.Logger) (m *member, err error) {
	m = &member{version: version}
	m.clock, err = clock.New(clock.Options{Path: filepath.Join(cfg.Edge.DataDir, "clock.json"), Jumped: func(j clock.Jump) {
		log.Error("redis clock jumped; calls close to a flip may be delayed or rejected until all edges resynchronize", "by", j.By, "failover", j.Failover)
	}})
	if err != nil {
		log.Warn("cannot read the redis clock; waiting for redis to respond", "error", err)
	}
	if m.ledger, err = ledger.New(rdb, cfg.Redis.Prefix, ledger.Options{}); err != nil {
		return nil, ConfigError{err}
	}
	if m.access, err = access.NewTracker(m.ledger, cfg.Edge.ID, access.FromConfig(cfg)); err != nil {
		return nil, err
	}
	m.runner, err = runner.Open(runner.Options{
		Edge: cfg.Edge.ID, Dir: filepath.Join(cfg.Edge.DataDir, "cutover"), Chain: m.ledger, Clock: m.clock, Records: table, Log: log,
		Fleet: cutover.Fleet{Guard: cfg.Cutover.Guard, Lead: cfg.Cutover.Lead, PrepareTimeout: cfg.Cutover.PrepareTimeout},
		Auto:  cfg.Cutover.Init == "auto", MaxError: cfg.Clock.MaxError, SampleEvery: cfg.Clock.SampleEvery,
		Webhooks: journalWebhooks(cfg), Reserve: diskReserve, SettleGrace: cfg.Cutover.SettleGrace,
		Tells: func(b *runner.Beat) {
			b.Admin, b.Numbers, b.Writer = cfg.Admin.Listen.String(), table.Len(), cfg.Redis.Writer != nil
			m.fillHeartbeat(b)
		},
	})
	if err != nil {
		return nil, err
	}
	m.tracker = traffic.New(rdb, traffic.Options{
		Edge: cfg.Edge.ID, Prefix: cfg.Redis.Prefix, Timeline: m.runner, Clock: m.clock, Table: table, Loaded: loaded, Log: log,
	})
	return m, nil
}

// openOffice creates the porting service. m.edge must be set.
func (m *member) openOffice(cfg *configs.Edge, table *routing.Table, writer *feed.Store, bus *admin.Bus, caller *testCaller, log *slog.Logger) error {
	messages, err := customerMessages(cfg)
	if err != nil {
		return err
	}
	m.office, err = office.New(office.Options{
		Runner: m.runner, Chain: m.ledger, Clock: m.clock, Table: table, Log: log, World: m.edge.World, Bus: bus, Writer: writer, Directory: m.access,
		TestCall: caller.rehearse, Listen: caller.probe, Carrier: caller, ProbeDestination: m.edge.ProbeDestination,
		Calls: m.tracker.Calls, Past: traffic.History{Dir: recordsDir(cfg)}.Count, Messages: messages,
		Carriers: carriersOf(cfg), CarrierPoll: cfg.Carriers.Poll,
		SecondPerson: cfg.Cutover.RequireSecondPerson, MaxError: cfg.Clock.MaxError, SettleGrace: cfg.Cutover.SettleGrace,
	})
	if err != nil {
		return err
	}
	m.office.SetSite(cfg.Cutover.AcceptedWarnings, cfg.Cutover.Preflight == "hold")
	m.office.SetPeering(peering(cfg))
	m.tracker.SetMonitor(m.office)
	return m.office.SetLookups(lookupsOf(cfg))
}

// fillHeartbeat adds the state of the proxy and the porting service to a heartbeat.
func (m *member) fillHeartbeat(b *runner.Beat) {
	s := m.edge.Status()
	b.Version, b.Dialogs, b.Held = m.version, s.Dialogs, s.Held
	b.TableAge = time.Duration(s.TableAge * float64(time.Second))
	b.Routes = map[routing.RouteID]runner.RouteHealth{}
	for id, health := range m.edge.Routes() {
		b.Routes[id] = runner.RouteHealth(health)
	}
	b.Sides, b.Results = m.tracker.Totals(), m.recentResults()
	m.office.TellTests(b)
}

// recentResults returns the outcomes of the last minute's calls for each side.
func (m *member) recentResults() []runner.SideCalls {
	routes, gatewayUp := m.edge.World().Routes, map[routing.RoutingAuthority]bool{}
	for id, health := range m.edge.Routes() {
		if r := routes[id]; r != nil && len(r.Gateways) > 0 {
			gatewayUp[r.Authority] = gatewayUp[r.Authority] || health.Alive > 0
		}
	}
	return m.tracker.RecentResults(gatewayUp)
}

// Status implements admin.StatusReader.
func (m *member) Status() admin.Status {
	s := m.edge.Status()
	s.Version = m.version
	for _, c := range m.recentResults() {
		s.Calls = append(s.Calls, admin.SideCalls(c))
	}
	return s
}

// addMetrics registers the fleet's gauges.
func (m *member) addMetrics(s *observe.Sources) {
	s.Serving = func() bool { ok, _ := m.runner.Serves(); return ok }
	s.Unresolved = func() bool { return m.runner.Pair().Prepared != nil }
	s.Revision = func() uint64 {
		if rev := m.runner.Pair().Committed; rev != nil {
			return rev.Number
		}
		return 0
	}
	s.NextStep = func() time.Duration { return m.nextFlip(0) }
	s.Emergency = m.runner.EmergencyNumbers
	s.TestCalls = m.tracker.TestCalls
}

// nextFlip returns the time until the first committed flip that is later than now plus
// offset, or observe.Never. With a negative offset, the result can be negative.
func (m *member) nextFlip(offset time.Duration) time.Duration {
	rev, now, next := m.runner.Pair().Committed, m.clock.Now().Mid(), observe.Never
	if rev == nil {
		return next
	}
	for i := range rev.Schedule {
		for _, turn := range rev.Schedule[i].Turns {
			if left := turn.At.Sub(now); left > offset {
				next = min(next, left)
			}
		}
	}
	return next
}

// Gateways are probed more often within this window around a flip.
const (
	beforeFlip = 15 * time.Minute
	afterFlip  = time.Hour
)

// nearFlip reports whether a flip is imminent or recent.
func (m *member) nearFlip() bool { return m.nextFlip(-afterFlip) < beforeFlip }

// waitUntilJoined waits until the edge may take calls. If the deadline passes first, it
// returns the reason.
func (m *member) waitUntilJoined(ctx context.Context, deadline time.Time) (joined bool, why string) {
	for {
		if joined, why = m.runner.Serves(); joined || time.Now().After(deadline) {
			return joined, why
		}
		select {
		case <-ctx.Done():
			return false, "stopping"
		case <-time.After(20 * time.Millisecond):
		}
	}
}

func journalWebhooks(cfg *configs.Edge) []runner.Webhook {
	var all []runner.Webhook
	for _, w := range cfg.Cutover.Webhooks {
		h := runner.Webhook{URL: w.URL}
		if !w.Secret.IsZero() {
			h.Secret = []byte(w.Secret.Reveal())
		}
		all = append(all, h)
	}
	return all
}
