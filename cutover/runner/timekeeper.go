package runner

import (
	"context"
	"errors"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/cutover/ledger"
)

// timekeeper reads the store's clock, but not a zombie's: a store of a lower
// generation than this edge has promised is not asked for the time.
type timekeeper struct {
	*ledger.Sampler
	s *state
}

var (
	errZombie = errors.New("the data in Redis is out of date: this edge has already seen newer data") //nolint:staticcheck // a proper noun
	// A server that has just taken over may have another clock. Whether store time goes on
	// by it is decided when a generation begins.
	errNotBegun = errors.New("Redis was restarted or replaced, and recovery has not started yet") //nolint:staticcheck // a proper noun
)

// ReadClock is clock.Store.
func (t timekeeper) ReadClock(ctx context.Context) (clock.Reading, error) {
	s, err := t.Sample(ctx)
	if err != nil {
		return clock.Reading{}, err
	}
	promised := cutover.Generation{}
	if b := t.s.promised.Load(); b != nil {
		promised = *b
	}
	if promised.Above(s.Generation) && !s.Empty {
		return clock.Reading{}, errZombie
	}
	t.s.sampled.Store(&s)
	if s.Changed && promised != (cutover.Generation{}) {
		return clock.Reading{}, errNotBegun
	}
	// Where there never was a chain nobody can have answered by another clock. A store
	// that was emptied is no such store: the fleet goes on by the clock of before.
	never := s.Empty && promised == (cutover.Generation{})
	reading := clock.Reading{Store: s.Store, Skew: s.Skew, Epoch: s.History, Settled: s.Settled || never}
	if s.Skew != 0 {
		reading.Epoch += s.Skew.String()
	}
	if by := t.s.everybody.Load(); by != nil {
		reading.Everybody = *by
	}
	return reading, nil
}

// clockFailed is told why the store's clock was not read, or not believed.
func (s *state) clockFailed(ctx context.Context, err error) {
	if errors.Is(err, errNotBegun) {
		return // one begins at once
	}
	s.said.once(s.log, "clock", err)
	s.keepTime(ctx, err)
}

// keepTime begins a new generation after a reading that contradicts what this edge is sure
// of. In it the store goes on by the time that the edges know. Otherwise they would be unsure
// of every step that lies between the two clocks.
func (s *state) keepTime(ctx context.Context, err error) {
	var wrong *clock.WrongError
	last, kept := s.sampled.Load(), s.opts.Clock.Kept()
	if !errors.As(err, &wrong) || last == nil || last.Changed || last.Empty {
		return
	}
	if kept.IsZero() && s.jumpConfirmed(ctx, wrong.By) {
		kept = s.opts.Clock.Reckoned(wrong.By)
	}
	if kept.IsZero() {
		return
	}
	g, err := s.opts.Chain.BeginAt(ctx, last.Generation.Number+1, last.Generation, last.History, kept)
	var other *ledger.GenerationError
	switch {
	case errors.As(err, &other): // another edge was faster
	case err != nil:
		s.said.once(s.log, "clock", err)
	default:
		s.log.Error("cutover: the Redis host's clock jumped relative to the edges; ignoring the jump", "by", wrong.By, "generation", g.String())
	}
}
