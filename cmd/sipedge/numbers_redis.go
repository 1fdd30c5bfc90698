package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"

	"github.com/speakops/sipedge/cmd/sipedge/internal/access"
	"github.com/speakops/sipedge/cmd/sipedge/internal/server"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing/feed"
)

// RedisFlags says where number records live.
type RedisFlags struct {
	Config string `short:"c" type:"path" placeholder:"FILE" help:"Edge configuration file with the Redis settings. Either this or --redis is required." xor:"redis" required:""`
	Redis  string `placeholder:"ADDR" help:"Redis address as host:port or redis://user:password@host:port/db, instead of --config." xor:"redis" required:""`
	Prefix string `default:"speakops" help:"Redis key prefix. Used only with --redis."`
}

// open is the store, reached; done closes it.
func (c *RedisFlags) open(ctx context.Context, s streams) (store *feed.Store, done func(), err error) {
	redis.SetLogger(&logging.VoidLogger{}) // what goes wrong is told once, by the command
	t, err := c.target(s)
	if err != nil {
		return nil, nil, err
	}
	rdb, reader := redis.NewUniversalClient(t.writer), redis.NewUniversalClient(t.reader)
	done = func() { _, _ = rdb.Close(), reader.Close() }
	guard := &access.CommandGuard{Config: t.settings, Denied: func() {
		fmt.Fprintln(s.Err, "warning: this Redis user cannot read cutovers, so only porting_state is used to decide whether a change needs a second person's approval; see sipedge manual redis")
	}}
	t.store.Guard = guard
	if store, err = feed.NewStore(rdb, t.prefix, t.store); err == nil {
		guard.Chain, err = ledger.New(reader, t.prefix, ledger.Options{})
	}
	if err != nil {
		done()
		return nil, nil, badConfig{fmt.Errorf("--prefix: %w", err)}
	}
	if err := feed.Reach(ctx, rdb, reachWithin); err != nil {
		done()
		return nil, nil, fmt.Errorf("%w; nothing was written", err)
	}
	return store, done, nil
}

// target is how to reach Redis, below which prefix, and the rules for writing records.
type target struct {
	writer   *redis.UniversalOptions
	reader   *redis.UniversalOptions // for the cutovers, which redis.writer may not be allowed to read
	prefix   string
	store    feed.StoreOptions
	settings *access.Settings // nil without --config
}

func (c *RedisFlags) target(s streams) (t target, err error) {
	if c.Config == "" {
		o, err := redisAt(c.Redis)
		return target{writer: o, reader: o, prefix: c.Prefix, store: feed.StoreOptions{OverrideLead: 3 * time.Second}}, err
	}
	edge, _, err := load(c.Config, s.Err)
	if err != nil {
		return t, err
	}
	if edge.Redis.Mode == "embedded" {
		return t, badConfig{fmt.Errorf("%s: redis.mode: embedded works only with sipedge dev; configure an external Redis", c.Config)}
	}
	routes, err := edge.World()
	if err != nil {
		return t, badConfig{err}
	}
	reader, err := edge.Redis.Options()
	if err != nil {
		return t, err
	}
	writer, own, err := edge.Redis.WriterOptions()
	if !own {
		writer = reader
	}
	return target{server.WithBulkTimeouts(writer), server.WithBulkTimeouts(reader), edge.Redis.Prefix,
		feed.StoreOptions{OverrideLead: edge.Cutover.Lead, Routes: &routes}, access.FromConfig(edge)}, err
}

// badAddress says nothing of what --redis held: a password may be in it.
var badAddress = badConfig{errors.New("--redis: expected an address such as 127.0.0.1:6379 or redis://user:password@host:6379/0")}

// redisAt reads --redis.
func redisAt(address string) (*redis.UniversalOptions, error) {
	if !strings.Contains(address, "://") {
		if _, _, err := net.SplitHostPort(address); err != nil {
			return nil, badAddress
		}
		return server.WithBulkTimeouts(&redis.UniversalOptions{Addrs: []string{address}}), nil
	}
	o, err := redis.ParseURL(address)
	if err != nil {
		return nil, badAddress
	}
	return server.WithBulkTimeouts(&redis.UniversalOptions{Addrs: []string{o.Addr}, Username: o.Username, Password: o.Password, DB: o.DB, TLSConfig: o.TLSConfig}), nil
}
