package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/cutoverctl/internal/replay"
	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// runningConfig is where the packages put an edge's configuration.
const runningConfig = "/etc/sipedge/edge.yaml"

type replayCmd struct {
	Records    []string `arg:"" optional:"" placeholder:"PATH" help:"Location of the decision records: each edge's data_dir, or a copy of its records (default: the data_dir in --edge-config)."`
	Since      moment   `default:"7d" placeholder:"TIME" help:"Replay calls since this time: an RFC 3339 timestamp, or an age such as 7d or 12h (default: ${default})."`
	Until      moment   `placeholder:"TIME" help:"Replay calls before this time."`
	Plan       string   `placeholder:"FILE" help:"Replay calls as if the cutover in this order file had already flipped."`
	NewConfig  string   `type:"path" placeholder:"FILE" help:"Replay calls with this proposed edge configuration."`
	EdgeConfig string   `type:"path" placeholder:"FILE" help:"Current edge configuration (default: ${running_config}, if it exists)."`
	Limit      int      `default:"5" placeholder:"N" help:"Maximum number of recent calls to list in each group (default: ${default})."`
}

// Help implements kong.HelpProvider.
func (replayCmd) Help() string {
	return `Reads local decision records and does not contact the edges or Redis. Each recorded call is routed twice, with and
without the change. Replay uses the number's data at the time of the call, and includes overrides and test calls.

  cutoverctl replay --since 7d --plan order.yaml
  cutoverctl replay --new-config edge.new.yaml
  cutoverctl replay /srv/copies/edge-1 /srv/copies/edge-2 --plan order.yaml`
}

// Run implements the command.
func (c *replayCmd) Run(ctx context.Context, d *desk) error {
	o, err := c.options(ctx, d, time.Now())
	if err != nil {
		return badUsage{err}
	}
	result, err := replay.Run(ctx, o)
	if err != nil {
		return err
	}
	return d.show(result, func(p *paper) { drawReplay(p, &result, c.Plan != "" || c.NewConfig != "") })
}

func (c *replayCmd) options(ctx context.Context, d *desk, now time.Time) (o replay.Options, err error) {
	o.Paths, o.Keep = c.Records, c.Limit
	if c.Limit < 0 || c.Limit > 10_000 {
		return o, fmt.Errorf("--limit: %d is not between 0 and 10000", c.Limit)
	}
	if o.Since, err = c.Since.past(now); err != nil {
		return o, fmt.Errorf("--since: %w", err)
	}
	if o.Until, err = c.Until.past(now); err != nil && c.Until != "" {
		return o, fmt.Errorf("--until: %w", err)
	}
	if err := c.running(&o); err != nil {
		return o, err
	}
	if c.NewConfig != "" {
		next, _, err := setupOf(c.NewConfig)
		if err != nil {
			return o, err
		}
		o.Change.Setup = next
	}
	if c.Plan == "" {
		return o, nil
	}
	text, err := input.Text(ctx, c.Plan, d.In, maxPlan)
	if err != nil {
		return o, err
	}
	plan, err := order.ParseFile(text, time.LoadLocation)
	switch {
	case err != nil:
		return o, fmt.Errorf("%s: %w", input.Name(c.Plan), err)
	case plan.Order == nil:
		return o, fmt.Errorf("%s lists no numbers; add an order section to the file", input.Name(c.Plan))
	}
	setup := o.Change.Setup
	o.Change = replay.OfPlan(plan.Order, plan.Cutover)
	o.Change.Setup = setup
	return o, nil
}

// running reads the configuration that the edge runs by, and finds the records by it.
func (c *replayCmd) running(o *replay.Options) error {
	path := c.EdgeConfig
	if path == "" {
		if _, err := os.Stat(runningConfig); errors.Is(err, fs.ErrNotExist) {
			if len(o.Paths) == 0 {
				return fmt.Errorf("%s does not exist; specify the edge configuration with --edge-config, or pass the record directories as arguments", runningConfig)
			}
			if c.NewConfig != "" {
				return errors.New("--new-config needs the current edge configuration to compare with; specify it with --edge-config")
			}
			o.Now = replay.Bare()
			return nil
		}
		path = runningConfig
	}
	now, cfg, err := setupOf(path)
	if err != nil {
		return err
	}
	o.Now, o.Prefix = now, cfg.Redis.Prefix
	if len(o.Paths) == 0 {
		o.Paths = []string{cfg.Edge.DataDir}
	}
	return nil
}

func setupOf(path string) (*replay.Setup, *configs.Edge, error) {
	cfg, _, err := configs.Load(path)
	if err != nil {
		return nil, nil, err
	}
	s, err := replay.SetupOf(cfg)
	return s, cfg, err
}

func drawReplay(p *paper, r *replay.Result, changed bool) {
	if r.Calls == 0 {
		p.line("No calls were recorded in that period.")
		return
	}
	p.line("%s from %s to %s, recorded by %s", count(r.Calls, "call"), instant(r.From), instant(r.Until), strings.Join(r.Edges, ", "))
	if n := r.Planned; n.Numbers > 0 {
		p.line("%s to the order's numbers; %d of %d numbers were called", count(n.Calls, "call"), n.Called, n.Numbers)
	}
	if changed {
		p.line("")
		drawGroups(p, r.Elsewhere, "would be routed differently", "No calls would be routed differently.")
	}
	if len(r.Stay) > 0 {
		p.line("")
		drawGroups(p, r.Stay, "to the order's numbers would still not reach the new side", "")
	}
	if len(r.Today) > 0 || !changed {
		p.line("")
		drawGroups(p, r.Today, "would be routed differently under the current configuration", "All calls would be routed as recorded.")
	}
	if len(r.LeftOut) > 0 {
		p.line("")
		p.line("These calls cannot be replayed. They either had no route or were rejected because of a limit or the edge's state:")
	}
	for _, because := range slices.Sorted(maps.Keys(r.LeftOut)) {
		p.line("  %s  %s", because, count(r.LeftOut[because], "call"))
	}
	if r.Unread > 0 {
		p.line("%s skipped: truncated or in an unsupported format", count(r.Unread, "line"))
	}
}

func drawGroups(p *paper, groups []*replay.Group, some, none string) {
	calls := 0
	for _, g := range groups {
		calls += g.Calls
	}
	if calls == 0 {
		p.line("%s", p.in(good, none))
		return
	}
	p.line("%s %s:", p.in(bold, count(calls, "call")), some)
	var rows, named [][]any
	for i, g := range groups {
		whose := ""
		if g.Planned {
			whose = "order"
		}
		shade := good
		if g.Now.Side == routing.AuthorityNone.String() {
			shade = bad
		}
		rows = append(rows, []any{i + 1, g.Calls, g.Numbers, whose, g.Then.String(), cell{g.Now.String(), shade}, g.Now.Because.Meaning()})
		for _, x := range g.Latest {
			named = append(named, []any{i + 1, instant(x.At), x.Trunk, x.Caller, x.Number, x.Edge, x.Call})
		}
	}
	p.table([]string{"GROUP", "CALLS", "NUMBERS", "SCOPE", "RECORDED", "REPLAYED", "REASON"}, rows)
	if len(named) > 0 {
		p.line("")
		p.table([]string{"GROUP", "TIME", "TRUNK", "CALLER", "NUMBER", "EDGE", "CALL"}, named)
	}
}
