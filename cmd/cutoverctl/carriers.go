package main

import (
	"context"
	"encoding/json"
	"os"
	"slices"
	"strings"

	"github.com/speakops/sipedge/cmd/internal/build"
	"github.com/speakops/sipedge/configs/formats"
	"github.com/speakops/sipedge/sipedge/admin"
)

type carriersCmd struct {
	Check carriersCheckCmd `cmd:"" help:"Test a carrier account's credentials, order access and webhook setup. Changes nothing."`
}

type carriersCheckCmd struct {
	Carrier string `arg:"" optional:"" placeholder:"CARRIER" help:"Account name from carriers.accounts (default: all accounts)."`
	Report  string `type:"path" placeholder:"FILE" help:"Also save the results to a file that you can attach to a bug report. The file omits credentials, order IDs, numbers and customer data."`
}

// Help implements kong.HelpProvider.
func (*carriersCheckCmd) Help() string {
	return "The edge lists the account's orders, parses up to five of them, and reads the carrier's webhook settings. Exits with code 1 if a check fails."
}

// Run implements the command.
func (c *carriersCheckCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	all, err := edge.CheckCarriers(ctx, c.Carrier)
	if err != nil {
		return err
	}
	err = d.show(all, func(p *paper) {
		shades := map[string]shade{"ok": good, "warning": wary, "failed": bad}
		var rows [][]any
		for i := range all.Checks {
			x := &all.Checks[i]
			rows = append(rows, []any{x.Carrier, x.Check, cell{x.Result, shades[x.Result]}, strings.TrimSuffix(x.Summary+" ("+x.Private+")", " ()")})
		}
		p.table([]string{"CARRIER", "CHECK", "RESULT", "DETAIL"}, rows)
	})
	if err == nil && c.Report != "" {
		err = writeCarrierReport(c.Report, all.Checks)
	}
	if err == nil && slices.ContainsFunc(all.Checks, func(x admin.CarrierCheck) bool { return x.Result == "failed" }) {
		return silent(exitFailed)
	}
	return err
}

func writeCarrierReport(file string, checks []admin.CarrierCheck) error {
	checks = slices.Clone(checks)
	for i := range checks {
		checks[i].Private = ""
	}
	text, err := json.MarshalIndent(map[string]any{"version": build.Of("cutoverctl", formats.OfBackup()).Version, "checks": checks}, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(text, '\n'), 0o600)
}
