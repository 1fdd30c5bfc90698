package server

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/admin"
)

// servePublic serves h until ctx ends, if at is set. The listener is public and shares file
// descriptors and memory with calls, so its connections are limited. certificate may be nil.
func servePublic(ctx context.Context, at netip.AddrPort, certificate *configs.ServerTLS, h http.Handler, log *slog.Logger) error {
	if !at.IsValid() {
		return nil
	}
	server := http.Server{Handler: h, ReadHeaderTimeout: 5 * time.Second, ReadTimeout: 15 * time.Second, WriteTimeout: 30 * time.Second,
		IdleTimeout: 10 * time.Second, MaxHeaderBytes: 16 << 10, ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelDebug)}
	l, err := net.Listen("tcp", at.String())
	if err != nil {
		return ConfigError{err}
	}
	l = admin.Capped(l)
	stop := context.AfterFunc(ctx, func() { _ = server.Close() })
	defer stop()
	if certificate != nil {
		if server.TLSConfig, err = certificate.Config(); err == nil {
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
