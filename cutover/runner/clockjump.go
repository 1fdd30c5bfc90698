package runner

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
)

// jumpTolerance is how far two edges' measurements of one jump of the Redis clock may differ.
const jumpTolerance = time.Second

// jumpConfirmed reports whether a majority of the fleet, including this edge, has seen the Redis
// clock jump by the given amount. A heartbeat carries the time by its edge's own reckoning, and
// Redis stamps it on arrival; the difference is the jump as that edge measures it. One edge alone
// cannot rule out that its own machine was paused.
func (s *state) jumpConfirmed(ctx context.Context, by time.Duration) bool {
	nudge(s.beat) // the others need this edge's measurement too
	rev := s.Pair().Committed
	if !rev.Has(s.Self()) {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	beats, err := s.opts.Chain.Beats(ctx)
	if err != nil {
		return false
	}
	off, now := s.View().Off, s.opts.Clock.Now().Mid()
	others := slices.DeleteFunc(slices.Clone(rev.Members), func(m cutover.MemberID) bool { return m == s.Self() || slices.Contains(off, m) })
	votes := 1
	for _, raw := range beats {
		var b Beat
		if slices.Contains(others, raw.Edge) && json.Unmarshal(raw.Bytes, &b) == nil && now.Sub(b.At).Abs() < Missing && (raw.At.Sub(b.At)-by).Abs() < jumpTolerance {
			votes++
		}
	}
	return 2*votes > len(others)+1
}
