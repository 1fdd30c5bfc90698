package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
)

type planCmd struct {
	File   string `arg:"" optional:"" placeholder:"FILE" help:"YAML or JSON with order, cutover or both; - is standard input. Instead of a file, the flags below write a simple one."`
	DryRun bool   `help:"Read and lint it, and keep nothing."`

	Order    string   `group:"Instead of a file" placeholder:"ID" help:"Name of the order."`
	Cutover  string   `group:"Instead of a file" placeholder:"ID" help:"Name of the cutover (that of the order)."`
	Numbers  []string `group:"Instead of a file" placeholder:"NUMBER,..." help:"Also ranges: '+12025550100 - +12025550199'."`
	From     string   `group:"Instead of a file" placeholder:"FILE" help:"Numbers from a file: one on each line, or the column of numbers of CSV, a workbook or JSON; - is standard input."`
	Type     string   `group:"Instead of a file" enum:"local,mobile,toll_free" default:"local" help:"local, mobile or toll_free (${default})."`
	Partial  bool     `group:"Instead of a file" help:"Part of the account stays behind; then --btn matters."`
	BTN      string   `group:"Instead of a file" name:"btn" placeholder:"NUMBER" help:"Billing telephone number of the losing account."`
	Losing   string   `group:"Instead of a file" placeholder:"PROVIDER" help:"Whom the numbers leave."`
	Gaining  string   `group:"Instead of a file" placeholder:"PROVIDER" help:"Whom they go to."`
	Customer string   `group:"Instead of a file" placeholder:"CUSTOMER" help:"Whose they are."`
	Mode     string   `group:"Instead of a file" enum:"scheduled,manual,on_evidence" default:"scheduled" help:"What sets the instant: scheduled, manual, on_evidence (${default})."`
	Window   string   `group:"Instead of a file" placeholder:"OPEN/CLOSE" help:"Wall times: 2026-03-03T09:00/2026-03-03T11:00."`
	At       string   `group:"Instead of a file" placeholder:"TIME" help:"Wall time of the flip, when it is scheduled."`
	Zone     string   `group:"Instead of a file" placeholder:"ZONE" help:"Of these wall times: America/Chicago."`
	FOC      string   `group:"Instead of a file" name:"foc" placeholder:"VERSION" help:"Version of the firm order commitment the plan is made for."`

	input.Flags
}

// Run hands a plan in and shows what the lint says.
func (c *planCmd) Run(ctx context.Context, d *desk) error {
	text, err := c.text(ctx, d)
	if err != nil {
		return badUsage{err}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	p, err := edge.Plan(ctx, admin.PlanFile{Text: text, DryRun: c.DryRun})
	if err != nil {
		return err
	}
	err = d.show(p, func(out *paper) { drawPlanned(out, &p) })
	return blocked(err, &p.Lint)
}

func drawPlanned(out *paper, p *admin.Planned) {
	if p.Order != nil {
		drawOrder(out, p.Order)
	}
	if p.Cutover != nil {
		out.line("")
		drawFacts(out, p.Cutover)
		drawLint(out, &p.Lint)
	} else if p.Order != nil && p.Order.CarrierOrder != nil {
		out.line("there is no cutover yet: it is made when %s confirms a date", p.Order.CarrierOrder.Carrier)
	} else {
		drawLint(out, &p.Lint)
	}
	if p.Cutover != nil && !p.DryRun {
		drawNext(out, p.Cutover.Next)
	}
	if p.DryRun {
		out.line("this was a dry run, nothing was kept")
	}
}

// maxPlan is what an edge takes, in bytes.
const maxPlan = 4 << 20

func (c *planCmd) text(ctx context.Context, d *desk) (string, error) {
	switch {
	case c.File == "" && c.Order == "":
		return "", errors.New("plan wants a FILE, or --order and what belongs to it")
	case c.File != "" && c.Order != "":
		return "", errors.New("plan takes a FILE or flags, not both")
	case c.File != "" && strings.Join(append(c.Map, c.Country, c.Encoding, c.Sheet), "") != "":
		return "", errors.New("--country, --map, --encoding and --sheet are for --from and --numbers; a FILE is UTF-8 and says at its top: country: US")
	case c.File != "":
		text, err := input.Text(ctx, c.File, d.In, maxPlan)
		if err == nil && len(text) == 0 {
			err = fmt.Errorf("%s: is empty", input.Name(c.File))
		}
		return string(text), err
	}
	return c.written(ctx, d)
}

// numbersIn reads numbers and ranges of the command line, and writes them as an edge takes them.
func numbersIn(texts []string, country string) (all []string, err error) {
	given, err := input.Numbers(texts, country)
	for _, span := range given {
		all = append(all, span.String())
	}
	return all, err
}

// written is the file that the flags stand for.
func (c *planCmd) written(ctx context.Context, d *desk) (string, error) {
	numbers, err := numbersIn(c.Numbers, c.Country)
	if err != nil {
		return "", fmt.Errorf("--numbers: %w", err)
	}
	for _, text := range numbers {
		if n, err := e164.Parse(text); err == nil {
			if meant, ok := n.WithoutTrunkPrefix(); ok {
				fmt.Fprintf(d.Err, "--numbers: warning: %s has a trunk prefix after its country code; did you mean %s?\n", n, meant)
			}
		}
	}
	btn := ""
	if c.BTN != "" {
		given, err := input.Numbers([]string{c.BTN}, c.Country)
		if err != nil {
			return "", fmt.Errorf("--btn: %w", err)
		}
		btn = given[0].String()
	}
	if c.From != "" {
		listed, billing, err := c.listed(ctx, d)
		if err != nil {
			return "", err
		}
		numbers, btn = append(numbers, listed...), orElse(btn, billing)
	}
	scope := "full"
	if c.Partial {
		scope = "partial"
	}
	order := map[string]any{
		"id": c.Order, "kind": "port_in", "number_type": c.Type, "numbers": numbers, "scope": scope,
		"losing_provider": c.Losing, "gaining_provider": c.Gaining, "customer_assignment": c.Customer,
	}
	if btn != "" {
		order["billing_number"] = btn
	}
	file := map[string]any{"order": order}
	if c.Zone != "" {
		file["zone"] = c.Zone
	}
	if c.Window != "" {
		open, shut, ok := halves(c.Window)
		if !ok {
			return "", fmt.Errorf("--window: %.80q wants an opening and a closing, as in 2026-03-03T09:00/2026-03-03T11:00", c.Window)
		}
		cutover := map[string]any{"id": orElse(c.Cutover, c.Order), "order": c.Order, "purpose": "port_in", "mode": c.Mode, "window_open": open, "window_close": shut}
		for name, value := range map[string]string{"at": c.At, "foc": c.FOC} {
			if value != "" {
				cutover[name] = value
			}
		}
		file["cutover"] = cutover
	}
	text, err := json.Marshal(file)
	return string(text), err
}

// halves parts a window at the slash that has a time on either side: dates and zones
// have slashes too.
func halves(window string) (open, shut string, ok bool) {
	for i := range len(window) {
		if window[i] != '/' {
			continue
		}
		_, err1 := order.ParseWall(window[:i])
		_, err2 := order.ParseWall(window[i+1:])
		if err1 == nil && err2 == nil {
			return window[:i], window[i+1:], true
		}
	}
	return strings.Cut(window, "/")
}

// maxList bounds a file of numbers, in bytes.
const maxList = 64 << 20

// listed is the numbers of a file, and the billing number that it names.
func (c *planCmd) listed(ctx context.Context, d *desk) (numbers []string, btn string, err error) {
	reader, err := c.Reader()
	if err != nil {
		return nil, "", err
	}
	reader.MaxNumbers = order.MaxNumbers
	in, err := input.Open(ctx, c.From, d.In, maxList)
	if err != nil {
		return nil, "", err
	}
	defer in.Close()
	all, billing, notes, err := reader.Numbers(in, input.Name(c.From))
	for _, note := range notes {
		fmt.Fprintln(d.Err, printable(note))
	}
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("%s: holds no numbers", input.Name(c.From))
	}
	for _, n := range all {
		numbers = append(numbers, n.String())
	}
	return numbers, billing.String(), err
}

// blocked turns findings that keep a plan from being armed into exit code 1.
func blocked(err error, l *admin.Lint) error {
	if err == nil && l.Blocking > 0 {
		return silent(exitFailed)
	}
	return err
}
