package server

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/sipedge/admin"
)

// carriersOf converts the configured carrier accounts.
func carriersOf(cfg *configs.Edge) []office.Carrier {
	var all []office.Carrier
	for i := range cfg.Carriers.Accounts {
		a := &cfg.Carriers.Accounts[i]
		all = append(all, office.Carrier{Name: a.Name, Kind: a.Type, URL: a.URL, Account: a.Account, User: a.Username, Password: a.Password.Reveal(),
			Token: a.Token.Reveal(), Provider: a.Provider, Portal: a.Portal, Zone: a.Zone, States: a.States,
			Path: a.Path, Fields: a.Fields, HookKey: a.Webhook.Key.Reveal(), HookUser: a.Webhook.Username, HookURL: a.Webhook.URL,
			ClientID: a.ClientID, ClientSecret: a.ClientSecret.Reveal(), TokenURL: a.TokenURL, AutoImport: a.AutoImport, Connections: a.Connections})
	}
	return all
}

// serveCarriers serves carrier webhooks until ctx ends, if carriers.listen is set. The listener
// is public and shares file descriptors and memory with calls, so its connections are limited.
func serveCarriers(ctx context.Context, cfg *configs.Edge, hooks http.Handler, log *slog.Logger) error {
	if !cfg.Carriers.Listen.IsValid() {
		return nil
	}
	server := http.Server{Handler: hooks, ReadHeaderTimeout: 5 * time.Second, ReadTimeout: 15 * time.Second, WriteTimeout: 30 * time.Second,
		IdleTimeout: 10 * time.Second, MaxHeaderBytes: 16 << 10, ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelDebug)}
	l, err := net.Listen("tcp", cfg.Carriers.Listen.String())
	if err != nil {
		return ConfigError{err}
	}
	l = admin.Capped(l)
	stop := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stop()
	if cfg.Carriers.TLS != nil {
		if server.TLSConfig, err = cfg.Carriers.TLS.Config(); err == nil {
			err = server.ServeTLS(l, "", "")
		}
	} else {
		err = server.Serve(l)
	}
	if errors.Is(err, http.ErrServerClosed) {
		return nil
	}
	return err
}
