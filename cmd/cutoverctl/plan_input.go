package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/cmd/internal/intake"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// Size limits of input files, in bytes.
const (
	maxPlan = 4 << 20 // what an edge accepts
	maxList = 64 << 20
)

// planInput is the input of plan and port: an order file, flags, or a spreadsheet.
type planInput struct {
	File          string   `arg:"" optional:"" placeholder:"FILE" help:"YAML or JSON file with an order, a cutover or both. Use - for standard input. Omit it to use flags."`
	Numbers       []string `placeholder:"NUMBER,..." help:"Numbers to port, including ranges such as '+12025550100 - +12025550199'."`
	From          string   `placeholder:"FILE" help:"Read numbers from a text, CSV, Excel or JSON file, or - for standard input. Creates one order per account, or a single order with --order."`
	CreateRecords bool     `help:"Create a record for each number that has none, with calls routed to the legacy provider."`
	DryRun        bool     `help:"Validate and lint without saving."`

	Spec intake.Flags `embed:""`
	input.Flags
}

// isSheet reports whether the input can hold several orders.
func (c *planInput) isSheet() bool { return c.From != "" && c.Spec.Order == "" }

// items reads the input and returns one item per order.
func (c *planInput) items(ctx context.Context, d *desk, edge *client.Client) (items []planItem, err error) {
	switch hasFlags := c.From != "" || len(c.Numbers) > 0 || c.Spec.Order != ""; {
	case c.File == "" && !hasFlags:
		err = errors.New("specify --numbers, --from SPREADSHEET, --order or an order FILE")
	case c.File != "" && (hasFlags || c.Spec != intake.Flags{}):
		err = errors.New("specify either an order FILE or order flags, not both")
	case c.File != "" && strings.Join(append(c.Map, c.Country, c.Encoding, c.Sheet), "") != "":
		err = errors.New("--country, --map, --encoding and --sheet apply only to --from and --numbers. For an order FILE, use UTF-8 and set the country with a top-level key, such as country: US")
	case c.isSheet() && (len(c.Numbers) > 0 || c.Spec.Cutover != ""):
		err = errors.New("--order is required when --from is combined with --numbers or --cutover")
	case c.File != "":
		items, err = c.readFile(ctx, d)
	default:
		if err := c.applyDefaults(ctx, edge); err != nil {
			return nil, err
		}
		items, err = c.readFlags(ctx, d)
	}
	if err != nil {
		return nil, badUsage{err}
	}
	for i := range items {
		items[i].file.CreateRecords = c.CreateRecords
	}
	return items, nil
}

// applyDefaults takes the country from the edge's configuration.
func (c *planInput) applyDefaults(ctx context.Context, edge *client.Client) error {
	var defaults admin.PlanDefaults
	err := edge.Get(ctx, "/v1/plans/defaults", nil, &defaults)
	if p, ok := errors.AsType[*admin.Problem](err); ok && p.Status == http.StatusNotFound { // an earlier release
		c.Spec.Type, err = cmp.Or(c.Spec.Type, "local"), nil
	}
	c.Country = cmp.Or(c.Country, defaults.Country)
	return err
}

func (c *planInput) readFile(ctx context.Context, d *desk) ([]planItem, error) {
	text, err := input.Text(ctx, c.File, d.In, maxPlan)
	if _, notNumber := input.Numbers([]string{c.File}, "US"); errors.Is(err, fs.ErrNotExist) && notNumber == nil {
		err = fmt.Errorf("%s is not a file; to port this number, use --numbers %[1]s", c.File)
	}
	if err == nil && len(text) == 0 {
		err = fmt.Errorf("%s is empty", input.Name(c.File))
	}
	return []planItem{{file: admin.PlanFile{Text: string(text)}}}, err
}

func (c *planInput) readFlags(ctx context.Context, d *desk) ([]planItem, error) {
	specs, err := c.specs(ctx, d, "--numbers: ")
	if err != nil {
		return nil, err
	}
	items, now := make([]planItem, len(specs)), time.Now()
	var errs []error
	for i := range specs {
		it := &items[i]
		it.Line, it.numbers = specs[i].Line, specs[i].Numbers
		if it.file, err = specs[i].File(c.Country, now); err != nil {
			errs = append(errs, fmt.Errorf("%s%w", c.location(it), err))
		}
	}
	return items, errors.Join(errs...)
}

// location returns the prefix for a message about an item: its file and line, if it has one.
func (c *planInput) location(it *planItem) string {
	if it.Line == 0 {
		return ""
	}
	return fmt.Sprintf("%s:%d: ", input.Name(c.From), it.Line)
}

// specs reads the orders. prefix starts each message about c.Numbers: their flag, or "" if they were arguments.
func (c *planInput) specs(ctx context.Context, d *desk, prefix string) (specs []intake.Spec, err error) {
	spec := intake.Spec{Flags: c.Spec}
	if spec.Numbers, err = numbersIn(c.Numbers, c.Country); err != nil {
		return nil, fmt.Errorf("%s%w", prefix, err)
	}
	for _, text := range spec.Numbers {
		if n, err := e164.Parse(text); err == nil {
			if meant, ok := n.WithoutTrunkPrefix(); ok {
				fmt.Fprintf(d.Err, "%swarning: %s has a national dialing prefix after its country code; did you mean %s?\n", prefix, n, meant)
			}
		}
	}
	if c.From == "" {
		return []intake.Spec{spec}, nil
	}
	reader, err := c.Reader()
	if err != nil {
		return nil, err
	}
	in, err := input.Open(ctx, c.From, d.In, maxList)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	var notes []string
	defer func() {
		for _, note := range notes {
			fmt.Fprintln(d.Err, printable(note))
		}
	}()
	if c.isSheet() {
		specs, notes, err = intake.ReadSheet(*reader, in, input.Name(c.From), &c.Spec)
		return specs, err
	}
	reader.MaxNumbers = order.MaxNumbers
	all, btn, notes, err := reader.Numbers(in, input.Name(c.From))
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("%s contains no numbers", input.Name(c.From))
	}
	for _, n := range all {
		spec.Numbers = append(spec.Numbers, n.String())
	}
	spec.BTN = cmp.Or(spec.BTN, btn.String())
	return []intake.Spec{spec}, err
}
