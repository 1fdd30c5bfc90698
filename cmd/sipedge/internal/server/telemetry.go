package server

import (
	"context"
	"log/slog"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
	sdk "go.opentelemetry.io/otel/sdk/metric"
	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/observe"
	"github.com/speakops/sipedge/sipedge/observe/hep"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/observe/spans"
	"github.com/speakops/sipedge/sipedge/records/stream"
)

// telemetry holds the exporters of an edge. Those that are not configured are nil.
type telemetry struct {
	tapes         *ladder.Store // receives SIP messages
	ladders       *ladder.Store // tapes, if the API may read them
	homer         *hep.Sender
	spans         *spans.Exporter
	streams       map[string]*stream.Stream
	log           *slog.Logger
	metricOptions []sdk.Option
	metrics       *observe.Exporter
}

// metricsInterval is how often metrics are pushed over OTLP.
const metricsInterval = 30 * time.Second

// openTelemetry creates the configured exporters without connecting them.
func openTelemetry(ctx context.Context, cfg *configs.Edge, rdb redis.Cmdable, m *observe.Metrics, shards int, log *slog.Logger) (t *telemetry, err error) {
	c := cfg.Telemetry
	t = &telemetry{log: log, streams: map[string]*stream.Stream{}}
	// The ring holds each message once. It should be large enough that a call has ended, and is no
	// longer among its trunk's latest, when it is overwritten; otherwise its messages are copied.
	if ring := int(c.Ladders.Memory / 4); ring > 0 {
		t.ladders = ladder.New(ladder.Options{Tapes: shards, RingBytes: ring, KeepBytes: int(c.Ladders.Memory) - ring, PerTrunk: c.Ladders.PerTrunk})
		t.tapes = t.ladders
	}
	if c.HEP.Address != "" {
		if t.tapes == nil { // ladders are off: buffer only for HEP
			t.tapes = ladder.New(ladder.Options{Tapes: shards, RingBytes: 4 << 20, KeepBytes: 1, PerTrunk: 1})
		}
		t.homer = hep.New(hep.Options{
			Address: c.HEP.Address, Agent: uint32(c.HEP.Agent), Node: cfg.Edge.ID, Password: strings.TrimSpace(c.HEP.Password.Reveal()), Tail: t.tapes.Tail(),
		})
	}
	if c.OTLP.Endpoint != "" {
		if t.spans, err = spans.New(ctx, spans.Options{Endpoint: c.OTLP.Endpoint, Edge: cfg.Edge.ID, Mask: c.Log.MaskNumbers, Log: log}); err != nil {
			return nil, ConfigError{err}
		}
		if t.metricOptions, err = observe.OverOTLP(ctx, c.OTLP.Endpoint, cfg.Edge.ID, metricsInterval, m); err != nil {
			return nil, ConfigError{err}
		}
	}
	if cfg.Records.RedisStream {
		for _, name := range []string{"decisions", "cdr"} {
			t.streams[name] = stream.New(rdb, stream.Options{Key: cfg.Redis.Prefix + ":records:" + name, Edge: cfg.Edge.ID})
		}
	}
	return t, nil
}

// attach connects the exporters to the proxy. Each is checked because an interface that holds
// a nil pointer is not nil.
func (t *telemetry) attach(p *sipedge.Parts, cfg *configs.Edge) {
	p.Ladders = t.tapes
	if t.spans != nil {
		p.Tracer, p.Sample = t.spans, cfg.Telemetry.OTLP.Sample
	}
	if s := t.streams["decisions"]; s != nil {
		p.Decisions = tee(s, p.Decisions)
	}
	if s := t.streams["cdr"]; s != nil {
		p.CDRs = tee(s, p.CDRs)
	}
}

// start runs the exporters in g until ctx ends.
func (t *telemetry) start(ctx context.Context, g *errgroup.Group) {
	if t.homer != nil {
		g.Go(func() error { return t.homer.Run(ctx) })
	}
	if t.spans != nil {
		g.Go(func() error { return ignoreCanceled(t.spans.Run(ctx)) })
	}
	g.Go(func() error { // final push of metrics
		<-ctx.Done()
		flush, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*time.Second)
		defer cancel()
		if err := t.metrics.Shutdown(flush); err != nil {
			t.log.Warn("final metrics push failed", observe.KeyError, err)
		}
		return nil
	})
	for _, s := range t.streams {
		g.Go(func() error { return s.Run(ctx) })
	}
}

// dropped yields the number of items that each exporter has dropped.
func (t *telemetry) dropped(yield func(log string, n uint64)) {
	if t.homer != nil {
		yield("hep", t.homer.Stats().Lost)
	}
	if t.spans != nil {
		st := t.spans.Stats()
		yield("spans", st.Lost)
	}
	if t.ladders != nil {
		yield("ladders", t.ladders.Stats().Cut)
	}
	for name, s := range t.streams {
		yield("redis_"+name, s.Stats().Lost)
	}
}
