// Package runner answers: how does an edge keep its timelines equal to those that the fleet
// has agreed on?
//
// A Runner reads the store, hands what it has read and the time to the protocol of package
// cutover, and carries out the effects that it returns: entries in the edge's journal, lists
// of numbers, acknowledgements, reports. What calls are decided from lies behind one atomic
// pointer. It is there as soon as the journal is read, and stays in force when the store
// does not answer.
//
// To follow a change of a cutover: operate.go makes the revision, propose.go puts it before
// the fleet and waits, follow.go and effects.go are what every edge does about it.
package runner

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/cutover/internal/reserve"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/sipedge/records"
)

// Options make a Runner. What has no default in parentheses must be given.
type Options struct {
	Edge    string // edge.id: the readable half of the identity
	Dir     string // for the journal and the lists
	Chain   *ledger.Ledger
	Clock   *clock.Clock
	Records cutover.Records // this edge's number table
	Log     *slog.Logger
	Fleet   cutover.Fleet // of a chain that begins here

	// Auto lets this edge start a chain on a store that never had one, by itself.
	Auto bool
	// MaxError is the clock error beyond which this edge prepares nothing (250 ms).
	MaxError time.Duration
	// SampleEvery is how often the store's clock is read (1 s).
	SampleEvery time.Duration
	// Poll is how often the store is read while nothing happens (100 ms).
	Poll time.Duration
	// Files is the file system (the kernel's).
	Files records.Files
	// Reserve is how many bytes of the disk are set aside for the journal and the lists (none).
	Reserve int64
	// SettleGrace is the least time from a flip until its cutover settles (24 h). An edge that has
	// been stopped for longer takes no calls on standby.
	SettleGrace time.Duration
	// Webhooks are told of the journal.
	Webhooks []Webhook
	// Tells adds to the heartbeat what other packages know; nil adds nothing.
	Tells func(*Beat)
}

// Runner is one edge's part in the fleet. It is safe for use by many goroutines.
type Runner struct {
	*state      // what is in force here, and what calls are decided from
	*driver     // runs the protocol of package cutover
	*operations // changes that people ask the fleet for
	*heartbeat
	*observer // first calls, passed instants
	*notifier
}

// Open reads the edge's journal and puts in force what it says. A journal that
// is not believed is set aside, and the edge goes on under a new identity.
func Open(o Options) (*Runner, error) {
	if o.MaxError <= 0 {
		o.MaxError = 250 * time.Millisecond
	}
	if o.SampleEvery <= 0 {
		o.SampleEvery = time.Second
	}
	if o.Poll <= 0 {
		o.Poll = 100 * time.Millisecond
	}
	if o.Files == nil {
		o.Files = records.Disk{}
	}
	if o.SettleGrace <= 0 {
		o.SettleGrace = 24 * time.Hour
	}
	if o.Reserve > 0 {
		o.Files = reserve.New(o.Files, filepath.Join(o.Dir, reserveFile), o.Reserve)
	}
	if err := o.Fleet.Check(); err != nil {
		return nil, fmt.Errorf("cutover: %w", err)
	}
	r := assemble(o)
	var err error
	if r.storage, err = openStorage(o.Dir, o.Files, o.Log); err != nil {
		return nil, err
	}
	if err = r.resumeStandby(); err == nil {
		err = r.resume()
	}
	if err != nil {
		_ = r.storage.close()
		return nil, err
	}
	return r, nil
}

func assemble(o Options) *Runner {
	s := &state{opts: o, log: o.Log, pace: pace{half: tripHalving}, wake: make(chan struct{}, 1), beat: make(chan struct{}, 1)}
	s.view.Store(&View{})
	s.floors.Store(new([]cutover.Floor))
	seen := &observer{state: s}
	return &Runner{
		state: s, driver: &driver{state: s, observer: seen}, operations: &operations{newProposer(s)}, heartbeat: &heartbeat{state: s},
		observer: seen, notifier: &notifier{state: s, receivers: make(chan []Webhook)},
	}
}

// Close gives the journal back. Run must have returned.
func (r *Runner) Close() error { return r.storage.close() }

// Run takes part in the fleet until ctx ends.
func (r *Runner) Run(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	// Two, for a report reads the clock too and must not wait for the other.
	sampler, own := r.opts.Chain.Sampler(), r.opts.Chain.Sampler()
	defer sampler.Close()
	defer own.Close()
	g.Go(func() error {
		r.opts.Clock.Follow(ctx, timekeeper{sampler, r.state}, r.opts.SampleEvery, func(err error) { r.clockFailed(ctx, err) })
		return nil
	})
	g.Go(func() error { return r.follow(ctx, timekeeper{own, r.state}) })
	g.Go(func() error { return r.beats(ctx) })
	g.Go(func() error { return copyJournal(ctx, r.state) })
	g.Go(func() error { return returnLists(ctx, r.state) })
	g.Go(func() error { return r.keepReserve(ctx) })
	g.Go(func() error { return r.report(ctx) })
	g.Go(func() error { return r.webhooks(ctx) })
	return g.Wait()
}
