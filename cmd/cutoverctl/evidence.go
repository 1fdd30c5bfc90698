package main

import (
	"context"
	"encoding/csv"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

type evidenceCmd struct {
	Cutover string `arg:"" placeholder:"CUTOVER" help:"Cutover ID."`
	Out     string `short:"o" type:"path" placeholder:"FILE" help:"Write a CSV report for the originating carrier. It lists calls that still arrive through the losing provider. Use - for stdout."`
	Network string `placeholder:"NETWORK" help:"Show only calls from this originating network."`
}

// Help implements kong.HelpProvider.
func (evidenceCmd) Help() string {
	return "Lists the networks that originate calls to a cutover's numbers. Shows when each network was first and last seen, and whether it still routes through the losing provider."
}

// Run implements the command.
func (c *evidenceCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	x, err := edge.Cutover(ctx, c.Cutover)
	if err != nil {
		return err
	}
	all, err := edge.CutoverNetworks(ctx, c.Cutover)
	if err != nil {
		return err
	}
	from := brief.LateFrom(&x)
	if c.Network != "" {
		kept := []admin.Network{}
		for _, n := range all.Networks {
			if strings.EqualFold(n.Network, c.Network) {
				kept = append(kept, n)
			}
		}
		all.Networks = kept
	}
	if c.Out != "" {
		return c.write(d, all.Networks, from)
	}
	return d.show(all, func(p *paper) { drawNetworks(p, c.Cutover, all.Networks, from) })
}

func drawNetworks(p *paper, cutover string, all []admin.Network, from time.Time) {
	if len(all) == 0 {
		p.line("Since the cutover was armed, no call has arrived whose network path could be identified. Calls on trunks with trust.test_override are not counted.")
		return
	}
	var rows [][]any
	old := 0
	for i := range all {
		n, shade := &all[i], good
		if brief.CallsLate(n, from) {
			old, shade = old+1, wary
		}
		rows = append(rows, []any{orElse(n.Network, "(unknown)"), cell{strings.ReplaceAll(n.Way, "_", " "), shade}, n.Trunk, n.Calls, instant(n.First), instant(n.Last)})
	}
	p.table([]string{"NETWORK", "PATH", "TRUNK", "CALLS", "FIRST SEEN", "LAST SEEN"}, rows)
	if old > 0 {
		p.line("")
		p.line("To export these calls for the originating carrier: cutoverctl evidence %s --out late.csv", printable(cutover))
	}
}

// write makes the file that a carrier looks its calls up by: times in UTC, both numbers, and
// the Call-ID. Calls from before the flip prove nothing against anybody.
func (c *evidenceCmd) write(d *desk, all []admin.Network, from time.Time) error {
	var text strings.Builder
	w, calls := csv.NewWriter(&text), 0
	_ = w.Write([]string{"time_utc", "called_number", "calling_number", "originating_network", "received_from", "sip_call_id", "reference"})
	for i := range all {
		if !brief.CallsLate(&all[i], from) {
			continue
		}
		for _, x := range all[i].Latest {
			if !x.At.After(from) {
				continue
			}
			calls++
			_ = w.Write([]string{x.At.UTC().Format("2006-01-02T15:04:05.000Z"), x.PublicNumber, x.Caller, all[i].Network, all[i].Trunk, unformed(x.SIPCallID), x.Call})
		}
	}
	w.Flush() // into memory, where nothing fails
	if c.Out == "-" {
		_, err := fmt.Fprint(d.Out, text.String())
		return err
	}
	if err := os.WriteFile(c.Out, []byte(text.String()), 0o600); err != nil {
		return err
	}
	if from.IsZero() {
		fmt.Fprintf(d.Err, "%s: no calls exported, because the numbers have not been ported\n", c.Out)
		return nil
	}
	fmt.Fprintf(d.Err, "%s: exported %s that arrived through the losing provider after the flip at %s\n", c.Out, count(calls, "call"), instant(from))
	return nil
}

// unformed keeps a spreadsheet from taking what a stranger has written for a formula.
func unformed(s string) string {
	if s != "" && strings.ContainsRune("=+-@\t\r", rune(s[0])) {
		return "'" + s
	}
	return s
}
