package main

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

type lintCmd struct {
	Cutover     string   `arg:"" placeholder:"CUTOVER" help:"Cutover ID."`
	Acknowledge []string `placeholder:"WARNING,..." help:"Accept these warnings, by name. Requires --because."`
	Because     string   `placeholder:"REASON" help:"Reason for accepting the warnings."`
}

// Run shows what is to be put right; anything that blocks ends with exit code 1.
func (c *lintCmd) Run(ctx context.Context, d *desk) error {
	if len(c.Acknowledge) > 0 && c.Because == "" {
		return errors.New("--acknowledge requires --because REASON")
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	var l admin.Lint
	if len(c.Acknowledge) > 0 {
		l, err = edge.Acknowledge(ctx, c.Cutover, admin.Acknowledgement{Warnings: c.Acknowledge, Because: c.Because})
		err = flagNames{"acknowledged.warning": "--acknowledge", "acknowledged.because": "--because"}.translate(err)
	} else {
		l, err = edge.Lint(ctx, c.Cutover)
	}
	if err != nil {
		return err
	}
	if err := d.show(l, func(p *paper) { drawLint(p, c.Cutover, &l) }); err != nil || l.Blocking > 0 {
		return blocked(err, &l)
	}
	d.leadOn(ctx, edge, "lint", c.Cutover)
	return nil
}

func drawLint(p *paper, cutover string, l *admin.Lint) {
	if len(l.Findings) == 0 {
		p.line("%s", p.in(good, "No lint findings."))
		return
	}
	p.line("")
	for _, f := range l.Findings {
		s := bad
		if f.Severity == "warning" {
			s = wary
		}
		if f.Acknowledged != "" {
			s = faint
		}
		where := strings.TrimSpace(f.Where + " " + strings.Join(f.Numbers, " "))
		if f.Count > len(f.Numbers) {
			where += " and " + count(f.Count-len(f.Numbers), "more number")
		}
		p.line("%s  %s  %s", p.in(s, f.Severity), p.in(bold, f.Name), p.in(faint, where))
		if f.Acknowledged != "" {
			f.Do = ""
		}
		p.line("  %s", p.in(plain, strings.TrimSpace(order.Finding{Text: f.Text, Do: f.Do}.Advice())))
		if f.Acknowledged != "" {
			p.line("  accepted by %s", p.in(plain, f.Acknowledged))
		}
	}
	if l.Blocking > 0 {
		p.line("%s", p.in(bad, count(l.Blocking, "finding")+" must be resolved before arming."))
		drawAcceptHint(p, cutover, l)
	}
}

// drawAcceptHint prints the command that accepts the open warnings of a saved cutover.
func drawAcceptHint(p *paper, cutover string, l *admin.Lint) {
	var names []string
	for _, f := range l.Findings {
		if f.Severity == "warning" && f.Acknowledged == "" && !slices.Contains(names, f.Name) {
			names = append(names, f.Name)
		}
	}
	if cutover != "" && len(names) > 0 {
		p.line("To accept the warnings: cutoverctl lint %s --acknowledge %s --because REASON", printable(cutover), printable(strings.Join(names, ",")))
	}
}
