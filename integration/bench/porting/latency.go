package main

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"time"
)

// effects names the latencies that fleet.latencies returns.
var effects = []string{
	"rehearsal: until every edge has reported",
	"arming: until every edge has journaled it",
	"arming: until another edge's record is armed",
	"flip: from its time until it is in the order",
	"activation: until another edge's record is ported",
}

// compareLatency takes cutovers through two fleets, one of each release. The samples alternate, so
// that other load on the machine slows both alike.
func (o *options) compareLatency(ctx context.Context, r *report) (err error) {
	log.Print("measuring latencies")
	var fleets [2]*fleet
	var samples [2][][]time.Duration // by fleet and effect
	for i, binary := range []string{o.Baseline, o.Edge} {
		if fleets[i], err = startFleet(ctx, filepath.Join(o.Dir, fmt.Sprint("latency-", i)), binary, o.Samples); err != nil {
			return err
		}
		defer fleets[i].close()
		samples[i] = make([][]time.Duration, len(effects))
	}
	for b := range block(o.Samples) {
		for i, f := range fleets {
			all, err := f.latencies(ctx, b)
			if err != nil {
				return err
			}
			for effect, d := range all {
				samples[i][effect] = append(samples[i][effect], d)
			}
		}
	}
	fmt.Fprint(r.w, "median ms\tbaseline\tcurrent\tratio\ttarget\t\n")
	for effect, name := range effects {
		before, now := medianMillis(samples[0][effect]), medianMillis(samples[1][effect])
		fmt.Fprintf(r.w, "%s\t%.0f\t%.0f\t%.2f\t%s\t\n", name, before, now, now/before, r.verdict(now/before, maxLatencyRatio))
	}
	return r.w.Flush()
}

func medianMillis(all []time.Duration) float64 {
	return slices.Sorted(slices.Values(all))[len(all)/2].Seconds() * 1e3
}

// latencies takes a block from its plan until it has settled, and times the effects.
func (f *fleet) latencies(ctx context.Context, b block) (all []time.Duration, err error) {
	var began time.Time
	begin := func() error { // at a random phase of the edges' polls
		err := sleep(ctx, rand.N(time.Second))
		began = time.Now()
		return err
	}
	end := func() error {
		all = append(all, time.Since(began))
		return nil
	}
	for _, step := range []func() error{
		func() error { return f.plan(ctx, b) },
		func() error { return f.acceptWarnings(ctx, b) },
		begin, func() error { _, err := f.api[0].Rehearse(ctx, b.cutover()); return err }, end,
		begin, func() error { return f.act(ctx, b, "arm") }, end,
		func() error { return f.waitForRecord(ctx, b, "armed") }, end,
		begin, func() error { return f.act(ctx, b, "flip") },
		func() (err error) { began, err = f.waitForFlip(ctx, b); return err }, end,
		begin, func() error { return f.activate(ctx, b) },
		func() error { return f.waitForRecord(ctx, b, "ported", "settled") }, end,
		func() error { return f.waitForPhase(ctx, b, "settled") },
	} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// waitForRecord waits until the last edge's table shows a block in one of the porting states.
func (f *fleet) waitForRecord(ctx context.Context, b block, states ...string) error {
	return retry(ctx, "wait for the records of "+b.order(), func() error {
		r, err := f.api[2].Number(ctx, b.numbers()[0].String(), false)
		if err == nil && !slices.Contains(states, r.PortingState) {
			err = fmt.Errorf("they are %s", r.PortingState)
		}
		return err
	})
}

// waitForFlip waits until the flip of a block is recorded in its order, and returns its time.
func (f *fleet) waitForFlip(ctx context.Context, b block) (time.Time, error) {
	c, err := f.api[0].Cutover(ctx, b.cutover())
	if err != nil {
		return time.Time{}, err
	}
	return c.Steps[0].At, retry(ctx, "wait for the flip of "+b.order(), func() error {
		o, err := f.api[0].Order(ctx, b.order())
		if err == nil && o.Phase != "flipped" {
			err = fmt.Errorf("it is %s", o.Phase)
		}
		return err
	})
}
