package access

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"sync"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
)

func (s *Settings) rules() feed.Rules {
	return feed.Rules{SecondPerson: s.SecondPerson, OverrideMax: s.OverrideMax, Routes: s.Routes}
}

// Rules implements feed.Guard.
func (t *Tracker) Rules(context.Context) (feed.Rules, error) { return t.Current().rules(), nil }

// Cutovers implements feed.Guard.
func (t *Tracker) Cutovers(ctx context.Context, numbers []routing.PublicNumber) ([]string, error) {
	return t.chain.Cutovers(ctx, numbers)
}

// CommandGuard is the feed.Guard of a command that writes to Redis directly. It applies the rules
// that the edges have published, so another configuration file cannot relax them.
type CommandGuard struct {
	Chain  *ledger.Ledger
	Config *Settings // nil without a configuration file
	// Denied is called once if the Redis user may not read the chain. The two-person rule then applies.
	Denied func()

	once   sync.Once
	rules  feed.Rules
	denied bool
	err    error
}

// Rules implements feed.Guard. It reads Redis once.
func (g *CommandGuard) Rules(ctx context.Context) (feed.Rules, error) {
	g.once.Do(func() {
		var published []Settings
		published, g.err = readPublished(ctx, g.Chain)
		if reply := redis.Error(nil); errors.As(g.err, &reply) && redis.HasErrorPrefix(reply, "NOPERM") {
			published, g.denied, g.err = []Settings{{SecondPerson: true}}, true, nil
			g.Denied()
		}
		g.rules = combine(published, g.Config)
	})
	return g.rules, g.err
}

// Cutovers implements feed.Guard.
func (g *CommandGuard) Cutovers(ctx context.Context, numbers []routing.PublicNumber) ([]string, error) {
	if _, err := g.Rules(ctx); err != nil {
		return nil, err
	}
	if g.denied {
		return slices.Repeat([]string{feed.UnknownCutover}, len(numbers)), nil
	}
	return g.Chain.Cutovers(ctx, numbers)
}

// readPublished returns the settings of all edges, ordered by the time of their last change.
func readPublished(ctx context.Context, chain *ledger.Ledger) (all []Settings, err error) {
	kind, err := chain.Documents(documentKind)
	if err != nil {
		return nil, err
	}
	docs, err := kind.Peek(ctx)
	slices.SortFunc(docs, func(a, b ledger.Document) int { return cmp.Compare(a.Revision, b.Revision) })
	for _, doc := range docs {
		if s := new(Settings); json.Unmarshal(doc.Bytes, s) == nil {
			all = append(all, *s)
		}
	}
	return all, err
}

// combine returns the stricter of config, which may be nil, and the newest published settings; older
// ones may belong to edges that no longer exist. Without config, a route of any edge is known.
func combine(published []Settings, config *Settings) (r feed.Rules) {
	for _, s := range published {
		r.SecondPerson, r.OverrideMax = s.SecondPerson, s.OverrideMax
		if r.Routes == nil {
			r.Routes = maps.Clone(s.Routes)
		}
		maps.Copy(r.Routes, s.Routes)
	}
	if config != nil {
		r.SecondPerson, r.Routes = r.SecondPerson || config.SecondPerson, config.Routes
		if limit := config.OverrideMax; r.OverrideMax == 0 || limit > 0 && limit < r.OverrideMax {
			r.OverrideMax = limit
		}
	}
	return r
}
