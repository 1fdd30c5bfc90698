package server

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"

	"github.com/speakops/sipedge/cmd/sipedge/internal/access"
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/observe"
)

// restartKeys are the keys and sections that take effect only after a restart.
var restartKeys = []string{
	"edge.id", "edge.data_dir", "edge.peer_listen", "redis", "numbers.snapshot_every", "clock.max_error", "clock.sample_every",
	"cutover.lead", "cutover.guard", "cutover.prepare_timeout", "cutover.init", "carriers.listen", "carriers.tls", "carriers.poll", "limits.conns", "admin.listen", "admin.insecure", "admin.oidc",
	"telemetry.log.format", "telemetry.log.mask_numbers", "telemetry.prometheus", "telemetry.otlp", "telemetry.hep", "telemetry.ladders", "records",
	"customers.status_page.listen", "customers.status_page.tls",
}

// reloader applies a new configuration entirely or not at all. Keys in restartKeys keep their
// initial values and are reported as waiting for a restart.
type reloader struct {
	load    func() (*configs.Edge, error)
	initial *configs.Edge
	current atomic.Pointer[configs.Edge]
	waiting atomic.Pointer[[]string]
	log     *slog.Logger

	level  *slog.LevelVar
	edge   *sipedge.Edge
	runner *runner.Runner
	office *office.Office
	admin  *admin.Server
	access *access.Tracker
}

// Reload implements admin.Reloader.
func (r *reloader) Reload(ctx context.Context) error {
	if r.load == nil {
		return errors.New("cannot reload: this edge was started without a configuration file")
	}
	cfg, waiting, err := r.reload(ctx)
	if err != nil {
		r.log.Error("reload failed; keeping the previous configuration", "error", err)
		return err
	}
	r.waiting.Store(&waiting)
	r.log.Info("reloaded", "trunks", len(cfg.Trunks), "routes", len(cfg.Routes), "wait_for_restart", waiting)
	return nil
}

func (r *reloader) reload(ctx context.Context) (cfg *configs.Edge, waiting []string, err error) {
	if cfg, err = r.load(); err != nil {
		return nil, nil, err
	}
	waiting = restoreRestartKeys(r.initial, cfg)
	tokens, err := adminTokens(cfg)
	if err != nil {
		return nil, nil, err
	}
	var certificate *tls.Config
	if cfg.Admin.TLS != nil {
		if certificate, err = cfg.Admin.TLS.Config(); err != nil {
			return nil, nil, err
		}
	}
	messages, err := customerMessages(cfg)
	if err != nil {
		return nil, nil, err
	}
	if err := r.edge.Reload(cfg); err != nil {
		return nil, nil, err
	}
	old := r.current.Swap(cfg) // nothing below rejects the configuration
	if certificate != nil {
		r.admin.SetTLS(certificate)
	}
	if text := cfg.Telemetry.Log.Level; text != old.Telemetry.Log.Level { // otherwise keep a level that was set through the API
		if level, err := observe.ParseLevel(text); err == nil {
			r.level.Set(level)
		}
	}
	r.access.Set(access.FromConfig(cfg), cmp.Or(admin.Actor(ctx), "SIGHUP"))
	r.office.Adjust(cfg.Cutover.RequireSecondPerson, cfg.Cutover.SettleGrace)
	r.office.SetSite(cfg.Cutover.AcceptedWarnings, cfg.Cutover.Preflight == "hold")
	r.office.SetPeering(peering(cfg))
	if !reflect.DeepEqual(old.Carriers.Accounts, cfg.Carriers.Accounts) {
		err = r.office.SetCarriers(carriersOf(cfg))
	}
	if !reflect.DeepEqual(old.Lookups, cfg.Lookups) {
		err = errors.Join(err, r.office.SetLookups(lookupsOf(cfg)))
	}
	err = errors.Join(err, r.office.SetMessages(messages))
	if !reflect.DeepEqual(old.Cutover.Webhooks, cfg.Cutover.Webhooks) {
		err = errors.Join(err, r.runner.SetWebhooks(ctx, journalWebhooks(cfg)))
	}
	return cfg, waiting, errors.Join(err, r.admin.SetTokens(tokens))
}

// WaitForRestart implements admin.RestartWaiter.
func (r *reloader) WaitForRestart() []string {
	if w := r.waiting.Load(); w != nil {
		return *w
	}
	return nil
}

// restoreRestartKeys resets the keys of next that need a restart to their initial values, and
// returns those that had changed.
func restoreRestartKeys(initial, next *configs.Edge) (waiting []string) {
	keep := func(key string, old, updated reflect.Value) {
		if !reflect.DeepEqual(old.Interface(), updated.Interface()) {
			updated.Set(old)
			waiting = append(waiting, key)
		}
	}
	eachKey("", reflect.ValueOf(initial).Elem(), reflect.ValueOf(next).Elem(), func(key string, old, updated reflect.Value) {
		if slices.ContainsFunc(restartKeys, func(k string) bool { return key == k || strings.HasPrefix(key, k+".") }) {
			keep(key, old, updated)
		}
	})
	for i := range min(len(initial.SIP.Listen), len(next.SIP.Listen)) {
		keep(fmt.Sprintf("sip.listen[%d].sockets", i), reflect.ValueOf(initial.SIP.Listen[i].Sockets), reflect.ValueOf(&next.SIP.Listen[i].Sockets).Elem())
		keep(fmt.Sprintf("sip.listen[%d].receive_buffer", i), reflect.ValueOf(initial.SIP.Listen[i].ReceiveBuffer), reflect.ValueOf(&next.SIP.Listen[i].ReceiveBuffer).Elem())
	}
	if (initial.Admin.TLS == nil) != (next.Admin.TLS == nil) {
		keep("admin.tls", reflect.ValueOf(initial.Admin.TLS), reflect.ValueOf(&next.Admin.TLS).Elem())
	}
	return waiting
}

// eachKey calls visit for every key of two configurations. A list counts as one key.
func eachKey(section string, a, b reflect.Value, visit func(key string, a, b reflect.Value)) {
	for i := range a.NumField() {
		key := section + a.Type().Field(i).Tag.Get("yaml")
		if t := a.Field(i).Type(); t.Kind() == reflect.Struct && t.NumField() > 0 && t.Field(0).Tag.Get("yaml") != "" {
			eachKey(key+".", a.Field(i), b.Field(i), visit)
		} else {
			visit(key, a.Field(i), b.Field(i))
		}
	}
}

// reloadOnSignal reloads on SIGHUP. Reload logs any error.
func (r *reloader) reloadOnSignal(ctx context.Context) error {
	hup := make(chan os.Signal, 1)
	signal.Notify(hup, syscall.SIGHUP)
	defer signal.Stop(hup)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-hup:
			_ = r.Reload(ctx)
		}
	}
}
