package main

import (
	"context"

	"github.com/speakops/sipedge/sipedge/admin"
)

type statusCmd struct {
	Cutover string `arg:"" optional:"" placeholder:"CUTOVER" help:"Show the status of this cutover instead of the edge's status."`
	Watch   bool   `short:"w" help:"Show a live dashboard with alerts, the countdown, call counts for legacy and SpeakOps, and edge health."`
}

// overview is what status shows.
type overview struct {
	admin.Status
	Ready    bool           `json:"ready"`
	Reasons  []admin.Reason `json:"reasons,omitempty"`
	Degraded []admin.Reason `json:"degraded,omitempty"`

	// UnknownCallers are sources that are no trunk's and tried to call.
	UnknownCallers []admin.Offender `json:"unknown_callers,omitempty"`

	// Leaving are orders whose numbers another carrier wants, and nobody has answered it.
	Leaving []admin.Order `json:"leaving,omitempty"`
}

// Run implements the command.
func (c *statusCmd) Run(ctx context.Context, d *desk) error {
	if c.Watch {
		return watch(ctx, d, c.Cutover)
	}
	if c.Cutover != "" {
		return (&cutoversShowCmd{Cutover: c.Cutover}).Run(ctx, d)
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	s, err := edge.Status(ctx)
	if err != nil {
		return err
	}
	r, err := edge.Ready(ctx)
	if err != nil {
		return err
	}
	unknown, err := edge.Offenders(ctx)
	if err != nil {
		return err
	}
	leaving, err := leavingUnanswered(ctx, edge)
	if err != nil {
		return err
	}
	o := overview{s, r.Ready, r.Reasons, r.Degraded, admin.WorstAndCallers(unknown, 0, 3), leaving}
	return d.show(o, o.draw)
}

func (o overview) draw(p *paper) {
	drawSides(p, []admin.FleetEdge{{Edge: o.Edge, Calls: o.Calls}})
	p.pairs("edge", cell{o.Edge, bold}, "state", o.state(), "version", o.Version, "started", instant(o.Started),
		"calls", count(o.Dialogs, "dialog")+", "+count(o.InFlight, "INVITE")+" pending, "+count(o.Held, "call")+" delayed by clock uncertainty",
		"numbers", count(o.Numbers, "number")+", last synced "+ago(o.TableAge), "clock", "accurate to "+seconds(o.ClockError))
	if o.RecordsLost > 0 || o.RecordsFailed != "" {
		p.pairs("records", cell{count(int(o.RecordsLost), "record") + " lost " + o.RecordsFailed, bad})
	}
	if o.Panics > 0 {
		p.pairs("panics", cell{count(int(o.Panics), "panic") + "; see the log for stack traces", bad})
	}
	for _, r := range o.Reasons {
		p.line("%s", p.in(bad, r.Because+": "+orElse(r.Detail, "no detail")))
	}
	for _, r := range o.Degraded {
		p.line("%s", p.in(wary, r.Because+": "+orElse(r.Detail, "no detail")))
	}
	for _, c := range o.UnknownCallers {
		p.line("%s", p.in(wary, "unknown_caller: "+c.Source+" matches no trunk, so its calls are not accepted. If this is your carrier, run cutoverctl limits to see which trunk entry to add"))
	}
	for i := range o.Leaving {
		p.line("%s", p.in(bad, "port-out: "+o.Leaving[i].PortOut.Says))
	}
	if len(o.Overrides) > 0 {
		p.line("")
		drawOverrides(p, o.Overrides, o.OverrideCount)
	}
	if len(o.Listeners) == 0 {
		return
	}
	p.line("")
	var rows [][]any
	for _, l := range o.Listeners {
		rows = append(rows, []any{l.Name, l.Transport, l.Address, orElse(l.Advertise, l.Address)})
	}
	p.table([]string{"LISTENER", "TRANSPORT", "ADDRESS", "ADVERTISED"}, rows)
}

func (o overview) state() cell {
	return darkened(stateOf(o.Ready, o.Draining, len(o.Degraded)), o.Calls)
}

func stateOf(ready, draining bool, degraded int) cell {
	switch {
	case draining:
		return cell{"draining", wary}
	case !ready:
		return cell{"not ready", bad}
	case degraded > 0:
		return cell{"ready, degraded", wary}
	}
	return cell{"ready", good}
}

func ago(s float64) string {
	if text := seconds(s); text != "never" {
		return text + " ago"
	}
	return "never"
}
