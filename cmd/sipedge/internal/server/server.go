// Package server assembles and runs one edge: the SIP proxy, its membership in the fleet,
// the porting service, the admin API and telemetry.
//
// It contains wiring only. Start with [Run].
package server

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cmd/internal/backup"
	"github.com/speakops/sipedge/cmd/sipedge/internal/fleetapi"
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/ratelimit/shared"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/gateway/locate"
	"github.com/speakops/sipedge/sipedge/observe"
)

// Options are the settings of Run that do not come from the configuration file.
// Only Log is required.
type Options struct {
	Log     io.Writer
	Version string // reported in heartbeats and by the API

	// Reload reads the configuration again, on SIGHUP or by request of the API.
	Reload func() (*configs.Edge, error)
	// HandOver leaves established calls to the next process when the context ends,
	// instead of draining them.
	HandOver bool
	// Ephemeral means that Redis runs inside this process and ends with it. The edge takes no snapshots
	// of the number table, and does not mistake a slow reply for a lost connection.
	Ephemeral bool

	OnCall    func(sipedge.CallLine)                   // receives every routing decision
	CDRs      sipedge.Lines                            // receives every CDR
	OnReady   func(*sipedge.Edge)                      // called once the SIP listeners are open
	OnConsole func(loginURL func(token string) string) // receives the source of console login links
}

// ConfigError is an error that the operator fixes by editing the configuration.
type ConfigError struct{ Err error }

func (e ConfigError) Error() string { return e.Err.Error() }
func (e ConfigError) Unwrap() error { return e.Err }

// Run serves calls until ctx ends and the edge has drained. Each component starts before
// the components that use it and stops after them.
func Run(ctx context.Context, cfg *configs.Edge, o Options) error {
	tuneGC()
	redis.SetLogger(&logging.VoidLogger{}) // its messages are also returned as errors
	log, level, err := newLogger(cfg, o.Log)
	if err != nil {
		return ConfigError{err}
	}
	redisOptions, err := cfg.Redis.Options()
	if err != nil {
		return ConfigError{err}
	}
	rdb := redis.NewUniversalClient(redisOptions)
	defer rdb.Close()

	table, freshness := new(routing.Table), new(routing.Freshness)
	follow := feed.Options{Log: log, Freshness: freshness, SnapshotDir: filepath.Join(cfg.Edge.DataDir, "numbers"), SnapshotEvery: cfg.Numbers.SnapshotEvery}
	if o.Ephemeral {
		follow.SnapshotDir, follow.Patience = "", 30*time.Second
	}
	numbers, err := feed.New(rdb, cfg.Redis.Prefix, table, follow)
	if err != nil {
		return ConfigError{err}
	}
	files, err := openRecordFiles(cfg)
	if err != nil {
		return err
	}
	defer files.close(log)
	restored := numbers.Restore() // safe now: the dialog journal has locked the data directory

	member, err := openMember(cfg, rdb, table, numbers.Loaded, o.Version, log)
	if err != nil {
		return err
	}
	defer member.runner.Close()
	resolver := locate.New(locate.Options{})
	defer resolver.Close()
	metrics := observe.NewMetrics(sipedge.Words())
	telemetry, err := openTelemetry(ctx, cfg, rdb, metrics, runtime.GOMAXPROCS(0), log)
	if err != nil {
		return err
	}

	tracker := member.tracker
	parts := sipedge.Parts{
		Config: cfg, Table: table, Freshness: freshness, Finder: numbers, Clock: member.clock, Log: log,
		Locator: resolver, Keeper: files.journal, Adopted: files.adopted, Metrics: metrics,
		Encoder: files.encoder, Decisions: files.decisions, CDRs: tee(tracker, tee(o.CDRs, files.cdrs)),
		OnCall: tracker.OnCall, OnResult: tracker.OnResult, OnOrigin: tracker.OnOrigin, Follows: tracker.Follows,
		Schedules: member.runner.Schedule, Serves: member.runner.Serves, Closely: member.nearFlip, OnGateway: member.runner.BeatSoon,
	}
	if o.OnCall != nil {
		parts.OnCall = func(l sipedge.CallLine) { tracker.OnCall(l); o.OnCall(l) }
	}
	telemetry.attach(&parts, cfg)
	edge, err := sipedge.New(parts)
	if err != nil {
		return err
	}
	member.edge = edge
	var restart atomic.Bool
	handOver := func() { restart.Store(true); edge.HandOver() }
	if o.HandOver {
		detached, cancel := context.WithCancel(context.WithoutCancel(ctx))
		defer cancel()
		defer context.AfterFunc(ctx, func() { handOver(); cancel() })()
		ctx = detached
	}
	limits, err := shared.New(rdb, cfg.Redis.Prefix, cfg.Edge.ID, shared.Options{Log: log})
	if err != nil {
		return ConfigError{err}
	}

	reloader := &reloader{load: o.Reload, initial: cfg, log: log, level: level, edge: edge, runner: member.runner, access: member.access}
	reloader.current.Store(cfg)
	caller := newTestCaller(reloader.current.Load, member.clock)
	bus := admin.NewBus()
	writer, closeWriter, err := openNumberWriter(cfg, currentRoutes{edge}, member.access)
	if err != nil {
		return ConfigError{err}
	}
	defer closeWriter()
	if err := member.openOffice(cfg, table, writer, bus, caller, log); err != nil {
		return ConfigError{err}
	}
	audit, err := openNumberAudit(rdb, cfg.Redis.Prefix, table, member)
	if err != nil {
		return ConfigError{err}
	}
	backups, err := backup.New(backup.Options{Runner: member.runner, Chain: member.ledger, Table: table, Loaded: numbers.Loaded, Writer: writer, History: audit.reader})
	if err != nil {
		return ConfigError{err}
	}
	links := linkStore{rdb, cfg.Redis.Prefix + ":records:links", member.access}
	resources := append(member.office.Resources(),
		admin.BackupBy(backups), admin.JournalRestoredBy(backups), admin.LevelOf(level), admin.EventsOf(bus), admin.CutoverCallsOf(tracker.Calls), admin.NetworksOf(tracker.Networks),
		admin.LinksBy(links), admin.TestCallsBy(caller), admin.ReloadBy(reloader))
	api, err := openAdmin(ctx, cfg, member, files, telemetry, log, append(resources, numberResources(table, numbers, writer, audit)...))
	if err != nil {
		return err
	}
	reloader.admin, reloader.office = api, member.office
	relay := fleetapi.New(rdb, fleetapi.Options{Edge: cfg.Edge.ID, Prefix: cfg.Redis.Prefix + ":records:api", As: api.Inside().As, Log: log})
	loginURL, err := sipedge.MountConsole(api, sipedge.ConsoleOptions{Edge: cfg.Edge.ID, At: relay.As, OIDC: consoleOIDC(cfg.Admin.OIDC), Links: links, ReadPorts: readPorts, Log: log})
	if err != nil {
		return err
	}
	if o.OnConsole != nil {
		o.OnConsole(loginURL)
	}

	// Background work outlives ctx: it stops when the last call has ended.
	started := time.Now()
	background, stopBackground := context.WithCancel(context.WithoutCancel(ctx))
	defer stopBackground()
	serving, stopServing := context.WithCancel(ctx)
	defer stopServing()
	g, background := errgroup.WithContext(background)
	g.Go(func() error { return ignoreCanceled(api.Serve(background)) })
	g.Go(func() error { return ignoreCanceled(numbers.Follow(background)) })
	g.Go(func() error { return member.runner.Run(background) })
	g.Go(func() error { return tracker.Run(background) })
	g.Go(func() error {
		return everySecond(background, log, "publish access settings", func(ctx context.Context) error {
			return member.access.Publish(ctx, member.runner.View().Generation)
		})
	})
	g.Go(func() error { return relay.Run(background) })
	g.Go(func() error { return member.office.Run(background) })
	g.Go(func() error {
		return servePublic(background, cfg.Carriers.Listen, cfg.Carriers.TLS, member.office.CarrierHooks(), log)
	})
	g.Go(func() error {
		return servePublic(background, cfg.Customers.StatusPage.Listen, cfg.Customers.StatusPage.TLS, member.office.StatusPages(), log)
	})
	g.Go(func() error {
		return servePublic(background, cfg.Edge.PeerListen, nil, member.office.PeerHandler(), log)
	})
	g.Go(func() error { return reloader.reloadOnSignal(background) })
	g.Go(func() error { return limits.Run(background, edge.Doors) })
	g.Go(func() error { return handOverOnSignal(background, handOver, stopServing) })
	g.Go(func() error { return files.logFailures(background, log) })
	g.Go(func() error { return SaveUnknownSources(background, cfg, edge, log) })
	telemetry.start(background, g)
	audit.start(background, g, numbers, log)
	g.Go(func() error {
		defer stopBackground()
		if restored && feed.Reach(ctx, rdb, redisWait/4) != nil {
			log.Warn("redis unreachable: serving numbers from the disk snapshot", "numbers", table.Len(), "age", numbers.Age().Round(time.Second))
		} else if waitForNumbers(ctx, numbers, log) && table.Len() == 0 {
			log.Warn("no numbers found, so all calls are rejected; import numbers or check redis.prefix", "prefix", cfg.Redis.Prefix)
		}
		if joined, why := member.waitUntilJoined(ctx, started.Add(joinWait)); !joined && ctx.Err() == nil {
			log.Warn("rejecting calls with 503 until this edge joins the fleet", "why", why)
		}
		// Lint blocks arming while the last heartbeat reports an incomplete number table.
		member.runner.BeatSoon()
		_ = limits.Report(ctx, edge.Doors()) // it logs its own errors
		if err := edge.Open(ctx); err != nil {
			return err
		}
		log.Info("serving", "listeners", len(cfg.SIP.Listen), "trunks", len(cfg.Trunks), "routes", len(cfg.Routes), "numbers", table.Len())
		if o.OnReady != nil {
			o.OnReady(edge)
		}
		// The edge departs when the drain begins, because a supervisor may kill it before the end.
		departed := make(chan struct{})
		stop := context.AfterFunc(serving, func() { defer close(departed); member.depart(serving, restart.Load(), log) })
		err := edge.Serve(serving)
		if !stop() {
			<-departed
		}
		return err
	})
	err = g.Wait()
	log.Info("stopped")
	return err
}

func newLogger(cfg *configs.Edge, w io.Writer) (*slog.Logger, *slog.LevelVar, error) {
	c := cfg.Telemetry.Log
	initial, err := observe.ParseLevel(c.Level)
	if err != nil {
		return nil, nil, err
	}
	level := new(slog.LevelVar)
	level.Set(initial)
	log, err := observe.NewLogger(w, observe.LogOptions{Level: level, Format: c.Format, MaskNumbers: c.MaskNumbers, Edge: cfg.Edge.ID})
	return log, level, err
}

// The SIP listeners stay closed during these waits, because an upstream provider fails over
// immediately when a port is closed. Afterward they open and answer 503 until the edge is ready.
const (
	loadWait  = 15 * time.Second          // for the first load of the number table
	redisWait = 2 * time.Second           // for a Redis that is unreachable
	joinWait  = redisWait + time.Second/2 // for membership in the fleet
)

// waitForNumbers reports whether the number table was loaded within loadWait.
func waitForNumbers(ctx context.Context, f *feed.Feed, log *slog.Logger) bool {
	waiting, cancel := context.WithTimeout(ctx, loadWait)
	defer cancel()
	redisDeadline := time.Now().Add(redisWait)
	for {
		attempt, cancel := context.WithTimeout(waiting, redisWait/4)
		err := f.Wait(attempt)
		cancel()
		switch unreachable := f.Stats().Away != nil; {
		case err == nil || ctx.Err() != nil:
			return err == nil
		case unreachable && time.Now().After(redisDeadline):
			return false // the feed has logged it
		case waiting.Err() != nil && f.FreshAt().IsZero():
			log.Warn("numbers are not loaded yet: querying redis for each call", "waited", loadWait)
			return false
		case waiting.Err() != nil:
			log.Warn("numbers are not loaded yet: serving them from the disk snapshot", "waited", loadWait)
			return false
		}
	}
}

// gcPercent is the default for GOGC. The call path allocates little and the live heap has few
// pointers, so a collection takes milliseconds and costs less than the memory it saves.
const gcPercent = 50

func tuneGC() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
}

func ignoreCanceled(err error) error {
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}

// handOverOnSignal stops the edge on SIGUSR2 and leaves its dialogs and media ports in the
// journal, where the next process adopts them.
func handOverOnSignal(ctx context.Context, handOver, stop func()) error {
	usr2 := make(chan os.Signal, 1)
	signal.Notify(usr2, syscall.SIGUSR2)
	defer signal.Stop(usr2)
	select {
	case <-ctx.Done():
	case <-usr2:
		handOver()
		stop()
	}
	return nil
}
