package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

type replaceCmd struct {
	Edge   string `arg:"" placeholder:"EDGE" help:"Edge name, such as edge-2."`
	Reason string `default:"data directory lost" placeholder:"REASON" help:"Reason to record in the journal (default: ${default})."`
	Yes    bool   `short:"y" help:"Skip the confirmation prompt."`
}

// Run declares off the identity that was lost with the data folder, once another edge of
// that name waits for its place.
func (c *replaceCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	old, last, err := c.silent(ctx, edge)
	if err != nil {
		return err
	}
	question := fmt.Sprintf("Re-register %s? Its old data directory must never be used again, and no other process may run as %s.", c.Edge, c.Edge)
	if last {
		question = fmt.Sprintf("Re-register %s as the only edge? Afterward, never start any of this fleet's edges, including this one, with its old data directory.", c.Edge)
	}
	if err := d.sure(c.Yes, question); err != nil {
		return err
	}
	if err := edge.DeclareOff(ctx, old, admin.DeclaringOff{Reason: c.Reason, Confirm: old}); err != nil {
		return err
	}
	if last {
		if _, err := edge.InitChain(ctx, admin.Starting{Reason: c.Reason, Confirm: true}); err != nil {
			return err
		}
	}
	if err := c.joins(ctx, edge); err != nil {
		return err
	}
	return d.show(admin.DeclaredOff{Edge: old, Off: true}, func(p *paper) { p.line("%s is taking calls again.", p.in(plain, c.Edge)) })
}

// silent is lost once the last heartbeat of the lost identity is old: an edge is started
// again sooner than that.
func (c *replaceCmd) silent(ctx context.Context, edge *client.Client) (old string, last bool, err error) {
	var first time.Time
	for {
		all, err := edge.Edges(ctx)
		if err != nil {
			return "", false, err
		}
		old, last, err := c.lost(all, storeTime(ctx, edge))
		var runs stillRuns
		if !errors.As(err, &runs) || !first.IsZero() && runs.heard.After(first) {
			return old, last, err
		}
		first = runs.heard
		select {
		case <-ctx.Done():
			return "", false, ctx.Err()
		case <-time.After(2 * time.Second): // edges tell of themselves every second
		}
	}
}

// stillRuns refuses to replace an edge that was heard of just now.
type stillRuns struct {
	name  string
	heard time.Time
}

func (e stillRuns) Error() string {
	return fmt.Sprintf("%s is still running with its original data directory, so it cannot be replaced; if two edges share an edge.id, give each a unique ID", e.name)
}

// lost is the identity that was lost. last says that the fleet has no other live member.
func (c *replaceCmd) lost(all []admin.FleetEdge, now time.Time) (old string, last bool, err error) {
	last = true
	waits := false
	for _, e := range all {
		lives := e.Heartbeat != nil && now.Sub(*e.Heartbeat) <= aliveFor
		switch named := cutover.MemberID(e.Edge).Name() == c.Edge; {
		case named && e.Member && !lives: // declared off or not: a replacement may have stopped halfway
			if old == "" || !e.Off {
				old = e.Edge
			}
		case e.Off:
		case named && e.Member:
			return "", false, stillRuns{c.Edge, *e.Heartbeat}
		case e.Member:
			last = false
		case named && lives:
			waits = true
		}
	}
	switch {
	case old == "":
		return "", false, fmt.Errorf("cannot replace %s: it is not a member of the fleet; list the members with cutoverctl edges", c.Edge)
	case !waits:
		return "", false, fmt.Errorf("no replacement for %s is running; start the edge with its new data directory first", c.Edge)
	}
	return old, last, nil
}

// joins waits until the new edge takes calls.
func (c *replaceCmd) joins(ctx context.Context, edge *client.Client) error {
	const within = 15 * time.Second
	for end := time.Now().Add(within); time.Now().Before(end); {
		all, err := edge.Edges(ctx)
		if err != nil {
			return err
		}
		for _, e := range all {
			if cutover.MemberID(e.Edge).Name() == c.Edge && e.Member && e.Ready && !e.Off {
				return nil
			}
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(200 * time.Millisecond):
		}
	}
	return errors.New(c.Edge + " is allowed to rejoin but is not ready yet; run cutoverctl edges to see why")
}
