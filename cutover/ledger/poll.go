package ledger

import (
	"context"
	"strconv"
	"strings"

	"github.com/redis/go-redis/v9"
)

// Unchanged reports whether Status would still return s, apart from Now. It costs two
// commands, where Status costs more than thirty; it does not look for damaged keys.
//
// Every step that changes the status appends to the journal, so it is enough to compare the
// journal's head and the server's identity.
func (l *Ledger) Unchanged(ctx context.Context, s *Status) (bool, error) {
	node, err := l.node(ctx)
	if err != nil {
		return false, misfortune(l.rdb, err)
	}
	var info, head *redis.StringCmd
	_, err = node.Pipelined(ctx, func(p redis.Pipeliner) error {
		info, head = p.Info(ctx, "replication"), p.HGet(ctx, l.keys.all[0], "journal_head")
		return nil
	})
	if _, replied := err.(redis.Error); replied { //nolint:errorlint // the client does not wrap replies
		return false, nil // Status follows a redirect, and explains any other reply
	}
	if err != nil {
		return false, misfortune(l.rdb, err)
	}
	has := func(field, value string) bool { return strings.Contains(info.Val(), "\n"+field+":"+value+"\r\n") }
	return head.Val() == s.Head.Hash && has("role", "master") && has("master_replid", s.Life) && has("connected_slaves", strconv.Itoa(s.Replicas)), nil
}
