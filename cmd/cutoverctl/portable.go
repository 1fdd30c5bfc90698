package main

import (
	"context"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

type portableCmd struct {
	Numbers []string `arg:"" placeholder:"NUMBERS" help:"Up to 100 numbers, such as +12025550100 or the range \"+12025550110 - +12025550119\"."`
	Carrier string   `placeholder:"NAME" help:"Check only this account from carriers.accounts (default: all that support portability checks)."`
	Country string   `placeholder:"US" help:"Two-letter country code for numbers in national format."`
}

// Help says what the answer is worth.
func (*portableCmd) Help() string {
	return "Shows each number's current provider, porting process, known blockers and required customer documents. " +
		"Some carriers charge for this check, so the command requires the operator role. Exits with code 1 if there is a number that none of the carriers can port."
}

// Run implements the command.
func (c *portableCmd) Run(ctx context.Context, d *desk) error {
	numbers, err := numbersIn(c.Numbers, c.Country)
	if err != nil {
		return badUsage{err}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	all, err := edge.Portability(ctx, admin.PortabilityCheck{Numbers: numbers, Carrier: c.Carrier})
	if err != nil {
		return err
	}
	if err := d.show(all, func(p *paper) { drawPortable(p, all.Numbers) }); err != nil {
		return err
	}
	taken := map[string]bool{}
	for i := range all.Numbers {
		n := &all.Numbers[i]
		taken[n.PublicNumber] = taken[n.PublicNumber] || n.Portable == "yes" && len(n.Blocks) == 0
	}
	for _, ok := range taken {
		if !ok {
			return silent(exitFailed)
		}
	}
	return nil
}

func drawPortable(p *paper, all []admin.PortableNumber) {
	var rows [][]any
	var brings []string // for each type of number once
	for i := range all {
		n := &all[i]
		shade := good
		if n.Portable != "yes" || len(n.Blocks) > 0 {
			shade = bad
		}
		rows = append(rows, []any{n.PublicNumber, n.Carrier, cell{n.Portable, shade}, n.ServedBy, n.NumberType, strings.Join(n.Blocks, "; ")})
		process, _, _ := strings.Cut(n.Process, ":")
		if text := map[string]string{"local": "Local", "mobile": "Mobile", "toll_free": "Toll-free"}[n.NumberType] + " numbers are ported through " + process + ". The customer must provide: " + strings.Join(n.Brings, "; ") + "."; len(n.Brings) > 0 && !slices.Contains(brings, text) {
			brings = append(brings, text)
		}
	}
	p.table([]string{"NUMBER", "CARRIER", "PORTABLE", "CURRENT PROVIDER", "TYPE", "BLOCKED BY"}, rows)
	for _, text := range brings {
		p.line("\n%s", p.in(plain, text))
	}
}
