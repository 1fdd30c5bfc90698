package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing/feed"
)

// probe is a set of Redis commands that are needed on one family of keys. KEY stands for a key
// of that family that does not exist.
type probe struct {
	key    string   // after the prefix
	run    []string // have no effect, so they are executed
	queued []string // are queued in a transaction that is discarded
}

// edgeProbes are the commands of an edge, including those in its scripts.
var edgeProbes = []probe{
	{
		key: ":n:{p00}:check",
		run: []string{"TIME", "INFO replication", "WAIT 0 1", "DBSIZE", "SCAN 0 COUNT 1", "TYPE KEY", "HGETALL KEY", "HMGET KEY f",
			"XREVRANGE KEY + -", "XREAD STREAMS KEY 0"},
	},
	{
		key: ":chain:{chain}:check",
		run: []string{"TYPE KEY", "HGET KEY f", "HMGET KEY f", "HGETALL KEY", "HEXISTS KEY f", "HKEYS KEY", "HLEN KEY", "HSCAN KEY 0",
			"LLEN KEY", "LRANGE KEY 0 0", "XRANGE KEY - +", "XREVRANGE KEY + -"},
		queued: []string{"EVAL return 1 KEY", "EVALSHA 0 1 KEY", "DEL KEY", "HSET KEY f v", "HSETNX KEY f v", "HDEL KEY f", "RPUSH KEY v", "LPOP KEY",
			"LREM KEY 0 v", "PEXPIRE KEY 1", "PERSIST KEY", "XADD KEY * f v"},
	},
	{
		key:    ":records:check",
		run:    []string{"HGETALL KEY", "XRANGE KEY - +", "XREAD STREAMS KEY 0"},
		queued: []string{"SET KEY v", "GETDEL KEY", "HSET KEY f v", "HDEL KEY f", "EXPIRE KEY 1", "XADD KEY * f v"},
	},
}

// limitProbes are the commands for limits that are shared between edges.
var limitProbes = []probe{{
	key:    ":{limits}:check",
	run:    []string{"HGETALL KEY"},
	queued: []string{"EVALSHA 0 1 KEY", "HSET KEY f v", "HDEL KEY f", "PEXPIRE KEY 1"},
}}

// writerProbes are the commands that write number records and settle a cutover.
var writerProbes = []probe{{
	key: ":n:{p00}:check",
	run: []string{"ROLE", "WAIT 0 1", "TIME", "TYPE KEY", "HGET KEY f", "HMGET KEY f", "HGETALL KEY", "LLEN KEY", "LRANGE KEY 0 0"},
	queued: []string{"SCRIPT LOAD return", "EVAL return 1 KEY", "EVALSHA 0 1 KEY", "HSET KEY f v", "HDEL KEY f", "RPUSH KEY v", "LTRIM KEY 0 0",
		"PEXPIRE KEY 1", "PERSIST KEY", "XADD KEY * f v"},
}}

// tryCommands returns an error that names every command that Redis rejects. It writes nothing.
func tryCommands(ctx context.Context, rdb redis.UniversalClient, prefix string, probes []probe) error {
	var names []string
	var first error
	for _, p := range probes {
		cmds, err := p.send(ctx, rdb, prefix+p.key)
		if err != nil {
			return &feed.AwayError{Address: feed.Address(rdb), Err: err}
		}
		for _, cmd := range cmds {
			name := strings.ToUpper(cmd.Name())
			if err := cmd.Err(); err == nil || errors.Is(err, redis.Nil) || slices.Contains(names, name) {
				continue
			}
			if names = append(names, name); first == nil {
				first = cmd.Err()
			}
		}
	}
	if first == nil {
		return nil
	}
	return fmt.Errorf("%w\nrejected commands: %s", &feed.AwayError{Address: feed.Address(rdb), Err: first}, strings.Join(names, ", "))
}

// send sends the commands to the master of the key. Each result has its own error.
func (p *probe) send(ctx context.Context, rdb redis.UniversalClient, key string) ([]redis.Cmder, error) {
	if cluster, ok := rdb.(*redis.ClusterClient); ok {
		master, err := cluster.MasterForKey(ctx, key)
		if err != nil {
			return nil, err
		}
		rdb = master
	}
	pipeline := func(lines ...string) ([]redis.Cmder, error) {
		pipe := rdb.Pipeline()
		for _, line := range lines {
			var args []any
			for word := range strings.FieldsSeq(line) {
				if word == "KEY" {
					word = key
				}
				args = append(args, word)
			}
			_ = pipe.Do(ctx, args...)
		}
		cmds, err := pipe.Exec(ctx)
		if reply := redis.Error(nil); errors.As(err, &reply) {
			err = nil
		}
		return cmds, err
	}
	cmds, err := pipeline(append([]string{"MULTI", "DISCARD", "MULTI", "EXEC"}, p.run...)...)
	if err != nil || cmds[0].Err() != nil || cmds[1].Err() != nil { // without a transaction, the writes would be executed
		return cmds, err
	}
	queued, err := pipeline(slices.Concat([]string{"MULTI"}, p.queued, []string{"DISCARD"})...)
	return append(cmds, queued...), err
}
