package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/speakops/sipedge/integration/bench/site"
)

type transports struct {
	Systems []string      `default:"floor,edge" enum:"floor,edge" help:"Which: ${enum}."`
	By      []string      `default:"udp,tcp,tls" enum:"udp,tcp,tls" help:"Which transports, the first being the measure: ${enum}."`
	Rate    int           `default:"1000" help:"Calls per second."`
	For     time.Duration `default:"10s" help:"Length of each."`
	Rounds  int           `default:"3" help:"Rounds of each; the median counts."`
}

// Run prints what a call costs behind each transport, over UDP's cost: of the
// edge, and of a program that moves the same bytes and does nothing else.
func (t *transports) Run(ctx context.Context, b *bench) error {
	systems := map[string]func(transport string) site.System{
		"edge": func(by string) site.System {
			return site.Edge("edge-"+by, "trunk by "+by, b.edge, site.Settings{Transport: by})
		},
		"floor": func(by string) site.System { return site.Floor(b.floor, by) },
	}
	for _, name := range t.Systems {
		if err := t.measure(ctx, b, name, systems[name]); err != nil {
			return err
		}
	}
	return nil
}

// measure sets each transport of one system beside the first.
func (t *transports) measure(ctx context.Context, b *bench, name string, system func(transport string) site.System) error {
	by := func(transport string) contender {
		c := contender{System: system(transport), load: steady(t.Rate, t.For)}
		c.load.Transport = transport
		return c
	}
	// A single transport stands beside itself.
	for _, transport := range t.By[min(1, max(len(t.By)-1, 0)):] {
		cost, err := b.sideBySide(ctx, t.Rounds, by(t.By[0]), by(transport))
		if err != nil {
			return err
		}
		fmt.Printf("%-5s %-4s %6d calls/s  failed %d  %v of %s\n", name, transport, t.Rate, cost.failed, cost, t.By[0])
	}
	return nil
}

// one starts an edge and drives one load.
func (b *bench) one(ctx context.Context, sys site.System, l site.Load) (site.Rung, error) {
	note("%s: %s", sys.Name, sys.Note)
	r, err := startWarm(ctx, b.Site, sys, l)
	if err != nil {
		return site.Rung{}, err
	}
	defer r.Stop()
	rung, err := r.Drive(ctx, l)
	note("%s", line(rung))
	return rung, err
}

// startWarm starts a system and gives it a few calls like those of a load.
func startWarm(ctx context.Context, at *site.Site, sys site.System, like site.Load) (*site.Running, error) {
	r, err := at.Start(ctx, sys)
	if err != nil {
		return nil, err
	}
	like.Rate, like.Calls, like.Probes = min(like.Rate, 500), min(like.Rate, 1000), 0
	if _, err := r.Drive(ctx, like); err != nil {
		r.Stop()
		return nil, err
	}
	return r, nil
}

type memory struct {
	Rate  int           `default:"3000" help:"Calls per second."`
	For   time.Duration `default:"60s" help:"Time at the rate before each reading."`
	Bound int64         `help:"Fail if the edge holds more than this many MB."`
}

// Run reads the edge's memory twice, at the end of each stretch.
func (m *memory) Run(ctx context.Context, b *bench) error {
	r, err := b.Start(ctx, site.Edge("edge", "memory at a steady rate", b.edge, site.Settings{}))
	if err != nil {
		return err
	}
	defer r.Stop()
	var beyond error
	for i := range 2 {
		note("%d calls/s for %v", m.Rate, m.For)
		rung, err := r.Drive(ctx, site.Load{Rate: m.Rate, Calls: m.Rate * int(m.For.Seconds()), Hold: 50 * time.Millisecond, Probes: 100})
		if err != nil {
			return err
		}
		fmt.Printf("after %v at %d calls/s: %.0f MB, failed %d, 180 p99 %.2f ms, p99.9 %.2f ms, 100 p99 %.2f ms\n", time.Duration(i+1)*m.For, m.Rate,
			float64(rung.Memory)/1e6, rung.Failed, rung.Ringing.P99, rung.Ringing.P999, rung.Trying.P99)
		if m.Bound > 0 && rung.Memory > m.Bound*1_000_000 {
			beyond = errors.Join(beyond, fmt.Errorf("%.0f MB after %v, more than %d", float64(rung.Memory)/1e6, time.Duration(i+1)*m.For, m.Bound))
		}
	}
	return beyond
}

type hold struct {
	Calls int           `default:"50000" help:"Calls held at once."`
	Rate  int           `default:"1000" help:"Calls per second while they are set up."`
	For   time.Duration `default:"40s" help:"How long they are held once all stand."`
}

// Run sets up calls, holds them, and divides what the edge's memory grew by.
func (h *hold) Run(ctx context.Context, b *bench) error {
	r, err := b.Start(ctx, site.Edge("edge", "calls held", b.edge, site.Settings{}))
	if err != nil {
		return err
	}
	defer r.Stop()
	if _, err := r.Drive(ctx, site.Load{Rate: 500, Calls: 1000, Hold: 50 * time.Millisecond}); err != nil {
		return err
	}
	setup := time.Duration(h.Calls) * time.Second / time.Duration(h.Rate)
	before := r.Memory()
	type answer struct {
		rung site.Rung
		err  error
	}
	done := make(chan answer, 1)
	go func() {
		// All of them last until the last has been held long enough.
		rung, err := r.Drive(ctx, site.Load{Rate: h.Rate, Calls: h.Calls, Hold: setup + h.For, Open: h.Calls + 1000})
		done <- answer{rung, err}
	}()
	note("setting up %d calls at %d/s", h.Calls, h.Rate)
	// The transactions of the last ones are forgotten 32 s later (RFC 6026, timer L).
	select {
	case <-time.After(setup + h.For - 3*time.Second):
	case a := <-done:
		return errors.Join(fmt.Errorf("the calls ended early: %d of %d failed", a.rung.Failed, h.Calls), a.err)
	}
	held := r.Memory()
	fmt.Printf("%d calls held: %.0f MB, %.0f MB before: %.0f bytes a call\n", h.Calls, float64(held)/1e6, float64(before)/1e6, float64(held-before)/float64(h.Calls))
	note("waiting for their end")
	a := <-done
	fmt.Printf("after their end: %.0f MB, failed %d\n", float64(r.Memory())/1e6, a.rung.Failed)
	return a.err
}
