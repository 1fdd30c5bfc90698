// Package lookup queries number portability data to find out which network serves a number.
//
// It answers operators' requests, surveys the numbers of an order before its port, polls for proof of
// the port, and rechecks our numbers for unauthorized port-outs. No lookup runs on the call path. Its
// only effect on routing is a signal to a cutover that waits for evidence.
//
// The rules take answers and times as arguments and do no I/O: see answer.go, parse.go, survey.go,
// proof.go and track.go. The package writes surveys, recheck requests, tracks and the usage of sources.
package lookup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/speakops/sipedge/cutover/internal/change"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/routing"
)

// NoSource is the error code for a request that no configured source can serve.
const NoSource orders.Code = "no_lookup_source"

const (
	surveyKind  = "lookup_surveys"
	requestKind = "lookup_requests"
	author      = "lookup" // of journal entries
)

// Settings are the reloadable configuration. Without sources, nothing runs.
type Settings struct {
	Sources   []Source // in order of preference
	Providers Providers
	Poll      time.Duration // between lookups during the window of a cutover
	Recheck   time.Duration // between lookups of each of our numbers; 0 turns rechecks off
	Quiet     time.Duration // without a call, after which a busy number is rechecked; 0 for never
	PerOrder  int           // how many numbers of an order are surveyed
}

// Cutovers is the part of change.Service that lists live cutovers.
type Cutovers interface {
	Live(ctx context.Context, keep func(*change.State) bool) ([]*change.State, error)
}

// Evidence is the part of monitor.Evidence that counts signals.
type Evidence interface {
	Count(ctx context.Context, who, cutover string, s order.Signal) (order.Verdict, error)
}

// Config configures a Service. All fields are required.
type Config struct {
	Ledger   *ledger.Ledger
	Table    orders.Table
	Orders   docstore.Reader[orders.OrderData]
	PortOuts docstore.Reader[portout.Request]
	Cutovers Cutovers
	Evidence Evidence
}

// Service performs lookups. It is safe for concurrent use.
type Service struct {
	cfg     Config
	current atomic.Pointer[setup]
	calls   activity

	surveys  *docstore.Collection[survey]   // by order
	requests *docstore.Collection[struct{}] // for a recheck, by number
	usage    scratch[usage]                 // by source
	tracks   scratch[track]                 // by number
	cursor   scratch[cursor]

	journal docstore.Journal
	log     *docstore.Log
	now     func() time.Time
}

// setup is one version of the settings, with a client for each source.
type setup struct {
	Settings
	sources []*source
}

// New returns a Service without sources and claims its documents in store.
func New(store *docstore.Store, cfg Config) *Service {
	s := &Service{cfg: cfg, journal: store.Journal(), log: store.Log(), now: store.Now,
		surveys:  docstore.Claim(store, surveyKind, func(*survey) bool { return true }).PartOf(orders.OrderKind), // read by ID only
		requests: docstore.Claim[struct{}](store, requestKind, nil)}
	s.usage.docs, _ = cfg.Ledger.Documents("lookup_usage") // the names are valid
	s.tracks.docs, _ = cfg.Ledger.Documents("lookup_tracks")
	s.cursor.docs, _ = cfg.Ledger.Documents("lookup_cursor")
	s.current.Store(&setup{})
	return s
}

// Configure replaces the settings. On error, the old ones stay.
func (s *Service) Configure(settings Settings) error {
	next := &setup{Settings: settings}
	for i := range settings.Sources {
		src, err := newSource(&settings.Sources[i])
		if err != nil {
			return err
		}
		next.sources = append(next.sources, src)
	}
	for _, old := range s.current.Swap(next).sources {
		if old.client != nil {
			old.client.Close()
		}
	}
	return nil
}

func (s *Service) enabled() bool { return len(s.current.Load().sources) > 0 }

// Workers returns the background jobs.
func (s *Service) Workers() []docstore.Worker {
	prover, rechecker := &prover{service: s}, &rechecker{service: s, followUps: map[routing.PublicNumber]time.Time{}}
	workers := []docstore.Worker{
		{Name: "survey orders", Lease: "lookup_surveys", On: []string{orders.OrderKind}, Gap: 100 * time.Millisecond, Enabled: s.enabled, Run: s.surveyOrders},
		{Name: "poll for ports", Lease: "lookup_proofs", On: []string{orders.OrderKind, orders.PlanKind, surveyKind, docstore.ChainTopic}, Enabled: s.enabled, Run: prover.run},
		{Name: "recheck numbers", Lease: "lookup_rechecks", On: []string{requestKind}, Enabled: s.enabled, Run: rechecker.run},
		{Name: "find quiet numbers", Enabled: s.enabled, Run: s.reportQuiet},
	}
	for i := range workers {
		run := workers[i].Run
		workers[i].Run = func(ctx context.Context, pass *docstore.Pass) error {
			pass.At(s.now().Add(max(time.Second, s.current.Load().Poll))) // a reload wakes no worker
			return run(ctx, pass)
		}
	}
	return workers
}

// notAskedError reports that no source was queried, so the failure is not about the number.
type notAskedError struct{ error }

// asker returns an askFunc that tries sources in order, within a share of their budgets.
func (s *Service) asker(ctx context.Context, set *setup, limit share) askFunc {
	return func(n routing.PublicNumber, avoid string) (Answer, error) {
		avoided := slices.IndexFunc(set.sources, func(src *source) bool { return src.Name == avoid })
		ordered := set.sources
		if avoided >= 0 {
			ordered = append(slices.Delete(slices.Clone(ordered), avoided, avoided+1), ordered[avoided])
		}
		var reasons []string
		asked := false
		for _, src := range ordered {
			err := src.paused(s.now())
			if err == nil {
				err = s.spend(ctx, &src.Source, limit)
			}
			if err == nil {
				var a Answer
				asked = true
				a, err = src.query(ctx, n)
				if ctx.Err() == nil {
					src.record(err, s.now(), set.Poll)
					s.log.Failure("lookup failed", err, "source", src.Name)
				}
				if err == nil {
					a.Source, a.At = src.Name, s.now()
					return a, nil
				}
			}
			reasons = append(reasons, fmt.Sprintf("%s: %s", src.Name, err))
		}
		err := errors.New(strings.Join(reasons, "; "))
		if !asked {
			err = notAskedError{err}
		}
		return Answer{}, err
	}
}
