package main

import (
	"context"
)

type reloadCmd struct{}

// Run lets the edge read its configuration; what is wrong with it is listed.
func (c *reloadCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	r, err := edge.ReloadConfig(ctx)
	if err != nil {
		return err
	}
	return d.show(r, func(p *paper) {
		if len(r.WaitForRestart) == 0 {
			p.line("%s: configuration reloaded", p.in(plain, edge.Edge()))
			return
		}
		p.line("%s: configuration reloaded; these settings take effect only after a restart:", p.in(plain, edge.Edge()))
		for _, key := range r.WaitForRestart {
			p.line("  %s", p.in(wary, key))
		}
	})
}
