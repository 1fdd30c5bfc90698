package main

import (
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

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/observe"
)

// readAtStart are the keys, and sections, of which a change waits for a restart.
var readAtStart = []string{
	"edge.id", "edge.data_dir", "redis", "numbers.snapshot_every", "clock.max_error", "clock.sample_every",
	"cutover.lead", "cutover.guard", "cutover.prepare_timeout", "cutover.init", "carriers.listen", "carriers.tls", "carriers.poll", "limits.conns", "admin.listen", "admin.insecure", "admin.oidc",
	"telemetry.log.format", "telemetry.log.mask_numbers", "telemetry.prometheus", "telemetry.otlp", "telemetry.hep", "telemetry.ladders", "records",
}

// reloader puts a new configuration into force: as a whole, or not at all. Only what
// is read at the start keeps its value, and is named.
type reloader struct {
	edge    *sipedge.Edge
	load    func() (*configs.Edge, error)
	log     *slog.Logger
	level   *slog.LevelVar
	started *configs.Edge // the configuration that this run began with
	fleet   *party
	office  *office.Office
	admin   *admin.Server
	calls   rehearser
	waiting atomic.Pointer[[]string]
}

// Reload implements admin.Reloader.
func (r *reloader) Reload(ctx context.Context) error {
	if r.load == nil {
		return errors.New("this edge has no configuration file to read again")
	}
	cfg, waiting, err := r.reload(ctx)
	if err != nil {
		r.log.Error("reload refused, the old configuration stays", "error", err)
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
	waiting = keepStarted(r.started, cfg)
	tokens, err := tokensOf(cfg)
	if err != nil {
		return nil, nil, err
	}
	var certificate *tls.Config
	if cfg.Admin.TLS != nil {
		if certificate, err = cfg.Admin.TLS.Config(); err != nil {
			return nil, nil, err
		}
	}
	messages, err := messagesOf(cfg)
	if err != nil {
		return nil, nil, err
	}
	if err := r.edge.Reload(cfg); err != nil {
		return nil, nil, err
	}
	was := r.calls.cfg.Swap(cfg) // from here on nothing can be refused
	if certificate != nil {
		r.admin.SetTLS(certificate)
	}
	if text := cfg.Telemetry.Log.Level; text != was.Telemetry.Log.Level { // else it is as people have set it since
		if level, err := observe.ParseLevel(text); err == nil {
			r.level.Set(level)
		}
	}
	r.office.Adjust(cfg.Cutover.RequireSecondPerson, cfg.Cutover.SettleGrace)
	if !reflect.DeepEqual(was.Carriers.Accounts, cfg.Carriers.Accounts) {
		err = r.office.SetCarriers(carriersOf(cfg))
	}
	err = errors.Join(err, r.office.SetMessages(messages))
	if !reflect.DeepEqual(was.Cutover.Webhooks, cfg.Cutover.Webhooks) {
		err = errors.Join(err, r.fleet.SetWebhooks(ctx, webhooksOf(cfg)))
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

// keepStarted gives the keys of next that are read at the start the values they had
// then, and names those that differ.
func keepStarted(started, next *configs.Edge) (waiting []string) {
	keep := func(key string, was, is reflect.Value) {
		if !reflect.DeepEqual(was.Interface(), is.Interface()) {
			is.Set(was)
			waiting = append(waiting, key)
		}
	}
	eachKey("", reflect.ValueOf(started).Elem(), reflect.ValueOf(next).Elem(), func(key string, was, is reflect.Value) {
		if slices.ContainsFunc(readAtStart, func(k string) bool { return key == k || strings.HasPrefix(key, k+".") }) {
			keep(key, was, is)
		}
	})
	for i := range min(len(started.SIP.Listen), len(next.SIP.Listen)) {
		keep(fmt.Sprintf("sip.listen[%d].sockets", i), reflect.ValueOf(started.SIP.Listen[i].Sockets), reflect.ValueOf(&next.SIP.Listen[i].Sockets).Elem())
		keep(fmt.Sprintf("sip.listen[%d].receive_buffer", i), reflect.ValueOf(started.SIP.Listen[i].ReceiveBuffer), reflect.ValueOf(&next.SIP.Listen[i].ReceiveBuffer).Elem())
	}
	if (started.Admin.TLS == nil) != (next.Admin.TLS == nil) {
		keep("admin.tls", reflect.ValueOf(started.Admin.TLS), reflect.ValueOf(&next.Admin.TLS).Elem())
	}
	return waiting
}

// eachKey calls do for every key of two configurations; a list is one key.
func eachKey(section string, a, b reflect.Value, do func(key string, a, b reflect.Value)) {
	for i := range a.NumField() {
		key := section + a.Type().Field(i).Tag.Get("yaml")
		if t := a.Field(i).Type(); t.Kind() == reflect.Struct && t.NumField() > 0 && t.Field(0).Tag.Get("yaml") != "" {
			eachKey(key+".", a.Field(i), b.Field(i), do)
		} else {
			do(key, a.Field(i), b.Field(i))
		}
	}
}

// obey reloads on SIGHUP; what went wrong is in the log.
func (r *reloader) obey(ctx context.Context) error {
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
