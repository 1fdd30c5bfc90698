package main

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
)

// noteFlipped reports the cutovers that have flipped and not settled, because the records of their
// numbers still name the old side. If numbers are given, only their cutovers are reported.
func (c *RedisFlags) noteFlipped(ctx context.Context, w io.Writer, numbers ...routing.PublicNumber) {
	if err := c.printFlipped(ctx, w, numbers); err != nil {
		fmt.Fprintf(w, "warning: cannot check for flipped cutovers, so routing_authority may be out of date for numbers that have not settled: %s\n", err)
	}
}

func (c *RedisFlags) printFlipped(ctx context.Context, w io.Writer, numbers []routing.PublicNumber) error {
	options, prefix, err := c.reader()
	if err != nil {
		return err
	}
	rdb := redis.NewUniversalClient(options)
	defer func() { _ = rdb.Close() }()
	chain, err := ledger.New(rdb, prefix, ledger.Options{})
	if err != nil {
		return err
	}
	if exists, err := chain.Exists(ctx); !exists {
		return err
	}
	status, err := chain.Status(ctx)
	if err != nil || status.Committed == nil {
		return err
	}
	for _, x := range status.Committed.Schedule {
		holder := x.At(status.Now)
		if holder == x.First {
			continue
		}
		if len(numbers) > 0 {
			list, err := chain.List(ctx, x.List)
			if err != nil {
				return err
			}
			if !slices.ContainsFunc(numbers, list.Contains) {
				continue
			}
		}
		fmt.Fprintf(w, "note: cutover %s has flipped %s to %s; routing_authority may still show %s until the cutover settles\n", x.ID, count(x.Count, "number"), holder, x.First)
	}
	return nil
}

// reader returns the edge's own connection options. The writer's credential cannot read cutovers.
func (c *RedisFlags) reader() (options *redis.UniversalOptions, prefix string, err error) {
	if c.Config == "" {
		options, err = redisAt(c.Redis)
		return options, c.Prefix, err
	}
	edge, _, err := load(c.Config, io.Discard) // its warnings were printed when the records were opened
	if err != nil {
		return nil, "", err
	}
	options, err = edge.Redis.Options()
	return options, edge.Redis.Prefix, err
}
