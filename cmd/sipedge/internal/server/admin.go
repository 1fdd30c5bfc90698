package server

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/observe"
)

// openAdmin opens the admin listener. It serves health, metrics, the proxy's own resources
// and the given ones.
func openAdmin(ctx context.Context, cfg *configs.Edge, m *member, files *recordFiles, t *telemetry, log *slog.Logger, resources []admin.Resource) (*admin.Server, error) {
	o := admin.Options{Address: cfg.Admin.Listen.String(), Insecure: cfg.Admin.Insecure, Version: m.version}
	var err error
	if o.Tokens, err = adminTokens(cfg); err != nil {
		return nil, ConfigError{err}
	}
	if cfg.Admin.TLS != nil {
		if o.TLS, err = cfg.Admin.TLS.Config(); err != nil {
			return nil, ConfigError{err}
		}
	}
	edge := m.edge
	p := admin.Parts{
		Health: health{edge, files, m.clock, m.tracker.UnplannedPorts, m.office.Degraded}, Peers: m.office.PeerHandler(), Log: log, Panicked: edge.Metrics().Panicked, Routes: admin.Profiles(),
		Resources: append(resources,
			admin.StatusOf(statusWithOverrides{m}), admin.GatewaysOf(edge), admin.TrunksOf(edge), admin.LimitsOf(edge), admin.OffendersOf(edge),
			admin.ExplainBy(edge), admin.BuildInfo()),
	}
	if t.ladders != nil {
		p.Resources = append(p.Resources, admin.CallsOf(t.ladders))
	}
	sources := edge.Sources()
	sources.RecordsLost = func(yield func(string, uint64)) { files.dropped(yield); t.dropped(yield) }
	sources.RecordsDown = func(yield func(string, bool)) { files.writeErrors(func(name, err string) { yield(name, err != "") }) }
	m.addMetrics(&sources)
	if t.metrics, err = observe.NewExporter(edge.Metrics(), sources, t.metricOptions...); err != nil {
		return nil, err
	}
	if cfg.Telemetry.Prometheus {
		p.Routes = append(p.Routes, admin.Route{Method: http.MethodGet, Path: "/metrics", Role: admin.Viewer,
			Handle: func(w http.ResponseWriter, r *http.Request) error { t.metrics.ServeHTTP(w, r); return nil }})
	}
	return admin.Open(ctx, o, p)
}

func adminTokens(cfg *configs.Edge) ([]admin.Token, error) {
	var all []admin.Token
	for _, t := range cfg.Admin.Tokens {
		role, err := admin.ParseRole(t.Role)
		if err != nil {
			return nil, err
		}
		if !t.Usable() {
			// Keep the entry with a hash that matches no token: an empty list would
			// disable authentication. Loading the configuration has printed a warning.
			t.Hash = admin.Hash(admin.NewToken())
		}
		all = append(all, admin.Token{Name: t.Name, Role: role, Hash: t.Hash, Subject: t.OIDC})
	}
	return all, nil
}

// consoleOIDC converts the OpenID provider's settings. It returns nil if there are none.
func consoleOIDC(o *configs.OIDC) *sipedge.ConsoleOIDC {
	if o == nil {
		return nil
	}
	return &sipedge.ConsoleOIDC{Issuer: o.Issuer, ClientID: o.ClientID, ClientSecret: strings.TrimSpace(o.ClientSecret.Reveal())}
}

// health extends the proxy's health report with conditions that leave the edge ready but
// need an operator's attention.
type health struct {
	edge           admin.Health
	files          *recordFiles
	clock          *clock.Clock
	unplannedPorts func() []string
	fleet          func() []admin.Reason
}

// Health implements admin.Health.
func (h health) Health() admin.Report {
	r := h.edge.Health()
	degraded := func(because, detail string) {
		r.Degraded = append(r.Degraded, admin.Reason{Because: because, Detail: detail})
	}
	h.files.writeErrors(func(log, err string) {
		if err != "" {
			degraded("records", log+" cannot be written; calls continue and their records are buffered in memory: "+err)
		}
	})
	if offset := h.clock.StoreOff().Round(time.Second); offset != 0 {
		effect := ", and cutovers flip according to the Redis clock. Fix the Redis host's clock. " +
			"If that clock was slow, the edges recover immediately. If it was fast, recovery takes twice as long as the clock difference"
		if h.clock.Status().Skew != 0 {
			effect = ". Cutovers still flip on time, because the edges' own clocks agree. Fix the Redis host's clock; the edges detect the change automatically"
		}
		degraded("store_clock", "the Redis host's clock differs by "+offset.String()+" from this host's synchronized clock"+effect)
	}
	for _, detail := range h.unplannedPorts() {
		degraded("ported_unplanned", detail)
	}
	r.Degraded = append(r.Degraded, h.fleet()...)
	return r
}
