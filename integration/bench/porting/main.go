// Command porting measures how the cost of the porting service grows with live cutovers and
// with finished orders.
//
// It runs three edges and a redis-server on the loopback, and prints ratios of CPU time and
// counts within one run. With --baseline, it also compares latencies with an earlier release. It
// exits with status 1 if a ratio misses its target.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"text/tabwriter"
	"time"

	"github.com/alecthomas/kong"

	"github.com/speakops/sipedge/cutover"
)

// Targets.
const (
	maxLiveRatio     = 3
	maxFinishedRatio = 1.5
	maxIdleCommands  = 500
	maxLatencyRatio  = 1.1 // no worse, within the noise of a median
)

// fewLive is the number of live cutovers that the large schedule is compared with.
const fewLive = 30

type options struct {
	Live      int           `default:"1000" help:"Live cutovers to compare with 30; 0 skips this part."`
	Finished  int           `default:"30000" help:"Finished orders to compare with an empty system; 0 skips this part."`
	Operators int           `default:"10" help:"Operators who arm at the same time; 0 skips this part."`
	Samples   int           `default:"25" help:"Plans and armings in each scenario."`
	Idle      time.Duration `default:"30s" help:"Duration of each idle measurement."`
	Edge      string        `env:"SIPEDGE_BIN" type:"path" help:"The sipedge binary; by default it is built."`
	Baseline  string        `type:"existingfile" help:"The sipedge binary of an earlier release with which to compare the time from a change to its effect."`
	Dir       string        `type:"path" help:"An empty directory in which to keep data and logs."`
}

// Validate implements kong.Validatable.
func (o *options) Validate() error {
	switch {
	case o.Samples < 1 || o.Samples >= fewLive:
		return fmt.Errorf("--samples must be between 1 and %d", fewLive-1)
	case o.Live != 0 && (o.Live < fewLive+o.Samples || o.Live > cutover.MaxCutovers):
		return fmt.Errorf("--live must be 0, or between %d and %d", fewLive+o.Samples, cutover.MaxCutovers)
	case o.Operators < 0 || o.Operators > 100:
		return errors.New("--operators must be between 0 and 100")
	case o.Finished < 0 || o.Finished > 500_000 || o.Idle <= 0:
		return errors.New("--finished must be between 0 and 500000, and --idle must be positive")
	}
	return nil
}

func main() {
	var o options
	k := kong.Parse(&o, kong.Name("porting"), kong.Description("Measure how the cost of the porting service grows. Needs redis-server."))
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	k.FatalIfErrorf(o.run(ctx, os.Stdout))
}

func (o *options) run(ctx context.Context, w io.Writer) (err error) {
	if o.Dir == "" {
		if o.Dir, err = os.MkdirTemp("", "sipedge-porting-"); err != nil {
			return err
		}
		defer os.RemoveAll(o.Dir)
	}
	if err := o.build(ctx); err != nil {
		return err
	}
	r := &report{w: tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)}
	if o.Live > 0 {
		few, many, err := o.live(ctx)
		if err != nil {
			return err
		}
		r.compare("live cutovers", fewLive, o.Live, &few, &many, maxLiveRatio, false)
	}
	if o.Finished > 0 {
		empty, full, err := o.finished(ctx)
		if err != nil {
			return err
		}
		r.compare("finished orders", 0, o.Finished, &empty, &full, maxFinishedRatio, true)
	}
	if o.Operators > 0 {
		if err := o.armConcurrently(ctx, r); err != nil {
			return err
		}
	}
	if o.Baseline != "" {
		if err := o.compareLatency(ctx, r); err != nil {
			return err
		}
	}
	if r.missed > 0 {
		return fmt.Errorf("%d targets were missed", r.missed)
	}
	return nil
}

func (o *options) build(ctx context.Context) error {
	if o.Edge != "" {
		return nil
	}
	o.Edge = filepath.Join(o.Dir, "sipedge")
	if out, err := exec.CommandContext(ctx, "go", "build", "-o", o.Edge, "github.com/speakops/sipedge/cmd/sipedge").CombinedOutput(); err != nil {
		return fmt.Errorf("build sipedge: %w\n%s", err, out)
	}
	return nil
}

// allocator hands out unused blocks.
type allocator struct{ next block }

func (a *allocator) take(n int) (blocks []block) {
	for range n {
		blocks, a.next = append(blocks, a.next), a.next+1
	}
	return blocks
}

// startWithTemplate starts a fleet in which block 0 is armed.
func (o *options) startWithTemplate(ctx context.Context, name string, blocks int) (*fleet, *allocator, error) {
	f, err := startFleet(ctx, filepath.Join(o.Dir, name), o.Edge, blocks)
	if err != nil {
		return nil, nil, err
	}
	if err = f.plan(ctx, 0); err == nil {
		err = f.act(ctx, 0, "arm")
	}
	if err != nil {
		f.close()
		return nil, nil, err
	}
	return f, &allocator{next: 1}, nil
}

// live measures with few and with many live cutovers, the measured armings included.
func (o *options) live(ctx context.Context) (few, many costs, err error) {
	f, blocks, err := o.startWithTemplate(ctx, "live", o.Live)
	if err != nil {
		return few, many, err
	}
	defer f.close()
	measure := func(live int) (costs, error) {
		log.Printf("measuring %d live cutovers", live)
		seeded := blocks.take(live - o.Samples - int(blocks.next))
		if err := f.seedLive(ctx, 0, seeded); err != nil {
			return costs{}, err
		}
		c, err := f.costs(ctx, blocks.take(o.Samples), o.Idle)
		return c, errors.Join(err, f.expect(ctx, "armed", live))
	}
	if few, err = measure(fewLive); err == nil {
		many, err = measure(o.Live)
	}
	return few, many, err
}

// finished measures two fleets with the same number table, without and with finished orders.
func (o *options) finished(ctx context.Context) (empty, full costs, err error) {
	measure := func(finished int) (costs, error) {
		log.Printf("measuring %d finished orders", finished)
		f, blocks, err := o.startWithTemplate(ctx, fmt.Sprint("finished-", finished), 1+o.Samples+min(o.Finished, cutover.MaxFloors))
		if err != nil {
			return costs{}, err
		}
		defer f.close()
		if err := f.settle(ctx, 0); err != nil {
			return costs{}, err
		}
		samples := blocks.take(o.Samples)
		if err := f.seedFinished(ctx, 0, blocks.take(finished)); err != nil {
			return costs{}, err
		}
		c, err := f.costs(ctx, samples, o.Idle)
		return c, errors.Join(err, f.expect(ctx, "settled", finished+1))
	}
	if empty, err = measure(0); err == nil {
		full, err = measure(o.Finished)
	}
	return empty, full, err
}

// report prints comparisons and counts the targets that they miss.
type report struct {
	w      *tabwriter.Writer
	missed int
}

func (r *report) compare(what string, m, n int, small, large *costs, maxRatio float64, history bool) {
	fmt.Fprintf(r.w, "%s\t%d\t%d\tratio\ttarget\t\n", what, m, n)
	row := func(name string, a, b float64, hasTarget bool) {
		target := ""
		if hasTarget {
			target = r.verdict(b/a, maxRatio)
		}
		fmt.Fprintf(r.w, "%s\t%.1f\t%.1f\t%.2f\t%s\t\n", name, a, b, b/a, target)
	}
	rows := func(name string, a, b usage, hasTarget bool) {
		row(name+": CPU ms", a[cpuMillis], b[cpuMillis], hasTarget)
		row(name+": Redis commands", a[commands], b[commands], hasTarget)
	}
	rows("idle second", small.idle, large.idle, true)
	row("idle second: kB from Redis", small.idle[kBFromRedis], large.idle[kBFromRedis], true)
	row("start-up: CPU ms", small.start[cpuMillis], large.start[cpuMillis], history)
	rows("plan", small.plan, large.plan, history)
	rows("arming", small.arm, large.arm, true)
	row("arming: kB of journals", small.arm[kBJournal], large.arm[kBJournal], true)
	row("arming: kB to Redis", small.arm[kBToRedis], large.arm[kBToRedis], true)
	row("arming: kB from Redis", small.arm[kBFromRedis], large.arm[kBFromRedis], true)
	row("arming: median ms until armed", small.armWait, large.armWait, false)
	rows("recent lists", small.list, large.list, history)
	most := max(small.idle[commands], large.idle[commands])
	fmt.Fprintf(r.w, "idle second: most Redis commands\t\t%.0f\t\t%s\t\n\n", most, r.verdict(most, maxIdleCommands))
	_ = r.w.Flush()
}

func (r *report) verdict(got, limit float64) string {
	if got <= limit {
		return fmt.Sprintf("%g: met", limit)
	}
	r.missed++
	return fmt.Sprintf("%g: MISSED", limit)
}
