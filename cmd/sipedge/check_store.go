package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"

	"github.com/speakops/sipedge/cmd/sipedge/internal/server"
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing/feed"
)

// checkWithin bounds the questions to a store that answered once.
const checkWithin = 10 * time.Second

// around looks at what an edge of this configuration would meet here: the machine's
// clocks and the store. An edge starts while its store is away, so that is a warning;
// err is why a store that answers will not do.
func around(ctx context.Context, cfg *configs.Edge) (warnings []string, err error) {
	if cfg.Redis.Mode == "embedded" {
		return nil, nil // there is one only inside sipedge dev
	}
	if lacks := (clock.This{}).Lacks(); lacks != nil {
		warnings = strings.Split(lacks.Error(), "\n")
	}
	redis.SetLogger(&logging.VoidLogger{}) // what goes wrong is told once, by the command
	options, err := cfg.Redis.Options()
	if err != nil {
		return warnings, badConfig{err}
	}
	rdb := redis.NewUniversalClient(server.WithBulkTimeouts(options))
	defer rdb.Close()
	if err := feed.Reach(ctx, rdb, reachWithin); err != nil {
		var said redis.Error
		if errors.As(err, &said) {
			return warnings, err
		}
		return append(warnings, err.Error()+"; the edge can start without Redis, but refuses calls until the numbers are loaded"), nil
	}
	ctx, cancel := context.WithTimeout(ctx, checkWithin)
	defer cancel()
	weak, err := suits(ctx, rdb, cfg.Redis)
	if err != nil {
		return warnings, err
	}
	if weak != "" {
		warnings = append(warnings, weak)
	}
	probes := edgeProbes
	if cfg.Limits.Shared {
		probes = slices.Concat(probes, limitProbes)
	}
	if err := tryCommands(ctx, rdb, cfg.Redis.Prefix, probes); err != nil {
		return warnings, err
	}
	// Only the writer may send ROLE, but no cutover settles on a server that lacks it.
	if err := rdb.Do(ctx, "role").Err(); err != nil && !redis.HasErrorPrefix(err, "NOPERM") {
		return warnings, fmt.Errorf("%w\nrejected commands: ROLE", &feed.AwayError{Address: feed.Address(rdb), Err: err})
	}
	return warnings, writes(ctx, cfg)
}

// suits asks a store what an edge asks it before it takes calls. weak is what it may
// do to an edge later.
func suits(ctx context.Context, rdb redis.UniversalClient, c configs.Redis) (weak string, err error) {
	about, err := rdb.Info(ctx).Result()
	if err != nil {
		return "", &feed.AwayError{Address: feed.Address(rdb), Err: err}
	}
	if c.Mode != "cluster" && strings.Contains(about, "cluster_enabled:1") {
		return "", fmt.Errorf("redis at %s: the server is a Redis Cluster node; set redis.mode: cluster", feed.Address(rdb))
	}
	chain, err := ledger.New(rdb, c.Prefix, ledger.Options{})
	if err != nil {
		return "", err
	}
	time := chain.Sampler()
	defer time.Close()
	var away *feed.AwayError
	if _, err := time.Sample(ctx); errors.As(err, &away) {
		return "", away
	} else if err != nil {
		return "", err
	}
	_, policy, found := strings.Cut(about, "maxmemory_policy:")
	policy, _, _ = strings.Cut(policy, "\r")
	if found && policy != "noeviction" {
		weak = fmt.Sprintf("redis at %s: maxmemory-policy is %.40q, so numbers and cutovers can be evicted when memory is full; set it to noeviction", feed.Address(rdb), policy)
	}
	return weak, nil
}

// writes says whether the writer's credential is let in and has its rights, where there is one.
func writes(ctx context.Context, cfg *configs.Edge) error {
	options, own, err := cfg.Redis.WriterOptions()
	if err != nil || !own {
		return err
	}
	rdb := redis.NewUniversalClient(server.WithBulkTimeouts(options))
	defer rdb.Close()
	if err = feed.Reach(ctx, rdb, reachWithin); err == nil {
		err = tryCommands(ctx, rdb, cfg.Redis.Prefix, writerProbes)
	}
	if err != nil {
		return fmt.Errorf("redis.writer: %w", err)
	}
	return nil
}
