package main

import (
	"context"
	"io"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/speakops/sipedge/cmd/sipedge/internal/demo"
	"github.com/speakops/sipedge/cmd/sipedge/internal/server"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// show is the demo while it runs: its edges, and what happens with them.
type show struct {
	*devCmd
	house   *house
	board   *demo.Board
	log     io.Writer
	traffic *demo.Traffic // nil without a cutover

	invite func(token string) string // at the first edge
}

// run starts the edges, the first before the others because it begins the chain
// that they join, and attends until ctx ends or one of them does.
func (v *show) run(ctx context.Context) error {
	ctx, end := context.WithCancel(ctx)
	defer end()
	if err := v.callers(); err != nil {
		return err
	}
	edges := make([]*sipedge.Edge, len(v.house.sites))
	ready := make([]chan struct{}, len(v.house.sites))
	var g errgroup.Group
	for i, site := range v.house.sites {
		cfg, err := site.Config()
		if err != nil {
			return err
		}
		ready[i] = make(chan struct{})
		o := server.Options{Log: v.log, Version: readVersion(), Ephemeral: true, OnConsole: func(invite func(string) string) {
			if i == 0 {
				v.invite = invite
			}
		}, CDRs: v.board, OnReady: func(e *sipedge.Edge) { edges[i] = e; close(ready[i]) }, OnCall: func(c sipedge.CallLine) {
			v.board.Decided(site.ID, c)
			if v.traffic != nil {
				v.traffic.Decided(site.ID, c)
			}
		}}
		g.Go(func() error {
			defer end()
			if i > 0 && !came(ctx, ready[0]) {
				return nil
			}
			return v.bound(server.Run(ctx, cfg, o))
		})
	}
	g.Go(func() error {
		defer end()
		for i, one := range ready {
			if !came(ctx, one) || !takesCalls(ctx, edges[i]) {
				return nil
			}
		}
		return v.attend(ctx)
	})
	return g.Wait()
}

// came waits for something; false when the demo ends before.
func came(ctx context.Context, something <-chan struct{}) bool {
	select {
	case <-something:
		return true
	case <-ctx.Done():
		return false
	}
}

// takesCalls waits until an edge has joined the fleet, which can be after it has begun to listen.
func takesCalls(ctx context.Context, e *sipedge.Edge) bool {
	for len(e.Ready()) > 0 && ctx.Err() == nil {
		time.Sleep(10 * time.Millisecond)
	}
	return ctx.Err() == nil
}

// demoCaller calls the numbers that change hands.
const demoCaller = "+12025550198"

func (v *show) callers() (err error) {
	if v.house.cutting == nil {
		return nil
	}
	t := &demo.Traffic{}
	if t.From, err = e164.Parse(demoCaller); err != nil {
		return err
	}
	for _, n := range v.house.cutting {
		number, err := e164.Parse(n.PublicNumber)
		if err != nil {
			return err
		}
		t.Numbers = append(t.Numbers, number)
	}
	for _, s := range v.house.sites {
		t.Edges = append(t.Edges, s.Listen)
	}
	v.traffic, v.board.Demo = t, demoCaller
	return nil
}

func (v *show) introduction() demo.Introduction {
	return demo.Introduction{Sites: v.house.sites, Numbers: v.house.numbers, Cutting: v.house.cutting, Console: v.console(), In: v.Cutover, Kept: v.Data, Commands: v.house.commands(), More: v.More}
}

// console is a link that is logged in already, once. Without a cutover nobody needs to be.
func (v *show) console() string {
	at := "http://" + v.house.sites[0].Admin.String()
	if token, ok := v.house.tokens[demo.Anna]; ok {
		return at + v.invite(token)
	}
	return at + "/console/"
}

// runCutover places the demo calls and takes the cutover through, then waits until ctx ends.
// When the cutover fails, the reason is printed and the edges go on.
func (v *show) runCutover(ctx context.Context) {
	if v.traffic == nil {
		<-ctx.Done()
		return
	}
	var g errgroup.Group
	g.Go(func() error { v.traffic.Run(ctx); return nil })
	if err := v.cutover(ctx); err != nil && ctx.Err() == nil {
		v.board.Say("The demo cutover failed: " + err.Error())
	}
	<-ctx.Done()
	_ = g.Wait()
}

func (v *show) cutover(ctx context.Context) error {
	ask := func(who string, at netip.AddrPort) (*client.Client, error) {
		return client.New(client.Options{Edge: "http://" + at.String(), Token: v.house.tokens[who]})
	}
	sites := v.house.sites
	anna, err := ask(demo.Anna, sites[0].Admin)
	if err != nil {
		return err
	}
	defer anna.Close()
	bo, err := ask(demo.Bo, sites[len(sites)-1].Admin)
	if err != nil {
		return err
	}
	defer bo.Close()
	c := &demo.Cutover{Board: v.board, Anna: anna, Bo: bo, Numbers: v.house.cutting, Edges: len(sites), In: v.Cutover, Commands: v.house.commands()}
	at, err := c.Arm(ctx)
	if err != nil {
		return err
	}
	v.traffic.Expect(at)
	var background sync.WaitGroup
	if v.Dark > 0 {
		background.Go(func() { v.darken(ctx, at.Add(v.Dark)) })
	}
	deskFirst := time.Until(at) > deskLead
	if v.hasDesk() && deskFirst {
		background.Go(func() { v.loadDesk(ctx, bo) })
	}
	c.Watch(ctx, at, v.traffic)
	if v.hasDesk() && !deskFirst {
		v.loadDesk(ctx, bo)
	}
	background.Wait()
	return nil
}

// darken lets SpeakOps stop answering at an instant.
func (v *show) darken(ctx context.Context, at time.Time) {
	select {
	case <-time.After(time.Until(at)):
	case <-ctx.Done():
		return
	}
	for _, g := range v.house.gateways {
		if g.Name() == demo.SpeakOpsA {
			g.Close()
		}
	}
	v.board.Say(time.Now().Format(time.TimeOnly) + "  SpeakOps is down (simulated outage)")
}
