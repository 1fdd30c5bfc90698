package main

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/integration/bench/site"
)

type versus struct {
	Other  string        `arg:"" type:"existingfile" help:"Another build of sipedge, such as the one before a change."`
	Rate   int           `default:"1300" help:"Calls per second of each."`
	For    time.Duration `default:"6s" help:"Length of a round."`
	Rounds int           `default:"3" help:"Rounds; the median counts."`
	Max    float64       `help:"Fail if a call costs more than this many times the CPU of the other build."`
	Env    []string      `help:"NAME=VALUE for this edge alone, such as GOGC=200."`
}

// Run prints what a call costs this edge, over what it costs the other build.
func (v *versus) Run(ctx context.Context, b *bench) error {
	load := steady(v.Rate, v.For)
	cost, err := b.sideBySide(ctx, v.Rounds,
		contender{System: site.Edge("other", v.Other, v.Other, site.Settings{}), load: load},
		contender{System: site.Edge("edge", b.edge, b.edge, site.Settings{Env: v.Env}), load: load})
	if err != nil {
		return err
	}
	fmt.Printf("CPU per call: %v of the other build's; failed %d\n", cost, cost.failed)
	if v.Max > 0 && cost.median() > v.Max {
		return fmt.Errorf("a call costs %.3f times the CPU of the other build; the limit is %g", cost.median(), v.Max)
	}
	return nil
}

// steady is short calls at one rate.
func steady(rate int, long time.Duration) site.Load {
	return site.Load{Rate: rate, Calls: int(long.Seconds() * float64(rate)), Hold: 50 * time.Millisecond}
}

// contender is a system and the load that it is measured under.
type contender struct {
	site.System
	load      site.Load
	meanwhile func() // runs during the load; may be nil
}

// costRatio is the CPU per call of one system over that of another.
type costRatio struct {
	rounds        []float64 // sorted
	calls, failed int64     // of both systems
}

func (c costRatio) median() float64 {
	return (c.rounds[(len(c.rounds)-1)/2] + c.rounds[len(c.rounds)/2]) / 2
}

func (c costRatio) String() string {
	return fmt.Sprintf("%.3f (%.3f to %.3f)", c.median(), c.rounds[0], c.rounds[len(c.rounds)-1])
}

// sideBySide loads two systems at the same time, each with its own callers, gateways and Redis. A change
// in the machine's speed then affects both alike, and two equal edges differ by about 1 %. In turns
// they differ by 10 % and more on a virtual machine.
func (b *bench) sideBySide(ctx context.Context, rounds int, reference, subject contender) (cost costRatio, err error) {
	twin, err := b.Twin(ctx)
	if err != nil {
		return cost, err
	}
	defer twin.Close()
	note("%s (%s) beside %s (%s)", subject.Name, subject.Note, reference.Name, reference.Note)
	for range max(1, rounds) {
		rungs, err := driveTogether(ctx, [2]*site.Site{twin, b.Site}, [2]contender{reference, subject})
		if err != nil {
			return cost, err
		}
		for _, r := range rungs {
			r.Foreign = 0 // that is the other one of the two
			note("%s", line(r))
			cost.calls, cost.failed = cost.calls+r.Calls+r.Failed, cost.failed+r.Failed
		}
		cost.rounds = append(cost.rounds, rungs[1].CPU()/rungs[0].CPU())
	}
	slices.Sort(cost.rounds)
	return cost, nil
}

// driveTogether is one round. The systems start anew, so that no lucky layout of memory counts twice.
func driveTogether(ctx context.Context, sites [2]*site.Site, pair [2]contender) (rungs [2]site.Rung, err error) {
	var running [2]*site.Running
	err = both(func(i int) (err error) {
		running[i], err = startWarm(ctx, sites[i], pair[i].System, pair[i].load)
		return err
	})
	for _, r := range running {
		if r != nil {
			defer r.Stop()
		}
	}
	if err != nil {
		return rungs, err
	}
	err = both(func(i int) (err error) {
		var beside sync.WaitGroup
		defer beside.Wait()
		if pair[i].meanwhile != nil {
			beside.Go(pair[i].meanwhile)
		}
		rungs[i], err = running[i].Drive(ctx, pair[i].load)
		return err
	})
	return rungs, err
}

// both runs do(0) and do(1) at the same time.
func both(do func(i int) error) error {
	var g errgroup.Group
	for i := range 2 {
		g.Go(func() error { return do(i) })
	}
	return g.Wait()
}
