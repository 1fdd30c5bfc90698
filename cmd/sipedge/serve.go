package main

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"io"

	"github.com/speakops/sipedge/cmd/sipedge/internal/server"
	"github.com/speakops/sipedge/configs"
)

// serveCmd runs one edge until SIGTERM or SIGINT, then drains it.
type serveCmd struct {
	Config string `required:"" short:"c" type:"path" placeholder:"FILE" help:"Edge configuration file."`
	OnTerm string `enum:"drain,restart" default:"drain" placeholder:"ACTION" help:"Action on SIGTERM: drain (finish calls, then exit) or restart (exit immediately and hand off calls to the next process, like SIGUSR2). Choose \"restart\" if your process manager can send only one signal."`
}

// Run implements the command.
func (c *serveCmd) Run(ctx context.Context, s streams) error {
	cfg, _, err := load(c.Config, s.Err)
	if err != nil {
		return err
	}
	if cfg.Redis.Mode == "embedded" {
		return badConfig{fmt.Errorf("%s: redis.mode: embedded works only with sipedge dev; serve requires standalone, sentinel or cluster", c.Config)}
	}
	if len(cfg.Edge.TokenKeys) == 0 {
		cfg.Edge.TokenKeys = []configs.Secret{temporaryTokenKey()}
	}
	reload := func() (*configs.Edge, error) {
		next, _, err := load(c.Config, io.Discard)
		if err == nil && len(next.Edge.TokenKeys) == 0 {
			next.Edge.TokenKeys = cfg.Edge.TokenKeys
		}
		return next, err
	}
	return server.Run(ctx, cfg, server.Options{Log: s.Err, Version: readVersion(), Reload: reload, HandOver: c.OnTerm == "restart"})
}

// temporaryTokenKey returns a random key that lasts as long as the process.
func temporaryTokenKey() configs.Secret {
	var key [32]byte
	_, _ = rand.Read(key[:]) // never fails
	return configs.NewSecret(hex.EncodeToString(key[:]))
}
