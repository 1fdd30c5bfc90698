package main

import (
	"context"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

// storeCmd groups what concerns the shared store.
type storeCmd struct {
	Status storeStatusCmd `cmd:"" default:"1" help:"Show the health of the cutover state in Redis and any pending change."`
	Init   storeInitCmd   `cmd:"" help:"Initialize Redis for a new site."`
}

type storeStatusCmd struct{}

// Run implements the command.
func (c *storeStatusCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	x, err := edge.Chain(ctx)
	if err != nil {
		return err
	}
	return d.show(x, func(p *paper) { drawChain(p, &x) })
}

func drawChain(p *paper, x *admin.Chain) {
	state := cell{"ready", good}
	switch {
	case x.Empty:
		state = cell{"not initialized; on a new site, run: cutoverctl store init --reason \"initial setup\"", wary}
	case !x.Recovered:
		state = cell{"Redis recovery is not complete; cutovers cannot be changed", bad}
	}
	committed := "none"
	if x.Committed != nil {
		committed = drawRevision(x.Committed)
	}
	p.pairs("state", state, "generation", x.Generation, "Redis time", instant(x.Now), "committed", committed, "replicas", x.Replicas)
	if w := x.Pending; w != nil {
		p.line("%s", p.in(wary, "pending "+drawRevision(&w.RevisionRef)+" by "+w.Proposer+", expires "+instant(w.Deadline)+", waiting for "+join(w.Waiting)))
	}
	for _, b := range x.Blocked {
		p.line("%s", p.in(bad, b))
	}
}

func join(all []string) string { return strings.Join(all, " ") }

type storeInitCmd struct {
	Reason string `required:"" placeholder:"REASON" help:"Reason to record in the journal."`
	Yes    bool   `short:"y" help:"Skip the confirmation prompt."`
}

// Run shows where the chain stands and asks before a new one begins.
func (c *storeInitCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	x, err := edge.Chain(ctx)
	if err != nil {
		return err
	}
	if !c.Yes && x.Committed != nil {
		drawChain(d.paper(d.Err, x), &x)
	}
	if err := d.sure(c.Yes, "Initialize Redis? Do this only for a new site. Initializing after data loss can cause edges to route the same number differently."); err != nil {
		return err
	}
	if x, err = edge.InitChain(ctx, admin.Starting{Reason: c.Reason, Confirm: true}); err != nil {
		return err
	}
	return d.show(x, func(p *paper) { p.line("%s", p.in(good, "Redis is initialized.")) })
}
