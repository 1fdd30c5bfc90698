package server

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/demo"
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// reloadKeys are the keys and sections that a reload applies, or rejects with an error if
// established calls depend on them (listener addresses and the media relay).
var reloadKeys = []string{
	"edge.token_keys", "edge.drain_timeout",
	"sip.listen.name", "sip.listen.transport", "sip.listen.address", "sip.listen.advertise", "sip.listen.media_address", "sip.listen.cert", "sip.listen.key", "sip.listen.client_ca",
	"sip.listen.certificates", "sip.listen.cipher_suites", "sip.listen.proxy_protocol_from", "sip.inside",
	"trunks", "profiles", "routes", "defaults", "numbers.max_staleness", "clock.max_held",
	"cutover.test_trunk", "cutover.test_carrier", "cutover.settle_grace", "cutover.preflight", "cutover.accepted_warnings", "cutover.require_second_person", "cutover.override_max", "cutover.silent_edge", "cutover.webhooks",
	"limits.setup_deadline", "limits.max_call_duration", "limits.per_number", "limits.per_caller", "limits.blocked_callers", "limits.unknown_source", "limits.per_source", "limits.per_source_conns", "limits.overload", "limits.shared",
	"media.address", "media.address6", "media.bind", "media.ports", "media.inactivity", "media.on_inactivity", "media.drain_timeout", "media.realtime",
	"admin.tokens", "admin.tls", "telemetry.log.level", "carriers.accounts", "lookups",
	"customers.webhook", "customers.templates", "customers.company", "customers.smtp", "customers.status_page.url",
}

// Every configuration key must be declared as reloadable or as needing a restart.
func TestEveryKeyIsReadAgainOrNamed(t *testing.T) {
	var keys func(of reflect.Type, key string) []string
	keys = func(of reflect.Type, key string) (all []string) {
		for of.Kind() == reflect.Slice || of.Kind() == reflect.Pointer {
			of = of.Elem()
		}
		if of.Kind() != reflect.Struct || of.NumField() == 0 || of.Field(0).Tag.Get("yaml") == "" {
			return []string{key}
		}
		for f := range of.Fields() {
			all = append(all, keys(f.Type, strings.TrimPrefix(key+"."+f.Tag.Get("yaml"), "."))...)
		}
		return all
	}
	in := func(list []string, key string) bool {
		return slices.ContainsFunc(list, func(k string) bool { return key == k || strings.HasPrefix(key, k+".") })
	}
	named := append([]string{"sip.listen.sockets", "sip.listen.receive_buffer"}, restartKeys...)
	for _, key := range keys(reflect.TypeFor[configs.Edge](), "") {
		if in(reloadKeys, key) == in(named, key) {
			t.Errorf("%s must be in one of restartKeys and reloadKeys", key)
		}
	}
}

// A key that needs a restart keeps its value and is reported on every reload.
func TestReloadNamesWhatWaits(t *testing.T) {
	noLeaks(t)
	store, err := demo.OpenStore()
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	s := site(t)
	s.Redis = store.Addr()
	token := admin.NewToken()
	read := func() (*configs.Edge, error) {
		cfg, err := s.Config()
		if err == nil {
			cfg.Admin.Tokens = []configs.AdminToken{{Name: "anna", Role: "operator", Hash: admin.Hash(token)}}
		}
		return cfg, err
	}
	started, err := read()
	if err != nil {
		t.Fatal(err)
	}
	received := make(chan string, 1000)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { received <- r.URL.Path }))
	defer receiver.Close()
	edited := func() (*configs.Edge, error) {
		next, err := read()
		if err == nil {
			next.Edge.ID, next.Redis.Prefix, next.Redis.Writer, next.SIP.Listen[0].Sockets = "edge-9", "other", &configs.RedisUser{Username: "w"}, 7
			next.SIP.Listen[0].ReceiveBuffer = 1 << 20
			next.Cutover.Webhooks = []configs.Webhook{{URL: receiver.URL}}
		}
		return next, err
	}

	ctx, stop := context.WithCancel(t.Context())
	ready, done := make(chan *sipedge.Edge, 1), make(chan error, 1)
	go func() {
		done <- Run(ctx, started, Options{Log: io.Discard, Reload: edited, OnReady: func(e *sipedge.Edge) { ready <- e }})
	}()
	defer func() {
		stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}()
	select {
	case <-ready:
	case err := <-done:
		done <- nil
		t.Fatal(err)
	}
	c, err := client.New(client.Options{Edge: "http://" + s.Admin.String(), Token: token})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for range 2 {
		got, err := c.ReloadConfig(ctx)
		if want := []string{"edge.id", "redis.prefix", "redis.writer", "sip.listen[0].sockets", "sip.listen[0].receive_buffer"}; err != nil || !slices.Equal(got.WaitForRestart, want) {
			t.Errorf("%q wait for a restart, want %q: %v", got.WaitForRestart, want, err)
		}
	}
	if status, err := c.Status(ctx); err != nil || status.Edge != started.Edge.ID {
		t.Errorf("the edge is %q now: %v", status.Edge, err)
	}
	select {
	case <-received:
	case <-time.After(20 * time.Second):
		t.Error("the new webhook received nothing")
	}
}
