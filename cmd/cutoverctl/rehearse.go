package main

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

type rehearseCmd struct {
	targets
}

// Run plays a cutover through; one that fails ends with exit code 1.
func (c *rehearseCmd) Run(ctx context.Context, d *desk) error {
	id, single := c.single()
	if !single {
		return d.runBatch(ctx, c.query("rehearse", ""), requestFlags{Yes: true})
	}
	d.Within = max(d.Within, 2*time.Minute)
	edge, err := d.edge()
	if err != nil {
		return err
	}
	r, err := edge.Rehearse(ctx, id)
	if err != nil {
		return err
	}
	if err := d.show(r, func(p *paper) { drawRehearsal(p, id, &r) }); err != nil {
		return err
	}
	if r.Passed {
		d.leadOn(ctx, edge, "rehearse", id)
		return nil
	}
	return silent(exitFailed)
}

func drawRehearsal(p *paper, cutover string, r *admin.Rehearsal) {
	var rows [][]any
	for _, e := range r.Edges {
		wrong := cell{drawCount(e.Wrong), plain}
		if e.Wrong > 0 {
			wrong.shade = bad
		}
		rows = append(rows, []any{e.Edge, e.Right, wrong, join(e.Probes), join(e.Calls)})
	}
	p.table([]string{"EDGE", "ROUTED AS PLANNED", "MISROUTED", "GATEWAYS DOWN", "TEST CALLS"}, rows)
	drawLint(p, cutover, &r.Lint)
	for _, f := range r.Failures {
		shown := func(l admin.Finding) bool { return strings.HasPrefix(f, l.Severity+" "+l.Name) }
		if !slices.ContainsFunc(r.Lint.Findings, shown) {
			p.line("%s", p.in(bad, f))
		}
	}
	switch {
	case !r.Passed:
		p.line("%s", p.in(bad, "Rehearsal failed."))
	case r.Untested != "":
		p.line("%s", p.in(wary, "Rehearsal "+brief.Passed(r.Untested)))
		p.line("plan digest %s", p.in(plain, r.Digest))
	default:
		p.line("%s", p.in(good, "Rehearsal passed for plan digest "+r.Digest))
	}
}
