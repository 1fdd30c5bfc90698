package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/sipedge/admin"
)

type overrideCmd struct {
	List overrideListCmd `cmd:"" default:"1" help:"List the overrides that have not expired."`
	Set  overrideSetCmd  `cmd:"" help:"Reroute or block calls to a number for a limited time."`
	End  overrideEndCmd  `cmd:"" help:"End a number's override."`
}

type overrideSetCmd struct {
	Number string `arg:"" placeholder:"NUMBER" help:"Phone number in E.164 format."`
	Kind   string `arg:"" enum:"force_legacy,force_speakops,block" help:"Override type: force_legacy, force_speakops or block."`
	For    string `xor:"end" placeholder:"DURATION" help:"Duration of the override, such as 30m or 2d (default: 1h)."`
	Until  moment `xor:"end" placeholder:"TIME" help:"End time, as an RFC 3339 timestamp."`
	Reason string `required:"" help:"Reason to show with the override and record in the number's history."`
}

func (c *overrideSetCmd) until(now time.Time) (time.Time, error) {
	if c.Until != "" {
		return c.Until.in(now)
	}
	length, err := parseSpan(orElse(c.For, "1h"))
	if err != nil || length <= 0 {
		return now, fmt.Errorf("--for: invalid duration %.40q; use the form 30m or 2d", c.For)
	}
	return now.Add(length), nil
}

// Run sets the override, or requests approval if it is longer than cutover.override_max.
func (c *overrideSetCmd) Run(ctx context.Context, d *desk) error {
	until, err := c.until(time.Now())
	if err != nil {
		return badUsage{err}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	number := input.Number(c.Number)
	if _, err := edge.Number(ctx, number, true); err != nil {
		return err
	}
	until = until.UTC().Truncate(time.Second)
	change := admin.NumberChange{Fields: map[string]string{"override": c.Kind, "override_until": until.Format(time.RFC3339), "override_reason": c.Reason}}
	o, err := edge.SetNumber(ctx, number, change, 0)
	if p := new(admin.Problem); errors.As(err, &p) && p.Because == "approval_required" {
		fmt.Fprintln(d.Err, "cutoverctl: this override lasts longer than cutover.override_max, so it requires approval")
		if err := requestChange(ctx, d, edge, number, change); err != nil {
			return err
		}
		return silent(exitConflict)
	}
	if err != nil {
		return err
	}
	return d.show(o, func(p *paper) { p.line("%s: %s until %s", p.in(plain, o.PublicNumber), c.Kind, instant(until)) })
}

type overrideEndCmd struct {
	Number string `arg:"" placeholder:"NUMBER" help:"Phone number in E.164 format."`
	Reason string `help:"Reason to record in the number's history."`
}

// Run implements the command.
func (c *overrideEndCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	r, err := edge.Number(ctx, input.Number(c.Number), true)
	if err != nil {
		return err
	}
	o, err := edge.SetNumber(ctx, r.PublicNumber, admin.NumberChange{Fields: map[string]string{"override": ""}, Reason: c.Reason}, r.Revision)
	if err != nil {
		return err
	}
	text := "override ended"
	if r.Override == "" {
		text = "no override is set"
	}
	return d.show(o, func(p *paper) { p.line("%s: %s", p.in(plain, o.PublicNumber), text) })
}

type overrideListCmd struct{}

// Run implements the command.
func (c *overrideListCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	active, now := admin.NumberPage{Numbers: []admin.NumberRecord{}}, time.Now()
	query := url.Values{"override": {"true"}, "limit": {"1000"}}
	for more := true; more; {
		page, err := edge.Numbers(ctx, query)
		if err != nil {
			return err
		}
		for _, r := range page.Numbers {
			if r.OverrideUntil.After(now) {
				active.Numbers = append(active.Numbers, r)
			}
		}
		query.Set("after", page.Next)
		more = page.Next != ""
	}
	return d.show(active, func(p *paper) {
		if len(active.Numbers) == 0 {
			p.line("No active overrides.")
		}
		drawOverrides(p, active.Numbers, len(active.Numbers))
	})
}

// drawOverrides shows some of total overrides.
func drawOverrides(p *paper, some []admin.NumberRecord, total int) {
	if len(some) == 0 {
		return
	}
	var rows [][]any
	for i := range some {
		r := &some[i]
		rows = append(rows, []any{r.PublicNumber, cell{r.Override, wary}, instant(r.OverrideFrom.Truncate(time.Second)), instant(*r.OverrideUntil), r.OverrideAuthor, r.OverrideReason})
	}
	p.table([]string{"PUBLIC NUMBER", "OVERRIDE", "FROM", "UNTIL", "BY", "REASON"}, rows)
	if total > len(some) {
		p.line("%s", p.in(faint, fmt.Sprintf("%d more not shown. To list all: cutoverctl override list", total-len(some))))
	}
}
