package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/speakops/sipedge/integration/bench/site"
)

// Quantities of a usage.
const (
	cpuMillis   = iota // of the edges and Redis
	commands           // run by Redis, including those inside scripts
	kBFromRedis        // sent by Redis
	kBToRedis          // received by Redis
	kBJournal          // appended to one edge's journal and to its copy of the Redis journal
	wallSeconds
	quantities
)

// usage is a reading of the counters, or the difference between two.
type usage [quantities]float64

// plus returns u + factor*v.
func (u usage) plus(factor float64, v usage) usage {
	for i := range u {
		u[i] += factor * v[i]
	}
	return u
}

func (u usage) per(n float64) usage { return usage{}.plus(1/n, u) }

// cpuTime returns the CPU time of a running process in milliseconds.
func cpuTime(p *site.Process) (float64, error) {
	var t unix.Timespec
	err := unix.ClockGettime(int32(^p.PID()<<3|2), &t) // the ID that clock_getcpuclockid returns
	return float64(t.Nano()) / 1e6, err
}

func (f *fleet) read(ctx context.Context) (u usage, err error) {
	for _, p := range append(f.edges[:], f.redis) {
		ms, err := cpuTime(p)
		if err != nil {
			return u, fmt.Errorf("CPU time of %s: %w", p.Name, err)
		}
		u[cpuMillis] += ms
	}
	info := f.rdb.InfoMap(ctx, "stats")
	stat := func(name string) float64 {
		n, _ := strconv.ParseFloat(info.Item("Stats", name), 64)
		return n
	}
	u[commands], u[kBFromRedis], u[kBToRedis] = stat("total_commands_processed"), stat("total_net_output_bytes")/1e3, stat("total_net_input_bytes")/1e3
	for _, name := range []string{"cutover.journal", "store-journal.jsonl"} {
		file, err := os.Stat(filepath.Join(f.dataDir(1), "cutover", name))
		if err != nil {
			return u, err
		}
		u[kBJournal] += float64(file.Size()) / 1e3
	}
	u[wallSeconds] = float64(time.Now().UnixNano()) / 1e9
	return u, info.Err()
}

// measure returns what the fleet uses while work runs and for the given time afterward.
func (f *fleet) measure(ctx context.Context, after time.Duration, work func() error) (usage, error) {
	before, err := f.read(ctx)
	if err == nil {
		err = errors.Join(work(), sleep(ctx, after))
	}
	if err != nil {
		return usage{}, err
	}
	u, err := f.read(ctx)
	return u.plus(-1, before), err
}

// idle returns the usage per second of a fleet that is left alone for d.
func (f *fleet) idle(ctx context.Context, d time.Duration) (usage, error) {
	u, err := f.measure(ctx, d, func() error { return nil })
	return u.per(u[wallSeconds]), err
}

// quiesce waits for the work that follows seeding to end: until the journals stand still and the
// traffic from Redis has stopped falling.
func (f *fleet) quiesce(ctx context.Context) error {
	var previous usage
	return retry(ctx, "wait for the fleet to become idle", func() error {
		u, err := f.idle(ctx, 2*time.Second)
		ratio := u[kBFromRedis] / previous[kBFromRedis]
		if previous = u; err == nil && (u[kBJournal] != 0 || !(ratio > 0.8 && ratio < 1.25)) {
			err = fmt.Errorf("each second, the journals grow by %.1f kB and Redis sends %.0f kB", u[kBJournal], u[kBFromRedis])
		}
		return err
	})
}

// costs are the measurements of one scenario.
type costs struct {
	idle            usage   // per second
	plan, arm, list usage   // per operation, above the idle cost
	start           usage   // CPU time of one edge, until startWindow after it is ready
	armWait         float64 // median milliseconds from the request until every edge has the revision
}

const (
	followUp       = 1500 * time.Millisecond // background work after an operation counts for it
	startWindow    = 3 * time.Second
	listsPerSample = 10 // one is too cheap to tell from the idle cost
)

// costs measures a scenario, planning and arming the given blocks.
func (f *fleet) costs(ctx context.Context, blocks []block, idleFor time.Duration) (c costs, err error) {
	if err := f.quiesce(ctx); err != nil {
		return c, err
	}
	if c.idle, err = f.idle(ctx, idleFor); err != nil {
		return c, err
	}
	each := func(do func(block) error) (usage, error) {
		u, err := f.measure(ctx, followUp, func() error {
			for _, b := range blocks {
				if err := do(b); err != nil {
					return err
				}
			}
			return nil
		})
		return u.plus(-u[wallSeconds], c.idle).per(float64(len(blocks))), err
	}
	if c.plan, err = each(func(b block) error { return f.plan(ctx, b) }); err != nil {
		return c, err
	}
	if _, err = each(func(b block) error { return f.acceptWarnings(ctx, b) }); err != nil {
		return c, err
	}
	var waits []time.Duration
	c.arm, err = each(func(b block) error {
		began := time.Now()
		defer func() { waits = append(waits, time.Since(began)) }()
		return f.act(ctx, b, "arm")
	})
	if err != nil {
		return c, err
	}
	c.armWait = medianMillis(waits)

	for range 2 { // the first round also reads the journal back to the oldest listed flip, once
		c.list, err = each(func(block) (err error) {
			for range listsPerSample {
				err = errors.Join(err, f.listRecent(ctx, 0), sleep(ctx, 50*time.Millisecond)) // the API limits the rate
			}
			return err
		})
		if err != nil {
			return c, err
		}
	}
	c.list = c.list.per(listsPerSample)
	c.start[cpuMillis], err = f.restart(ctx)
	return c, err
}

// restart restarts each edge and returns the median of their CPU times in milliseconds.
func (f *fleet) restart(ctx context.Context) (float64, error) {
	var times []time.Duration
	for i := range f.edges {
		f.edges[i].StopWith(syscall.SIGUSR2)
		if err := errors.Join(f.startEdges(ctx), sleep(ctx, startWindow)); err != nil {
			return 0, err
		}
		ms, err := cpuTime(f.edges[i])
		if err != nil {
			return 0, err
		}
		times = append(times, time.Duration(ms*1e6))
	}
	return medianMillis(times), nil
}
