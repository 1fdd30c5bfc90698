package server

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"os"
	"testing"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/demo"
)

// Connections to the webhook listener cannot exhaust file descriptors.
func TestWebhookConnectionsAreBounded(t *testing.T) {
	at, err := demo.FreePort(netip.MustParseAddr("127.0.0.1"))
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- servePublic(ctx, at, nil, http.NotFoundHandler(), slog.New(slog.DiscardHandler)) }()
	defer func() {
		stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}()
	dial := func() (c net.Conn) {
		for range 200 {
			if c, err = net.Dial("tcp", at.String()); err == nil {
				t.Cleanup(func() { c.Close() })
				return c
			}
			time.Sleep(10 * time.Millisecond) // it does not listen yet
		}
		t.Fatal(err)
		return nil
	}
	for range 256 {
		dial()
	}
	last := dial()
	_ = last.SetReadDeadline(time.Now().Add(4 * time.Second)) // less than the server's ReadHeaderTimeout
	if _, err := last.Read(make([]byte, 1)); err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("connection 257 was kept: %v", err)
	}
}
