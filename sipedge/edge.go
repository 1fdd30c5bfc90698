// Package sipedge answers: how does one edge run?
//
// An edge is a SIP proxy that keeps transactions and record-routes, between the trunks of
// carriers and the gateways of two providers: the legacy one and SpeakOps. This package wires the sockets, the shards that own the calls, the table of numbers,
// the gateways and the records of one edge, and knows how they start, reload,
// drain and stop.
//
// To follow a call through it, read in this order:
//
//	transport/deliver.go          a reader takes a datagram, checks and parses it
//	shard.go                      the shard that owns the Call-ID locks itself and handles the message
//	request.go                    does a request belong to a transaction, a dialog, or a new call?
//	transaction.go                how retransmissions, ACK and CANCEL find their transaction
//	newcall.go                    an INVITE is checked and becomes an invite, the server transaction
//	decide.go                     routing.Decide chooses the side; the addresses of its gateways are listed
//	call/step.go, call/branch.go  the state machines: of the call, and of each INVITE to a gateway
//	invite.go                     carries the effects out
//	leg.go                        the INVITE to one gateway, its CANCEL and ACK
//	routetoken.go                 what is sealed into Record-Route, so that later requests find their way
//	internal/rewrite/rewrite.go   Via, Record-Route, Contact and hidden addresses of what leaves
//	wire.go                       which connection a message leaves by
//	response.go                   the gateway's responses, back to the caller
//	dialogs.go                    what is remembered of an answered call, until its BYE
//	indialog.go, exchange.go      ACK, BYE and other requests in a dialog, by their route token
//	report.go                     what the call was and what became of it, for every record and log
package sipedge

import (
	"context"
	"encoding/binary"
	"errors"
	"hash/maphash"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/ratelimit"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/gateway"
	"github.com/speakops/sipedge/sipedge/media"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/records"
	"github.com/speakops/sipedge/sipedge/transport"
)

// Clock is where decisions get their interval of store time from.
type Clock interface{ Now() routing.Interval }

// Lines takes lines of JSON: a log of decisions or of CDRs.
type Lines interface{ Append(line []byte) bool }

// Parts are what an edge is made of and does not make itself.
type Parts struct {
	Config    *configs.Edge
	Table     *routing.Table
	Freshness *routing.Freshness
	Finder    Finder // nil: what the table does not know, nobody knows
	Clock     Clock
	// Schedules is what live cutovers say of a number; nil: there are none.
	Schedules func(routing.PublicNumber) (routing.Schedule, bool)
	// Serves says whether the fleet counts on this edge, and if not, why; nil: it
	// is alone.
	Serves    func() (bool, string)
	Closely   func() bool // says that a cutover is near, and gateways are probed every second; may be nil
	OnGateway func()      // told that the health of a gateway has changed; it must not block; may be nil
	Log       *slog.Logger
	Net       transport.Net    // nil: the kernel's
	Locator   gateway.Locator  // how gateways' names are found
	Keeper    records.Keeper   // dialogs that are up
	Adopted   []records.Dialog // those of the last run
	Encoder   *records.Encoder // of records; its Edge is the edge's id
	Decisions Lines            // nil: no decision records
	CDRs      Lines            // nil: no CDRs
	Metrics   *observe.Metrics // of Words(); nil: not shown to anybody
	Ladders   *ladder.Store    // messages of calls; nil: not kept
	Tracer    Tracer           // nil: calls have no spans
	Sample    float64          // share of calls with a span; a caller's own choice goes before
	OnCall    func(CallLine)   // told of every decision, may be nil
	OnResult  func(CallResult) // told what became of every call that a side got, may be nil
	// OnOrigin is told by which way calls came to the numbers that Follows picks; both may be nil.
	OnOrigin func(CallOrigin)
	Follows  func(routing.PublicNumber) bool
	Shards   int // 0: one per core
}

// Edge is one running edge.
type Edge struct {
	status
	alerts    alerts
	strangers strangers
	parts     Parts
	log       *slog.Logger
	epoch     time.Time
	clock     Clock
	layer     *transport.Layer
	shards    []*shard
	topology  atomic.Pointer[topology]
	gateways  *gateway.Keeper
	keeper    records.Keeper
	relay     *media.Relay // nil: no call is anchored
	numbers   *ratelimit.Numbers
	callers   *ratelimit.Numbers
	queues    *queues
	prover    prover
	guard     guard
	testLines atomic.Int32 // calls to test lines
	bigTCP    overTCPFailures
	named     namedServers
	metrics   *observe.Metrics
	certs     certificates
	lines     *observe.Flood // of decisions
	route     maphash.Seed
	run       uint16 // random; it ends the ID of every call that this run begins

	state       atomic.Int32 // starting, serving, draining
	handingOver atomic.Bool  // another run of this edge takes the dialogs over
	lastNoPorts atomic.Int64 // instant, 0 for never

	reload sync.Mutex
	bg     sync.WaitGroup
	bgCtx  context.Context
	bgStop context.CancelFunc
}

// States of an Edge.
const (
	starting int32 = iota
	serving
	draining
)

// numbersTracked bounds the public numbers whose limits are tracked at once, and
// the callers: more than there can be calls, so that no call is without a place.
const numbersTracked = 1 << 18

// decisionsPerSecond bounds the log lines of decisions, of each kind; beyond it
// they are counted, and only the decision records have every call.
const decisionsPerSecond = 200

// New makes an edge of its parts. It is not ready and has no sockets before Open.
func New(p Parts) (*Edge, error) {
	e := &Edge{parts: p, log: p.Log, epoch: p.epoch(), clock: p.Clock, keeper: p.Keeper, route: maphash.MakeSeed(), run: uint16(rand.Uint32())}
	e.status.edge, e.alerts.edge, e.strangers.edge = e, e, e
	e.metrics, e.alerts.floods = p.Metrics, observe.NewFlood(p.Log, 1)
	e.lines = observe.NewFlood(p.Log, decisionsPerSecond)
	if e.metrics == nil {
		e.metrics = observe.NewMetrics(Words())
	}
	e.prover.init()
	e.strangers.offenders = ratelimit.NewOffenders(rand.Uint64())
	e.strangers.answers = ratelimit.NewSources(p.Config.Limits.PerSource.CPS, rand.Uint64(), e.epoch)
	e.guard.init()
	e.queues = newQueues(p.Config, e.epoch)
	e.bigTCP.until = map[netip.AddrPort]call.Instant{}
	e.bgCtx, e.bgStop = context.WithCancel(context.Background())
	e.numbers = ratelimit.NewNumbers(numberLimits(p.Config.Limits.PerNumber), numbersTracked, e.epoch)
	e.callers = ratelimit.NewNumbers(numberLimits(p.Config.Limits.PerCaller), numbersTracked, e.epoch)
	e.gateways = gateway.New(gateway.Options{Locator: p.Locator, Asker: asker{e}, OnChange: e.alerts.gatewayChanged, Closely: p.Closely})
	top, err := e.compile(p.Config, nil)
	if err != nil {
		return nil, err
	}
	e.topology.Store(top)
	e.gateways.Install(top.set)
	for range max(1, shardCount(p.Shards)) {
		e.shards = append(e.shards, newShard(e, maphash.MakeSeed()))
	}
	e.openLadders()
	if err := e.certs.load(p.Config); err != nil {
		return nil, err
	}
	if e.relay, err = openRelay(p.Config, media.Options{Net: p.Net, OnEvent: e.mediaEvent, Panicked: e.alerts.mediaPanicked, Sealer: keySealer{e}}); err != nil {
		return nil, err
	}
	if e.relay != nil && e.relay.Unhurried() != nil {
		e.log.Info("media relay is running without real-time priority", observe.Error(e.relay.Unhurried()))
	}
	e.readopt(p.Adopted)
	return e, nil
}

// Open binds every socket or none; a port that is taken is named.
func (e *Edge) Open(ctx context.Context) (err error) {
	e.layer, err = transport.Open(ctx, e.transportOptions(e.parts.Config), sink{e})
	if err != nil {
		e.closeRelay()
		return err
	}
	for _, s := range e.shards {
		s.mu.Lock()
		for _, d := range s.dialogs.up {
			d.hold(e.layer)
		}
		s.mu.Unlock()
	}
	return nil
}

func (e *Edge) closeRelay() {
	if e.relay != nil {
		e.relay.Close()
	}
}

func shardCount(n int) int {
	if n > 0 {
		return n
	}
	return runtime.GOMAXPROCS(0)
}

func numberLimits(l configs.NumberLimits) ratelimit.Limits {
	return ratelimit.Limits{CPS: l.CPS, Concurrent: l.Concurrent}
}

// Serve carries calls over the sockets that Open has bound until ctx ends, then drains: new calls are refused while
// those in progress finish, for at most drain_timeout, and anchored ones for at most media.drain_timeout.
func (e *Edge) Serve(ctx context.Context) error {
	defer e.gateways.Close()
	inner, stop := context.WithCancel(context.WithoutCancel(ctx))
	g, inner := errgroup.WithContext(inner)
	g.Go(func() error { return ended(e.layer.Serve(inner)) })
	g.Go(func() error { return ended(e.gateways.Run(inner)) })
	g.Go(func() error { return ended(e.alerts.floods.Run(inner)) })
	g.Go(func() error { return e.followSources(inner) })
	g.Go(func() error { return ended(e.lines.Run(inner)) })
	g.Go(func() error {
		defer stop()
		select {
		case <-ctx.Done():
			e.drain(inner)
		case <-inner.Done():
		}
		return nil
	})
	e.state.CompareAndSwap(starting, serving)
	err := g.Wait()
	e.bgStop()
	e.bg.Wait()
	for _, s := range e.shards {
		s.close()
	}
	e.closeRelay()
	return err
}

func ended(err error) error {
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}

// HandOver makes the next drain a planned restart: it waits for calls that are
// being set up, and leaves dialogs and their media to the next run, which opens
// the same ports.
func (e *Edge) HandOver() { e.handingOver.Store(true) }

// drain waits until the last call has ended and the last request is answered.
func (e *Edge) drain(ctx context.Context) {
	e.state.Store(draining)
	e.closeLines()
	c := e.topology.Load().config
	e.log.Info("draining: refusing new calls and finishing calls in progress", "in_progress", e.metrics.InFlight.Value(), "dialogs", e.metrics.Dialogs.Value(), "at_most", c.Edge.DrainTimeout)
	if e.until(ctx, c.Edge.DrainTimeout, e.busy) {
		return
	}
	if e.anchors() {
		e.log.Info("draining: waiting for anchored calls to end", "calls", e.relay.Sessions(), "at_most", c.Media.DrainTimeout)
		if e.until(ctx, c.Media.DrainTimeout-c.Edge.DrainTimeout, e.anchors) {
			return
		}
	}
	e.log.Warn("drain timed out with calls still in progress", "in_progress", e.metrics.InFlight.Value(), "dialogs", e.metrics.Dialogs.Value())
}

// until waits until nothing is going on any more; false when the time is up.
func (e *Edge) until(ctx context.Context, limit time.Duration, goingOn func() bool) bool {
	deadline := time.NewTimer(limit)
	defer deadline.Stop()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for goingOn() {
		select {
		case <-deadline.C:
			return false
		case <-tick.C:
		case <-ctx.Done():
			return true
		}
	}
	return true
}

// anchors says whether media of calls still runs through this edge, and this run
// of it is to see to their end.
func (e *Edge) anchors() bool {
	return e.relay != nil && !e.handingOver.Load() && e.relay.Sessions() > 0
}

// busy says whether calls are up, or transactions wait for an answer.
func (e *Edge) busy() bool {
	if e.metrics.InFlight.Value() > 0 {
		return true
	}
	for _, s := range e.shards {
		if s.busy(!e.handingOver.Load()) {
			return true
		}
	}
	return false
}

func (e *Edge) now() call.Instant { return call.Instant(time.Since(e.epoch)) }

// wall is the wall-clock reading of an instant; it keeps the monotonic part.
func (e *Edge) wall(now call.Instant) time.Time { return e.epoch.Add(time.Duration(now)) }

// shardOf is the shard that owns a Call-ID. The hash is keyed, so that no peer can choose
// Call-IDs that all land in one shard.
func (e *Edge) shardOf(callID []byte) *shard {
	if len(e.shards) == 1 {
		return e.shards[0]
	}
	return e.shards[maphash.Bytes(e.route, callID)%uint64(len(e.shards))]
}

func (e *Edge) newCallID() (id callID) {
	binary.BigEndian.PutUint32(id[:], uint32(time.Now().Unix()))
	binary.BigEndian.PutUint64(id[4:], rand.Uint64()<<16|uint64(e.run))
	return id
}

// began reports whether this run of this edge has given the call of a token its ID, and so writes its only CDR.
func (e *Edge) began(t *token.Token) bool {
	return t.Edge == e.topology.Load().edgeHash && binary.BigEndian.Uint16(t.Call[10:]) == e.run &&
		int64(binary.BigEndian.Uint32(t.Call[:])) >= e.epoch.Unix()
}

// background runs f until the edge stops.
func (e *Edge) background(f func(context.Context)) {
	e.bg.Add(1)
	go func() {
		defer e.bg.Done()
		f(e.bgCtx)
	}()
}

func (e *Edge) namesOf(f transport.Flow) []string {
	if f.Proto != transport.TLS {
		return nil
	}
	return e.layer.Names(f)
}
