package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// acting is what every command that changes a timeline has in common: it shows
// what would change, asks, and asks the edge for exactly that.
type acting struct {
	targets
	Reason string `placeholder:"REASON" help:"Reason to record in the journal."`
	Yes    bool   `short:"y" help:"Skip the confirmation prompt."`
}

// run carries an action out; at is that of a move.
func (c *acting) run(ctx context.Context, d *desk, action, at string) error {
	id, single := c.single()
	if !single {
		return c.runBatch(ctx, d, action, at)
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	p, err := c.propose(ctx, d, edge, id, action, at)
	if err != nil {
		return err
	}
	question := fmt.Sprintf("%s %s (%s)?", brief.Upper(strings.Replace(action, "rollback", "roll back", 1)), p.Cutover, count(p.Count, "number"))
	if err := d.sure(c.Yes, question); err != nil {
		return err
	}
	as := admin.Acting{Digest: p.Digest, Reason: c.Reason}
	x, err := retryChange(ctx, d, func() (admin.Changed, error) {
		if action == "move" {
			return edge.Move(ctx, id, admin.Moving{Acting: as, At: at})
		}
		return edge.Act(ctx, id, action, as)
	})
	if err != nil {
		return err
	}
	if err := d.show(x, func(p *paper) { drawChanged(p, &x) }); err != nil {
		return err
	}
	if x.State != "committed" {
		return silent(exitConflict)
	}
	return nil
}

func (c *acting) runBatch(ctx context.Context, d *desk, action, at string) error {
	return d.runBatch(ctx, c.query(action, at), requestFlags{Reason: c.Reason, Yes: c.Yes})
}

// propose shows what would change, on the side of the screen that is no output.
func (c *acting) propose(ctx context.Context, d *desk, edge *client.Client, id, action, at string) (admin.Proposal, error) {
	p, err := edge.Proposal(ctx, id, action, at)
	if err != nil {
		return p, err
	}
	d.zone = locationOf(p.Zone)
	if !c.Yes || len(p.Hinders) > 0 {
		drawProposal(d.paper(d.Err, p), &p)
	}
	if len(p.Hinders) > 0 {
		return p, silent(exitConflict)
	}
	return p, nil
}

func drawProposal(p *paper, x *admin.Proposal) {
	p.inZoneOf(x.Zone)
	p.line("%s %s: %s, %s -> %s", p.in(bold, x.Action), p.in(bold, x.Cutover), count(x.Count, "number"), p.in(plain, x.From), p.in(bold, x.To))
	more := ""
	if x.Count > len(x.Numbers) {
		more = fmt.Sprintf(" and %d more", x.Count-len(x.Numbers))
	}
	p.line("  %s%s", p.in(faint, strings.Join(x.Numbers, " ")), more)
	for _, s := range x.Steps {
		p.line("  calls go to %s starting %s", p.in(bold, s.Authority), p.in(plain, instant(s.At)))
	}
	if x.Earliest != "" {
		p.line("  takes effect %s", p.in(plain, x.Earliest))
	}
	for _, s := range x.Says {
		p.line("  %s", p.in(plain, s))
	}
	p.line("  digest %s", p.in(faint, x.Digest))
	for _, h := range x.Hinders {
		p.line("%s", p.in(bad, "blocked by: "+h))
	}
}

func drawChanged(p *paper, x *admin.Changed) {
	p.inZoneOf(x.Cutover.Zone)
	s := map[string]shade{"committed": good, "waiting": wary, "aborted": bad}[x.State]
	p.line("%s  %s", p.in(s, x.State), p.in(plain, x.Says))
	for _, m := range x.Missing {
		last := "never seen"
		if m.Heartbeat != nil {
			last = "last seen " + instant(*m.Heartbeat)
		}
		p.line("%s", p.in(wary, "  "+m.Edge+": "+last+" "+m.Because))
		if m.Because == "" {
			p.line("    If that edge is permanently stopped, run: %s", p.in(plain, cutover.MemberID(m.Edge).OffCommand()))
		}
	}
	if x.Replicas != "" {
		p.line("  replicated to %s Redis replicas", p.in(plain, x.Replicas))
	}
	if x.Cutover.Phase != "" { // Redis may have failed right after the change
		p.line("")
		drawCutover(p, &x.Cutover)
	}
}
