package server

import (
	"context"
	"log/slog"
	"time"

	"github.com/redis/go-redis/v9"
	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cmd/sipedge/internal/numberaudit"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

// numberAudit holds the components that account for changes to number records.
type numberAudit struct {
	reader    *feed.Store // with the edge's own Redis user, so that it works without redis.writer
	relay     *numberaudit.Relay
	requests  *numberaudit.Requests
	announcer numberaudit.Announcer
	now       func() time.Time
}

func openNumberAudit(rdb redis.UniversalClient, prefix string, table *routing.Table, m *member) (a *numberAudit, err error) {
	a = &numberAudit{announcer: numberaudit.Announcer{Table: table, Chain: m.ledger}, now: func() time.Time { return m.clock.Now().Mid() }}
	if a.reader, err = feed.NewStore(rdb, prefix, feed.StoreOptions{}); err != nil {
		return nil, err
	}
	if a.relay, err = numberaudit.NewRelay(a.reader, m.ledger); err != nil {
		return nil, err
	}
	a.requests, err = numberaudit.NewRequests(m.ledger, m.access.Policy, a.now)
	return a, err
}

func (a *numberAudit) start(ctx context.Context, g *errgroup.Group, numbers *feed.Feed, log *slog.Logger) {
	relay := func(ctx context.Context, now time.Time) error {
		stats := numbers.Stats()
		return a.relay.Copy(ctx, now, stats.Applied+stats.Overtaken)
	}
	for name, job := range map[string]func(context.Context, time.Time) error{"journal number changes": relay, "announce overrides": a.announcer.Announce} {
		g.Go(func() error {
			return everySecond(ctx, log, name, func(ctx context.Context) error { return job(ctx, a.now()) })
		})
	}
}

// statusWithOverrides adds the active overrides to an edge's status.
type statusWithOverrides struct{ *member }

// Status implements admin.StatusReader.
func (m statusWithOverrides) Status() admin.Status {
	s := m.member.Status()
	s.SetOverrides(numberaudit.ActiveOverrides(m.edge.World().Table, m.clock.Now().Mid()))
	return s
}
