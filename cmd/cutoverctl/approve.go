package main

import (
	"context"
	"errors"

	"github.com/speakops/sipedge/sipedge/admin"
)

type approveCmd struct {
	targets
	Action string `enum:"arm,rollback" default:"arm" help:"Action to approve: arm or rollback (default: ${default})."`
	Digest string `placeholder:"DIGEST" help:"Approve only if the plan still has this digest. Get the digest from the operator who planned the cutover."`
	Yes    bool   `short:"y" help:"Skip the confirmation prompt."`
}

// Run shows the proposal, asks, and approves what was shown.
func (c *approveCmd) Run(ctx context.Context, d *desk) error {
	id, single := c.single()
	switch {
	case !single && c.Digest != "":
		return badUsage{errors.New("--digest requires exactly one cutover")}
	case !single:
		action := map[string]string{"arm": "approve", "rollback": "approve_rollback"}[c.Action]
		return d.runBatch(ctx, c.query(action, ""), requestFlags{Yes: c.Yes})
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	p, err := edge.Proposal(ctx, id, c.Action, "")
	if err != nil {
		return err
	}
	p.Hinders = nil // they concern who acts, and say that an approval is missing
	if c.Digest != "" && c.Digest != p.Digest {
		return admin.NewProblem(409, "conflict", "the plan has changed: its digest is %s, not %s; review it again before approving", p.Digest, c.Digest)
	}
	if !c.Yes {
		drawProposal(d.paper(d.Err, p), &p)
	}
	if err := d.sure(c.Yes, "Approve the change shown above?"); err != nil {
		return err
	}
	x, err := edge.Approve(ctx, id, admin.Approving{Action: c.Action, Digest: p.Digest})
	if err != nil {
		return err
	}
	return d.show(x, func(p *paper) { drawCutover(p, &x) })
}
