package server

import (
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
)

// WithBulkTimeouts adjusts o for writing number records, and returns it: a busy Redis gets
// time to finish a large pipeline, and an unreachable one fails quickly. o may be nil.
func WithBulkTimeouts(o *redis.UniversalOptions) *redis.UniversalOptions {
	if o != nil {
		o.ReadTimeout, o.DialTimeout, o.DialerRetries = 15*time.Second, 3*time.Second, 1
	}
	return o
}

// openNumberWriter returns the store for writing number records, or nil if redis.writer is
// not configured. The returned function closes its connections.
func openNumberWriter(cfg *configs.Edge, routes feed.Routes, guard feed.Guard) (*feed.Store, func(), error) {
	options, configured, err := cfg.Redis.WriterOptions()
	if err != nil || !configured {
		return nil, func() {}, err
	}
	rdb := redis.NewUniversalClient(WithBulkTimeouts(options))
	s, err := feed.NewStore(rdb, cfg.Redis.Prefix, feed.StoreOptions{OverrideLead: cfg.Cutover.Lead, Routes: routes, Guard: guard,
		Author: feed.Author{Who: "office", Via: "order"}})
	if err != nil {
		_ = rdb.Close()
		return nil, nil, err
	}
	return s, func() { _ = rdb.Close() }, nil
}

// numberResources returns the API resources for number records, read-only if writer is nil.
func numberResources(table *routing.Table, numbers *feed.Feed, writer *feed.Store, audit *numberAudit) []admin.Resource {
	if writer == nil { // an interface that holds a nil pointer is not nil
		return []admin.Resource{admin.NumbersIn(table, nil), admin.LostIn(numbers, nil),
			admin.NumberChangesIn(audit.reader, nil), admin.NumberRequestsIn(audit.requests, nil)}
	}
	return []admin.Resource{admin.NumbersIn(table, writer), admin.LostIn(numbers, writer.Unguarded()),
		admin.NumberChangesIn(audit.reader, writer), admin.NumberRequestsIn(audit.requests, writer)}
}

// currentRoutes looks up routes in the configuration of the latest reload.
type currentRoutes struct{ edge *sipedge.Edge }

func (c currentRoutes) Route(id routing.RouteID, side routing.RoutingAuthority) *routing.Route {
	w := c.edge.World()
	return w.Route(id, side)
}
