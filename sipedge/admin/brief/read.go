package brief

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// How often what seldom changes is read anew. Lint looks at every number, which is much to ask
// of an edge while it is busy, so that of an armed cutover is read less often while it is clean.
const (
	slowEvery = 5 * time.Second
	lintEvery = time.Minute
)

// Read asks an edge what is new. What it does not tell now stays as it was: an edge
// counts calls by itself, and tells of them while the store is away.
func (k *Known) Read(ctx context.Context, api *client.Client, id string, now time.Time) (err error) {
	if calls, err := api.ChangedCalls(ctx, id, k.Calls.Cursor); err == nil {
		k.Calls = merged(&k.Calls, calls)
	}
	if k.Cutover, err = Keep(k.Cutover)(api.Cutover(ctx, id)); err != nil {
		return err
	}
	if k.Edges, err = Keep(k.Edges)(api.Edges(ctx)); err != nil {
		return err
	}
	if now.Sub(k.slow) < slowEvery {
		return nil
	}
	chain, err := api.Chain(ctx)
	if err != nil {
		return err
	}
	k.Skew = time.Until(chain.Now)
	if k.Order, err = Keep(k.Order)(api.Order(ctx, k.Cutover.Order)); err != nil {
		return err
	}
	if phase := k.Cutover.Phase; !OnSchedule(phase) || (phase == "arming" || phase == "armed") && (k.Lint.Blocking > 0 || now.Sub(k.linted) >= lintEvery) {
		if k.Lint, err = Keep(k.Lint)(api.Lint(ctx, id)); err != nil {
			return err
		}
		k.linted = now
	}
	if k.Cutover.Phase == "flipped" || k.Cutover.Phase == "settled" {
		if n, err := api.CutoverNetworks(ctx, id); err == nil { // they are a help, no condition
			k.Networks = n.Networks
		}
	}
	k.slow = now
	return nil
}

// callsFor is how long an edge remembers calls.
const callsFor = 2 * time.Hour

// merged are the calls that were known and what has changed of them. What is known may be on
// a screen now, so it stays as it is.
func merged(was *admin.CutoverCalls, news admin.CutoverCalls) admin.CutoverCalls {
	if !news.Changes {
		slices.SortFunc(news.Seconds, bySecond)
		return news
	}
	all := slices.Clone(was.Seconds)
	for _, s := range news.Seconds {
		// The time of a second is that of its last call, so it may have moved within it.
		i, known := slices.BinarySearchFunc(all, s, bySecond)
		if known {
			all[i] = s
		} else {
			all = slices.Insert(all, i, s)
		}
	}
	if n := len(all); n > 0 {
		old := all[n-1].At.Add(-callsFor)
		all = slices.DeleteFunc(all, func(s admin.CallSecond) bool { return s.At.Before(old) })
	}
	if news.Seconds = all; len(news.Notable) == 0 {
		news.Notable = was.Notable
	}
	return news
}

func bySecond(a, b admin.CallSecond) int {
	return cmp.Or(cmp.Compare(a.At.Unix(), b.At.Unix()), cmp.Compare(a.Edge, b.Edge), cmp.Compare(a.Side, b.Side))
}

// Keep returns the new value, or the one before where there is none.
func Keep[T any](was T) func(T, error) (T, error) {
	return func(is T, err error) (T, error) {
		if err != nil {
			return was, err
		}
		return is, nil
	}
}
