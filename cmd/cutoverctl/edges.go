package main

import (
	"context"
	"fmt"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// edgesCmd groups what concerns the fleet.
type edgesCmd struct {
	List       edgesListCmd  `cmd:"" default:"withargs" help:"List all edges in the fleet, as of their last heartbeat."`
	Each       edgesEachCmd  `cmd:"" help:"Query each configured edge directly."`
	DeclareOff declareOffCmd `cmd:"" help:"Remove a permanently stopped edge from the fleet."`
	Replace    replaceCmd    `cmd:"" help:"Re-register an edge that lost its data directory."`
}

type edgesListCmd struct{ listFlags }

// Run shows the fleet as one edge sees it.
func (c *edgesListCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	var list admin.FleetList
	if err := c.get(ctx, d, "/v1/edges", &list); err != nil {
		return err
	}
	now := storeTime(ctx, edge)
	return d.show(list, func(p *paper) {
		drawFleet(p, list.Edges, now)
		p.nextPage(list.Paging)
	})
}

// storeTime is the clock that heartbeats go by; ours when it cannot be had.
func storeTime(ctx context.Context, edge *client.Client) time.Time {
	chain, err := edge.Chain(ctx)
	if err != nil || chain.Now.IsZero() {
		return time.Now()
	}
	return chain.Now
}

func drawFleet(p *paper, all []admin.FleetEdge, now time.Time) {
	drawSides(p, all)
	var rows [][]any
	for _, e := range all {
		revision := fmt.Sprint(e.Committed)
		if e.Prepared != 0 {
			revision += fmt.Sprintf(" (%d unresolved)", e.Prepared)
		}
		rows = append(rows, []any{e.Edge, standing(&e), seen(e.Heartbeat, now), seconds(e.ClockError), seconds(e.TableAge), revision, acknowledged(&e), e.Dialogs, perSecond(&e)})
	}
	p.table([]string{"EDGE", "STATE", "LAST SEEN", "CLOCK UNCERTAINTY", "TABLE AGE", "REVISION", "PENDING", "DIALOGS", "CPS (LEGACY/SPEAKOPS/REFUSED)"}, rows)
}

func standing(e *admin.FleetEdge) cell {
	switch {
	case e.Off:
		return cell{"declared off", faint}
	case e.Standby && e.Ready:
		return cell{"standby", wary}
	case e.Disk != "" && e.Member && e.Ready:
		return cell{"ready, but " + e.Disk, bad}
	case !e.Member:
		return cell{"not a member", wary}
	case !e.Ready:
		return cell{"not ready: " + e.Because, bad}
	}
	return darkened(cell{"ready", good}, e.Calls)
}

// aliveFor is how old a heartbeat may be before it is worth a colour.
const aliveFor = 5 * time.Second

func seen(at *time.Time, now time.Time) cell {
	if at == nil {
		return cell{"never", bad}
	}
	age := max(0, now.Sub(*at))
	c := cell{ago(age.Round(100 * time.Millisecond).Seconds()), plain}
	if age > aliveFor {
		c.shade = bad
	}
	return c
}

func acknowledged(e *admin.FleetEdge) cell {
	switch {
	case e.Acked == nil:
		return cell{}
	case *e.Acked:
		return cell{"acknowledged", good}
	}
	return cell{"waiting", wary}
}

func perSecond(e *admin.FleetEdge) string {
	return fmt.Sprintf("%.1f / %.1f / %.1f", e.Legacy, e.SpeakOps, e.Refused)
}

type declareOffCmd struct {
	Edge    string `arg:"" placeholder:"EDGE" help:"Edge name, as shown by cutoverctl edges."`
	Reason  string `required:"" placeholder:"REASON" help:"Reason to record in the journal."`
	Stopped moment `placeholder:"TIME" help:"Time when the edge stopped taking calls: an RFC 3339 timestamp, or an offset such as -10m."`
	Yes     bool   `short:"y" help:"Skip both confirmation prompts."`
}

// Run asks twice: a running edge that is declared off goes on carrying calls by
// a timeline that nobody follows any more.
func (c *declareOffCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	now := storeTime(ctx, edge)
	stopped, err := c.Stopped.in(now)
	if err != nil {
		return badUsage{err}
	}
	if !c.Yes {
		all, err := edge.Edges(ctx)
		if err != nil {
			return err
		}
		drawFleet(d.paper(d.Err, all), all, now)
	}
	if err := d.sure(c.Yes, "Have you verified that "+c.Edge+" is stopped or no longer reachable by carriers?"); err != nil {
		return err
	}
	if err := d.sure(c.Yes, "Permanently remove "+c.Edge+" from the fleet? This cannot be undone."); err != nil {
		return err
	}
	if err := edge.DeclareOff(ctx, c.Edge, admin.DeclaringOff{Reason: c.Reason, Stopped: stopped, Confirm: c.Edge}); err != nil {
		return err
	}
	return d.show(admin.DeclaredOff{Edge: c.Edge, Off: true}, func(p *paper) { p.line("Declared %s off.", p.in(plain, c.Edge)) })
}
